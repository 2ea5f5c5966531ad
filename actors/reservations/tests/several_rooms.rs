//! Different rooms in one booking, and changes and cancellations of one room.

use contracts::payments::RefundReason;
use contracts::reservations::{
    CancelRoom, ChangedReservation, CheckIn, ExtraChoice, FolioItem, GetOffers, InvalidField, Quote, Refusal,
    Reservation, RoomChoice, Status, UpdateReservation,
};
use domain::{Extra, ExtraId, ExtraUnit, Hotel, StayDates, TaxDue, TouristTax};
use protocol::Principal;

use crate::change_stay::{change_to, check, pay_change};
use crate::common::*;

const DAY: &str = "2026-12-24";
const DOUBLE: usize = 0;
const SINGLE: usize = 1;
const FLEXIBLE: usize = 0;
const SAVER: usize = 1;

pub fn room(room_type: usize, plan: usize, stay: StayDates, guests: u32) -> RoomChoice {
    let room_type = &hotel().room_types[room_type];
    RoomChoice {
        room_type: room_type.id,
        rate_plan: room_type.rate_plans[plan].id,
        stay,
        rooms: 1,
        guests,
        children: Vec::new(),
    }
}

pub fn chosen(bench: &ReservationBench, chosen_rooms: Vec<RoomChoice>) -> Result<Option<Quote>, Refusal> {
    let request = GetOffers { chosen_rooms, ..GetOffers::new(hotel().id, nights(DAY, 1), 1, 1) };
    Ok(bench.call(&Principal::anonymous(), request)?.offers.pop().map(|offer| offer.quote))
}

fn book(bench: &ReservationBench, quote: Quote) -> Reservation {
    let held = hold(bench, &user("ann"), quote).unwrap();
    pay(bench, &held, 1);
    read(bench, &user("ann"), held.id).unwrap()
}

/// A flexible double for 210.00 and a single on the saver rate for 132.30.
fn double_and_single(bench: &ReservationBench) -> Reservation {
    let rooms = vec![room(DOUBLE, FLEXIBLE, nights(DAY, 2), 2), room(SINGLE, SAVER, nights(DAY, 2), 1)];
    book(bench, chosen(bench, rooms).unwrap().unwrap())
}

pub fn cancel_room(
    bench: &ReservationBench,
    caller: &Principal,
    of: &Reservation,
    stay: u16,
) -> Result<ChangedReservation, Refusal> {
    let cancel =
        CancelRoom { reservation: of.id, expect: None, stay, penalty: None, refunds_at_day_end: false };
    let done = call_previewed(bench, caller, cancel)?;
    check(bench);
    Ok(done)
}

pub fn for_change(
    bench: &ReservationBench,
    caller: &Principal,
    of: &Reservation,
    request: GetOffers,
) -> Result<Vec<Quote>, Refusal> {
    let offers = bench.call(caller, GetOffers { change_of: Some(of.id), ..request })?.offers;
    Ok(offers.into_iter().map(|offer| offer.quote).collect())
}

pub fn one_room(stay: u16, dates: StayDates, guests: u32) -> GetOffers {
    GetOffers { changed_room: Some(stay), ..GetOffers::new(hotel().id, dates, guests, 1) }
}

/// The doubles and singles that are taken.
fn taken_on(bench: &ReservationBench, day: &str) -> [u32; 2] {
    [DOUBLE, SINGLE].map(|index| taken(bench, hotel().room_types[index].id, date(day)))
}

#[test]
fn three_adults_are_offered_a_double_and_a_single() {
    let bench = open();
    let found = offers(&bench, nights(DAY, 2), 3, 2).unwrap();
    let summary: Vec<_> = found.iter().map(|offer| (offer.quote.rooms_text(), offer.quote.total)).collect();
    let expected = [("2 × Double", 42_000), ("2 × Double", 37_800), ("Double, Single", 18_900 + 13_230)];
    assert_eq!(summary, expected.map(|(rooms, total)| (rooms.to_owned(), total)));
    let booked = book(&bench, found[2].quote.clone());
    assert_eq!((booked.status(), booked.rooms(), booked.guests()), (Status::Confirmed, 2, 3));
    assert_eq!((booked.totals().charges, booked.totals().balance), (32_130, 0));
    assert_eq!(taken_on(&bench, DAY), [1, 1]);
    check(&bench);
    assert_eq!(offers(&open(), nights(DAY, 2), 4, 2).unwrap().len(), 2, "equal rooms are not offered twice");
}

