//! This build opens the data of every release. Each folder here is the [`Recording`] of one, which the script `record` has made.

mod expected;
mod past;
mod prologue;
pub mod recording;
mod trees;

pub use expected::Expected;
pub use past::{Past, Site};
pub use recording::Recording;

use std::path::Path;
use std::process::Command;

use serde_json::Value;
use test_support::{Ran, TestServer};

/// The program serves the past of a recording from its data directory, and after a restore of each of its backups.
///
/// If the recording has the program's `rules`, its shipped changes are replayed, and the restore compares their digests. That is what
/// allows a release to keep a number. Otherwise they are refused.
async fn is_opened(program: &Path, rules: &Value, recording: &Recording) {
    let files = recording.unpack();
    let (restore, data) = files.restore(program, &files.full_backup(), "full", &[]);
    assert!(!restore.err.contains("WARN"), "{}", restore.err);
    restore.done();
    recording.assert_served_from(program, &data).await;

    let (restore, data) = files.restore(program, &files.target(), "shipped", &[]);
    // No backup has the directory, and a service that is new has no changes.
    let recorded = rules_of(&files.data());
    let mut services = recorded.as_object().unwrap().iter().filter(|(name, _)| *name != "directory");
    if services.all(|(name, number)| rules[name] == *number) {
        restore.done();
        recording.assert_served_from(program, &data).await;
    } else {
        let refusal = restore.refused();
        assert!(refusal.contains("--full-only"), "{refusal}");
        // That full backup is from before the past.
        let (restore, data) = files.restore(program, &files.target(), "early", &["--full-only"]);
        restore.done();
        Ran::of(Command::new(program).args(["check", "--data"]).arg(data)).done();
    }
    // Last, because the restores copy its bank.
    recording.assert_served_from(program, &files.data()).await;
}

/// The numbers of the rules that have last run in a data directory, by service.
fn rules_of(data: &Path) -> Value {
    let metadata = std::fs::read(data.join("node.json")).unwrap();
    serde_json::from_slice::<Value>(&metadata).unwrap()["rules"].take()
}

/// Opens the recording of each release, and compares the responses whose paths are `selected`.
async fn open_releases(selected: fn(&str) -> bool) {
    let (program, rules) =
        (test_support::binary(), rules_of(&TestServer::plan().hotels(vec![]).open().await.data));
    let here = std::fs::read_dir(test_support::workspace().join("tests/released")).unwrap();
    let releases: Vec<_> = here.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir()).collect();
    assert!(!releases.is_empty());
    for release in releases {
        eprintln!("opening {}", release.display());
        let mut recording = Recording::open(&release);
        recording.expected.responses.retain(|path, _| selected(path));
        assert!(!recording.expected.responses.is_empty());
        is_opened(&program, &rules, &recording).await;
    }
}

/// Reading the words of a PDF file takes pdftotext, so these are compared in `with_tools`.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_recording_of_every_release_is_opened() {
    open_releases(|path| !path.ends_with(".pdf")).await;
}

/// The text of a JSON string.
#[track_caller]
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("not a JSON string: {value}"))
}

/// The items of all pages of a list. `path` has a query.
pub async fn items(caller: &test_support::Caller, path: &str) -> Vec<Value> {
    let (mut items, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = caller.get(&format!("{path}{cursor}")).await.expect(200).json();
        items.extend(page["items"].as_array().unwrap().iter().cloned());
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return items,
        }
    }
}

mod with_tools {
    use std::path::PathBuf;

    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_pdf_files_of_every_release_keep_their_words() {
        open_releases(|path| path.ends_with(".pdf")).await;
    }

    /// It is the one that a release of this build would add. `RECORD_TO` names a folder that keeps it.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_recording_of_this_build_is_opened() {
        let (program, scratch) = (test_support::binary(), tempfile::tempdir().unwrap());
        let folder = std::env::var_os("RECORD_TO").map_or_else(|| scratch.path().join("own"), PathBuf::from);
        let own = Recording::make(&program, &folder).await;
        let files = own.unpack();
        trees::assert_all_have_rows(&files.data());
        is_opened(&program, &rules_of(&files.data()), &own).await;
    }
}
