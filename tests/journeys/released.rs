//! This build opens the data directories and backups of all releases, and those that a release of it would add.

use std::path::Path;
use std::process::Command;

use serde_json::{Map, Value};
use test_support::{Ran, TestServer, free_port};

async fn is_opened(release: &Path) {
    let expected: Map<String, Value> =
        serde_json::from_slice(&std::fs::read(release.join("expected.json")).unwrap()).unwrap();
    assert_eq!(expected.len(), 3);
    let folder = tempfile::tempdir().unwrap();
    Ran::of(Command::new("tar").arg("-xzf").arg(release.join("data.tar.gz")).current_dir(&folder)).done();
    let mut restore = Command::new(env!("CARGO_BIN_EXE_auberge"));
    restore.arg("restore").arg(release.join("archive.backup")).args([
        "--key",
        "data/cluster.key",
        "--data",
        "restored",
    ]);
    Ran::of(restore.current_dir(&folder)).done();
    for data in ["data", "restored"] {
        let server = TestServer::plan().hotels(vec![]).data(folder.path().join(data)).open().await;
        let admin = server.admin().await;
        for (path, members) in &expected {
            let found = admin.get(path).await.expect(200).json();
            for (name, value) in members.as_object().unwrap() {
                assert!(
                    !value.is_null() && found[name] == *value,
                    "{} {data}: {name} was {value} in {found}",
                    release.display()
                );
            }
        }
        server.assert_invariants().await;
    }
}

#[tokio::test]
async fn the_data_of_every_release_is_opened() {
    let (Some(_), Some(_)) = (prerequisites::program("curl"), prerequisites::program("jq")) else { return };
    let (released, own) = (test_support::workspace().join("tests/released"), tempfile::tempdir().unwrap());
    let own = own.path().join("unreleased");
    let mut record = Command::new(released.join("record"));
    Ran::of(record.arg(env!("CARGO_BIN_EXE_auberge")).arg(&own).env("RECORD_PORT", free_port().to_string()))
        .done();
    let releases = std::fs::read_dir(&released).unwrap().map(|entry| entry.unwrap().path());
    for release in releases.filter(|path| path.is_dir()).chain([own]) {
        is_opened(&release).await;
    }
}