#[test]
fn rooms_are_held_all_or_none() {
    let bench = open();
    let [double, single] =
        [room(DOUBLE, FLEXIBLE, nights(DAY, 2), 2), room(SINGLE, FLEXIBLE, nights("2026-12-25", 2), 1)];
    let [one, other] = [&double, &single].map(|room| chosen(&bench, vec![room.clone()]).unwrap().unwrap());
    let sold_out = Err(Refusal::SoldOut { night: date("2026-12-25") });
    let twice = Quote::combine(vec![one.clone(), other.clone(), other.clone()]).unwrap();
    assert_eq!(hold(&bench, &user("ann"), twice), sold_out, "there is one single");
    assert_eq!(chosen(&bench, vec![single.clone(), single.clone()]), Ok(None));
    assert_eq!(taken_on(&bench, "2026-12-25"), [0, 0]);
    let both = Quote::combine(vec![one.clone(), other.clone()]).unwrap();
    assert_eq!((both.total, both.stay), (one.total + other.total, nights(DAY, 3)));
    let forged = Quote {
        total: both.total - 1,
        nightly: [vec![9_999], both.nightly[1..].to_vec()].concat(),
        ..both.clone()
    };
    assert_eq!(hold(&bench, &user("ann"), forged), Err(Refusal::Invalid(InvalidField::OfferPrices)));
    hold(&bench, &user("ann"), both).unwrap();
    assert_eq!([DAY, "2026-12-25", "2026-12-26"].map(|day| taken_on(&bench, day)), [[1, 0], [1, 1], [0, 1]]);
    bench.advance_secs(3600);
    assert_eq!(taken_on(&bench, "2026-12-25"), [0, 0]);
    let later = RoomChoice { stay: nights("2026-12-27", 1), ..single };
    let apart = book(&bench, chosen(&bench, vec![double.clone(), later.clone()]).unwrap().unwrap());
    assert_eq!((apart.dates().length(), apart.nights().count()), (4, 3));
    let later = RoomChoice { stay: nights("2027-03-01", 1), ..later };
    assert_eq!(chosen(&bench, vec![double, later]), Err(Refusal::Invalid(InvalidField::RoomsApart)));
    check(&bench);
}

#[test]
fn a_teenager_can_have_a_room_but_not_a_booking() {
    let bench = open();
    let teenager = RoomChoice { children: vec![15], ..room(SINGLE, FLEXIBLE, nights(DAY, 2), 1) };
    assert!(matches!(chosen(&bench, vec![teenager.clone()]), Err(Refusal::Invalid(InvalidField::Party(_)))));
    let booked = book(
        &bench,
        chosen(&bench, vec![room(DOUBLE, FLEXIBLE, nights(DAY, 2), 2), teenager]).unwrap().unwrap(),
    );
    assert_eq!((booked.stays[1].adults, &booked.stays[1].children[..]), (0, &[15][..]));
    assert!(matches!(
        cancel_room(&bench, &user("ann"), &booked, 1),
        Err(Refusal::Invalid(InvalidField::Party(_)))
    ));
}

