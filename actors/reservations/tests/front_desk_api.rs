//! Restrictions at booking and the front desk, over REST.

use crate::common::{administrator, client, payments, staff};
use crate::services::{TestApi, test_api};
use contracts::reservations::PaymentSucceeded;
use domain::{Date, HotelId, Money, PaymentId, ReservationId};
use protocol::Principal;
use serde_json::{Value, json};

fn hotel() -> HotelId {
    HotelId::of_reference("grand")
}

/// A hotel of two doubles and one family room.
pub async fn opened() -> TestApi {
    let api = test_api(false);
    let plans = json!([{"name": "Saver", "amount": 10000, "cancellation": {"free_until_hours": null, "fee_percent": 40}}]);
    let line = json!({"reference": "grand", "name": "Grand Hotel", "city": "München", "country": "DE", "address": "Am Fluss 1",
        "latitude": 48.1, "longitude": 11.6, "time_zone": "UTC", "stars": 4, "description": "By the river.",
        "amenities": ["wifi"], "currency": "EUR", "without_vat": true, "email": "desk@grand.example", "vat_id": "DE123456789", "room_types": [
            {"name": "Double", "sleeps": 2, "rooms": 2, "rate_plans": plans},
            {"name": "Family", "sleeps": 4, "rooms": 1, "rate_plans": plans}]});
    let imported = api.send(&administrator(), "POST", "/v1/hotels/import", Some(line.to_string()), &[]).await;
    assert_eq!((imported.status, &imported.json["created"]), (200, &json!(1)), "{}", imported.text);
    api
}

/// The offers from `after` days after today on, the doubles first.
pub async fn offers(api: &TestApi, after: i32, nights: i32) -> Vec<Value> {
    let from = today(api).plus_days(after);
    let to = from.plus_days(nights);
    let path = format!("/v1/hotels/{}/offers?check_in={from}&check_out={to}&guests=2&rooms=1", hotel());
    let found = api.get(&Principal::anonymous(), &path).await;
    assert_eq!(found.status, 200, "{}", found.text);
    found.json["items"].as_array().unwrap().clone()
}

pub fn today(api: &TestApi) -> Date {
    Date(i32::try_from(api.services.now().seconds() / 86_400).unwrap())
}

fn booking(offer: &Value) -> Value {
    json!({"offer": offer["offer"], "guest": {"name": "Ada Lovelace", "email": "ada@guest.example"}})
}

#[tokio::test]
async fn the_night_audit_names_the_room_types_that_visitors_cannot_book() {
    let (api, path) = (opened().await, format!("/v1/hotels/{}", hotel()));
    let audit = async || api.get(&staff(hotel()), &format!("{path}/night-audit")).await.json;
    let before = audit().await;
    assert_eq!([&before["unbookable_room_type_ids"], &before["unguaranteed_limit_dates"]], [&json!([]); 2]);

    let double = offers(&api, 5, 2).await[0]["room_type_id"].clone();
    let calendar = format!("{path}/room-types/{}/calendar", double.as_str().unwrap());
    let (from, to) = (today(&api).to_string(), today(&api).plus_days(730).to_string());
    let body = json!({"from": from, "to": to, "stop_sell": true});
    let closed = api.send(&staff(hotel()), "PUT", &calendar, Some(body.to_string()), &[]).await;
    assert!(closed.status < 300, "{}", closed.text);
    assert_eq!(audit().await["unbookable_room_type_ids"], json!([double]));
}

