//! Checkout: the price breakdown of an offer, the guest's details and, if its terms need one, the card. One button books and
//! pays what is due now.
//!
//! Its address contains the sealed offer, and `booked`: the number of the guest's [`Earlier`] bookings that the guest has seen.

use contracts::reservations::{Awaited, Hold, Quote, Refusal, Reservation};
use group::Failure;
use poem::{Response, handler};
use protocol::Timestamp;
use serde_json::json;

use super::admission::{self, Admitted};
use super::card::{self, Attempt};
use super::earlier::Earlier;
use super::refusals::refusal_text;
use super::{choose_rooms, confirm, details, guest_form, lookup, retry, sealed_offer, search};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::schedule::Schedule;
use crate::parts::view::{Form, HotelView, StaySummary};
use crate::parts::{extras, party};

/// The address of the checkout of a sealed offer.
pub(super) fn address(sealed: &str, booked: usize) -> String {
    let booked = if booked == 0 { String::new() } else { format!("&booked={booked}") };
    format!("/checkout?offer={sealed}{booked}")
}

/// A checkout without an offer.
#[handler]
pub(super) async fn without_offer(mut context: PageContext) -> Response {
    room_first(&mut context)
}

fn room_first(context: &mut PageContext) -> Response {
    context.flash("heed", text!(context.locale, "checkout-room-first"));
    context.redirect("/")
}

/// The offer of a request, and what its page needs.
struct Checkout<'a> {
    sealed: &'a str,
    quote: Quote,
    is_expired: bool,
    hotel: HotelView,
    earlier: Earlier,
}

impl<'a> Checkout<'a> {
    async fn open(context: &mut PageContext, fields: &'a Fields) -> Result<Self, PageError> {
        let sealed = fields.get("offer");
        let (quote, is_expired) = sealed_offer::open(context, sealed).ok_or(PageError::BadRequest)?;
        let hotel = lookup::hotel(context, quote.hotel).await?;
        lookup::set_time(context, quote.hotel).await;
        let earlier = Earlier::of(context, &quote).await?;
        Ok(Self { sealed, quote, is_expired, hotel, earlier })
    }

    /// The address and the total of the same offer with the extras in the form; `None` if it has these already.
    fn with_extras(&self, context: &PageContext, fields: &Fields) -> Option<(String, i64)> {
        let (price_list, current) = (&self.hotel.profile.extras, self.quote.current_extras());
        if self.is_expired || extras::are_as_booked(fields, price_list, &current) {
            return None;
        }
        let mut quote = self.quote.clone();
        quote
            .change_extras(
                &self.quote,
                price_list,
                extras::chosen(fields, price_list, &current, quote.guests).as_deref(),
            )
            .ok()?;
        Some((address(&sealed_offer::seal(context, &quote), self.earlier.count()), quote.total))
    }

    /// Shows the form again with its errors.
    fn retry(&self, context: &mut PageContext, mut form: Form) -> Result<Response, PageError> {
        // A card number that was typed in place of a token is kept nowhere.
        if !form.errors["payment_method"].is_empty() {
            form.values.insert("payment_method", String::new());
        }
        match retry::redirect(context, &address(self.sealed, self.earlier.count()), &form) {
            Some(response) => Ok(response),
            None => page(context, self, &form),
        }
    }
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    if fields.get("offer").is_empty() {
        return Ok(room_first(&mut context));
    }
    let checkout = Checkout::open(&mut context, &fields).await?;
    if checkout.earlier.are_news(fields.get("booked")) {
        let another = address(checkout.sealed, checkout.earlier.count());
        return checkout.earlier.page(&mut context, &checkout.hotel, &another);
    }
    if checkout.is_expired {
        return back_to_hotel(&mut context, &checkout.quote, &Refusal::OfferExpired).await;
    }
    if let Some((address, _)) = checkout.with_extras(&context, &fields) {
        return Ok(context.redirect(&address));
    }
    let mut form = retry::form(&context, &fields, &guest_form::fields());
    if form.is_valid()
        && let Ok(Some(account)) = lookup::account(&mut context).await
    {
        form.values.insert("name", account.name);
        form.values.insert("email", account.email);
    }
    page(&mut context, &checkout, &form)
}

