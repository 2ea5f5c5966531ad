//! Random changes by a guest, at hotels with all kinds of prices, restrictions and terms. While the hotel's settings stay the same,
//! no sequence of changes does better than booking the same stay, changing to it in one step, or cancelling at once.
//! Nor does one avoid the fee of a discounted stay, or take rooms that the hotel has closed since the booking.

use contracts::reservations::{
    CalendarChange, ChangeStay, DiscountSize, FolioItem, GetOffers, NewLine, Nights, PostLine, Quote,
    Refusal, Reservation, RestrictionsChange, SetCalendar,
};
use domain::{Hotel, Percent, StayDates};
use proptest::prelude::*;
use proptest::sample::select;
use protocol::{Principal, Timestamp};
use serde_json::{Value, json};

use crate::change_stay::{change_to, check, pay_change};
use crate::common::*;
use crate::price_rules::{line, of_line, quotes};
use crate::rooms::clerk;
use crate::several_rooms::cancel_room;

/// Three days after the bench's date. Stays begin from then on.
const FIRST: &str = "2026-11-26";
const DAYS: i32 = 12;

/// Each change rounds a few prices, taxes and fees.
const ROUNDING: i64 = 20;

/// Kinds of [`set_calendar`]. The last two are for the first rate plan.
const STOP_SELL: u8 = 8;
const PLAN_CLOSED: u8 = 9;
const MAX_STAY: u8 = 10;

/// A stay that a guest asks for.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Wish {
    /// In days after [`FIRST`].
    dates: (i32, i32),
    /// The indices of the room type and the rate plan.
    rate: (usize, usize),
    rooms: u32,
    adults_per_room: u32,
    has_code: bool,
}

impl Wish {
    /// The rooms that it has on a night of a room type, or only of its first rate plan.
    fn rooms_on(self, room_type: usize, day: i32, is_first_plan: bool) -> u32 {
        let has_rate = self.rate.0 == room_type && (self.rate.1 == 0 || !is_first_plan);
        if has_rate && (self.dates.0..self.dates.1).contains(&day) { self.rooms } else { 0 }
    }
}

#[derive(Debug, Clone)]
enum Step {
    /// Moves check-in and check-out by so many days, and takes the rest from a wish if there is one.
    Change(i32, i32, Option<Wish>),
    CancelRoom,
}

fn cancellation() -> impl Strategy<Value = Value> {
    let fees = vec![
        json!({"fee_percent": 10}),
        json!({"fee_percent": 50}),
        json!({"fee_percent": 100}),
        json!({"fee_nights": 1}),
        json!({"fee_nights": 2}),
        json!({"fee_nights": 1, "steps": [{"hours_before": 160, "fee_percent": 50}]}),
        json!({"fee_percent": 20, "steps": [{"hours_before": 160, "fee_nights": 2}]}),
    ];
    // Never free, free for later arrivals only, and no longer free.
    (select(fees), select(vec![None, Some(170), Some(2_000)])).prop_map(|(mut terms, hours)| {
        terms["free_until_hours"] = json!(hours);
        terms
    })
}

fn rate_plan() -> impl Strategy<Value = Value> {
    let payments = vec![
        json!({"due": "now"}),
        json!({"due": "deposit", "percent": 30}),
        json!({"due": "guarantee"}),
        json!({"due": "at_hotel"}),
    ];
    let rules = vec![
        json!({}),
        json!({}),
        json!({"adult_amounts": {"1": 6_000}}),
        json!({"excludes_promotions": true}),
        json!({"max_advance_days": 8}),
        json!({"min_advance_days": 5}),
        json!({"restrictions": [{"weekdays": ["friday", "saturday"], "min_stay": 3}, {"max_stay": 7}]}),
        json!({"restrictions": [{"weekdays": ["sunday"], "closed_to_arrival": true, "closed_to_departure": true}]}),
    ];
    (select(rules), cancellation(), select(payments), 7..13, 2..6, select(vec![1, 15, 30])).prop_map(
        |(mut plan, cancellation, payment, amount, length, percent)| {
            (plan["cancellation"], plan["payment"], plan["amount"]) =
                (cancellation, payment, json!(amount * 1_000));
            plan["stay_discounts"] =
                json!([{"min_stay": length, "percent": percent}, {"min_stay": 7, "percent": 35}]);
            plan
        },
    )
}

fn any_hotel() -> impl Strategy<Value = Value> {
    (prop::collection::vec(rate_plan(), 4), 1..5, any::<bool>()).prop_map(|(plans, min_stay, is_included)| {
        let (mut hotel, mut suite) =
            (line(json!(plans[..2])), line(json!(plans[2..]))["room_types"][0].take());
        suite["name"] = json!("Suite");
        hotel["room_types"].as_array_mut().unwrap().push(suite);
        hotel["promotions"] = json!([{"code": "CODE", "percent": 20, "min_stay": min_stay}]);
        hotel["taxes"] = json!([{"name": "VAT", "percent": 7, "included": is_included}]);
        hotel
    })
}

