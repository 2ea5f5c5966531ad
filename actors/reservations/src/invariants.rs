//! The invariants: each is a function that returns its violations. Unit tests, the simulation and `auberge check` call them.

use std::collections::BTreeMap;

use contracts::reservations::{Reservation, Status};
use domain::{Date, HotelId, RoomTypeId};
use group::View;

use crate::booking::dues::collect::has_open_balance;
use crate::booking::lists::invariants::StayIndices;
use crate::booking::lists::{audit_indices, deadlines, filtered};
use crate::booking::sale::promotions;
use crate::booking::{consistency, external};
use crate::events::versions;
use crate::inventory::chunk::night_at;
use crate::inventory::room_nights;
use crate::invoices::invariants as invoices;
use crate::rooms::{outages, segments};
use crate::state::{
    BOOKING_LIST, BY_EXTERNAL_ID, BY_HOTEL, BY_OWNER, CALENDAR, COUNTED_HOLDS, HOLD_COUNTERS, OPEN_BALANCES,
    PAID, PAYMENT_REQUESTED, PROMOTION_USES, RESERVATIONS, ROOM_TYPES, ROOMS, SEGMENTS, rank, short_hash,
};
use crate::{guests, zone};

/// A number of rooms for each room type and night.
type Rooms = BTreeMap<(RoomTypeId, Date), i64>;

/// The violations of all invariants. Reservations are most of the state, so they are read once for all of them.
pub fn all(view: &View<'_>) -> Vec<String> {
    let mut violations = never_more_rooms_taken_than_exist(view);
    let mut reserved = Rooms::new();
    let mut indexed = 0;
    let mut uses = BTreeMap::new();
    let mut of_guests = 0;
    let mut listed = 0;
    let mut accounts = crate::companies::invariants::Accounts::default();
    let mut stay_indices = StayIndices::default();
    let to_invoice = invoices::due_reservations(view);
    let mut privacy = crate::booking::privacy::index::Check::default();
    let mut books = crate::books::invariants::Check::new(view);
    for (_, reservation) in view.all(&RESERVATIONS) {
        violations.extend(books.add(&reservation));
        for code in promotions::used_by(&reservation) {
            *uses.entry((reservation.hotel, code.to_owned())).or_default() += 1;
        }
        violations.extend(
            consistency::violated(&reservation).map(|name| format!("{} violates `{name}`", reservation.id)),
        );
        violations.extend(a_reservation_is_in_its_indices(view, &reservation));
        let rows = segments::of_reservation(&reservation);
        let occupied: Vec<_> = rows.iter().filter_map(segments::occupied_key).collect();
        violations.extend(stay_indices.add(view, &reservation, &occupied));
        violations.extend(invoices::a_charge_is_invoiced_once(view, &reservation));
        violations.extend(invoices::missing_documents_are_listed(view, &reservation, &to_invoice));
        violations.extend(privacy.add(view, &reservation));
        accounts.add(view, &reservation);
        violations.extend(crate::blocks::invariants::a_pick_up_is_indexed(view, &reservation));
        violations.extend(guests::invariants::a_reservation_has_its_guests(view, &reservation));
        violations.extend(a_reservation_is_in_the_list_of_bookings(view, &reservation));
        of_guests += guests::matching::rows(&reservation).len();
        listed += filtered::rows(&reservation).len();
        indexed += rows.len();
        if reservation.status().takes_rooms() {
            for (place, rooms) in room_nights::of_reservation(&reservation).taken {
                *reserved.entry(place).or_default() += i64::from(rooms);
            }
        }
    }
    violations.extend(crate::feeds::violations(view));
    for (_, room) in view.all(&ROOMS) {
        room.closed.each().for_each(|night| *reserved.entry((room.room_type, night)).or_default() += 1);
        for place in
            room.outages.iter().flat_map(|outage| outages::taken_by(&room, outage.nights).into_keys())
        {
            *reserved.entry(place).or_default() += 1;
        }
    }
    for (place, rooms) in view.all(&crate::state::BLOCKS).flat_map(|(_, block)| block.blocked()) {
        *reserved.entry(place).or_default() += i64::from(rooms);
    }
    for place in view.all(&crate::state::WAITING_MESSAGES).flat_map(|(_, claims)| claims).flatten() {
        *reserved.entry(place).or_default() += 1;
    }
    violations.extend(crate::blocks::invariants::all(view));
    violations.extend(a_room_has_one_stay_a_night(view, indexed));
    violations.extend(stay_indices.finish(view));
    violations.extend(privacy.finish(view));
    violations.extend(rooms_taken_are_those_of_live_reservations(view, reserved));
    violations.extend(invoices::documents_form_a_chain(view));
    violations.extend(accounts.violations(view));
    violations.extend(books.finish(view));
    violations.extend(crate::books::cash_book::invariants::all(view));
    violations.extend(guests::invariants::records_are_indexed(view, of_guests));
    violations.extend(the_list_of_bookings_has_no_other_rows(view, listed));
    violations.extend(counters_match_the_holds(view));
    violations.extend(crate::booking::register::invariants::entries_follow_their_stays(view));
    violations.extend(deadlines::rows_have_their_deadlines(view));
    violations.extend(the_uses_of_codes_are_counted(view, &uses));
    violations
}

fn a_reservation_is_in_the_list_of_bookings(view: &View<'_>, found: &Reservation) -> Option<String> {
    let is_listed = filtered::rows(found).iter().all(|(key, row)| view.get(&BOOKING_LIST, key) == Some(*row));
    (!is_listed).then(|| format!("{} is missing in the list of bookings", found.id))
}

