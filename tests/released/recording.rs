//! The recording of a build: a folder with these files. The script `record` adds the schema of its types.
//!
//! ```text
//! expected.json      see `Expected`
//! files.tar.gz
//!     data/          the data directory after a clean stop, with the cluster key, `admin.json` and the sandbox bank
//!     full.backup    a full backup from just before that stop
//!     target/        the target of its scheduled backups: a full backup from before the past, and the past as shipped changes
//! ```
//!
//! The keys in it protect nothing else.

use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;
use test_support::{Ran, TestServer};

use crate::faults::shipping::{shipped, to_folder};
use crate::released::{Expected, Past, prologue};

const EXPECTED: &str = "expected.json";
const FILES: &str = "files.tar.gz";
/// Otherwise the documents of a recording would be anonymised some years after it was made, and its holds deleted.
const NO_RETENTION: [&str; 3] =
    ["AUBERGE_RETENTION__STAY_DAYS", "AUBERGE_RETENTION__HOLD_DAYS", "AUBERGE_RETENTION__INVOICE_YEARS"];

pub struct Recording {
    folder: PathBuf,
    pub expected: Expected,
}

/// A copy of a recording's files, which a test may change.
pub struct Files(TempDir);

impl Recording {
    /// Records a program into a new folder.
    pub async fn make(program: &Path, folder: &Path) -> Self {
        let (past, files) = (Past::prepare().await, Files(tempfile::tempdir().unwrap()));
        let plan = TestServer::plan().localhost().variables(to_folder(&files.target()));
        let (mut server, site) = past.serve(plan, program, &files.data()).await;
        prologue::set_up(&server).await;
        prologue::lose_a_hotel(&past, &mut server, &site, &files.target()).await;

        let full_at = shipped(&server.admin().await).await["full_at"].take();
        let expected = past.play(&site).await;
        let status = shipped(&server.admin().await).await;
        assert_eq!(status["full_at"], full_at, "the past has to be in the shipped changes");
        server.operate(&["backup", "create", files.full_backup().to_str().unwrap()]).done();
        server.stop();

        std::fs::create_dir(folder).unwrap();
        std::fs::write(folder.join(EXPECTED), format!("{:#}\n", serde_json::json!(expected))).unwrap();
        let mut tar = Command::new("tar");
        tar.args(["--create", "--gzip", "--sparse", "--exclude", "*.eml", "--file"]).arg(folder.join(FILES));
        Ran::of(tar.arg("--directory").arg(files.0.path()).args(["data", "full.backup", "target"])).done();
        Self { folder: folder.to_owned(), expected }
    }

    pub fn open(folder: &Path) -> Self {
        let expected = serde_json::from_slice(&std::fs::read(folder.join(EXPECTED)).unwrap()).unwrap();
        Self { folder: folder.to_owned(), expected }
    }

    pub fn unpack(&self) -> Files {
        let directory = tempfile::tempdir().unwrap();
        let mut tar = Command::new("tar");
        tar.args(["--extract", "--no-same-owner", "--file"]).arg(self.folder.join(FILES));
        Ran::of(tar.arg("--directory").arg(directory.path())).done();
        Files(directory)
    }

    /// Starts a program on a data directory. It serves the past unchanged, takes a booking, and passes `auberge check`.
    pub async fn assert_served_from(&self, program: &Path, data: &Path) {
        eprintln!("serving {}", data.display());
        let mut server = serve(program, data).await;
        let admin = server.admin().await;
        self.expected.assert_served_by(&admin).await;
        self.expected.assert_booking_works(&admin).await;
        server.operate(&["check", "--url", &server.url]).done();
        server.stop();
    }
}

/// Starts a program on a data directory of a recording. The directory is a copy, and may have last run years ago, so the
/// operator takes over and confirms the clock.
pub async fn serve(program: &Path, data: &Path) -> TestServer {
    Ran::of(Command::new(program).args(["cluster", "confirm-clock", "--data"]).arg(data)).done();
    let plan = NO_RETENTION.into_iter().fold(TestServer::plan(), |plan, name| plan.variable(name, "0"));
    plan.program(program).data(data.to_owned()).argument("--take-over").hotels(Vec::new()).open().await
}

impl Files {
    pub fn data(&self) -> PathBuf {
        self.0.path().join("data")
    }

    pub fn full_backup(&self) -> PathBuf {
        self.0.path().join("full.backup")
    }

    pub fn target(&self) -> PathBuf {
        self.0.path().join("target")
    }

    /// Runs `auberge restore` into a new directory with this name, and returns both. A bank outlives its server, so the directory gets a
    /// copy of the recorded one.
    pub fn restore(&self, program: &Path, backup: &Path, name: &str, more: &[&str]) -> (Ran, PathBuf) {
        let data = self.0.path().join(name);
        let mut restore = Command::new(program);
        restore.arg("restore").arg(backup).arg("--key").arg(self.data().join("cluster.key"));
        let ran = Ran::of(restore.arg("--data").arg(&data).args(more));
        if ran.code == Some(0) {
            Ran::of(Command::new("cp").arg("-a").arg(self.data().join("bank")).arg(&data)).done();
        }
        (ran, data)
    }
}