#[tokio::test]
async fn a_restriction_since_the_offer_is_a_conflict_with_alternatives() {
    let (api, partner) = (opened().await, client("partner"));
    let double = &offers(&api, 5, 2).await[0];
    let night = today(&api).plus_days(5);
    let calendar =
        format!("/v1/hotels/{}/room-types/{}/calendar", hotel(), double["room_type_id"].as_str().unwrap());
    let set = async |field: &str, value: Value| {
        let body = json!({"from": night.to_string(), "to": night.to_string(), field: value});
        let changed = api.send(&staff(hotel()), "PUT", &calendar, Some(body.to_string()), &[]).await;
        assert!(changed.status < 300, "{}", changed.text);
    };
    for (field, value, kind, member, expected) in [
        ("stop_sell", json!(true), "stop-sell", "night", json!(night.to_string())),
        ("closed_to_arrival", json!(true), "stay-restricted", "restriction", json!("closed_to_arrival")),
        ("min_stay", json!(3), "stay-restricted", "min_stay", json!(3)),
    ] {
        set(field, value).await;
        let refused = api.post(&partner, "/v1/reservations", booking(double)).await;
        assert_eq!((refused.status, &refused.json["type"]), (409, &json!(format!("/problems/{kind}"))));
        assert_eq!(refused.json[member], expected, "{}", refused.text);
        // Rooms that are still on sale can be booked at once.
        let alternative = &refused.json["alternatives"][0];
        assert_eq!(alternative["room_type_name"], "Family", "{}", refused.text);
        let held = api.post(&partner, "/v1/reservations", booking(alternative)).await;
        assert_eq!(held.status, 201, "{}", held.text);
        let cancel = format!("/v1/reservations/{}/cancel", held.json["id"].as_str().unwrap());
        assert_eq!(api.post(&partner, &cancel, Value::Null).await.status, 200);
        set(field, if field == "min_stay" { json!(0) } else { json!(false) }).await;
    }
    assert_eq!(api.post(&partner, "/v1/reservations", booking(double)).await.status, 201);
}

/// A paid reservation from today on.
pub async fn paid(api: &TestApi, nights: i32) -> String {
    let offer = &offers(api, 0, nights).await[0];
    let held = api.post(&client("partner"), "/v1/reservations", booking(offer)).await;
    let id = held.json["id"].as_str().unwrap().to_owned();
    let (reservation, payment) = (id.parse::<ReservationId>().unwrap(), PaymentId(7));
    let amount = Money::new(held.json["total"]["amount"].as_i64().unwrap(), "EUR".parse().unwrap());
    let call = group::Call::bearer(api.services.token(&payments()), std::time::Duration::from_secs(60));
    let request = PaymentSucceeded {
        reservation,
        payment,
        amount,
        method: None,
        by: None,
        invoice: None,
        payer: None,
        value_date: None,
    };
    api.services.client().call(&call, request).await.unwrap();
    api.services.settle().await;
    id
}

#[tokio::test]
async fn the_front_desk_undoes_its_last_action() {
    let (api, clerk, partner) = (opened().await, staff(hotel()), client("partner"));
    let id = paid(&api, 3).await;
    let path = |action: &str| format!("/v1/reservations/{id}/{action}");
    let post = async |action: &str| api.send(&clerk, "POST", &path(action), None, &[]).await;
    let undo = async |action: &str, tag: Option<&str>| {
        let headers: Vec<_> = tag.map(|tag| ("If-Match", tag)).into_iter().collect();
        api.send(&clerk, "DELETE", &path(action), None, &headers).await
    };
    let arrived = post("check-in").await;
    assert_eq!((arrived.status, &arrived.json["status"]), (200, &json!("checked_in")), "{}", arrived.text);
    let departed = post("check-out").await;
    assert_eq!(departed.json["departed_on"], json!(today(&api).to_string()), "{}", departed.text);
    assert_eq!(departed.json["check_out"], arrived.json["check_out"]);
    assert_eq!(departed.json["refund"]["amount"], 18_000, "the two nights that are not used");
    assert_eq!(departed.json["timeline"].as_array().unwrap().last().unwrap()["what"], "departed_early");
    // Guests and partners cannot undo it, and neither can staff who saw another version.
    assert_eq!(api.send(&partner, "DELETE", &path("check-out"), None, &[]).await.status, 403);
    let stale = undo("check-out", arrived.etag.as_deref()).await;
    assert_eq!((stale.status, &stale.json["type"]), (412, &json!("/problems/precondition-failed")));
    let undone = undo("check-out", departed.etag.as_deref()).await;
    assert_eq!((undone.status, &undone.json["status"]), (200, &json!("checked_in")), "{}", undone.text);
    assert_eq!((&undone.json["departed_on"], &undone.json["refund"]), (&Value::Null, &Value::Null));
    assert!(undone.etag > departed.etag);
    // Repeating it changes nothing; what was not done is not undone.
    assert_eq!(undo("check-out", None).await.json, undone.json);
    let wrong = undo("no-show", None).await;
    assert_eq!((wrong.status, &wrong.json["type"]), (409, &json!("/problems/wrong-status")));
    // Others book the nights that a second early departure releases.
    post("check-out").await;
    let nights = &offers(&api, 1, 1).await[0];
    assert_eq!(nights["rooms_left"], 2);
    for _ in 0..2 {
        assert_eq!(api.post(&partner, "/v1/reservations", booking(nights)).await.status, 201);
    }
    let sold = undo("check-out", None).await;
    assert_eq!((sold.status, &sold.json["type"]), (409, &json!("/problems/sold-out")), "{}", sold.text);
    assert_eq!(sold.json["night"], json!(today(&api).plus_days(1).to_string()));
    let late = post("check-in").await;
    assert_eq!(late.json["type"], "/problems/wrong-status");
    api.services.advance_secs(86_400);
    let next_day = undo("check-out", None).await;
    assert_eq!((next_day.status, &next_day.json["type"]), (409, &json!("/problems/wrong-day")));
    assert_eq!(api.services.violations(), [] as [String; 0]);
}

