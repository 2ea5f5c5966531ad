//! Staff gives a booking, or one of its rooms, an agreed price. Only a total that the page has shown is saved.

use std::collections::BTreeSet;

use contracts::reservations::{
    AgreedPrice, AgreedPriceUnit, CHANGE_OFFER_CHARS_MAX, ChangeStay, InvalidField, Night, PreviewPrice,
    Quote, Refusal,
};
use domain::input::Amount;
use group::Failure;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::cost::{self, Cost};
use super::{Link, Opened};
use crate::desk::words;
use crate::kit::format::{self, amount};
use crate::kit::{Form, FormView, Locale, PageContext, PageError, or_refusal, template, text};

/// A price, and the command whose preview the page has shown for it.
const SEALED: token::Packed<(AgreedPrice, ChangeStay)> = token::Packed::named("desk-price");

pub(super) fn agreed(price: Option<i64>, per: Option<AgreedPriceUnit>) -> Option<AgreedPrice> {
    Some(per.unwrap_or_default().price(price?))
}

#[derive(Clone, Input)]
struct NewPrice {
    #[input(Amount)]
    agreed_price: i64,
    agreed_per: Option<AgreedPriceUnit>,
    /// [`PricePage::shown`].
    #[input(Text<0, CHANGE_OFFER_CHARS_MAX>, default)]
    shown: String,
}

#[derive(Serialize)]
struct PricePage {
    link: Link,
    form: FormView,
    booked: String,
    is_one_room: bool,
    has_nights_over: bool,
    cost: Option<Cost>,
    /// Why the price that was typed cannot be saved.
    obstacle: Option<String>,
    /// See [`SEALED`].
    shown: String,
}

template!(PricePage, "desk/booking/price.html");

pub(super) fn night_prices(locale: Locale, prices: &[i64], quote: &Quote) -> String {
    let runs = prices.chunk_by(|one, next| one == next);
    let runs: Vec<_> =
        runs.map(|run| format!("{} × {}", run.len(), amount(locale, run[0], quote.currency))).collect();
    if quote.taxes.iter().all(|tax| tax.included) {
        text!(locale, "desk-night-prices", prices = runs.join(", "))
    } else {
        text!(locale, "desk-night-prices-before-taxes", prices = runs.join(", "))
    }
}

/// The warning that some of these nights cost nothing.
pub(super) fn free_nights<'a>(locale: Locale, nights: impl Iterator<Item = &'a Night>) -> Option<String> {
    let dates: BTreeSet<_> = nights.filter(|night| night.price == 0).map(|night| night.date).collect();
    let date = format::day_month(locale, *dates.first()?);
    Some(text!(locale, "desk-nights-without-price", nights = dates.len(), date = date))
}

/// Why an agreed price is refused.
pub(super) fn obstacle(context: &PageContext, refusal: &Refusal) -> String {
    match refusal {
        Refusal::Invalid(InvalidField::Total) => text!(context.locale, "desk-price-too-low"),
        Refusal::NothingChanges => text!(context.locale, "desk-price-unchanged"),
        _ => words::refusal(context, refusal),
    }
}

#[handler]
pub(super) async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = &opened;
    let link = opened.link()?;
    let own = opened.stay(&link)?.filter(|_| reservation.stays.len() > 1);
    let locale = context.locale;
    let stay = own.map(|stay| stay.number);
    let mut form = Form::<NewPrice>::new(context);
    let is_submitted = opened.submitted(&mut form)?.is_some();
    let typed = Form::<NewPrice>::new(context).read(&opened.fields).filter(|_| context.is_posted());
    let price = typed.and_then(|typed| agreed(Some(typed.agreed_price), typed.agreed_per));
    let seal = &context.site.dependencies.offers;
    let confirmed = seal.unpack(&SEALED, &form.value.shown).filter(|(shown, command)| {
        is_submitted && Some(*shown) == price && command.reservation == reservation.id
    });
    let is_unconfirmed = is_submitted && confirmed.is_none();
    if let Some((_, command)) = confirmed
        && let Some(changed) = opened.send(&mut form, command).await?
    {
        let (tone, done) = cost::report(&opened, "desk-price-change-done", &changed.reservation).await;
        return Ok(opened.back(tone, done));
    }
    let (mut cost, mut refused, mut shown) = (None, None, String::new());
    if let Some(price) = price {
        match or_refusal(preview(&opened, stay, price).await)? {
            Ok((command, previewed)) => {
                (cost, shown) = (Some(previewed), seal.pack(&SEALED, &(price, command)));
            }
            Err(refusal) => refused = Some(obstacle(context, &refusal)),
        }
    }
    if is_unconfirmed && price.is_some() {
        let why = refused.take().unwrap_or_else(|| text!(locale, "desk-check-new-offers"));
        form.fail(text!(locale, "desk-nothing-saved"), why);
    }
    let booked = reservation.as_quote();
    let (rooms, prices): (String, Vec<i64>) = match own {
        Some(stay) => (stay.room_name.clone(), stay.nights.iter().map(|night| night.price).collect()),
        None => (booked.rooms_text(), booked.nights_with_rooms().map(|(_, price)| price).collect()),
    };
    let title = opened.title("desk-change-price", stay).await?;
    let page = PricePage {
        link,
        form: form.view(),
        booked: format!("{rooms} · {}", night_prices(locale, &prices, &booked)),
        is_one_room: own.is_some(),
        has_nights_over: own.map_or(booked.stay.check_in(), |stay| stay.nights[0].date) < desk.today,
        cost,
        obstacle: refused,
        shown,
    };
    opened.show(&title, &page)
}

async fn preview(
    opened: &Opened,
    stay: Option<u16>,
    price: AgreedPrice,
) -> Result<(ChangeStay, Cost), Failure<Refusal>> {
    let reservation = opened.reservation.id;
    let quote = opened.call(PreviewPrice { reservation, stay, quote: None, price }).await?.quote;
    let command =
        ChangeStay { expect: Some(opened.reservation.version), ..ChangeStay::new(reservation, quote) };
    Ok((command.clone(), Cost::of_change(opened, command).await?))
}
