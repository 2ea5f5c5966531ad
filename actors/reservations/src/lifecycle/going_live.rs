//! Going live, and other changes of bank mode. Test bookings release their rooms and lose their guest
//! records, and demo hotels go off sale. Timers do this in batches.

use contracts::payments::BankMode;
use contracts::reservations::{
    CancelledBy, GetRehearsal, GuestRecord, Rehearsal, Reservation, SetBankMode, Status, TEST_BOOKINGS_SHOWN,
    TestBooking,
};
use domain::{HotelId, ReservationId};
use group::View;
use protocol::Timestamp;

use crate::booking::{cancel, save};
use crate::companies::counts;
use crate::guests::trees::{GUEST_RESERVATIONS, GUESTS};
use crate::hotel::put;
use crate::records::timer::Timer;
use crate::records::{BANK, HOTELS, RESERVATIONS};
use crate::{Turn, frame, guests};

/// The number of rows read per turn.
const BATCH: usize = 100;

#[group::handler]
fn set_bank_mode(turn: &mut Turn<'_>, SetBankMode { mode, .. }: SetBankMode) {
    let before = turn.get(&BANK, &0);
    if before == Some(mode) || before == Some(BankMode::Live) {
        return;
    }
    turn.put(&BANK, &0, &mode);
    turn.schedule(turn.now(), Timer::FollowBank(HotelId(0)));
    let Some(before) = before else { return };
    if before.is_test() {
        crate::test_clock::end_all(turn);
        turn.schedule(turn.now(), Timer::CancelTestBookings(ReservationId(0)));
    }
    if !mode.is_test() {
        turn.schedule(turn.now(), Timer::CloseDemoHotels(HotelId(0)));
    }
}

fn holds_rooms(reservation: &Reservation) -> bool {
    matches!(reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn)
}

pub(crate) fn cancel_test_bookings(turn: &mut Turn<'_>, after: ReservationId) {
    let bank = turn.get(&BANK, &0);
    let batch = turn.scan_after(&RESERVATIONS, &(), &after, BATCH);
    if let Some((last, _)) = batch.last() {
        turn.schedule(turn.now(), Timer::CancelTestBookings(*last));
    }
    for (id, scanned) in batch {
        let has_traces = holds_rooms(&scanned) || (scanned.was_confirmed() && !scanned.origin.is_discarded);
        if counts(scanned.origin.test_bank, bank) || !has_traces {
            continue;
        }
        // Read it again: an earlier cancellation in this batch may have changed its room.
        let Some((mut reservation, now)) = frame::load(turn, id) else { continue };
        release_guests(turn, &reservation, bank, now);
        reservation.origin.is_discarded = true;
        if holds_rooms(&reservation) {
            cancel::carry_out(turn, reservation, CancelledBy::Hotel, 0, now, false);
        } else {
            save(turn, reservation, now);
        }
    }
}

/// Clears `is_edited` on guest records that were created by a test booking and have only test bookings, so
/// that they are deleted with the last one. Records that existed before the booking, or were merged, are
/// kept.
fn release_guests(turn: &mut Turn<'_>, test: &Reservation, bank: Option<BankMode>, now: Timestamp) {
    let is_made = |record: &GuestRecord| record.created_at >= test.created_at() && record.merged.is_empty();
    for guest in guests::matching::linked_guests(test) {
        let record = turn.get(&GUESTS, &(test.hotel, guest));
        let Some(record) = record.filter(|record| record.is_edited && is_made(record)) else { continue };
        let rows = turn.scan(&GUEST_RESERVATIONS, &(guest,), BATCH);
        let mut own = rows.iter().filter_map(|((.., id), ())| turn.get(&RESERVATIONS, id));
        if rows.len() < BATCH && own.all(|booking| !counts(booking.origin.test_bank, bank)) {
            guests::put(turn, GuestRecord { is_edited: false, ..record }, now, &mut Vec::new());
        }
    }
}

pub(crate) fn close_demo_hotels(turn: &mut Turn<'_>, after: HotelId) {
    let batch = turn.scan_after(&HOTELS, &(), &after, BATCH);
    if let Some((last, _)) = batch.last() {
        turn.schedule(turn.now(), Timer::CloseDemoHotels(*last));
    }
    for (_, row) in batch.into_iter().filter(|(_, row)| row.hotel.demo && row.hotel.active) {
        put::take_off_sale(turn, row);
    }
}

#[group::handler]
fn rehearsal(view: &View<'_>, _: GetRehearsal) -> Rehearsal {
    let demo_hotels = view.all(&HOTELS).filter(|(_, row)| row.hotel.demo && row.hotel.active).count() as u64;
    let mut rehearsal = Rehearsal { demo_hotels, ..Rehearsal::default() };
    for (id, test) in
        view.all(&RESERVATIONS).filter(|(_, reservation)| reservation.origin.test_bank.is_some())
    {
        if !holds_rooms(&test) {
            rehearsal.ended += 1;
            continue;
        }
        rehearsal.open += 1;
        if rehearsal.shown.len() < TEST_BOOKINGS_SHOWN {
            rehearsal.shown.push(TestBooking {
                id,
                hotel: test.hotel,
                stay: test.dates(),
                guest_name: test.booker.guest.name,
            });
        }
    }
    rehearsal
}
