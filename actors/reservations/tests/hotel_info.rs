//! Hotel details: imports, changes, and where they appear.

use crate::common::{administrator, change_hotel, client, open, payments, staff};
use crate::services::{TestApi, test_api};
use contracts::events::{self, SecurityKind};
use contracts::reservations::PaymentSucceeded;
use domain::country::FiscalFeature;
use domain::{CashPayments, HotelId, Money, PaymentId, ReservationId};
use protocol::Principal;
use serde_json::{Value, json};

fn line() -> Value {
    json!({"reference": "inn", "name": "Inn by the Lake", "city": "Annecy", "country": "FR", "latitude": 45.899, "longitude": 6.128,
        "time_zone": "Europe/Paris", "currency": "EUR", "check_in_time": "16:30", "phone": "+33 4 50 12 34 56",
        "vat_id": "FR12345678901", "room_types": [{"name": "Double", "sleeps": 2, "rooms": 2, "rate_plans": [
            {"name": "Flexible", "amount": 10000, "cancellation": {"free_until_hours": 24, "fee_percent": 80},
                "meal_plan": "half_board"}]}]})
}

fn path() -> String {
    format!("/v1/hotels/{}", HotelId::of_reference("inn"))
}

async fn import(api: &TestApi, line: &Value) -> Value {
    let imported = api.send(&administrator(), "POST", "/v1/hotels/import", Some(line.to_string()), &[]).await;
    assert_eq!(imported.status, 200, "{}", imported.text);
    imported.json["items"][0].clone()
}

fn info(property: &Value) -> [&Value; 4] {
    ["check_in_time", "check_out_time", "phone", "vat_id"].map(|name| &property[name])
}

#[tokio::test]
async fn an_import_changes_what_it_states() {
    let api = test_api(false);
    assert_eq!(import(&api, &line()).await["status"], "created");
    assert_eq!(import(&api, &line()).await["status"], "unchanged");
    let clerk = staff(HotelId::of_reference("inn"));
    let expected = json!(["16:30", "11:00", "+33 4 50 12 34 56", "FR12345678901"]);
    assert_eq!(json!(info(&api.get(&clerk, &path()).await.json)), expected);

    // A file that does not state them leaves them, and an empty text removes one.
    let mut older = line();
    for name in ["check_in_time", "phone", "vat_id"] {
        older.as_object_mut().unwrap().remove(name);
    }
    assert_eq!(import(&api, &older).await["status"], "unchanged");
    older["vat_id"] = json!("");
    assert_eq!(import(&api, &older).await["status"], "updated");
    let listed = api.get(&clerk, &path()).await;
    let expected = json!(["16:30", "11:00", "+33 4 50 12 34 56", null]);
    assert_eq!(json!(info(&listed.json)), expected, "{}", listed.text);

    // The same for the meals of a rate plan.
    let meals = |property: &Value| property["room_types"][0]["rate_plans"][0]["meal_plan"].clone();
    assert_eq!(meals(&listed.json), "half_board");
    older["room_types"][0]["rate_plans"][0].as_object_mut().unwrap().remove("meal_plan");
    assert_eq!(import(&api, &older).await["status"], "unchanged");
    older["room_types"][0]["rate_plans"][0]["meal_plan"] = json!("breakfast");
    assert_eq!(import(&api, &older).await["status"], "updated");
    assert_eq!(meals(&api.get(&clerk, &path()).await.json), "breakfast");

    let mut wrong = line();
    (wrong["check_in_time"], wrong["stars"]) = (json!("3 pm"), json!(9));
    let failed = import(&api, &wrong).await;
    let pointers = failed["problem"]["errors"].as_array().unwrap().iter().map(|error| &error["pointer"]);
    assert_eq!(pointers.collect::<Vec<_>>(), ["/stars", "/check_in_time"]);
}

