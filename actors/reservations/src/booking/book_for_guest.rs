//! Staff book for a guest. Such a booking belongs to the hotel, so that it does not depend on who made it. If the guest pays
//! at the hotel, it is confirmed at once.

use contracts::HotelTask;
use contracts::reservations::{
    BookForGuest, DeskPayment, Hold, Owner, PaymentSchedule, Refusal, Reservation, Status, TimelineEvent,
};
use group::Turn;

use super::{confirm, hold, record, save};
use crate::{Reservations, access, clock};

pub(crate) fn book_for_guest(
    turn: &mut Turn<'_, Reservations>,
    request: BookForGuest,
) -> Result<Reservation, Refusal> {
    let BookForGuest { mut quote, guest, requests, reference, payment, details, guest_names } = request;
    if payment == DeskPayment::AtHotel {
        quote.payment = PaymentSchedule::AT_HOTEL;
        quote.parts_mut().iter_mut().for_each(|part| part.payment = PaymentSchedule::AT_HOTEL);
    }
    access::require(turn.caller(), quote.hotel, HotelTask::Bookings)?;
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
    let mut reservation = hold::hold_for(turn, request, owner)?;
    // A stay with a total of 0 is confirmed already.
    if payment == DeskPayment::Card || reservation.status() != Status::Held {
        return Ok(reservation);
    }
    let now = clock::now(turn, reservation.hotel);
    record(&mut reservation, now, TimelineEvent::PayAtHotel);
    confirm(turn, &mut reservation, now);
    Ok(save(turn, reservation, now))
}
