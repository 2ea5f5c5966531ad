//! Paying for a held booking, for example after a card was declined, or for the change of a booking.

use contracts::payments::Payment;
use contracts::reservations::{Reservation, Status, TimelineEvent};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::card::{self, Attempt};
use super::change;
use super::checkout::countdown;
use super::lookup::{self, OpenedBooking};
use crate::context::{Fields, PageContext};
use crate::error::PageError;
use crate::format::Locale;
use crate::text::text;
use crate::view::{Form, StaySummary};

const FIELDS: [&str; 1] = ["payment_method"];

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let mut form = Form::of(&FIELDS);
    if fields.get("card") == "refused" {
        fail_bad_card(context.locale, &mut form);
    }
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
    let mut form = Form::typed(&FIELDS, &fields);
    let card = match card::token(context.locale, fields.get("payment_method")) {
        Ok(card) => card,
        Err(why) => {
            form.field_error("payment_method", why);
            return page(&mut context, opened, form).await;
        }
    };
    let booking = format!("/bookings/{}", opened.reservation.id);
    let change = opened.reservation.pending_change();
    // A form that is sent again must not pay the balance of the folio.
    if opened.reservation.was_confirmed() && change.is_none() {
        return Ok(context.redirect(&booking));
    }
    let due = card::Due::of(&opened.reservation, change);
    match card::start(&context, &opened.call, due, card, fields.get("once")).await? {
        Attempt::Started => Ok(context.redirect(&format!("{booking}/paying"))),
        Attempt::BadCard => {
            fail_bad_card(context.locale, &mut form);
            page(&mut context, opened, form).await
        }
        Attempt::TooManyCards(what_to_do) => {
            form.fail(&text!(context.locale, "pay-many-cards"), &what_to_do);
            page(&mut context, opened, form).await
        }
        Attempt::TooLate => {
            context.flash("heed", text!(context.locale, "hold-room-expired-unpaid"));
            Ok(context.redirect(&booking))
        }
    }
}

fn fail_bad_card(locale: Locale, form: &mut Form) {
    form.fail(&text!(locale, "pay-bad-card"), &text!(locale, "pay-bad-card-text"));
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
    if reservation.status() != Status::Held && change.is_none() {
        return Ok(context.redirect(&booking));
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
    let stay = match &change {
        Some(change) => change::stay_to_pay(context, change, &hotel),
        None => StaySummary::of(&reservation.as_quote(), &hotel, locale, now),
    };
    let until =
        change.as_ref().map_or(reservation.hold_expires_at(), |change| change.expires_at).unwrap_or(now);
    let cancel = if change.is_some() { booking.clone() } else { format!("{booking}/cancel") };
    let view = json!({
        "stay": stay,
        "guest": { "name": reservation.guest.name, "email": reservation.guest.email },
        "form": form, "once": token::random_secret("once_"), "action": format!("{booking}/pay"),
        "cancel_href": cancel, "bank": card::form(locale, &context.site.dependencies.bank),
        "hold": countdown(locale, "hold-room", until, now, "hold-room-expired-unpaid"),
    });
    context.form_page("pay.html", &text!(locale, "pay-title"), view)
}
