//! The records of guests: how reservations get them, and their changes, merging and erasure.

use contracts::events::{Command, EventType, Events};
use contracts::reservations::{
    AddGuestNote, BookForGuest, ContactDetails, CreateGuest, DeskPayment, EraseGuest, ErasureCause, GetGuest,
    Guest, GuestRecord, InvalidField, ListGuestReservations, MergeGuests, Refusal, RemoveGuestNote,
    Reservation, UpdateGuest, UpdateReservation,
};
use domain::{GuestId, HotelId, ReservationId, RoomId, StayDates};
use protocol::Principal;
use serde_json::json;

use crate::book_for_guest::booking;
use crate::common::*;
use crate::erasure::erase_person;
use crate::front_desk_api::{opened, paid};
use crate::guest_search::found;
use crate::rooms::clerk;

/// One night, from this day of December on.
pub fn night(day: i32) -> StayDates {
    nights(&format!("2026-12-{day:02}"), 1)
}

pub fn request(bench: &ReservationBench, day: i32, [name, email, phone]: [&str; 3]) -> BookForGuest {
    let phone = (!phone.is_empty()).then(|| phone.to_owned());
    let email = (!email.is_empty()).then(|| email.to_owned());
    let guest = Guest { name: name.into(), email, phone };
    let quote = quote(bench, night(day), 1);
    BookForGuest { quote, guest, room: None, ..booking(&open(), RoomId(0), DeskPayment::AtHotel) }
}

pub fn book(bench: &ReservationBench, day: i32, guest: [&str; 3]) -> Reservation {
    bench.call(&clerk(), request(bench, day, guest)).unwrap()
}

pub fn create(bench: &ReservationBench, name: &str, email: &str) -> GuestRecord {
    let email = (!email.is_empty()).then(|| email.to_owned());
    let details = ContactDetails { name: name.into(), email, ..ContactDetails::default() };
    bench.call(&clerk(), CreateGuest { hotel: hotel().id, details }).unwrap()
}

fn get(bench: &ReservationBench, guest: GuestId) -> Result<GuestRecord, Refusal> {
    bench.call(&clerk(), GetGuest { hotel: hotel().id, guest })
}

fn stays(bench: &ReservationBench, guest: GuestId) -> Vec<ReservationId> {
    let request = ListGuestReservations { hotel: hotel().id, guest, after: None, limit: 100 };
    bench.call(&clerk(), request).unwrap().items.into_iter().map(|(_, found)| found.id).collect()
}

fn note(bench: &ReservationBench, guest: GuestId, text: &str) -> Result<GuestRecord, Refusal> {
    bench.call(&clerk(), AddGuestNote { hotel: hotel().id, guest, text: text.into(), expect: None })
}

fn guest_events(bench: &ReservationBench) -> Vec<EventType> {
    let changes = bench.sent::<Events>().into_iter().flat_map(|command| match command {
        Command::Publish(published) => published.changes,
        _ => Vec::new(),
    });
    changes.map(|change| change.kind).filter(|kind| kind.as_str().starts_with("guest.")).collect()
}

const ANNA: [&str; 3] = ["Anna Müller", "anna@example.org", "+43 664 1234567"];