#[tokio::test]
async fn a_check_in_at_the_wrong_time_says_when_it_is_possible() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let id = paid(&api, 1).await;
    let first = today(&api);
    api.services.advance_secs(2 * 86_400);
    let late = api.send(&clerk, "POST", &format!("/v1/reservations/{id}/check-in"), None, &[]).await;
    assert_eq!((late.status, &late.json["type"]), (409, &json!("/problems/wrong-day")), "{}", late.text);
    assert_eq!(late.json["from"], json!(format!("{first} 00:00")));
    assert_eq!(late.json["until"], json!(format!("{} 11:00", first.plus_days(1))));
}

#[tokio::test]
async fn a_simplified_invoice_is_mailed_and_has_no_xml() {
    let (api, clerk) = (opened().await, staff(hotel()));
    paid(&api, 1).await;
    api.services.advance_secs(3 * 86_400);
    api.services.settle().await;
    let (_, mail) = api.mails().into_iter().find(|(name, _)| name.contains("invoice")).unwrap();
    for part in ["ada@guest.example", "text/html", "application/pdf", "is attached", "Do you need an invoice"]
    {
        assert!(mail.contains(part), "{part}: {mail}");
    }
    let listed = api.get(&clerk, &format!("/v1/hotels/{}/invoices", hotel())).await;
    let invoice = &listed.json["items"][0];
    assert_eq!(
        (&invoice["simplified"], &invoice["has_xml"]),
        (&json!(true), &json!(false)),
        "{}",
        listed.text
    );
    for (kind, status) in [("pdf", 200), ("xml", 404)] {
        let path = format!("/v1/invoices/{}/invoice.{kind}", invoice["id"].as_str().unwrap());
        assert_eq!(api.get(&clerk, &path).await.status, status, "{kind}");
    }
}

/// Adds a room for the doubles, and returns its path.
async fn add_room(api: &TestApi, number: &str) -> String {
    let room = json!({"number": number, "room_type_id": offers(api, 5, 1).await[0]["room_type_id"]});
    api.post(&staff(hotel()), &format!("/v1/hotels/{}/rooms", hotel()), room).await.location.unwrap()
}

#[tokio::test]
async fn actions_compare_the_version_of_their_resource() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let room = add_room(&api, "1").await;
    let reservation = format!("/v1/reservations/{}", paid(&api, 3).await);
    for (resource, method, action, body) in [
        (&room, "PUT", "condition", json!({"condition": "inspected"})),
        (&reservation, "POST", "check-in", json!({})),
        (&reservation, "POST", "check-out", json!({})),
    ] {
        let (path, before) = (format!("{resource}/{action}"), api.get(&clerk, resource).await.etag.unwrap());
        // The second attempt is based on the version that the first one has replaced.
        for (tag, status) in [("\"999999\"", 412), (before.as_str(), 200), (before.as_str(), 412)] {
            let answer = api.send(&clerk, method, &path, Some(body.to_string()), &[("If-Match", tag)]).await;
            assert_eq!(answer.status, status, "{action} {tag}: {}", answer.text);
        }
    }
}

#[tokio::test]
async fn a_retry_does_not_report_the_effects_of_its_first_attempt() {
    let (api, admin) = (opened().await, administrator());
    add_room(&api, "1").await;
    let check_in = format!("/v1/reservations/{}/check-in", paid(&api, 3).await);
    let file = api.get(&admin, &format!("/v1/hotels/{}/export/hotel.jsonl", hotel())).await;
    let mut line = file.json;
    line["stars"] = json!(5);
    let send = async |path: &str, body: &Value| {
        api.send(&admin, "POST", path, Some(body.to_string()), &[("Idempotency-Key", "once")]).await
    };
    for (path, body, member, expected) in [
        (check_in.as_str(), json!({}), "warnings", Value::Null),
        ("/v1/hotels/import", line.clone(), "updated", json!(1)),
    ] {
        for attempt in 1..=2 {
            let answer = send(path, &body).await;
            assert_eq!((answer.status, &answer.json[member]), (200, &expected), "{attempt}: {}", answer.text);
        }
    }
    line["reference"] = json!("other");
    assert_eq!(send("/v1/hotels/import", &line).await.json["type"], "/problems/idempotency-key-reused");
}

