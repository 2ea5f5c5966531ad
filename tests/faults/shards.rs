//! A backup is restored with more shards, and that with fewer: bookings, payments and what is still to be done are all there.

use std::path::Path;

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, eventually, hotel};

use crate::faults::text;

/// Hotels have slots by their reference. So many are in several of the shards.
const HOTELS: u32 = 9;

/// Creates a backup of `server`, stops it, and restores it to the directory `name` with these numbers of shards.
async fn divided(server: &mut TestServer, name: &str, shards: &str) -> TestServer {
    let file = |name: &str| server.path().join(name).to_string_lossy().into_owned();
    let (archive, to) = (file(&format!("{name}.backup")), file(name));
    // The administrator's file has the URL of the first server.
    let url = server.url.clone();
    server.operate(&["backup", "create", &archive, "--url", &url]).done();
    server.stop();
    let key = server.data.join("cluster.key").to_string_lossy().into_owned();
    let restored =
        server.auberge(&["restore", &archive, "--key", &key, "--data", &to, "--shards", shards]).done();
    assert!(restored.contains("shards"), "{restored}");
    let checked = server.auberge(&["check", "--data", &to]).done();
    assert!(checked.contains("no invariant violated"), "{checked}");
    // The sandbox bank is not a part of the backup, as no bank is.
    copy(&server.data.join("bank"), &Path::new(&to).join("bank"));
    std::fs::copy(server.data.join("admin.json"), Path::new(&to).join("admin.json")).unwrap();
    let restored = TestServer::plan().data(to.clone().into()).hotels(Vec::new()).open().await;
    let url = restored.url.clone();
    restored.operate(&["restore", "--take-over", "--running", "--url", &url]).done();
    restored
}

fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap() {
        let entry = entry.unwrap();
        let to = to.join(entry.file_name());
        match entry.file_type().unwrap().is_dir() {
            true => copy(&entry.path(), &to),
            false => {
                std::fs::copy(entry.path(), to).unwrap();
            }
        }
    }
}

async fn cancelled_and_refunded(partner: &Caller, (reservation, payment): &(Value, Value)) {
    let cancel = format!("/v1/reservations/{}/cancel", text(&reservation["id"]));
    partner.post(&cancel, &json!({})).await.expect(200);
    eventually("the refund", || async {
        let found = partner.get(&format!("/v1/payments/{}", text(&payment["id"]))).await.expect(200).json();
        (found["status"] == "refunded").then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_is_restored_with_more_shards_and_with_fewer() {
    let hotels = (0..HOTELS).map(|number| hotel(&format!("inn-{number}"), &format!("Inn {number}"), 3));
    let mut server = TestServer::plan().hotels(hotels.collect()).open().await;
    let (id, secret) =
        server.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let partner = server.sign_in(&id, &secret).await;
    let (mut held, mut paid) = (Vec::new(), Vec::new());
    for number in 0..HOTELS {
        let inn = server.hotel_id(&format!("inn-{number}")).await;
        for (day, list) in [(40, &mut held), (50, &mut paid)] {
            let offer = partner.offer(&inn, &Stay::from_day(day, 2), "Flexible").await;
            list.push(partner.hold(&offer, &format!("guest{number}@guest.example")).await);
        }
    }
    let mut booked = Vec::new();
    for reservation in paid {
        let payment = partner.pay(&reservation, "pm_card_visa").await;
        partner.once(&reservation, "confirmed").await;
        booked.push((reservation, payment));
    }
    cancelled_and_refunded(&partner, &booked.pop().unwrap()).await;

    let mut more = divided(&mut server, "more", "reservations=8,payments=5,ui=2").await;
    assert!(more.data.join("groups/reservations-7").is_dir());
    let partner = more.sign_in(&id, &secret).await;
    let listed = partner.get("/v1/reservations?limit=100").await.expect(200).json();
    assert_eq!(listed["items"].as_array().unwrap().len(), 2 * HOTELS as usize);
    for (reservation, payment) in &booked {
        assert_eq!(partner.reservation(reservation).await["status"], "confirmed");
        partner.get(&format!("/v1/payments/{}", text(&payment["id"]))).await.expect(200);
    }
    cancelled_and_refunded(&partner, &booked.pop().unwrap()).await;
    // The holds of before can be paid.
    let last = held.pop().unwrap();
    let payment = partner.pay(&last, "pm_card_visa").await;
    partner.once(&last, "confirmed").await;
    booked.push((last, payment));
    more.wait_until_outboxes_empty().await;
    more.assert_invariants().await;

    let fewer = divided(&mut more, "fewer", "reservations=3,payments=1").await;
    assert!(!fewer.data.join("groups/reservations-3").exists());
    let partner = fewer.sign_in(&id, &secret).await;
    for reservation in &held {
        assert_eq!(partner.reservation(reservation).await["status"], "held");
    }
    for booking in &booked {
        cancelled_and_refunded(&partner, booking).await;
    }
    fewer.wait_until_outboxes_empty().await;
    fewer.assert_invariants().await;
}
