//! A new cluster has shards to grow with, and one that is down affects only its own hotels.

use serde_json::{Value, json};
use test_support::{Cluster, DEFAULT_SHARDS, Stay, eventually, hotel};

use crate::cluster::text;

const HOTELS: usize = 24;
const PARTNERS: usize = 12;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hotels_sell_and_lists_answer_while_other_shards_are_down() {
    let hotels = (0..HOTELS).map(|number| hotel(&format!("inn-{number}"), "Inn", 50)).collect();
    let settings =
        format!("{DEFAULT_SHARDS}[services.reservations]\nreplicas = 1\n\n[services.payments]\nshards = 1\n");
    let mut cluster = Cluster::plan(3).settings(&settings).hotels(hotels).open().await;
    let admin = cluster.admin("n1").await;
    let status = cluster.status(&admin).await.unwrap();
    let shards: Vec<_> = status["groups"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|group| text(&group["group"]).starts_with("reservations/"))
        .collect();
    assert_eq!(shards.len(), 12);
    let mut down: Vec<_> = shards
        .iter()
        .filter(|group| group["replicas"][0]["node"] == "n3")
        .map(|group| text(&group["group"]))
        .collect();
    down.sort_unstable();
    let ids = |page: &Value| {
        Vec::from_iter(page["items"].as_array().unwrap().iter().map(|item| text(&item["id"]).to_owned()))
    };
    let whole = admin.get("/v1/hotels?limit=100").await.expect(200).json();
    assert_eq!((ids(&whole).len(), whole.get("unreachable")), (HOTELS, None));
    let mut partners = Vec::new();
    for _ in 0..PARTNERS {
        partners.push(cluster.booker("n1").await);
    }

    cluster.kill("n3");
    let part = eventually("a list without n3", || async {
        let answer = admin.get("/v1/hotels?limit=100").attempt().await.ok()?;
        (answer.status == 200).then(|| answer.json())
    })
    .await;
    assert_eq!(part["unreachable"], json!(down));
    let (open, closed): (Vec<_>, Vec<_>) = ids(&whole).into_iter().partition(|id| ids(&part).contains(id));
    let stay = Stay::from_day(30, 1);
    admin.get(&format!("/v1/hotels/{}/offers?{}", closed[0], stay.query())).await.expect(503);
    for (partner, hotel) in partners.iter().zip(open.iter().cycle()) {
        let held = partner.hold(&partner.offer(hotel, &stay, "Flexible").await, "ada@guest.example").await;
        let listed = partner.get("/v1/reservations").await.expect(200).json();
        assert_eq!(ids(&listed), [text(&held["id"])]);
        assert_eq!(listed["unreachable"].as_array().map(Vec::len), Some(down.len()));
    }

    let page = admin.signed_out().get("/bookings").await.expect(200).text();
    assert!(page.contains("Some bookings cannot be shown just now"), "{page}");

    cluster.start("n3").await;
    eventually("the whole list", || async {
        (ids(&admin.get("/v1/hotels?limit=100").await.expect(200).json()).len() == HOTELS).then_some(())
    })
    .await;
}
