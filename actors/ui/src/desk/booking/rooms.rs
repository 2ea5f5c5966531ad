//! The rooms of a booking one by one: their guests' names, and cancelling one of them.

use contracts::reservations::{
    CancelRoom, ChangedReservation, Modify, PreviewCancelRoom, Reservation, Status, Stay,
};
use domain::Money;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use crate::desk::frame::Desk;
use crate::kit::format::{self, amount, parse_amount};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::party;

/// Empty for a booking of one room without a guest of its own.
pub(super) async fn view(context: &PageContext, desk: &Desk, reservation: &Reservation) -> Vec<Value> {
    let (locale, stays) = (context.locale, &reservation.stays);
    if stays.len() + reservation.cancelled_stays.len() == 1 && stays[0].guest_name.is_none() {
        return Vec::new();
    }
    let room = |stay: &Stay, is_cancelled: bool, cancel: Option<Value>| {
        json!({
            "number": stay.number, "name": stay.room_name, "plan": stay.plan_name, "guest": stay.guest_name,
            "people": text!(context.locale, "guests", guests = stay.guests()), "ages": party::ages(locale, &stay.children),
            "dates": text!(context.locale, "desk-date-range", from = format::day_month(locale, stay.check_in()), to = format::day_month(locale, stay.check_out())),
            "price": amount(locale, price(stay), reservation.currency), "is_cancelled": is_cancelled, "cancel": cancel,
        })
    };
    let cancellations = stays.iter().map(|stay| cancel_view(context, desk, reservation, stay));
    let cancellations = futures::future::join_all(cancellations).await;
    let booked = stays.iter().zip(cancellations).map(|(stay, cancel)| room(stay, false, cancel));
    booked.chain(reservation.cancelled_stays.iter().map(|stay| room(stay, true, None))).collect()
}

/// Without the taxes that are added.
fn price(stay: &Stay) -> i64 {
    stay.nights.iter().map(|night| night.price).sum()
}

/// The result of cancelling a room without a fee; `None` if it cannot be cancelled alone.
async fn cancel_view(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
    stay: &Stay,
) -> Option<Value> {
    let cancel = CancelRoom { reservation: reservation.id, expect: None, stay: stay.number, penalty: None };
    let change = context.client().call(&desk.call, PreviewCancelRoom { cancel }).await.ok()?;
    let (now, money) = (context.hotel_now, |minor| amount(context.locale, minor, reservation.currency));
    let fee = reservation.as_quote().penalty_at(now) - change.quote.penalty_at(now);
    let fee = fee.min(reservation.fee_max());
    Some(json!({
        "version": reservation.version, "total": money(change.quote.total),
        "refund": (change.refund > 0).then(|| money(change.refund)),
        "takes_fee": reservation.status() != Status::Held && reservation.fee_max() > 0,
        "fee": (fee > 0).then(|| money(fee)),
    }))
}

#[handler]
pub(in crate::desk) async fn name_guest(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let stay = fields.get("stay").parse().map_err(|_| PageError::BadRequest)?;
    let name = Some(fields.get("guest_name").to_owned()).filter(|name| !name.is_empty());
    let request = Modify { guest_names: vec![(stay, name)], ..Modify::new(opened.reservation.id) };
    let changed = context.client().call(&opened.desk.call, request).await;
    let result = changed.map(|_| text!(context.locale, "desk-guest-name-saved"));
    opened.show_result(context, result, "")
}

#[handler]
pub(in crate::desk) async fn cancel_room(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let (locale, currency) = (context.locale, opened.reservation.currency);
    let fee = match parse_amount(locale, fields.get("fee"), format::minor_digits(currency)) {
        _ if fields.get("fee").is_empty() => 0,
        Some(bounds) if bounds.at_least == bounds.at_most => bounds.at_most,
        _ => {
            context.flash("failed", text!(context.locale, "desk-room-fee-invalid"));
            return Ok(context.redirect(&opened.href()));
        }
    };
    let request = CancelRoom {
        reservation: opened.reservation.id,
        expect: fields.get("version").parse().ok(),
        stay: fields.get("stay").parse().map_err(|_| PageError::BadRequest)?,
        penalty: Some(Money::new(fee, currency)),
    };
    let cancelled = context.client().call(&opened.desk.call, request).await;
    let text = |cancelled: ChangedReservation| match cancelled.change.refund {
        0 => text!(context.locale, "desk-room-cancelled"),
        refund => {
            let refund = amount(locale, refund, currency);
            text!(context.locale, "desk-room-cancelled-with-refund", refund = &refund)
        }
    };
    let result = cancelled.map(text);
    opened.show_result(context, result, "")
}
