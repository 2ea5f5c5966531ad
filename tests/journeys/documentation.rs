//! Runs the shell blocks of the README and the tutorial, as a reader would.

use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;
use test_support::{BackgroundProcess, eventually, free_port, pdf_text, read_mails, workspace};

/// The address in the documents. Each test replaces it with a free one.
const DOCUMENTED_ADDRESS: &str = "127.0.0.1:8080";
/// The README's first command. Here it starts the binary under test, which is the one that it builds.
const CARGO_RUN: &str = "cargo run -- ";

/// A reader with two terminals: one runs the server, the other all remaining commands.
struct Reader {
    /// Declared first, so that the server stops before its directory is removed.
    server: Option<BackgroundProcess>,
    starts: u32,
    directory: TempDir,
    address: String,
    bash: PathBuf,
    /// The value of `PATH`.
    search_path: String,
}

impl Reader {
    fn new() -> Self {
        let bash = prerequisites::program("bash");
        let curl = prerequisites::program("curl");
        let jq = prerequisites::program("jq");
        let search_path = format!(
            "{}:{}:{}",
            curl.parent().unwrap().display(),
            jq.parent().unwrap().display(),
            std::env::var("PATH").unwrap()
        );

        let directory = tempfile::tempdir().unwrap();
        let built = directory.path().join("target/debug");
        std::fs::create_dir_all(&built).unwrap();
        std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_auberge"), built.join("auberge")).unwrap();
        // Makes every HTTP error fail its block.
        std::fs::write(directory.path().join(".curlrc"), "fail\nshow-error\n").unwrap();
        std::fs::write(directory.path().join("variables.sh"), "").unwrap();

        let address = format!("127.0.0.1:{}", free_port());
        Self { server: None, starts: 0, directory, address, bash, search_path }
    }

    fn path(&self) -> &Path {
        self.directory.path()
    }

    /// The shell blocks of a document.
    fn blocks(&self, document: &str) -> Vec<String> {
        let text = std::fs::read_to_string(workspace().join(document)).unwrap();
        let text = text.replace(DOCUMENTED_ADDRESS, &self.address);
        let blocks =
            text.split("```sh\n").skip(1).map(|rest| rest.split_once("```").expect("the block is closed"));
        blocks.map(|(block, _)| block.to_owned()).collect()
    }

    /// Runs all shell blocks of a document in order, and returns their output.
    async fn follow(&mut self, document: &str) -> String {
        let mut output = String::new();
        for block in self.blocks(document) {
            if block.starts_with("auberge serve") {
                self.serve(&block).await;
            } else if let Some(arguments) = block.strip_prefix(CARGO_RUN) {
                self.serve(&format!("target/debug/auberge {arguments}")).await;
            } else if block.split('#').next().unwrap().trim() == "tests/run" {
                // Running it would run this test again.
                assert!(workspace().join("tests/run").is_file());
            } else {
                output.push_str(&self.run(&block).await);
            }
        }
        output
    }

    /// Starts the server in the first terminal, and waits until it is ready.
    async fn serve(&mut self, block: &str) {
        if let Some(mut previous) = self.server.take() {
            eventually("the document to stop the previous server", || std::future::ready(previous.ended()))
                .await;
        }
        self.starts += 1;
        let mut command = self.shell(&format!(". ./variables.sh\nexec {block}"));
        command.env("AUBERGE_HTTP__ADDRESS", &self.address);
        let mut server = BackgroundProcess::start(&mut command, &self.path().join("server.log"));
        let ready = server.wait_for_log(&format!("Auberge is ready at http://{}/", self.address)).await;
        assert!(ready.is_ok(), "{block}{ready:?}\n{}", server.log());
        self.server = Some(server);
    }

    /// Runs a block in the second terminal. Its variables are kept for the next block.
    async fn run(&self, block: &str) -> String {
        let script = format!("set -aeuo pipefail\n. ./variables.sh\n{block}export -p > variables.sh\n");
        let mut shell = BackgroundProcess::start(&mut self.shell(&script), &self.path().join("block.log"));
        let status = eventually(block, || std::future::ready(shell.ended())).await;
        assert!(status.success(), "{block}{status}\n{}", shell.log());
        shell.log()
    }

    /// A shell without the settings, sign-ins and proxies of the user who runs the tests.
    fn shell(&self, script: &str) -> Command {
        let mut command = Command::new(&self.bash);
        command.arg("-c").arg(script).current_dir(self.path());
        command.env_clear().env("PATH", &self.search_path).env("HOME", self.path());
        command
    }
}

mod with_tools {
    use super::*;

    /// The tutorial finds the demo hotels that the README's server has loaded.
    #[tokio::test]
    async fn the_readme_finds_hotels_and_the_tutorial_books_a_room_that_survives_a_crash() {
        let mut reader = Reader::new();
        let output = reader.follow("README.md").await;
        assert_eq!(reader.starts, 1);
        assert_eq!(output.matches(r#""city":"Munich""#).count(), 3, "{output}");
        assert!(reader.server.as_mut().unwrap().terminate().success());

        let output = reader.follow("docs/getting-started.md").await;
        assert_eq!(reader.starts, 3, "the server is started again after the crash");
        let mut rest = output.as_str();
        for expected in [
            "Munich",
            r#""status":"confirmed""#,
            "no invariant violated",
            r#""status":"cancelled""#,
            "1 created",
        ] {
            let Some((_, after)) = rest.split_once(expected) else {
                panic!("`{expected}` is missing or out of order:\n{output}");
            };
            rest = after;
        }
        for document in ["confirmation.pdf", "receipt.pdf"] {
            let bytes = std::fs::read(reader.path().join(document)).unwrap();
            let text = pdf_text(&bytes);
            assert!(text.contains("Łukasz"), "{document}: {text}");
        }
        let outbox = reader.path().join("auberge-data/outbox");
        eventually("a mail with a PDF in the outbox", || {
            std::future::ready(read_mails(&outbox).iter().any(|mail| mail.pdf().is_some()).then_some(()))
        })
        .await;
    }
}
