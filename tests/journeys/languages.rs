//! A booking in the guest's language: mails and documents from the confirmation to the refund.

use serde_json::{Value, json};
use test_support::{Mail, Stay, TestServer, pdf_text};

use crate::journeys::text;

/// Checks that the PDF of a mail contains these words.
#[track_caller]
fn assert_document(mail: &Mail, words: &[&str]) {
    let document = mail.pdf().unwrap_or_else(|| panic!("{} has no PDF", mail.subject));
    let read = pdf_text(&document.bytes);
    for word in words {
        assert!(read.contains(word), "{} does not contain {word}: {read}", document.name);
    }
}

#[tokio::test]
async fn an_account_gets_its_mails_in_its_language() {
    let server = TestServer::open().await;
    let anyone = server.anyone();
    let email = "layla@guest.example";
    let account = json!({"email": email, "name": "Layla", "password": "a long passphrase", "language": "ar"});
    anyone.post("/v1/users", &account).await.expect(201);
    let verification = server.mail(email, "يُرجى تأكيد عنوانك").await;
    assert!(verification.html.contains("dir=\"rtl\""), "{}", verification.html);
    assert!(verification.link(&format!("{}/verify-email?token=", server.url)).is_some());
    anyone.post("/v1/users/password-reset", &json!({"email": email})).await.expect(204);
    server.mail(email, "تعيين كلمة مرور جديدة").await;
    server.wait_until_outboxes_empty().await;
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_japanese_guest_books_pays_changes_dates_and_cancels() {
        let server = TestServer::open().await;
        let partner = server.booker().await;
        let river = server.hotel_id("river").await;
        let offer = partner.offer(&river, &Stay::from_day(50, 2), "Flexible").await;
        let invoice = json!({"name": "山田商事株式会社", "address": "東京都千代田区1-1\n日本", "vat_id": "T1234567890123"});
        let order = json!({
            "offer": offer, "arrival_time": "22:30", "invoice_address": invoice,
            "guest": {"name": "山田 太郎", "email": "taro@guest.example", "language": "ja"},
        });
        let held = partner.post("/v1/reservations", &order).await.expect(201).json();
        assert_eq!(
            (&held["guest"]["language"], &held["arrival_time"], &held["invoice_address"]),
            (&json!("ja"), &json!("22:30"), &invoice)
        );
        let path = format!("/v1/reservations/{}", text(&held["id"]));
        assert_eq!(partner.get(&path).await.expect(200).json(), held);
        // A change of one member of the address keeps the others.
        for name in [&json!("山田商事"), &invoice["name"]] {
            let changed =
                partner.patch(&path, &json!({"invoice_address": {"name": name}})).await.expect(200).json();
            let address = &changed["invoice_address"];
            assert_eq!((&address["name"], &address["vat_id"]), (name, &invoice["vat_id"]));
        }

        partner.pay(&held, "pm_card_visa").await;
        let paid = partner.once(&held, "confirmed").await;
        let confirmed = server.mail("taro@guest.example", "ご予約が確定しました").await;
        assert!(confirmed.subject.starts_with("【テスト】"), "{}", confirmed.subject);
        assert!(confirmed.html.contains("<html lang=\"ja\" dir=\"ltr\">"), "{}", confirmed.html);
        for word in ["山田 太郎 様", "チェックイン", "2泊", "22:30頃", "無料でキャンセル"]
        {
            assert!(confirmed.text.contains(word), "{word}: {}", confirmed.text);
        }
        assert_document(&confirmed, &["予約確認書", "山田 太郎", text(&held["booking_number"])]);
        let receipt = server.mail("taro@guest.example", "領収書").await;
        assert_document(&receipt, &["領収書", "山田商事株式会社", "T1234567890123"]);
        // The hotel's mail is in English, and says what to expect.
        let desk = server.mail("desk@hotel.example", "New booking").await;
        assert!(desk.text.contains("Language: Japanese") && desk.text.contains("22:30"), "{}", desk.text);

        // The receipt is issued, so that its address cannot change any more. Other details can.
        let refused = json!({"invoice_address": null});
        let problem = partner.patch(&path, &refused).await.expect(422).json();
        assert_eq!(problem["errors"][0]["pointer"], "/invoice_address", "{problem}");
        let later = partner.patch(&path, &json!({"arrival_time": "23:00"})).await.expect(200).json();
        assert_eq!((&later["arrival_time"], &later["invoice_address"]), (&json!("23:00"), &invoice));

        // The guest moves the stay, and later cancels.
        let stay = Stay::from_day(53, 2);
        let offers =
            format!("/v1/hotels/{river}/offers?{}&reservation_id={}", stay.query(), text(&paid["id"]));
        let offers = partner.get(&offers).await.expect(200).json();
        let flexible = |offer: &&Value| offer["rate_plan_name"] == "Flexible";
        let other = offers["items"].as_array().unwrap().iter().find(flexible).expect("a flexible offer");
        let change = json!({"offer": other["offer"]});
        let moved = partner.post(&format!("{path}/change"), &change).await.expect(200).json();
        if moved["change"]["status"] == "awaiting_payment" {
            partner.pay(&held, "pm_card_visa").await;
        }
        let changed = server.mail("taro@guest.example", "ご予約を変更しました").await;
        assert_document(&changed, &["予約確認書"]);
        partner.post(&format!("{path}/cancel"), &json!({})).await.expect(200);
        server.mail("taro@guest.example", "ご予約をキャンセルしました").await;
        let refund = server.mail("taro@guest.example", "返金のお知らせ").await;
        assert_document(&refund, &["返金明細書", "山田商事株式会社"]);
        server.wait_until_outboxes_empty().await;
        server.assert_invariants().await;
    }
}
