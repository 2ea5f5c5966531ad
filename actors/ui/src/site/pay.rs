//! Paying for a held booking or giving a card for it, for example after a card was declined, or paying for the change of a booking.

use contracts::payments::Payment;
use contracts::reservations::{Awaited, Reservation, TimelineEvent, UnpaidLimit};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::card::{self, Attempt};
use super::checkout::countdown;
use super::lookup::{self, OpenedBooking};
use super::{change, confirm, retry};
use crate::kit::format::money;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::schedule::Schedule;
use crate::parts::view::{Form, StaySummary};

const FIELDS: [&str; 1] = ["payment_method"];

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let form = retry::form(&context, &fields, &FIELDS);
    page(&mut context, opened, form).await
}

#[handler]
pub(super) async fn pay(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let (reservation, locale) = (&opened.reservation, context.locale);
    let booking = format!("/bookings/{}", reservation.id);
    let address = format!("{booking}/pay");
    let change = reservation.pending_change();
    // A form that is sent again must not pay the balance of the folio. The booking's page says what has happened meanwhile.
    if !takes_card(reservation) {
        if fields.get("expected").starts_with(card::EXPECTED_CHANGE) && !change::was_made(reservation) {
            context.flash("heed", text!(locale, "change-ended"));
        }
        return Ok(context.redirect(&confirm::next_step(reservation)));
    }
    if fields.get("expected") != card::Due::expected(reservation) {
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
    let due = card::Due::of(reservation, change);
    Ok(match card::start(&context, &opened.call, due, card, fields.get("once")).await? {
        Attempt::Started => context.redirect(&format!("{booking}/paying")),
        Attempt::BadCard => card::refused(&mut context, &address),
        Attempt::TooManyCards(what_to_do) => {
            retry::fail(&mut context, &address, &text!(locale, "pay-many-cards"), &what_to_do)
        }
        Attempt::TooLate => context.redirect(&booking),
    })
}

/// Whether a card is the next step. A hold whose codes are used up can still be paid.
fn takes_card(reservation: &Reservation) -> bool {
    match reservation.awaited() {
        Some(Awaited::Payment | Awaited::Card) => true,
        Some(Awaited::EmailCode) => reservation.email_check.is_used_up(),
        Some(Awaited::Confirmation) => false,
        None => reservation.pending_change().is_some(),
    }
}

/// Whether a payment was started since the change was requested. An earlier one that failed does not concern it.
fn is_of_change(reservation: &Reservation, payment: &Payment) -> bool {
    reservation.time_of(TimelineEvent::ChangeHeld).is_some_and(|at| payment.created_at >= at)
}

async fn page(
    context: &mut PageContext,
    opened: OpenedBooking,
    mut form: Form,
) -> Result<Response, PageError> {
    let OpenedBooking { reservation, call, .. } = opened;
    let booking = format!("/bookings/{}", reservation.id);
    let change = reservation.pending_change().cloned();
    if !takes_card(&reservation) {
        return Ok(context.redirect(&confirm::next_step(&reservation)));
    }
    let latest = card::latest(context, &call, reservation.id).await?;
    // Payments decides whether one is open: the event that it has failed may be on its way to reservations.
    if latest.as_ref().is_some_and(Payment::is_open) {
        return Ok(context.redirect(&format!("{booking}/paying")));
    }
    if form.failure.is_none()
        && let Some(payment) =
            latest.filter(|payment| change.is_none() || is_of_change(&reservation, payment))
        && let Some(failure) = &payment.failure
    {
        let (title, text) = card::failure_text(&failure.code);
        form.fail(&text!(context.locale, title), &text!(context.locale, text));
    }
    let hotel = lookup::hotel(context, reservation.hotel).await?;
    let (locale, now) = (context.locale, context.hotel_now);
    let due = card::Due::of(&reservation, change.as_ref()).amount;
    let (stay, schedule) = match &change {
        Some(change) => (
            change::stay_to_pay(context, &reservation, change, &hotel),
            Schedule::after(change, &reservation, now),
        ),
        None => (
            StaySummary::booked(&reservation, &hotel, locale, now),
            Schedule::of_hold(&reservation, due.amount),
        ),
    };
    let mut payment = schedule.form(&hotel.profile.name, locale, now);
    if change.is_some() || schedule.is_all_now() {
        payment["button"] = text!(locale, "pay-amount", amount = money(locale, due)).into();
        payment["agreement"].take();
    }
    let limit = reservation.unpaid_limit.filter(|_| change.is_none()).map(|limit| match limit {
        UnpaidLimit::OfHotel => text!(locale, "pay-limit-of-hotel"),
        UnpaidLimit::OfGuest => text!(locale, "pay-limit-of-guest"),
    });
    let until =
        change.as_ref().map_or(reservation.hold_expires_at(), |change| change.expires_at).unwrap_or(now);
    let view = json!({
        "stay": stay, "payment": payment, "limit": limit,
        "guest": { "name": reservation.guest.name, "email": reservation.guest.email },
        "form": form, "once": token::random_secret("once_"), "action": format!("{booking}/pay"),
        "expected": card::Due::expected(&reservation), "cancel_href": format!("{booking}/cancel"),
        "withdraw_action": change.is_some().then(|| format!("{booking}/change")),
        "bank": card::form(locale, &context.site.dependencies.bank),
        "hold": countdown(locale, "hold-room", until, now, "hold-room-expired-unpaid"),
    });
    let title = if due.amount == 0 { "pay-card-title" } else { "pay-title" };
    context.form_page("site/pay.html", &text!(locale, title), view)
}
