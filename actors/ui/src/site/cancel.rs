//! Cancelling a booking. The refund, or the fee that is still to pay, is shown first.

use contracts::reservations::{Cancel, FolioItem, RefundingAction, Refusal, Reservation, Status};
use domain::Money;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::lookup::{self, OpenedBooking, Visitor};
use super::refusals::refusal_text;
use super::retry;
use crate::kit::format::{self, money};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::recent_sign_in;
use crate::parts::view::{Form, StaySummary};

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let form = retry::form(&context, &fields, &[]);
    page(&mut context, opened, form).await
}

#[handler]
pub(super) async fn cancel(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let reservation = &opened.reservation;
    let booking = format!("/bookings/{}", reservation.id);
    if !reservation.guest_can_cancel_at(context.hotel_now) {
        return page(&mut context, opened, Form::of(&[])).await;
    }
    if fields.get("expected") != expected(&opened, context.hotel_now) {
        let locale = context.locale;
        let title = if reservation.is_on_credit() { "failed-amount" } else { "cancel-refund-changed" };
        let (title, text) = (text!(locale, title), text!(locale, "cancel-refund-changed-text"));
        return Ok(retry::fail(&mut context, &format!("{booking}/cancel"), &title, &text));
    }
    recent_sign_in::require(
        &context,
        &opened.call,
        reservation.id,
        RefundingAction::Cancel { penalty: None },
    )
    .await?;
    let cancel = Cancel { reservation: reservation.id, expect: Some(reservation.version), penalty: None };
    match context.client().call(&opened.call, cancel).await {
        Ok(_) => Ok(context.redirect(&booking)),
        Err(Failure::Refused(Refusal::Changed)) => {
            context.flash("heed", text!(context.locale, "cancel-changed"));
            Ok(context.redirect(&booking))
        }
        Err(Failure::Refused(refusal)) => {
            let why = refusal_text(&context, &refusal);
            context.flash("failed", why);
            Ok(context.redirect(&booking))
        }
        Err(failure) => Err(failure.into()),
    }
}

/// The amounts on the page: the booking is cancelled only if they still apply. The refund alone would not do, because it is 0 both
/// for a hold and for a non-refundable booking that another tab has paid.
fn expected(opened: &OpenedBooking, now: protocol::Timestamp) -> String {
    format!("{}_{}", opened.reservation.paid(), refund(opened, now).amount - owed(opened, now))
}

/// The fees that are not paid if this visitor cancels, in minor units.
fn owed(opened: &OpenedBooking, now: protocol::Timestamp) -> i64 {
    let booking = &opened.reservation;
    let fee = if opened.visitor == Visitor::Staff { 0 } else { booking.penalty_at(now) };
    (booking.folio.sum(|item| matches!(item, FolioItem::Fee(_))) + fee - booking.paid()).max(0)
}

/// How an amount is collected that a cancellation makes due at once.
pub(super) fn collection_text(locale: Locale, booking: &Reservation, due: i64) -> Option<String> {
    let amount = money(locale, Money::new(due, booking.currency));
    (booking.is_on_credit() && due >= *booking.currency.charge_limits().start()).then(|| {
        match &booking.card {
            Some(card) => text!(locale, "cancel-charges-card", amount = amount, card = &card.label),
            None => text!(locale, "cancel-sends-link", amount = amount),
        }
    })
}

/// The refund if this visitor cancels. When the hotel cancels, it keeps nothing.
fn refund(opened: &OpenedBooking, now: protocol::Timestamp) -> Money {
    let reservation = &opened.reservation;
    match opened.visitor {
        Visitor::Owner | Visitor::Bearer => reservation.refund_at(now),
        Visitor::Staff => Money::new(reservation.refund_with(0), reservation.currency),
    }
}

async fn page(context: &mut PageContext, opened: OpenedBooking, form: Form) -> Result<Response, PageError> {
    let by_staff = opened.visitor == Visitor::Staff;
    let refund = refund(&opened, context.hotel_now);
    let expected = expected(&opened, context.hotel_now);
    let owed = owed(&opened, context.hotel_now);
    let reservation = opened.reservation;
    let booking = format!("/bookings/{}", reservation.id);
    if !reservation.guest_can_cancel_at(context.hotel_now) {
        if reservation.status() == Status::Confirmed {
            context.flash("heed", text!(context.locale, "refused-late-cancellation"));
        }
        return Ok(context.redirect(&booking));
    }
    let hotel = lookup::hotel(context, reservation.hotel).await?;
    let (locale, now) = (context.locale, context.hotel_now);
    let kept = reservation.paid() - refund.amount + owed;
    let quote = reservation.as_quote();
    let free_until = quote.fee_steps().first().map_or(Some(quote.policy.guest_until), |step| step.after);
    let explanation = match (reservation.status(), free_until) {
        (Status::Held, _) => text!(locale, "cancel-hold"),
        _ if reservation.booked_total() == 0 => text!(locale, "cancel-free-stay"),
        _ if by_staff => text!(locale, "cancel-staff-text"),
        (_, Some(until)) => {
            let key = match until >= now {
                true if refund.amount == 0 => "terms-free",
                true => "cancel-free-until",
                false => "cancel-was-free-until",
            };
            text!(locale, key, until = format::deadline(locale, until, &hotel.profile.time_zone, now))
        }
        (_, None) => text!(locale, "cancel-never-free"),
    };
    let price = |amount| money(locale, Money::new(amount, reservation.currency));
    let view = json!({
        "stay": StaySummary::booked(&reservation, &hotel, locale, now), "form": form,
        "paid": { "label": text!(locale, if by_staff { "cancel-staff-paid" } else { "cancel-paid" }), "amount": price(reservation.paid()) },
        "kept": (kept > 0).then(|| price(kept)), "refund": money(locale, refund),
        "kept_label": text!(locale, if reservation.is_on_credit() { "cancel-fee" } else { "cancel-kept" }),
        "owed": (owed > 0).then(|| price(owed)), "collection": collection_text(locale, &reservation, owed),
        "expected": expected, "explanation": explanation,
        "action": format!("{booking}/cancel"), "back_href": booking,
    });
    context.form_page("site/cancel.html", &text!(locale, "cancel-title"), view)
}
