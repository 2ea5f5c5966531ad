//! Imports that resemble bookings at the channel manager: the preview lists them, and staff decides in the inbox.

use std::time::Duration;

use contracts::reservations::{
    ExternalDetails, ExternalReservation, ExternalStatus, ExternalStay, GetHotel, Guest, RecordReservations,
    Source,
};
use domain::{RoomTypeId, StayDates};
use gallery::STAFF_EMAIL;
use serde_json::json;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::site::{Site, TODAY};
use crate::steps::sign_in;

/// A row whose first name is only an initial.
fn row(surname: &str, room_type: RoomTypeId, dates: StayDates) -> ExternalReservation {
    let stay = ExternalStay {
        room_type,
        rate_plan: None,
        dates,
        adults: 2,
        children: Vec::new(),
        total: 20_000,
        room: None,
        nightly: Vec::new(),
        guest_name: None,
    };
    ExternalReservation {
        source: Source::Import { id: format!("R-{surname}"), name: None },
        status: ExternalStatus::Confirmed,
        guest: Guest { name: format!("J. {surname}"), email: None, phone: None },
        country: None,
        stays: vec![stay],
        paid: 0,
        details: ExternalDetails::default(),
    }
}

/// Reloads a page until it has the text.
async fn open_with(browser: &mut Browser, path: &str, text: &str) -> Seen {
    for _ in 0..600 {
        let page = browser.get(path).await;
        if page.has(text) {
            return page;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("{text}: {}", browser.get(path).await.body);
}

#[tokio::test]
async fn the_preview_lists_doubtful_pairs_and_staff_decides_each() {
    let beds24 = beds24_stand_in::Server::start("127.0.0.1:0").await.unwrap();
    let site = Site::with_channel_manager(beds24.api_url()).await;
    let hotel = gallery::hotel(0);
    let room_type = site.as_administrator(GetHotel { hotel }).await.room_types.remove(0);
    let rooms = json!([{"name": room_type.name, "qty": 6, "maxPeople": 2}]);
    let property = json!({"name": "Auberge", "currency": "EUR", "roomTypes": rooms});
    let property = beds24.control("property", property).unwrap();
    let mut reservations = Vec::new();
    for (number, surname, days) in [("4001", "Roe", 30), ("4002", "Poe", 33), ("4003", "Doe", 36)] {
        let dates = StayDates::new(TODAY.plus_days(days), TODAY.plus_days(days + 2)).unwrap();
        reservations.push(row(surname, room_type.id, dates));
        let room = json!({
            "roomId": property["roomTypes"][0]["id"], "firstName": "Jo", "lastName": surname, "price": 200,
            "arrival": dates.check_in().to_string(), "departure": dates.check_out().to_string(),
        });
        let order = json!({"channel": "booking", "reference": number, "force": true, "rooms": [room]});
        beds24.control("book", order).unwrap();
    }
    reservations.truncate(2);
    let imports = site.as_administrator(RecordReservations { hotel, reservations }).await;

    let (browser, inbox) = (&mut site.browser(), format!("/desk/{hotel}/channels"));
    sign_in(browser, STAFF_EMAIL, &inbox).await;
    let invite = beds24.control("invite", json!({})).unwrap();
    let page = open(browser, &format!("{inbox}/manager/code")).await;
    submit(browser, &page.body, "/code", &[("invite_code", invite["code"].as_str().unwrap())]).await;
    let page = open_with(browser, &format!("{inbox}/manager/mapping"), "rooms.0.room_type").await;
    submit(browser, &page.body, "/mapping", &[("rooms.0.room_type", &room_type.id.to_string())]).await;
    let preview = open_with(browser, &format!("{inbox}/manager/preview"), "Doubtful:").await;
    assert!(preview.has("New: 1. Already here: 0. Doubtful: 2."), "{}", preview.body);
    assert!(preview.has("Booking.com 4001") && preview.has(&imports[0].reservation.to_string()));
    submit(browser, &preview.body, "/channels/manager", &[]).await;

    for (import, button, number) in
        [(imports[0].reservation, "same", "4001"), (imports[1].reservation, "other", "R-Poe")]
    {
        let subject = format!("name=\"subject\" value=\"{import}\"");
        let page = open_with(browser, &inbox, &subject).await.body;
        let form = page[..page.find(&subject).unwrap()].rfind("<form").unwrap();
        let page = submit(browser, &page[form..], "/channels", &[(button, "1")]).await;
        assert!(page.has("The booking is up to date."), "{}", page.body);
        assert_eq!(site.reservation(import).await.origin.source.external_id().unwrap().1, number);
    }
}