/// Holds the rooms, and takes the step that confirms them.
#[handler]
pub(super) async fn book(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let checkout = Checkout::open(&mut context, &fields).await?;
    let (quote, locale) = (&checkout.quote, context.locale);
    let (mut form, guest, requests, details) = guest_form::read(locale, &fields);
    let guest_names = guest_form::room_guests(locale, quote.rooms, &mut form);
    let once = fields.get("once");
    if once.len() < 20 {
        return Err(PageError::BadRequest);
    }
    let card = match card::token(locale, fields.get("payment_method")) {
        _ if !Schedule::of_offer(quote).takes_card() => None,
        Ok(card) => Some(card),
        Err(why) => {
            form.field_error("payment_method", why);
            None
        }
    };
    if checkout.earlier.are_news(fields.get("booked")) {
        return match checkout.earlier.same(quote, &guest) {
            // A double click, whose first request may have ended before the payment.
            Some(same) => pay(&mut context, same, card, once).await,
            None => Ok(context.redirect(&address(checkout.sealed, 0))),
        };
    }
    if checkout.is_expired {
        return back_to_hotel(&mut context, quote, &Refusal::OfferExpired).await;
    }
    // Nobody is charged a total that they have not seen.
    if let Some((address, total)) = checkout.with_extras(&context, &fields) {
        let total = crate::kit::format::amount(locale, total, quote.currency);
        form.fail(&text!(locale, "extras-changed", total = total), &text!(locale, "extras-changed-text"));
        form.errors.insert("payment_method", String::new());
        form.values.insert("payment_method", card.unwrap_or_default().to_owned());
        return Ok(
            retry::redirect(&mut context, &address, &form).unwrap_or_else(|| context.redirect(&address))
        );
    }
    if !form.is_valid() {
        return checkout.retry(&mut context, form);
    }
    let keyed = context.as_visitor().await?.with_key("ui book", &context.session.form_subject(), once);
    let admission = match admission::admit(&context, &keyed, quote).await {
        Ok(Admitted::Yes(admission)) => admission,
        Ok(Admitted::Later(seconds)) => {
            let text = admission::later_text(locale, seconds, context.session.user.is_some());
            form.fail(&text!(locale, "checkout-busy-network"), &text);
            return checkout.retry(&mut context, form);
        }
        Err(Failure::Refused(refusal)) => return back_to_hotel(&mut context, quote, &refusal).await,
        Err(failure) => return Err(failure.into()),
    };
    let has_verified_account = quote.due_now() == 0 && lookup::is_verified(&mut context).await?;
    let quote = quote.clone();
    let hold = Hold {
        quote,
        guest,
        requests,
        reference: None,
        admission,
        details,
        guest_names,
        has_verified_account,
    };
    let held = context.client().call(&keyed, hold).await;
    if matches!(held, Err(Failure::Refused(_))) {
        admission::give_back(&context, &keyed, admission).await;
    }
    match held {
        Ok(held) => pay(&mut context, &held, card, once).await,
        // The same page was submitted before with other content. If that made a booking, the checkout shows it.
        Err(Failure::KeyReused) => {
            form.fail(&text!(locale, "checkout-again"), &text!(locale, "checkout-again-text"));
            checkout.retry(&mut context, form)
        }
        Err(Failure::Refused(Refusal::Invalid(why))) => {
            let field =
                guest_form::fields().into_iter().find(|known| why.field().rsplit('/').next() == Some(known));
            let text = refusal_text(&context, &Refusal::Invalid(why));
            match field {
                Some(field) => form.field_error(field, text),
                None => form.fail(&text!(locale, "checkout-details"), &text),
            }
            checkout.retry(&mut context, form)
        }
        Err(Failure::Refused(refusal)) => back_to_hotel(&mut context, &checkout.quote, &refusal).await,
        Err(failure) => Err(failure.into()),
    }
}

