//! Cancelling one of several rooms. The fee, and the refund or the amount that is left to pay, are shown first.

use contracts::reservations::{CancelRoom, PreviewCancelRoom, RefundingAction, Refusal, Status, StayChange};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::lookup::{self, OpenedBooking};
use super::refusals::refusal_text;
use super::{cancel as whole, retry};
use crate::kit::format::amount;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::recent_sign_in;
use crate::parts::rooms::RoomLine;
use crate::parts::schedule::Schedule;

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path((id, room)): Path<(String, u16)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let change = match preview(&context, &opened, room).await? {
        Ok(change) => change,
        Err(refusal) => return Ok(back(&mut context, &opened, room, &refusal)),
    };
    let booking = &opened.reservation;
    let hotel = lookup::hotel(&mut context, booking.hotel).await?;
    let (locale, now) = (context.locale, context.hotel_now);
    let price = |sum| amount(locale, sum, booking.currency);
    let rooms = RoomLine::all(&booking.as_quote(), &booking.stays, &hotel, locale, now);
    let (cancelled, kept): (Vec<_>, Vec<_>) = rooms.into_iter().partition(|line| line.number == room);
    let is_held = booking.status() == Status::Held;
    let schedule =
        if is_held { Schedule::of_offer(&change.quote) } else { Schedule::after(&change, booking, now) };
    let view = json!({
        "hotel": hotel.profile.name, "cancelled": cancelled, "kept": kept, "form": retry::form(&context, &fields, &[]),
        "total_before": price(change.total_before), "total": price(change.quote.total), "fee": price(change.penalty),
        "paid": price(booking.paid()), "refund": (change.refund > 0).then(|| price(change.refund)),
        "lines": schedule.lines(locale, now), "collection": whole::collection_text(locale, booking, schedule.now).filter(|_| !is_held),
        "expected": expected(&change), "back_href": format!("/bookings/{}", booking.id), "number": room,
    });
    context.form_page("site/cancel-room.html", &text!(locale, "cancel-room-title"), view)
}

#[handler]
pub(super) async fn cancel(
    mut context: PageContext,
    Path((id, room)): Path<(String, u16)>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let (id, locale) = (opened.reservation.id, context.locale);
    let result = match preview(&context, &opened, room).await? {
        Ok(change) if fields.get("expected") == expected(&change) => {
            let action = RefundingAction::CancelRoom(request(&opened, room));
            recent_sign_in::require(&context, &opened.call, id, action).await?;
            context.client().call(&opened.call, request(&opened, room)).await
        }
        Ok(_) => Err(Failure::Refused(Refusal::Changed)),
        Err(refusal) => Err(Failure::Refused(refusal)),
    };
    match result {
        Ok(_) => {
            context.flash("", text!(locale, "cancel-room-done"));
            Ok(context.redirect(&format!("/bookings/{id}")))
        }
        Err(Failure::Refused(Refusal::Changed)) => {
            let (title, text) = (text!(locale, "pay-changed"), text!(locale, "cancel-refund-changed-text"));
            Ok(retry::fail(&mut context, &format!("/bookings/{id}/cancel/{room}"), &title, &text))
        }
        Err(Failure::Refused(refusal)) => Ok(back(&mut context, &opened, room, &refusal)),
        Err(failure) => Err(failure.into()),
    }
}

fn request(opened: &OpenedBooking, stay: u16) -> CancelRoom {
    let booking = &opened.reservation;
    CancelRoom { reservation: booking.id, expect: Some(booking.version), stay, penalty: None }
}

async fn preview(
    context: &PageContext,
    opened: &OpenedBooking,
    room: u16,
) -> Result<Result<StayChange, Refusal>, PageError> {
    let request = CancelRoom { expect: None, ..request(opened, room) };
    match context.client().call(&opened.call, PreviewCancelRoom { cancel: request }).await {
        Ok(change) => Ok(Ok(change)),
        Err(Failure::Refused(refusal)) => Ok(Err(refusal)),
        Err(failure) => Err(failure.into()),
    }
}

/// The amounts on the page: the room is cancelled only if they still apply.
fn expected(change: &StayChange) -> String {
    format!("{}_{}_{}_{}", change.quote.total, change.penalty, change.refund, change.due_at_hotel)
}

/// Redirects to the booking. After Back or a second click the room is cancelled already, which that page shows.
fn back(context: &mut PageContext, opened: &OpenedBooking, room: u16, refusal: &Refusal) -> Response {
    let booking = &opened.reservation;
    if booking.status().takes_rooms() && booking.stays.iter().any(|stay| stay.number == room) {
        let why = refusal_text(context, refusal);
        context.flash("heed", why);
    }
    context.redirect(&format!("/bookings/{}", booking.id))
}
