//! Staff enters money as it comes, and puts mistakes right. A night costs 108.00 with 8% VAT.

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, day};

use crate::journeys::payment_terms::path;
use crate::journeys::{changes, text};

struct Desk {
    staff: Caller,
    hotel: String,
}

fn zloty(amount: i64) -> Value {
    json!({"amount": amount, "currency": "PLN"})
}

impl Desk {
    async fn a_payment_gets_another_method(&self) {
        let booked = self.book().await;
        let deposit = self.pay(&booked, "pm_card_visa", 5_000).await;
        let receipt =
            self.staff.get(&format!("/v1/payments/{}/receipt.pdf", text(&deposit["id"]))).await.expect(200);
        assert!(test_support::pdf_text(&receipt.bytes).contains("50.00"));
        let too_much =
            json!({"reservation_id": booked["id"], "payment_method": "pm_card_visa", "amount": 16_601});
        let refused = self.staff.post("/v1/payments", &too_much).await.problem(422, "unprocessable");
        assert_eq!(refused["errors"][0]["pointer"], "/amount");

        let cash = self.pay(&booked, "cash", 16_600).await;
        let void = |payment: &Value| format!("/v1/payments/{}/void", text(&payment["id"]));
        let by_terminal = json!({"reason": "The wrong button", "payment_method": "card_terminal"});
        self.staff.post(&void(&deposit), &by_terminal).await.problem(409, "not-voidable");
        assert_eq!(self.staff.post(&void(&cash), &by_terminal).await.expect(200).json()["status"], "voided");
        let payments = [-5_000, -16_600, 16_600, -16_600];
        assert_eq!(self.sums(&booked).await, json!({"room_night": 21_600, "payment": -21_600}));
        assert_eq!(self.lines(&booked).await[2..].iter().map(amount).collect::<Vec<_>>(), payments);
    }

    async fn cash_credit_is_paid_out(&self) {
        let booked = self.book().await;
        let cash = self.pay(&booked, "cash", 21_600).await;
        let shorter = changes::offer(&self.staff, &booked, &Stay::from_day(30, 1)).await;
        self.staff.post(&path(&booked, "change"), &json!({"offer": shorter["offer"]})).await.expect(200);
        assert_eq!(self.balance(&booked).await, -10_800);
        assert_eq!(self.staff.reservation(&booked).await["payout_due"], zloty(10_800));

        let refunds = format!("/v1/payments/{}/refunds", text(&cash["id"]));
        self.staff.post(&refunds, &json!({"amount": 10_801})).await.problem(422, "unprocessable");
        // Two colleagues pay it out at the same time.
        let payout = json!({"amount": 10_800});
        let (one, other) =
            tokio::join!(self.staff.post(&refunds, &payout), self.staff.post(&refunds, &payout));
        let (paid, refused) = if one.status == 201 { (one, other) } else { (other, one) };
        assert_eq!(paid.expect(201).json()["status"], "succeeded");
        refused.problem(422, "unprocessable");
        assert_eq!(
            self.sums(&booked).await,
            json!({"room_night": 10_800, "payment": -21_600, "refund": 10_800})
        );
    }

    async fn transfers_are_entered_as_they_come(&self) {
        let booked = self.book().await;
        self.staff.post(&path(&booked, "cancel"), &json!({})).await.expect(200);
        let short = json!({
            "reservation_id": booked["id"], "payment_method": "bank_transfer", "amount": 21_400, "value_date": day(-2),
        });
        let short =
            self.staff.settled(self.staff.post("/v1/payments", &short).await.expect(201).json()).await;
        assert_eq!((text(&short["value_date"]), self.balance(&booked).await), (day(-2).as_str(), -21_400));

        let reinstated = self.staff.post(&path(&booked, "reinstate"), &json!({})).await.expect(200).json();
        assert_eq!((text(&reinstated["status"]), self.balance(&booked).await), ("confirmed", 200));
        let bank_fee = json!({"amount": 200, "kind": "bank_fee"});
        self.staff.post(&path(&booked, "write-offs"), &bank_fee).await.expect(201);
        assert_eq!(
            self.sums(&booked).await,
            json!({"room_night": 21_600, "payment": -21_400, "write_off": -200})
        );

        // A second transfer first takes back the write-off.
        self.pay(&booked, "bank_transfer", 22_000).await;
        assert_eq!(
            self.sums(&booked).await,
            json!({"room_night": 21_600, "payment": -43_400, "write_off": 0})
        );
    }

