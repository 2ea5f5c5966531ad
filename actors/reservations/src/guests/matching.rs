//! Links a confirmed reservation to a guest record. In order of preference, that is the record that staff
//! chose, one with the same name and email address, one with the same name and phone number, or a new one.
//! Another name at the same address is another guest, and so is a room's named guest.
//!
//! Anyone can book with someone else's address. So a reservation updates an existing record only if staff
//! entered it or the guest verified the address, and even then it only fills empty fields. Details that
//! differ are stored as an alias.

use std::collections::BTreeSet;

use contracts::events::Change;
use contracts::privacy::ERASED_NAME;
use contracts::reservations::{
    ALIASES_MAX, ContactDetails, Guest, GuestAlias, GuestRecord, IMPORTED_NAME, Reservation, Source, Stay,
};
use domain::search_words::is_same_name;
use domain::{GuestId, HotelId, ReservationId};
use protocol::Timestamp;

use super::{delete, find, new_record, put, search_terms, with_term};
use crate::Turn;
use crate::frame::access;
use crate::guests::trees::{GUEST_RESERVATIONS, GUESTS};

/// Updates the guest records when a reservation is written, and adds their events to `events`. `before` is
/// the stored reservation.
pub(crate) fn update(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
    now: Timestamp,
    events: &mut Vec<Change>,
) {
    if !after.was_confirmed() {
        return;
    }
    let before = before.filter(|before| before.was_confirmed());
    let is_erased = after.booker.erased_at.is_some();
    if after.origin.is_discarded {
        after.detach_guests();
    } else if !is_erased {
        after.booker.guest_id = has_guest(after).then(|| link_booker(turn, before, after, now, events));
        link_rooms(turn, before, after, now, events);
    }
    let old = before.map(linked_guests).unwrap_or_default();
    for guest in old.difference(&linked_guests(after)) {
        let Some(mut record) = turn.get(&GUESTS, &(after.hotel, *guest)) else { continue };
        // An older record with another address may be that of the person whose name and phone number a stranger has used.
        let is_of_other = before.is_some_and(|before| {
            record.created_at < before.created_at()
                && !record.details.guest().has_email_of(&before.booker.guest)
                && before.booker.guest_id == Some(record.id)
        });
        if ((is_erased && !is_of_other) || !record.is_edited)
            && !has_other_reservation(turn, *guest, after.id)
        {
            delete(turn, &record, None, now, events);
        } else {
            record.aliases.retain(|alias| alias.reservation != Some(after.id));
            put(turn, record, now, events);
        }
    }
}

/// The records of the booker and of the rooms' guests, once a reservation is confirmed.
pub(crate) fn linked_guests(reservation: &Reservation) -> BTreeSet<GuestId> {
    if !reservation.was_confirmed() {
        return BTreeSet::new();
    }
    all_stays(reservation).filter_map(|stay| stay.guest_id).chain(reservation.booker.guest_id).collect()
}

fn has_other_reservation(turn: &Turn<'_>, guest: GuestId, own: ReservationId) -> bool {
    turn.scan(&GUEST_RESERVATIONS, &(guest,), 2).iter().any(|((.., id), ())| *id != own)
}

/// Whether a reservation and its named rooms are linked to records exactly when they should be: from
/// confirmation until it is erased or discarded. Before confirmation, staff may have chosen the booker's
/// record.
pub(super) fn has_its_links(reservation: &Reservation) -> bool {
    let is_picked = !reservation.was_confirmed() && reservation.booker.erased_at.is_none();
    let is_linked = reservation.was_confirmed()
        && reservation.booker.erased_at.is_none()
        && !reservation.origin.is_discarded;
    (is_picked || reservation.booker.guest_id.is_some() == (is_linked && has_guest(reservation)))
        && all_stays(reservation)
            .all(|stay| stay.guest_id.is_some() == (is_linked && stay.guest_name.is_some()))
}

/// Whether a reservation names a real guest. A stay created from a closure has only the portal's name, and an
/// import may have no name.
pub(super) fn has_guest(reservation: &Reservation) -> bool {
    let Guest { name, email, phone } = &reservation.booker.guest;
    let is_placeholder =
        [ERASED_NAME, IMPORTED_NAME, reservation.origin.source.name()].contains(&name.as_str());
    !is_placeholder || email.is_some() || phone.is_some()
}

pub(super) fn all_stays(reservation: &Reservation) -> impl Iterator<Item = &Stay> {
    reservation.stays.iter().chain(&reservation.cancelled_stays)
}

fn link_booker(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &Reservation,
    now: Timestamp,
    events: &mut Vec<Change>,
) -> GuestId {
    let hotel = after.hotel;
    let details = details_of(after);
    // `None` on confirmation, and if staff have chosen another record.
    let linked = before
        .filter(|before| before.booker.guest_id.is_some() && before.booker.guest_id == after.booker.guest_id);
    if let Some(id) = after.booker.guest_id
        && linked.is_some_and(|before| details_of(before) == details)
    {
        return id;
    }
    let known = match (after.booker.guest_id.and_then(|id| find(turn, hotel, id)), linked) {
        (Some(record), Some(before)) => after_change(turn, record, &before.booker.guest, after),
        (Some(picked), None) => Some(picked),
        (None, _) => matching(turn, hotel, &after.booker.guest, None),
    };
    let Some(mut record) = known else {
        let record = new_record(turn, hotel, details, now);
        return put(turn, record, now, events).id;
    };
    let is_entered_by_staff = matches!(after.origin.source, Source::FrontDesk | Source::Import { .. })
        || (linked.is_some() && access::is_desk(turn.caller(), hotel));
    let is_verified =
        after.booker.email_check.is_confirmed && record.details.guest().has_email_of(&after.booker.guest);
    // Staff may have chosen the record of a colleague.
    if (is_entered_by_staff || is_verified) && is_same_name(&record.details.name, &details.name) {
        record.details.fill_gaps(details);
    }
    record.add_alias(GuestAlias { guest: after.booker.guest.clone(), reservation: Some(after.id) });
    put(turn, record, now, events).id
}

