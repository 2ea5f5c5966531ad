//! Input as real people give it: international addresses, pasted phone numbers, accents, and files from Windows.

use serde_json::json;
use test_support::TestServer;

use crate::journeys::escaped;
use crate::journeys::privacy::{book, path};

#[tokio::test]
async fn a_guest_is_one_person_in_every_spelling() {
    let server = TestServer::open().await;
    let (admin, partner, river) =
        (server.admin().await, server.booker().await, server.hotel_id("river").await);
    let (typed, ascii) = ("anh@müller.example", "anh@xn--mller-kva.example");
    let phone = "\u{202a}+1 (555) 010\u{2011}0199\u{202c} x12";
    let mut bookings = Vec::new();
    for (day, email) in [(30, typed), (40, ascii)] {
        let guest = json!({"guest": {"name": "Nguyễn Thị Ánh", "email": email, "phone": phone}});
        let (booked, _) = book(&partner, &river, day, guest).await;
        assert_eq!(booked["guest"]["phone"], "+1 (555) 010-0199 ext. 12");
        bookings.push(booked);
    }
    server.wait_until_outboxes_empty().await;
    let mails = test_support::read_mails(&server.data.join("outbox"));
    assert_eq!(
        mails.iter().filter(|mail| mail.to.contains(ascii) && mail.subject.contains("is confirmed")).count(),
        2
    );
    for text in ["nguyen anh", typed, ascii, phone] {
        let found =
            admin.get(&format!("/v1/hotels/{river}/guests?q={}", escaped(text))).await.expect(200).json();
        assert_eq!(found["items"].as_array().unwrap().len(), 1, "{text}");
    }
    for booked in &bookings {
        partner.post(&path(booked, "/cancel"), &json!({})).await.expect(200);
    }
    server.wait_until_outboxes_empty().await;
    server.operate(&["privacy", "erase", "Anh@MÜLLER.example"]).done();
    server.wait_until_outboxes_empty().await;
    for booked in &bookings {
        let erased = admin.get(&path(booked, "")).await.expect(200).json();
        assert_eq!(erased["guest"]["name"], "Anonymised guest");
    }
}

#[tokio::test]
async fn files_from_windows_are_imported() {
    let server = TestServer::open().await;
    let file = server.path().join("hotels.jsonl");
    let text = format!("\u{feff}{}\r\n\r\n", test_support::hotel("lodz", "Hotel Łódź", 5));
    for bytes in [text.clone().into_bytes(), text.encode_utf16().flat_map(u16::to_le_bytes).collect()] {
        std::fs::write(&file, bytes).unwrap();
        let said = server.operate(&["import", "hotels", file.to_str().unwrap()]).done();
        assert!(said.contains("0 failed"), "{said}");
    }
}
