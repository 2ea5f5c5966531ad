//! The commands in the guides of the API, run as a reader would.

use std::process::Command;

use test_support::TestServer;

/// The shell commands of a guide, as the server shows them.
async fn commands(server: &TestServer, guide: &str) -> String {
    let text = server.anyone().get(&format!("/docs/guides/{guide}.md")).await.expect(200).text();
    let blocks = text.split("```sh\n").skip(1).filter_map(|rest| rest.split("```").next());
    blocks.collect()
}

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_introduction_books_a_room() {
        let (_, _, bash) =
            (prerequisites::program("jq"), prerequisites::program("uuidgen"), prerequisites::program("bash"));
        prerequisites::program("python3");
        let server = TestServer::plan().demo().open().await;
        // The later guides use the variables of the introduction.
        let mut script = "set -euo pipefail\n".to_owned();
        for guide in [
            "introduction",
            "authentication",
            "lists",
            "destinations",
            "changelog",
            "own-site",
            "tills",
            "door-locks",
            "books",
        ] {
            script.push_str(&commands(&server, guide).await);
        }
        let directory = server.path().join("reader");
        std::fs::create_dir(&directory).unwrap();
        // `auberge client create` finds the administrator's credentials here.
        std::os::unix::fs::symlink(&server.data, directory.join("auberge-data")).unwrap();
        let program = std::path::Path::new(env!("CARGO_BIN_EXE_auberge")).parent().unwrap();
        let path = format!("{}:{}", program.display(), std::env::var("PATH").unwrap());
        let ran = Command::new(bash)
            .arg("-c")
            .arg(script)
            .env("PATH", path)
            .current_dir(&directory)
            .output()
            .unwrap();
        let text = String::from_utf8_lossy(&ran.stdout);
        assert!(ran.status.success(), "{text}{}", String::from_utf8_lossy(&ran.stderr));
        for part in [
            "\"succeeded\"",
            "\"confirmed\"",
            "\"cancelled\"",
            "R-000001",
            "/pay/rsv_",
            "check-4711",
            "-4200",
            "check-4712 to Grace Hopper",
            " opens for sty_",
            " entries.\n",
        ] {
            assert!(text.contains(part), "{part} is missing in {text}");
        }
        for document in ["confirmation.pdf", "receipt.pdf"] {
            test_support::pdf_text(&std::fs::read(directory.join(document)).unwrap());
        }
        server.assert_invariants().await;
    }
}
