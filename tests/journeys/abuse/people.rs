//! Companions in the register, people who share an address, and what a partner reads of them.

use std::path::PathBuf;

use serde_json::{Value, json};
use test_support::{Caller, TestServer, day};

use crate::journeys::privacy::{NAME, advance, book, files_with_traces, path, stores_with_traces};
use crate::journeys::sensitive::administrator;
use crate::journeys::sign_in::field;
use crate::journeys::text;

const AGENCY: &str = "trips@agency.example";

fn guest(name: &str) -> Value {
    json!({"guest": {"name": name, "email": AGENCY}, "requests": format!("A cot for {name}")})
}

/// Enters Ann and a companion, whose name and passport have the trace.
async fn register(staff: &Caller, hotel: &str, booked: &Value) {
    register_as(staff, hotel, booked, "Ann", "Nowak").await;
}

async fn register_as(staff: &Caller, hotel: &str, booked: &Value, given: &str, family: &str) {
    let asks = json!({"guest_register": {"asks_document": true}});
    staff.patch(&format!("/v1/hotels/{hotel}"), &asks).await.expect(200);
    let person = |given: &str, family: &str, number: &str| {
        json!({
            "given_name": given, "family_name": family, "born_on": "1980-05-01", "nationality": "IE",
            "home": {"address": "1 Quay St", "city": "Galway", "country": "IE"},
            "identity_document": {"kind": "passport", "number": number},
        })
    };
    let people = [person(given, family, "ZS4418207"), person("Yolanda", "Quaxley", "Quaxley555")];
    staff
        .put(
            &path(booked, &format!("/stays/{}/registration", test_support::stay_id(booked, 1))),
            &json!({"people": people}),
        )
        .await
        .expect(200);
}

async fn assert_no_trace(mut server: TestServer) {
    assert_eq!(files_with_traces(&server.data), [] as [PathBuf; 0]);
    server.assert_invariants().await;
    server.stop();
    assert_eq!(stores_with_traces(&server.data), [""; 0]);
}

#[tokio::test]
async fn a_companion_in_the_register_is_found_exported_and_erased() {
    let server = TestServer::open().await;
    let (admin, river) = (server.admin().await, server.hotel_id("river").await);
    let (booked, _) = book(&server.booker().await, &river, 2, guest("Ann Nowak")).await;
    register(&admin, &river, &booked).await;
    let (_, cookie) = administrator(&server).await;
    let page = server.anyone().get(&format!("/desk/{river}/find?q=yolanda")).header("cookie", &cookie);
    let page = page.await.expect(200).text();
    assert!(page.contains("Yolanda Quaxley"), "the desk does not find the companion");

    let search = format!("/v1/hotels/{river}/guests?q=yol&in_register=true");
    let found = admin.get(&search).await.expect(200).json()["items"][0].take();
    let id = text(&found["id"]);
    assert_eq!((field(&page, "guest_id").as_str(), &found["reservation_id"]), (id, &booked["id"]));
    let export = server.operate(&["privacy", "export", id]).done();
    assert!(
        export.contains("Yolanda") && export.contains("Quaxley555") && !export.contains("Nowak"),
        "{export}"
    );
    let bookers = server.operate(&["privacy", "export", AGENCY]).done();
    assert!(bookers.contains("ZS4418207") && !bookers.contains("Yolanda"), "{bookers}");
    assert!(server.operate(&["privacy", "erase", id]).refused().contains("has a stay until"));

    advance(&admin, &river, 10).await;
    server.wait_until_outboxes_empty().await;
    let erased = server.operate(&["privacy", "erase", id, "--now"]).done();
    assert!(erased.starts_with("Removed: the person from the guest register."), "{erased}");
    let left = admin
        .get(&path(&booked, &format!("/stays/{}/registration", test_support::stay_id(&booked, 1))))
        .await
        .expect(200)
        .json();
    assert_eq!(
        (left["people"].as_array().unwrap().len(), text(&left["people"][0]["given_name"])),
        (1, "Ann")
    );
    server.wait_until_outboxes_empty().await;
    for kind in ["exported", "erased"] {
        let log = format!("/v1/hotels/{river}/security-log?kind=personal_data.{kind}");
        assert_eq!(admin.get(&log).await.expect(200).json()["items"][0]["reservation_id"], booked["id"]);
    }
    assert_no_trace(server).await;
}

#[tokio::test]
async fn a_bookers_export_has_no_passport_of_the_person_whom_they_booked_for() {
    let server = TestServer::open().await;
    let (admin, river) = (server.admin().await, server.hotel_id("river").await);
    let (booked, _) = book(&server.booker().await, &river, 2, guest("Ann Nowak")).await;
    for (given, family, is_own) in
        [("Bo", "Berg", false), ("Jan", "Nowak", false), ("Ann Maria", "Nowak", true)]
    {
        register_as(&admin, &river, &booked, given, family).await;
        let export = admin.post("/v1/privacy/exports", &json!({"email": AGENCY})).await.expect(200).text();
        assert_eq!(export.contains("ZS4418207"), is_own, "{given} {family}");
    }
}

