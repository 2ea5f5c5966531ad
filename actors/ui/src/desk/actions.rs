//! Check-in, check-out, no-show, and undoing them. Each leads back to the page it came from, which offers to undo it.

use contracts::reservations::{
    CheckIn, CheckOut, DeskAction, GetReservation, NoShow, Refusal, Reservation, Reservations, Status, Undo,
};
use contracts::scope;
use domain::{Money, ReservationId};
use poem::{Response, handler};
use protocol::Variant;

use super::frame::{Desk, staff};
use super::words;
use crate::kit::{Fields, PageContext, PageError, text};

/// The value of the field `action` of a form whose page has shown the warnings.
pub(super) const ANYWAY: &str = "anyway";

/// The same for a check-out that charges nothing for the nights after the booked departure.
const KEEP_PRICE: &str = "keep-price";

#[handler]
pub(super) async fn check_in(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    if let Some(warning) = warn(&mut context, &fields, Status::Confirmed).await? {
        return Ok(warning);
    }
    act(context, fields, |reservation| CheckIn::all(reservation)).await
}

#[handler]
pub(super) async fn check_out(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    // Only the form of an early departure has a fee: `AMOUNT CURRENCY`, as the page showed it.
    let fee = fields.get("fee").split_once(' ');
    let penalty =
        fee.map(|(amount, currency)| Some(Money::new(amount.parse().ok()?, currency.parse().ok()?)));
    let penalty = penalty.map(|penalty| penalty.ok_or(PageError::BadRequest)).transpose()?;
    let keep_price = fields.get("action") == KEEP_PRICE;
    let departure = |reservation| CheckOut { reservation, stay: None, penalty, keep_price, expect: None };
    if penalty.is_none()
        && let Some(warning) = warn(&mut context, &fields, Status::CheckedIn).await?
    {
        return Ok(warning);
    }
    act(context, fields, departure).await
}

#[handler]
pub(super) async fn no_show(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    act(context, fields, |reservation| NoShow::all(reservation)).await
}

#[handler]
pub(super) async fn undo(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let action = match fields.get("action") {
        "check-in" => DeskAction::CheckIn,
        "check-out" => DeskAction::CheckOut,
        "no-show" => DeskAction::NoShow,
        _ => return Err(PageError::BadRequest),
    };
    act(context, fields, |reservation| Undo { reservation, stay: None, expect: None, action }).await
}

/// The action that can be undone in this status, as [`undo`] reads it.
pub(super) const fn undoable(status: Status) -> Option<&'static str> {
    match status {
        Status::CheckedIn => Some("check-in"),
        Status::CheckedOut => Some("check-out"),
        Status::NoShow => Some("no-show"),
        Status::Held | Status::Confirmed | Status::Expired | Status::Cancelled => None,
    }
}

/// Leads to the booking if it has this status and a warning that the clerk has not seen. That page offers to go on anyway.
async fn warn(
    context: &mut PageContext,
    fields: &Fields,
    status: Status,
) -> Result<Option<Response>, PageError> {
    context.check_form(fields)?;
    if [ANYWAY, KEEP_PRICE].contains(&fields.get("action")) {
        return Ok(None);
    }
    let desk = Desk::of(context, scope::DESK_WRITE).await?;
    let reservation = context.param("reservation")?;
    let Ok(found) = context.client().call(&desk.call, GetReservation { reservation }).await else {
        return Ok(None);
    };
    if found.status() != status || words::warnings(context, &found, &desk.rooms(context).await?).is_empty() {
        return Ok(None);
    }
    let key = if status == Status::Confirmed { "desk-check-in-not-done" } else { "desk-check-out-not-done" };
    context.flash("heed", text!(context.locale, key, name = &found.guest.name));
    Ok(Some(context.redirect(&desk.href(&format!("/bookings/{reservation}")))))
}

async fn act<M>(
    mut context: PageContext,
    fields: Fields,
    request: impl FnOnce(ReservationId) -> M,
) -> Result<Response, PageError>
where
    M: Variant<Contract = Reservations, Reply = Reservation>,
{
    context.check_form(&fields)?;
    let (hotel, id): (String, ReservationId) = (context.param("hotel")?, context.param("reservation")?);
    let call = staff(&mut context).await?;
    let today = format!("/desk/{hotel}");
    let booking = format!("{today}/bookings/{id}");
    let back = if fields.get("back") == "booking" { &booking } else { &today };
    let Err(refusal) = context.attempt(&call, request(id)).await? else {
        return Ok(context.redirect(&format!("{back}?done={id}")));
    };
    // For the time at the hotel.
    Desk::of(&mut context, scope::DESK_WRITE).await?;
    // The booking offers the ways to go on.
    let back = if matches!(refusal, Refusal::Overstayed { .. }) { &booking } else { back };
    Ok(context.redirect_with(back, "failed", words::refusal(&context, &refusal)))
}
