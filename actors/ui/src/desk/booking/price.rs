//! Staff gives a booking, or one of its rooms, an agreed price. Only a total that the page has shown is saved.

use std::collections::BTreeSet;

use contracts::reservations::{
    AgreedPrice, AgreedPriceUnit, ChangeStay, InvalidField, Night, PreviewPrice, Quote, Refusal, Reservation,
    StayChange,
};
use domain::input::Amount;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::{Link, Opened};
use crate::desk::words;
use crate::kit::format::{self, amount};
use crate::kit::{Form, FormView, Locale, PageContext, PageError, template, text};

pub(super) fn agreed(price: Option<i64>, per: Option<AgreedPriceUnit>) -> Option<AgreedPrice> {
    Some(per.unwrap_or_default().price(price?))
}

#[derive(Clone, Input)]
struct NewPrice {
    #[input(Amount)]
    agreed_price: i64,
    agreed_per: Option<AgreedPriceUnit>,
    /// [`PricePage::shown`].
    #[input(Text<0, 60>, default)]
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
    /// The version of the reservation, and the total of `cost`.
    shown: String,
}

template!(PricePage, "desk/booking/price.html");

/// The money that follows from a change.
#[derive(Default, Serialize)]
pub(super) struct Cost {
    /// The total of the booking afterwards.
    total: Option<String>,
    difference: String,
    /// `3 × €95.00, 1 × €110.00`
    nights: Option<String>,
    free_nights: Option<String>,
    refund: Option<String>,
}

impl Cost {
    pub fn of_new_rooms(locale: Locale, quote: &Quote) -> Self {
        Self { difference: signed(locale, quote.total, quote), ..Self::default() }
    }

    pub fn of_change(locale: Locale, reservation: &Reservation, change: &StayChange) -> Self {
        let quote = &change.quote;
        let refund = change.refund;
        let price = |minor: i64| amount(locale, minor, quote.currency);
        let changed = quote.changed_room.and(quote.changed_parts().next()).unwrap_or(quote);
        let prices: Vec<i64> = changed.nights_with_rooms().map(|(_, price)| price).collect();
        let mut stays = quote.stays(&reservation.stays, reservation.last_stay_number());
        stays.retain(|stay| quote.changed_parts().any(|part| part.part_number == stay.part_number));
        Self {
            total: Some(price(quote.total + change.penalty)),
            difference: signed(locale, change.difference(), quote),
            nights: Some(night_prices(locale, &prices, changed)),
            free_nights: free_nights(locale, stays.iter().flat_map(|stay| &stay.nights)),
            refund: (refund > 0).then(|| match reservation.deferred_refund().min(refund) {
                0 => text!(locale, "desk-refund-preview", refund = price(refund)),
                deferred => {
                    let refund = price(refund);
                    let deferred = price(deferred);
                    text!(locale, "desk-refund-preview-with-deferred", refund = refund, deferred = deferred)
                }
            }),
        }
    }
}

fn signed(locale: Locale, difference: i64, quote: &Quote) -> String {
    let price = amount(locale, difference.abs(), quote.currency);
    match difference {
        0 => text!(locale, "desk-same-price"),
        1.. => format!("+ {price}"),
        _ => format!("− {price}"),
    }
}

fn night_prices(locale: Locale, prices: &[i64], quote: &Quote) -> String {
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
    let version = format!("{}.", reservation.version);
    let done = || opened.back("", text!(locale, "desk-price-change-done"));
    let mut change = None;
    let mut refused = None;
    if let Some(price) = typed.and_then(|typed| agreed(Some(typed.agreed_price), typed.agreed_per)) {
        let preview = PreviewPrice { reservation: reservation.id, stay, quote: None, price };
        match context.attempt(&desk.call, preview).await? {
            Ok(previewed) => change = Some(previewed),
            // The form has shown a change, which has been made: it is posted again.
            Err(Refusal::NothingChanges)
                if is_submitted
                    && !form.value.shown.is_empty()
                    && !form.value.shown.starts_with(&version) =>
            {
                return Ok(done());
            }
            Err(refusal) => refused = Some(obstacle(context, &refusal)),
        }
    }
    let key = |change: &StayChange| format!("{version}{}", change.quote.total);
    match change.as_ref().filter(|_| is_submitted) {
        Some(change) if key(change) == form.value.shown => {
            let command = ChangeStay {
                expect: Some(reservation.version),
                ..ChangeStay::new(reservation.id, change.quote.clone())
            };
            if opened.outcome(&mut form, opened.call(command).await)?.is_some() {
                return Ok(done());
            }
        }
        Some(_) => form.fail(text!(locale, "desk-nothing-saved"), text!(locale, "desk-check-new-offers")),
        None => {}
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
        cost: change.as_ref().map(|change| Cost::of_change(locale, reservation, change)),
        obstacle: refused,
        shown: change.as_ref().map(key).unwrap_or_default(),
    };
    opened.show(&title, &page)
}
