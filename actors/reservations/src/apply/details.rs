//! Stores and changes guest details other than names and special requests, together with the reservation.

use contracts::reservations::{
    BookForGuestWithDetails, DetailsChange, GuestDetails, HoldWithDetails, InvalidField, ModifyWithDetails,
    PaymentState, Refusal, Reservation, TimelineEvent,
};
use domain::ReservationId;
use group::Turn;

use super::{book_for_guest, find_visible, modify, record, save};
use crate::state::DETAILS;
use crate::{Reservations, clock};

pub(super) fn hold(
    turn: &mut Turn<'_, Reservations>,
    request: HoldWithDetails,
) -> Result<Reservation, Refusal> {
    request.details.check().map_err(Refusal::Invalid)?;
    let held = super::hold::hold(turn, request.hold)?;
    // A new reservation has none to remove.
    if request.details != GuestDetails::default() {
        put(turn, held.id, request.details);
    }
    Ok(held)
}

pub(super) fn book_for_guest(
    turn: &mut Turn<'_, Reservations>,
    request: BookForGuestWithDetails,
) -> Result<Reservation, Refusal> {
    request.details.check().map_err(Refusal::Invalid)?;
    let booked = book_for_guest::book_for_guest(turn, request.booking)?;
    put(turn, booked.id, request.details);
    Ok(booked)
}

pub(super) fn modify(
    turn: &mut Turn<'_, Reservations>,
    request: ModifyWithDetails,
) -> Result<Reservation, Refusal> {
    let ModifyWithDetails { modify, details: change } = request;
    let id = modify.reservation;
    let found = find_visible(turn, id)?;
    let before = turn.get(&DETAILS, &id).map(GuestDetails::from).unwrap_or_default();
    let details = changed(before.clone(), change);
    details.check().map_err(Refusal::Invalid)?;
    if details.invoice != before.invoice && found.payment != PaymentState::Unpaid {
        return Err(Refusal::Invalid(InvalidField::InvoiceFixed));
    }
    // It refuses before it writes, and nothing is refused after it.
    let mut reservation = modify::modify(turn, modify)?;
    if details == before {
        return Ok(reservation);
    }
    put(turn, id, details);
    // Each change has a version of its own and is in the feed of events.
    if reservation.version == found.version {
        let now = clock::now(turn, reservation.hotel());
        record(&mut reservation, now, TimelineEvent::Changed);
        reservation = save(turn, reservation, now);
    }
    Ok(reservation)
}

fn changed(details: GuestDetails, change: DetailsChange) -> GuestDetails {
    GuestDetails {
        language: change.language.unwrap_or(details.language),
        arrival: change.arrival.unwrap_or(details.arrival),
        invoice: change.invoice.unwrap_or(details.invoice),
    }
}

fn put(turn: &mut Turn<'_, Reservations>, reservation: ReservationId, details: GuestDetails) {
    if details == GuestDetails::default() {
        turn.remove(&DETAILS, &reservation);
    } else {
        turn.put(&DETAILS, &reservation, &details.into());
    }
}
