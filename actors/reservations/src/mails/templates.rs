//! The templates of the mails.

pub(super) const TEMPLATES: &[(&str, &str)] = &[
    ("booking.html", include_str!("../../templates/booking.html")),
    ("booking.txt", include_str!("../../templates/booking.txt")),
    ("cancelled.html", include_str!("../../templates/cancelled.html")),
    ("cancelled.txt", include_str!("../../templates/cancelled.txt")),
    ("cancelled_by.txt", include_str!("../../templates/cancelled_by.txt")),
    ("changed.html", include_str!("../../templates/changed.html")),
    ("changed.txt", include_str!("../../templates/changed.txt")),
    ("code.html", include_str!("../../templates/code.html")),
    ("code.txt", include_str!("../../templates/code.txt")),
    ("confirmed.html", include_str!("../../templates/confirmed.html")),
    ("confirmed.txt", include_str!("../../templates/confirmed.txt")),
    ("email.txt", include_str!("../../templates/email.txt")),
    ("found.html", include_str!("../../templates/found.html")),
    ("found.txt", include_str!("../../templates/found.txt")),
    ("hotel_cancelled.txt", include_str!("../../templates/hotel_cancelled.txt")),
    ("hotel_changed.txt", include_str!("../../templates/hotel_changed.txt")),
    ("hotel_confirmed.txt", include_str!("../../templates/hotel_confirmed.txt")),
    ("hotel_dispute.txt", include_str!("../../templates/hotel_dispute.txt")),
    ("hotel_layout.txt", include_str!("../../templates/hotel_layout.txt")),
    ("hotel_overbooked.txt", include_str!("../../templates/hotel_overbooked.txt")),
    ("hotel_pay.txt", include_str!("../../templates/hotel_pay.txt")),
    ("hotel_refund.txt", include_str!("../../templates/hotel_refund.txt")),
    ("hotel_refund_failed.txt", include_str!("../../templates/hotel_refund_failed.txt")),
    ("invoice.html", include_str!("../../templates/invoice.html")),
    ("invoice.txt", include_str!("../../templates/invoice.txt")),
    ("link.html", include_str!("../../templates/link.html")),
    ("link.txt", include_str!("../../templates/link.txt")),
    ("message.html", include_str!("../../templates/message.html")),
    ("message.txt", include_str!("../../templates/message.txt")),
    ("offer.html", include_str!("../../templates/offer.html")),
    ("offer.txt", include_str!("../../templates/offer.txt")),
    ("own_text.html", include_str!("../../templates/own_text.html")),
    ("own_text.txt", include_str!("../../templates/own_text.txt")),
    ("pay.html", include_str!("../../templates/pay.html")),
    ("pay.txt", include_str!("../../templates/pay.txt")),
    ("pay_reason.txt", include_str!("../../templates/pay_reason.txt")),
    ("refund_failed.html", include_str!("../../templates/refund_failed.html")),
    ("refund_failed.txt", include_str!("../../templates/refund_failed.txt")),
    ("register.html", include_str!("../../templates/register.html")),
    ("register.txt", include_str!("../../templates/register.txt")),
    ("review.html", include_str!("../../templates/review.html")),
    ("review.txt", include_str!("../../templates/review.txt")),
    ("room.html", include_str!("../../templates/room.html")),
    ("room.txt", include_str!("../../templates/room.txt")),
];

#[cfg(test)]
mod tests {
    use guest_texts::{Locale, MailTemplates};
    use serde_json::{Value, json};

    use super::*;

    const GOLDEN: &str = "tests/data/mails.txt";

