//! Hotel terms: the time from which free cancellation is counted, and the meals of offers.

use crate::common::*;
use contracts::search::UpdateHotel;
use domain::{Hotel, MealPlan};
use group::testing::Bench;
use protocol::Timestamp;
use search::Search;

fn state(bench: &Bench<Search>, hotel: &Hotel, check_in: &str, meals: MealPlan, millis: i64) {
    let mut hotel = hotel.clone();
    hotel.times.check_in = check_in.parse().unwrap();
    hotel.room_types[0].rate_plans[0].meal_plan = Some(meals);
    apply(bench, UpdateHotel { hotel, at: at(millis) });
}

/// When free cancellation ends, in hours before midnight in Berlin after the check-in date, by hotel.
fn deadlines(bench: &Bench<Search>) -> Vec<(String, i64)> {
    let midnight = Timestamp(i64::from(day(11).0) * 86_400_000 - 3_600_000);
    let hotels = found(bench, &sought(Some(stay(10, 12)))).hotels.into_iter();
    let minutes = |until: Timestamp| (midnight.seconds() - until.seconds()) / 60;
    let mut found: Vec<_> = hotels
        .map(|hotel| (hotel.name.to_string(), minutes(hotel.offer.unwrap().free_cancellation_until.unwrap())))
        .collect();
    found.sort();
    found
}

#[test]
fn free_cancellation_is_counted_from_the_hotel_s_check_in_time() {
    let bench = bench();
    let [usual, late] = ["a", "b"].map(plain);
    state(&bench, &late, "16:30", MealPlan::HalfBoard, 5);
    add(&bench, &usual);
    let hours = |check_in: i64| 24 * 60 + 24 * 60 - check_in;
    let expected = |late| [("Hotel a".to_owned(), hours(15 * 60)), ("Hotel b".to_owned(), hours(late))];
    assert_eq!(deadlines(&bench), expected(16 * 60 + 30));
    // Older ones are ignored, and later ones replace them.
    state(&bench, &late, "12:00", MealPlan::RoomOnly, 4);
    assert_eq!(deadlines(&bench), expected(16 * 60 + 30));
    state(&bench, &late, "14:00", MealPlan::Breakfast, 6);
    assert_eq!(deadlines(&bench), expected(14 * 60));
    assert_valid(&bench);
}

#[test]
fn offers_have_the_meals_that_the_hotel_states() {
    let bench = bench();
    let [silent, stated] = ["a", "b"].map(plain);
    for hotel in [&silent, &stated] {
        add(&bench, hotel);
    }
    state(&bench, &stated, "15:00", MealPlan::HalfBoard, 1);
    let hotels = found(&bench, &sought(Some(stay(10, 12)))).hotels;
    let meals = |id| hotels.iter().find(|hotel| hotel.id == id).unwrap().offer.as_ref().unwrap().meal_plan;
    assert_eq!([silent.id, stated.id].map(meals), [None, Some(MealPlan::HalfBoard)]);
    let page =
        ask(&bench, contracts::search::ListHotels { search: sought(Some(stay(10, 12))), count: false })
            .unwrap();
    assert_eq!(page.json.matches(r#""meal_plan":"half_board""#).count(), 1, "{}", page.json);
}