#[tokio::test]
async fn a_room_is_added_and_checks_in_alone() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let id = paid(&api, 2).await;
    let family = offers(&api, 0, 1).await.pop().unwrap();
    let stays = format!("/v1/reservations/{id}/stays");
    let added =
        api.post(&clerk, &stays, json!({"stays": [{"offer": family["offer"], "guest_name": "Byron"}]})).await;
    let prefix = format!("{}_", id.replace("rsv_", "sty_"));
    let second = format!("{prefix}2");
    assert_eq!((added.status, &added.json["stays"][1]["id"]), (201, &json!(second)), "{}", added.text);
    let send = async |method: &str, path: &str| {
        api.send(&clerk, method, &format!("{stays}/{prefix}{path}"), None, &[]).await
    };
    let arrived = send("POST", "2/check-in").await;
    let statuses = [0, 1].map(|nth| arrived.json["stays"][nth]["status"].clone());
    assert_eq!(statuses, [json!("expected"), json!("in_house")], "{}", arrived.text);
    assert_eq!(arrived.json["timeline"].as_array().unwrap().last().unwrap()["stay_id"], second);

    let till = Principal { scopes: vec![contracts::scope::FOLIO_WRITE.to_owned()], ..clerk.clone() };
    let found = api.get(&till, &format!("/v1/hotels/{}/stays?status=in_house", hotel())).await;
    assert_eq!(
        found.json["items"],
        json!([{"id": second, "reservation_id": id, "status": "in_house", "guest_name": "Byron"}])
    );

    assert_eq!(send("POST", "2/check-in").await.json["stay_status"], "in_house");
    assert_eq!([send("POST", "3/check-in").await.status, send("POST", "x/no-show").await.status], [404, 404]);
    for other in ["2".to_owned(), format!("sty_{}_2", "0".repeat(26))] {
        let refused = api.send(&clerk, "DELETE", &format!("{stays}/{other}/check-in"), None, &[]).await;
        assert_eq!(refused.status, 404, "{other}");
    }
    assert_eq!(send("DELETE", "2/check-in").await.json["status"], "confirmed");
}

#[tokio::test]
async fn a_guest_pays_the_minibar() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let id = paid(&api, 1).await;
    let folio = format!("/v1/reservations/{id}/folio");
    let stay = json!(domain::StayId::new(id.parse().unwrap(), 1).to_string());
    let (guest, booker) = (json!({"kind": "guest", "stay_id": stay}), json!({"kind": "booker"}));
    for (others, status) in
        [(&guest, 400), (&json!({"kind": "company"}), 400), (&json!({"kind": "guest"}), 200)]
    {
        let routing = json!({"room_charges": booker, "other_charges": others}).to_string();
        let set = api.send(&clerk, "PUT", &format!("{folio}/routing"), Some(routing), &[]).await;
        assert_eq!(set.status, status, "{}", set.text);
    }
    let minibar = json!({"description": "Minibar", "amount": 900, "tax_percent": 0, "stay_id": stay});
    let line = api.post(&clerk, &format!("{folio}/lines"), minibar).await.json;
    assert_eq!((&line["stay_id"], &line["payer"]), (&stay, &guest));
    // Its answer is the folio as staff reads it.
    let routing = json!({"room_charges": booker, "other_charges": {"kind": "guest"}}).to_string();
    let seen = api.send(&clerk, "PUT", &format!("{folio}/routing"), Some(routing), &[]).await;
    assert_eq!(
        seen.json["payers"][1],
        json!({"payer": guest, "balance": {"amount": 900, "currency": "EUR"}})
    );
    let moved = api
        .post(
            &clerk,
            &format!("{folio}/move-lines"),
            json!({"line_numbers": [line["line_number"]], "payer": booker}),
        )
        .await;
    let copy = moved.json["lines"].as_array().unwrap().last().unwrap();
    assert_eq!((&copy["moved_from_line_number"], &copy["payer"]), (&line["line_number"], &booker));

    let discounts = format!("{folio}/discounts");
    let discount = api
        .post(&clerk, &discounts, json!({"amount": 400, "line_numbers": [copy["line_number"]]}))
        .await
        .json;
    assert_eq!(discount["reduces"], json!([{"line_number": copy["line_number"], "amount": -400}]));
    for (body, status, pointer) in [
        (json!({"amount": 1, "description": "Noise"}), 400, "/description"),
        (json!({"amount": 100_000_000}), 422, "/amount"),
        (json!({"amount": 1, "payer": {"kind": "guest"}}), 400, "/payer/stay_id"),
        (
            json!({"amount": 1, "stay_id": domain::StayId::new(ReservationId(7), 1).to_string()}),
            422,
            "/stay_id",
        ),
    ] {
        let refused = api.post(&clerk, &discounts, body).await;
        assert_eq!((refused.status, &refused.json["errors"][0]["pointer"]), (status, &json!(pointer)));
    }
    for (waiver, status) in [
        (json!({"exempt_persons": 1}), 400),
        (json!({"exempt_persons": 1, "reason": "Work", "amount": 1}), 400),
        (json!({"exempt_persons": 9, "reason": "Work"}), 422),
    ] {
        assert_eq!(api.post(&clerk, &format!("{folio}/tax-waivers"), waiver).await.status, status);
    }
}