#[test]
pub fn one_room_is_cancelled_on_its_own_terms() {
    let (bench, ann) = (open(), user("ann"));
    let booked = double_and_single(&bench);
    assert_eq!(booked.penalty_at(bench.now()), 13_230);
    let steps: Vec<_> = booked.as_quote().fee_steps().iter().map(|step| (step.after, step.amount)).collect();
    assert_eq!(steps, [(None, 13_230), (Some(at("2026-12-23T14:00:00Z")), 13_230 + 16_800)]);
    let ChangedReservation { reservation, change } = cancel_room(&bench, &ann, &booked, 1).unwrap();
    assert_eq!((change.penalty, change.refund), (0, 21_000));
    assert_eq!(refunds_ordered(&bench), [(1, 21_000, RefundReason::Changed)]);
    assert_eq!((reservation.stays[0].number, reservation.cancelled_stays[0].number), (2, 1));
    assert_eq!((reservation.booked_total(), taken_on(&bench, DAY)), (13_230, [0, 1]));
    assert_eq!(cancel_room(&bench, &ann, &booked, 1).unwrap().reservation, reservation, "a retry");
    assert_eq!(cancel_room(&bench, &ann, &booked, 2), Err(Refusal::Invalid(InvalidField::OnlyRoom)));
    assert_eq!(cancel_room(&bench, &ann, &booked, 3), Err(Refusal::NoSuchStay));
    assert_eq!(cancel_room(&bench, &user("bob"), &booked, 2), Err(Refusal::NoSuchReservation));

    let bench = open();
    let booked = double_and_single(&bench);
    let ChangedReservation { reservation, change } = cancel_room(&bench, &ann, &booked, 2).unwrap();
    assert_eq!((change.penalty, change.refund), (13_230, 0));
    assert_eq!(reservation.refund_at(bench.now()).amount, 21_000, "the double is still free to cancel");
}

#[test]
fn one_of_equal_rooms_takes_its_own_guests_taxes_and_extras_with_it() {
    let tax = TouristTax {
        id: String::new(),
        name: "Spa tax".into(),
        amount: 300,
        exempt_below_age: Some(16),
        nights_max: None,
        due: TaxDue::Online,
        valid_from: None,
        valid_until: None,
    };
    let id = ExtraId::of_name(hotel().id, "Breakfast");
    let breakfast = Extra {
        id,
        name: "Breakfast".into(),
        amount: 1_000,
        per: ExtraUnit::PersonNight,
        quantity_max: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
        tax: None,
    };
    let bench = open_with(Hotel { tourist_taxes: vec![tax], extras: vec![breakfast], ..hotel() });
    let extras = Some(vec![ExtraChoice { extra: id, quantity: None }]);
    let request =
        GetOffers { children: Some(vec![9]), extras, ..GetOffers::new(hotel().id, nights(DAY, 2), 4, 2) };
    let booked = book(&bench, bench.call(&user("ann"), request).unwrap().offers.remove(0).quote);
    assert_eq!(booked.booked_total(), 42_000 + 3 * 600 + 4 * 2_000);
    let guest_names = vec![(1, Some("Ann".to_owned())), (2, Some("Bob".to_owned()))];
    bench.call(&user("ann"), UpdateReservation { guest_names, ..UpdateReservation::new(booked.id) }).unwrap();
    // Two adults. An adult and the child stay.
    let ChangedReservation { reservation, change } = cancel_room(&bench, &user("ann"), &booked, 1).unwrap();
    assert_eq!(change.refund, 21_000 + 2 * 600 + 2 * 2_000);
    assert_eq!(
        (reservation.stays[0].guest_name.as_deref(), &reservation.stays[0].children[..]),
        (Some("Bob"), &[9][..])
    );
    assert_eq!(reservation.booked_total(), 21_000 + 600 + 2 * 2_000);
}

#[test]
pub fn one_room_changes_and_the_other_keeps_its_lines_and_price() {
    let (bench, ann) = (open(), user("ann"));
    let booked = double_and_single(&bench);
    change_hotel(&bench, |hotel| hotel.room_types[SINGLE].rate_plans[SAVER].amount = 50_000).unwrap();
    let longer = for_change(&bench, &ann, &booked, one_room(1, nights(DAY, 3), 2)).unwrap().remove(0);
    let change = change_to(&bench, &ann, &booked, longer, None).unwrap().change;
    assert_eq!((change.payable, change.penalty), (10_500, 0));
    pay_change(&bench, booked.id, &change, 2);
    let changed = read(&bench, &ann, booked.id).unwrap();
    assert_eq!((changed.dates(), changed.rooms(), &changed.stays[1]), (nights(DAY, 3), 2, &booked.stays[1]));
    assert!(changed.folio.lines.iter().all(|line| line.reverses.is_none()));
    assert_eq!(taken_on(&bench, "2026-12-26"), [1, 0]);
    let offered = for_change(&bench, &ann, &changed, one_room(1, nights(DAY, 2), 1)).unwrap();
    assert!(
        offered.iter().all(|quote| quote.room_type == hotel().room_types[DOUBLE].id),
        "the other room has the only single"
    );
    let moved =
        for_change(&bench, &ann, &changed, one_room(2, nights("2026-12-25", 2), 1)).unwrap().remove(0);
    assert_eq!(change_to(&bench, &ann, &changed, moved, None), Err(Refusal::DatesAreFixed));
    // An offer must not bring back a room that was cancelled since.
    cancel_room(&bench, &ann, &booked, 2).unwrap();
    assert_eq!(change_to(&bench, &ann, &changed, offered[0].clone(), None), Err(Refusal::OfferExpired));
    check(&bench);
}

