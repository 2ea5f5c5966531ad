//! Deposits, guarantees and payment at the hotel, with the sandbox bank and a test clock.

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, day, eventually, hotel, pdf_text};

use crate::journeys::sign_in::register;
use crate::journeys::text;

/// A hotel without taxes whose nights cost 100.00. Cancellation costs one night from two days before, and all from six hours before.
pub struct Inn {
    pub server: TestServer,
    pub id: String,
    pub partner: Caller,
    pub staff: Caller,
}

impl Inn {
    pub async fn open() -> Self {
        let terms = json!({"free_until_hours": 48, "fee_nights": 1, "steps": [{"hours_before": 6, "fee_percent": 100}]});
        let plan = |name: &str, amount: i64, payment: &Value| json!({"name": name, "amount": amount, "cancellation": terms, "payment": payment});
        let deposit = json!({"due": "deposit", "percent": 30, "charge_days_before": 7});
        let mut inn = hotel("inn", "Inn", 0);
        inn["taxes"] = json!([]);
        inn["room_types"] = json!([
            {"name": "Double", "sleeps": 2, "rooms": 4, "rate_plans": [
                plan("Deposit", 10_000, &deposit), plan("Guarantee", 10_000, &json!({"due": "guarantee"})),
                plan("At the hotel", 10_000, &json!({"due": "at_hotel"})),
            ]},
            {"name": "Single", "sleeps": 1, "rooms": 1, "rate_plans": [plan("Deposit", 6_000, &deposit)]},
        ]);
        let server = TestServer::plan().hotels(vec![inn]).open().await;
        let id = server.hotel_id("inn").await;
        let (client, secret) =
            server.new_client("hotel:manage reservations:read payments:read", &[&id]).await;
        let (partner, staff) = (server.booker().await, server.sign_in(&client, &secret).await);
        staff.post("/v1/test-clocks", &json!({"hotel_id": id})).await.expect(201);
        Self { server, id, partner, staff }
    }

    /// Three nights in a double, 30 days from now.
    async fn hold(&self, plan: &str, email: &str) -> Value {
        self.partner.hold(&self.partner.offer(&self.id, &Stay::from_day(30, 3), plan).await, email).await
    }

    /// Advances to this hour of a day, in UTC.
    pub async fn advance(&self, days: i64, hour: u8) {
        let now = json!({"now": format!("{}T{hour:02}:00:00Z", day(days))});
        self.staff.post(&format!("/v1/test-clocks/{}/advance", self.id), &now).await.expect(200);
    }

    pub async fn once(&self, reservation: &Value, pointer: &str, value: Value) -> Value {
        eventually(&format!("{pointer} to be {value}"), || async {
            Some(self.partner.reservation(reservation).await)
                .filter(|found| found.pointer(pointer) == Some(&value))
        })
        .await
    }

    /// Pays with a card that needs 3-D Secure, and approves it.
    async fn pay_and_approve(&self, reservation: &Value, card: &str) -> Value {
        let payment = self.partner.settled(self.partner.pay(reservation, card).await).await;
        let page = text(&payment["next_action"]["redirect_url"]);
        assert_eq!(self.server.anyone().form(page, &[("outcome", "complete")]).await.status, 303);
        payment
    }

    pub async fn close(self) {
        self.server.wait_until_outboxes_empty().await;
        self.server.assert_invariants().await;
    }
}

pub fn path(reservation: &Value, action: &str) -> String {
    format!("/v1/reservations/{}/{action}", text(&reservation["id"]))
}

