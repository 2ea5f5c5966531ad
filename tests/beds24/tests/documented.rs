//! The stand-in has the documented limits and the reported behaviour, so that an adapter which ignores one fails its tests.

use beds24_stand_in::{Account, Request};
use serde_json::{Value, json};

const DAY_MS: i64 = 86_400_000;
const ROOM: u64 = 50_001;

struct Hotel {
    account: Account,
    now_ms: i64,
    /// The invite code and the tokens, under the names of their headers.
    secrets: Value,
}

impl Hotel {
    /// Connected on 2026-11-23 at noon, with three rooms.
    fn new(scopes: Value) -> Self {
        let mut hotel = Self { account: Account::default(), now_ms: 1_795_435_200_000, secrets: Value::Null };
        hotel.control(
            "property",
            json!({ "name": "Inn", "currency": "EUR", "roomTypes": [{ "name": "Double", "qty": 3 }] }),
        );
        hotel.secrets = hotel.control("invite", json!({ "scopes": scopes }));
        let (_, tokens) = hotel.get("/authentication/setup");
        assert_eq!(hotel.get("/authentication/setup").0, 400, "a code works once");
        hotel.secrets = tokens;
        hotel
    }

    fn control(&mut self, name: &str, body: Value) -> Value {
        self.account.control(self.now_ms, name, &body).unwrap_or_else(Value::from)
    }

    fn send(&mut self, method: &str, path: &str, body: String) -> (u16, Value) {
        let secrets = self.secrets.as_object().unwrap().iter();
        let headers =
            secrets.filter_map(|(name, value)| Some((name.clone(), value.as_str()?.to_owned()))).collect();
        let request = Request { method: method.into(), url: format!("/v2{path}"), headers, body };
        let response = self.account.handle(self.now_ms, &request);
        (response.status, serde_json::from_str(&response.body).unwrap())
    }

    fn get(&mut self, path: &str) -> (u16, Value) {
        self.send("GET", path, String::new())
    }

    fn write(&mut self, name: &str, value: Value) -> (u16, Value) {
        let body = json!([{ "roomId": ROOM, "calendar": [{ "from": "2026-12-01", "to": "2026-12-01", name: value }] }]);
        self.send("POST", "/inventory/rooms/calendar", body.to_string())
    }

    fn book(&mut self, reference: &str, rooms: usize) -> Value {
        let room = json!({ "roomId": ROOM, "arrival": "2026-12-01", "departure": "2026-12-02" });
        self.control(
            "book",
            json!({ "channel": "booking", "reference": reference, "rooms": vec![room; rooms] }),
        )
    }

    fn read(&mut self, name: &str) -> Value {
        let (_, page) = self.get(
            "/inventory/rooms/calendar?startDate=2026-12-01&endDate=2026-12-01&includeNumAvail=true&includeMinStay=true\
             &includeMaxStay=true&includePrices=true",
        );
        page["data"][0]["calendar"][0][name].clone()
    }

    fn free(&mut self) -> Value {
        self.read("numAvail")
    }
}

#[test]
fn tokens_expire_and_have_scopes() {
    let mut hotel = Hotel::new(json!(["read:bookings", "read:inventory"]));
    hotel.book("1", 1);
    let booking = &hotel.get("/bookings").1["data"][0];
    assert!(booking["id"].is_u64() && booking["lastName"].is_null() && booking["price"].is_null());
    assert_eq!(hotel.write("numAvail", json!(1)).0, 403);
    hotel.now_ms += DAY_MS;
    assert_eq!(hotel.get("/bookings").0, 401);
    for (unused_days, status) in [(28, 200), (29, 200), (30, 401)] {
        hotel.now_ms += unused_days * DAY_MS;
        assert_eq!(hotel.get("/authentication/token").0, status);
    }
}

#[test]
fn credits_last_five_minutes() {
    let mut hotel = Hotel::new(Value::Null);
    assert_eq!((0..200).filter(|_| hotel.get("/properties").0 == 200).count(), 98);
    hotel.now_ms += 299_999;
    assert_eq!(hotel.get("/properties").0, 429);
    hotel.now_ms += 1;
    assert_eq!(hotel.get("/properties").0, 200);
}

#[test]
fn availability_follows_bookings_and_the_end_of_a_blackout() {
    let mut hotel = Hotel::new(Value::Null);
    hotel.write("price1", json!(90));
    hotel.write("numAvail", json!(1));
    assert_eq!(hotel.book("1", 2), "sold out");
    hotel.book("1", 1);
    assert_eq!(hotel.free(), 0);
    hotel.write("numAvail", json!(1));
    hotel.control("cancel", json!({ "reference": "1" }));
    assert_eq!(hotel.free(), 2);
    hotel.write("override", json!("blackout"));
    hotel.write("override", json!("none"));
    assert_eq!(hotel.free(), 3);
}

