//! Upgrades of a single machine. The same build stands in for the next release, with higher numbers of rules or a changed rule.

use std::collections::BTreeMap;
use std::ops::Bound::Unbounded;

use protocol::codec;
use serde_json::{Value, json};
use store::{Batch, Disk, Row, State};
use test_support::{TestServer, eventually};

use crate::faults::shipping::{book, next_full, restored, shipped, status_of, to_folder};

const NEXT_RELEASE: (&str, &str) = ("AUBERGE_NEXT_RULES", "all");
const CHANGED_RULE: (&str, &str) = ("AUBERGE_CHANGED_RULE", "1");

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

async fn with_one_shard() -> TestServer {
    TestServer::plan().variable("AUBERGE_SERVICES__RESERVATIONS__SHARDS", "1").open().await
}

fn assert_says(text: &str, words: &[&str]) {
    assert!(words.iter().all(|words| text.contains(words)), "{words:?} in: {text}");
}

/// The output of a command that must fail.
fn refused(server: &TestServer, arguments: &[&str]) -> String {
    let ran = server.auberge(arguments);
    assert_ne!(ran.code, Some(0), "{}", ran.out);
    format!("{}{}", ran.out, ran.err)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restart_upgrades_and_one_command_goes_back() {
    let mut server = with_one_shard().await;
    let data = server.data.to_string_lossy().into_owned();
    let before = book(&server, "ann@guest.example").await;
    server.stop();
    change_layout(&server, |(_, _, indexes)| assert_eq!(indexes.remove(&BY_OWNER), Some(1)));
    let older = rows(&server);

    server.set_variables(&[NEXT_RELEASE]);
    assert_says(&refused(&server, &["check", "--data", &data]), &["`auberge serve` upgrades it"]);
    let one_group = ["restore", "--group", "search/0", "--empty", "--data", &data];
    assert_says(&refused(&server, &one_group), &["`auberge serve` upgrades it"]);
    assert_eq!(rows(&server), older, "a check migrates nothing");
    server.start().await;
    assert_says(
        &server.log(),
        &["index `reservations by owner`", "rules 2.2 to 2.3", "before.backup", "--undo"],
    );
    let after = book(&server, "bob@guest.example").await;
    server.assert_invariants().await;
    let admin = server.admin().await;
    let status = admin.get("/v1/cluster/upgrade").await.expect(200).json();
    assert_says(&status["last"].to_string(), &["reservations by owner", "before.backup"]);
    eventually("the entry in the security log", || async {
        admin.get("/v1/security-log").await.expect(200).text().contains("upgrade").then_some(())
    })
    .await;
    assert_says(&refused(&server, &["upgrade", "--undo", "--data", &data]), &["stop the server first"]);
    server.stop();

    server.set_variables(&[]);
    let newer = rows(&server);
    assert_says(&server.try_start().await.unwrap_err(), &["rules 2.3", "or a later release", "--undo"]);
    assert_eq!(rows(&server), newer);

    server.set_variables(&[NEXT_RELEASE]);
    assert_says(
        &refused(&server, &["upgrade", "--undo", "--data", &data]),
        &["is lost", "reservations: ", "--yes"],
    );
    assert_eq!(rows(&server), newer);
    let said = server.auberge(&["upgrade", "--undo", "--data", &data, "--yes"]).done();
    let undone =
        said.split_whitespace().find(|word| word.contains("/undone-")).expect("the lost data").to_owned();
    let key = format!("{data}/cluster.key");
    server.auberge(&["backup", "verify", &undone, "--key", &key, "--drill"]).done();

    // The earlier release of this test had the index after all.
    server.set_variables(&[]);
    let elsewhere = server.path().join("elsewhere").to_string_lossy().into_owned();
    let too_new = refused(&server, &["restore", &undone, "--key", &key, "--data", &elsewhere]);
    assert_says(&too_new, &["or a later release"]);
    assert_says(&refused(&server, &["check", "--data", &data]), &["raise `Service::RULES`"]);
    let catalog = group::Catalog::of::<reservations::Reservations>();
    group::engine::upgrade(&catalog, &store_of(&server), &mut |_| {}).unwrap();
    server.start().await;
    assert_eq!((status_of(&server, &before).await, status_of(&server, &after).await), (200, 404));
    book(&server, "cy@guest.example").await;
    server.assert_invariants().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn entries_that_a_crash_has_left_are_run_by_their_own_rules() {
    let mut server = with_one_shard().await;
    let booking = book(&server, "ann@guest.example").await;
    server.kill();
    let metadata = || std::fs::read_to_string(server.data.join("node.json")).unwrap();
    let rules = serde_json::from_str::<Value>(&metadata()).unwrap()["rules"].take();

    server.set_variables(&[NEXT_RELEASE]);
    let refusal = server.try_start().await.unwrap_err();
    assert_says(&refusal, &["was not stopped cleanly", "--replay-with-new-rules"]);
    let metadata = std::fs::read_to_string(server.data.join("node.json")).unwrap();
    assert_eq!(serde_json::from_str::<Value>(&metadata).unwrap()["rules"], rules);

    let data = server.data.to_string_lossy().into_owned();
    let address = server.url.trim_start_matches("http://").to_owned();
    server.start_with(&["serve", "--data", &data, "--http", &address, "--replay-with-new-rules"]).await;
    assert_eq!(status_of(&server, &booking).await, 200);
    server.assert_invariants().await;
    server.stop();
    assert_says(&refused(&server, &["upgrade", "--undo", "--data", &data]), &["BEFORE that time are lost"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn shipped_changes_are_replayed_only_by_their_own_rules() {
    let folder = tempfile::tempdir().unwrap();
    let target = folder.path().to_str().unwrap();
    let shipping = to_folder(folder.path());
    let mut server = TestServer::plan().variables(shipping.clone()).open().await;
    let admin = server.admin().await;
    let first = shipped(&admin).await;
    for _ in 0..2 {
        admin.put("/v1/templates/greeting", &json!({"source": "Hello"})).await.expect(200);
    }
    let booking = book(&server, "ann@guest.example").await;
    shipped(&admin).await;
    server.stop();
    let key = server.data.join("cluster.key").to_string_lossy().into_owned();
    let copy = server.path().join("copy");
    let restore = ["restore", target, "--key", &key, "--data", copy.to_str().unwrap()];

    server.set_variables(&[CHANGED_RULE]);
    for command in [&restore[..], &["backup", "verify", target, "--key", &key, "--drill"]] {
        assert_says(
            &refused(&server, command),
            &["pdf/0: this program computes other writes", "in the entries"],
        );
    }
    server.set_variables(&[NEXT_RELEASE]);
    assert_says(&refused(&server, &restore), &["can only be replayed by Auberge", "--full-only"]);
    assert!(!copy.join("groups").exists());
    server.auberge(&[&restore[..], &["--full-only"]].concat()).done();
    server.auberge(&["check", "--data", copy.to_str().unwrap()]).done();

    // There is a full backup on each side of an upgrade.
    let mut variables: Vec<_> =
        shipping.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    variables.push(NEXT_RELEASE);
    server.set_variables(&variables);
    server.start().await;
    let admin = server.admin().await;
    next_full(&admin, &first).await;
    shipped(&admin).await;
    server.auberge(&["backup", "verify", target, "--key", &key, "--drill"]).done();
    let early = first["good_until"].as_str().unwrap();
    server.set_variables(&[]);
    let (_, earlier) = restored(&server, target, "earlier", &["--at", early]).await;
    assert_eq!(status_of(&earlier, &booking).await, 404);
}
