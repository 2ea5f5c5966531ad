//! Erasure of a guest's data.

use contracts::payments::{Command, HotelMethod, Payments};
use contracts::privacy::{AddressHash, ERASED_NAME, Retention};
use contracts::reservations::{
    AddNote, BookForGuest, CheckOut, DeskAction, EraseGuest, EraseGuestRecord, ErasureCause, ErasureObstacle,
    FindGuestRecords, FindGuestReservations, GetGuest, GuestReservation, ListPastRetention, MergeGuests,
    NewLine, Payer, PaymentSucceeded, PostLine, RecordPart, Refusal, ReverseLine, ReviewStay, Undo,
    UpdateReservation,
};
use contracts::search::ReviewText;
use domain::{GuestId, Money, PaymentId, Percent};
use protocol::{Personal, Principal};

use crate::common::*;
use crate::guest_records::{book, create, night, request};
use crate::rooms::clerk;

pub fn reservations_of(
    bench: &ReservationBench,
    email: Option<&str>,
    guest: Option<GuestId>,
) -> Vec<GuestReservation> {
    let (slot, address) = (hotel().id.slot(), email.map(AddressHash::of));
    let request = FindGuestReservations { slot, address, account: None, guest, after: None };
    bench.call(&Principal::service("users"), request).unwrap().items
}

/// Erases all that an address or a record leads to. Returns the parts of the records.
pub fn erase_person(
    bench: &ReservationBench,
    email: Option<&str>,
    guest: Option<GuestId>,
) -> Vec<RecordPart> {
    let (users, hotel, address) = (Principal::service("users"), hotel().id, email.map(AddressHash::of));
    let records =
        bench.call(&users, FindGuestRecords { slot: hotel.slot(), address, account: None, guest }).unwrap();
    let reservations = reservations_of(bench, email, guest);
    let enquiries =
        address.map(|address| contracts::reservations::FindEnquiries { slot: hotel.slot(), address });
    for found in enquiries.into_iter().flat_map(|request| bench.call(&users, request).unwrap()) {
        bench.call(&users, contracts::reservations::EraseEnquiry { hotel, enquiry: found.id }).unwrap();
    }
    // The outbox can deliver them in any order. The server sends the reservations first.
    for found in &records {
        bench.call(&users, EraseGuestRecord { hotel, guest: found.record.id, cause: found.cause }).unwrap();
    }
    for found in reservations {
        bench.call(&users, EraseGuest { reservation: found.reservation.id, cause: found.cause }).unwrap();
    }
    assert_eq!(bench.violations(), [] as [String; 0]);
    records.into_iter().map(|found| found.part).collect()
}

/// Returns the numbers of reservations and records.
pub fn apply_retention(bench: &ReservationBench, retention: Retention) -> (usize, usize) {
    let (users, cause) = (Principal::service("users"), ErasureCause::Retention(retention));
    let past =
        bench.call(&users, ListPastRetention { slot: hotel().id.slot(), retention, after: None }).unwrap();
    for &reservation in &past.reservations {
        bench.call(&users, EraseGuest { reservation, cause }).unwrap();
    }
    for &(hotel, guest) in &past.guests {
        bench.call(&users, EraseGuestRecord { hotel, guest, cause }).unwrap();
    }
    assert_eq!(bench.violations(), [] as [String; 0]);
    (past.reservations.len(), past.guests.len())
}

fn exists(bench: &ReservationBench, guest: GuestId) -> bool {
    bench.call(&clerk(), GetGuest { hotel: hotel().id, guest }).is_ok()
}

