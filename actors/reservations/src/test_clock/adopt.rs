//! Moves existing holds, refunds, charges and invitations onto a new test clock, a batch in each turn. Their kernel timers remain,
//! and do nothing if the test clock has fired first.

use contracts::reservations::{Deadline, Status};
use domain::{Date, HotelId, ReservationId};

use crate::booking::dues::collect;
use crate::booking::indexes::BOOKING_LIST;
use crate::booking::lists::booking_index::BY_CHECK_IN;
use crate::booking::sale::hold_limits::hold_secs_max;
use crate::booking::stay::invite_to_review;
use crate::booking::{find, register};
use crate::frame::clock::HotelClock;
use crate::frame::zone;
use crate::records::indexes::DEADLINES;
use crate::records::timer::Timer;
use crate::records::{Adoption, HOTELS, RESERVATIONS, SETTINGS, TEST_CLOCKS};
use crate::{Turn, books};

/// The most rows that one turn reads from each list.
const ROWS_MAX: usize = 500;

/// A new test clock takes over a no-show's pending refund only if the stay began within this many days. Older
/// refunds are sent by the server's clock.
const NO_SHOW_DAYS: i32 = 31;

/// The position before the oldest reservation that can still be a hold.
pub(super) fn start(turn: &Turn<'_>, hotel: HotelId) -> Adoption {
    let settings = turn.get(&SETTINGS, &0).unwrap_or_default();
    // An id begins with the slot and the time of its creation.
    let oldest = turn.now().plus_secs(-hold_secs_max(&settings)).millis().unsigned_abs();
    Adoption::Holds(ReservationId(u128::from(hotel.slot().number()) << 112 | u128::from(oldest) << 64))
}

pub(super) fn books_and_blocks(turn: &mut Turn<'_>, hotel: HotelId) {
    // Days closed under a test clock are test data too.
    let mut books = books::Books::current(turn, hotel);
    books.has_tests = true;
    books.wake_at(turn, books.wakes_at);
    books.store(turn);
    let today = today(turn, hotel);
    crate::blocks::edit::schedule_all(turn, hotel, today);
}

/// Returns whether the clock has all timers now. If not, the next batch follows by itself.
pub(super) fn next_batch(turn: &mut Turn<'_>, hotel: HotelId) -> bool {
    let Some(mut row) = turn.get(&TEST_CLOCKS, &hotel) else { return true };
    let Some(after) = row.adoption else { return true };
    row.adoption = match after {
        Adoption::Holds(id) => holds(turn, hotel, id),
        Adoption::Options(date, id) => options(turn, hotel, date, id),
        Adoption::Bookings(day, id) => bookings(turn, hotel, day, id),
    };
    turn.put(&TEST_CLOCKS, &hotel, &row);
    if row.adoption.is_some() {
        turn.schedule(turn.now(), Timer::TestClock(hotel));
    }
    row.adoption.is_none()
}

fn holds(turn: &mut Turn<'_>, hotel: HotelId, after: ReservationId) -> Option<Adoption> {
    let clock = HotelClock::new(turn, hotel);
    let rows = turn.scan_after(&RESERVATIONS, &hotel.slot().number(), &after, ROWS_MAX);
    let next = rows.get(ROWS_MAX - 1).map(|(id, _)| Adoption::Holds(*id));
    for (id, reservation) in rows {
        if let Some(at) = reservation.hold_expires_at().filter(|_| reservation.hotel == hotel) {
            clock.schedule(turn, at, id, Timer::ExpireHold(id));
        }
    }
    next.or_else(|| options(turn, hotel, Date(i32::MIN), ReservationId(0)))
}

/// This replaces the timer that [`holds`] has given to a recent option.
fn options(turn: &mut Turn<'_>, hotel: HotelId, date: Date, after: ReservationId) -> Option<Adoption> {
    let clock = HotelClock::new(turn, hotel);
    let kind = Deadline::OfOption as u8;
    let rows = turn.scan_after(&DEADLINES, &(hotel, kind), &(hotel, kind, date, after), ROWS_MAX);
    let next = rows.get(ROWS_MAX - 1).map(|((_, _, date, id), ())| Adoption::Options(*date, *id));
    for ((.., id), ()) in rows {
        if let Some(at) = find(turn, id).and_then(|option| option.hold_expires_at()) {
            clock.schedule(turn, at, id, Timer::ExpireOption(id));
        }
    }
    next.or_else(|| {
        let first = today(turn, hotel).plus_days(-NO_SHOW_DAYS);
        bookings(turn, hotel, i64::from(first.0), ReservationId(0))
    })
}

fn bookings(turn: &mut Turn<'_>, hotel: HotelId, day: i64, after: ReservationId) -> Option<Adoption> {
    let clock = HotelClock::new(turn, hotel);
    let today = today(turn, hotel);
    let rows =
        turn.scan_after(&BOOKING_LIST, &(hotel, BY_CHECK_IN), &(hotel, BY_CHECK_IN, day, after), ROWS_MAX);
    let next = rows.get(ROWS_MAX - 1).map(|((_, _, day, id), _)| Adoption::Bookings(*day, *id));
    for ((.., id), _) in rows {
        let Some(reservation) = find(turn, id) else { continue };
        if reservation.status() != Status::NoShow && invite_to_review::due_at(turn, &reservation) > clock.now
        {
            invite_to_review::schedule(turn, &reservation);
        }
        collect::schedule(turn, &reservation, clock.now);
        register::schedule(turn, &reservation);
        crate::events::stays::schedule_moves(turn, None, &reservation);
        if let Some(at) = reservation
            .refund_due_at()
            .filter(|_| reservation.dates().check_in() <= today)
            .or(reservation.billing.refund_due_at)
        {
            clock.schedule(turn, at, id, Timer::SendRefund(id));
        }
    }
    next
}

fn today(turn: &Turn<'_>, hotel: HotelId) -> Date {
    let time_zone = turn.get(&HOTELS, &hotel).map(|row| row.hotel.time_zone).unwrap_or_default();
    zone::today(&zone::in_turn(turn, &time_zone), turn.now())
}
