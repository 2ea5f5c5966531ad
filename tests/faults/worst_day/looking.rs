//! Commands that only look change nothing, root leaves no files of its own, and all commands find the server in the same way.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
use std::path::{Path, PathBuf};
use std::process::Command;

use test_support::{Ran, ReadOnly, TestServer, binary};

use super::super::damage::spoil_group;

/// The id of a user, and of a group, that own nothing else.
const INNKEEPER: u32 = 4242;

/// A folder, and all files and folders in it.
fn everything_in(path: &Path) -> Vec<PathBuf> {
    let inside =
        fs::read_dir(path).into_iter().flatten().flat_map(|entry| everything_in(&entry.unwrap().path()));
    inside.chain([path.to_owned()]).collect()
}

/// Every name in a folder, with a hash of the bytes of each file.
fn contents(folder: &Path) -> BTreeMap<PathBuf, Option<u128>> {
    let hashed = |path: PathBuf| {
        let hash = path.is_file().then(|| protocol::codec::hash128(&[&fs::read(&path).unwrap()]));
        (path, hash)
    };
    everything_in(folder).into_iter().map(hashed).collect()
}

#[track_caller]
fn assert_unchanged(folder: &Path, before: &BTreeMap<PathBuf, Option<u128>>) {
    let after = contents(folder);
    let changed: Vec<_> =
        before.keys().chain(after.keys()).filter(|path| before.get(*path) != after.get(*path)).collect();
    assert!(changed.is_empty(), "changed: {changed:?}");
}

#[tokio::test]
async fn commands_find_the_server_in_the_same_way() {
    let server = TestServer::open().await;
    let elsewhere = tempfile::tempdir().unwrap();
    let run = |arguments: &[&str], variable: &Path| {
        let mut command = Command::new(binary());
        command.args(arguments).current_dir(elsewhere.path()).env_clear().env("AUBERGE_DATA", variable);
        Ran::of(&mut command)
    };
    let nowhere = elsewhere.path().join("nowhere");
    let named = nowhere.to_str().unwrap();
    let commands: [&[&str]; 6] = [
        &["doctor"],
        &["health", "--ready"],
        &["keys", "list"],
        &["cluster", "nodes"],
        &["check"],
        &["backup", "list"],
    ];
    for command in commands {
        let ran = run(&[command, &["--data", named]].concat(), &server.data);
        assert!(ran.err.contains(&format!("no store in {named}")), "{command:?}: {}{}", ran.out, ran.err);
        assert_eq!((ran.code, nowhere.exists()), (Some(1), false), "{command:?}");
    }
    let data = server.data.to_str().unwrap();
    for &command in &commands[1..4] {
        run(command, &server.data).done();
        run(&[command, &["--data", data]].concat(), &nowhere).done();
    }
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn looking_at_a_killed_and_damaged_store_changes_nothing() {
        let mut server = TestServer::plan().variable("AUBERGE_BACKUPS__ENABLED", "true").open().await;
        server.stop();
        server.start().await;
        server.kill();
        let data = server.data.display().to_string();
        let before = contents(&server.data);
        server.auberge(&["check", "--data", &data]).done();
        assert_unchanged(&server.data, &before);

        spoil_group(&server.data, "auth/0");
        let before = contents(&server.data);
        let doctor = server.auberge(&["doctor", "--data", &data]).out;
        assert!(doctor.contains("auth/0 is damaged") && !doctor.contains("/copy"), "{doctor}");
        // Whether or not the first backup was complete.
        server.auberge(&["backup", "verify", "--data", &data]);
        assert_unchanged(&server.data, &before);

        let _read_only = ReadOnly::of(&server.data.join("groups"));
        let checked = server.auberge(&["check", "--data", &data]);
        assert_eq!(checked.code, Some(1), "{}{}", checked.out, checked.err);
        assert!(checked.out.contains("auth-0: ") && !checked.out.contains("users-0: "), "{}", checked.out);
    }

    #[tokio::test]
    async fn root_leaves_a_store_to_its_owner() {
        let is_root = rustix::process::geteuid().is_root().then_some(());
        prerequisites::require("another user's files", "run as root", is_root);
        let mut server = TestServer::open().await;
        let private = server.path().join("of-root");
        fs::create_dir(&private).unwrap();
        fs::set_permissions(&private, fs::Permissions::from_mode(0o700)).unwrap();
        let archive = private.join("inn.backup").display().to_string();
        let key = private.join("cluster.key").display().to_string();
        server.operate(&["backup", "create", &archive]).done();
        fs::copy(server.data.join("cluster.key"), &key).unwrap();
        server.stop();
        let restored = server.path().join("restored");
        fs::create_dir(&restored).unwrap();
        for path in everything_in(&server.data).iter().chain([&restored]) {
            chown(path, Some(INNKEEPER), Some(INNKEEPER)).unwrap();
        }
        let assert_owned = |folder: &Path| {
            let mut foreign = everything_in(folder);
            foreign.retain(|path| path.metadata().unwrap().uid() != INNKEEPER);
            assert!(foreign.is_empty(), "root owns {foreign:?}");
        };

        let data = server.data.display().to_string();
        server.auberge(&["doctor", "--data", &data]);
        server.auberge(&["cluster", "confirm-clock", "--data", &data]).done();
        assert_owned(&server.data);
        server.auberge(&["restore", &archive, "--key", &key, "--data", restored.to_str().unwrap()]).done();
        assert!(restored.join("node.json").exists());
        assert_owned(&restored);
        server.start().await;
        server.kill();
        assert_owned(&server.data);
    }
}
