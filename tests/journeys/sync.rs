//! An integrator's copy of a hotel, made from the feed alone or from the lists of changes alone, agrees with the API.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, day, eventually};

use crate::journeys::channels::{client, portal_booking};
use crate::journeys::payment_terms::path;
use crate::journeys::{escaped, text};

/// Objects by their id; folio lines by their reservation and their number.
type Replica = BTreeMap<String, Value>;

/// All items of a list whose path has a query. The pages are small, so that cursors are used.
async fn all(caller: &Caller, path: &str) -> Vec<Value> {
    let (mut items, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = caller.get(&format!("{path}limit=2{cursor}")).await.expect(200).json();
        items.extend(page["items"].as_array().unwrap().iter().cloned());
        let Some(next) = page["next_cursor"].as_str() else { return items };
        cursor = format!("&cursor={}", escaped(next));
    }
}

fn keyed(item: Value) -> (String, Value) {
    let of_line = || format!("{}/{}", text(&item["reservation_id"]), item["line_number"]);
    (item["id"].as_str().map_or_else(of_line, str::to_owned), item)
}

/// The latest state of each object of a kind in the feed.
fn replay(events: &[Value], kind: &str) -> Replica {
    let objects =
        events.iter().map(|event| &event["data"]["object"]).filter(|object| object["object"] == kind);
    let items = objects.flat_map(|object| match object["lines"].as_array() {
        None => vec![object.clone()],
        Some(lines) => {
            let mut lines = lines.clone();
            lines.iter_mut().for_each(|line| line["reservation_id"] = object["reservation_id"].clone());
            lines
        }
    });
    items.map(keyed).collect()
}

/// Only these members of each object.
fn only(replica: &Replica, members: &str) -> BTreeMap<String, Vec<Value>> {
    let pick = |item: &Value| members.split(' ').map(|member| item[member].clone()).collect::<Vec<_>>();
    replica.iter().map(|(key, item)| (key.clone(), pick(item))).collect()
}