fn wish() -> impl Strategy<Value = Wish> {
    (0..6, 1..8, (0..2_usize, 0..2_usize), 1..4_u32, 1..3_u32, any::<bool>()).prop_map(
        |(from, length, rate, rooms, adults_per_room, has_code)| Wish {
            dates: (from, from + length),
            rate,
            rooms,
            adults_per_room,
            has_code,
        },
    )
}

fn step() -> impl Strategy<Value = Step> {
    let days = || select(vec![0, 0, 0, 0, -1, 1, -2, 2, -4, 4]);
    prop_oneof![
        9 => (days(), days(), prop::option::weighted(0.4, wish())).prop_map(|(from, to, other)| Step::Change(from, to, other)),
        1 => Just(Step::CancelRoom),
    ]
}

/// Gives a night of a room type a restriction or another price.
fn set_calendar(bench: &ReservationBench, hotel: &Hotel, (room_type, day, kind): (usize, i32, u8)) {
    let (room_type, night, mut change) =
        (&hotel.room_types[room_type], date(FIRST).plus_days(day), CalendarChange::default());
    match kind {
        0 => change.min_stay = Some(3),
        1 => change.closed_to_arrival = Some(true),
        2 => change.closed_to_departure = Some(true),
        STOP_SELL => change.stop_sell = Some(true),
        PLAN_CLOSED | MAX_STAY => {
            let (closed, max_stay) = ((kind == PLAN_CLOSED).then_some(true), (kind == MAX_STAY).then_some(3));
            let own = RestrictionsChange { closed, max_stay, ..RestrictionsChange::default() };
            change.restrictions = vec![(room_type.rate_plans[0].id, own)];
        }
        _ => {
            change.prices = room_type
                .rate_plans
                .iter()
                .map(|plan| (plan.id, Some(i64::from(kind - 2) * 7_000)))
                .collect();
        }
    }
    let request = SetCalendar::one(hotel.id, room_type.id, Nights { from: night, to: night }, change);
    bench.call(&administrator(), request).unwrap();
}

struct Desk {
    bench: ReservationBench,
    hotel: Hotel,
    /// A partner, who has the terms of a guest without the limits of unpaid rooms.
    guest: Principal,
}

impl Desk {
    /// The offer for a new booking or a change. It has the code if the stay can have it.
    fn offer(&self, wish: Wish, change_of: Option<&Reservation>) -> Option<Quote> {
        let stay =
            StayDates::new(date(FIRST).plus_days(wish.dates.0), date(FIRST).plus_days(wish.dates.1)).ok()?;
        let has_code = wish.has_code && self.hotel.promotions[0].applies_to(stay);
        let request = GetOffers {
            change_of: change_of.map(|booked| booked.id),
            promo_code: has_code.then(|| "CODE".into()),
            ..GetOffers::new(self.hotel.id, stay, wish.rooms * wish.adults_per_room, wish.rooms)
        };
        let plan = self.hotel.room_types[wish.rate.0].rate_plans[wish.rate.1].id;
        let mut found = quotes(&self.bench, &self.guest, request).ok()?.into_iter();
        found.find(|quote| quote.combined.is_empty() && quote.rate_plan == plan)
    }

    fn book(&self, wish: Wish) -> Option<Reservation> {
        let held = hold(&self.bench, &self.guest, self.offer(wish, None)?).unwrap();
        open_payment(&self.bench, held.id, held.id.0);
        pay(&self.bench, &held, held.id.0);
        Some(self.read(&held))
    }

    fn read(&self, of: &Reservation) -> Reservation {
        read(&self.bench, &self.guest, of.id).unwrap()
    }

    /// Makes a change and pays for it. Returns the new stay and the fee, unless it is refused.
    fn take(&self, step: &Step, before: Wish, booked: &Reservation) -> Option<(Wish, i64)> {
        let Step::Change(from, to, other) = *step else {
            let change = cancel_room(&self.bench, &self.guest, booked, booked.stays[0].number).ok()?.change;
            return Some((Wish { rooms: before.rooms - 1, ..before }, change.penalty));
        };
        let wish = Wish { dates: (before.dates.0 + from, before.dates.1 + to), ..other.unwrap_or(before) };
        let quote = self.offer(wish, Some(booked))?;
        let change = change_to(&self.bench, &self.guest, booked, quote, None).ok()?.change;
        if change.payable > 0 {
            pay_change(&self.bench, booked.id, &change, booked.version.into());
        }
        Some((Wish { has_code: before.has_code || wish.has_code, ..wish }, change.penalty))
    }

