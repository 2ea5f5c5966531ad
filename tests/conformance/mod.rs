//! Conformance tests: OpenAPI documents, problem types, scopes, and dependencies between crates. `REWRITE_GOLDENS=1` renews
//! the golden files.

mod api_docs;
mod authorization;
mod commands;
mod compatibility;
mod conventions;
mod dependencies;
mod deploy;
mod disclosure_pages;
mod documents;
mod folders;
mod inputs;
mod links;
mod manual;
mod names;
pub(crate) mod operations;
mod parity;
mod responses;
mod rows_read;
pub(crate) mod scene;
mod schema;
mod security_claims;
mod sensitive;
pub(crate) mod shards;
pub(crate) mod stage;
mod suite;
mod turns;
mod vocabulary;
mod write_back;

use std::path::{Path, PathBuf};

/// Compares a text with the golden file, or renews the file.
#[track_caller]
fn golden(file: &Path, text: &str) {
    if std::env::var_os("REWRITE_GOLDENS").is_some() {
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(file, text).unwrap();
        return;
    }
    let kept = std::fs::read_to_string(file).unwrap_or_default();
    if kept == text {
        return;
    }
    let at = kept.lines().zip(text.lines()).take_while(|(kept, now)| kept == now).count();
    let line = |text: &str| text.lines().nth(at).unwrap_or("(nothing)").to_owned();
    panic!(
        "{} differs from line {} on:\n  kept {}\n  now  {}\nREWRITE_GOLDENS=1 writes it anew",
        file.display(),
        at + 1,
        line(&kept),
        line(text)
    );
}

fn goldens() -> PathBuf {
    test_support::workspace().join("tests/goldens")
}

/// The output of a cargo command, whose arguments are separated by spaces.
fn cargo(arguments: &str) -> String {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = std::process::Command::new(cargo);
    let ran = command
        .args(arguments.split(' '))
        .arg("--offline")
        .current_dir(test_support::workspace())
        .output()
        .unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    String::from_utf8(ran.stdout).unwrap()
}
