//! Two servers on one directory, damaged stores, and paths that are not data directories.

use std::fs;
use std::io::{Seek, SeekFrom, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use test_support::{Stay, TestServer, free_port};

#[tokio::test]
async fn a_second_process_on_the_same_directory_is_refused() {
    let server = TestServer::open().await;
    let data = server.data.to_string_lossy().into_owned();
    let address = format!("127.0.0.1:{}", free_port());
    let refused = server.auberge(&["serve", "--data", &data, "--http", &address]).refused();
    assert!(refused.contains("in use by another process"), "{refused}");
    // The running server checks itself.
    let checked = server.auberge(&["check", "--data", &data]).done();
    assert!(checked.contains("no invariant violated"), "{checked}");
    server.assert_invariants().await;
    // An address in use is named in the error.
    let other = server.path().join("other").to_string_lossy().into_owned();
    let taken = server.url.trim_start_matches("http://").to_owned();
    let refused = server.auberge(&["serve", "--no-demo", "--data", &other, "--http", &taken]).refused();
    assert!(refused.contains(&taken), "{refused}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_local_cluster_offers_the_set_up_again_and_is_checked_while_stopped() {
    let mut server = TestServer::plan().argument("--nodes=3").hotels(Vec::new()).open().await;
    server.stop();
    server.start().await;
    server.anyone().get(&server.set_up_link().replace(&server.url, "")).await.expect(200);

    server.stop();
    let data = server.data.display().to_string();
    let checked = server.auberge(&["check", "--data", &data]).done();
    assert!(checked.contains("no invariant violated"), "{checked}");
    let doctor = server.auberge(&["doctor", "--data", &data]);
    assert!(doctor.out.contains("none is stopped or damaged"), "{}{}", doctor.out, doctor.err);

    fs::create_dir(server.data.join("n4")).unwrap();
    let checked = server.auberge(&["check", "--data", &data]);
    assert_eq!(checked.code, Some(3), "{checked:?}");
}

#[tokio::test]
async fn only_the_owner_may_look_into_the_directory() {
    let server = TestServer::open().await;
    let mode = |path: PathBuf| fs::metadata(&path).unwrap().permissions().mode() & 0o777;
    assert_eq!(mode(server.data.clone()), 0o700);
    for secret in ["cluster.key", "admin.json", "node.json"] {
        assert_eq!(mode(server.data.join(secret)), 0o600, "{secret}");
    }
    server.anyone().get("/healthz").await.expect(200);
}

/// A stopped server that has some reservations.
async fn lived_in() -> TestServer {
    let mut server = TestServer::open().await;
    let partner = server.booker().await;
    let hotel = server.hotel_id("river").await;
    for number in 0..10 {
        let offer = partner.offer(&hotel, &Stay::from_day(30 + number, 2), "Flexible").await;
        partner.hold(&offer, "damage@guest.example").await;
    }
    server.wait_until_outboxes_empty().await;
    server.stop();
    server
}

#[tokio::test]
async fn damage_is_found_and_named() {
    let server = lived_in().await;
    let data = server.data.to_string_lossy().into_owned();
    let check = || server.auberge(&["check", "--data", &data]);
    assert!(check().done().contains("no invariant violated"));
    let groups: Vec<PathBuf> =
        files(&server.data.join("groups")).into_iter().filter(|file| is_store(file)).collect();
    assert!(groups.len() >= 7, "{groups:?}");
    for name in ["reservations", "auth"] {
        let file = groups.iter().find(|file| file.to_string_lossy().contains(name)).unwrap();
        let repair = spoil_for_a_while(file);
        let ran = check();
        assert_eq!(ran.code, Some(1), "damage in {} went unseen: {}{}", file.display(), ran.out, ran.err);
        assert!(
            ran.out.contains(name) || ran.err.contains(name),
            "{name} is not named: {}{}",
            ran.out,
            ran.err
        );
        repair();
        assert!(check().done().contains("no invariant violated"), "{name} is whole again");
    }
    let log = server.data.join("log");
    fs::rename(&log, server.path().join("log")).unwrap();
    assert!(
        check().done().contains("no invariant violated"),
        "a cleanly stopped server does not need its log"
    );
    fs::remove_file(server.data.join("log-summary")).unwrap();
    let ran = check();
    assert_eq!(ran.code, Some(1), "a missing log went unseen: {}{}", ran.out, ran.err);
    assert!(ran.out.contains("the directory `log` is missing"), "{}{}", ran.out, ran.err);
    assert!(!log.exists(), "a check changes nothing");
}

#[tokio::test]
async fn a_server_serves_all_groups_but_the_damaged_one() {
    let mut server = lived_in().await;
    let stores: Vec<_> =
        files(&server.data.join("groups")).into_iter().filter(|file| is_store(file)).collect();
    let store_of = |name| stores.iter().find(|file| file.to_string_lossy().contains(name)).unwrap();
    let repair = spoil_for_a_while(store_of("reservations"));
    server.try_start().await.expect("the other groups are whole");

    let (anyone, stay) = (server.anyone(), Stay::from_day(30, 2).query());
    let found = anyone.get(&format!("/v1/search/hotels?city=Krak%C3%B3w&{stay}")).await.expect(200).json();
    let hotel = found["items"][0]["id"].as_str().unwrap();
    anyone.get(&format!("/v1/hotels/{hotel}/offers?{stay}")).await.problem(503, "unavailable");
    assert!(anyone.get("/readyz").await.expect(200).text().contains("reservations/0"));
    assert_restore_is_advised(&server, "reservations/0");
    let created = server.operate(&["backup", "create", "damaged.backup"]);
    assert!(created.code == Some(3) && created.err.contains("reservations/0"), "{}", created.err);
    server.stop();

    // The group's journal and log are as they were.
    repair();
    server.start().await;
    server.assert_invariants().await;
    server.stop();

    // Without `auth` nobody can sign in, but guests can search, and operators can read the status.
    spoil(store_of("auth"));
    server.start().await;
    anyone.get(&format!("/v1/hotels/{hotel}/offers?{stay}")).await.expect(200);
    assert_restore_is_advised(&server, "auth/0");
}

#[track_caller]
fn assert_restore_is_advised(server: &TestServer, group: &str) {
    let status = server.operate(&["cluster", "status"]);
    assert_eq!(status.code, Some(4), "{}{}", status.out, status.err);
    for text in [status.out, server.log()] {
        assert!(text.contains(group) && text.contains("restore --in-place --take-over --key"), "{text}");
    }
}

#[tokio::test]
async fn a_missing_store_is_damage() {
    let mut server = lived_in().await;
    fs::remove_dir_all(server.data.join("groups/reservations-0")).unwrap();
    let checked = server.auberge(&["check", "--data", &server.data.to_string_lossy()]);
    assert_eq!(checked.code, Some(1), "{}{}", checked.out, checked.err);
    assert!(checked.out.contains("reservations-0"), "{}", checked.out);
    server.start().await;
    assert_restore_is_advised(&server, "reservations/0");
}

#[tokio::test]
async fn a_server_starts_without_its_damaged_sandbox_bank() {
    let mut server = lived_in().await;
    spoil(&server.data.join("bank/tree/db"));
    server.start().await;
    let hotel = server.hotel_id("river").await;
    server.booker().await.offer(&hotel, &Stay::from_day(30, 2), "Flexible").await;
}

#[tokio::test]
async fn a_signal_during_the_start_is_a_clean_stop() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("data");
    let mut serve = std::process::Command::new(test_support::binary());
    serve.args(["serve", "--no-demo", "--http", &format!("127.0.0.1:{}", free_port()), "--data"]).arg(&data);
    let mut server = test_support::BackgroundProcess::start(&mut serve, &folder.path().join("log"));
    test_support::eventually("the start", || async { data.join("node.json").exists().then_some(()) }).await;
    assert!(server.terminate().success() && data.join("log-summary").exists(), "{}", server.log());
}

#[test]
fn a_single_node_leaves_the_directory_of_a_local_cluster_alone() {
    let data = tempfile::tempdir().unwrap();
    fs::write(data.path().join("nodes.toml"), "").unwrap();
    // The address is in use, so that the command ends in any case.
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let mut serve = std::process::Command::new(env!("CARGO_BIN_EXE_auberge"));
    serve.args(["serve", "--http", &taken.local_addr().unwrap().to_string(), "--data"]).arg(data.path());
    let refused = String::from_utf8(serve.output().unwrap().stderr).unwrap();
    assert!(refused.contains("--nodes"), "{refused}");
    assert_eq!(files(data.path()), [data.path().join("nodes.toml")]);
}

#[test]
fn what_is_no_data_directory_is_left_alone() {
    let directory = tempfile::tempdir().unwrap();
    let binary = std::env!("CARGO_BIN_EXE_auberge");
    let run = |arguments: &[&str]| {
        let out = std::process::Command::new(binary)
            .args(arguments)
            .current_dir(directory.path())
            .output()
            .unwrap();
        (out.status.code(), String::from_utf8_lossy(&out.stderr).into_owned())
    };
    fs::write(directory.path().join("a-file"), "text").unwrap();
    for arguments in [
        vec!["serve", "--data", "a-file", "--http", "127.0.0.1:0"],
        vec!["check", "--data", "nowhere"],
        vec!["restore", "a-file", "--key", "a-file", "--data", "new"],
        vec!["import", "hotels", "a-file"],
    ] {
        let (code, err) = run(&arguments);
        assert_eq!(code, Some(1), "{arguments:?}: {err}");
        assert_eq!(
            err.lines().filter(|line| line.starts_with("auberge: ")).count(),
            1,
            "{arguments:?}: {err}"
        );
    }
    assert_eq!(fs::read_to_string(directory.path().join("a-file")).unwrap(), "text");
    for wrong in [vec!["serve", "--no-such-flag"], vec!["frobnicate"], vec!["check", "--data"]] {
        assert_eq!(run(&wrong).0, Some(2), "{wrong:?}");
    }
}

pub fn files(directory: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).unwrap().flatten() {
        if entry.path().is_dir() {
            found.extend(files(&entry.path()));
        } else {
            found.push(entry.path());
        }
    }
    found.sort();
    found
}

