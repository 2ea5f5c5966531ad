//! Who reads and erases whose data.

use super::*;
use crate::journeys::sign_in::{Person, Session, register, submit, verify};

const OWN: &str = "profile reservations:read reservations:write payments:read payments:write";
const PASSWORD: &str = "a password of some length";

async fn account(server: &TestServer, email: &str, name: &str) -> Person {
    let new = json!({"email": email, "password": PASSWORD, "name": name});
    server.anyone().post("/v1/users", &new).await.expect(201);
    let person = Person::new(email, PASSWORD);
    verify(server, &person).await;
    person
}

async fn erase_own(server: &TestServer, email: &str) {
    let mut cookie = String::new();
    let credentials = [("email", email), ("password", PASSWORD)];
    submit(server, &mut cookie, ["/sign-in"; 2], &credentials).await;
    submit(server, &mut cookie, ["/account/erase"; 2], &credentials[1..]).await;
    server.wait_until_outboxes_empty().await;
}

#[tokio::test]
async fn the_mailbox_of_an_agency_neither_exports_nor_erases_its_travellers() {
    let desk = Desk::open().await;
    let email = "trips@agency.example";
    let agency = account(&desk.server, email, "Travel Agency").await.signed_in(&desk.server, OWN).await;
    let by_phone = desk.book(nights(1, 1), json!({"guest": {"name": "Ann Berg", "email": email}})).await;
    let guest = json!({"guest": {"name": "Bo Dahl", "email": email}});
    let (signed_in, _) = crate::journeys::privacy::book(&agency, &desk.hotel, 2, guest).await;
    for booked in [&by_phone, &signed_in] {
        desk.act(booked, "/notes", json!({"text": "Snores"})).await;
    }
    desk.go_to(5).await;
    let export = async || agency.get("/v1/users/me/export").await.expect(200).text();
    let exported = export().await;
    assert!(
        exported.contains("Bo Dahl") && !exported.contains("Snores") && !exported.contains("Berg"),
        "{exported}"
    );
    agency.patch("/v1/users/me", &json!({"name": "Ann Berg"})).await.expect(200);
    assert!(!export().await.contains("Snores"), "another name is enough");
    erase_own(&desk.server, email).await;
    for (booked, name) in [(&by_phone, "Ann Berg"), (&signed_in, "Bo Dahl")] {
        assert_eq!(desk.staff.reservation(booked).await["guest"]["name"], name);
    }
    desk.end().await;
}

#[tokio::test]
async fn a_stranger_who_books_with_the_name_and_phone_of_a_guest_cannot_erase_the_record() {
    let desk = Desk::open().await;
    let ann = |email: &str| json!({"name": "Ann Berg", "phone": "+48 12 555 0199", "email": email});
    let record = desk.post(&desk.at("/guests"), ann("ann@guest.example")).await;
    let email = "other@guest.example";
    let stranger = account(&desk.server, email, "Ann Berg").await.signed_in(&desk.server, OWN).await;
    let (booked, _) =
        crate::journeys::privacy::book(&stranger, &desk.hotel, 2, json!({"guest": ann(email)})).await;
    assert_eq!(desk.staff.reservation(&booked).await["guest_id"], record["id"]);
    desk.go_to(5).await;
    erase_own(&desk.server, email).await;
    let left = desk.get(&desk.at(&format!("/guests/{}", text(&record["id"])))).await;
    assert!(!left.to_string().contains(email), "{left}");
    desk.end().await;
}

#[tokio::test]
async fn the_clients_and_the_mails_of_a_removed_manager_end_unless_they_are_taken_over() {
    let desk = Desk::open().await;
    let manager = account(&desk.server, "mia@inn.example", "Mia").await;
    desk.server
        .operate(&["user", "grant", &manager.email, "--hotel", &desk.hotel, "--role", "manager"])
        .done();
    let mia = manager.signed_in(&desk.server, "profile staff:write hotel:manage reservations:read").await;
    mia.patch(&desk.at(""), &json!({"email": manager.email, "emergency_list_time": "06:00"}))
        .await
        .expect(200);
    let clients = desk.at("/clients");
    let make = async |name: &str| {
        mia.post(&clients, &json!({"name": name, "scope": "stays:read"})).await.expect(200).json()
    };
    let (_, till) = (make("Mine").await, make("Till").await);
    let user = mia.get("/v1/users/me").await.expect(200).json()["id"].take();
    desk.staff.post(&format!("{clients}/{}/take-over", text(&till["client_id"])), &json!({})).await;
    desk.staff.delete(&desk.at(&format!("/staff/{}", text(&user)))).await.expect(204);
    desk.server.wait_until_outboxes_empty().await;
    let left = desk.get(&clients).await;
    assert_eq!(list(&left["items"]).iter().map(|client| text(&client["name"])).collect::<Vec<_>>(), ["Till"]);
    assert!(!desk.get(&desk.at("")).await.to_string().contains(&manager.email));
}

