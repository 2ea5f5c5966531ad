//! The calendar's restrictions of single rate plans.

use contracts::events::{Command, EventObject, Events};
use contracts::reservations::{
    CalendarChange, GetCalendar, GetOffers, Nights, Refusal, Restriction, RestrictionsChange, SetCalendar,
    UndoCalendarChange,
};
use domain::{DayRestrictions, RatePlanId};

use crate::change_stay::{change_to, check};
use crate::common::*;
use crate::price_rules::quotes;

const DAY: &str = "2026-12-24";

fn plan(index: usize) -> RatePlanId {
    hotel().room_types[0].rate_plans[index].id
}

fn days() -> Nights {
    Nights { from: date(DAY).plus_days(-5), to: date(DAY).plus_days(9) }
}

fn restrict(bench: &ReservationBench, plan: RatePlanId, own: RestrictionsChange) -> Result<(), Refusal> {
    let change = CalendarChange { restrictions: vec![(plan, own)], ..CalendarChange::default() };
    bench
        .call(&administrator(), SetCalendar::one(hotel().id, hotel().room_types[0].id, days(), change))
        .map(drop)
}

/// Each forbids three nights from [`DAY`] on.
fn kinds() -> [(RestrictionsChange, Refusal); 5] {
    let (none, day) = (RestrictionsChange::default(), date(DAY));
    let by = |restriction| Refusal::Restricted { restriction };
    [
        (RestrictionsChange { closed: Some(true), ..none }, Refusal::StopSell { night: day }),
        (RestrictionsChange { min_stay: Some(5), ..none }, by(Restriction::MinStay { day, nights: 5 })),
        (RestrictionsChange { max_stay: Some(1), ..none }, by(Restriction::MaxStay { day, nights: 1 })),
        (
            RestrictionsChange { closed_to_arrival: Some(true), ..none },
            by(Restriction::ClosedToArrival { day }),
        ),
        (
            RestrictionsChange { closed_to_departure: Some(true), ..none },
            by(Restriction::ClosedToDeparture { day: day.plus_days(3) }),
        ),
    ]
}

#[test]
fn a_restriction_stops_the_offers_and_holds_of_its_rate_plan_only() {
    for (own, refusal) in kinds() {
        let (bench, stay) = (open(), nights(DAY, 3));
        let earlier = quote(&bench, stay, 1);
        restrict(&bench, plan(0), own).unwrap();
        assert_eq!(hold(&bench, &user("ann"), earlier), Err(refusal));
        assert_eq!(hold(&bench, &user("ann"), quote(&bench, stay, 1)).unwrap().rate_plan(), plan(1));
        let overridden = GetOffers { overrides_restrictions: true, ..GetOffers::new(hotel().id, stay, 2, 1) };
        assert_eq!(quotes(&bench, &staff(hotel().id), overridden).unwrap()[0].rate_plan, plan(0));
        assert_eq!(restrict(&bench, RatePlanId(1), own), Err(Refusal::NoSuchRatePlan));
    }
}

#[test]
fn a_later_restriction_stops_only_the_changes_that_make_its_case_worse() {
    let (shorter, longer, later) = (nights(DAY, 2), nights(DAY, 4), nights("2026-12-25", 2));
    let stays = [(shorter, longer), (longer, shorter), (shorter, longer), (shorter, later), (later, shorter)];
    for ((own, _), (allowed, worse)) in kinds().into_iter().zip(stays) {
        let (bench, ann) = (open(), user("ann"));
        let booked = confirmed(&bench, &ann, nights(DAY, 3));
        let offer = |stay, index| {
            let found = quotes(&bench, &ann, GetOffers { stay, ..GetOffers::as_booked(&booked, None) });
            found.unwrap().into_iter().find(|quote| quote.rate_plan == plan(index))
        };
        let earlier = offer(worse, 0).unwrap();
        restrict(&bench, plan(0), own).unwrap();
        restrict(&bench, plan(1), own).unwrap();
        assert_eq!((offer(worse, 0), offer(allowed, 1)), (None, None), "{own:?}");
        let refusal = change_to(&bench, &ann, &booked, earlier, None).unwrap_err();
        assert!(matches!(refusal, Refusal::StopSell { .. } | Refusal::Restricted { .. }), "{refusal:?}");
        change_to(&bench, &ann, &booked, offer(allowed, 0).unwrap(), None).unwrap();
        check(&bench);
    }
}

#[test]
fn restrictions_add_up_are_published_and_are_undone_one_by_one() {
    let (bench, hotel, room_type) = (open(), hotel().id, hotel().room_types[0].id);
    let read = || bench.call(&administrator(), GetCalendar { hotel, room_type, nights: days() }).unwrap();
    let mut before = Vec::new();
    for (own, _) in kinds() {
        before.push(read());
        restrict(&bench, plan(1), own).unwrap();
    }
    let Some(Command::Publish(last)) = bench.sent::<Events>().pop() else { panic!("no event") };
    let EventObject::Rates(rates) = &last.changes[0].object else { panic!("{last:?}") };
    let all = DayRestrictions {
        closed: true,
        min_stay: 5,
        max_stay: Some(1),
        closed_to_arrival: true,
        closed_to_departure: true,
    };
    assert_eq!(rates.nights[0].restrictions, [(plan(1), all)]);
    for number in (1..=5).rev() {
        bench.call(&administrator(), UndoCalendarChange { hotel, number }).unwrap();
        assert_eq!(Some(read()), before.pop());
    }
}
