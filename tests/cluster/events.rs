//! The feed of events and webhooks while the leaders that serve them are moved and killed.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use test_support::{Cluster, Stay, WebhookReceiver, eventually};

use crate::cluster::history::inn;
use crate::cluster::text;

const GROUP: &str = "events/0";
const BOOKINGS: usize = 12;

/// The types of each reservation's events, in order, without repeated events.
fn by_reservation(events: impl IntoIterator<Item = Value>) -> BTreeMap<String, Vec<String>> {
    let mut found: BTreeMap<String, Vec<(String, String)>> = BTreeMap::new();
    for event in events {
        let (id, kind) = (text(&event["id"]).to_owned(), text(&event["type"]).to_owned());
        let events = found.entry(text(&event["data"]["object"]["id"]).to_owned()).or_default();
        if events.iter().all(|(known, _)| *known != id) {
            events.push((id, kind));
        }
    }
    let types = |events: Vec<(String, String)>| events.into_iter().map(|(_, kind)| kind).collect();
    found.into_iter().map(|(reservation, events)| (reservation, types(events))).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_event_is_lost_or_out_of_order_when_leaders_are_moved_and_killed() {
    let mut cluster = Cluster::plan(3).hotels(inn()).open().await;
    let leader = cluster.leader("n1", GROUP).await;
    let edge = cluster.others(&leader).remove(0);
    let partner = cluster.booker(&edge).await;
    let receiver = WebhookReceiver::start().await;
    let endpoint = json!({"url": receiver.url, "email": "ops@partner.example"});
    partner.post("/v1/webhook-endpoints", &endpoint).await.expect(201);
    let mut stream = partner.stream("/v1/events", None).await;

    let hotel = cluster.hotel(&edge).await;
    let mut expected = BTreeMap::new();
    for number in 0..BOOKINGS {
        if number == BOOKINGS / 3 {
            cluster.lead(GROUP, &edge).await;
            cluster.lead(GROUP, &leader).await;
        }
        if number == BOOKINGS / 2 {
            cluster.kill(&leader);
        }
        let stay = Stay::from_day(20 + number as i64, 1);
        let held = eventually("a hold", || async {
            let offers = partner.get(&format!("/v1/hotels/{hotel}/offers?{}", stay.query())).await.json();
            let offer = offers["items"][0]["offer"].as_str()?.to_owned();
            let body = json!({"offer": offer, "guest": {"name": "Guest", "email": "a@guest.example"}});
            let held = partner.post("/v1/reservations", &body).key(&format!("hold-{number}")).await;
            (held.status == 201).then(|| held.json())
        })
        .await;
        let cancel = format!("/v1/reservations/{}/cancel", text(&held["id"]));
        eventually("a cancellation", || async {
            let cancelled = partner.post(&cancel, &json!({})).key(&format!("cancel-{number}")).await;
            (cancelled.status == 200).then_some(())
        })
        .await;
        let types = ["reservation.created", "reservation.cancelled"].map(str::to_owned).to_vec();
        expected.insert(text(&held["id"]).to_owned(), types);
    }

    let mut streamed = Vec::new();
    while by_reservation(streamed.clone()) != expected {
        match stream.next().await {
            Some(event) => streamed.push(event),
            None => stream = partner.stream("/v1/events", stream.last_id.as_deref()).await,
        }
        assert!(streamed.len() <= 2 * BOOKINGS, "{streamed:?}");
    }
    eventually("all webhooks", || async {
        let accepted = receiver.received().into_iter().filter(|received| received.status == 200);
        (by_reservation(accepted.map(|received| received.json())) == expected).then_some(())
    })
    .await;
    cluster.start(&leader).await;
    cluster.wait_until_healthy().await;
    cluster.assert_invariants(&edge);
}
