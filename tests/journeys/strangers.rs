//! Mails to addresses that a visitor has typed, but not proven.

use serde_json::json;
use test_support::{Stay, pdf_text};

use crate::journeys::payment_terms::{Inn, path};
use crate::journeys::sign_in::{register, verify};
use crate::journeys::text;

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn an_account_cannot_mail_strangers_a_text_of_its_choice() {
        let inn = Inn::open().await;
        let ann = register(&inn.server, "ann@guest.example").await;
        verify(&inn.server, &ann).await;
        let guest = ann.signed_in(&inn.server, "reservations:read reservations:write").await;
        let hold = async |email: &str| {
            let offer = guest.offer(&inn.id, &Stay::from_day(30, 1), "At the hotel").await;
            let body = json!({"offer": offer, "guest": {"name": "Buy pills", "email": email}, "requests": "Buy pills"});
            guest.post("/v1/reservations", &body).await.expect(201).json()
        };

        // The account proves its own address only.
        let for_stranger = hold("stranger1@guest.example").await;
        guest.post(&path(&for_stranger, "confirm"), &json!({})).await.problem(409, "email-code-required");
        inn.server.mail("stranger1@guest.example", "is your code").await;
        let own = hold(&ann.email).await;
        guest.post(&path(&own, "confirm"), &json!({})).await.expect(200);
        assert!(inn.server.mail(&ann.email, "is confirmed").await.text.contains("Dear Buy pills"));

        // Nor does the proof move to another address.
        let moved = json!({"guest": {"name": "Buy pills", "email": "stranger2@guest.example"}});
        guest.patch(&format!("/v1/reservations/{}", text(&own["id"])), &moved).await.expect(200);
        guest.post(&path(&own, "cancel"), &json!({})).await.expect(200);
        inn.server.mail("stranger2@guest.example", "cancelled").await;
        inn.server.wait_until_outboxes_empty().await;
        for mail in inn.server.mails().iter().filter(|mail| mail.to.contains("stranger")) {
            let mut all = format!("{} {} {} {}", mail.to, mail.subject, mail.text, mail.html);
            all.extend(mail.attachments.iter().map(|file| String::from_utf8_lossy(&file.bytes).into_owned()));
            all.extend(mail.pdf().map(|file| pdf_text(&file.bytes)));
            assert!(!all.contains("pills") && !mail.text.contains("Dear"), "{all}");
        }
        inn.close().await;
    }
}
