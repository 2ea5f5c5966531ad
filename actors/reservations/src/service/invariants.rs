//! The invariants: each is a function that returns its violations. Unit tests, the simulation and `auberge check` call them.
//! The kernel checks the indexes.

use std::collections::BTreeMap;

use contracts::reservations::{ENQUIRIES_MAX, Payer, Reservation, RoomNights, Status};
use domain::{Date, HotelId, RoomTypeId};
use group::View;

use crate::booking::trees::{COUNTED_HOLDS, ENQUIRY_WATCHES, HOLD_COUNTERS, LOST_BOOKINGS, WAITING_MESSAGES};
use crate::booking::{consistency, privacy};
use crate::chart::trees::SEGMENTS;
use crate::events::versions;
use crate::frame::zone;
use crate::guests;
use crate::inventory::chunk::night_at;
use crate::inventory::room_nights;
use crate::inventory::trees::CALENDAR;
use crate::invoices::invariants as invoices;
use crate::records::{BLOCKS, ENQUIRIES, RESERVATIONS, ROOM_TYPES, ROOMS};
use crate::reports::trees::{OPEN_BALANCES, OWED_TO_GUESTS};
use crate::rooms::trees::TAKEN_NIGHTS;
use crate::rooms::vacancies;

/// The violations of all invariants. Reservations are most of the state, so they are read once for all of them.
pub fn all(view: &View<'_>) -> Vec<String> {
    let mut violations = never_more_rooms_taken_than_exist(view);
    let mut reserved = RoomNights::new();
    let mut accounts = crate::companies::invariants::Accounts::default();
    let to_invoice = invoices::due_reservations(view);
    let listed = invoices::listed_reservations(view);
    let mut books = crate::books::invariants::Check::new(view);
    for (_, reservation) in view.all(&RESERVATIONS) {
        violations.extend(books.add(view, &reservation));
        violations.extend(
            consistency::violated(&reservation).map(|name| format!("{} violates `{name}`", reservation.id)),
        );
        if !versions::invoices_are_listed(view, &reservation) {
            violations.push(format!("an invoice of {} is missing in a list", reservation.id));
        }
        violations.extend(invoices::a_charge_is_invoiced_once(view, &reservation));
        violations.extend(invoices::missing_documents_are_listed(&reservation, &to_invoice));
        violations.extend(invoices::revenue_is_invoiced_or_listed(&reservation, &to_invoice, &listed));
        violations.extend(a_balance_after_a_stay_has_a_task(view, &reservation));
        violations.extend(privacy::invariants::an_erased_reservation_has_no_text(&reservation));
        accounts.add(&reservation);
        violations.extend(crate::blocks::invariants::a_pick_up_has_its_block(view, &reservation));
        violations.extend(guests::invariants::a_reservation_has_its_guests(view, &reservation));
        if reservation.status().takes_rooms() {
            reserved = room_nights::sum(reserved, &room_nights::of_reservation(&reservation).taken);
        }
    }
    violations.extend(crate::feeds::violations(view));
    violations.extend(vacancies_are_those_of_the_rooms(view));
    violations.extend(enquiries_are_bounded_and_expire(view));
    violations.extend(crate::blocks::invariants::all(view));
    violations.extend(a_room_has_one_stay_a_night(view));
    violations.extend(rooms_taken_are_those_of_live_reservations(view, reserved));
    violations.extend(invoices::documents_form_a_chain(view));
    violations.extend(accounts.violations(view));
    violations.extend(books.finish(view));
    violations.extend(crate::books::cash_book::invariants::all(view));
    violations.extend(counters_match_the_holds(view));
    violations.extend(crate::booking::register::invariants::entries_match_their_stays(view));
    violations
}

/// Once a reservation has ended, the night audit lists it for each guest's balance other than zero, unless a refund of all of it is
/// scheduled. A company's is an open item of its account.
fn a_balance_after_a_stay_has_a_task(view: &View<'_>, reservation: &Reservation) -> Option<String> {
    if matches!(reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn)
        || reservation.origin.is_discarded
    {
        return None;
    }
    let key = (reservation.hotel, reservation.id);
    let has_task = |(payer, balance): (Payer, i64)| match balance {
        _ if balance == 0 || payer.company().is_some() => true,
        1.. => view.has(&OPEN_BALANCES, &key),
        _ if reservation.credit_return(payer, &reservation.totals_of(payer)).to_cards >= -balance => true,
        _ => view.has(&OWED_TO_GUESTS, &key),
    };
    (!reservation.folio.balances().into_iter().all(has_task))
        .then(|| format!("{}: its balance has no task", reservation.id))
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
            let rooms = facts.inventory().limit(row.rooms(index));
            if night >= today && taken > rooms.saturating_add(row.overbooked(index)) {
                violations.push(format!("{room_type} on {night}: {taken} rooms taken of {rooms}"));
            }
        }
    }
    violations
}