#[test]
fn the_guest_of_a_room_is_erased_alone_also_by_a_merged_id() {
    let bench = open();
    let booking = BookForGuest {
        quote: quote(&bench, night(1), 2),
        guest_names: vec![Some("Bob".into()), Some("Carl".into())],
        ..request(&bench, 1, ["Ann", "ann@example.org", ""])
    };
    let booked = bench.call(&clerk(), booking).unwrap();
    for (stay, description) in [(1, "Roses for Bob"), (2, "Tulips for Carl")] {
        let line = NewLine::Charge { description: description.into(), amount: 900, tax: Percent::default() };
        bench.call(&clerk(), PostLine { stay: Some(stay), ..PostLine::new(booked.id, line) }).unwrap();
    }
    let (bob, duplicate) = (booked.stays[0].guest_id.unwrap(), create(&bench, "Bobby", "").id);
    bench.call(&clerk(), MergeGuests { hotel: booked.hotel, guest: bob, duplicate, expect: None }).unwrap();
    let found = reservations_of(&bench, None, Some(duplicate)).remove(0);
    assert_eq!(
        (found.rooms, found.obstacle),
        (vec![1], Some(ErasureObstacle::Stay { check_out: date("2026-12-02") }))
    );

    bench.set_now(at("2026-12-10T12:00:00Z"));
    assert_eq!(erase_person(&bench, None, Some(duplicate)), [RecordPart::Whole]);
    let texts = read(&bench, &clerk(), booked.id).unwrap().texts();
    assert_eq!(texts, ["Ann", "ann@example.org", "Carl", "Incidental", "Tulips for Carl"]);
    assert!(!exists(&bench, bob) && exists(&bench, booked.booker.guest_id.unwrap()));
    let is_of_room = |sent: &Command| matches!(sent, Command::ErasePayer(erase) if erase.stay == Some(1));
    assert!(bench.sent::<Payments>().iter().any(is_of_room));
}

