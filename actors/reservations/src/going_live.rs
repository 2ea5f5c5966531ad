//! The change of the bank: test bookings give their rooms back, and demo hotels go off sale. Timers do this in batches.

use contracts::payments::BankMode;
use contracts::reservations::{
    CancelledBy, Rehearsal, Reservation, SetBankMode, Status, TEST_BOOKINGS_SHOWN, TestBooking,
};
use domain::{HotelId, ReservationId};
use group::{Turn, View};

use crate::booking::cancel;
use crate::hotel::put;
use crate::state::{BANK, HOTELS, RESERVATIONS, Timer};
use crate::{Reservations, clock};

/// The rows that one turn reads.
const BATCH: usize = 100;

pub(crate) fn set_bank_mode(turn: &mut Turn<'_, Reservations>, SetBankMode { mode, .. }: SetBankMode) {
    let before = turn.get(&BANK, &0);
    if before == Some(mode) || before == Some(BankMode::Live) {
        return;
    }
    turn.put(&BANK, &0, &mode);
    let Some(before) = before else { return };
    if before.is_test() {
        turn.schedule(turn.now(), Timer::CancelTestBookings(ReservationId(0)));
    }
    if !mode.is_test() {
        turn.schedule(turn.now(), Timer::CloseDemoHotels(HotelId(0)));
    }
}

fn holds_rooms(reservation: &Reservation) -> bool {
    matches!(reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn)
}

pub(crate) fn cancel_test_bookings(turn: &mut Turn<'_, Reservations>, after: ReservationId) {
    let (bank, batch) = (turn.get(&BANK, &0), turn.scan_after(&RESERVATIONS, &(), &after, BATCH));
    if let Some((last, _)) = batch.last() {
        turn.schedule(turn.now(), Timer::CancelTestBookings(*last));
    }
    for (id, found) in batch {
        if found.test_bank.is_some() && found.test_bank != bank && holds_rooms(&found) {
            // Read again: the cancellation before it may have changed its room.
            let Some(reservation) = turn.get(&RESERVATIONS, &id) else { continue };
            let now = clock::now(turn, reservation.hotel);
            cancel::carry_out(turn, reservation, CancelledBy::Hotel, 0, now);
        }
    }
}

pub(crate) fn close_demo_hotels(turn: &mut Turn<'_, Reservations>, after: HotelId) {
    let batch = turn.scan_after(&HOTELS, &(), &after, BATCH);
    if let Some((last, _)) = batch.last() {
        turn.schedule(turn.now(), Timer::CloseDemoHotels(*last));
    }
    for (_, row) in batch.into_iter().filter(|(_, row)| row.hotel.demo && row.hotel.active) {
        put::take_off_sale(turn, row);
    }
}

pub(crate) fn rehearsal(view: &View<'_>) -> Rehearsal {
    let demo_hotels = view.all(&HOTELS).filter(|(_, row)| row.hotel.demo && row.hotel.active).count() as u64;
    let mut found = Rehearsal { demo_hotels, ..Rehearsal::default() };
    for (id, test) in view.all(&RESERVATIONS).filter(|(_, reservation)| reservation.test_bank.is_some()) {
        if !holds_rooms(&test) {
            found.ended += 1;
            continue;
        }
        found.open += 1;
        if found.shown.len() < TEST_BOOKINGS_SHOWN {
            found.shown.push(TestBooking {
                id,
                hotel: test.hotel,
                stay: test.dates(),
                guest_name: test.guest.name,
            });
        }
    }
    found
}
