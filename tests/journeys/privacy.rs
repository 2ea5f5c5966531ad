//! Export, erasure and retention of personal data.

use std::ops::Bound;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use store::State;
use test_support::{Caller, Stay, TestServer, WallClock, day, eventually};

use crate::journeys::sign_in::Person;
use crate::journeys::text;

pub const EMAIL: &str = "zebulon.quaxley@guest.example";
pub const NAME: &str = "Zebulon Quaxley";
/// Each text that the guest gives has this, in one case or the other.
const TRACE: &[u8] = b"uaxley";
pub const PASSWORD: &str = "a long sentence";
const SCOPES: &str = "profile reservations:read reservations:write payments:read payments:write";

fn has_trace(bytes: &[u8]) -> bool {
    bytes.windows(TRACE.len()).any(|window| window == TRACE)
}

/// The files below a directory with the guest's name or address.
pub fn files_with_traces(path: &Path) -> Vec<PathBuf> {
    match path.read_dir() {
        Ok(entries) => entries.flatten().flat_map(|entry| files_with_traces(&entry.path())).collect(),
        Err(_) => {
            Vec::from_iter(std::fs::read(path).is_ok_and(|bytes| has_trace(&bytes)).then(|| path.to_owned()))
        }
    }
}

/// The same for the rows of a stopped node's stores, since some files are compressed.
pub fn stores_with_traces(data: &Path) -> Vec<String> {
    let has_traces = |path: &PathBuf| {
        let rows = store::Disk::open(path, 1 << 20).unwrap().scan(
            Bound::Unbounded,
            Bound::Unbounded,
            usize::MAX,
            false,
        );
        rows.unwrap().iter().any(|(key, value)| has_trace(key) || has_trace(value))
    };
    let stores =
        data.join("groups").read_dir().unwrap().map(|entry| entry.unwrap().path()).filter(has_traces);
    stores.map(|path| path.file_name().unwrap().to_string_lossy().into_owned()).collect()
}

/// A hold under an idempotency key, whose reply is stored.
pub async fn hold(booker: &Caller, hotel: &str, first_day: i64, more: Value) -> Value {
    let offer = booker.offer(hotel, &Stay::from_day(first_day, 1), "Flexible").await;
    let mut body = json!({"offer": offer, "guest": {"name": NAME, "email": EMAIL}, "requests": "A cot for Quaxley junior"});
    body.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
    booker.post("/v1/reservations", &body).key(&format!("{hotel}-{first_day}")).await.expect(201).json()
}

/// Returns the reservation and its payment.
pub async fn book(booker: &Caller, hotel: &str, first_day: i64, more: Value) -> (Value, Value) {
    let held = hold(booker, hotel, first_day, more).await;
    let payment = booker.settled(booker.pay(&held, "pm_card_visa").await).await;
    (booker.once(&held, "confirmed").await, payment)
}

pub fn path(reservation: &Value, rest: &str) -> String {
    format!("/v1/reservations/{}{rest}", text(&reservation["id"]))
}

pub async fn advance(admin: &Caller, hotel: &str, days: i64) {
    let now = json!({"hotel_id": hotel, "now": format!("{}T12:00:00Z", day(days))});
    admin.post("/v1/test-clocks", &now).await.expect(201);
}

pub async fn register(server: &TestServer) -> String {
    let account = json!({"email": EMAIL, "password": PASSWORD, "name": NAME});
    server.anyone().post("/v1/users", &account).await.expect(201);
    let link = server.mail(EMAIL, "confirm your address").await.link(&server.url).unwrap();
    link.rsplit_once("token=").unwrap().1.to_owned()
}

/// Staff names the guest on the folio, the receipt and the record of a stay, and adds a guest without an address. Returns the id of that.
async fn write_at_the_desk(admin: &Caller, hotel: &str, stay: &Value) -> String {
    let line = json!({"description": "Flowers for Quaxley", "amount": 1200, "tax_percent": 8, "reference": "Quaxley-1"});
    admin.post(&path(stay, "/folio/lines"), &line).await.expect(201);
    admin.settled(admin.pay(stay, "cash").await).await;
    let (guests, note) = (format!("/v1/hotels/{hotel}/guests"), json!({"text": "Quaxley likes the garden"}));
    let record = admin.reservation(stay).await["guest_id"].clone();
    admin.post(&format!("{guests}/{}/notes", text(&record)), &note).await.expect(201);
    let walk_in = admin.post(&guests, &json!({"name": "Yolanda Quaxley"})).await.expect(201).json();
    text(&walk_in["id"]).to_owned()
}

