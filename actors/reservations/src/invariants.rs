//! The invariants: each is a function that returns its violations. Unit tests, the simulation and `auberge check` call them.

use std::collections::BTreeMap;

use contracts::reservations::{PaymentState, Reservation, Status, TimelineEvent};
use domain::{Date, RoomTypeId};
use group::View;

use crate::changes::Changes;
use crate::chunk::night_at;
use crate::state::{
    ADMISSIONS, BY_HOTEL, BY_OWNER, CALENDAR, CHANGES, COUNTERS, PAID, RESERVATIONS, ROOMS, rank, short_hash,
};
use crate::{taken, zone};

/// Returns the violation of an invariant of one reservation, if there is one.
type OfReservation = fn(&Reservation, &Changes) -> Option<String>;

const OF_EACH_RESERVATION: [OfReservation; 7] = [
    confirmed_implies_paid,
    charges_are_what_was_paid_returned_and_kept,
    a_change_waits_for_a_limited_time,
    held_implies_an_expiry_time,
    a_departure_date_and_a_due_refund_fit_the_status,
    the_timeline_is_ordered,
    links_are_numbered_from_one,
];

/// A number of rooms for each room type and night.
type Rooms = BTreeMap<(RoomTypeId, Date), i64>;

/// The violations of all invariants. Reservations are most of the state, so they are read once for all of them.
pub fn all(view: &View<'_>) -> Vec<String> {
    let mut violations = never_more_rooms_taken_than_exist(view);
    let mut reserved = Rooms::new();
    for (id, row) in view.all(&RESERVATIONS) {
        let reservation = row;
        let changes = view.get(&CHANGES, &id).unwrap_or_default();
        violations.extend(OF_EACH_RESERVATION.iter().filter_map(|check| check(&reservation, &changes)));
        violations.extend(a_reservation_is_in_its_indices(view, &reservation));
        if reservation.status.takes_rooms() {
            for (place, rooms) in taken::of_reservation(&reservation, &changes) {
                *reserved.entry(place).or_default() += i64::from(rooms);
            }
        }
    }
    violations.extend(rooms_taken_are_those_of_live_reservations(view, reserved));
    violations.extend(counters_are_the_sums_of_admissions(view));
    violations
}

/// For each room type and each night from the hotel's current date on, the rooms held and sold do not exceed the inventory.
/// (The inventory of past nights may be reduced.)
fn never_more_rooms_taken_than_exist(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for ((room_type, chunk), row) in view.all(&CALENDAR) {
        let Some(facts) = view.get(&ROOMS, &room_type) else {
            violations.push(format!("{room_type} has a calendar but no hotel"));
            continue;
        };
        let today = zone::today(&zone::named(&facts.time_zone), view.now());
        for index in 0..32 {
            let (night, taken, rooms) = (night_at(chunk, index), row.taken(index), row.rooms(index));
            let rooms = rooms.unwrap_or(facts.rooms);
            if night >= today && taken > rooms {
                violations.push(format!("{room_type} on {night}: {taken} rooms taken of {rooms}"));
            }
        }
    }
    violations
}

/// The rooms taken in the calendar equal the rooms of live reservations.
fn rooms_taken_are_those_of_live_reservations(view: &View<'_>, mut reserved: Rooms) -> Vec<String> {
    for ((room_type, chunk), row) in view.all(&CALENDAR) {
        for index in 0..32 {
            *reserved.entry((room_type, night_at(chunk, index))).or_default() -= i64::from(row.taken(index));
        }
    }
    let violation = |((room_type, night), more): ((RoomTypeId, Date), i64)| {
        format!("{room_type} on {night}: reservations take {more} rooms more than the calendar has")
    };
    reserved.into_iter().filter(|(_, more)| *more != 0).map(violation).collect()
}

/// A counter of holds or rooms is the sum of the admissions that count for it.
fn counters_are_the_sums_of_admissions(view: &View<'_>) -> Vec<String> {
    let mut sums: BTreeMap<u128, i64> = BTreeMap::new();
    for (_, row) in view.all(&ADMISSIONS) {
        for (key, amount) in row
            .owner
            .into_iter()
            .map(|key| (key, 1))
            .chain(row.addresses.into_iter().map(|key| (key, i64::from(row.rooms))))
        {
            *sums.entry(key).or_default() += amount;
        }
    }
    for (key, row) in view.all(&COUNTERS) {
        *sums.entry(key).or_default() -= i64::from(row.amount);
    }
    sums.into_iter()
        .filter(|(_, more)| *more != 0)
        .map(|(key, more)| {
            format!("the hold counter {key:032x} is {more} below the number of admitted holds")
        })
        .collect()
}

