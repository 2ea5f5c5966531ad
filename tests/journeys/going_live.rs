//! A store whose settings file changes its bank, and the checks of `auberge doctor`.

use serde_json::{Value, json};
use test_support::{Stay, TestServer, day, eventually, free_port};

use super::text;

#[tokio::test]
async fn the_doctor_says_what_to_do_with_and_without_a_server() {
    let smtp = [
        ("TRANSPORT", "smtp".to_owned()),
        ("HOST", "localhost".to_owned()),
        ("PORT", free_port().to_string()),
    ];
    let plan =
        TestServer::plan().variables(smtp.map(|(name, value)| (format!("AUBERGE_MAIL__{name}"), value)));
    let mut server = plan.hotels(vec![]).open().await;
    for address in ["warning", "failed"] {
        let ran = server.auberge(&["doctor", "--json", "--data", server.data.to_str().unwrap()]);
        let checks = serde_json::from_str::<Value>(&ran.out).unwrap()["checks"].take();
        let check = |name: &str| {
            checks.as_array().unwrap().iter().find(|check| check["name"] == name).unwrap().clone()
        };
        for (name, verdict) in [
            ("clock", "ok"),
            ("certificate", "warning"),
            ("address", address),
            ("mail", "failed"),
            ("bank", "warning"),
            ("backups", "warning"),
        ] {
            assert_eq!(
                (text(&check(name)["verdict"]), text(&check(name)["advice"]).is_empty()),
                (verdict, verdict == "ok"),
                "{checks}"
            );
        }
        assert!(
            text(&check("mail")["finding"]).contains("refused") && ran.refused().contains("mail"),
            "{checks}"
        );
        server.stop();
    }
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_rehearsal_ends_after_a_preview_and_the_hotel_goes_on_without_a_bank() {
        let mut server = TestServer::open().await;
        let (admin, partner) = (server.admin().await, server.booker().await);
        // The guest arrives today, and the hotel's date changes before that of UTC.
        let today = jiff::Timestamp::now().in_tz("Europe/Warsaw").unwrap().date().to_string();
        let (attic, stay) = (server.hotel_id("attic").await, Stay::from_day((today > day(0)).into(), 2));
        let test = partner.hold(&partner.offer(&attic, &stay, "Saver").await, "test@guest.example").await;
        partner.pay(&test, "pm_card_visa").await;
        partner.once(&test, "confirmed").await;
        admin.post(&format!("/v1/reservations/{}/check-in", text(&test["id"])), &json!({})).await.expect(200);
        server.wait_until_outboxes_empty().await;
        server.stop();

        server.set_variables(&[("AUBERGE_PAYMENTS__BANK", "none")]);
        let preview = server.try_start().await.unwrap_err();
        assert!(preview.contains("(1 now)") && preview.contains("replaces = \"sandbox\""), "{preview}");
        server
            .set_variables(&[("AUBERGE_PAYMENTS__BANK", "none"), ("AUBERGE_PAYMENTS__REPLACES", "sandbox")]);
        server.start().await;
        eventually("the test booking to be cancelled and refunded", || async {
            let found = partner.reservation(&test).await;
            (found["status"] == "cancelled"
                && found["refund"]["status"] == "succeeded"
                && found["refund"]["total"] == found["total"])
                .then_some(())
        })
        .await;
        let pdf = |path: String| {
            let admin = admin.clone();
            async move { test_support::pdf_text(&admin.get(&path).await.expect(200).bytes) }
        };
        assert!(
            pdf(format!("/v1/reservations/{}/confirmation.pdf", text(&test["id"]))).await.contains("TEST")
        );

        // The only room is free again, and the rate that was prepaid is paid at the hotel.
        let real = partner.hold(&partner.offer(&attic, &stay, "Saver").await, "real@guest.example").await;
        partner
            .post(&format!("/v1/reservations/{}/confirm", text(&real["id"])), &json!({}))
            .await
            .expect(200);
        let paid = admin.settled(admin.pay(&real, "cash").await).await;
        let receipt = pdf(format!("/v1/payments/{}/receipt.pdf", text(&paid["id"]))).await;
        assert!(receipt.contains("Pokój na Strychu") && !receipt.contains("TEST"), "{receipt}");
        let report = admin
            .get(&format!("/v1/hotels/{attic}/reports/summary?from={}&to={}", day(-1), day(5)))
            .await
            .expect(200)
            .json();
        assert_eq!(report["period"]["rooms_sold"], 2, "{report}");
        server.wait_until_outboxes_empty().await;
        server.assert_invariants().await;

        // A forgotten settings file does not turn real bookings into tests.
        server.stop();
        server.set_variables(&[]);
        assert!(server.try_start().await.unwrap_err().contains("this store uses no bank"));
    }
}
