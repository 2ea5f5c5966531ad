//! The hotel's own hours and meal plans: where deadlines are counted from, and the terms that a stay keeps when the hotel changes
//! them.

use crate::common::*;
use contracts::reservations::{CheckIn, LocalTime, NoShow, Refusal};
use contracts::search::{Command, Search};
use domain::{Hotel, MealPlan, TimeOfDay};

fn time(text: &str) -> TimeOfDay {
    text.parse().unwrap()
}

fn state_hours(bench: &ReservationBench, check_in: &str, check_out: &str) {
    change_hotel(bench, |hotel| {
        (hotel.times.check_in, hotel.times.check_out) = (time(check_in), time(check_out));
    })
    .unwrap();
}

/// The versions of the hotel that were sent to search since the last call.
fn terms(bench: &ReservationBench) -> Vec<Hotel> {
    let hotel = |command| if let Command::UpdateHotel(update) = command { Some(update.hotel) } else { None };
    bench.sent::<Search>().into_iter().filter_map(hotel).collect()
}

#[test]
fn deadlines_are_counted_from_the_hours_that_the_hotel_stated_when_it_sold_the_stay() {
    let bench = open();
    let before = confirmed(&bench, &user("ann"), nights("2026-12-24", 1));
    assert_eq!(before.policy().free_until, Some(at("2026-12-23T14:00:00Z")));
    terms(&bench);
    state_hours(&bench, "16:30", "10:15");
    let sent = terms(&bench);
    assert_eq!(sent.iter().map(|hotel| hotel.times.check_in).collect::<Vec<_>>(), [time("16:30")]);
    let after = confirmed(&bench, &user("ann"), nights("2026-12-24", 1));
    assert_eq!(after.policy().free_until, Some(at("2026-12-23T15:30:00Z")));
    assert_eq!(read(&bench, &user("ann"), before.id).unwrap().policy(), before.policy());

    // At 16:00 at the hotel, one of them is free to cancel, and the other is not.
    bench.set_now(at("2026-12-23T15:00:00Z"));
    assert!(cancel(&bench, &user("ann"), before.id).unwrap().penalty() > 0);
    assert_eq!(cancel(&bench, &user("ann"), after.id).unwrap().penalty(), 0);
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
    assert_eq!(bench.call(&desk, NoShow::all(absent.id)), Err(early));
    bench.set_now(at("2026-12-24T15:30:00Z"));
    bench.call(&desk, NoShow::all(absent.id)).unwrap();
    bench.set_now(at("2026-12-25T09:15:00Z"));
    let (from, until) = (local("2026-12-24", "00:00"), Some(local("2026-12-25", "10:15")));
    let late = bench.call(&desk, CheckIn::all(guest.id));
    assert_eq!(late, Err(Refusal::OutsideHours { from, until }));
}

#[test]
fn a_stay_keeps_the_meals_with_which_it_was_offered() {
    let bench = open();
    let ann = user("ann");
    let state_meals = |meals| {
        change_hotel(&bench, |hotel| hotel.room_types[0].rate_plans[0].meal_plan = Some(meals)).unwrap()
    };
    let unstated = confirmed(&bench, &ann, nights("2026-12-24", 1));
    terms(&bench);
    state_meals(MealPlan::Breakfast);
    assert_eq!(terms(&bench)[0].room_types[0].rate_plans[0].meal_plan, Some(MealPlan::Breakfast));
    // The same again changes nothing.
    state_meals(MealPlan::Breakfast);
    assert_eq!(terms(&bench), []);
    let offered = quote(&bench, nights("2026-12-26", 1), 1);
    // The offer stays valid, on its original terms, however often the rate plan changes.
    for _ in 0..30 {
        state_meals(MealPlan::HalfBoard);
        state_meals(MealPlan::RoomOnly);
    }
    let held = hold(&bench, &ann, offered).unwrap();
    let later = confirmed(&bench, &ann, nights("2026-12-28", 1));
    let meals =
        [unstated.id, held.id, later.id].map(|id| read(&bench, &ann, id).unwrap().lead_stay().meal_plan);
    assert_eq!(meals, [None, Some(MealPlan::Breakfast), Some(MealPlan::RoomOnly)]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}