    /// The cost of a stay after one change of `booked`. `None` if its dates cannot move that way.
    fn cost_in_one_step(&self, wish: Wish, booked: &Reservation) -> Option<i64> {
        let quote =
            self.offer(wish, Some(booked)).expect("a stay that can be booked is offered for a change");
        match self.bench.preview(&self.guest, ChangeStay::new(booked.id, quote)).map(|changed| changed.change)
        {
            Ok(change) => Some(change.quote.total + change.penalty),
            Err(Refusal::NothingChanges) => Some(booked.booked_total()),
            Err(Refusal::DatesAreFixed) => None,
            Err(refusal) => panic!("{refusal}"),
        }
    }
}

/// Cancelling after the changes costs at least the fee of the `original`, and a stay with none of its nights has paid that fee.
fn check_fees(original: &Reservation, changed: &Reservation, now: Timestamp) -> Result<(), TestCaseError> {
    let (old, new) = (original.dates(), changed.dates());
    let has_moved = new.check_in() >= old.check_out() || old.check_in() >= new.check_out();
    let fees = changed.folio.sum(FolioItem::is_fee) + if has_moved { 0 } else { changed.penalty_at(now) };
    let at_once = original.penalty_at(now);
    prop_assert!(
        fees + ROUNDING >= at_once,
        "giving up {old:?} for {new:?} costs {fees}, and at once {at_once}"
    );
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn no_sequence_of_changes_beats_the_direct_way(
        hotel in any_hotel(),
        calendar in prop::collection::vec((0..2_usize, 0..DAYS, 0..=MAX_STAY), 0..10),
        wishes in prop::collection::vec(wish(), 3),
        steps in prop::collection::vec(step(), 1..9),
    ) {
        let hotel = of_line(&hotel);
        let desk = Desk { bench: open_with(hotel.clone()), hotel, guest: client("agency") };
        calendar.into_iter().for_each(|entry| set_calendar(&desk.bench, &desk.hotel, entry));
        // One booking stays as it is, for comparison.
        let first = wishes.into_iter().find_map(|wish| Some((wish, desk.book(wish)?, desk.book(wish)?)));
        let Some((mut wish, original, mut booked)) = first else { return Ok(()) };
        let now = desk.bench.now();
        for step in &steps {
            let Some((after, fee)) = desk.take(step, wish, &booked) else { continue };
            let is_longer = after.dates.0 <= wish.dates.0 && wish.dates.1 <= after.dates.1;
            if is_longer && after == (Wish { dates: after.dates, ..wish }) && after != wish {
                prop_assert_eq!(fee, 0, "a fee for adding nights: {:?}", after);
            }
            (wish, booked) = (after, desk.read(&booked));
            let cost = booked.totals().charges;
            let as_new = desk.offer(wish, None).map(|quote| quote.total);
            prop_assert!(as_new.is_some(), "a booking of {wish:?} is refused");
            for (way, least) in [("a booking", as_new), ("one change", desk.cost_in_one_step(wish, &original))] {
                prop_assert!(Some(cost + ROUNDING) >= least, "{wish:?} costs {cost}, and {way} {least:?}");
            }
            check_fees(&original, &booked, now)?;
        }
        check(&desk.bench);
    }

    #[test]
    fn no_sequence_of_changes_beats_a_discounted_fee_or_a_later_restriction(
        hotel in any_hotel(),
        wishes in prop::collection::vec(wish(), 3),
        points in select(vec![3_000_u16, 10_000]),
        lines in select(vec![Vec::new(), vec![1_u32]]),
        calendar in prop::collection::vec((0..2_usize, 0..DAYS, select(vec![0, 1, 2, STOP_SELL, PLAN_CLOSED, MAX_STAY])), 0..16),
        steps in prop::collection::vec(step(), 1..9),
    ) {
        let hotel = of_line(&hotel);
        let desk = Desk { bench: open_with(hotel.clone()), hotel, guest: client("agency") };
        let first = wishes.into_iter().find_map(|wish| Some((wish, desk.book(wish)?)));
        let Some((mut wish, mut booked)) = first else { return Ok(()) };
        let size = DiscountSize::Percent { percent: Percent::from_basis_points(points) };
        let discount = PostLine::new(booked.id, NewLine::Discount { size, lines, reason: None });
        let original = desk.bench.call(&clerk(), discount).unwrap().reservation;
        for entry in &calendar {
            set_calendar(&desk.bench, &desk.hotel, *entry);
        }
        for step in &steps {
            let Some((after, _)) = desk.take(step, wish, &booked) else { continue };
            prop_assert!(after.rooms <= wish.rooms || desk.offer(after, None).is_some(), "a booking of {after:?} is refused");
            for &(room_type, day, kind) in calendar.iter().filter(|entry| matches!(entry.2, STOP_SELL | PLAN_CLOSED)) {
                let rooms = |of: Wish| of.rooms_on(room_type, day, kind == PLAN_CLOSED);
                prop_assert!(rooms(after) <= rooms(wish), "{after:?} takes a room on closed night {day}");
            }
            (wish, booked) = (after, desk.read(&booked));
            check_fees(&original, &booked, desk.bench.now())?;
        }
        check(&desk.bench);
    }
}