/// Starts the payment of a hold, or confirms one that needs none, and redirects to the result.
async fn pay(
    context: &mut PageContext,
    held: &Reservation,
    card: Option<&str>,
    once: &str,
) -> Result<Response, PageError> {
    context.save_session();
    let booking = format!("/bookings/{}", held.id);
    let call = context.as_visitor().await?;
    let card = match (held.awaited(), card) {
        // After a limit, the hold needs more than the checkout has shown.
        (Some(Awaited::Payment | Awaited::Card), Some(card)) if held.unpaid_limit.is_none() => card,
        (Some(Awaited::Confirmation), _) => {
            let after = confirm::send(context, &call, held, None).await?;
            return Ok(context.redirect(&confirm::next_step(&after)));
        }
        _ => return Ok(context.redirect(&confirm::next_step(held))),
    };
    match card::start(context, &call, card::Due::of(held, None), card, once).await? {
        Attempt::Started => Ok(context.redirect(&format!("{booking}/paying"))),
        Attempt::BadCard => Ok(card::refused(context, &format!("{booking}/pay"))),
        Attempt::TooManyCards(what_to_do) => {
            context.flash("failed", format!("{}. {what_to_do}", text!(context.locale, "pay-many-cards")));
            Ok(context.redirect(&booking))
        }
        Attempt::TooLate => Ok(context.redirect(&booking)),
    }
}

/// Redirects to the hotel's rooms for the same dates, with the reason. Different rooms stay chosen.
async fn back_to_hotel(
    context: &mut PageContext,
    quote: &Quote,
    refusal: &Refusal,
) -> Result<Response, PageError> {
    let why = refusal_text(context, refusal);
    context.flash("heed", text!(context.locale, "refused-rooms-now", reason = why));
    let stay = quote.stay;
    let search = format!(
        "check_in={}&check_out={}&guests={}&rooms={}{}{}",
        stay.check_in(),
        stay.check_out(),
        quote.guests,
        quote.rooms,
        party::parameter(&quote.children),
        search::promo_parameter(quote.promo_code.as_deref().unwrap_or_default())
    );
    Ok(context.redirect(&match quote.combined.is_empty() {
        true => format!("/hotels/{}?{search}#rooms", quote.hotel),
        false => choose_rooms::address(quote.hotel, &search, Some(quote)),
    }))
}

fn page(context: &mut PageContext, checkout: &Checkout<'_>, form: &Form) -> Result<Response, PageError> {
    let Checkout { sealed, quote, hotel, earlier, .. } = checkout;
    // All tabs with this checkout have one idempotency key, so they book once even at the same moment. After an error, the key
    // may have a stored refusal.
    let once = if form.is_valid() {
        format!("once_{:032x}_{}", protocol::codec::hash128(&[sealed.as_bytes()]), earlier.count())
    } else {
        token::random_secret("once_")
    };
    let (locale, now) = (context.locale, context.hotel_now);
    let stay = StaySummary::offered(quote, hotel, locale, now);
    let view = json!({
        "payment": Schedule::of_offer(quote).form(&hotel.profile.name, locale, now), "room_guests": guest_form::ROOM_GUESTS,
        "stay": stay, "free": quote.total == 0, "savings": crate::parts::view::savings(locale, quote),
        "extras": hotel.translated_extras(extras::fields(locale, (&hotel.profile.extras, quote.currency), &quote.current_extras(), None, quote.guests)),
        "form": form, "details": details::view(locale, hotel.profile.times.check_in, form), "offer": sealed, "once": once, "booked": earlier.count(), "action": "/checkout/book",
        "bank": card::form(locale, &context.site.dependencies.bank),
        "hold": countdown(locale, "hold-price", quote.expires_at, now, "hold-price-expired"),
    });
    context.form_page("site/checkout.html", &text!(locale, "checkout-title"), view)
}

/// The data of a countdown. `running` and `expired` are messages. Without JavaScript it shows the time that was left when the page
/// was rendered.
pub(super) fn countdown(
    locale: Locale,
    running: &str,
    until: Timestamp,
    now: Timestamp,
    expired: &str,
) -> serde_json::Value {
    let minutes = (until.seconds() - now.seconds()).max(0).div_euclid(60);
    let time = text!(locale, "minutes", minutes = minutes.max(1));
    json!({
        "text": text!(locale, running, time = time),
        // The script replaces the braces and their content.
        "running": text!(locale, running, time = "{time}"),
        "left": until.millis() - now.millis(), "expired": text!(locale, expired),
    })
}
