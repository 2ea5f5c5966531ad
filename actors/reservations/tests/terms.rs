//! The hotel's own hours and meal plans: where deadlines are counted from, and the terms that a stay keeps when the hotel changes
//! them.

use crate::common::*;
use contracts::reservations::{
    CheckIn, GetMealPlan, GetMealPlans, HotelInfo, LocalTime, NoShow, Refusal, SetHotelInfo, SetMealPlans,
};
use contracts::search::{self, Search, UpdateTerms};
use domain::{MealPlan, RatePlanId, TimeOfDay};
use protocol::Principal;

fn time(text: &str) -> TimeOfDay {
    text.parse().unwrap()
}

fn state_hours(bench: &ReservationBench, check_in: &str, check_out: &str) {
    let info = HotelInfo { check_in: time(check_in), check_out: time(check_out), ..HotelInfo::default() };
    bench.call(&staff(hotel().id), SetHotelInfo { hotels: vec![(hotel().id, info)] }).unwrap();
}

fn state_meals(bench: &ReservationBench, plan: RatePlanId, meals: MealPlan) {
    let request = SetMealPlans { hotels: vec![(hotel().id, vec![(plan, meals)])] };
    bench.call(&staff(hotel().id), request).unwrap();
}

fn terms(bench: &ReservationBench) -> Vec<UpdateTerms> {
    let events = bench.sent::<Search>().into_iter();
    events
        .filter_map(|event| match event {
            search::Command::UpdateTerms(terms) => Some(terms),
            _ => None,
        })
        .collect()
}

#[test]
fn deadlines_are_counted_from_the_hours_that_the_hotel_stated_when_it_sold_the_stay() {
    let bench = open();
    let before = confirmed(&bench, &user("ann"), nights("2026-12-24", 1));
    assert_eq!(before.quote.policy.free_until, Some(at("2026-12-23T14:00:00Z")));
    terms(&bench);
    state_hours(&bench, "16:30", "10:15");
    let sent = terms(&bench);
    assert_eq!(sent.iter().map(|terms| terms.check_in).collect::<Vec<_>>(), [time("16:30")]);
    let after = confirmed(&bench, &user("ann"), nights("2026-12-24", 1));
    assert_eq!(after.quote.policy.free_until, Some(at("2026-12-23T15:30:00Z")));
    assert_eq!(read(&bench, &user("ann"), before.id).unwrap().quote.policy, before.quote.policy);

    // At 16:00 at the hotel, one of them is free to cancel, and the other is not.
    bench.set_now(at("2026-12-23T15:00:00Z"));
    assert!(cancel(&bench, &user("ann"), before.id).unwrap().penalty > 0);
    assert_eq!(cancel(&bench, &user("ann"), after.id).unwrap().penalty, 0);
}

#[test]
fn the_front_desk_works_by_the_hotel_s_hours() {
    let bench = open();
    let [guest, absent] = [0, 1].map(|_| confirmed(&bench, &user("ann"), nights("2026-12-24", 1)));
    state_hours(&bench, "16:30", "10:15");
    let desk = staff(hotel().id);
    let local = |day: &str, at: &str| LocalTime { date: date(day), time: time(at) };
    bench.set_now(at("2026-12-24T15:29:59Z"));
    let early = Refusal::OutsideHours { from: local("2026-12-24", "16:30"), until: None };
    assert_eq!(early.to_string(), "this is possible from 2026-12-24 16:30 on, the hotel's local time");
    assert_eq!(bench.call(&desk, NoShow { reservation: absent.id }), Err(early));
    bench.set_now(at("2026-12-24T15:30:00Z"));
    bench.call(&desk, NoShow { reservation: absent.id }).unwrap();
    bench.set_now(at("2026-12-25T09:15:00Z"));
    let (from, until) = (local("2026-12-24", "00:00"), Some(local("2026-12-25", "10:15")));
    let late = bench.call(&desk, CheckIn { reservation: guest.id });
    assert_eq!(late, Err(Refusal::OutsideHours { from, until }));
}

#[test]
fn a_stay_keeps_the_meals_with_which_it_was_offered() {
    let bench = open();
    let plan = hotel().room_types[0].rate_plans[0].id;
    let ann = user("ann");
    let meals = |reservation| bench.call(&ann, GetMealPlan { reservation }).unwrap();
    let unstated = confirmed(&bench, &ann, nights("2026-12-24", 1));
    bench.advance_secs(60);
    terms(&bench);
    state_meals(&bench, plan, MealPlan::Breakfast);
    assert_eq!(terms(&bench)[0].meal_plans, [(plan, MealPlan::Breakfast)]);
    // The same again changes nothing.
    state_meals(&bench, plan, MealPlan::Breakfast);
    assert_eq!(terms(&bench), []);
    bench.advance_secs(60);
    let offered = quote(&bench, nights("2026-12-26", 1), 1);
    bench.advance_secs(60);
    state_meals(&bench, plan, MealPlan::RoomOnly);
    // The offer is still valid, on its original terms.
    let held = hold(&bench, &ann, offered).unwrap();
    bench.advance_secs(60);
    let later = confirmed(&bench, &ann, nights("2026-12-28", 1));
    assert_eq!(
        [unstated.id, held.id, later.id].map(meals),
        [None, Some(MealPlan::Breakfast), Some(MealPlan::RoomOnly)]
    );
    let stated = bench.call(&Principal::anonymous(), GetMealPlans { hotel: hotel().id }).unwrap();
    assert_eq!(stated, [(plan, MealPlan::RoomOnly)]);
    assert_eq!(
        bench.call(&user("bob"), GetMealPlan { reservation: held.id }),
        Err(Refusal::NoSuchReservation)
    );
    let foreign = SetMealPlans { hotels: vec![(hotel_in("other", "Asia/Tokyo").id, Vec::new())] };
    assert_eq!(bench.call(&staff(hotel().id), foreign), Err(Refusal::NotYourHotel));
    assert_eq!(bench.violations(), [] as [String; 0]);
}