    /// The text of all mails about a booking whose guest and hotel inject markup and headers. `REWRITE_GOLDENS=1` renews the
    /// golden file.
    #[test]
    fn mails_equal_the_golden_text() {
        let templates = MailTemplates::new(TEMPLATES).unwrap();
        let family = |mut data: Value| {
            data["booking"]["children"] = json!("4, 9");
            data["taxes_at_hotel"] = json!([{"name": "Kurtaxe <b>", "amount": 1_240}]);
            data
        };
        let data = |test: bool, penalty: i64, refund: Option<i64>, requests: Option<&str>, by: &str| {
            json!({
                "hotel": {"name": "Hotel <b>Sonne</b>", "address": "Lindenallee 12", "city": "Lübeck", "country": "DE",
                    "phone": "", "email": null, "check_in": "15:00", "check_out": "11:00"},
                "booking": {"number": "rsv_1", "url": "https://inn.example/bookings/rsv_1?key=abc", "status": "confirmed",
                    "guest_name": "Łukasz\nBcc: <script>", "guest_phone": null, "guest_email": "g@example.org",
                    "room_type": "Double", "rate_plan": "Flexible", "rooms": 1, "guests": 2, "check_in": "2026-12-24",
                    "check_out": "2026-12-26", "nights": 2, "requests": requests, "reference": null,
                    "arrival_time": "", "language": "German", "meals": "Breakfast included"},
                "times": {"check_in": "15:00", "check_out": "11:00"},
                "rooms": [], "payments": [], "is_paid": true, "is_anonymous": false, "own_text": [], "invites": true, "title": "The subject",
                "code": {"digits": "042917", "until": "Monday, 23 November 2026, 13:15 CET"},
                "lines": [], "taxes": [], "total": {"amount": 21000, "currency": "EUR"},
                "penalty": {"amount": penalty, "currency": "EUR"},
                "refund": refund.map(|amount| json!({"amount": amount, "currency": "EUR", "status": "pending"})),
                "cancellation": {"text": "You can cancel free of charge until then.", "open": by.is_empty(), "by": by, "settlement": "The fee, the payment and the refund."},
                "change": {
                    "paid": {"amount": 0, "currency": "EUR"}, "refund": {"amount": refund.unwrap_or(0), "currency": "EUR"},
                    "penalty": {"amount": penalty, "currency": "EUR"}, "due_at_hotel": {"amount": 0, "currency": "EUR"},
                    "text": "We will refund the difference.", "cancelled_room": null,
                },
                "time_zone": "Europe/Berlin", "test": test, "issued_at": "2026-11-23T12:00:00Z",
            })
        };
        let room = |number: u8, price: &str| {
            json!({
                "label": format!("Room {number}"), "room_type": "Twin", "rate_plan": "Flexible", "price": price,
                "details": ["1 guest", "Room only"], "guest_name": "Tom\nBcc: <script>",
            })
        };
        let mut deposit = data(false, 0, None, None, "");
        (deposit["rooms"], deposit["is_paid"]) =
            (json!([room(1, "€120.00"), room(3, "€90.00")]), json!(false));
        deposit["payments"] =
            json!([{"label": "Deposit paid", "text": "€63.00"}, {"label": "Card charge", "text": "€147.00"}]);
        deposit["change"]["cancelled_room"] = room(2, "");
        let mut anonymous = deposit.clone();
        anonymous["is_anonymous"] = json!(true);
        let mut late = data(false, 16_800, None, None, "guest");
        late["cancellation"]["settlement"] = json!("€168.00 will be charged to Visa •••• 4242.");
        let request = |reason: &str| {
            let mut data = data(false, 0, None, None, "");
            data["request"] =
                json!({"amount": 14_700, "currency": "EUR", "reason": reason, "card": "Visa •••• 4242"});
            data
        };
        let own = |invites: bool| {
            let mut data = data(false, 0, None, None, "");
            (data["own_text"], data["invites"]) =
                (json!(["Park in the yard.", "", "<script>"]), json!(invites));
            data
        };
        let mut failed = data(false, 0, None, None, "guest");
        failed["bank_refund"] = json!({"amount": 21_000, "currency": "EUR"});
        let mut text = String::new();
        for (name, data) in [
            ("confirmed.txt", data(false, 0, None, None, "")),
            ("confirmed.html", data(true, 0, None, None, "")),
            ("confirmed.txt", family(data(false, 0, None, None, ""))),
            ("confirmed.html", family(data(false, 0, None, None, ""))),
            ("hotel_confirmed.txt", family(data(false, 0, None, None, ""))),
            ("changed.txt", data(false, 0, Some(4_200), None, "")),
            ("changed.html", data(true, 8_400, Some(2_100), None, "")),
            ("hotel_changed.txt", data(false, 0, Some(4_200), Some("Quiet, please."), "")),
            ("found.txt", data(false, 0, None, None, "")),
            ("review.txt", data(false, 0, None, None, "")),
            ("review.html", data(true, 0, None, None, "")),
            ("register.txt", data(false, 0, None, None, "")),
            ("register.html", data(true, 0, None, None, "")),
            ("link.txt", data(false, 0, None, None, "")),
            ("link.html", data(true, 0, None, None, "")),
            ("cancelled.txt", data(false, 16_800, Some(4_200), None, "guest")),
            ("cancelled.txt", data(true, 21_000, None, None, "partner")),
            ("cancelled.html", data(false, 0, Some(21_000), None, "hotel")),
            ("cancelled.txt", data(false, 0, Some(21_000), None, "hotel")),
            ("hotel_confirmed.txt", data(false, 0, None, Some("Quiet, please."), "")),
            ("hotel_confirmed.txt", data(true, 0, None, None, "")),
            ("hotel_cancelled.txt", data(false, 16_800, Some(4_200), None, "guest")),
            ("hotel_cancelled.txt", data(false, 0, None, None, "hotel")),
            ("confirmed.txt", deposit.clone()),
            ("hotel_confirmed.txt", deposit.clone()),
            ("changed.txt", deposit.clone()),
            ("changed.html", deposit.clone()),
            ("hotel_changed.txt", deposit),
            ("link.txt", anonymous.clone()),
            ("code.txt", anonymous.clone()),
            ("code.html", anonymous),
            ("cancelled.txt", late.clone()),
            ("hotel_cancelled.txt", late),
            ("pay.txt", request("staff")),
            ("pay.txt", request("no_card")),
            ("pay.txt", request("charge_failed")),
            ("pay.html", request("authentication_required")),
            ("hotel_pay.txt", request("charge_failed")),
            ("hotel_overbooked.txt", data(false, 0, None, None, "")),
            ("confirmed.txt", own(true)),
            ("register.txt", own(true)),
            ("register.txt", own(false)),
            ("review.txt", own(false)),
            ("review.html", own(false)),
            ("message.txt", own(false)),
            ("message.html", own(false)),
            ("refund_failed.txt", failed.clone()),
            ("refund_failed.html", failed.clone()),
            ("hotel_refund_failed.txt", failed),
        ] {
            let mail = templates.of_mail(Locale::DEFAULT, &data).render(name).unwrap();
            // Markup is escaped in HTML, and line breaks are removed in text.
            assert!(!mail.contains(if name.ends_with(".txt") { "\nBcc:" } else { "<script>" }), "{name}");
            text.push_str(&format!("======== {name}\n{mail}\n"));
        }
        if std::env::var_os("REWRITE_GOLDENS").is_some() {
            std::fs::write(GOLDEN, &text).unwrap();
        }
        assert_eq!(text, std::fs::read_to_string(GOLDEN).unwrap());
    }
}