    async fn a_company_owes_its_discounted_fee(&self) {
        let companies = format!("/v1/hotels/{}/companies", self.hotel);
        let new = json!({"name": "Wisła S.A.", "address": "Rynek 1", "city": "Kraków", "country": "PL", "pays": "all"});
        let company = self.staff.post(&companies, &new).await.expect(201).json();
        let booked = self.book().await;
        self.staff.put(&path(&booked, "company"), &json!({"company_id": company["id"]})).await.expect(200);
        self.staff.post(&path(&booked, "cancel"), &json!({"fee": zloty(10_800)})).await.expect(200);
        let half =
            self.staff.post(&path(&booked, "folio/discounts"), &json!({"amount": 5_400})).await.expect(201);
        assert_eq!((text(&half.json()["payer"]["kind"]), self.balance(&booked).await), ("company", 0));

        let own = |rest: &str| format!("{companies}/{}/{rest}", text(&company["id"]));
        let invoice = self.staff.post(&own("invoices"), &json!({"until": day(60)})).await.expect(201).json();
        assert_eq!((amount(&invoice["total"]), amount(&invoice["vat"][0])), (5_400, 400));
        self.staff.post(&own("payments"), &json!({"amount": 5_186})).await.expect(201);
        let open_items =
            async || self.staff.get(&own("account")).await.expect(200).json()["open_items"].take();
        let rest =
            json!({"entry_number": open_items().await[0]["entry_number"], "amount": 214, "kind": "bank_fee"});
        self.staff.post(&own("write-offs"), &rest).await.expect(201);
        assert_eq!(open_items().await, json!([]));
    }

    /// Two nights, which are paid at the hotel.
    async fn book(&self) -> Value {
        let offer = self.staff.offer(&self.hotel, &Stay::from_day(30, 2), "Flexible").await;
        let booking = json!({"offer": offer, "guest": {"name": "Ola"}, "payment_mode": "at_hotel"});
        self.staff.post(&format!("/v1/hotels/{}/reservations", self.hotel), &booking).await.expect(201).json()
    }

    async fn pay(&self, booked: &Value, method: &str, amount: i64) -> Value {
        let new = json!({"reservation_id": booked["id"], "payment_method": method, "amount": amount});
        self.staff.settled(self.staff.post("/v1/payments", &new).await.expect(201).json()).await
    }

    async fn balance(&self, booked: &Value) -> i64 {
        amount(&self.staff.reservation(booked).await["balance"])
    }

    async fn lines(&self, booked: &Value) -> Vec<Value> {
        self.staff.get(&path(booked, "folio")).await.expect(200).json()["lines"].as_array().unwrap().clone()
    }

    /// The sum of each kind of line.
    async fn sums(&self, booked: &Value) -> Value {
        let mut sums = json!({});
        for line in self.lines(booked).await {
            let sum = &mut sums[text(&line["kind"])];
            *sum = json!(sum.as_i64().unwrap_or(0) + amount(&line));
        }
        sums
    }
}

fn amount(of: &Value) -> i64 {
    of["amount"].as_i64().unwrap()
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn wrong_payments_credit_and_short_transfers_are_put_right() {
        let server = TestServer::open().await;
        let desk = Desk { staff: server.admin().await, hotel: server.hotel_id("river").await };
        desk.a_payment_gets_another_method().await;
        desk.cash_credit_is_paid_out().await;
        desk.transfers_are_entered_as_they_come().await;
        desk.a_company_owes_its_discounted_fee().await;
        server.wait_until_outboxes_empty().await;
        server.assert_invariants().await;
    }
}
