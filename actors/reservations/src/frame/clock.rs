//! The time at a hotel: the server's time, plus the offset of its test clock if it has one. A hotel's offers,
//! deadlines, holds, timelines and events use it. Anything that spans hotels or services uses the server's
//! time, `turn.now()`: reconciliation, search updates and the check on reducing inventory.

use contracts::reservations::{GetHotelTime, Reservation};
use domain::{HotelId, ReservationId};
use group::View;
use protocol::Timestamp;

use crate::Turn;
use crate::records::timer::Timer;
use crate::records::{HOTEL_TIMERS, TEST_CLOCKS};

/// The time at a hotel in a turn.
#[derive(Debug, Clone, Copy)]
pub(crate) struct HotelClock {
    hotel: HotelId,
    /// `None` without a test clock.
    ahead_millis: Option<i64>,
    pub now: Timestamp,
}

impl HotelClock {
    pub fn new(turn: &Turn<'_>, hotel: HotelId) -> Self {
        let ahead_millis = turn.get(&TEST_CLOCKS, &hotel).map(|row| row.ahead_millis);
        Self { hotel, ahead_millis, now: plus_millis(turn.now(), ahead_millis.unwrap_or(0)) }
    }

    /// Schedules a reservation's timer for the hotel time `at`.
    pub fn schedule(self, turn: &mut Turn<'_>, at: Timestamp, reservation: ReservationId, timer: Timer) {
        match self.ahead_millis {
            None => turn.schedule(at, timer),
            Some(ahead_millis) => {
                // The id only distinguishes timers with the same time. A refund, a collection and a move all
                // fall due at the end of a day.
                let kind = match timer {
                    Timer::SendRefund(_) => 1,
                    Timer::AnnounceMoves(..) => 2,
                    _ => 0,
                };
                let key = ReservationId(reservation.0 ^ kind);
                turn.put(&HOTEL_TIMERS, &(self.hotel, at, key), &timer);
                turn.schedule(plus_millis(at, -ahead_millis), Timer::TestClock(self.hotel));
            }
        }
    }
}

/// The time at a hotel in a turn.
pub(crate) fn now(turn: &Turn<'_>, hotel: HotelId) -> Timestamp {
    HotelClock::new(turn, hotel).now
}

/// Schedules a timer of a reservation for the time `at` at its hotel.
pub(crate) fn schedule(
    turn: &mut Turn<'_>,
    reservation: &Reservation,
    at: Timestamp,
    timer: fn(ReservationId) -> Timer,
) {
    HotelClock::new(turn, reservation.hotel).schedule(turn, at, reservation.id, timer(reservation.id));
}

/// The time at a hotel in a query.
pub(crate) fn now_in(view: &View<'_>, hotel: HotelId) -> Timestamp {
    view.get(&TEST_CLOCKS, &hotel).map_or(view.now(), |row| plus_millis(view.now(), row.ahead_millis))
}

pub(crate) const fn plus_millis(at: Timestamp, millis: i64) -> Timestamp {
    Timestamp(at.millis() + millis)
}

#[group::handler]
fn get_hotel_time(view: &View<'_>, request: GetHotelTime) -> Timestamp {
    now_in(view, request.hotel)
}