#[test]
fn the_guest_of_a_room_is_not_erased_while_the_hotel_owes_them_money() {
    let bench = open();
    let booking = BookForGuest {
        quote: quote(&bench, night(1), 2),
        guest_names: vec![Some("Bob".into()), Some("Carl".into())],
        ..request(&bench, 1, ["Ann", "ann@example.org", ""])
    };
    let booked = bench.call(&clerk(), booking).unwrap();
    let (reservation, payer) = (booked.id, Some(Payer::Guest(1)));
    let roses = NewLine::Charge { description: "Roses".into(), amount: 900, tax: Percent::default() };
    let post = PostLine { stay: Some(1), payer, ..PostLine::new(reservation, roses) };
    let line = bench.call(&clerk(), post).unwrap().number;
    let (payment, amount, method) = (PaymentId(1), Money::new(900, booked.currency), Some(HotelMethod::Cash));
    let paid = PaymentSucceeded {
        reservation,
        payment,
        amount,
        method,
        by: None,
        invoice: None,
        payer,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
    bench.call(&clerk(), ReverseLine { reservation, line, reason: None, expect: None }).unwrap();
    bench.set_now(at("2026-12-10T12:00:00Z"));
    let obstacle =
        |room: usize| reservations_of(&bench, None, booked.stays[room].guest_id).remove(0).obstacle;
    assert_eq!([0, 1].map(obstacle), [Some(ErasureObstacle::RefundOwed), None]);
    report_refunds(&bench, &booked, 1, refunded(900));
    assert_eq!(obstacle(0), None);
}

#[test]
fn an_address_does_not_reach_the_other_reservations_of_its_record() {
    let bench = open();
    let [by_mail, by_phone] = [(1, "ann@example.org"), (2, "")]
        .map(|(day, email)| book(&bench, day, ["Ann", email, "+43 664 1234567"]));
    let (record, unbooked) = (by_mail.booker.guest_id.unwrap(), create(&bench, "Bob", "bob@example.org").id);
    let name = |id| read(&bench, &clerk(), id).unwrap().booker.guest.name;
    bench.set_now(at("2026-12-10T12:00:00Z"));
    assert_eq!(erase_person(&bench, Some("ANN@example.org"), None), [RecordPart::Address]);
    assert_eq!([by_mail.id, by_phone.id].map(name), [ERASED_NAME, "Ann"]);
    assert!(erase_person(&bench, Some("ann@example.org"), None).is_empty() && exists(&bench, record));
    erase_person(&bench, None, Some(record));
    erase_person(&bench, Some("bob@example.org"), None);
    assert_eq!(
        (name(by_phone.id).as_str(), exists(&bench, record), exists(&bench, unbooked)),
        (ERASED_NAME, false, false)
    );
}

#[test]
fn retention_ends_holds_stays_and_records_without_a_stay() {
    let (bench, ann) = (open(), user("ann"));
    let (booked, unbooked) = (confirmed(&bench, &ann, night(24)), create(&bench, "Bob", "").id);
    cancel(&bench, &ann, hold(&bench, &ann, quote(&bench, night(1), 1)).unwrap().id).unwrap();
    let for_ever = Retention { stay_days: 0, hold_days: 0, ..Retention::default() };
    for (day, expected) in
        [("2026-12-01", (0, 0)), ("2027-02-01", (1, 0)), ("2029-12-10", (0, 1)), ("2030-01-01", (1, 0))]
    {
        bench.set_now(at(&format!("{day}T12:00:00Z")));
        assert_eq!(
            [for_ever, Retention::default()].map(|periods| apply_retention(&bench, periods)),
            [(0, 0), expected]
        );
    }
    assert!(!exists(&bench, unbooked) && !exists(&bench, booked.booker.guest_id.unwrap()));
}

#[test]
fn an_erased_reservation_takes_no_personal_data_and_is_not_resumed() {
    let bench = open();
    let (partner, clerk) = (client("cli_agency"), clerk());
    let reservation = confirmed(&bench, &partner, nights("2026-11-24", 1)).id;
    bench.set_now(at("2026-11-26T12:00:00Z"));
    let address = guest().address();
    let cause = ErasureCause::Request { hotel: hotel().id, address, account: None };
    bench.call(&Principal::service("users"), EraseGuest { reservation, cause }).unwrap();

    let erased = Err(Refusal::GuestErased);
    assert_eq!(
        bench
            .call(&clerk, AddNote { reservation, text: "Ann has left her coat".into(), expect: None })
            .map(drop),
        erased
    );
    let update = UpdateReservation { guest: Some(guest()), ..UpdateReservation::new(reservation) };
    assert_eq!(bench.call(&clerk, update).map(drop), erased);
    let content = ReviewText { rating: 9, title: String::new(), text: "Calm".into(), author: "Ann".into() };
    assert_eq!(bench.call(&partner, ReviewStay { reservation, content, expect: None }), erased);
    bench.call(&clerk, CheckOut::all(reservation)).unwrap();
    let undo = Undo { reservation, stay: None, expect: None, action: DeskAction::CheckOut };
    assert_eq!(bench.call(&clerk, undo).map(drop), erased);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn the_guest_names_of_rooms_and_of_cancelled_rooms_are_erased() {
    let (bench, partner) = (open(), client("cli_agency"));
    let held = hold(&bench, &partner, quote(&bench, nights("2026-11-26", 1), 2)).unwrap();
    pay(&bench, &held, 1);
    let guest_names = vec![(1, Some("Ann".to_owned())), (2, Some("Bob".to_owned()))];
    bench.call(&partner, UpdateReservation { guest_names, ..UpdateReservation::new(held.id) }).unwrap();
    crate::several_rooms::cancel_room(&bench, &partner, &held, 2).unwrap();
    let names = || {
        let found = read(&bench, &payments(), held.id).unwrap();
        found.stays.into_iter().chain(found.cancelled_stays).map(|stay| stay.guest_name).collect::<Vec<_>>()
    };
    assert_eq!(names(), [Some("Ann".to_owned()), Some("Bob".to_owned())]);

    bench.set_now(at("2026-11-29T12:00:00Z"));
    let cause = ErasureCause::Request { hotel: hotel().id, address: guest().address(), account: None };
    bench.call(&Principal::service("users"), EraseGuest { reservation: held.id, cause }).unwrap();
    assert_eq!(names(), [None, None]);
}
