//! Guest details other than name and special requests.

use crate::common::*;
use contracts::reservations::{
    BookForGuest, DeskPayment, DetailsChange, GuestDetails, InvalidField, InvoiceAddress, Refusal,
    Reservation, Status, TimelineEvent, UpdateReservation,
};
use contracts::reservations::{Guest, Hold};
use protocol::Principal;

fn details() -> GuestDetails {
    GuestDetails {
        language: "ja".into(),
        arrival: Some(domain::TimeOfDay::hour(22)),
        invoice: Some(InvoiceAddress { name: "Acme".into(), address: "Am Markt 1".into(), vat_id: None }),
        country: None,
    }
}

fn hold_with(
    bench: &ReservationBench,
    caller: &Principal,
    details: GuestDetails,
) -> Result<Reservation, Refusal> {
    let quote = quote(bench, nights("2026-12-24", 2), 1);
    let hold = Hold {
        quote,
        guest: guest(),
        requests: None,
        reference: None,
        address: Some(HERE),
        details,
        guest_names: Vec::new(),
        has_verified_account: false,
        return_url: None,
    };
    bench.call(caller, hold)
}

fn read_details(
    bench: &ReservationBench,
    caller: &Principal,
    reservation: &Reservation,
) -> Result<GuestDetails, Refusal> {
    Ok(read(bench, caller, reservation.id)?.booker.details)
}

fn change(
    bench: &ReservationBench,
    reservation: &Reservation,
    guest: Option<Guest>,
    details: DetailsChange,
) -> Result<Reservation, Refusal> {
    let update = UpdateReservation { guest, details, ..UpdateReservation::new(reservation.id) };
    bench.call(&user("ann"), update)
}

#[test]
fn details_are_stored_with_the_reservation_for_those_who_may_see_it() {
    let bench = open();
    let held = hold_with(&bench, &user("ann"), details()).unwrap();
    for caller in [user("ann"), staff(hotel().id), payments()] {
        assert_eq!(read_details(&bench, &caller, &held), Ok(details()), "{}", caller.subject);
    }
    assert_eq!(read_details(&bench, &user("eve"), &held), Err(Refusal::NoSuchReservation));
    let plain = hold(&bench, &user("ann"), quote(&bench, nights("2026-12-24", 2), 1)).unwrap();
    assert_eq!(read_details(&bench, &user("ann"), &plain), Ok(GuestDetails::default()));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn invalid_details_hold_no_room() {
    let bench = open();
    let wrong = GuestDetails { language: "日本語".into(), ..details() };
    assert_eq!(hold_with(&bench, &user("ann"), wrong), Err(Refusal::Invalid(InvalidField::Language)));
    let room = hotel().room_types[0].id;
    assert_eq!(taken(&bench, room, date("2026-12-24")), 0);
}

#[test]
fn each_change_has_a_version_and_an_entry_in_the_timeline() {
    let bench = open();
    let held = hold_with(&bench, &user("ann"), details()).unwrap();
    let german = DetailsChange { language: Some("de".into()), ..DetailsChange::default() };
    let changed = change(&bench, &held, None, german.clone()).unwrap();
    assert_eq!(changed.version, held.version + 1);
    assert_eq!(changed.timeline.last().unwrap().event, TimelineEvent::Changed);
    assert_eq!(change(&bench, &held, None, german).unwrap().version, changed.version, "nothing changed");
    // With a new name it is one change.
    let guest = Guest { name: "Ann".into(), ..guest() };
    let arrival = DetailsChange { arrival: Some(None), ..DetailsChange::default() };
    let both = change(&bench, &held, Some(guest), arrival).unwrap();
    assert_eq!((both.version, both.booker.guest.name.as_str()), (changed.version + 1, "Ann"));
    let now = read_details(&bench, &user("ann"), &held).unwrap();
    assert_eq!(now, GuestDetails { language: "de".into(), arrival: None, ..details() });
}

#[test]
fn the_address_of_the_invoice_is_fixed_once_a_payment_has_started() {
    let bench = open();
    let held = hold_with(&bench, &user("ann"), details()).unwrap();
    let remove = || DetailsChange { invoice: Some(None), ..DetailsChange::default() };
    let keep = DetailsChange {
        invoice: Some(details().invoice),
        language: Some("fr".into()),
        arrival: None,
        country: None,
    };
    open_payment(&bench, held.id, 9);
    let fixed = Err(Refusal::Invalid(InvalidField::InvoiceFixed));
    assert_eq!(change(&bench, &held, None, remove()), fixed);
    pay(&bench, &held, 9);
    assert_eq!(change(&bench, &held, None, remove()), fixed);
    assert!(change(&bench, &held, None, keep).is_ok(), "the same address is no change");
    let unpaid = hold_with(&bench, &user("ann"), details()).unwrap();
    assert!(change(&bench, &unpaid, None, remove()).is_ok());
}

#[test]
fn staff_books_with_the_language_of_the_guest() {
    let bench = open();
    let booking = BookForGuest {
        quote: quote(&bench, nights("2026-12-24", 1), 1),
        guest: guest(),
        requests: None,
        reference: None,
        payment: DeskPayment::AtHotel,
        details: details(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    let request = booking;
    let booked = bench.call(&staff(hotel().id), request).unwrap();
    assert_eq!(booked.status(), Status::Confirmed);
    assert_eq!(read_details(&bench, &staff(hotel().id), &booked), Ok(details()));
}
