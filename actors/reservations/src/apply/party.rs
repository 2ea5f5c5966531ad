//! Stores the party of a reservation: the ages of children, and the taxes payable at the hotel.

use contracts::reservations::{
    BookForGuestWithDetails, BookForParty, ChangeStayOfParty, ChangedReservation, HeldStay, HoldForParty,
    HoldStay, HoldWithDetails, Party, Quote, Refusal, Reservation, StayDetails, check_children,
};
use domain::ReservationId;
use domain::tourist_tax::{Occupancy, TaxDue, due};
use group::Turn;

use super::{change_stay, details};
use crate::state::{MEAL_PLANS, PARTIES, TOURIST_TAXES};
use crate::{Reservations, meal_plans};

pub(super) fn hold(turn: &mut Turn<'_, Reservations>, request: HoldForParty) -> Result<Reservation, Refusal> {
    let HoldForParty { hold, details, children } = request;
    check(&hold.quote, &children)?;
    let held = details::hold(turn, HoldWithDetails { hold, details })?;
    // For adults, it is stored already.
    if !children.is_empty() {
        store(turn, held.id, &held.quote, children);
    }
    Ok(held)
}

pub(super) fn hold_stay(turn: &mut Turn<'_, Reservations>, request: HoldStay) -> Result<HeldStay, Refusal> {
    let HoldStay { hold, guest, children } = request;
    let request = HoldForParty { hold, details: guest.clone(), children: children.clone() };
    let reservation = self::hold(turn, request)?;
    let quote = &reservation.quote;
    let party = of_quote(turn, quote, children);
    let meal_plan = turn.get(&MEAL_PLANS, &quote.hotel).and_then(|row| meal_plans::quoted(&row, quote));
    Ok(HeldStay { details: StayDetails { guest, party, meal_plan }, reservation })
}

pub(super) fn book_for_guest(
    turn: &mut Turn<'_, Reservations>,
    request: BookForParty,
) -> Result<Reservation, Refusal> {
    let BookForParty { booking, details, children } = request;
    check(&booking.quote, &children)?;
    let request = BookForGuestWithDetails { booking, details };
    let booked = details::book_for_guest(turn, request)?;
    store(turn, booked.id, &booked.quote, children);
    Ok(booked)
}

pub(super) fn change_stay(
    turn: &mut Turn<'_, Reservations>,
    request: ChangeStayOfParty,
) -> Result<ChangedReservation, Refusal> {
    let ChangeStayOfParty { change, children } = request;
    check(&change.quote, &children)?;
    change_stay::change_stay(turn, change, Some(children))
}

fn check(quote: &Quote, children: &[u8]) -> Result<(), Refusal> {
    check_children(quote.guests, children).map_err(|error| Refusal::Invalid(error.into()))
}

/// Stores who stays, with the hotel's taxes of today. `id` is that of the reservation, or of a change that waits for its payment.
pub(super) fn store(turn: &mut Turn<'_, Reservations>, id: ReservationId, quote: &Quote, children: Vec<u8>) {
    let party = of_quote(turn, quote, children);
    put(turn, id, party);
}

/// As [`store`], for a new reservation of adults. Holds are frequent, so nothing is read in vain.
pub(super) fn store_new(turn: &mut Turn<'_, Reservations>, id: ReservationId, quote: &Quote) {
    let party = of_quote(turn, quote, Vec::new());
    if party != Party::default() {
        turn.put(&PARTIES, &id, &party.into());
    }
}

fn of_quote(turn: &Turn<'_, Reservations>, quote: &Quote, children: Vec<u8>) -> Party {
    let taxes = turn.get(&TOURIST_TAXES, &quote.hotel).map(Vec::from).unwrap_or_default();
    let stay = Occupancy { nights: quote.stay.length(), guests: quote.guests, children: &children };
    let taxes_at_hotel = due(&taxes, TaxDue::AtHotel, stay, quote.currency);
    Party { children, taxes_at_hotel }
}

fn put(turn: &mut Turn<'_, Reservations>, id: ReservationId, party: Party) {
    if party != Party::default() {
        turn.put(&PARTIES, &id, &party.into());
    } else if turn.get(&PARTIES, &id).is_some() {
        turn.remove(&PARTIES, &id);
    }
}

/// The ages of the children, as far as a new number of guests leaves them known.
pub(super) fn children_after(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    guests: u32,
) -> Vec<u8> {
    let party = turn.get(&PARTIES, &reservation.id).map(Party::from).unwrap_or_default();
    if reservation.quote.guests == guests { party.children } else { Vec::new() }
}

/// A change was paid: those of its new stay are those of the reservation.
pub(super) fn take_effect(turn: &mut Turn<'_, Reservations>, paid_as: ReservationId) {
    let party = turn.get(&PARTIES, &paid_as).map(Party::from).unwrap_or_default();
    put(turn, paid_as.reservation(), party);
    forget(turn, paid_as);
}

/// A change was given up.
pub(super) fn forget(turn: &mut Turn<'_, Reservations>, paid_as: ReservationId) {
    put(turn, paid_as, Party::default());
}