#[tokio::test]
async fn reservations_payments_and_invoices_are_rebuilt_from_the_feed_and_from_the_lists() {
    let server = TestServer::open().await;
    let (river, partner) = (server.hotel_id("river").await, server.booker().await);
    let (base, admin) = (format!("/v1/hotels/{river}"), server.admin().await);
    let property = admin.patch(&base, &json!({"vat_id": "PL5260250274"})).await.expect(200).json();
    let room_type = &property["room_types"][0]["id"];
    let staff = client(&server, "hotel:manage payments:write", &river).await;
    let channel = client(&server, "channel:write", &river).await;
    let importer = client(&server, "imports:write", &river).await;
    let reader = client(&server, "reservations:read", &river).await;
    let books = client(&server, "books:read", &river).await;
    let cleaner = client(&server, "rooms:read", &river).await;

    // Bookings in every way.
    let add_room = async |number: &str| {
        let room = json!({"number": number, "room_type_id": room_type});
        staff.post(&format!("{base}/rooms"), &room).await.expect(201).json()
    };
    let (room, _) = (add_room("1").await, add_room("2").await);
    let offer = async |start| partner.offer(&river, &Stay::from_day(start, 2), "Flexible").await;
    let online = partner.hold(&offer(30).await, "ann@guest.example").await;
    let card = partner.settled(partner.pay(&online, "pm_card_visa").await).await;
    let by_phone =
        json!({"offer": offer(40).await, "guest": {"name": "Bob Desk"}, "payment_mode": "at_hotel"});
    let desk = staff.post(&format!("{base}/reservations"), &by_phone).await.expect(201).json();
    let deliver = async |id: &str, revision, status: &str, nights| {
        let booking = portal_booking(room_type, revision, status, nights);
        channel.put(&format!("{base}/channel-reservations/portal/{id}"), &booking).await.expect(200);
    };
    deliver("A1", 1, "confirmed", 2).await;
    deliver("A2", 1, "confirmed", 1).await;
    let row = |id: &str, start, status: &str| {
        format!("{id},{},{},Double,1,200.00,{status}\n", day(start), day(start + 2))
    };
    let csv = "reference,check_in,check_out,room_type,adults,total,status\n".to_owned()
        + &row("old-1", 50, "confirmed")
        + &row("old-2", -10, "checked_out");
    let imported =
        importer.post(&format!("{base}/reservations/import"), &json!({"csv": csv})).await.expect(200);
    assert_eq!(imported.json()["created"], 2, "{}", imported.text());
    assert_eq!(imported.json()["warnings"].as_array().unwrap().len(), 2, "neither names nor payments");
    let invoice = async |of: &Value| {
        let buyer = json!({"name": "Wisła S.A.", "address": "Rynek 1", "city": "Kraków", "country": "PL"});
        let new = json!({"buyer": buyer, "payment_days": 14});
        staff.post(&path(of, "invoices"), &new).await.expect(201).json()
    };
    let wrong = invoice(&desk).await;
    server.wait_until_outboxes_empty().await;

    // The first run reads the whole lists.
    let lists = [
        ("reservation", &reader, format!("/v1/reservations?hotel_id={river}&")),
        ("payment", &books, format!("/v1/payments?hotel_id={river}&")),
        ("invoice", &books, format!("{base}/invoices?")),
        ("folio", &books, format!("{base}/folio-lines?")),
    ];
    let mut copies = Vec::new();
    for (_, caller, list) in &lists {
        copies.push(all(caller, list).await.into_iter().map(keyed).collect::<Replica>());
    }
    let cleaning = format!("{base}/rooms/{}/condition", text(&room["id"]));
    let cleaned = staff.put(&cleaning, &json!({"condition": "inspected"})).await.expect(200).json();
    let since = format!("updated_since={}&", escaped(text(&cleaned["updated_at"])));

    let minibar = json!({"description": "Wine for Mrs Żółć", "amount": 1_230, "tax_percent": 8});
    staff.post(&path(&online, "folio/lines"), &minibar).await.expect(201);
    let refunds = format!("/v1/payments/{}/refunds", text(&card["id"]));
    staff.post(&refunds, &json!({"amount": 1_000, "beyond_credit": "discount"})).await.expect(201);
    eventually("the refund", || async {
        (partner.reservation(&online).await["refund"]["status"] == "succeeded").then_some(())
    })
    .await;
    invoice(&online).await;
    deliver("A1", 2, "confirmed", 3).await;
    deliver("A2", 2, "cancelled", 1).await;
    staff.post(&format!("/v1/invoices/{}/credit-note", text(&wrong["id"])), &json!({})).await.expect(201);
    let right = invoice(&desk).await;
    let transfer =
        json!({"reservation_id": desk["id"], "payment_method": "bank_transfer", "invoice_id": right["id"]});
    let transfer = staff.settled(staff.post("/v1/payments", &transfer).await.expect(201).json()).await;
    assert_eq!(
        json!([transfer["payment_method"], transfer["invoice_id"]]),
        json!(["bank_transfer", right["id"]])
    );
    assert_eq!(
        json!([card["payment_method"], card["payment_method_name"]]),
        json!(["card", "Visa •••• 4242"])
    );
    assert!(text(&card["bank_reference"]).starts_with("pi_"), "{card}");
    server.wait_until_outboxes_empty().await;

    let members = [
        "status check_in check_out rooms total paid balance test updated_at",
        "status reservation_id amount currency refunded payment_method invoice_id bank_reference",
        "number kind reservation_id issued_on total paid open folio_line_numbers cancels_id credit_note_id test updated_at",
        "kind date amount net_amount payment_id reverses_line_number",
    ];
    let (mut shown, mut changed) = (Vec::new(), Vec::new());
    for (((kind, caller, list), mut copy), members) in lists.iter().zip(copies).zip(members) {
        let now: Replica = all(caller, list).await.into_iter().map(keyed).collect();
        let changes = all(caller, &format!("{list}{since}")).await;
        changed.push(changes.len());
        copy.extend(changes.into_iter().map(keyed));
        assert_eq!(copy, now, "{kind}: the list of changes");
        let events = all(caller, &format!("/v1/events?hotel_id={river}&")).await;
        assert_eq!(only(&replay(&events, kind), members), only(&now, members), "{kind}: the feed");
        let feed = json!(events).to_string();
        assert!(["Żółć", "Wisła", "Lena", "Bob Desk"].iter().all(|name| !feed.contains(name)), "{feed}");
        shown.push(now);
    }
    assert_eq!([shown[0].len(), shown[1].len(), shown[2].len()], [6, 2, 4]);
    assert!(changed[0] == 4 && changed[3] < shown[3].len(), "the imports have not changed: {changed:?}");
    assert_eq!(shown[2][text(&right["id"])]["open"]["amount"], 0);
    let confirmed = all(&reader, "/v1/events?types=reservation.confirmed&").await;
    assert!(
        confirmed.len() == 6 && replay(&confirmed, "reservation").keys().eq(shown[0].keys()),
        "{confirmed:?}"
    );

    // The list has the lines of the folios, and ranges of dates select from the lists.
    for (id, reservation) in &shown[0] {
        let folio = reader.get(&path(reservation, "folio")).await.expect(200).json();
        let lines = folio["lines"].as_array().unwrap();
        let listed = |line: &Value| &shown[3][&format!("{id}/{}", line["line_number"])];
        assert!(lines.iter().all(|line| listed(line)["amount"] == line["amount"]), "{folio}");
    }
    let night = all(&books, &format!("{base}/folio-lines?from={0}&to={0}&", day(40))).await;
    assert!(!night.is_empty() && night.iter().all(|line| line["reservation_id"] == desk["id"]), "{night:?}");
    for (from, to, count) in [(-2, 2, 4), (-9, -2, 0), (2, 9, 0)] {
        let found = all(&books, &format!("{base}/invoices?from={}&to={}&", day(from), day(to))).await;
        assert_eq!(found.len(), count, "{from} to {to}");
    }

    // Rooms have a scope of their own.
    let rooms =
        cleaner.get(&format!("{base}/rooms?{}", since.trim_end_matches('&'))).await.expect(200).json();
    assert_eq!(
        rooms["items"].as_array().unwrap().iter().map(|one| &one["id"]).collect::<Vec<_>>(),
        [&room["id"]]
    );
    let rooms = replay(&all(&cleaner, "/v1/events?").await, "room");
    assert_eq!((rooms.len(), text(&rooms[text(&room["id"])]["condition"])), (2, "inspected"));
    let refused = books.get("/v1/events?types=room.updated").await.expect(403).json();
    assert_eq!(refused["scopes"], json!(["rooms:read"]));
    books.get(&format!("/v1/events?hotel_id={}", server.hotel_id("attic").await)).await.expect(403);
    let endpoint = json!({"url": "https://books.example/hooks", "email": "ops@books.example", "event_types": ["reservation.confirmed"]});
    books.post("/v1/webhook-endpoints", &endpoint).await.expect(403);
    server.assert_invariants().await;
}

