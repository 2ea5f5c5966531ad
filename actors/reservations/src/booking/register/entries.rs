//! Entries of the guest register. They are updated with their stays, and removed after the hotel's retention
//! period.

use contracts::reservations::{Payer, PostalAddress, Registration, Reservation, Stay, StayStatus};
use domain::text::lower_case;
use domain::{Date, GuestId, HotelId, ReservationId};
use protocol::Urgency;

use crate::Turn;
use crate::booking::trees::{REGISTER, REGISTER_PASSES, RegisterKey, RegisterRow};
use crate::records::HOTELS;
use crate::records::timer::Timer;

/// The number of entries that the daily pass reads per turn.
const BATCH: usize = 200;

const DAY_SECS: i64 = 86_400;

pub(super) fn key(reservation: &Reservation, stay: &Stay) -> RegisterKey {
    (reservation.hotel, stay.check_in(), reservation.id, stay.number)
}

/// Whether a stay's guests have arrived or are expected. False for a discarded test booking.
pub(super) fn takes_place(reservation: &Reservation, stay: &Stay) -> bool {
    !reservation.origin.is_discarded
        && !matches!(reservation.status_of(stay), StayStatus::Cancelled | StayStatus::NoShow)
}

/// Stores the entry for the stay with this number, if that stay takes place. The caller saves the
/// reservation.
pub(in crate::booking) fn put(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    number: u16,
    registration: Registration,
) {
    let Some(stay) = reservation.stay(number).filter(|stay| takes_place(reservation, stay)) else { return };
    let hotel = reservation.hotel;
    let people = registration.people.len() as u32;
    let row = RegisterRow { check_out: reservation.last_day_of(stay), registration };
    turn.put(&REGISTER, &key(reservation, stay), &row);
    set_count(reservation, number, people);
    if !turn.has(&REGISTER_PASSES, &hotel) {
        turn.put(&REGISTER_PASSES, &hotel, &None);
        turn.schedule(turn.now().plus_secs(DAY_SECS), Timer::ExpireRegister(hotel));
    }
}

/// Updates the dates of a reservation's entries, and removes the entries of stays that no longer take place.
pub(in crate::booking) fn update_dates(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
) {
    let Some(before) = before else { return };
    for old in before.stays.iter().filter(|stay| stay.registered_people > 0) {
        let was = (key(before, old), before.last_day_of(old));
        let stay = after.stay(old.number).filter(|stay| takes_place(after, stay));
        let is = stay.map(|stay| (key(after, stay), after.last_day_of(stay)));
        if is == Some(was) {
            continue;
        }
        let row = turn.get(&REGISTER, &was.0);
        turn.remove(&REGISTER, &was.0);
        match (is, row) {
            (Some((key, check_out)), Some(row)) => {
                turn.put(&REGISTER, &key, &RegisterRow { check_out, ..row });
            }
            (Some(_), None) => {}
            (None, _) => {
                set_count(after, old.number, 0);
                turn.request_vacuum(Urgency::Routine);
            }
        }
    }
}

/// Removes the entries of `rooms`, or of all rooms, after an erasure request, unless the hotel is set to keep
/// them. The caller requests the vacuum.
pub(in crate::booking) fn erase(turn: &mut Turn<'_>, reservation: &Reservation, rooms: Option<&[u16]>) {
    if outlives_erasure(turn, reservation.hotel) {
        return;
    }
    for stay in reservation.stays.iter().filter(|stay| stay.registered_people > 0) {
        if rooms.is_none_or(|rooms| rooms.contains(&stay.number)) {
            turn.remove(&REGISTER, &key(reservation, stay));
        }
    }
}

/// Removes one person from a reservation's entries, like [`erase`]. Returns whether anything has changed.
pub(in crate::booking) fn erase_person(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    person: GuestId,
) -> bool {
    let (hotel, id) = (reservation.hotel, reservation.id);
    if outlives_erasure(turn, hotel) {
        return false;
    }
    let registered = reservation.stays.iter().filter(|stay| stay.registered_people > 0);
    let keys: Vec<RegisterKey> = registered.map(|stay| key(reservation, stay)).collect();
    let mut has_changed = false;
    for key in keys {
        let Some(mut row) = turn.get(&REGISTER, &key) else { continue };
        let before = row.registration.people.len();
        row.registration.retain(|one| one.id(hotel, id) != person);
        let left = row.registration.people.len();
        has_changed |= left < before;
        if left == 0 {
            turn.remove(&REGISTER, &key);
        } else if left < before {
            turn.put(&REGISTER, &key, &row);
            set_count(reservation, key.3, left as u32);
        }
    }
    has_changed
}

fn outlives_erasure(turn: &Turn<'_>, hotel: HotelId) -> bool {
    turn.get(&HOTELS, &hotel).is_some_and(|row| row.hotel.guest_register.outlives_erasure)
}

/// One turn of the daily pass that removes expired entries. It reads the retention period each time, so a new
/// period applies to existing entries too. Months are counted in UTC by the server's clock, because a test
/// clock must not remove real entries.
pub(crate) fn expire(turn: &mut Turn<'_>, hotel: HotelId) {
    let settings = turn.get(&HOTELS, &hotel).map(|row| row.hotel.guest_register).unwrap_or_default();
    let kept_from = settings.kept_from(Date(turn.now().seconds().div_euclid(DAY_SECS) as i32));
    let start = (hotel, Date(i32::MIN), ReservationId(0), 0);
    let after = turn.get(&REGISTER_PASSES, &hotel).flatten().unwrap_or(start);
    // Read one row at a time, because few entries expire on any one day.
    let next = |key: &_| {
        turn.scan_after(&REGISTER, &(hotel,), key, 1)
            .pop()
            .filter(|((_, check_in, ..), _)| *check_in < kept_from)
    };
    let rows: Vec<_> = std::iter::successors(next(&after), |(key, _)| next(key)).take(BATCH).collect();
    for (key, _) in rows.iter().filter(|(_, row)| row.check_out < kept_from) {
        turn.remove(&REGISTER, key);
        turn.request_vacuum(Urgency::Routine);
    }
    if turn.scan(&REGISTER, &(hotel,), 1).is_empty() {
        turn.remove(&REGISTER_PASSES, &hotel);
        return;
    }
    let last = rows.get(BATCH - 1).map(|(key, _)| *key);
    turn.put(&REGISTER_PASSES, &hotel, &last);
    let wait_secs = if last.is_some() { 0 } else { DAY_SECS };
    turn.schedule(turn.now().plus_secs(wait_secs), Timer::ExpireRegister(hotel));
}

fn set_count(reservation: &mut Reservation, number: u16, people: u32) {
    let stays = reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays);
    stays.filter(|stay| stay.number == number).for_each(|stay| stay.registered_people = people);
}

/// The home address of a payer. The booker usually sleeps in the first room, but must not be mailed the address of somebody else who does.
pub(crate) fn home_of(turn: &Turn<'_>, reservation: &Reservation, payer: Payer) -> Option<PostalAddress> {
    let stay = reservation.stays.iter().find(|stay| payer.stay().is_none_or(|own| own == stay.number))?;
    let registration = turn.get(&REGISTER, &key(reservation, stay))?.registration;
    let name = lower_case(reservation.name_of_payer(payer));
    let index = registration.people.iter().position(|one| match one.given_name.is_empty() {
        true => name == lower_case(&one.family_name),
        false => [&one.given_name, &one.family_name].iter().all(|part| name.contains(&lower_case(part))),
    })?;
    registration.home_of(index).cloned()
}
