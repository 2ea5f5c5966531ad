//! The OpenAPI documents and the problem types.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

use crate::conformance::{golden, goldens};

const SERVICES: [&str; 9] =
    ["auth", "channels", "cluster", "events", "payments", "pdf", "reservations", "search", "users"];

/// The files that `auberge openapi --write` writes: name and content.
pub fn documents() -> Vec<(String, String)> {
    let directory = tempfile::tempdir().unwrap();
    let ran = Command::new(env!("CARGO_BIN_EXE_auberge"))
        .args(["openapi", "--write"])
        .arg(directory.path())
        .output()
        .unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    let mut found: Vec<_> = std::fs::read_dir(directory.path())
        .unwrap()
        .map(|entry| entry.unwrap())
        .map(|entry| {
            let text = std::fs::read_to_string(entry.path()).unwrap();
            (entry.file_name().to_string_lossy().into_owned(), text)
        })
        .collect();
    found.sort();
    found
}

#[test]
fn committed_documents_are_those_that_the_binary_writes() {
    let written = documents();
    let names: Vec<&str> = written.iter().map(|(name, _)| name.as_str()).collect();
    let mut expected: Vec<String> = SERVICES.iter().map(|name| format!("{name}.json")).collect();
    expected.push("auberge.json".to_owned());
    expected.sort();
    assert_eq!(names, expected);
    for (name, text) in &written {
        golden(&test_support::workspace().join("openapi").join(name), text);
    }
}

#[test]
fn generators_can_read_every_document() {
    for (name, text) in documents() {
        let document: Value = serde_json::from_str(&text).unwrap();
        assert_eq!(edge::lint_document(&document), Vec::<String>::new(), "{name}");
    }
}

/// Adds the parts of a schema that lack a bound.
fn find_unbounded(at: &str, schema: &Value, found: &mut Vec<String>) {
    let is_date = schema["format"] == "date" || schema["format"] == "date-time";
    let bounds: &[&str] = match schema["type"].as_str() {
        Some("string") if !is_date && schema["enum"].is_null() => &["maxLength"],
        Some("integer") => &["minimum", "maximum"],
        Some("array") => &["maxItems"],
        _ => &[],
    };
    let missing = bounds.iter().filter(|bound| schema[**bound].is_null());
    found.extend(missing.map(|bound| format!("{at} has no {bound}")));
    for part in ["items", "additionalProperties"].into_iter().filter_map(|keyword| schema.get(keyword)) {
        find_unbounded(&format!("{at}[]"), part, found);
    }
    for (name, member) in schema["properties"].as_object().into_iter().flatten() {
        find_unbounded(&format!("{at}.{name}"), member, found);
    }
}

/// OWASP's rules, which `tests/run all-linters` checks too, but only weekly.
#[test]
fn every_string_integer_and_list_has_bounds() {
    let (_, text) = documents().into_iter().find(|(name, _)| name == "auberge.json").unwrap();
    let document: Value = serde_json::from_str(&text).unwrap();
    let mut found = Vec::new();
    for (name, schema) in document["components"]["schemas"].as_object().unwrap() {
        find_unbounded(name, schema, &mut found);
    }
    let paths = document["paths"].as_object().unwrap().values();
    for operation in paths.flat_map(|methods| methods.as_object().unwrap().values()) {
        let id = operation["operationId"].as_str().unwrap();
        for parameter in operation["parameters"].as_array().into_iter().flatten() {
            let at = format!("{id}.{}", parameter["name"].as_str().unwrap());
            find_unbounded(&at, &parameter["schema"], &mut found);
        }
        find_unbounded(id, &operation["requestBody"]["content"]["application/json"]["schema"], &mut found);
    }
    assert!(
        found.is_empty(),
        "add a validator if clients send the member, and else an entry in openapi/dictionary.toml:\n{}",
        found.join("\n")
    );
}

#[test]
fn operations_have_names_of_their_own_and_say_what_they_do() {
    let (_, text) = documents().into_iter().find(|(name, _)| name == "auberge.json").unwrap();
    let document: Value = serde_json::from_str(&text).unwrap();
    let mut names = BTreeSet::new();
    for (path, operations) in document["paths"].as_object().unwrap() {
        for (method, operation) in operations.as_object().unwrap() {
            let name = operation["operationId"].as_str().unwrap_or_default().to_owned();
            assert!(!name.is_empty(), "{method} {path} has no operationId");
            assert!(
                operation["summary"].as_str().is_some_and(|words| !words.is_empty()),
                "{name} has no summary"
            );
            assert!(operation["description"].is_string(), "{name} has no description below its summary");
            assert!(names.insert(name.clone()), "{name} is there twice");
        }
    }
}

#[test]
fn problem_types_are_those_that_clients_know() {
    let mut kinds: Vec<&edge::ProblemType> = Vec::new();
    for some in [
        edge::problem_types::ALL,
        contracts::users::problems::ALL,
        contracts::search::problems::ALL,
        contracts::reservations::problems::ALL,
        contracts::payments::problems::ALL,
        events::rest::ALL,
        pdf::PROBLEMS,
    ] {
        kinds.extend(some);
    }
    // Two services may share a problem type, but a name never has two meanings.
    kinds.sort();
    kinds.dedup();
    let names: BTreeSet<&str> = kinds.iter().map(|kind| kind.slug).collect();
    assert_eq!(names.len(), kinds.len(), "two types have one name");
    golden(&goldens().join("problems.txt"), &edge::problem_table(&kinds));
}

#[tokio::test]
async fn the_server_serves_the_documents_that_the_binary_writes() {
    let server = test_support::TestServer::plan().hotels(vec![]).open().await;
    let written = documents();
    for service in SERVICES {
        let served = server.anyone().get(&format!("/openapi/{service}.json")).await.expect(200).json();
        let (_, printed) = written.iter().find(|(name, _)| *name == format!("{service}.json")).unwrap();
        let printed: Value = serde_json::from_str(printed).unwrap();
        assert_eq!(served["paths"], printed["paths"], "{service}");
    }
    for page in ["/openapi.json", "/docs", "/healthz", "/readyz", "/metrics"] {
        assert_eq!(server.anyone().get(page).await.status, 200, "{page}");
    }
}