#[tokio::test]
async fn a_partner_reads_none_of_the_words_of_staff_and_an_erasure_removes_them() {
    let desk = Desk::open().await;
    let partner = desk.server.booker().await;
    let more = json!({"guest": {"name": "Ola", "email": OLA}, "invoice_address": {"name": "Kowal", "address": "Rynek 1"}});
    let (booked, payment) = crate::journeys::privacy::book(&partner, &desk.hotel, 2, more).await;
    let payment = format!("/v1/payments/{}", text(&payment["id"]));
    desk.act(&booked, "/folio/discounts", json!({"amount": 500, "reference": "Bedbugs"})).await;
    desk.post(&format!("{payment}/refunds"), json!({"amount": 500, "reason": "Bedbugs"})).await;
    desk.go_to(5).await;
    let reads = async |reader: &Caller, word: &str| {
        let mut all = String::new();
        for url in [path(&booked, ""), path(&booked, "/folio"), payment.clone(), "/v1/events".into()] {
            all += &reader.get(&url).await.expect(200).text();
        }
        all.contains(word)
    };
    assert!(reads(&desk.staff, "Bedbugs").await && !reads(&partner, "Bedbugs").await);
    desk.post("/v1/privacy/erasures", json!({"email": OLA})).await;
    assert!(!reads(&desk.staff, "Bedbugs").await && !reads(&desk.staff, "Kowal").await);
    desk.end().await;
}

#[tokio::test]
async fn an_erasure_names_the_damaged_files_that_it_does_not_reach() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(20, 1), json!({})).await;
    desk.act(&booked, "/cancel", json!({})).await;
    std::fs::create_dir_all(desk.server.data.join("damaged/reservations-0")).unwrap();
    let erased = desk.server.operate(&["privacy", "erase", OLA, "--now"]);
    assert!(erased.code == Some(3) && erased.err.contains("/damaged"), "{erased:?}");
}

#[tokio::test]
async fn a_guest_who_cancels_with_the_door_code_is_a_task_until_it_is_changed() {
    let keys = |code: &str| json!([{"language": "en", "keys": code}]);
    let mut hotel = inn();
    hotel["mail_texts"] = keys("Code 1234");
    let desk = Desk::of(hotel).await;
    let booked = desk.book(nights(3, 1), json!({})).await;
    desk.act(&booked, "/send-keys", json!({})).await;
    desk.act(&booked, "/cancel", json!({})).await;
    assert_eq!(desk.tasks(&booked).await, ["keys_exposed"]);
    desk.staff.patch(&desk.at(""), &json!({"mail_texts": keys("Code 5678")})).await.expect(200);
    assert_eq!(desk.tasks(&booked).await, [""; 0]);
}

#[tokio::test]
async fn a_file_is_not_parsed_for_staff_who_may_not_import() {
    let desk = Desk::open().await;
    let person = account(&desk.server, "rita@inn.example", "Rita").await;
    desk.server
        .operate(&["user", "grant", &person.email, "--hotel", &desk.hotel, "--role", "receptionist"])
        .done();
    let rita = person.signed_in(&desk.server, "hotel:manage").await;
    rita.post(&desk.at("/reservations/import?dry_run=true"), &json!({"csv": "nonsense"})).await.expect(403);
}

mod with_tools {
    use test_support::WallClock;

    use super::*;

    #[tokio::test]
    async fn a_stale_sign_in_gives_nothing_away_by_a_setting_or_a_name() {
        let clock = WallClock::right();
        let mut server = TestServer::plan().hotels(vec![inn()]).variables(clock.variables()).open().await;
        let owner = register(&server, "owner@inn.example").await;
        verify(&server, &owner).await;
        server.operate(&["user", "grant", &owner.email, "--administrator"]).done();
        let mut session =
            Session::begin(&server, &owner, "hotel:manage reservations:read payments:write").await;
        server.stop();
        clock.shift("+11m");
        server.start().await;
        let (stale, hotel) = (session.refreshed(&server).await, server.hotel_id("inn").await);
        let desk = Desk { staff: stale, hotel, server };
        let offer = desk.staff.offer(&desk.hotel, &nights(30, 1), "Flexible").await;
        let mut statuses = Vec::new();
        for nth in 0..22 {
            let name = if nth < 21 { "Pay at evil.example" } else { "Ann Berg" };
            let guest = json!({"name": name, "email": format!("stranger{nth}@guest.example")});
            let booking = json!({"offer": offer, "guest": guest, "payment_mode": "at_hotel"});
            statuses.push(desk.staff.post(&desk.at("/reservations"), &booking).await.status);
        }
        assert_eq!(statuses[19..], [201, 403, 201]);

        let booked = desk.book(nights(40, 1), json!({"guest": {"name": "Ola"}})).await;
        let refunds = format!("{}/refunds", desk.pay(&booked, "pm_card_visa", 10_700).await);
        desk.staff.post(&refunds, &json!({"amount": 1_000, "beyond_credit": "discount"})).await.expect(403);
        assert_eq!(desk.balance(&booked).await, 0);

        let room_type = desk.get(&desk.at("")).await["room_types"][0].take();
        let prices = json!({"from": day(9), "to": day(9), "prices": [{"rate_plan_id": room_type["rate_plans"][0]["id"], "amount": 100}]});
        desk.staff
            .put(&desk.at(&format!("/room-types/{}/calendar", text(&room_type["id"]))), &prices)
            .await
            .expect(403);
        for (change, status) in [
            (json!({"promotions": [{"code": "SOME", "percent": 10}]}), 200),
            (json!({"promotions": [{"code": "FREE", "percent": 100}]}), 403),
            (json!({"guest_register": {"retention_months": 1}}), 403),
            (json!({"card_incidentals_max_amount": 9_000_000}), 403),
            (json!({"extras": [{"name": "evil。example", "amount": 100, "per": "stay"}]}), 403),
        ] {
            assert_eq!(desk.staff.patch(&desk.at(""), &change).await.status, status, "{change}");
        }
    }
}
