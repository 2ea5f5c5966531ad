//! The files in `nodes/deploy` agree with the program and with one another.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use regex::Regex;

use crate::conformance::golden;

/// All words that match.
fn words(pattern: &str, text: &str) -> BTreeSet<String> {
    let pattern = Regex::new(pattern).unwrap();
    pattern.captures_iter(text).map(|found| found[1].to_owned()).collect()
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The texts of all Rust files below a folder.
fn sources(folder: &Path, all: &mut String) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            sources(&path, all);
        } else if path.extension().is_some_and(|end| end == "rs") {
            all.push_str(&read(&path));
        }
    }
}

#[test]
fn alerts_and_the_dashboard_use_metrics_that_exist() {
    let root = test_support::workspace();
    let deploy = root.join("nodes/deploy");
    let mut code = String::new();
    for folder in ["nodes", "actors", "src"] {
        sources(&root.join(folder), &mut code);
    }
    let recorded = words(r#""(auberge_[a-z_]+)""#, &code);
    let files = ["prometheus/alerts.yml", "grafana/auberge.json"].map(|file| read(&deploy.join(file)));
    let used = words(r"\b(auberge_[a-z_]+)", &files.concat());
    assert!(used.len() > 30, "{used:?}");
    for name in &used {
        let suffixes = ["", "_bucket", "_sum", "_count"].iter();
        let mut names = suffixes.filter_map(|suffix| name.strip_suffix(suffix));
        assert!(names.any(|name| recorded.contains(name)), "no metric is called {name}");
    }
}

#[test]
fn each_alert_is_tested_and_explained() {
    let deploy = test_support::workspace().join("nodes/deploy");
    let alerts = words(r"- alert: (\w+)", &read(&deploy.join("prometheus/alerts.yml")));
    let runbook = read(&test_support::workspace().join("docs/operations/alerts.md"));
    let explained = words(r"(?m)^### (\w+)$", &runbook);
    let tested = words(r#"alertname="(\w+)""#, &read(&deploy.join("prometheus/alerts_test.yml")));
    assert!(!alerts.is_empty());
    assert_eq!(alerts, explained, "docs/operations/alerts.md has an entry for each alert");
    assert_eq!(alerts, tested, "alerts_test.yml has each alert");
}

/// The standard output of a program that succeeds.
fn output(command: &mut Command) -> String {
    let ran = command.output().unwrap();
    assert!(ran.status.success(), "{command:?}: {}", String::from_utf8_lossy(&ran.stderr));
    String::from_utf8(ran.stdout).unwrap()
}

mod with_tools {
    use super::*;

    #[test]
    fn each_alert_is_raised_by_its_condition_only() {
        let folder = test_support::workspace().join("nodes/deploy/prometheus");
        let promtool = prerequisites::program("promtool");
        let tested = Command::new(promtool)
            .args(["test", "rules", "alerts_test.yml"])
            .current_dir(folder)
            .output()
            .unwrap();
        assert!(
            tested.status.success(),
            "{}",
            String::from_utf8_lossy(&[tested.stdout, tested.stderr].concat())
        );
    }

    #[test]
    fn the_program_prints_the_notices_of_all_its_dependencies() {
        prerequisites::program("python3");
        let folder = test_support::workspace().join("nodes/deploy/notices");
        let file = folder.join("program.txt");
        let built_in = read(&file) + &read(&folder.join("scalar.txt"));
        golden(&file, &output(Command::new(folder.join("generate")).arg("program")));
        let printed = output(Command::new(env!("CARGO_BIN_EXE_auberge")).arg("licenses"));
        assert!(printed == built_in, "`auberge licenses` does not print the two files");
        for part in ["\nopenraft 0.", "\nvue 3.", "htmx", "Noto", "Fraunces", "GeoNames", "Django"] {
            assert!(printed.contains(part), "{part} is missing");
        }
    }

    #[test]
    fn the_sdks_and_the_docs_have_the_projects_address() {
        prerequisites::program("python3");
        output(Command::new(test_support::workspace().join("nodes/deploy/address")).arg("check"));
    }
}