#[tokio::test]
async fn a_restored_store_repeats_no_charge_and_charges_no_booking_that_was_cancelled() {
    let mut inn = Inn::open().await;
    let (client, secret) =
        inn.server.new_client("hotel:manage reservations:read payments:read", &[&inn.id]).await;
    let (stays, cancels) =
        (inn.hold("Deposit", "ann@guest.example").await, inn.hold("Deposit", "bo@guest.example").await);
    for held in [&stays, &cancels] {
        inn.partner.pay(held, "pm_card_visa").await;
        inn.partner.once(held, "confirmed").await;
    }
    let (archive, data) =
        (inn.server.path().join("backup").display().to_string(), inn.server.path().join("restored"));
    inn.server.operate(&["backup", "create", &archive]).done();

    // The period that is lost.
    let guaranteed = inn.hold("Guarantee", "cy@guest.example").await;
    let saved = inn.partner.settled(inn.partner.pay(&guaranteed, "pm_card_visa").await).await;
    inn.partner.post(&path(&cancels, "cancel"), &json!({})).await.expect(200);
    inn.advance(23, 20).await;
    inn.once(&stays, "/balance/amount", json!(0)).await;
    inn.server.wait_until_outboxes_empty().await;
    inn.server.stop();

    let key = inn.server.data.join("cluster.key").display().to_string();
    inn.server.auberge(&["restore", &archive, "--key", &key, "--data", &data.display().to_string()]).done();
    // The sandbox bank is no part of a backup.
    for name in ["bank", "admin.json"] {
        std::fs::rename(inn.server.data.join(name), data.join(name)).unwrap();
    }
    let server = TestServer::plan().data(data).hotels(Vec::new()).open().await;
    let staff = server.sign_in(&client, &secret).await;
    let restored = Inn { server, id: inn.id.clone(), partner: staff.clone(), staff };
    restored.advance(23, 20).await;
    restored.server.operate(&["restore", "--take-over", "--running", "--url", &restored.server.url]).done();
    restored.once(&stays, "/balance/amount", json!(0)).await;
    restored.once(&cancels, "/status", json!("cancelled")).await;
    let cancelled = restored.once(&cancels, "/refund/status", json!("succeeded")).await;
    assert_eq!(
        json!([cancelled["status"], cancelled["paid"]["amount"], cancelled["balance"]["amount"]]),
        json!(["cancelled", 0, 0])
    );
    restored.server.wait_until_outboxes_empty().await;
    let payments = restored.staff.get("/v1/payments").await.expect(200).json();
    let mut amounts: Vec<_> = payments["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|payment| payment["amount"].as_i64())
        .collect();
    amounts.sort_unstable();
    assert_eq!(amounts, [9_000, 9_000, 21_000]);
    let open = restored.staff.get("/v1/findings?open=true").await.expect(200).json()["items"].take();
    assert_eq!(
        json!([open[0]["payment_id"], open[0]["kind"], open[0]["guest_email"], open[1]]),
        json!([saved["id"], "booking_lost", "cy@guest.example", null])
    );
    restored.staff.post(&format!("/v1/findings/{}/mail", text(&saved["id"])), &json!({})).await.expect(200);
    let mail = restored.server.mail("cy@guest.example", "Important: your booking").await;
    assert!(mail.text.contains("Your card was saved"), "{}", mail.text);
    restored.close().await;
}

#[tokio::test]
async fn a_guarantee_saves_the_card_which_pays_the_fee_of_a_late_cancellation_or_a_no_show() {
    let inn = Inn::open().await;
    let (late, absent) =
        (inn.hold("Guarantee", "ann@guest.example").await, inn.hold("Guarantee", "bo@guest.example").await);
    assert_eq!(late["payment"]["awaits"], "card");
    let declined = inn.partner.settled(inn.partner.pay(&late, "pm_card_chargeDeclined").await).await;
    assert_eq!(declined["failure"]["code"], "card_declined");
    let saved = inn.partner.settled(inn.partner.pay(&late, "pm_card_visa").await).await;
    assert_eq!(
        json!([saved["status"], saved["amount"], saved["receipt_number"]]),
        json!(["succeeded", 0, null])
    );
    assert_eq!(inn.partner.reservation(&late).await["status"], "confirmed");
    // Once it is approved, this card needs no approval again.
    inn.pay_and_approve(&absent, "pm_card_authenticationRequiredOnSetup").await;
    inn.partner.once(&absent, "confirmed").await;

    inn.advance(29, 12).await;
    assert_eq!(inn.partner.reservation(&late).await["fee_if_cancelled_now"]["amount"], 10_000);
    inn.partner.post(&path(&late, "cancel"), &json!({})).await.expect(200);
    assert_eq!(inn.once(&late, "/balance/amount", json!(0)).await["paid"]["amount"], 10_000);

    inn.advance(30, 20).await;
    inn.staff.post(&path(&absent, "no-show"), &json!({})).await.expect(200);
    inn.server.wait_until_outboxes_empty().await;
    assert_eq!(inn.partner.reservation(&absent).await["paid"]["amount"], 0, "it can still be undone");
    inn.advance(31, 20).await;
    inn.once(&absent, "/paid/amount", json!(30_000)).await;
    inn.close().await;
}

#[tokio::test]
async fn a_charge_that_fails_or_needs_approval_becomes_a_link_that_staff_sees() {
    let inn = Inn::open().await;
    let (away, broke) =
        (inn.hold("Deposit", "ann@guest.example").await, inn.hold("Guarantee", "bo@guest.example").await);
    inn.pay_and_approve(&away, "pm_card_authenticationRequired").await;
    inn.partner.pay(&broke, "pm_card_chargeCustomerFail").await;
    inn.partner.once(&away, "confirmed").await;
    inn.partner.once(&broke, "confirmed").await;
    inn.advance(29, 12).await;
    inn.partner.post(&path(&broke, "cancel"), &json!({})).await.expect(200);
    inn.once(&away, "/payment/open_request/reason", json!("authentication_required")).await;
    inn.once(&broke, "/payment/open_request/reason", json!("charge_failed")).await;
    let mail = inn.server.mail("ann@guest.example", "Payment due").await;
    assert!(mail.link(&format!("{}/b", inn.server.url)).is_some(), "{}", mail.text);
    let list = format!("/v1/hotels/{}/payment-requests", inn.id);
    let listed = async || inn.staff.get(&list).await.expect(200).json()["items"].as_array().unwrap().len();
    assert_eq!(listed().await, 2);

    assert_eq!(inn.pay_and_approve(&away, "pm_card_authenticationRequired").await["amount"], 21_000);
    inn.once(&away, "/balance/amount", json!(0)).await;
    inn.staff.post(&path(&broke, "charge"), &json!({})).await.expect(200);
    inn.once(&broke, "/payment/open_request/reason", json!("charge_failed")).await;
    let waived = inn.staff.post(&path(&broke, "waive-fees"), &json!({})).await.expect(200).json();
    assert_eq!((&waived["balance"]["amount"], listed().await), (&json!(0), 0));
    inn.close().await;
}

#[tokio::test]
async fn a_visitor_who_pays_at_the_hotel_proves_an_address_and_cannot_fill_the_hotel() {
    let inn = Inn::open().await;
    let guest = register(&inn.server, "ann@guest.example").await;
    let guest = guest
        .signed_in(&inn.server, "reservations:read reservations:write payments:read payments:write")
        .await;
    let hold = async |rooms| {
        let offer = guest.offer(&inn.id, &Stay { rooms, ..Stay::from_day(30, 3) }, "At the hotel").await;
        guest.hold(&offer, "ann@guest.example").await
    };
    let first = hold(2).await;
    let confirm = async |held: &Value, body: Value| guest.post(&path(held, "confirm"), &body).await;
    confirm(&first, json!({})).await.problem(409, "email-code-required");
    let code = inn
        .server
        .mail("ann@guest.example", "is your code")
        .await
        .subject
        .replace(|letter: char| !letter.is_ascii_digit(), "");
    let wrong = if code == "000000" { "000001" } else { "000000" };
    confirm(&first, json!({"email_code": wrong})).await.complains_of(422, "unprocessable", "/email_code");
    assert_eq!(confirm(&first, json!({"email_code": code})).await.expect(200).json()["status"], "confirmed");

    // With a verified account there is no code. Half of the five rooms are booked without a card.
    let link = inn
        .server
        .mails()
        .iter()
        .find_map(|mail| mail.link(&format!("{}/verify-email?token=", inn.server.url)))
        .unwrap();
    inn.server
        .anyone()
        .post("/v1/users/verify-email", &json!({"token": link.rsplit('=').next()}))
        .await
        .expect(204);
    let second = hold(1).await;
    assert_eq!(confirm(&second, json!({})).await.problem(409, "payment-required")["awaits"], "card");
    guest.settled(guest.pay(&second, "pm_card_visa").await).await;
    assert_eq!(guest.reservation(&second).await["status"], "confirmed");
    let of_partner = inn.hold("At the hotel", "bo@guest.example").await;
    inn.partner.post(&path(&of_partner, "confirm"), &json!({})).await.expect(200);

    let link = path(&of_partner, "payment-link");
    let amount = |amount: i64| json!({"amount": amount});
    inn.staff.post(&link, &amount(199)).await.complains_of(422, "unprocessable", "/amount");
    inn.staff.post(&link, &amount(30_001)).await.complains_of(422, "unprocessable", "/amount");
    inn.staff.post(&link, &amount(5_000)).await.expect(200);
    inn.server.mail("bo@guest.example", "Payment due").await;
    assert_eq!(inn.partner.pay(&of_partner, "pm_card_visa").await["amount"], 5_000);
    inn.close().await;
}

#[tokio::test]
async fn a_paid_room_is_no_way_around_the_limit_of_unpaid_ones() {
    let mut inn = Inn::open().await;
    let guest = register(&inn.server, "ann@guest.example").await;
    let guest = guest.signed_in(&inn.server, "reservations:read reservations:write").await;
    let single = guest.offers(&inn.id, &Stay { guests: 1, ..Stay::from_day(30, 1) }).await.pop().unwrap();
    let doubles =
        guest.offer(&inn.id, &Stay { guests: 4, rooms: 4, ..Stay::from_day(30, 1) }, "At the hotel").await;
    let stays = json!([{"offer": single["offer"]}, {"offer": doubles}]);
    inn.server.stop();
    inn.server.set_variables(&[("AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOMS_MAX", "3")]);
    inn.server.start().await;
    let body = json!({"stays": stays, "guest": {"name": "Ann", "email": "ann@guest.example"}});
    let held = guest.post("/v1/reservations", &body).await.expect(201).json();
    assert_eq!(held["payment"]["due_now"], held["total"]);
}

/// The same hotel with a rate that is paid at once, for 90.00.
async fn with_prepaid_rate() -> Inn {
    let inn = Inn::open().await;
    let property = format!("/v1/hotels/{}", inn.id);
    let prepaid = json!({"name": "Prepaid", "amount": 9_000, "cancellation": {"fee_percent": 100}});
    let room = json!({"name": "Twin", "sleeps": 2, "rooms": 2, "rate_plans": [prepaid]});
    inn.staff.post(&format!("{property}/room-types"), &room).await.expect(201);
    inn
}

#[tokio::test]
async fn a_change_to_a_prepaid_rate_is_paid_first() {
    let inn = with_prepaid_rate().await;
    let held = inn.hold("At the hotel", "ann@guest.example").await;
    inn.partner.post(&path(&held, "confirm"), &json!({})).await.expect(200);
    let query = format!(
        "/v1/hotels/{}/offers?{}&reservation_id={}",
        inn.id,
        Stay::from_day(30, 3).query(),
        text(&held["id"])
    );
    let offer =
        inn.partner.get(&query).await.expect(200).json()["items"].as_array_mut().unwrap().pop().unwrap();
    let change =
        inn.partner.post(&path(&held, "change"), &json!({"offer": offer["offer"]})).await.expect(200).json()
            ["change"]
            .take();
    assert_eq!(json!([change["status"], change["payable"]["amount"]]), json!(["awaiting_payment", 27_000]));
    inn.partner.settled(inn.partner.pay(&held, "pm_card_visa").await).await;
    let changed = inn.partner.reservation(&held).await;
    assert_eq!(
        json!([
            changed["rate_plan_name"],
            changed["balance"]["amount"],
            changed["fee_if_cancelled_now"]["amount"]
        ]),
        json!(["Prepaid", 0, 27_000])
    );
    inn.close().await;
}

#[tokio::test]
async fn the_fee_of_a_guaranteed_room_is_charged_although_only_a_prepaid_one_is_left() {
    let inn = with_prepaid_rate().await;
    let (partner, stay) = (&inn.partner, Stay::from_day(30, 3));
    let (guaranteed, prepaid) =
        (partner.offer(&inn.id, &stay, "Guarantee").await, partner.offer(&inn.id, &stay, "Prepaid").await);
    let body = json!({"stays": [{"offer": guaranteed}, {"offer": prepaid}], "guest": {"name": "Ann", "email": "ann@guest.example"}});
    let held = partner.post("/v1/reservations", &body).await.expect(201).json();
    partner.settled(partner.pay(&held, "pm_card_visa").await).await;
    inn.advance(29, 12).await;
    let left = partner
        .post(&path(&held, &format!("stays/{}/cancel", test_support::stay_id(&held, 1))), &json!({}))
        .await
        .expect(200)
        .json();
    assert_eq!(left["fee_if_cancelled_now"]["amount"], 27_000, "cancelling one by one is no cheaper");
    inn.once(&held, "/paid/amount", json!(37_000)).await;
    inn.close().await;
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_deposit_is_paid_now_and_the_rest_is_charged_when_it_is_due() {
        let inn = Inn::open().await;
        let offer = inn.partner.offers(&inn.id, &Stay::from_day(30, 3)).await.remove(0);
        let (payment, fees) = (&offer["payment"], &offer["cancellation"]);
        assert_eq!(
            json!([payment["due"], payment["due_now"]["amount"], payment["later"][0]["amount"]]),
            json!(["deposit", 9_000, 21_000])
        );
        assert!(text(&payment["later"][0]["at"]).starts_with(&day(23)), "{payment}");
        assert_eq!(
            json!([fees["fee"]["amount"], fees["steps"][0]["fee"]["amount"]]),
            json!([10_000, 30_000])
        );

        let held = inn.hold("Deposit", "ann@guest.example").await;
        let refused =
            inn.partner.post(&path(&held, "confirm"), &json!({})).await.problem(409, "payment-required");
        assert_eq!(refused["awaits"], "payment");
        let deposit = inn.partner.settled(inn.partner.pay(&held, "pm_card_visa").await).await;
        let booked = inn.partner.reservation(&held).await;
        assert_eq!(
            json!([
                deposit["amount"],
                booked["status"],
                booked["balance"]["amount"],
                booked["payment"]["card"]
            ]),
            json!([9_000, "confirmed", 21_000, "Visa •••• 4242"])
        );
        let receipt =
            inn.partner.get(&format!("/v1/payments/{}/receipt.pdf", text(&deposit["id"]))).await.expect(200);
        let receipt = pdf_text(&receipt.bytes);
        assert!(receipt.contains("Due later") && receipt.contains("210.00"), "{receipt}");

        inn.advance(22, 20).await;
        inn.server.wait_until_outboxes_empty().await;
        assert_eq!(inn.partner.reservation(&held).await["paid"]["amount"], 9_000);
        inn.advance(23, 20).await;
        let paid = inn.once(&held, "/balance/amount", json!(0)).await;
        assert_eq!(json!([paid["paid"]["amount"], paid["payment"]["later"]]), json!([30_000, null]));
        // Both payments are refunded.
        inn.partner.post(&path(&held, "cancel"), &json!({})).await.expect(200);
        let refunded = inn.once(&held, "/refund/status", json!("succeeded")).await;
        assert_eq!(refunded["refund"]["total"]["amount"], 30_000);
        inn.close().await;
    }
}
