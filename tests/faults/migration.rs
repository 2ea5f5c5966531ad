//! A server migrates the store of an earlier release when it starts, and refuses that of a later one.

use std::collections::BTreeMap;
use std::ops::Bound::Unbounded;

use protocol::codec;
use store::{Batch, Disk, Row, State};
use test_support::{Stay, TestServer, hotel};

/// The key of the kernel's row `layout`.
const LAYOUT: [u8; 2] = [16, 0];
/// The prefix of the index `reservations by owner`.
const BY_OWNER: u8 = 36;

/// As the layout is stored: the number of its fields, the migrations, and the version of each index.
type Layout = (u8, Vec<String>, BTreeMap<u8, u32>);

fn store_of(server: &TestServer) -> Disk {
    let is_finished = group::engine::is_finished::<reservations::Reservations>;
    Disk::open_with(&server.data.join("groups/reservations-0"), 1 << 20, is_finished).unwrap()
}

fn rows(server: &TestServer) -> Vec<Row> {
    store_of(server).scan(Unbounded, Unbounded, usize::MAX, false).unwrap()
}

/// Changes the layout of a stopped server, and removes the entries of the indexes that it no longer has.
fn change_layout(server: &TestServer, change: impl FnOnce(&mut Layout)) {
    let rows = rows(server);
    let store = store_of(server);
    let before: Layout = codec::decode(&store.get(&LAYOUT).unwrap().expect("a layout")).unwrap();
    let mut after = before.clone();
    change(&mut after);
    let mut batch = Batch::default();
    for (key, _) in rows {
        if before.2.contains_key(&key[0]) && !after.2.contains_key(&key[0]) {
            batch.remove(key);
        }
    }
    batch.put(LAYOUT.to_vec(), codec::encode(&after));
    store.commit(batch).unwrap();
    store.flush().unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_index_is_built_at_the_start_and_later_data_is_refused() {
    let plan = TestServer::plan().variable("AUBERGE_SERVICES__RESERVATIONS__SHARDS", "1");
    let mut server = plan.hotels(vec![hotel("inn", "Inn", 3)]).open().await;
    let partner = server.booker().await;
    let offer = partner.offer(&server.hotel_id("inn").await, &Stay::from_day(30, 2), "Flexible").await;
    let held = partner.hold(&offer, "ann@guest.example").await;
    server.stop();

    change_layout(&server, |(_, _, indexes)| assert_eq!(indexes.remove(&BY_OWNER), Some(1)));
    let older = rows(&server);
    let checked = server.auberge(&["check", "--data", &server.data.to_string_lossy()]);
    assert!(
        checked.code != Some(0) && checked.out.contains("start the server to migrate it"),
        "{}",
        checked.out
    );
    assert_eq!(rows(&server), older, "a check migrates nothing");
    server.start().await;
    let listed = partner.at(&server.url).get("/v1/reservations").await.expect(200).json();
    assert_eq!(listed["items"][0]["id"], held["id"]);
    assert!(server.log().contains("index `reservations by owner`"), "{}", server.log());
    server.assert_invariants().await;
    server.stop();

    change_layout(&server, |(_, migrations, _)| migrations.push("of the next release".to_owned()));
    let newer = rows(&server);
    let refusal = server.try_start().await.unwrap_err();
    assert!(refusal.contains("of the next release") && refusal.contains("upgrade it"), "{refusal}");
    assert_eq!(rows(&server), newer);
}
