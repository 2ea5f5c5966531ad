//! The amount that is still due for a booking that was confirmed: its state on the booking's page, and the page that pays it.
//!
//! That page has an address of its own, so that Back from a deposit never leads to a form for the rest.

use contracts::payments::Payment;
use contracts::reservations::{Collection, RequestReason, Reservation, Status};
use domain::Money;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::card::{self, Attempt, Due};
use super::lookup::{self, OpenedBooking, Visitor};
use super::retry;
use crate::kit::format::{amount, money};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::schedule::Schedule;
use crate::parts::view::StaySummary;

/// The amount that the guest can pay by card: the requested one, or else all that is due.
fn payable(booking: &Reservation) -> Option<Money> {
    let limits = booking.currency.charge_limits();
    let due = booking
        .payment_request()
        .map_or(booking.totals().due_for_stay - booking.due_on_account(), |request| request.amount);
    let is_busy = is_charging(booking) || booking.pending_change().is_some();
    (booking.was_confirmed() && !is_busy && due >= *limits.start())
        .then(|| Money::new(due.min(*limits.end()), booking.currency))
}

fn is_charging(booking: &Reservation) -> bool {
    matches!(booking.collection, Some(Collection::Charging { .. }))
}

/// Whether the guest has to pay now: after a request, or a fee that no saved card pays.
pub(super) fn is_asked_for(booking: &Reservation) -> bool {
    let has_ended = matches!(booking.status(), Status::Cancelled | Status::NoShow);
    payable(booking).is_some()
        && (booking.payment_request().is_some() || (has_ended && booking.card.is_none()))
}

/// Why the guest is asked to pay.
fn reason(locale: Locale, booking: &Reservation) -> Option<String> {
    let card = booking.card.as_ref().map_or("", |card| &card.label);
    is_asked_for(booking).then(|| match booking.payment_request().map(|request| request.reason) {
        Some(RequestReason::Staff | RequestReason::NotAgreed) => text!(locale, "balance-asked-by-hotel"),
        Some(RequestReason::NoCard) | None => text!(locale, "balance-no-card"),
        Some(RequestReason::ChargeFailed) => text!(locale, "balance-charge-failed", card = card),
        Some(RequestReason::AuthenticationRequired) => text!(locale, "balance-authentication", card = card),
    })
}

/// The payment state on the booking's page. `None` unless something is due or a card is saved.
pub(super) fn card(context: &PageContext, booking: &Reservation, visitor: Visitor) -> Option<Value> {
    let (locale, totals) = (context.locale, booking.totals());
    let is_due = totals.due_for_stay > 0 || booking.payment_request().is_some();
    if !booking.was_confirmed() || !(is_due || booking.card.is_some()) {
        return None;
    }
    let to_pay = payable(booking).filter(|_| visitor != Visitor::Staff).map(|due| money(locale, due));
    let label = booking.card.as_ref().map(|card| card.label.as_str());
    let card = label.map(|card| match booking.status() {
        _ if is_charging(booking) => text!(locale, "balance-charging", card = card),
        Status::NoShow if is_due && booking.payment_request().is_none() => {
            text!(locale, "balance-to-be-charged", card = card)
        }
        _ => text!(locale, "balance-card", card = card),
    });
    Some(json!({
        "paid": amount(locale, totals.paid, booking.currency), "card": card,
        "lines": Schedule::of_booking(booking, context.hotel_now).lines(locale, context.hotel_now),
        "reason": reason(locale, booking).filter(|_| to_pay.is_some()), "pay": to_pay, "href": format!("/bookings/{}/balance", booking.id),
    }))
}

/// Names the amount in a form, and the payments before it: a form that is sent again must not pay another part.
fn expected(booking: &Reservation, due: Money) -> String {
    format!("{}_{}", booking.payments.len(), due.amount)
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let OpenedBooking { reservation, call, visitor } =
        lookup::booking(&mut context, &id, fields.get("key")).await?;
    let booking = format!("/bookings/{}", reservation.id);
    let Some(due) = payable(&reservation) else { return Ok(context.redirect(&booking)) };
    let latest = card::latest(&context, &call, reservation.id).await?;
    if latest.as_ref().is_some_and(Payment::is_open) {
        return Ok(context.redirect(&format!("{booking}/paying")));
    }
    let (mut form, locale) = (retry::form(&context, &fields, &["payment_method"]), context.locale);
    // Otherwise the latest failure may be that of the saved card, which is the reason on the page.
    if let Some(failure) = latest.and_then(|payment| payment.failure).filter(|_| fields.get("failed") == "1")
    {
        let (title, text) = card::failure_text(&failure.code);
        form.fail(&text!(locale, title), &text!(locale, text));
    }
    let hotel = lookup::hotel(&mut context, reservation.hotel).await?;
    let view = json!({
        "stay": StaySummary::booked(&reservation, &hotel, locale, context.hotel_now), "form": form,
        "balance": card(&context, &reservation, visitor), "amount": money(locale, due),
        "once": token::random_secret("once_"), "expected": expected(&reservation, due), "back_href": booking,
        "bank": card::form(locale, &context.site.dependencies.bank),
    });
    context.form_page("site/balance.html", &text!(locale, "pay-amount", amount = money(locale, due)), view)
}

#[handler]
pub(super) async fn pay(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let OpenedBooking { reservation, call, .. } = lookup::booking(&mut context, &id, "").await?;
    let (booking, locale) = (format!("/bookings/{}", reservation.id), context.locale);
    let address = format!("{booking}/balance");
    let Some(amount) = payable(&reservation) else { return Ok(context.redirect(&booking)) };
    if fields.get("expected") != expected(&reservation, amount) {
        return Ok(retry::fail(
            &mut context,
            &address,
            &text!(locale, "pay-changed"),
            &text!(locale, "pay-changed-text"),
        ));
    }
    let card = match card::token(locale, fields.get("payment_method")) {
        Ok(card) => card,
        Err(why) => return Ok(retry::fail(&mut context, &address, &why, "")),
    };
    let due = Due { reservation: reservation.id, amount };
    Ok(match card::start(&context, &call, due, card, fields.get("once")).await? {
        Attempt::Started => context.redirect(&format!("{booking}/paying")),
        Attempt::BadCard => card::refused(&mut context, &address),
        Attempt::TooManyCards(_) => retry::fail(
            &mut context,
            &address,
            &text!(locale, "pay-many-cards"),
            &text!(locale, "balance-many-cards"),
        ),
        Attempt::TooLate => context.redirect(&booking),
    })
}