/// A server that is ten days ahead, where retention has erased the guest's stay, hold and account.
async fn after_retention(clock: &WallClock) -> TestServer {
    let mut plan = TestServer::plan().variable("NO_FAKE_STAT", "1");
    for (name, value) in clock.variables() {
        plan = plan.variable(&name, value);
    }
    let periods = [
        ("STAY_DAYS", "5"),
        ("HOLD_DAYS", "5"),
        ("UNVERIFIED_ACCOUNT_DAYS", "5"),
        ("MAIL_FILE_DAYS", "5"),
        ("CHECK_EVERY", "1s"),
    ];
    for (name, value) in periods {
        plan = plan.variable(&format!("AUBERGE_RETENTION__{name}"), value);
    }
    let mut server = plan.open().await;
    let (partner, river) = (server.booker().await, server.hotel_id("river").await);
    register(&server).await;
    book(&partner, &river, 2, json!({})).await;
    let released = hold(&partner, &river, 30, json!({})).await;
    partner.post(&path(&released, "/cancel"), &json!({})).await.expect(200);
    let (recent, _) = book(
        &partner,
        &river,
        8,
        json!({"requests": "None", "guest": {"name": "Ann", "email": "ann@guest.example"}}),
    )
    .await;
    server.wait_until_outboxes_empty().await;

    assert!(files_with_traces(&server.data).len() > 3);

    shift(&mut server, clock, "+10d").await;
    let admin = server.admin().await;
    eventually("the periods to be applied", || async {
        let export = admin.post("/v1/privacy/exports", &json!({"email": EMAIL})).await.expect(200).json();
        (export.get("user").is_none()
            && export["reservations"] == json!([])
            && export["payments"] == json!([]))
        .then_some(())
    })
    .await;
    assert_eq!(admin.reservation(&recent).await["guest"]["name"], "Ann");
    admin.get(&path(&released, "")).await.expect(404);
    server.wait_until_outboxes_empty().await;
    server
}

async fn require_no_traces_at(mut server: TestServer, clock: &WallClock, time: &str) {
    shift(&mut server, clock, time).await;
    eventually("the old bytes to leave", || async {
        files_with_traces(&server.data).is_empty().then_some(())
    })
    .await;
    server.stop();
    assert_eq!(stores_with_traces(&server.data), [""; 0]);
}

/// Starts the server again at a later time.
async fn shift(server: &mut TestServer, clock: &WallClock, by: &str) {
    server.stop();
    clock.shift(by);
    server.start().await;
    server.operate(&["cluster", "confirm-clock"]).done();
}

