//! Ordinary work with the default settings, in which a hotel or a guest could lose money or data. A night costs 107.00 with 7% VAT.

mod corrections;
mod debts;
mod documents;
mod people;
mod rooms;

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, day, hotel};

use crate::journeys::privacy::path;
use crate::journeys::text;

fn inn() -> Value {
    let mut inn = hotel("inn", "Inn", 60);
    (inn["currency"], inn["vat_id"]) = ("EUR".into(), "PL5260250274".into());
    inn["taxes"] = json!([
        {"name": "VAT", "kind": "vat", "percent": 7, "included": true},
        {"name": "VAT", "kind": "vat", "percent": 19, "included": true, "applies_to": "other"},
    ]);
    inn["room_types"][0]["rate_plans"][0]["amount"] = 10_700.into();
    inn
}

/// The desk of one hotel, whose clock shows noon of tomorrow.
struct Desk {
    server: TestServer,
    staff: Caller,
    hotel: String,
}

impl Desk {
    async fn open() -> Self {
        Self::of(inn()).await
    }

    async fn of(hotel: Value) -> Self {
        let server = TestServer::plan().hotels(vec![hotel]).open().await;
        let (staff, hotel) = (server.admin().await, server.hotel_id("inn").await);
        crate::journeys::privacy::advance(&staff, &hotel, 1).await;
        Self { server, staff, hotel }
    }

    fn at(&self, rest: &str) -> String {
        format!("/v1/hotels/{}{rest}", self.hotel)
    }

    async fn go_to(&self, days: i64) {
        let now = json!({"now": format!("{}T12:00:00Z", day(days))});
        self.staff.post(&format!("/v1/test-clocks/{}/advance", self.hotel), &now).await.expect(200);
        self.server.wait_until_outboxes_empty().await;
    }

    async fn get(&self, path: &str) -> Value {
        self.staff.get(path).await.expect(200).json()
    }

    /// A request that succeeds.
    async fn post(&self, path: &str, body: Value) -> Value {
        let answer = self.staff.post(path, &body).await;
        assert!(answer.status < 300, "{path}: {}", answer.text());
        if answer.status == 204 { Value::Null } else { answer.json() }
    }

    async fn act(&self, booked: &Value, rest: &str, body: Value) -> Value {
        self.post(&path(booked, rest), body).await
    }

    /// A stay that is paid at the hotel.
    async fn book(&self, stay: Stay, more: Value) -> Value {
        let offer = self.staff.offer(&self.hotel, &stay, "Flexible").await;
        let mut booking =
            json!({"offer": offer, "guest": {"name": "Ola", "email": OLA}, "payment_mode": "at_hotel"});
        booking.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
        self.post(&self.at("/reservations"), booking).await
    }

    async fn pay(&self, booked: &Value, method: &str, amount: i64) -> String {
        let new = json!({"reservation_id": booked["id"], "payment_method": method, "amount": amount});
        let payment = self.staff.settled(self.post("/v1/payments", new).await).await;
        self.server.wait_until_outboxes_empty().await;
        format!("/v1/payments/{}", text(&payment["id"]))
    }

    async fn balance(&self, booked: &Value) -> i64 {
        self.server.wait_until_outboxes_empty().await;
        amount(&self.staff.reservation(booked).await["balance"])
    }

    async fn tasks(&self, booked: &Value) -> Vec<String> {
        let audit = self.get(&self.at("/night-audit")).await;
        let own = list(&audit["tasks"]).iter().filter(|task| task["reservation_id"] == booked["id"]);
        own.map(|task| text(&task["kind"]).to_owned()).collect()
    }

    async fn end(self) {
        self.server.wait_until_outboxes_empty().await;
        self.server.assert_invariants().await;
    }
}

const OLA: &str = "ola@guest.example";

fn nights(first: i64, count: i64) -> Stay {
    Stay::from_day(first, count)
}

fn euros(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

#[track_caller]
fn amount(of: &Value) -> i64 {
    of["amount"].as_i64().unwrap_or_else(|| panic!("no amount: {of}"))
}

#[track_caller]
fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("no list: {value}"))
}
