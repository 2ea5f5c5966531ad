//! A hotel that has used Beds24 before: its old stays are no sales, and its imports are not doubled.

use contracts::reservations::{
    ExternalReservation, ExternalStatus, ExternalStay, Guest, RecordReservations, Source, Status,
};
use domain::StayDates;
use serde_json::{Value, json};
use token::Seal;

use super::cases::{bare, wait};
use super::hotel::{Hotel, Setup, staff};

/// Two nights for 200, beginning so many days from today.
fn room(hotel: &Hotel, last_name: &str, days: i32) -> Value {
    let [arrival, departure] = [days, days + 2].map(|days| hotel.today().plus_days(days).civil());
    json!({
        "roomId": hotel.rooms[0], "arrival": arrival, "departure": departure,
        "firstName": "Jo", "lastName": last_name, "numAdult": 2, "numChild": 0, "price": 200,
    })
}

/// Imports the same as a [`room`].
fn import(hotel: &Hotel, source: Option<&str>, id: &str, name: &str, days: i32) {
    let [check_in, check_out] = [days, days + 2].map(|days| hotel.today().plus_days(days));
    let stay = ExternalStay {
        room_type: hotel.room_type("Double"),
        rate_plan: None,
        dates: StayDates::new(check_in, check_out).unwrap(),
        adults: 2,
        children: Vec::new(),
        total: 20_000,
        room: None,
        nightly: Vec::new(),
        guest_name: None,
    };
    let row = ExternalReservation {
        source: Source::Import { id: id.into(), name: source.map(Into::into) },
        status: if days < 0 { ExternalStatus::CheckedOut } else { ExternalStatus::Confirmed },
        guest: Guest { name: name.into(), email: None, phone: None },
        country: None,
        stays: vec![stay],
        paid: if days < 0 { 20_000 } else { 0 },
        details: Default::default(),
    };
    let request = RecordReservations { hotel: hotel.id, reservations: vec![row] };
    hotel.network.groups.reservations.call(&staff(), request).unwrap();
}

async fn connect(hotel: &Hotel, secrets: &Seal) {
    hotel.authorize(secrets).await;
    hotel.switch_on(hotel.mapping());
    wait(60).await;
}

#[test]
fn editing_a_stay_that_ended_before_the_connection_is_no_sale() {
    bare(async |network, secrets| {
        let hotel = Hotel::create(network.clone(), Setup::default());
        let unknown = hotel.book("booking", "4001", room(&hotel, "Roe", -199));
        let imported = hotel.book("booking", "4002", room(&hotel, "Poe", -20));
        // The first list of bookings includes yesterday's departures.
        hotel.book("booking", "4003", room(&hotel, "Doe", -3));
        hotel.book("booking", "4004", room(&hotel, "Moe", -1));
        import(&hotel, Some("Booking.com"), "4002", "Jo Poe", -20);
        let before = hotel.reservation("4002").unwrap();
        connect(&hotel, secrets).await;

        for id in [unknown, imported] {
            network.control("modify", json!({ "id": id, "price": 250, "commission": 30 }));
        }
        wait(60).await;
        assert_eq!(hotel.reservation("4001"), None);
        assert_eq!(hotel.reservation("4002"), Some(before));
        assert!(hotel.reservation("4004").is_some(), "the guest is in the house");
        assert_eq!((hotel.reservations().len(), hotel.waiting()), (2, 0));
    });
}

/// Books a portal's room, a direct one and a portal's group of two. Returns the reference, the referrer and the name of each row.
fn rows_of_beds24(hotel: &Hotel) -> [(String, &'static str, &'static str); 4] {
    let single = hotel.book("booking", "4001", room(hotel, "Roe", 9));
    let direct = hotel.book("direct", "", room(hotel, "Poe", 9));
    let rooms = [room(hotel, "Doe", 9), room(hotel, "Doe", 9)];
    let group =
        hotel.network.control("book", json!({ "channel": "booking", "reference": "4002", "rooms": rooms }));
    [
        (single.to_string(), "Booking.com", "Jo Roe"),
        (direct.to_string(), "reception", "Jo Poe"),
        (group["ids"][0].to_string(), "Booking.com", "Jo Doe"),
        (group["ids"][1].to_string(), "Booking.com", "Jo Doe"),
    ]
}

#[test]
fn a_file_from_beds24_and_then_the_connection_doubles_nothing() {
    bare(async |network, secrets| {
        let hotel = Hotel::create(network.clone(), Setup::default());
        for (id, referrer, name) in rows_of_beds24(&hotel) {
            import(&hotel, Some(referrer), &id, name, 9);
        }
        connect(&hotel, secrets).await;
        assert_eq!((hotel.reservations().len(), hotel.free(9), hotel.waiting()), (4, 4, 0));

        network.control("cancel", json!({ "reference": "4002" }));
        wait(60).await;
        let cancelled = hotel.reservations().iter().filter(|one| one.status() == Status::Cancelled).count();
        assert_eq!((cancelled, hotel.free(9)), (2, 6));
    });
}

#[test]
fn the_connection_and_then_a_file_from_beds24_doubles_nothing() {
    bare(async |network, secrets| {
        let hotel = Hotel::create(network.clone(), Setup::default());
        let rows = rows_of_beds24(&hotel);
        connect(&hotel, secrets).await;
        for (id, referrer, name) in rows {
            import(&hotel, Some(referrer), &id, name, 9);
        }
        assert_eq!((hotel.reservations().len(), hotel.free(9)), (3, 4));
    });
}

#[test]
fn an_import_with_another_number_is_recognised_by_its_details_or_left_to_staff() {
    bare(async |network, secrets| {
        let hotel = Hotel::create(network.clone(), Setup::default());
        hotel.book("booking", "4001", room(&hotel, "Roe", 9));
        hotel.book("booking", "4002", room(&hotel, "Poe", 20));
        import(&hotel, None, "R-1", "ROE, Jo", 9);
        import(&hotel, None, "R-2", "J. Poe", 20);
        connect(&hotel, secrets).await;
        assert_eq!((hotel.reservations().len(), hotel.waiting()), (2, 1));
        assert!(hotel.reservation("4001").unwrap().was_imported());
        assert_eq!((hotel.free(9), hotel.free(20)), (7, 6));
    });
}