#[tokio::test]
async fn bad_contact_details_have_the_same_errors_everywhere() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let id = paid(&api, 1).await;
    let offer = offers(&api, 0, 1).await.pop().unwrap()["offer"].take();
    let guest = json!({"name": "Ann", "email": "ann@-guest.example", "phone": "call me"});
    let booking = json!({"offer": offer, "guest": guest});
    for (caller, method, path, body, at) in [
        (&clerk, "POST", format!("/v1/hotels/{}/guests", hotel()), &guest, ""),
        (&client("partner"), "POST", "/v1/reservations".to_owned(), &booking, "/guest"),
        (&clerk, "POST", format!("/v1/hotels/{}/reservations", hotel()), &booking, "/guest"),
        (&clerk, "PATCH", format!("/v1/reservations/{id}"), &json!({"guest": guest}), "/guest"),
    ] {
        let refused = api.send(caller, method, &path, Some(body.to_string()), &[]).await;
        let errors = refused.json["errors"].as_array().unwrap().iter();
        let errors: Vec<_> = errors.map(|error| json!([error["pointer"], error["code"]])).collect();
        let expected = [
            json!([format!("{at}/email"), "not-an-email-address"]),
            json!([format!("{at}/phone"), "not-a-phone-number"]),
        ];
        assert_eq!((refused.status, errors.as_slice()), (400, expected.as_slice()), "{method} {path}");
    }
}

#[tokio::test]
async fn notes_with_the_same_text_have_their_own_ids() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let notes = format!("/v1/reservations/{}/notes", paid(&api, 1).await);
    let mut added = Vec::new();
    for (text, id) in [("A kettle", "1"), ("A cot", "2"), ("A kettle", "3")] {
        let note = api.post(&clerk, &notes, json!({"text": text})).await.json;
        assert_eq!(note["id"], id);
        assert_eq!(api.get(&clerk, &format!("{notes}/{id}")).await.json, note);
        added.push(note);
    }
    assert_eq!(api.get(&clerk, &notes).await.json["items"], json!(added));
    for id in ["0", "4"] {
        assert_eq!(api.get(&clerk, &format!("{notes}/{id}")).await.status, 404);
    }
}

#[tokio::test]
async fn stays_are_filtered_by_the_date_that_their_status_has() {
    let (api, clerk) = (opened().await, staff(hotel()));
    let stay =
        api.get(&clerk, &format!("/v1/reservations/{}", paid(&api, 2).await)).await.json["stays"][0].take();
    let list = async |status: &str, filter: &str| {
        let date = stay[filter].as_str().unwrap();
        api.get(&clerk, &format!("/v1/hotels/{}/stays?status={status}&{filter}={date}", hotel())).await
    };
    assert_eq!(list("expected", "check_in").await.json["items"][0]["id"], stay["id"]);
    assert_eq!(list("in_house", "check_out").await.json["items"], json!([]));
    assert_eq!(
        [list("expected", "check_out").await.status, list("in_house", "check_in").await.status],
        [400, 400]
    );
}