/// A reservation that is confirmed, checked in, checked out or a no-show is paid in full, without a payment if its total is 0,
/// and perhaps later if it is paid at the hotel; a hold is not paid, and has something to pay. After a change of the stay, a part can
/// be due at the hotel.
fn confirmed_implies_paid(found: &Reservation, changes: &Changes) -> Option<String> {
    let is_paid = matches!(found.payment, PaymentState::Paid { .. });
    let pays_at_hotel = !is_paid && found.has_event(TimelineEvent::PayAtHotel);
    let needs_payment = if changes.number > 0 { !changes.charges.is_empty() } else { found.quote.total > 0 };
    let is_wrong = match found.status {
        Status::Confirmed | Status::CheckedIn | Status::CheckedOut | Status::NoShow => {
            !pays_at_hotel
                && (found.paid() + changes.due_at_hotel != found.quote.total || is_paid != needs_payment)
        }
        Status::Held => found.quote.total == 0 || is_paid,
        Status::Expired | Status::Cancelled => false,
    };
    is_wrong.then(|| format!("{} is {} and not paid correctly", found.id, found.status.as_str()))
}

/// The charges of a changed reservation equal its paid amount plus the amounts that changes returned and the hotel kept.
fn charges_are_what_was_paid_returned_and_kept(found: &Reservation, changes: &Changes) -> Option<String> {
    let charged: i64 = changes.charges.iter().map(|charge| charge.captured).sum();
    let is_wrong = !changes.charges.is_empty() && charged != found.paid() + changes.returned + changes.kept;
    is_wrong.then(|| format!("{}: its charges do not add up to what it has paid", found.id))
}

/// A change that waits for its payment has an expiry time, and its reservation is confirmed.
fn a_change_waits_for_a_limited_time(found: &Reservation, changes: &Changes) -> Option<String> {
    let change = &changes.pending.as_ref()?.change;
    let is_wrong = found.status != Status::Confirmed || change.payable <= 0 || change.expires_at.is_none();
    is_wrong.then(|| format!("{}: a change waits that cannot be paid", found.id))
}

/// A hold has an expiry time, and no other reservation has one.
fn held_implies_an_expiry_time(found: &Reservation, _: &Changes) -> Option<String> {
    let is_wrong = (found.status == Status::Held) != found.hold_expires_at.is_some();
    is_wrong.then(|| format!("{}: an expiry time is missing or superfluous", found.id))
}

/// Only a checked-out reservation has a departure date, which is not before check-in. Only a no-show has a due refund.
fn a_departure_date_and_a_due_refund_fit_the_status(found: &Reservation, _: &Changes) -> Option<String> {
    let is_wrong = (found.status == Status::CheckedOut) != found.departed_on.is_some()
        || found.departed_on.is_some_and(|date| date < found.stay().check_in())
        || (found.refund_due_at.is_some() && found.status != Status::NoShow);
    is_wrong
        .then(|| format!("{}: departure date or due refund do not fit {}", found.id, found.status.as_str()))
}

/// A timeline is in the order of time, from creation to the last change.
fn the_timeline_is_ordered(found: &Reservation, _: &Changes) -> Option<String> {
    let times: Vec<_> = found.timeline.iter().map(|entry| entry.at).collect();
    let is_wrong = !times.is_sorted()
        || times.first() != Some(&found.created_at)
        || times.last() > Some(&found.updated_at);
    is_wrong.then(|| format!("the timeline of {} is not in the order of time", found.id))
}

/// The first link of a reservation has the number 1, and each event that replaced it raised the number.
fn links_are_numbered_from_one(found: &Reservation, _: &Changes) -> Option<String> {
    let replaced = found.events().filter(|event| *event == TimelineEvent::LinkReplaced).count();
    // Long timelines do not contain all events.
    let is_wrong = (found.link as usize) < replaced + 1;
    is_wrong.then(|| format!("{}: its link has no valid number", found.id))
}

/// A reservation is in the index of its owner and, once it is confirmed, of its hotel; a paid one in that of paid ones.
fn a_reservation_is_in_its_indices(view: &View<'_>, found: &Reservation) -> Option<String> {
    let is_confirmed =
        matches!(found.status, Status::Confirmed | Status::CheckedIn | Status::CheckedOut | Status::NoShow);
    let is_paid = matches!(found.payment, PaymentState::Paid { .. });
    let is_missing = !view.has(&BY_OWNER, &(short_hash(&found.owner), rank(found.created_at), found.id))
        || (is_confirmed && !view.has(&BY_HOTEL, &(found.hotel(), found.stay().check_in(), found.id)))
        || (is_paid && !view.has(&PAID, &(found.updated_at, found.id)));
    is_missing.then(|| format!("{} is missing in an index", found.id))
}
