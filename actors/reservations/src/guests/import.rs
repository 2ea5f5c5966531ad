//! Imports guest records from another server, with their links to reservations.

use std::collections::BTreeSet;

use contracts::events::Change;
use contracts::reservations::{GuestRecord, InvalidField, Reservation};
use protocol::Timestamp;

use super::{find, matching, put_and_publish};
use crate::Turn;
use crate::guests::trees::GUESTS;

/// Adds a record whose id is new.
pub(crate) fn insert(turn: &mut Turn<'_>, record: GuestRecord) -> Result<(), InvalidField> {
    let hotel = record.hotel;
    let mut ids = BTreeSet::from([record.id]);
    if !record.merged.iter().all(|id| ids.insert(*id) && find(turn, hotel, *id).is_none()) {
        return Err(InvalidField::RecordConflict);
    }
    put_and_publish(turn, GuestRecord { version: 0, ..record });
    Ok(())
}

/// Keeps the guest links of an imported reservation. If a record is missing, for example because the guest
/// booked during the export, the reservation is linked afresh.
pub(crate) fn keep_links(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    now: Timestamp,
    events: &mut Vec<Change>,
) {
    let has_record = |guest| turn.has(&GUESTS, &(reservation.hotel, guest));
    if !(matching::has_its_links(reservation)
        && matching::linked_guests(reservation).into_iter().all(has_record))
    {
        reservation.detach_guests();
        matching::update(turn, None, reservation, now, events);
    }
}
