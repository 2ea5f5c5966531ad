//! Where rows belong when the number of shards changes: with the hotel, whose slot the ids of its reservations have. Each tree of
//! [`crate::state`] has its line here.

use contracts::reservations::Reply;
use group::Distribution;
use protocol::Slot;

use crate::state::{
    ADMISSIONS, BY_HOTEL, BY_NUMBER, BY_OWNER, BY_REFERENCE, CALENDAR, CALENDAR_CHANGES, COUNTERS,
    HOTEL_TIMERS, HOTELS, LAST_CALENDAR_CHANGE, PAID, PAYMENT_REQUESTED, RECONCILED, RESERVATIONS, ROOMS,
    SETTINGS, TEST_CLOCKS, Timer, UNPAID,
};
use crate::{Effect, Reservations};

pub(crate) fn distribution() -> Distribution {
    Distribution::new::<Reservations>(of_timer, |Effect::Mail { reservation, .. }| reservation.slot())
        .replies::<Reservations>(of_reply)
        .by_slot(HOTELS, |hotel| hotel.slot())
        .by_slot(ROOMS, |room_type| room_type.slot())
        .by_slot(CALENDAR, |(room_type, _)| room_type.slot())
        .by_slot(RESERVATIONS, |reservation| reservation.slot())
        .by_slot(BY_OWNER, |(_, _, reservation)| reservation.slot())
        .by_slot(BY_REFERENCE, |(_, _, _, reservation)| reservation.slot())
        .by_slot(BY_HOTEL, |(hotel, _, _)| hotel.slot())
        .in_every_shard(SETTINGS, |settings, _| settings)
        .in_first_shard(ADMISSIONS)
        .in_first_shard(COUNTERS)
        .by_slot(PAID, |(_, reservation)| reservation.slot())
        .in_every_shard(RECONCILED, |one, other| one.common(other))
        .by_slot(TEST_CLOCKS, |hotel| hotel.slot())
        .by_slot(HOTEL_TIMERS, |(hotel, _, _)| hotel.slot())
        .by_slot(BY_NUMBER, |(_, reservation)| reservation.slot())
        .by_slot(CALENDAR_CHANGES, |(hotel, _)| hotel.slot())
        .by_slot(LAST_CALENDAR_CHANGE, |hotel| hotel.slot())
        .by_slot(UNPAID, |(hotel, _, _)| hotel.slot())
        .by_slot(PAYMENT_REQUESTED, |(hotel, _)| hotel.slot())
}

fn of_timer(timer: &Timer) -> Slot {
    match timer {
        Timer::ExpireHold(reservation)
        | Timer::SendRefund(reservation)
        | Timer::Collect(reservation)
        | Timer::InviteToReview(reservation) => reservation.slot(),
        Timer::TestClock(hotel) => hotel.slot(),
        // With the rows of [`ADMISSIONS`] and [`COUNTERS`].
        Timer::ForgetAdmission(_) | Timer::ForgetRefusals(_) => Slot::default(),
    }
}

fn of_reply(reply: &Reply) -> Option<Slot> {
    match reply {
        Reply::Reservation(reservation) => Some(reservation.id.slot()),
        Reply::Changed(changed) => Some(changed.reservation.id.slot()),
        Reply::ManagedHotel(managed) => Some(managed.hotel.id.slot()),
        Reply::Done(())
        | Reply::Imported(_)
        | Reply::Admission(_)
        | Reply::TestClock(_)
        | Reply::Deleted(_) => None,
    }
}
