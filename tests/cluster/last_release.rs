//! Upgrades from the real 0.1.0, with a past that it has made, and with what it has got wrong.

use std::path::PathBuf;

use serde_json::{Value, json};
use test_support::{Caller, Cluster, NodePlan, Stay, TestServer, day};

use crate::cluster::next_release::restart;
use crate::cluster::text;
use crate::cluster::upgrade::{begin_upgrade, wait_for_upgrade};
use crate::released::recording::serve;
use crate::released::{Expected, Past, Site};

/// The program, and the past that its own sources play.
async fn last_release() -> (PathBuf, Past) {
    let sources = test_support::workspace().join("target/last-release");
    let program = Some(sources.join("auberge")).filter(|program| program.is_file());
    let mut past = Past::prepare().await;
    past.sources = sources;
    (prerequisites::require("the last release", "run tests/run last-release", program), past)
}

/// The paths of what 0.1.0 has wrong at a hotel without invoices or taxes.
struct Wrong {
    hotel: String,
    /// It has paid its bill, and has a credit.
    company: String,
    /// Its discount has lowered the portal's debt.
    goodwill: String,
    /// It is erased, and still has its buyer.
    erased: String,
}

async fn post(admin: &Caller, path: &str, body: Value) -> Value {
    let answer = admin.post(path, &body).await;
    assert!(answer.status < 300, "{path}: {}", answer.text());
    answer.json()
}

impl Wrong {
    async fn make(admin: &Caller) -> Self {
        let mut inn = test_support::hotel("wrong", "The Inn", 9);
        (inn["taxes"], inn["invoicing"]) = (json!([]), json!({"disabled": true}));
        let created = post(admin, "/v1/hotels", inn).await;
        let (id, of) =
            (text(&created["id"]), |booked: &Value| format!("/v1/reservations/{}", text(&booked["id"])));
        let hotel = format!("/v1/hotels/{id}");
        let offer = admin.offer(id, &Stay::from_day(30, 1), "Saver").await;
        let booking = json!({"offer": offer, "guest": {"name": "Ola", "email": "ola@wrong.example"}, "payment_mode": "at_hotel"});

        let new =
            json!({"name": "Wisła", "address": "Rynek 1", "city": "Kraków", "country": "PL", "pays": "all"});
        let company = post(admin, &format!("{hotel}/companies"), new).await;
        let billed = json!({"offer": offer, "guest": {"name": "Bo"}, "payment_mode": "at_hotel"});
        let billed = of(&post(admin, &format!("{hotel}/reservations"), billed).await);
        admin.put(&format!("{billed}/company"), &json!({"company_id": company["id"]})).await.expect(200);
        post(admin, &format!("{billed}/cancel"), json!({"fee": {"amount": 8_000, "currency": "PLN"}})).await;
        let company = format!("{hotel}/companies/{}", text(&company["id"]));
        post(admin, &format!("{company}/payments"), json!({"amount": 8_000})).await;

        let total = json!({"amount": 10_000, "currency": "PLN"});
        let stay = json!({"room_type_id": created["room_types"][0]["id"], "check_in": day(5), "check_out": day(6), "adults": 1, "total": total});
        let prepaid = json!({"revision": 1, "status": "confirmed", "guest": {"name": "Cy"}, "stays": [stay], "paid_at_channel": true});
        let goodwill =
            of(&admin.put(&format!("{hotel}/channel-reservations/portal/A1"), &prepaid).await.json());
        post(admin, &format!("{goodwill}/folio/discounts"), json!({"amount": 2_000})).await;

        let booked = post(admin, &format!("{hotel}/reservations"), booking).await;
        let erased = of(&booked);
        admin
            .patch(&erased, &json!({"invoice_address": {"name": "Kowal", "address": "Rynek 2"}}))
            .await
            .expect(200);
        admin.settled(admin.pay(&booked, "bank_transfer").await).await;
        post(admin, &format!("{erased}/cancel"), json!({"fee": {"amount": 8_000, "currency": "PLN"}})).await;
        post(admin, "/v1/privacy/erasures", json!({"email": "ola@wrong.example"})).await;

        assert_eq!(admin.get(&goodwill).await.json()["balance"]["amount"], 0);
        assert!(admin.get(&erased).await.text().contains("Kowal"));
        Self { hotel, company, goodwill, erased }
    }

    async fn assert_repaired_or_listed(&self, admin: &Caller, expected: &Expected) {
        expected.assert_served_by(admin).await;
        expected.assert_booking_works(admin).await;
        assert!(!admin.get(&self.erased).await.expect(200).text().contains("Kowal"));
        assert_eq!(admin.get(&self.goodwill).await.json()["balance"]["amount"], -2_000);
        let audit = admin.get(&format!("{}/night-audit", self.hotel)).await.expect(200).json();
        assert!(
            audit["tasks"].to_string().contains("owed_to_guest") && audit["untaxed_from"].is_string(),
            "{audit}"
        );

        let own = |rest: &str| format!("{}/{rest}", self.company);
        admin.post(&own("refunds"), &json!({"amount": 8_000})).await.problem(409, "not-invoiceable");
        post(admin, &own("invoices"), json!({"until": day(60)})).await;
        assert_eq!(admin.get(&own("account")).await.json()["ages"]["balance"]["amount"], 0);
    }
}

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a second build: part of `tests/run long`"]
    async fn a_machine_is_upgraded() {
        let ((old, past), scratch) = (last_release().await, tempfile::tempdir().unwrap());
        let data = scratch.path().join("data");
        let (mut server, site) = past.serve(TestServer::plan().localhost(), &old, &data).await;
        let expected = past.play(&site).await;
        let wrong = Wrong::make(&server.admin().await).await;
        server.wait_until_outboxes_empty().await;
        server.stop();

        let server = serve(&test_support::binary(), &data).await;
        wrong.assert_repaired_or_listed(&server.admin().await, &expected).await;
        server.assert_invariants().await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a second build: part of `tests/run long`"]
    async fn three_nodes_are_upgraded() {
        let ((old, past), this) = (last_release().await, test_support::binary());
        let node = NodePlan { variables: past.variables(), program: Some(old), ..NodePlan::default() };
        let names = ["n1", "n2", "n3"];
        let plan = names.iter().fold(Cluster::plan(3), |plan, name| plan.node(name, node.clone()));
        let mut cluster = plan.hotels(Vec::new()).open().await;
        let expected = past.play(&Site::of_cluster(&cluster)).await;
        let wrong = Wrong::make(&cluster.admin("n1").await).await;
        cluster.wait_until_outboxes_empty("n1").await;

        begin_upgrade(&cluster, Some(&this), &[]).await;
        for name in names {
            restart(&mut cluster, name, &this);
        }
        wait_for_upgrade(&cluster, "the completion", |state| state["last"].is_object()).await;
        cluster.wait_until_healthy().await;
        wrong.assert_repaired_or_listed(&cluster.admin("n1").await, &expected).await;
        cluster.wait_until_outboxes_empty("n1").await;
        cluster.assert_invariants("n1");
    }
}