fn the_list_of_bookings_has_no_other_rows(view: &View<'_>, expected: usize) -> Option<String> {
    let rows = view.all(&BOOKING_LIST).count();
    (rows != expected).then(|| format!("the list of bookings has {rows} rows instead of {expected}"))
}

/// The counter of a promotion code is the number of reservations that use it.
fn the_uses_of_codes_are_counted(view: &View<'_>, uses: &BTreeMap<(HotelId, String), u32>) -> Option<String> {
    let is_wrong = view.all(&PROMOTION_USES).collect::<BTreeMap<_, _>>() != *uses;
    is_wrong.then(|| "the counted uses of promotion codes are not those of the reservations".to_owned())
}

/// For each room type and each night from the hotel's current date onwards, the rooms taken do not exceed the
/// inventory, plus the overbooking allowance, plus the rooms recorded as overbooked. Past nights are exempt,
/// because their inventory may be reduced.
fn never_more_rooms_taken_than_exist(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for ((room_type, chunk), row) in view.all(&CALENDAR) {
        let Some(facts) = view.get(&ROOM_TYPES, &room_type) else {
            violations.push(format!("{room_type} has a calendar but no hotel"));
            continue;
        };
        let today = zone::today(&zone::named(&facts.time_zone), view.now());
        for index in 0..32 {
            let night = night_at(chunk, index);
            let taken = row.taken(index);
            let rooms = row.rooms(index);
            let rooms = facts.inventory().limit(rooms);
            if night >= today && taken > rooms.saturating_add(row.overbooked(index)) {
                violations.push(format!("{room_type} on {night}: {taken} rooms taken of {rooms}"));
            }
        }
    }
    violations
}

/// No two stays share a numbered room on the same night, and no stay is in an out-of-order room. The index
/// has exactly the `expected` number of rows.
fn a_room_has_one_stay_a_night(view: &View<'_>, expected: usize) -> Vec<String> {
    let rooms: BTreeMap<_, _> = view.all(&ROOMS).map(|((_, id), room)| (id, room)).collect();
    let mut violations = Vec::new();
    let mut free_from = BTreeMap::new();
    let mut rows = 0;
    // Rows are sorted by end date, so each stay must begin no earlier than the previous one in its room ends.
    for ((room_type, until, id, _), segment) in view.all(&SEGMENTS) {
        rows += 1;
        let Some(room) =
            segment.room.and_then(|room| rooms.get(&room)).filter(|room| room.room_type == room_type)
        else {
            continue;
        };
        let is_shared = free_from.insert(room.id, until).is_some_and(|free| segment.from < free);
        if is_shared
            || room
                .outages
                .iter()
                .any(|outage| outage.nights.from < until && segment.from <= outage.nights.to)
        {
            violations.push(format!("{id} is in {}, which is taken or out of order", room.id));
        }
    }
    if rows != expected {
        violations.push(format!("the index of stays has {rows} rows instead of {expected}"));
    }
    violations
}

/// The calendar's count of taken rooms equals the sum of active reservations, outages, closures, blocks and
/// waiting portal messages.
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

/// A reservation is in every index that applies to it: by owner, by hotel once confirmed, and for payments,
/// payment requests, open balances, amounts owed to the guest, deadlines, external ids and room assignments.
fn a_reservation_is_in_its_indices(view: &View<'_>, found: &Reservation) -> Option<String> {
    let is_confirmed =
        matches!(found.status(), Status::Confirmed | Status::CheckedIn | Status::CheckedOut | Status::NoShow);
    let is_paid = found.was_paid();
    let is_missing = !view
        .has(&BY_OWNER, &(short_hash(&found.owner.subject()), rank(found.created_at), found.id))
        || (is_confirmed && !view.has(&BY_HOTEL, &(found.hotel, found.dates().check_in(), found.id)))
        || (is_paid && !view.has(&PAID, &(found.updated_at, found.id)))
        || found.payment_request().is_some() != view.has(&PAYMENT_REQUESTED, &(found.hotel, found.id))
        || has_open_balance(found) != view.has(&OPEN_BALANCES, &(found.hotel, found.id))
        || !audit_indices::are_right_for(view, found)
        || !versions::are_indexed(view, found)
        || !deadlines::is_indexed(view, found)
        || (found.source.external_id().is_some()
            && view.get(&BY_EXTERNAL_ID, &external::key(found.hotel, &found.source)) != Some(found.id))
        || segments::of_reservation(found)
            .iter()
            .any(|(key, segment)| view.get(&SEGMENTS, key) != Some(*segment));
    is_missing.then(|| format!("{} is missing in an index", found.id))
}

/// Each counter is the sum of its counts, and every active count belongs to a hold or a pending change.
fn counters_match_the_holds(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    let mut sums = BTreeMap::<u128, i64>::new();
    for (id, counts) in view.all(&COUNTED_HOLDS) {
        let found = view.get(&RESERVATIONS, &id);
        let is_held =
            found.is_some_and(|found| found.status() == Status::Held || found.changes.pending.is_some());
        if !is_held && counts.iter().any(|count| !count.has_ended) {
            violations.push(format!("{id} counts as an unpaid hold, but holds no rooms"));
        }
        for count in counts {
            *sums.entry(count.counter).or_default() += i64::from(count.amount);
        }
    }
    for (key, counter) in view.all(&HOLD_COUNTERS) {
        *sums.entry(key).or_default() -= i64::from(counter.amount);
    }
    let wrong = sums.into_iter().filter(|(_, more)| *more != 0);
    violations.extend(
        wrong.map(|(key, more)| format!("the hold counter {key:032x} is {more} below the sum of its holds")),
    );
    violations
}
