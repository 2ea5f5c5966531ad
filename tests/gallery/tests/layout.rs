//! The pages in Chromium: see `tests/browser/translated.mjs`.

use std::process::Command;

use gallery::{Gallery, PASSWORD, STAFF_EMAIL};
use language::Language;

async fn check(language: Language) {
    let ((node, tools), chromium) = (prerequisites::node(), prerequisites::program("chromium"));
    let gallery = Gallery::start("http://127.0.0.1").await;
    let paths: Vec<_> = gallery.urls().await.into_iter().map(|(_, path)| path).collect();
    let server = services::mount_pages(edge::Server::new(edge::Settings::default()), gallery.site());
    let bound = server.bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", bound.local_addr());
    tokio::spawn(bound.run(std::future::pending()));
    let (workspace, profile) = (prerequisites::workspace(), tempfile::tempdir().unwrap());
    let status = Command::new(node)
        .arg(workspace.join("tests/browser/translated.mjs"))
        .args([language.code(), STAFF_EMAIL, PASSWORD])
        .args(paths)
        .env("SERVER_URL", url)
        .env("PROFILE", profile.path())
        .env("SCREENSHOTS", workspace.join("target/screenshots"))
        .env("CHROMIUM", chromium)
        .env("TOOLS", tools)
        .status();
    assert!(status.unwrap().success());
}

mod with_tools {
    use super::*;

    /// German has the longest words.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn no_german_text_is_clipped_overlapped_or_broken() {
        check(Language::German).await;
    }

    mod long {
        use super::*;

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        async fn no_romance_text_is_clipped_overlapped_or_broken() {
            for language in
                [Language::French, Language::Spanish, Language::Italian, Language::EuropeanPortuguese]
            {
                check(language).await;
            }
        }
    }
}
