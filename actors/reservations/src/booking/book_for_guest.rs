//! Staff book for a guest. Such a booking belongs to the hotel, so that it does not depend on who made it. If the guest pays
//! at the hotel, it is confirmed at once.

use contracts::HotelTask;
use contracts::reservations::{
    BookForGuest, DeskPayment, Hold, InvalidField, Note, Owner, PaymentSchedule, Refusal, Reservation,
    Status, TimelineEvent,
};
use group::Turn;

use super::hold::Restrictions;
use super::{agreed_price, author, confirm, hold, record, save, unpaid};
use crate::folio::Posting;
use crate::rooms::outages::check_reason;
use crate::state::{HOTELS, RESERVATIONS};
use crate::{Reservations, access, clock};

pub(crate) fn book_for_guest(
    turn: &mut Turn<'_, Reservations>,
    request: BookForGuest,
) -> Result<Reservation, Refusal> {
    let BookForGuest {
        mut quote,
        guest,
        requests,
        reference,
        payment,
        details,
        guest_names,
        agreed_price,
        override_reason,
        is_day_use,
    } = request;
    if payment == DeskPayment::AtHotel {
        quote.payment = PaymentSchedule::AT_HOTEL;
        quote.parts_mut().iter_mut().for_each(|part| part.payment = PaymentSchedule::AT_HOTEL);
    }
    access::require(turn.caller(), quote.hotel, HotelTask::Bookings)?;
    override_reason.as_deref().map_or(Ok(()), check_reason)?;
    if is_day_use && (quote.stay.length() > 1 || !quote.extras.is_empty() || payment != DeskPayment::AtHotel)
    {
        return Err(Refusal::Invalid(InvalidField::DayUse));
    }
    let mut day_charge = None;
    if let Some(price) = agreed_price.or(is_day_use.then_some(quote.total)) {
        hold::check_quote(&quote, 0)?;
        let hotel = turn.get(&HOTELS, &quote.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
        if is_day_use {
            day_charge = Some(agreed_price::of_day_use(&mut quote, price, &hotel).map_err(Refusal::Invalid)?);
        } else {
            quote = agreed_price::of_booking(quote, price, &hotel).map_err(Refusal::Invalid)?;
        }
    }
    let owner = Owner::Hotel(quote.hotel);
    let request = Hold {
        quote,
        guest,
        requests,
        reference,
        admission: None,
        details,
        guest_names,
        has_verified_account: false,
    };
    let restrictions = if override_reason.is_some() { Restrictions::Overridden } else { Restrictions::Apply };
    let mut reservation = hold::hold_for(turn, request, owner, restrictions)?;
    let now = clock::now(turn, reservation.hotel);
    if let Some(text) = override_reason {
        let by = turn.caller().effective_subject().to_owned();
        reservation.notes.push(Note { at: now, by, text, is_override: true, is_about_guest: false });
        turn.put(&RESERVATIONS, &reservation.id, &reservation);
    }
    // A stay with a total of 0 is confirmed already.
    if let Some(charge) = day_charge {
        reservation.is_day_use = true;
        Posting::at(turn, &reservation, now).charge(&mut reservation.folio, charge, author(turn));
        return Ok(save(turn, reservation, now));
    }
    if payment == DeskPayment::Card || reservation.status() != Status::Held {
        return Ok(reservation);
    }
    let checked = unpaid::check(turn, &reservation, 0, now).expect("the hotel's own bookings have no limit");
    record(&mut reservation, now, TimelineEvent::PayAtHotel);
    confirm(turn, &mut reservation, checked, now);
    Ok(save(turn, reservation, now))
}
