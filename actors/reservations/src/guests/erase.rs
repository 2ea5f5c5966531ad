//! The part of an erasure that concerns the records of guests. [`link`](super::link) removes a record with its last reservation.

use contracts::privacy::{AddressHash, ERASED_NAME};
use contracts::reservations::{ContactDetails, GuestRecord};
use domain::HotelId;
use group::Turn;
use protocol::Timestamp;

use super::{delete, find, has_reservation, put, terms, with_term};
use crate::{Reservations, publish};

/// Removes an email address from the records that have it, and the whole record unless it has a reservation.
pub(crate) fn forget_address(
    turn: &mut Turn<'_, Reservations>,
    hotel: HotelId,
    address: AddressHash,
    now: Timestamp,
) {
    let mut events = Vec::new();
    for mut record in with_term(turn, hotel, terms::of_email(address)) {
        let is_own = record.details.email.as_deref().is_some_and(|email| address.matches(email));
        if is_own && !has_reservation(turn, record.id) {
            delete(turn, &record, &mut events);
        } else {
            record.details.email.take_if(|_| is_own);
            record.aliases.retain(|alias| !address.matches(&alias.guest.email));
            put(turn, record, now, &mut events);
        }
    }
    if !events.is_empty() {
        publish::publish(turn, hotel, now, events);
    }
}

/// Replaces the record in a stored reply by the present one, which lacks all that has been erased since.
pub(crate) fn redact(turn: &Turn<'_, Reservations>, stored: &mut GuestRecord) {
    match find(turn, stored.hotel, stored.id) {
        Some(present) => *stored = present,
        None => {
            stored.details = ContactDetails { name: ERASED_NAME.to_owned(), ..ContactDetails::default() };
            stored.notes.clear();
            stored.aliases.clear();
        }
    }
}