#[tokio::test]
async fn a_location_that_does_not_fit_is_pointed_out_and_can_be_corrected() {
    let api = test_api(false);
    let mut village = line();
    (village["city"], village["postcode"]) = (json!("Talloires"), json!("74290"));
    village["time_zone"] = json!("Europe/London");
    let imported = import(&api, &village).await;
    assert_eq!(
        (&imported["status"], &imported["warnings"][0]["pointer"]),
        (&json!("created"), &json!("/time_zone"))
    );
    let clerk = staff(HotelId::of_reference("inn"));
    assert_eq!(api.get(&clerk, &path()).await.json["warnings"], imported["warnings"]);

    let change =
        json!({"time_zone": "Europe/Paris", "latitude": 45.84, "region": "Lake Annecy", "postcode": null});
    let changed = api.send(&clerk, "PATCH", &path(), Some(change.to_string()), &[]).await;
    let members = ["city", "postcode", "region", "latitude", "warnings"].map(|name| &changed.json[name]);
    assert_eq!(json!(members), json!(["Talloires", null, "Lake Annecy", 45.84, null]), "{}", changed.text);
}

#[tokio::test]
async fn a_position_stays_approximate_until_an_import_moves_it() {
    let api = test_api(false);
    let clerk = staff(HotelId::of_reference("inn"));
    for (member, value, expected) in [
        ("approximate_position", json!(true), true),
        ("stars", json!(2), true),
        ("latitude", json!(45.9), false),
    ] {
        let mut hotel = line();
        hotel[member] = value;
        import(&api, &hotel).await;
        assert_eq!(api.get(&clerk, &path()).await.json["approximate_position"], expected, "{member}");
    }
}

#[tokio::test]
async fn a_change_is_a_new_version_of_the_hotel() {
    let api = test_api(false);
    let created = api.post(&administrator(), "/v1/hotels", line()).await;
    assert_eq!((created.status, &created.json["phone"]), (201, &line()["phone"]), "{}", created.text);
    let clerk = staff(HotelId::of_reference("inn"));
    let read = api.get(&clerk, &path()).await;
    assert_eq!((&read.etag, &read.json), (&created.etag, &created.json));

    let etag = read.etag.unwrap();
    let change = json!({"check_out_time": "10:15", "phone": null}).to_string();
    let changed = api.send(&clerk, "PATCH", &path(), Some(change.clone()), &[("If-Match", &etag)]).await;
    assert_eq!(changed.status, 200, "{}", changed.text);
    assert_eq!(json!(info(&changed.json)), json!(["16:30", "10:15", null, "FR12345678901"]));
    assert_ne!(changed.etag.as_deref(), Some(etag.as_str()));
    let lost = api.send(&clerk, "PATCH", &path(), Some(change), &[("If-Match", &etag)]).await;
    assert_eq!(lost.status, 412);
    let wrong = json!({"check_out_time": "late", "phone": "reception"}).to_string();
    let wrong = api.send(&clerk, "PATCH", &path(), Some(wrong), &[]).await;
    let pointers = wrong.json["errors"].as_array().unwrap().iter().map(|error| &error["pointer"]);
    let pointers: Vec<_> = pointers.collect();
    assert_eq!(
        (wrong.status, json!(pointers)),
        (400, json!(["/check_out_time", "/phone"])),
        "{}",
        wrong.text
    );
    assert_eq!(api.get(&clerk, &path()).await.json, changed.json);
}

