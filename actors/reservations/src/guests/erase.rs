//! Erasure of guest records. [`matching`](super::matching) removes a record along with its last reservation.

use contracts::privacy::{AddressHash, Retention};
use contracts::reservations::{ContactDetails, EraseGuestRecord, ErasureCause, GuestRecord};
use domain::{GuestId, HotelId};
use protocol::{Personal, Timestamp};

use super::{delete, find, has_reservation, put_and_publish};
use crate::frame::clock;
use crate::{Turn, events};

#[group::handler]
fn erase_record(turn: &mut Turn<'_>, request: &EraseGuestRecord) {
    let EraseGuestRecord { hotel, guest, cause } = *request;
    let Some(mut record) = find(turn, hotel, guest) else { return };
    if cause.hotel().is_some_and(|of| of != hotel) {
        return;
    }
    let now = clock::now(turn, hotel);
    let (is_meant, address) = match cause {
        ErasureCause::Request { address, .. } => {
            (address.is_some() && address == record.details.email.as_deref().map(AddressHash::of), address)
        }
        ErasureCause::Record { .. } => (true, None),
        ErasureCause::Registered { .. } => (false, None),
        ErasureCause::Retention(periods) => {
            (Retention::is_over(periods.stay_days, record.updated_at, now), None)
        }
    };
    if is_meant && !has_reservation(turn, record.id) {
        remove_unused(turn, hotel, record.id, now);
        turn.request_vacuum(cause.urgency());
    } else if let Some(address) = address {
        record.details.email.take_if(|_| is_meant);
        record.aliases.retain(|alias| alias.guest.address() != Some(address));
        put_and_publish(turn, record);
        turn.request_vacuum(cause.urgency());
    }
}

/// Removes a record, unless it has a reservation. The caller requests the vacuum.
pub(crate) fn remove_unused(turn: &mut Turn<'_>, hotel: HotelId, id: GuestId, now: Timestamp) {
    if let Some(record) = find(turn, hotel, id).filter(|record| !has_reservation(turn, record.id)) {
        let mut events = Vec::new();
        delete(turn, &record, None, now, &mut events);
        events::publish(turn, hotel, now, events);
    }
}

/// Replaces the record in a stored reply with its current version if any of its data has since been removed,
/// because that may have been an erasure.
pub(crate) fn redact(turn: &Turn<'_>, stored: &mut GuestRecord) {
    let has_all = |present: &GuestRecord| {
        let mut pairs = texts(&stored.details).into_iter().zip(texts(&present.details));
        pairs.all(|(old, new)| old.is_none() || old == new)
            && stored.notes.iter().all(|note| present.notes.contains(note))
            && stored.aliases.iter().all(|alias| present.aliases.contains(alias))
    };
    match find(turn, stored.hotel, stored.id) {
        Some(present) if has_all(&present) => {}
        Some(present) => *stored = present,
        None => stored.erase(),
    }
}

fn texts(details: &ContactDetails) -> Vec<Option<&String>> {
    let ContactDetails { name, email, phone, address, postcode, city, country, language } = details;
    let optional = [email, phone, address, postcode, city, country, language].map(Option::as_ref);
    optional.into_iter().chain([Some(name)]).collect()
}
