//! Copies of a store, which must not act beside the original.

use std::process::Command;

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, eventually};

use crate::faults::health::failing;
use crate::faults::shared_bank::SharedBank;
use crate::faults::shipping::{shipped, status_of, to_folder};
use crate::faults::text;

#[tokio::test]
async fn a_copy_of_a_data_directory_has_no_effects_until_it_takes_over() {
    let mut original = TestServer::open().await;
    let (id, secret) =
        original.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let archive = original.path().join("drill.backup").display().to_string();
    original.operate(&["backup", "create", &archive]).done();
    let key = original.data.join("cluster.key").display().to_string();
    let drill = original.auberge(&["backup", "verify", &archive, "--key", &key, "--drill"]).done();
    assert!(drill.contains("no invariant violated"), "{drill}");
    original.stop();
    let data = original.path().join("copy");
    assert!(Command::new("cp").arg("-a").args([&original.data, &data]).status().unwrap().success());
    original.start().await;
    original.operate(&["cluster", "status"]).done();

    let mut copy = TestServer::plan().data(data.clone()).open().await;
    assert!(copy.log().contains("--take-over"), "{}", copy.log());
    let account = json!({"email": "ann@guest.example", "password": "a long sentence", "name": "Ann"});
    copy.anyone().post("/v1/users", &account).await.expect(201);
    eventually("the status", || async {
        copy.operate(&["cluster", "status", "--url", &copy.url])
            .status()
            .contains("stop the original")
            .then_some(())
    })
    .await;
    // It stays paused in its new place.
    copy.stop();
    copy.start().await;
    assert!(copy.log().contains("--take-over") && copy.mails().is_empty(), "{}", copy.log());

    copy.stop();
    copy.auberge(&["restore", "--take-over", "--data", &data.display().to_string()]).done();
    copy.start().await;
    copy.mail("ann@guest.example", "confirm your address").await;
    let partner = copy.sign_in(&id, &secret).await;
    let offer = partner.offer(&copy.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let paid = partner.pay(&partner.hold(&offer, "ann@guest.example").await, "pm_card_visa").await;
    assert_eq!(paid["status"], "succeeded");
}

async fn book(partner: &Caller, hotel: &str, email: &str, language: &str) -> Value {
    let offer = partner.offer(hotel, &Stay::from_day(30, 2), "Flexible").await;
    let body = json!({"offer": offer, "guest": {"name": "Ann Guest", "email": email, "language": language}});
    let held = partner.post("/v1/reservations", &body).await.expect(201).json();
    partner.settled(partner.pay(&held, "pm_card_visa").await).await
}

#[tokio::test]
async fn neither_a_copy_nor_a_restored_store_charges_or_refunds_beside_the_original() {
    let bank = SharedBank::open().await;
    let mut original = bank.server().open().await;
    let (id, secret) =
        original.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let hotel = original.hotel_id("river").await;
    let live = book(&original.sign_in(&id, &secret).await, &hotel, "live@guest.example", "en").await;
    original.wait_until_outboxes_empty().await;
    let path = |name: &str| original.path().join(name).display().to_string();
    let (archive, copied, restored) = (path("backup"), path("copied"), path("restored"));
    let key = original.data.join("cluster.key").display().to_string();
    original.operate(&["backup", "create", &archive]).done();
    original.auberge(&["restore", &archive, "--key", &key, "--data", &restored]).done();
    std::fs::copy(original.data.join("admin.json"), format!("{restored}/admin.json")).unwrap();
    original.stop();
    assert!(Command::new("cp").arg("-a").arg(&original.data).arg(&copied).status().unwrap().success());
    original.start().await;

    for data in [copied, restored] {
        let drill = bank.server().data(data.clone().into()).hotels(Vec::new()).open().await;
        let partner = drill.sign_in(&id, &secret).await;
        let cancel = format!("/v1/reservations/{}/cancel", text(&live["reservation_id"]));
        partner.post(&cancel, &json!({})).await.expect(200);
        let offer = partner.offer(&hotel, &Stay::from_day(50, 1), "Flexible").await;
        let held = partner.hold(&offer, "drill@guest.example").await;
        let payment = json!({"reservation_id": held["id"], "payment_method": "pm_card_visa"});
        partner.post("/v1/payments", &payment).header("prefer", "wait=2").await;
        let at_bank = || async { (bank.count("payment_intents").await, bank.count("refunds").await) };
        assert_eq!(at_bank().await, (1, 0), "charges and refunds beside {data}");
        if data.ends_with("restored") {
            // Nothing but the pause has kept them from the bank.
            drill.operate(&["restore", "--take-over", "--running", "--url", &drill.url]).done();
            eventually("the charge and the refund", || async { (at_bank().await == (2, 1)).then_some(()) })
                .await;
        }
    }
}

#[tokio::test]
async fn a_restored_store_replaces_the_original_and_leaves_lost_bookings_to_staff() {
    let bank = SharedBank::open().await;
    let mut original = bank.server().open().await;
    let (id, secret) =
        original.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let (partner, hotel) = (original.sign_in(&id, &secret).await, original.hotel_id("river").await);
    let kept = book(&partner, &hotel, "kept@guest.example", "en").await;
    let archive = original.path().join("backup").display().to_string();
    original.operate(&["backup", "create", &archive]).done();
    let refunded = book(&partner, &hotel, "refunded@guest.example", "de").await;
    let settled = book(&partner, &hotel, "settled@guest.example", "en").await;
    let offer = partner.offer(&hotel, &Stay::from_day(50, 1), "Flexible").await;
    let held = partner.hold(&offer, "waits@guest.example").await;
    original.wait_until_outboxes_empty().await;

    // The original still runs.
    let (key, data) =
        (original.data.join("cluster.key").display().to_string(), original.path().join("restored"));
    original.auberge(&["restore", &archive, "--key", &key, "--data", &data.display().to_string()]).done();
    std::fs::copy(original.data.join("admin.json"), data.join("admin.json")).unwrap();
    let restored = bank.server().data(data).hotels(Vec::new()).open().await;
    let operate = |arguments: &[&str]| restored.operate(&[arguments, &["--url", &restored.url]].concat());
    operate(&["restore", "--take-over", "--running"]).done();

    let affected = eventually("the affected guests", || async {
        let listed = operate(&["findings", "list", "--affected", "--json"]).done();
        Some(serde_json::from_str::<Vec<Value>>(&listed).unwrap()).filter(|listed| listed.len() == 2)
    })
    .await;
    let finding = affected.iter().find(|finding| finding["payment_id"] == refunded["id"]).unwrap();
    let stay = Stay::from_day(30, 2);
    assert_eq!(
        ["kind", "hotel_id", "hotel_name", "check_out", "guest_name", "guest_email"]
            .map(|name| text(&finding[name])),
        ["booking_lost", &hotel, "Hotel Rzeka", &stay.check_out, "Ann Guest", "refunded@guest.example"]
    );
    assert_eq!((&finding["amount"], bank.count("refunds").await), (&refunded["amount"], 0));
    assert!(operate(&["findings", "list"]).done().contains("settled@guest.example"));
    assert!(operate(&["findings", "mail", "--all"]).done().contains("emails queued: 2"));
    assert!(operate(&["findings", "mail", "--all"]).done().contains("emails queued: 0"));
    restored.mail("refunded@guest.example", "Wichtig: Ihre Buchung").await;
    let mail = restored.mail("settled@guest.example", "Important: your booking").await;
    assert!(mail.text.contains("Please contact the hotel"), "{}", mail.text);
    operate(&["findings", "refund", text(&kept["id"])]).refused();
    operate(&["findings", "refund", text(&refunded["id"])]).done();
    // As on a node that returns after a recovery with the mails about a lost booking.
    let outboxes = [original.data.join("outbox/."), restored.data.join("outbox")];
    assert!(Command::new("cp").arg("-a").args(outboxes).status().unwrap().success());
    let erase = || operate(&["privacy", "erase", "settled@guest.example", "--now"]);
    assert!(erase().refused().contains("staff must settle"));
    operate(&["findings", "resolve", text(&settled["id"]), "--note", "Booked again"]).done();
    assert!(erase().done().contains("Erased: 1 payment."));
    let left: Vec<_> = restored.mails().into_iter().filter(|mail| mail.text.contains("settled@")).collect();
    assert!(left.is_empty(), "{}", left[0].text);
    let listed = operate(&["findings", "list", "--affected"]).done();
    assert!(listed.contains("refunded@") && !listed.contains("settled@"), "{listed}");
    let later = book(&restored.sign_in(&id, &secret).await, &hotel, "later@guest.example", "en").await;
    assert_eq!(later["status"], "succeeded");
    assert!(
        [kept, refunded, settled].iter().all(|paid| paid["receipt_number"] != later["receipt_number"]),
        "{later}"
    );
    restored.assert_invariants().await;

    // The original has stopped acting, and does not act after a restart either.
    assert!(failing(&original, "instance").await.contains("another instance of this store took over"));
    let (intents, mails) = (bank.count("payment_intents").await, original.mails().len());
    let account = json!({"email": "ann@guest.example", "password": "a long sentence", "name": "Ann"});
    original.anyone().post("/v1/users", &account).await.expect(201);
    let payment = json!({"reservation_id": held["id"], "payment_method": "pm_card_visa"});
    partner.post("/v1/payments", &payment).await.problem(503, "unavailable");
    original.stop();
    original.start().await;
    failing(&original, "instance").await;
    assert_eq!((bank.count("payment_intents").await, original.mails().len()), (intents, mails));
    assert_eq!(bank.count("refunds").await, 1);

    // An operator can return to it.
    original.operate(&["restore", "--take-over", "--running"]).done();
    original.mail("ann@guest.example", "confirm your address").await;
    partner.pay(&held, "pm_card_visa").await;
    partner.once(&held, "confirmed").await;
    failing(&restored, "instance").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_a_bank_an_old_machine_neither_sells_nor_mails_nor_gets_the_backups_back() {
    let folder = tempfile::tempdir().unwrap();
    let plan =
        || TestServer::plan().variable("AUBERGE_PAYMENTS__BANK", "none").variables(to_folder(folder.path()));
    let mut old = plan().open().await;
    let (id, secret) = old.new_client("reservations:read reservations:write", &[]).await;
    let hotel = old.hotel_id("river").await;
    shipped(&old.admin().await).await;
    old.kill();

    let (target, key) = (folder.path().to_str().unwrap(), old.data.join("cluster.key").display().to_string());
    let restore = |name: &str| {
        let data = old.path().join(name);
        old.auberge(&["restore", target, "--key", &key, "--data", data.to_str().unwrap(), "--take-over"])
            .done();
        data
    };
    let (data, last) = (restore("new"), old.path().join("last"));
    let mut new = plan().data(data).hotels(Vec::new()).open().await;
    let partner = new.sign_in(&id, &secret).await;
    let held = partner
        .hold(&partner.offer(&hotel, &Stay::from_day(30, 1), "Flexible").await, "new@guest.example")
        .await;
    shipped(&new.admin().await).await;
    new.kill();

    old.start().await;
    let (partner, admin) = (old.sign_in(&id, &secret).await, old.admin().await);
    let offer = partner.offer(&hotel, &Stay::from_day(31, 1), "Flexible").await;
    let body = json!({"offer": offer, "guest": {"name": "Ann Guest", "email": "old@guest.example"}});
    let sale = partner.post("/v1/reservations", &body).await.status;
    let account = json!({"email": "ann@guest.example", "password": "a long sentence", "name": "Ann"});
    old.anyone().post("/v1/users", &account).await.expect(201);
    if admin.get("/v1/cluster").await.json()["state"] == "healthy" {
        shipped(&admin).await;
    }
    old.auberge(&["restore", target, "--key", &key, "--data", last.to_str().unwrap()]).done();
    let last = TestServer::plan().variable("AUBERGE_PAYMENTS__BANK", "none").data(last).hotels(Vec::new());
    assert_eq!((sale, old.mails().len(), status_of(&last.open().await, &held).await), (503, 0, 200));
    assert!(failing(&old, "instance").await.contains("another instance of this store took over"));
    assert_eq!(old.auberge(&["health", "--url", &old.url]).code, Some(3));
}
