//! Guest records. [`matching`] links each confirmed reservation to its records, and [`edit`] has the changes that
//! staff make.

pub(crate) mod changed;
pub(crate) mod edit;
pub(crate) mod erase;
pub(crate) mod import;
pub(crate) mod invariants;
pub(crate) mod invoice_erasure;
pub(crate) mod matching;
pub(crate) mod search_terms;
pub(crate) mod trees;

use contracts::events::{Change, EventObject, EventType};
use contracts::reservations::{ContactDetails, GuestRecord};
use domain::{GuestId, HotelId};
use protocol::Timestamp;

use self::search_terms::Term;
use crate::Turn;
use crate::frame::clock;
use crate::guests::trees::{GUEST_RESERVATIONS, GUEST_TERMS, GUESTS, MERGED_GUESTS, REMOVED_GUESTS};

/// The maximum number of records with the same email address or phone number that a turn reads.
const CANDIDATES_MAX: usize = 16;

/// The record with this id, or the one that it was merged into.
pub(crate) fn find(turn: &Turn<'_>, hotel: HotelId, id: GuestId) -> Option<GuestRecord> {
    let merged = || turn.get(&GUESTS, &(hotel, turn.get(&MERGED_GUESTS, &(hotel, id))?));
    turn.get(&GUESTS, &(hotel, id)).or_else(merged)
}

/// The oldest records with a term.
fn with_term(turn: &Turn<'_>, hotel: HotelId, (kind, text): Term) -> Vec<GuestRecord> {
    let rows = turn.scan(&GUEST_TERMS, &(hotel, kind, text), CANDIDATES_MAX);
    rows.into_iter().filter_map(|((.., id), _)| turn.get(&GUESTS, &(hotel, id))).collect()
}

fn has_reservation(turn: &Turn<'_>, id: GuestId) -> bool {
    !turn.scan(&GUEST_RESERVATIONS, &(id,), 1).is_empty()
}

/// A record that is not stored yet.
fn new_record(turn: &mut Turn<'_>, hotel: HotelId, details: ContactDetails, now: Timestamp) -> GuestRecord {
    GuestRecord {
        id: GuestId(turn.fresh_id(hotel.slot())),
        hotel,
        version: 0,
        details,
        notes: Vec::new(),
        last_note: 0,
        aliases: Vec::new(),
        merged: Vec::new(),
        is_edited: false,
        created_at: now,
        updated_at: now,
    }
}

/// Writes a record. A change that is visible in the API creates a new version, and adds its event to `events`.
pub(crate) fn put(
    turn: &mut Turn<'_>,
    mut record: GuestRecord,
    now: Timestamp,
    events: &mut Vec<Change>,
) -> GuestRecord {
    let hotel = record.hotel;
    let id = record.id;
    let before = turn.get(&GUESTS, &(hotel, id));
    if before.as_ref() == Some(&record) {
        return record;
    }
    let is_as_shown = |old: &GuestRecord| {
        old.details == record.details && old.notes == record.notes && old.merged == record.merged
    };
    if !before.as_ref().is_some_and(is_as_shown) {
        (record.version, record.updated_at) = (record.version + 1, now);
        let kind = if before.is_some() { EventType::GuestUpdated } else { EventType::GuestCreated };
        events.push(event(kind, &record, None));
    }
    turn.put(&GUESTS, &(hotel, id), &record);
    record
}

/// [`put`], for a change that has no other events. It publishes the record's, if there is one.
fn put_and_publish(turn: &mut Turn<'_>, record: GuestRecord) -> GuestRecord {
    let now = clock::now(turn, record.hotel);
    let mut changes = Vec::new();
    let record = put(turn, record, now, &mut changes);
    if !changes.is_empty() {
        crate::events::publish(turn, record.hotel, now, changes);
    }
    record
}

/// Removes a record, and adds its event to `events`. The caller detaches its reservations, or moves them to `merged_into`.
pub(crate) fn delete(
    turn: &mut Turn<'_>,
    stored: &GuestRecord,
    merged_into: Option<GuestId>,
    now: Timestamp,
    events: &mut Vec<Change>,
) {
    turn.remove(&GUESTS, &(stored.hotel, stored.id));
    turn.put(&REMOVED_GUESTS, &(stored.hotel, now, stored.id), &merged_into);
    let kind = if merged_into.is_some() { EventType::GuestMerged } else { EventType::GuestDeleted };
    events.push(event(kind, stored, merged_into));
}

fn event(kind: EventType, record: &GuestRecord, merged_into: Option<GuestId>) -> Change {
    let GuestRecord { id: guest, hotel, version, .. } = *record;
    Change { kind, object: EventObject::Guest { guest, hotel, version, merged_into } }
}