#[tokio::test]
async fn one_version_covers_the_whole_hotel() {
    let api = test_api(false);
    let mut new = line();
    new["tourist_taxes"] = json!([{"name": "City tax", "amount": 310, "due": "at_hotel"}]);
    let created = api.post(&administrator(), "/v1/hotels", new).await;
    assert_eq!(created.etag.as_deref(), Some("\"1\""), "one command: {}", created.text);
    let (clerk, path) = (staff(HotelId::of_reference("inn")), path());
    let changes = [
        json!({"phone": "+33 1 23 45 67 89"}),
        json!({"vat_id": "FR99999999999"}),
        json!({"check_in_time": "13:00", "check_out_time": "12:00", "tourist_taxes": []}),
    ];
    for (version, change) in (1..).zip(changes) {
        let etag = format!("\"{version}\"");
        let if_match = [("If-Match", etag.as_str())];
        let changed = api.send(&clerk, "PATCH", &path, Some(change.to_string()), &if_match).await;
        assert_eq!(changed.etag, Some(format!("\"{}\"", version + 1)), "{}", changed.text);
        // A colleague who still has the earlier version overwrites nothing.
        let stale =
            api.send(&clerk, "PATCH", &path, Some(json!({"phone": null}).to_string()), &if_match).await;
        assert_eq!(stale.status, 412);
        assert_eq!(api.get(&clerk, &path).await.json, changed.json);
    }
}