#[test]
fn all_rooms_move_together() {
    let (bench, ann) = (open(), user("ann"));
    let rooms = vec![room(DOUBLE, FLEXIBLE, nights(DAY, 2), 2), room(SINGLE, FLEXIBLE, nights(DAY, 2), 1)];
    let booked = book(&bench, chosen(&bench, rooms).unwrap().unwrap());
    let request = |guests| GetOffers::new(hotel().id, nights("2027-02-01", 1), guests, 2);
    let choose_room = Refusal::Invalid(InvalidField::ChooseRoom);
    assert_eq!(for_change(&bench, &ann, &booked, request(4)), Err(choose_room.clone()));
    assert_eq!(change_to(&bench, &ann, &booked, quote(&bench, nights(DAY, 1), 1), None), Err(choose_room));
    let [moved] = <[Quote; 1]>::try_from(for_change(&bench, &ann, &booked, request(3)).unwrap()).unwrap();
    let ChangedReservation { reservation, change } = change_to(&bench, &ann, &booked, moved, None).unwrap();
    assert_eq!((change.refund, reservation.as_quote().rooms_text()), (17_850, "Double, Single".to_owned()));
    assert_eq!([DAY, "2027-02-01"].map(|day| taken_on(&bench, day)), [[0, 0], [1, 1]]);
    check(&bench);
}

#[test]
fn staff_changes_one_of_equal_rooms_during_the_stay() {
    let (bench, desk) = (open(), staff(hotel().id));
    let booked = book(&bench, quote(&bench, nights(DAY, 3), 2));
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&desk, CheckIn::all(booked.id)).unwrap();
    bench.set_now(at("2026-12-25T10:00:00Z"));
    assert_eq!(
        cancel_room(&bench, &desk, &booked, 1),
        Err(Refusal::WrongStatus { status: Status::CheckedIn })
    );
    let single = for_change(&bench, &desk, &booked, one_room(1, nights(DAY, 3), 1)).unwrap().remove(2);
    let ChangedReservation { reservation, change } = change_to(&bench, &desk, &booked, single, None).unwrap();
    assert_eq!(change.refund, 2 * 3_150);
    assert_eq!([DAY, "2026-12-25"].map(|day| taken_on(&bench, day)), [[2, 0], [1, 1]]);
    let first_night =
        |of: &Reservation| of.folio.taxes_on(|night| night == date(DAY), FolioItem::is_of_night);
    assert_eq!(first_night(&reservation), first_night(&booked));
    check(&bench);
}

#[test]
fn an_extra_for_each_person_follows_the_dates_of_their_rooms() {
    let mut hotel = hotel();
    let breakfast = Extra {
        id: ExtraId::of_name(hotel.id, "Breakfast"),
        name: "Breakfast".into(),
        amount: 1_000,
        per: ExtraUnit::PersonNight,
        quantity_max: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
        tax: None,
    };
    hotel.extras = vec![breakfast.clone()];
    let bench = open_with(hotel.clone());
    let rooms = vec![room(DOUBLE, FLEXIBLE, nights(DAY, 1), 2), room(SINGLE, FLEXIBLE, nights(DAY, 7), 1)];
    let mut quote = chosen(&bench, rooms).unwrap().unwrap();
    quote.choose_extras(&hotel.extras, &[ExtraChoice { extra: breakfast.id, quantity: None }]).unwrap();
    assert_eq!(quote.extras_total(), 9 * 1_000);
    // A change finds it booked for everybody.
    assert_eq!(quote.current_extras(), [(&breakfast, 3)]);
    book(&bench, quote);
    assert_eq!(bench.violations(), [] as [String; 0]);
}
