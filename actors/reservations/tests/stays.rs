//! A reservation has one stay for each room, and each stay has its own nights and prices.

use contracts::reservations::{CheckIn, GetOffers, Refusal, Reservation};
use domain::{Hotel, Percent, TaxRule};
use proptest::prelude::*;

use crate::change_stay::{change, change_to, check, offer};
use crate::common::*;

const DAY: &str = "2026-12-24";

/// The number of each stay, its first night counted from [`DAY`], and the prices of its nights.
fn prices(found: &Reservation) -> Vec<(u16, i32, Vec<i64>)> {
    let prices = |stay: &contracts::reservations::Stay| {
        (stay.number, stay.check_in().0 - date(DAY).0, stay.nights.iter().map(|night| night.price).collect())
    };
    found.stays.iter().map(prices).collect()
}

fn set_price(bench: &ReservationBench, amount: i64) {
    change_hotel(bench, |hotel| hotel.room_types[0].rate_plans[0].amount = amount).unwrap();
}

fn in_house(bench: &ReservationBench, length: i32, rooms: u32) -> Reservation {
    let held = hold(bench, &user("ann"), quote(bench, nights(DAY, length), rooms)).unwrap();
    pay(bench, &held, 1);
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&staff(hotel().id), CheckIn::all(held.id)).unwrap()
}

#[test]
fn a_party_is_spread_over_its_rooms() {
    let (bench, ann) = (open(), user("ann"));
    let request =
        GetOffers { children: Some(vec![9, 4]), ..GetOffers::new(hotel().id, nights(DAY, 2), 4, 2) };
    let quote = bench.call(&ann, request).unwrap().offers.remove(0).quote;
    let held = hold(&bench, &ann, quote).unwrap();
    let parties: Vec<_> = held.stays.iter().map(|stay| (stay.adults, stay.children.clone())).collect();
    assert_eq!(parties, [(1, vec![9]), (1, vec![4])]);
    assert_eq!(prices(&held), [(1, 0, vec![10_000; 2]), (2, 0, vec![10_000; 2])]);
}

#[test]
fn adding_a_room_and_giving_one_up_does_not_lower_the_price_of_the_first() {
    let (bench, desk) = (open(), staff(hotel().id));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 2));
    set_price(&bench, 6_000);
    let two = change(&bench, &desk, &paid, nights(DAY, 2), 2).unwrap().reservation;
    assert_eq!(prices(&two), [(1, 0, vec![10_000; 2]), (2, 0, vec![6_000; 2])]);
    let one = change(&bench, &desk, &paid, nights(DAY, 2), 1).unwrap().reservation;
    assert_eq!((prices(&one), one.total()), (prices(&paid), paid.total()));
    let again = change(&bench, &desk, &paid, nights(DAY, 2), 2).unwrap().reservation;
    assert_eq!(again.stays[1].number, 3, "the folio has lines of the room that was given up");
    check(&bench);
}

#[test]
fn a_room_that_is_given_up_during_the_stay_keeps_its_nights() {
    let (bench, desk) = (open(), staff(hotel().id));
    let stays = in_house(&bench, 4, 2);
    bench.set_now(at("2026-12-25T09:00:00Z"));
    let one = change(&bench, &desk, &stays, nights(DAY, 4), 1).unwrap().reservation;
    assert_eq!(prices(&one), [(1, 0, vec![10_000; 4]), (2, 0, vec![10_000])]);
    assert_eq!((one.rooms(), one.other_rooms_on(date(DAY))), (1, Some((2, "Double"))));
    check(&bench);

    bench.set_now(at("2026-12-27T09:00:00Z"));
    set_price(&bench, 12_000);
    let two = change(&bench, &desk, &stays, nights(DAY, 4), 2).unwrap().reservation;
    assert_eq!(prices(&two), [(1, 0, vec![10_000; 4]), (2, 0, vec![10_000]), (3, 3, vec![12_000])]);
    check(&bench);
}

#[test]
fn an_offer_for_a_change_expires_with_the_hotels_day() {
    let (bench, desk) = (open(), staff(hotel().id));
    let stays = in_house(&bench, 3, 2);
    // The day ends at 05:00 local time.
    bench.set_now(at("2026-12-25T03:50:00Z"));
    let one_room = offer(&bench, &desk, &stays, nights(DAY, 3), 1, 0).unwrap();
    bench.set_now(at("2026-12-25T04:10:00Z"));
    assert_eq!(change_to(&bench, &desk, &stays, one_room, None).unwrap_err(), Refusal::OfferExpired);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    /// Each step is a day later, with another price, and perhaps another tax rate.
    #[test]
    fn changes_in_the_house_leave_past_nights_and_their_lines_alone(
        steps in proptest::collection::vec((1_001..30_000_i64, proptest::option::of(1..2_500_u16), 0..4_i32, 1..3_u32), 1..5),
    ) {
        let service = |rate| TaxRule::new("Service", Percent::from_basis_points(rate), false);
        let bench = open_with(Hotel { taxes: vec![service(997)], ..hotel() });
        let (desk, mut found) = (staff(hotel().id), in_house(&bench, 2, 2));
        for (day, (price, rate, nights_left, rooms)) in (1..).zip(steps) {
            bench.set_now(at("2026-12-24T09:00:00Z").plus_secs(i64::from(day) * 24 * 3600));
            set_price(&bench, price);
            if let Some(rate) = rate {
                change_hotel(&bench, |hotel| hotel.taxes = vec![service(rate)]).unwrap();
            }
            let changed = match change(&bench, &desk, &found, nights(DAY, day + nights_left), rooms) {
                Err(Refusal::NothingChanges) => continue,
                changed => changed.unwrap().reservation,
            };
            let until = date(DAY).plus_days(day).min(found.dates().check_out());
            let past = |found: &Reservation| {
                let lines = found.folio.lines.iter().filter(|line| line.item.is_of_night() && line.date < until);
                (found.nights().filter(|night| night.date < until).copied().collect::<Vec<_>>(), lines.cloned().collect::<Vec<_>>())
            };
            prop_assert_eq!(past(&changed), past(&found));
            check(&bench);
            found = changed;
        }
    }
}
