//! The part of a server's past that no later build may change: documents, closed days and their figures, as the API returns them.

use std::collections::BTreeMap;

use futures::StreamExt;
use jiff::ToSpan;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use test_support::{Caller, Stay, pdf_text};

use crate::released::{items, text};

/// The members of an invoice that change after it was issued.
const CHANGING: [&str; 5] = ["open", "paid", "payments", "credit_note_id", "updated_at"];
const REQUESTS_AT_ONCE: usize = 2;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Expected {
    /// The id of the hotel of `tests/year`.
    pub hotel: String,
    /// By path: the words of a PDF file, the text of an XML file, the items of a list, or the members of an object.
    pub responses: BTreeMap<String, Value>,
}

impl Expected {
    /// Reads the documents and the closed days of all hotels.
    pub(super) async fn read(admin: &Caller, hotel: String) -> Self {
        let mut paths = Vec::new();
        for property in items(admin, "/v1/hotels?limit=100").await {
            let base = format!("/v1/hotels/{}", text(&property["id"]));
            paths.extend(invoices(admin, &base).await);
            paths.extend(closed_days(admin, &base).await);
        }
        paths.extend(receipts(admin).await);
        for kind in ["invoice.pdf", "invoice.xml", "receipt.pdf", "refund-receipt.pdf", "/journal?"] {
            assert!(paths.iter().any(|path| path.contains(kind)), "the past has no {kind}");
        }
        Self { hotel, responses: responses(admin, paths).await }
    }

    /// The server returns all of it unchanged. An object may have gained members, and a PDF file other line breaks.
    pub async fn assert_served_by(&self, admin: &Caller) {
        let found = responses(admin, self.responses.keys().cloned().collect()).await;
        let differences = self.responses.iter().filter_map(|(path, was)| difference(path, was, &found[path]));
        let differences: Vec<String> = differences.collect();
        assert!(differences.is_empty(), "the past has changed:\n{}", differences.join("\n"));
    }

    /// Books a room in the hotel, and pays by card.
    pub async fn assert_booking_works(&self, admin: &Caller) {
        let clock = admin.get(&format!("/v1/test-clocks/{}", self.hotel)).await.expect(200).json();
        let today: jiff::civil::Date = text(&clock["now"])[..10].parse().unwrap();
        let [check_in, check_out] = [60, 62].map(|days| (today + days.days()).to_string());
        let offer =
            admin.offer(&self.hotel, &Stay { check_in, check_out, guests: 2, rooms: 1 }, "Saver").await;
        let held = admin.hold(&offer, "later@guest.example").await;
        admin.pay(&held, "pm_card_visa").await;
        admin.once(&held, "confirmed").await;
    }
}

async fn invoices(admin: &Caller, base: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for invoice in items(admin, &format!("{base}/invoices?limit=100")).await {
        let path = format!("/v1/invoices/{}", text(&invoice["id"]));
        paths.extend((invoice["has_xml"] == true).then(|| format!("{path}/invoice.xml")));
        paths.extend([format!("{path}/invoice.pdf"), path]);
    }
    paths
}

/// With the refund receipts of refunds.
async fn receipts(admin: &Caller) -> Vec<String> {
    let mut paths = Vec::new();
    for payment in items(admin, "/v1/payments?limit=100").await {
        let path = format!("/v1/payments/{}", text(&payment["id"]));
        if payment["receipt_number"].is_string() {
            paths.push(format!("{path}/receipt.pdf"));
        }
        let notes = payment["refund_receipts"].as_array().into_iter().flatten();
        paths.extend(
            notes.map(|note| format!("{path}/refund-receipts/{}/refund-receipt.pdf", text(&note["number"]))),
        );
    }
    paths
}

async fn closed_days(admin: &Caller, base: &str) -> Vec<String> {
    let books = admin.get(&format!("{base}/books")).await.expect(200).json();
    let Some(last) = books["closed_days"].as_array().unwrap().last() else { return Vec::new() };
    let (first, last) = (text(&books["first_day"]), text(&last["date"]));
    let periods = ["books", "journal", "reports/performance"];
    let periods = periods.map(|name| format!("{base}/{name}?from={first}&to={last}"));
    periods.into_iter().chain([format!("{base}/trial-balance?date={last}")]).collect()
}

async fn responses(admin: &Caller, paths: Vec<String>) -> BTreeMap<String, Value> {
    let requests = paths.into_iter().map(async |path| {
        let found = response(admin, &path).await;
        (path, found)
    });
    futures::stream::iter(requests).buffer_unordered(REQUESTS_AT_ONCE).collect().await
}

async fn response(admin: &Caller, path: &str) -> Value {
    if path.contains("/journal?") {
        return items(admin, path).await.into();
    }
    let answer = admin.get(path).await.expect(200);
    match path.rsplit_once('.') {
        Some((_, "pdf")) => {
            let text = tokio::task::spawn_blocking(move || pdf_text(&answer.bytes)).await.unwrap();
            json!(text.split_whitespace().collect::<Vec<_>>().join(" "))
        }
        Some((_, "xml")) => json!(answer.text()),
        _ if path.contains("/books?") => answer.json()["closed_days"].take(),
        _ => {
            let mut object = answer.json();
            if path.starts_with("/v1/invoices/") {
                object.as_object_mut().unwrap().retain(|name, _| !CHANGING.contains(&name.as_str()));
            }
            object
        }
    }
}

/// The first place where a value is not what it was.
fn difference(place: &str, was: &Value, is: &Value) -> Option<String> {
    match (was, is) {
        (Value::Object(members), Value::Object(_)) => {
            members.iter().find_map(|(name, was)| difference(&format!("{place} {name}"), was, &is[name]))
        }
        (Value::Array(items), Value::Array(now)) if items.len() == now.len() => {
            let mut items = items.iter().enumerate();
            items.find_map(|(at, was)| difference(&format!("{place} {at}"), was, &now[at]))
        }
        _ => (was != is).then(|| format!("{place}\n  was {was}\n  is  {is}")),
    }
}

#[test]
fn only_new_members_are_no_difference() {
    let was = json!({"hash": "9f", "lines": [{"amount": 107}]});
    let differs = |is: Value| difference("", &was, &is).is_some();
    assert!(!differs(json!({"hash": "9f", "lines": [{"amount": 107, "unit": "night"}], "new": 1})));
    assert!(differs(json!({"hash": "9f", "lines": [{"amount": 108}]})));
    assert!(differs(json!({"hash": "9f", "lines": [{"amount": 107}, {"amount": 0}]})));
    assert!(differs(json!({"lines": [{"amount": 107}]})));
}
