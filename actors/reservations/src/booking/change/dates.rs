//! The dates to which a stay can change. Restrictions that the existing booking has already met are waived.

use contracts::reservations::{Refusal, Reservation, RoomNights, Status};
use domain::{Date, Obstacle, RatePlan, StayDates};

use crate::inventory::booking_window::BookingWindow;
use crate::inventory::calendar::Calendar;

pub(super) fn contains(outer: StayDates, inner: StayDates) -> bool {
    outer.check_in() <= inner.check_in() && inner.check_out() <= outer.check_out()
}

/// Refuses dates that cannot be booked. A check-in date that stays the same may be in the past.
pub(crate) fn check(
    reservation: &Reservation,
    stay: StayDates,
    window: BookingWindow,
) -> Result<(), Refusal> {
    let check_in = reservation.dates().check_in();
    if stay.check_in() != check_in && reservation.status() != Status::CheckedIn {
        return window.check(stay);
    }
    let earliest = window.today.max(check_in.plus_days(1));
    if stay.check_in() != check_in || stay.check_out() < earliest {
        return Err(Refusal::InHouse { check_in, earliest });
    }
    window.check_end(stay)
}

/// Whether a guest asks for more rooms than are booked. These have met no restriction, so none is waived.
pub(crate) fn adds_rooms(reservation: &Reservation, rooms: u32, by_guest: bool) -> bool {
    by_guest && rooms > reservation.rooms()
}

/// Whether a rate plan's restriction is waived for a change. The reservation must already have this rate
/// plan, and either the guest is in house or the change does not make the violation worse. For example, if
/// the minimum stay has risen to five nights, a booking of three can be extended to four, but not shortened
/// to two.
pub(crate) fn is_waived(
    obstacle: Obstacle,
    reservation: &Reservation,
    plan: &RatePlan,
    (stay, rooms): (StayDates, u32),
    by_guest: bool,
    today: Date,
) -> bool {
    let old = reservation.dates();
    let is_too_far =
        plan.rules.advance_days_max.is_some_and(|most| stay.check_in() > today.plus_days(most.into()));
    let is_as_booked = match obstacle {
        Obstacle::Window if is_too_far && stay.check_in() != old.check_in() => false,
        // Otherwise one night booked early would unlock the rate for any number of nights.
        Obstacle::Window if by_guest => contains(old, stay),
        Obstacle::Window | Obstacle::Arrival => stay.check_in() == old.check_in(),
        Obstacle::Departure => stay.check_out() == old.check_out(),
        Obstacle::TooShort => stay.check_in() == old.check_in() && stay.length() >= old.length(),
        Obstacle::TooLong => stay.check_in() == old.check_in() && stay.length() <= old.length(),
    };
    plan.id == reservation.rate_plan()
        && !adds_rooms(reservation, rooms, by_guest)
        && (is_as_booked || reservation.status() == Status::CheckedIn)
}

/// Adjusts a calendar for a change to this reservation: its own rooms count as free, and restrictions that it
/// has already met are lifted. The adjusted calendar must not be stored.
pub(crate) fn open_for(
    calendar: &mut Calendar,
    own: &RoomNights,
    reservation: &Reservation,
    stay: StayDates,
    today: Date,
    by_guest: bool,
) {
    let old = reservation.dates();
    let in_house = reservation.status() == Status::CheckedIn;
    for night in stay.nights() {
        // Past nights keep their rooms, so a stop-sell does not affect them.
        if night < today {
            let (chunk, index) = calendar.at_mut(night);
            chunk.set_stop_sell(index, false);
        }
        let room_type = calendar.room_type();
        if let Some(rooms) = own.get(&(room_type, night)) {
            let (chunk, index) = calendar.at_mut(night);
            chunk.set_taken(index, chunk.taken(index).saturating_sub(*rooms));
            // `own` also has the rooms of the other parts, which stay taken.
            if !by_guest || reservation.nights_on(night).any(|booked| booked.occupied_type() == room_type) {
                chunk.set_stop_sell(index, false);
            }
        }
    }
    open_rate_plans(calendar, reservation, stay, today, by_guest);
    // Each room type has its own restrictions, and the stay has met only those of the booked one.
    if by_guest && calendar.room_type() != reservation.room_type() {
        return;
    }
    if in_house || stay.check_in() == old.check_in() {
        let (chunk, index) = calendar.at_mut(stay.check_in());
        chunk.set_closed_to_arrival(index, false);
        if in_house || stay.length() >= old.length() {
            chunk.set_min_stay(index, 0);
        }
    }
    if in_house || stay.check_out() == old.check_out() {
        let (chunk, index) = calendar.at_mut(stay.check_out());
        chunk.set_closed_to_departure(index, false);
    }
}

/// The part of [`open_for`] that lifts rate plan restrictions. For a guest, arrival, departure and length
/// restrictions are lifted only on the booked rate plan.
fn open_rate_plans(
    calendar: &mut Calendar,
    reservation: &Reservation,
    stay: StayDates,
    today: Date,
    by_guest: bool,
) {
    let old = reservation.dates();
    let in_house = reservation.status() == Status::CheckedIn;
    let is_same_arrival = stay.check_in() == old.check_in();
    for day in stay.nights().chain([stay.check_out()]) {
        let (chunk, index) = calendar.at_mut(day);
        for (plan, mut own) in chunk.restricted_plans(index) {
            own.closed &= day >= today && !reservation.nights_on(day).any(|night| night.rate_plan == plan);
            if !by_guest || plan == reservation.rate_plan() {
                own.closed_to_arrival &= !(in_house || is_same_arrival);
                own.closed_to_departure &= !(in_house || stay.check_out() == old.check_out());
                if in_house || (is_same_arrival && stay.length() >= old.length()) {
                    own.min_stay = 0;
                }
                if in_house || (is_same_arrival && stay.length() <= old.length()) {
                    own.max_stay = None;
                }
            }
            chunk.set_plan_restrictions(plan, index, own);
        }
    }
}