#[test]
fn values_are_clamped_or_ignored_without_an_error() {
    let mut hotel = Hotel::new(Value::Null);
    hotel.control("room", json!({ "id": ROOM, "minStay": 2, "maxStay": 14 }));
    hotel.book("1", 1);
    for (written, value, read, expected) in [
        ("numAvail", json!(1), "numAvail", json!(0)),
        ("price1", json!(90), "numAvail", json!(1)),
        ("numAvail", json!(3), "numAvail", json!(2)),
        ("minStay", json!(1), "minStay", json!(2)),
        ("maxStay", json!(60), "maxStay", json!(14)),
        ("maxStay", json!(7), "maxStay", json!(7)),
        ("maxStay", Value::Null, "maxStay", json!(7)),
        ("price1", Value::Null, "numAvail", json!(0)),
    ] {
        assert_eq!(hotel.write(written, value).1, json!([{ "success": true }]));
        assert_eq!(hotel.read(read), expected, "after {written}");
    }
    hotel.control("settings", json!({ "ignoredNulls": ["price"] }));
    for (value, expected) in [(json!(90), json!(90)), (Value::Null, json!(90)), (json!(0), Value::Null)] {
        hotel.write("price1", value);
        assert_eq!(hotel.read("price1"), expected);
    }
}

#[test]
fn a_replaced_refresh_token_ends_when_the_new_tokens_are_used_or_at_once() {
    let mut hotel = Hotel::new(Value::Null);
    let first = hotel.secrets.clone();
    let (_, second) = hotel.get("/authentication/token");
    assert_ne!(second["refreshToken"], first["refreshToken"]);
    assert_eq!(hotel.get("/authentication/token").0, 200, "a lost reply does no harm");
    hotel.secrets = second.clone();
    assert_eq!(hotel.get("/properties").0, 200);
    hotel.secrets = first;
    assert_eq!(hotel.get("/authentication/token").0, 401);
    hotel.secrets = second;
    hotel.control("settings", json!({ "rotation": "atOnce" }));
    assert_eq!([(); 2].map(|()| hotel.get("/authentication/token").0), [200, 401]);
}

#[test]
fn a_payment_has_a_negative_total_and_a_cancellation_no_price() {
    let mut hotel = Hotel::new(Value::Null);
    let id = hotel.book("1", 1)["ids"][0].clone();
    let items = [json!({ "type": "payment", "subType": 202, "amount": 30 })];
    hotel
        .control("modify", json!({ "id": id, "price": 200, "invoiceItems": items, "shown": { "id": null } }));
    hotel.control("cancel", json!({ "reference": "1" }));
    let (_, page) = hotel.get("/bookings?status=cancelled&includeInvoiceItems=true");
    let row = &page["data"][0];
    assert_eq!(json!([row["id"], row["price"], row["invoiceItems"][0]["lineTotal"]]), json!([null, 0, -30]));
}

#[test]
fn an_invalid_write_has_a_successful_status() {
    let mut hotel = Hotel::new(Value::Null);
    for (name, value) in [("price17", 1), ("minStay", 0), ("maxStay", 365), ("closed", 1)] {
        let (status, reply) = hotel.write(name, json!(value));
        assert_eq!(
            (status, &reply[0]["success"], &reply[0]["errors"][0]["field"]),
            (201, &json!(false), &json!(name))
        );
    }
}

#[test]
fn bookings_come_in_pages_and_cancelled_ones_only_on_request() {
    let mut hotel = Hotel::new(Value::Null);
    hotel.control("settings", json!({ "pageSize": 2 }));
    let ids = hotel.book("1", 3)["ids"].clone();
    let (_, page) = hotel.get("/bookings?includeBookingGroup=true");
    assert_eq!(page["pages"]["nextPageLink"], "/v2/bookings?includeBookingGroup=true&page=2");
    assert_eq!(page["data"][0]["bookingGroup"], json!({ "master": ids[0], "ids": ids }));
    assert_eq!(hotel.get("/bookings?page=2").1["data"][0]["id"], ids[0]);
    hotel.now_ms += 1_000;
    hotel.control("modify", json!({ "id": ids[1], "status": "cancelled" }));
    assert_eq!(hotel.get("/bookings?modifiedFrom=2026-11-23T12:00:00").1["count"], 0);
    assert_eq!(
        hotel.get("/bookings?modifiedFrom=2026-11-23T12:00:00&status=new&status=cancelled").1["count"],
        1
    );
}