#[test]
fn a_returning_guest_is_known_by_name_and_address_or_by_name_and_phone() {
    let bench = open();
    let anna = book(&bench, 1, ANNA).booker.guest_id;
    let cases = [
        (["Mueller, Anna", "ANNA@example.org", ""], true),
        (["Bo Berg", "anna@example.org", ""], false),
        (["Mueller Anna", "", "0664 1234567"], true),
        (["Bernd Müller", "", "0664 1234567"], false),
        (["Anna Müller", "", ""], false),
        (["Anna Müller", "another@example.org", ""], false),
    ];
    for (day, (guest, is_anna)) in (2..).zip(cases) {
        let booked = book(&bench, day, guest).booker.guest_id;
        assert_eq!((booked.is_some(), booked == anna), (true, is_anna), "{guest:?}");
    }
    assert_eq!(stays(&bench, anna.unwrap()).len(), 3);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn people_who_share_an_address_are_guests_of_their_own_until_they_are_merged() {
    let bench = open();
    let at_agency = |day, name: &str| book(&bench, day, [name, "trips@agency.example", ""]);
    // More than a turn reads for one term.
    let first: Vec<_> = (1..=20).map(|day| at_agency(day, &format!("Guest {day}")).booker.guest_id).collect();
    let again = at_agency(21, "Guest 20");
    assert_eq!((again.booker.guest_id, found(&bench, "trips@agency.example").len()), (first[19], 20));

    // The agency sends another traveller.
    let guest = Some(Guest { name: "Guest 1".into(), ..again.booker.guest });
    let changed = bench.call(&clerk(), UpdateReservation { guest, ..UpdateReservation::new(again.id) });
    assert_eq!(changed.unwrap().booker.guest_id, first[0]);

    let (guest, duplicate) = (first[0].unwrap(), first[1].unwrap());
    bench.call(&clerk(), MergeGuests { hotel: hotel().id, guest, duplicate, expect: None }).unwrap();
    assert_eq!(at_agency(22, "Guest 2").booker.guest_id, Some(guest));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_hold_has_no_record_and_a_stranger_s_booking_changes_none() {
    let bench = open();
    let name = guest().name.to_uppercase();
    let known = create(&bench, &name, &guest().email.unwrap());
    assert_eq!(guest_events(&bench), [EventType::GuestCreated]);
    let held = hold(&bench, &user("eve"), quote(&bench, night(1), 1)).unwrap();
    assert_eq!((held.booker.guest_id, stays(&bench, known.id)), (None, vec![]));
    pay(&bench, &held, 1);
    let now = get(&bench, known.id).unwrap();
    assert_eq!((now.details, now.version, stays(&bench, known.id)), (known.details, 1, vec![held.id]));
    assert_eq!((found(&bench, "zolc"), guest_events(&bench)), (vec![name], vec![]));
    let asked = bench.call(&user("eve"), GetGuest { hotel: held.hotel, guest: known.id });
    assert!(asked.is_err());
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn staff_picks_a_guest_and_the_guest_of_a_room_gets_a_record() {
    let bench = open();
    let known = create(&bench, "Anna Müller", "");
    let book = |guest| {
        let (quote, guest_names) = (quote(&bench, night(1), 2), vec![None, Some("Bob Baker".to_owned())]);
        bench.call(
            &clerk(),
            BookForGuest { quote, guest_names, guest_id: Some(guest), ..request(&bench, 2, ANNA) },
        )
    };
    assert_eq!(book(GuestId(1)), Err(Refusal::NoSuchGuest));
    let booked = book(known.id).unwrap();
    let (email, bob) = (get(&bench, known.id).unwrap().details.email, booked.stays[1].guest_id.unwrap());
    assert_eq!(
        (booked.booker.guest_id, booked.stays[0].guest_id, email.as_deref()),
        (Some(known.id), None, Some(ANNA[1]))
    );
    assert_eq!(
        (get(&bench, bob).unwrap().details.name, stays(&bench, bob)),
        ("Bob Baker".to_owned(), vec![booked.id])
    );

    // A name that was a mistake leaves no record.
    let guest_names = vec![(2, Some("Carol Cook".to_owned()))];
    bench.call(&clerk(), UpdateReservation { guest_names, ..UpdateReservation::new(booked.id) }).unwrap();
    assert_eq!((get(&bench, bob), found(&bench, "cook").len()), (Err(Refusal::NoSuchGuest), 1));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn staff_changes_the_details_and_the_notes() {
    let bench = open();
    let (hotel, guest) = (hotel().id, book(&bench, 1, ANNA).booker.guest_id.unwrap());
    let change = |caller: &Principal, guest, name: &str, expect| {
        let details =
            ContactDetails { name: name.into(), city: Some("Graz".into()), ..ContactDetails::default() };
        bench.call(caller, UpdateGuest { hotel, guest, details, expect }).map(|record| record.version)
    };
    let stranger = staff(HotelId::of_reference("another"));
    assert_eq!(change(&stranger, guest, "Anna Berger", None), Err(Refusal::NotYourHotel));
    assert_eq!(change(&clerk(), GuestId(1), "Anna Berger", None), Err(Refusal::NoSuchGuest));
    assert_eq!(change(&clerk(), guest, "Anna Berger", Some(7)), Err(Refusal::Changed));
    assert!(matches!(
        change(&clerk(), guest, " ", None),
        Err(Refusal::Invalid(InvalidField::GuestName { .. }))
    ));
    assert!(matches!(note(&bench, guest, " "), Err(Refusal::Invalid(InvalidField::Note { .. }))));
    guest_events(&bench);

    assert_eq!([Some(1), None].map(|expect| change(&clerk(), guest, "Anna Berger", expect)), [Ok(2), Ok(2)]);
    assert_eq!(guest_events(&bench), [EventType::GuestUpdated]);
    assert_eq!(found(&bench, "berger graz"), ["Anna Berger"]);
    let counts = ["Likes room 2", "Likes room 2", "Has a dog"]
        .map(|text| note(&bench, guest, text).unwrap().notes.len());
    assert_eq!(counts, [1, 1, 2]);
    let left = bench.call(&clerk(), RemoveGuestNote { hotel, guest, number: 1, expect: None }).unwrap().notes;
    assert_eq!(left.iter().map(|note| note.text.as_str()).collect::<Vec<_>>(), ["Has a dog"]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_merge_moves_stays_and_notes_and_the_old_id_stands_for_the_guest() {
    let bench = open();
    let (first, second) =
        (book(&bench, 1, [ANNA[0], ANNA[1], ""]), book(&bench, 2, ["A. Müller", "", ANNA[2]]));
    let (hotel, anna, twin) = (hotel().id, first.booker.guest_id.unwrap(), second.booker.guest_id.unwrap());
    note(&bench, twin, "Has a dog").unwrap();
    let merge =
        |guest, duplicate, expect| bench.call(&clerk(), MergeGuests { hotel, guest, duplicate, expect });
    assert_eq!(merge(anna, anna, None), Err(Refusal::SameGuest));
    assert_eq!(merge(anna, GuestId(1), None), Err(Refusal::NoSuchGuest));
    assert_eq!(merge(anna, twin, Some(7)), Err(Refusal::Changed));
    guest_events(&bench);

    let merged = merge(anna, twin, Some(1)).unwrap();
    assert_eq!(guest_events(&bench), [EventType::GuestMerged, EventType::GuestUpdated]);
    assert_eq!(
        (&*merged.details.name, merged.details.phone.as_deref(), merged.notes.len()),
        (ANNA[0], Some(ANNA[2]), 1)
    );
    assert_eq!(stays(&bench, twin), [second.id, first.id]);
    assert_eq!(read(&bench, &clerk(), second.id).unwrap().booker.guest_id, Some(anna));
    assert_eq!([get(&bench, twin), merge(anna, twin, None)], [Ok(merged.clone()), Ok(merged)]);
    assert_eq!(found(&bench, "müller"), [ANNA[0]]);

    // The ids of earlier merges follow a further one.
    let third = create(&bench, "Anna Berger", "").id;
    merge(third, anna, None).unwrap();
    assert_eq!(get(&bench, twin).unwrap().id, third);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_record_is_erased_with_its_last_reservation() {
    let bench = open();
    let [first, second] = [10, 24].map(|day| confirmed(&bench, &user("ann"), night(day)));
    let (record, address) = (first.booker.guest_id.unwrap(), guest().address());
    note(&bench, record, "Likes room 2").unwrap();
    bench.set_now(at("2026-12-28T12:00:00Z"));
    let erase = |reservation| {
        let cause = ErasureCause::Request { hotel: hotel().id, address, account: None };
        bench.call(&Principal::service("users"), EraseGuest { reservation, cause }).unwrap();
        assert_eq!(
            (read(&bench, &clerk(), reservation).unwrap().booker.guest_id, bench.violations()),
            (None, vec![])
        );
    };
    erase(first.id);
    assert_eq!(stays(&bench, record), [second.id]);
    guest_events(&bench);
    erase(second.id);
    assert_eq!((get(&bench, record), found(&bench, "")), (Err(Refusal::NoSuchGuest), vec![]));
    assert_eq!(guest_events(&bench), [EventType::GuestDeleted]);
}

#[tokio::test]
async fn staff_lists_the_records_by_rest_and_the_bookings_are_a_file() {
    let (api, hotel) = (opened().await, HotelId::of_reference("grand"));
    let (clerk, base) = (staff(hotel), format!("/v1/hotels/{hotel}"));
    paid(&api, 2).await;
    let listed = api.get(&clerk, &format!("{base}/guests?q=love")).await;
    let id = listed.json["items"][0]["id"].clone();
    let mut items = listed.json["items"].clone();
    assert!(items[0]["updated_at"].is_string(), "{items}");
    items[0].as_object_mut().unwrap().retain(|name, _| name != "updated_at" && name != "language");
    assert_eq!(items, json!([{"id": id, "name": "Ada Lovelace", "email": "ada@guest.example"}]));

    let twin = api.post(&clerk, &format!("{base}/guests"), json!({"name": "=Ada", "city": "London"})).await;
    let guest = format!("{base}/guests/{}", id.as_str().unwrap());
    let merge = async |duplicate: serde_json::Value| {
        api.post(&clerk, &format!("{guest}/merge"), json!({"duplicate_id": duplicate})).await
    };
    assert_eq!(merge(id.clone()).await.status, 422);
    assert_eq!(merge(twin.json["id"].clone()).await.json["city"], "London");
    assert_eq!(api.get(&clerk, &twin.location.unwrap()).await.json["id"], id);
    let stays = async || {
        api.get(&clerk, &format!("{guest}/reservations")).await.json["items"].as_array().unwrap().len()
    };
    assert_eq!(stays().await, 1);

    let offer = crate::front_desk_api::offers(&api, 5, 1).await[0]["offer"].clone();
    let new = json!({"offer": offer, "guest": {"name": "=Ada"}, "guest_id": id, "payment_mode": "at_hotel"});
    let list = format!("{base}/reservations");
    assert_eq!((api.post(&clerk, &list, new).await.status, stays().await), (201, 2));
    let file = api.get(&clerk, &format!("{list}.csv?source=front_desk")).await;
    let rows: Vec<_> = file.text.lines().collect();
    assert!(rows.len() == 2 && rows[1].contains(",confirmed,'=Ada,"), "{}", file.text);
    for query in ["from=2027-01-02&to=2027-01-01", "status=held", "company_id=1"] {
        let refused = api.get(&clerk, &format!("{list}?{query}")).await;
        assert!([400, 422].contains(&refused.status), "{query}: {}", refused.text);
    }
}

#[test]
fn the_erasure_of_another_guest_leaves_a_stored_reply_alone() {
    let bench = open();
    let [anna, ben] = ["anna", "ben"].map(|name| create(&bench, name, &format!("{name}@example.org")).id);
    let request = AddGuestNote { hotel: hotel().id, guest: anna, text: "A firm pillow".into(), expect: None };
    let send = || bench.command_under(Some(7), &clerk(), request.clone().into());
    let first = send();
    note(&bench, anna, "No feathers").unwrap();
    erase_person(&bench, Some("ben@example.org"), None);
    assert!(get(&bench, ben).is_err());
    markers::vacuum(&bench, bench.service().clone());
    assert_eq!(send(), first);
}