#[tokio::test]
async fn people_who_share_an_address_are_exported_and_erased_one_by_one() {
    let server = TestServer::open().await;
    let (admin, partner) = (server.admin().await, server.booker().await);
    let river = server.hotel_id("river").await;
    let (own, _) = book(&partner, &river, 2, guest(NAME)).await;
    let (other, _) = book(&partner, &river, 30, guest("Bo Berg")).await;
    let record = admin.reservation(&own).await["guest_id"].take();
    assert_ne!(record, admin.reservation(&other).await["guest_id"], "two people are one guest");

    // Each also has a portal's message that waits for staff.
    let base = format!("/v1/hotels/{river}");
    for (id, name) in [("A1", NAME), ("B1", "Bo Berg")] {
        let total = json!({"amount": 10_000, "currency": "PLN"});
        let stay = json!({"room_type_id": "DBL", "check_in": day(20), "check_out": day(21), "adults": 1, "total": total});
        let booking = json!({"revision": 1, "status": "confirmed", "guest": {"name": name, "email": AGENCY}, "stays": [stay]});
        admin.put(&format!("{base}/channel-reservations/portal/{id}"), &booking).await.expect(202);
    }
    let export = |request: Value| admin.post("/v1/privacy/exports", &request);
    let several = export(json!({"email": AGENCY})).await.problem(409, "several-people");
    assert_eq!(several["names"].as_array().unwrap().len(), 2);
    let counts = |export: &Value| {
        ["guest_records", "reservations", "payments", "channel_messages"]
            .map(|part| export[part].as_array().unwrap().len())
    };
    assert_eq!(counts(&export(json!({"email": AGENCY, "all": true})).await.expect(200).json()), [2; 4]);
    let exported = export(json!({"email": AGENCY, "name": NAME})).await.expect(200).json();
    assert!(counts(&exported) == [1; 4] && !exported.to_string().contains("Berg"), "{exported}");

    // Bo's stay is still to come, and is no obstacle.
    advance(&admin, &river, 10).await;
    server.wait_until_outboxes_empty().await;
    assert!(server.operate(&["privacy", "erase", AGENCY]).refused().contains("Bo Berg"));
    server.operate(&["privacy", "erase", AGENCY, "--name", NAME, "--now"]).done();
    assert_eq!(counts(&export(json!({"email": AGENCY})).await.expect(200).json()), [1; 4]);
    assert_eq!(admin.reservation(&other).await["guest"]["email"], AGENCY);
    assert!(server.mails().iter().any(|mail| mail.to.contains(AGENCY)), "Bo's mails are deleted");
    assert_no_trace(server).await;
}

#[tokio::test]
async fn a_partner_reads_neither_the_register_nor_details_that_were_added_later() {
    let server = TestServer::open().await;
    let (admin, partner) = (server.admin().await, server.booker().await);
    let river = server.hotel_id("river").await;
    let (booked, _) = book(&partner, &river, 2, guest("Ann Nowak")).await;
    register(&admin, &river, &booked).await;
    let read = partner
        .get(&path(&booked, &format!("/stays/{}/registration", test_support::stay_id(&booked, 1))))
        .await;
    assert_eq!(read.status, 404, "the partner reads the register: {}", read.text());

    let added = json!({"guest": {"phone": "+353 91 555 0199"}, "requests": "Allergic to nuts"});
    admin.patch(&path(&booked, ""), &added).await.expect(200);
    let line = json!({"description": "Flowers for Yolanda", "amount": 1200, "tax_percent": 8});
    admin.post(&path(&booked, "/folio/lines"), &line).await.expect(201);
    server.wait_until_outboxes_empty().await;
    for url in [path(&booked, ""), path(&booked, "/folio"), "/v1/reservations".into(), "/v1/events".into()] {
        let body = partner.get(&url).await.expect(200).text();
        assert!(
            ["555 0199", "Allergic", "Yolanda", "\"IE\""].iter().all(|text| !body.contains(text)),
            "{body}"
        );
    }
    let (seen, whole) = (partner.reservation(&booked).await, admin.reservation(&booked).await);
    assert_eq!((text(&seen["guest"]["name"]), &seen["balance"]), ("Ann Nowak", &whole["balance"]));
    let cash = admin.settled(admin.pay(&booked, "cash").await).await;
    let payment = format!("/v1/payments/{}", text(&cash["id"]));
    partner.get(&payment).await.expect(200);
    partner.get(&format!("{payment}/receipt.pdf")).await.expect(404);
}