/// The record for a reservation whose guest details have changed from `old`. `None` if it needs a new record.
fn after_change(
    turn: &Turn<'_>,
    mut record: GuestRecord,
    old: &Guest,
    after: &Reservation,
) -> Option<GuestRecord> {
    let hotel = after.hotel;
    let id = record.id;
    let new = &after.booker.guest;
    record.aliases.retain(|alias| alias.reservation != Some(after.id));
    let is_same_guest = old == new
        || (old.has_email_of(new) && is_same_name(&old.name, &new.name))
        || is_record_of(&record, new);
    let other = || matching(turn, hotel, new, Some(id));
    if !record.is_edited && !has_other_reservation(turn, id, after.id) {
        // The record has nothing but the details of this reservation.
        let known = if is_same_guest { None } else { other() };
        return known.or_else(|| Some(GuestRecord { details: details_of(after), ..record }));
    }
    if access::is_desk(turn.caller(), hotel) && is_same_name(&record.details.name, &new.name) {
        // Staff are correcting the email address or phone number. Clear the old value, so that the new one
        // fills the field.
        let own = record.details.guest();
        let ContactDetails { email, phone, .. } = &mut record.details;
        email.take_if(|_| own.has_email_of(old) && new.email.is_some() && old.email != new.email);
        phone.take_if(|_| own.has_phone_of(old) && new.phone.is_some() && old.phone != new.phone);
        return Some(record);
    }
    if is_same_guest { Some(record) } else { other() }
}

/// The record with the guest's name and email address, or else with their name and phone number. Among several,
/// prefers one that has the name as its own, then the oldest. A record with no room for another alias is
/// skipped, because a search would not find the reservation.
fn matching(turn: &Turn<'_>, hotel: HotelId, guest: &Guest, except: Option<GuestId>) -> Option<GuestRecord> {
    let by_email = search_terms::of_name_at_address(guest);
    let fits = |record: &GuestRecord| {
        Some(record.id) != except
            && (record.aliases.len() < ALIASES_MAX
                || record.aliases.iter().any(|alias| alias.guest == *guest)
                || record.details.guest().includes(guest))
            && is_record_of(record, guest)
    };
    by_email.into_iter().chain(guest.phone.as_deref().map(search_terms::of_phone)).find_map(|term| {
        let candidates = with_term(turn, hotel, term).into_iter().filter(fits);
        candidates.min_by_key(|record| !is_same_name(&record.details.name, &guest.name))
    })
}

/// Whether `guest` has a name of the record, and its email address or phone number. An agency or a family books for several
/// people with one address, so the address alone is not enough.
fn is_record_of(record: &GuestRecord, guest: &Guest) -> bool {
    record.contacts().any(|own| own.has_email_of(guest) && is_same_name(&own.name, &guest.name))
        || (record.contacts().any(|own| own.has_phone_of(guest)) && record.has_name(&guest.name))
}

/// Links each room's named guest to a record. A name alone does not identify a returning guest, so each new
/// name gets a new record.
fn link_rooms(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
    now: Timestamp,
    events: &mut Vec<Change>,
) {
    if all_stays(after).all(|stay| stay.guest_name.is_none() && stay.guest_id.is_none()) {
        return;
    }
    // The rooms' previous guests, other than the booker. Their ids come from `after`, because a merge may
    // have changed them.
    let mut known: Vec<(String, GuestId)> = Vec::new();
    for stay in all_stays(after) {
        let old = before.and_then(|before| {
            let name = all_stays(before).find(|old| old.number == stay.number)?.guest_name.as_ref()?;
            let is_booker = before.booker.guest_id.is_some() && is_same_name(name, &before.booker.guest.name);
            (!is_booker).then(|| name.clone())
        });
        known.extend(old.zip(stay.guest_id));
    }
    for stay in after.stays.iter_mut().chain(&mut after.cancelled_stays) {
        let Some(name) = &stay.guest_name else {
            stay.guest_id = None;
            continue;
        };
        let unchanged = known.iter().find(|(old, id)| old == name && Some(*id) == stay.guest_id);
        let other = || known.iter().find(|(other, _)| is_same_name(other, name));
        let booker = after.booker.guest_id.filter(|_| is_same_name(name, &after.booker.guest.name));
        let linked = booker.or_else(|| unchanged.or_else(other).map(|(_, id)| *id));
        let id = linked.unwrap_or_else(|| {
            let details = ContactDetails { name: name.clone(), ..ContactDetails::default() };
            let record = new_record(turn, after.hotel, details, now);
            known.push((name.clone(), record.id));
            put(turn, record, now, events).id
        });
        stay.guest_id = Some(id);
    }
}

/// The guest's contact details from a reservation.
fn details_of(reservation: &Reservation) -> ContactDetails {
    let Guest { name, email, phone } = &reservation.booker.guest;
    let language = reservation.booker.details.language.split('-').next().filter(|code| code.len() == 2);
    ContactDetails {
        name: name.clone(),
        email: email.clone(),
        phone: phone.clone(),
        // The postal address is not copied from the guest register, because the copy would outlive its
        // retention period.
        address: None,
        postcode: None,
        city: None,
        country: reservation.booker.details.country.clone(),
        language: language.map(str::to_ascii_lowercase),
    }
}