#[tokio::test]
async fn a_copy_of_guests_companies_and_blocks_follows_changes_merges_and_erasures() {
    let server = TestServer::open().await;
    let (river, admin) = (server.hotel_id("river").await, server.admin().await);
    let base = format!("/v1/hotels/{river}");
    let add =
        async |list: &str, new: Value| admin.post(&format!("{base}/{list}"), &new).await.expect(201).json();
    let plan = admin.get(&base).await.expect(200).json()["room_types"][0]["rate_plans"][0]["id"].clone();
    let company = |name: &str| json!({"name": name, "address": "Rynek 1", "city": "Kraków", "country": "PL"});
    let block = |name: &str, start| {
        let rooms =
            json!({"rate_plan_id": plan, "check_in": day(start), "check_out": day(start + 2), "count": 1});
        json!({"name": name, "status": "definite", "cut_off": day(start - 5), "allotments": [rooms]})
    };
    let mut guests = Vec::new();
    for name in ["ann", "twin", "gone", "idle"] {
        guests.push(add("guests", json!({"name": name, "email": format!("{name}@guest.example")})).await);
    }
    add("companies", company("Idle")).await;
    add("blocks", block("Idle", 40)).await;
    let wedding = add("blocks", block("Wedding", 50)).await;
    let partner = server.booker().await;
    let book = async |start| {
        let offer = partner.offer(&river, &Stay::from_day(start, 2), "Flexible").await;
        add(
            "reservations",
            json!({"offer": offer, "guest": {"name": "Bob Desk"}, "payment_mode": "at_hotel"}),
        )
        .await
    };
    book(20).await;
    server.wait_until_outboxes_empty().await;
    let lists = ["guests", "companies", "blocks", "reservations"];
    let read = async |list: &str, query: &str| all(&admin, &format!("{base}/{list}?{query}")).await;
    let mut copies = Vec::new();
    for list in lists {
        copies.push(read(list, "").await.into_iter().map(keyed).collect::<Replica>());
    }

    let since =
        format!("updated_since={}&", escaped(text(&add("companies", company("New")).await["updated_at"])));
    let merge = format!("{base}/guests/{}/merge", text(&guests[0]["id"]));
    admin.post(&merge, &json!({"duplicate_id": guests[1]["id"]})).await.expect(200);
    server.operate(&["privacy", "erase", "gone@guest.example"]).done();
    let query = format!("{}&block_id={}", Stay::from_day(50, 2).query(), text(&wedding["id"]));
    let offer =
        admin.get(&format!("{base}/offers?{query}")).await.expect(200).json()["items"][0]["offer"].clone();
    add("reservations", json!({"offer": offer, "guest": {"name": "Cy Block"}, "payment_mode": "at_hotel"}))
        .await;
    server.wait_until_outboxes_empty().await;

    for ((list, mut copy), count) in lists.into_iter().zip(copies).zip([4, 1, 1, 1]) {
        let changes = read(list, &since).await;
        assert_eq!(changes.len(), count, "{list}: {changes:?}");
        assert!(changes.iter().all(|item| item["updated_at"].is_string()), "{list}: {changes:?}");
        copy.extend(changes.into_iter().map(keyed));
        copy.retain(|_, item| item["deleted"] != true);
        assert_eq!(copy, read(list, "").await.into_iter().map(keyed).collect::<Replica>(), "{list}");
    }
    let changes: Replica = read("guests", &since).await.into_iter().map(keyed).collect();
    assert_eq!(changes[text(&guests[1]["id"])]["merged_into_id"], guests[0]["id"]);
    assert!(!json!(changes[text(&guests[2]["id"])]).to_string().contains("gone"), "{changes:?}");
    for list in ["blocks", "reservations"] {
        assert_eq!(read(list, &format!("{since}to={}&", day(45))).await, [] as [Value; 0], "{list}");
    }
    admin.get(&format!("{base}/guests?{since}q=ann")).await.expect(400);
    server.assert_invariants().await;
}