/// Each room has its taken nights, and a removed room has none.
fn vacancies_are_those_of_the_rooms(view: &View<'_>) -> Vec<String> {
    let wrong =
        view.all(&ROOMS).filter(|(_, room)| !vacancies::is_consistent(view, room)).map(|(key, _)| key);
    let removed = view.all(&TAKEN_NIGHTS).map(|(key, _)| key).filter(|key| !view.has(&ROOMS, key));
    wrong.chain(removed).map(|(_, room)| format!("the taken nights of {room} are wrong")).collect()
}

/// No two stays share a numbered room on the same night, and no stay is in an out-of-order room.
fn a_room_has_one_stay_a_night(view: &View<'_>) -> Vec<String> {
    let rooms: BTreeMap<_, _> = view.all(&ROOMS).map(|((_, id), room)| (id, room)).collect();
    let mut violations = Vec::new();
    let mut free_from = BTreeMap::new();
    // Rows are sorted by end date, so each stay must begin no earlier than the previous one in its room ends.
    for ((room_type, until, id, _), segment) in view.all(&SEGMENTS) {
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
    violations
}

/// The calendar's count of taken rooms equals the sum of active reservations, outages, closures, blocks, lost
/// bookings and waiting portal messages.
fn rooms_taken_are_those_of_live_reservations(view: &View<'_>, reserved: RoomNights) -> Vec<String> {
    let closed = view.all(&ROOMS).flat_map(|(_, room)| {
        let out_of_order = room.outages.iter().flat_map(|outage| outage.nights.each());
        room.closed.each().chain(out_of_order).map(|night| (room.room_type, night)).collect::<Vec<_>>()
    });
    let claimed = view.all(&WAITING_MESSAGES).flat_map(|(_, claims)| claims).flatten();
    let single = closed.chain(claimed).map(|place| (place, 1));
    let blocked = view.all(&BLOCKS).flat_map(|(_, block)| block.blocked());
    let lost = view.all(&LOST_BOOKINGS).flat_map(|(_, lost)| lost.taken);
    let mut missing = BTreeMap::<(RoomTypeId, Date), i64>::new();
    for (place, rooms) in reserved.into_iter().chain(single).chain(blocked).chain(lost) {
        *missing.entry(place).or_default() += i64::from(rooms);
    }
    for ((room_type, chunk), row) in view.all(&CALENDAR) {
        for index in 0..32 {
            *missing.entry((room_type, night_at(chunk, index))).or_default() -= i64::from(row.taken(index));
        }
    }
    let violation = |((room_type, night), more): ((RoomTypeId, Date), i64)| {
        format!("{room_type} on {night}: reservations take {more} rooms more than the calendar has")
    };
    missing.into_iter().filter(|(_, more)| *more != 0).map(violation).collect()
}

/// Each counter is the sum of its counts, and every active count belongs to a hold or a pending change.
fn counters_match_the_holds(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    let mut sums = BTreeMap::<u128, i64>::new();
    for (id, counts) in view.all(&COUNTED_HOLDS) {
        let reservation = view.get(&RESERVATIONS, &id);
        let is_held = reservation.is_some_and(|reservation| {
            reservation.status() == Status::Held || reservation.changes.pending.is_some()
        });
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

/// A hotel has at most [`ENQUIRIES_MAX`] enquiries, and a timer that deletes them.
fn enquiries_are_bounded_and_expire(view: &View<'_>) -> Vec<String> {
    let mut sizes = BTreeMap::<HotelId, usize>::new();
    for ((hotel, _), _) in view.all(&ENQUIRIES) {
        *sizes.entry(hotel).or_default() += 1;
    }
    sizes.retain(|hotel, size| *size > ENQUIRIES_MAX || !view.has(&ENQUIRY_WATCHES, hotel));
    sizes
        .iter()
        .map(|(hotel, size)| format!("{hotel}: {size} enquiries are too many, or have no timer"))
        .collect()
}