#[tokio::test]
async fn staff_states_the_meals_of_rate_plans() {
    let api = test_api(false);
    let created = api.post(&administrator(), "/v1/hotels", line()).await;
    assert_eq!(created.json["room_types"][0]["rate_plans"][0]["meal_plan"], "half_board", "{}", created.text);
    let clerk = staff(HotelId::of_reference("inn"));
    let plan = |name: &str, meals: Value| json!({"name": name, "amount": 9000, "cancellation": {"fee_percent": 0}, "meal_plan": meals});
    let added =
        json!({"name": "Single", "sleeps": 1, "rooms": 1, "rate_plans": [plan("Rest", json!("room_only"))]});
    let added = api.post(&clerk, &format!("{}/room-types", path()), added).await;
    assert_eq!(added.json["rate_plans"][0]["meal_plan"], "room_only", "{}", added.text);
    assert_eq!(api.get(&clerk, &path()).await.etag, added.etag);
    let room = format!("{}/room-types/{}", path(), created.json["room_types"][0]["id"].as_str().unwrap());
    let mut flexible = plan("Flexible", json!("full_board"));
    let change = json!({"rate_plans": [plan("Saver", json!("room_only")), flexible]}).to_string();
    let changed = api.send(&clerk, "PATCH", &room, Some(change), &[]).await;
    let meals = |room_type: &Value| {
        let plans = room_type["rate_plans"].as_array().unwrap().iter();
        plans.map(|plan| plan["meal_plan"].as_str().unwrap_or("unstated").to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(meals(&changed.json), ["room_only", "full_board"], "{}", changed.text);
    flexible.as_object_mut().unwrap().remove("meal_plan");
    let kept =
        api.send(&clerk, "PATCH", &room, Some(json!({"rate_plans": [flexible]}).to_string()), &[]).await;
    assert_eq!(meals(&kept.json), ["full_board", "room_only"], "{}", kept.text);
}

#[tokio::test]
async fn mails_and_documents_state_the_times_and_the_phone_of_the_hotel() {
    let api = test_api(true);
    import(&api, &line()).await;
    let hotel = HotelId::of_reference("inn");
    let offers = format!("/v1/hotels/{hotel}/offers?check_in=2026-12-24&check_out=2026-12-26&guests=2");
    let offer = api.get(&Principal::anonymous(), &offers).await.json["items"][0].clone();
    assert_eq!(offer["cancellation"]["free_until"], "2026-12-23T15:30:00Z");
    assert_eq!(offer["meal_plan"], "half_board");
    let offer = offer["offer"].clone();
    let partner = client("partner");
    let guest = json!({"name": "Łukasz Żółć", "email": "guest@example.org"});
    let held = api.post(&partner, "/v1/reservations", json!({"offer": offer, "guest": guest})).await;
    assert_eq!(held.json["meal_plan"], "half_board", "{}", held.text);
    let id = held.json["id"].as_str().unwrap().to_owned();
    let (reservation, payment) = (id.parse::<ReservationId>().unwrap(), PaymentId(1));
    let call = group::Call::bearer(api.services.token(&payments()), std::time::Duration::from_secs(60));
    let amount = Money::new(20_000, "EUR".parse().unwrap());
    api.services
        .client()
        .call(
            &call,
            PaymentSucceeded {
                reservation,
                payment,
                amount,
                method: None,
                by: None,
                invoice: None,
                payer: None,
                value_date: None,
            },
        )
        .await
        .unwrap();
    api.services.settle().await;

    let pdf = api.get(&partner, &format!("/v1/reservations/{id}/confirmation.pdf")).await;
    let data: Value = serde_json::from_str(pdf.text.strip_prefix("%PDF ").unwrap()).unwrap();
    let expected = json!(["16:30", "11:00", "+33 4 50 12 34 56"]);
    let stated = [&data["hotel"]["check_in"], &data["hotel"]["check_out"], &data["hotel"]["phone"]];
    assert_eq!(json!(stated), expected);
    assert_eq!(data["booking"]["meals"], "Half board");
    let calendar = api.get(&partner, &format!("/v1/reservations/{id}/calendar.ics")).await.text;
    for part in ["DTSTART:20261224T153000Z", "DTEND:20261226T100000Z", "GEO:45.899000"] {
        assert!(calendar.contains(part), "{part} in {calendar}");
    }
    let vague = Some(json!({"approximate_position": true}).to_string());
    api.send(&staff(HotelId::of_reference("inn")), "PATCH", &path(), vague, &[]).await;
    let calendar = api.get(&partner, &format!("/v1/reservations/{id}/calendar.ics")).await.text;
    assert!(calendar.contains("LOCATION:") && !calendar.contains("GEO:"), "{calendar}");
    let mails = api.mails();
    let (_, mail) = mails.iter().find(|(name, _)| name.contains("confirmed")).unwrap();
    assert!(mail.contains("from 16:30"), "{mail}");
    assert!(mail.contains("Meals: Half board"), "{mail}");
}

#[tokio::test]
async fn cash_starts_off_in_france_and_needs_an_acknowledgement() {
    let (api, admin) = (test_api(false), administrator());
    assert_eq!(api.post(&admin, "/v1/hotels", line()).await.json["cash_payments"], "off");
    let mut change = json!({"cash_payments": "on"});
    let refused = api.send(&admin, "PATCH", &path(), Some(change.to_string()), &[]).await;
    assert_eq!(refused.json["errors"][0]["pointer"], "/acknowledged_uncertified", "{}", refused.text);
    change["acknowledged_uncertified"] = json!(["cash"]);
    let changed = api.send(&admin, "PATCH", &path(), Some(change.to_string()), &[]).await;
    assert_eq!(changed.json["cash_payments"], "on", "{}", changed.text);
}

#[test]
fn an_acknowledgement_is_logged_whenever_it_takes_effect() {
    let bench = open();
    let logged = |change: fn(&mut domain::Hotel)| {
        change_hotel(&bench, change).unwrap();
        let kinds = bench.sent::<events::Events>().into_iter().filter_map(|command| match command {
            events::Command::RecordSecurityEntry(entry) => Some(entry.kind),
            _ => None,
        });
        kinds.collect::<Vec<_>>()
    };
    let (cash, invoices) = (SecurityKind::UncertifiedCash, SecurityKind::UncertifiedInvoices);
    assert_eq!(logged(|hotel| hotel.acknowledged_uncertified = FiscalFeature::ALL.into()), [cash]);
    assert!(logged(|hotel| hotel.stars = 1).is_empty());
    assert!(logged(|hotel| hotel.cash_payments = CashPayments::Off).is_empty());
    assert_eq!(logged(|hotel| hotel.cash_payments = CashPayments::On), [cash]);
    assert_eq!(logged(|hotel| hotel.country = "PT".into()), [cash, invoices]);
}
