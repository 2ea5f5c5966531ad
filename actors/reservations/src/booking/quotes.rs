//! The parts of a quote that are the same for offers, agreed prices and bookings from other systems.

use contracts::reservations::{PaymentSchedule, Quote, Routing};
use domain::tourist_tax::{Occupancy, due};
use domain::{Hotel, RatePlan, RoomType, StayDates, TaxAmount, TaxDue};
use protocol::Timestamp;

use crate::frame::zone::CheckIn;

/// The quote for one room, with its tourist taxes, but without prices and a total. It is paid at the hotel.
pub(super) fn unpriced(
    hotel: &Hotel,
    room_type: &RoomType,
    plan: &RatePlan,
    stay: StayDates,
    check_in: CheckIn,
    people: Occupancy<'_>,
) -> Quote {
    let [taxes, taxes_at_hotel] = tourist_taxes(hotel, people);
    Quote {
        hotel: hotel.id,
        room_type: room_type.id,
        rate_plan: plan.id,
        room_name: room_type.name.clone(),
        plan_name: plan.name.clone(),
        time_zone: hotel.time_zone.clone(),
        stay,
        rooms: 1,
        guests: people.guests,
        currency: hotel.currency,
        nightly: Vec::new(),
        total: 0,
        taxes,
        policy: check_in.policy(&plan.cancellation),
        expires_at: Timestamp::default(),
        meal_plan: plan.meal_plan,
        meal_amount: plan.meal_amount,
        taxes_at_hotel,
        children: people.children.to_vec(),
        nights_over: 0,
        untouched_nights: Vec::new(),
        room_prices: Vec::new(),
        extras: Vec::new(),
        promo_code: None,
        savings: 0,
        payment: PaymentSchedule::AT_HOTEL,
        combined: Vec::new(),
        part_number: 0,
        is_kept: false,
        list_total: None,
        changed_room: None,
        block: None,
        company: None,
        routing: Routing::default(),
    }
}

pub(super) const fn occupancy(stay: StayDates, guests: u32, children: &[u8]) -> Occupancy<'_> {
    Occupancy { check_in: stay.check_in(), nights: stay.length(), guests, children }
}

/// The tourist taxes that are part of the total, and those that are paid at the hotel.
pub(super) fn tourist_taxes(hotel: &Hotel, people: Occupancy<'_>) -> [Vec<TaxAmount>; 2] {
    [TaxDue::Online, TaxDue::AtHotel].map(|when| due(&hotel.tourist_taxes, when, people, hotel.currency))
}

/// Binary search for the highest room price, in rounding increments up to `max`, that `fits` into a total with its taxes. 0 if none does.
pub(super) fn highest_price(max: i64, fits: impl Fn(i64) -> bool) -> i64 {
    let (mut low, mut high) = (0, max);
    while low < high {
        let middle = high - (high - low) / 2;
        (low, high) = if fits(middle) { (middle, high) } else { (low, middle - 1) };
    }
    low
}
