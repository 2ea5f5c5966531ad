//! `auberge import statement`.

use serde_json::json;
use test_support::{Stay, day};

use crate::journeys::payment_terms::{Inn, path};
use crate::journeys::text;

#[tokio::test]
async fn overlapping_statements_record_each_certain_transfer_once() {
    let inn = Inn::open().await;
    let hotel = json!({"invoicing": {"iban": "DE89370400440532013000"}});
    inn.server.admin().await.patch(&format!("/v1/hotels/{}", inn.id), &hotel).await.expect(200);
    let offer = inn.partner.offer(&inn.id, &Stay::from_day(30, 1), "At the hotel").await;
    let booked = inn.partner.hold(&offer, "ann@guest.example").await;
    inn.partner.post(&path(&booked, "confirm"), &json!({})).await.expect(200);
    let (folder, number, today) = (tempfile::tempdir().unwrap(), text(&booked["booking_number"]), day(0));
    let file = folder.path().join("statement.csv");
    let import = |rows: &str, more: &[&str]| {
        std::fs::write(&file, format!("Date,Amount,Currency,Name,Reference\n{rows}")).unwrap();
        inn.server
            .operate(&[&["import", "statement", file.to_str().unwrap(), "--hotel", &inn.id], more].concat())
    };
    let balance = async || inn.partner.reservation(&booked).await["balance"]["amount"].clone();
    let payment = format!("{today},100.00,PLN,Ann,Booking {number}\n");
    let both = format!("{payment}{today},12.34,PLN,Stranger,Thanks\n");

    assert!(import(&both, &["--dry-run"]).done().contains("1 would be recorded, 0 recorded before, 1 left."));
    assert!(import(&both.replace("34,PLN", "34,EUR"), &[]).refused().contains("line 3: “EUR” is not in PLN"));
    assert_eq!(balance().await, 10_000);
    assert!(import(&payment, &[]).done().contains("1 recorded, 0 recorded before, 0 left."));
    let printed = import(&both, &[]).done();
    assert!(
        printed.contains("Stranger") && printed.contains("0 recorded, 1 recorded before, 1 left."),
        "{printed}"
    );
    assert_eq!(balance().await, 0);
    inn.close().await;
}
