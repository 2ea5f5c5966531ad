//! Copies of a store, which must not act beside the original.

use std::process::Command;

use serde_json::{Value, json};
use test_support::{BackgroundProcess, Caller, Plan, Stay, TestServer, eventually};

use crate::faults::health::failing;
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

/// A bank in a process of its own, which several servers can share.
struct SharedBank {
    process: BackgroundProcess,
    _directory: tempfile::TempDir,
}

impl SharedBank {
    async fn open() -> Self {
        let directory = tempfile::tempdir().unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_auberge"));
        command.args(["bank", "--url", "http://127.0.0.1:9", "--data"]).arg(directory.path().join("data"));
        let mut process = BackgroundProcess::start(&mut command, &directory.path().join("bank.log"));
        process.wait_for_log("webhook_secret").await.unwrap();
        Self { process, _directory: directory }
    }

    fn setting(&self, name: &str) -> String {
        let printed = self.process.log();
        let value = printed.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(" = "));
        value.unwrap().trim_matches('"').to_owned()
    }

    fn server(&self) -> Plan {
        let plan = TestServer::plan()
            .variable("AUBERGE_PAYMENTS__BANK", "stripe")
            .variable("AUBERGE_PAYMENTS__RECONCILE_EVERY", "1s");
        ["base_url", "secret_key", "publishable_key", "webhook_secret"].into_iter().fold(
            plan,
            |plan, name| {
                plan.variable(&format!("AUBERGE_PAYMENTS__{}", name.to_uppercase()), self.setting(name))
            },
        )
    }

    async fn count(&self, objects: &str) -> usize {
        let bank = Caller::new(self.setting("base_url")).with_token(self.setting("secret_key"));
        bank.get(&format!("/v1/{objects}?limit=100")).await.json()["data"].as_array().unwrap().len()
    }
}

async fn book(partner: &Caller, hotel: &str, email: &str, language: &str) -> Value {
    let offer = partner.offer(hotel, &Stay::from_day(30, 2), "Flexible").await;
    let body = json!({"offer": offer, "guest": {"name": "Ann Guest", "email": email, "language": language}});
    let held = partner.post("/v1/reservations", &body).await.expect(201).json();
    partner.settled(partner.pay(&held, "pm_card_visa").await).await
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
    let erase = || operate(&["privacy", "erase", "settled@guest.example"]);
    assert!(erase().refused().contains("staff must settle"));
    operate(&["findings", "resolve", text(&settled["id"]), "--note", "Booked again"]).done();
    assert!(erase().done().contains("Erased: 1 payment."));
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
    let offer = partner.offer(&hotel, &Stay::from_day(50, 1), "Flexible").await;
    let held = partner.hold(&offer, "waits@guest.example").await;
    let payment = json!({"reservation_id": held["id"], "payment_method": "pm_card_visa"});
    partner.post("/v1/payments", &payment).header("prefer", "wait=0").await;
    original.stop();
    original.start().await;
    failing(&original, "instance").await;
    assert_eq!((bank.count("payment_intents").await, original.mails().len()), (intents, mails));
    assert_eq!(bank.count("refunds").await, 1);

    // An operator can return to it.
    original.operate(&["restore", "--take-over", "--running"]).done();
    original.mail("ann@guest.example", "confirm your address").await;
    partner.once(&held, "confirmed").await;
    failing(&restored, "instance").await;
}
