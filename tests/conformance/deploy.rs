//! The files in `nodes/deploy` agree with the program and with one another.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use regex::Regex;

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
fn each_alert_is_raised_by_its_condition_only() {
    let folder = test_support::workspace().join("nodes/deploy/prometheus");
    let Some(promtool) = prerequisites::program("promtool") else { return };
    let tested = Command::new(promtool)
        .args(["test", "rules", "alerts_test.yml"])
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(tested.status.success(), "{}", String::from_utf8_lossy(&[tested.stdout, tested.stderr].concat()));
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