#[tokio::test]
async fn a_guest_to_whom_the_hotel_owes_cash_is_not_erased() {
    let server = TestServer::open().await;
    let (admin, river) = (server.admin().await, server.hotel_id("river").await);
    let offer = admin.offer(&river, &Stay::from_day(30, 1), "Flexible").await;
    let booking =
        json!({"offer": offer, "guest": {"name": NAME, "email": EMAIL}, "payment_mode": "at_hotel"});
    let booked = admin.post(&format!("/v1/hotels/{river}/reservations"), &booking).await.expect(201).json();
    assert_eq!(admin.settled(admin.pay(&booked, "cash").await).await["status"], "succeeded");
    admin.post(&path(&booked, "/cancel"), &json!({})).await.expect(200);
    let refused =
        admin.post("/v1/privacy/erasures", &json!({"email": EMAIL})).await.problem(409, "data-still-needed");
    assert!(text(&refused["detail"]).contains("staff must settle"), "{refused}");
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn an_erased_guest_leaves_no_trace_on_the_disk() {
        let mut server = TestServer::open().await;
        let (admin, partner, river) =
            (server.admin().await, server.booker().await, server.hotel_id("river").await);
        let token = register(&server).await;
        let guest = Person::new(EMAIL, PASSWORD).signed_in(&server, SCOPES).await;
        let (stay, payment) = book(&guest, &river, 2, json!({})).await;
        let walk_in = write_at_the_desk(&admin, &river, &stay).await;
        let offer = partner.offer(&river, &Stay::from_day(30, 1), "Flexible").await;
        let named = json!({"offer": null, "stays": [{"offer": offer, "guest_name": "Quaxley senior"}]});
        let (cancelled, _) = book(&partner, &river, 30, named).await;
        partner.post(&path(&cancelled, "/cancel"), &json!({})).await.expect(200);
        let (moved, _) =
            book(&partner, &river, 40, json!({"requests": "None", "guest": {"name": "Ann", "email": EMAIL}}))
                .await;
        let other = json!({"guest": {"name": "Ann", "email": "ann@guest.example"}});
        partner.patch(&path(&moved, ""), &other).await.expect(200);

        // Until the address is verified, it may be another person's.
        let own = || async { guest.get("/v1/users/me/export").await.expect(200).json() };
        assert_eq!(own().await["reservations"].as_array().unwrap().len(), 1);
        server.anyone().post("/v1/users/verify-email", &json!({"token": token})).await.expect(204);
        assert_eq!(own().await["reservations"].as_array().unwrap().len(), 2);
        let app = Person::new(EMAIL, PASSWORD).signed_in(&server, "profile").await;
        app.get("/v1/users/me/export").await.expect(403);

        let refused = server.operate(&["privacy", "erase", EMAIL]).refused();
        assert!(refused.contains(&format!("has a stay until {}", day(3))), "{refused}");
        advance(&admin, &river, 10).await;
        let review = json!({"score": 9, "author": NAME, "text": "The Quaxleys will return."});
        guest.put(&path(&stay, "/review"), &review).await.expect(204);
        server.wait_until_outboxes_empty().await;
        let export: Value =
            serde_json::from_str(&server.operate(&["privacy", "export", &EMAIL.to_uppercase()]).done())
                .unwrap();
        assert_eq!((&export["user"]["name"], &export["reviews"][0]["author"]), (&json!(NAME), &json!(NAME)));
        assert_eq!(export["reservations"][0]["requests"], "A cot for Quaxley junior");
        assert_eq!(export["reservations"][1]["stays"][0]["guest_name"], "Quaxley senior");
        assert_eq!(export["former_reservation_ids"], json!([moved["id"]]));
        assert_eq!(export["payments"].as_array().unwrap().len(), 4);
        assert_eq!(export["reservations"][0]["other_texts"], json!(["Flowers for Quaxley", "Quaxley-1"]));
        assert_eq!(export["guest_records"][0]["note_texts"], json!(["Quaxley likes the garden"]));
        let link = server.mail(EMAIL, "confirmed").await.link(&format!("{}/bookings/", server.url)).unwrap();
        assert!(files_with_traces(&server.data).len() > 3);
        let new = json!({"email": "quaxley@new.example", "password": PASSWORD});
        guest.put("/v1/users/me/email", &new).await.expect(200);
        server.wait_until_outboxes_empty().await;

        let before = admin.reservation(&stay).await;
        assert!(server.operate(&["privacy", "export", &walk_in]).done().contains("Yolanda"));
        assert!(
            server.operate(&["privacy", "erase", &walk_in]).done().starts_with("Removed: 1 guest record.")
        );
        let erased = server.operate(&["privacy", "erase", EMAIL, "--now"]).done();
        assert!(erased.contains("Erased: the account, 3 reservations, 4 payments, 1 review."), "{erased}");
        assert_eq!(files_with_traces(&server.data), [] as [PathBuf; 0]);
        let after = admin.reservation(&stay).await;
        assert_eq!(after["guest"], json!({"name": "Anonymised guest"}));
        assert_eq!((&after["total"], &after["paid"]), (&before["total"], &before["paid"]));
        assert_eq!(admin.reservation(&moved).await["guest"]["email"], "ann@guest.example");
        server.anyone().get(link.trim_start_matches(&server.url)).await.expect(410);
        let receipt =
            admin.get(&format!("/v1/payments/{}/receipt.pdf", text(&payment["id"]))).await.expect(200);
        let receipt = test_support::pdf_text(&receipt.bytes);
        assert!(
            receipt.contains("Anonymised guest") && receipt.contains(text(&payment["receipt_number"])),
            "{receipt}"
        );
        server.assert_invariants().await;
        server.stop();
        assert_eq!(stores_with_traces(&server.data), [""; 0]);
        server.start().await;
        assert!(server.operate(&["privacy", "erase", EMAIL]).done().starts_with("No account"));
    }

    #[tokio::test]
    async fn managers_erase_the_bookings_of_their_hotels_and_invoices_stay() {
        let mut server = TestServer::open().await;
        let (admin, partner) = (server.admin().await, server.booker().await);
        let (river, attic) = (server.hotel_id("river").await, server.hotel_id("attic").await);
        register(&server).await;
        admin.patch(&format!("/v1/hotels/{river}"), &json!({"vat_id": "PL5260250274"})).await.expect(200);
        let invoice = json!({"invoice_address": {"name": "Acme", "address": "Am Markt 1, Lübeck"}});
        let ((invoiced, payment), (elsewhere, _)) =
            (book(&partner, &river, 2, invoice).await, book(&partner, &attic, 20, json!({})).await);
        advance(&admin, &river, 10).await;
        let (id, secret) = server.new_client("hotel:manage", &[&river]).await;
        let (manager, request) = (server.sign_in(&id, &secret).await, json!({"email": EMAIL}));
        let export = manager.post("/v1/privacy/exports", &request).await.expect(200).json();
        assert!(
            export.get("user").is_none() && export["reservations"].as_array().unwrap().len() == 1,
            "{export}"
        );
        manager.post("/v1/privacy/erasures", &json!({"email": "nobody"})).await.complains_of(
            400,
            "invalid-request",
            "/email",
        );
        admin.post("/v1/privacy/erasures", &request).await.problem(409, "data-still-needed");

        let erased = manager.post("/v1/privacy/erasures", &request).await.expect(200).json();
        assert_eq!((&erased["account_closed"], &erased["reservation_count"]), (&json!(false), &json!(1)));
        // The invoice is issued in the night after the departure.
        let year: i32 = day(4)[..4].parse().unwrap();
        assert_eq!(erased["kept"][0]["reservation_id"], invoiced["id"]);
        assert_eq!(erased["kept"][0]["until"], format!("{}-12-31", year + 10));
        server.kill();
        server.start().await;
        assert_eq!(partner.reservation(&invoiced).await["guest"]["email"], json!(null));
        assert_eq!(partner.reservation(&elsewhere).await["guest"]["email"], EMAIL);
        let receipt =
            partner.get(&format!("/v1/payments/{}/receipt.pdf", text(&payment["id"]))).await.expect(200);
        let receipt = test_support::pdf_text(&receipt.bytes);
        assert!(receipt.contains(NAME) && receipt.contains("Am Markt 1"), "{receipt}");
        assert_eq!(
            admin.post("/v1/privacy/exports", &request).await.expect(200).json()["user"]["email"],
            EMAIL
        );
    }

    #[tokio::test]
    async fn old_stays_holds_accounts_and_mail_files_are_erased_and_leave_the_disk_by_themselves() {
        let clock = WallClock::right();
        let server = after_retention(&clock).await;
        require_no_traces_at(server, &clock, "+41d").await;
    }

    #[tokio::test]
    async fn an_erased_name_leaves_the_disk_within_a_day_although_the_vacuum_of_retention_waits() {
        let clock = WallClock::right();
        let server = after_retention(&clock).await;
        let (admin, river) = (server.admin().await, server.hotel_id("river").await);
        let held = hold(&admin, &river, 40, json!({})).await;
        admin.post(&path(&held, "/cancel"), &json!({})).await.expect(200);
        let erased = admin.post("/v1/privacy/erasures", &json!({"email": EMAIL})).await.expect(200).json();
        // The name is also in the old bytes of a payment, which this erasure does not find.
        assert_eq!((&erased["reservation_count"], &erased["payment_count"]), (&json!(1), &json!(0)));
        server.wait_until_outboxes_empty().await;
        require_no_traces_at(server, &clock, "+11d").await;
    }
}