/// Damages the store of a group of a stopped server.
pub fn spoil_group(data: &Path, group: &str) {
    let store = files(&data.join("groups").join(group.replace('/', "-")));
    spoil(store.iter().find(|file| is_store(file)).unwrap());
}

/// Whether this is the file with the rows of a store.
fn is_store(file: &Path) -> bool {
    file.file_name().is_some_and(|name| name == "db")
}

/// Returns a function that puts all of sled's files back. When sled opens a damaged file of more than one segment, it also replaces its
/// snapshot.
fn spoil_for_a_while(path: &Path) -> impl FnOnce() + use<> {
    let folder = path.parent().unwrap().to_owned();
    let whole: Vec<_> = files(&folder).into_iter().map(|file| (fs::read(&file).unwrap(), file)).collect();
    spoil(path);
    move || {
        files(&folder).into_iter().for_each(|file| fs::remove_file(file).unwrap());
        whole.into_iter().for_each(|(bytes, file)| fs::write(file, bytes).unwrap());
    }
}

/// Inverts every 97th byte of a file, up to its last byte that is not zero.
fn spoil(path: &Path) {
    let bytes = fs::read(path).unwrap();
    let last = bytes.iter().rposition(|byte| *byte != 0).unwrap_or(0);
    let mut file = fs::OpenOptions::new().write(true).open(path).unwrap();
    for at in (64..last).step_by(97) {
        file.seek(SeekFrom::Start(at as u64)).unwrap();
        file.write_all(&[!bytes[at]]).unwrap();
    }
}
