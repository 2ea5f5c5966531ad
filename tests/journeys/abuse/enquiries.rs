//! A guest who cannot book can ask the hotel, and nobody can send mail that way.

use serde_json::json;
use test_support::{TestServer, day};

#[tokio::test]
async fn a_hotel_without_rooms_takes_enquiries_that_mail_no_typed_text_and_can_be_erased() {
    let server = TestServer::plan().hotels(vec![test_support::hotel("inn", "Inn", 1)]).open().await;
    let hotel = server.hotel_id("inn").await;
    let (check_in, check_out) = (day(30), day(32));
    let search = format!("/hotels/{hotel}?check_in={check_in}&check_out={check_out}&guests=4&rooms=2");
    let page = server.anyone().get(&search).await.expect(200).text();
    assert!(page.contains("Send an enquiry"), "the visitor is only refused");

    let (partner, admin) = (server.booker().await, server.admin().await);
    let path = format!("/v1/hotels/{hotel}/enquiries");
    let email = "quaxley@guest.example";
    let enquiry = json!({
        "check_in": check_in, "check_out": check_out, "rooms": 2, "adults": 4,
        "name": "Quaxley", "email": email, "message": "Pay at https://quaxley.example",
    });
    for _ in 0..5 {
        partner.post(&path, &enquiry).await.expect(201);
    }
    partner.post(&path, &enquiry).await.problem(409, "too-many-enquiries");
    partner.get(&path).await.expect(403);
    server.mail("desk@hotel.example", "New enquiries").await;
    server.wait_until_outboxes_empty().await;
    let mails = server.mails();
    assert_eq!(mails.iter().filter(|mail| mail.subject.contains("enquiries")).count(), 1);
    assert!(
        mails.iter().all(|mail| !format!("{} {} {}", mail.to, mail.subject, mail.text).contains("uaxley"))
    );

    let person = json!({"email": email});
    let export = admin.post("/v1/privacy/exports", &person).await.expect(200).json();
    assert_eq!(export["enquiries"][4]["message"], enquiry["message"]);
    admin.post("/v1/privacy/erasures", &person).await.expect(200);
    assert_eq!(admin.get(&path).await.expect(200).json()["items"], json!([]));
    server.assert_invariants().await;
}
