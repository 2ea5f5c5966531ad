//! The allowed dependencies between crates.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::conformance::{cargo, golden, goldens};

const SERVICES: [&str; 9] =
    ["auth", "channels", "events", "payments", "pdf", "reservations", "search", "ui", "users"];

/// Third-party crates that only one crate of the workspace may use.
const HOMES: [(&str, &str); 17] = [
    ("openraft", "consensus"),
    ("sled", "store"),
    ("pasetors", "token"),
    ("aws-lc-rs", "token"),
    ("totp-rs", "token"),
    ("lettre", "mail"),
    ("minijinja", "render"),
    ("pdf-canvas", "pdf"),
    ("rustybuzz", "pdf"),
    ("argon2", "users"),
    ("orion", "server"),
    ("fst", "gazetteer"),
    ("calamine", "spreadsheets"),
    ("rmcp", "mcp"),
    ("fluent-bundle", "language"),
    ("icu_datetime", "language"),
    ("icu_experimental", "language"),
];

struct Crate {
    name: String,
    /// The folder of its manifest, relative to the workspace.
    folder: String,
    /// Its dependencies, without those of its tests.
    uses: BTreeSet<String>,
    /// Its dev-dependencies.
    tests: BTreeSet<String>,
    /// Not if its library has turned them off.
    has_doc_tests: bool,
}

fn crates() -> Vec<Crate> {
    let root = test_support::workspace();
    let found: Value = serde_json::from_str(&cargo("metadata --no-deps --format-version 1")).unwrap();
    let mut crates: Vec<Crate> =
        found["packages"].as_array().unwrap().iter().map(|one| read(one, &root)).collect();
    crates.sort_by(|one, other| one.name.cmp(&other.name));
    crates
}

fn read(package: &Value, root: &std::path::Path) -> Crate {
    let name = package["name"].as_str().unwrap().to_owned();
    let (mut uses, mut tests) = (BTreeSet::new(), BTreeSet::new());
    for dependency in package["dependencies"].as_array().unwrap() {
        let other = dependency["name"].as_str().unwrap().to_owned();
        if dependency["kind"] == "dev" {
            tests.insert(other)
        } else {
            uses.insert(other)
        };
    }
    let manifest = std::path::Path::new(package["manifest_path"].as_str().unwrap());
    let folder = manifest.parent().unwrap().strip_prefix(root).unwrap().to_string_lossy().into_owned();
    let is_off = |target: &Value| target["kind"][0] == "lib" && target["doctest"] == false;
    let has_doc_tests = !package["targets"].as_array().unwrap().iter().any(is_off);
    Crate { name, folder, uses, tests, has_doc_tests }
}

#[test]
fn edges_are_those_that_are_known() {
    let crates = crates();
    let ours: BTreeSet<&str> = crates.iter().map(|one| one.name.as_str()).collect();
    let mut text = String::new();
    for one in crates.iter().filter(|one| !one.folder.starts_with("tests")) {
        let own: Vec<&str> =
            one.uses.iter().map(String::as_str).filter(|other| ours.contains(other)).collect();
        text.push_str(&format!("{}: {}\n", one.name, own.join(" ")));
    }
    golden(&goldens().join("dependencies.txt"), &text);
}

#[test]
fn no_service_knows_another() {
    for one in crates().iter().filter(|one| SERVICES.contains(&one.name.as_str())) {
        for other in SERVICES {
            assert!(
                !one.uses.contains(other),
                "{} depends on {other}: only on its contract it may",
                one.name
            );
        }
    }
}

#[test]
fn the_client_of_commands_does_not_depend_on_the_server() {
    let client = crates().into_iter().find(|one| one.name == "admin-client").unwrap();
    assert!(!client.uses.contains("server"));
}

#[test]
fn the_product_has_no_test_helpers() {
    let (mut files, helpers) = (Vec::new(), regex::Regex::new(r"testing(::| as |,|\})|::testing").unwrap());
    for folder in ["actors", "nodes", "openapi", "src"] {
        sources(&test_support::workspace().join(folder), &mut files);
    }
    for file in files {
        let path = file.strip_prefix(test_support::workspace()).unwrap().with_extension("");
        if path.iter().any(|name| name == "tests" || name == "testing") {
            continue;
        }
        let text = std::fs::read_to_string(&file).unwrap();
        let product = text
            .split(
                "#[cfg(test)]
mod tests {",
            )
            .next()
            .unwrap();
        let mut code = product.lines().filter(|line| !line.trim_start().starts_with("//"));
        assert_eq!(code.find(|line| helpers.is_match(line)), None, "{} uses a test bench", file.display());
    }
}

#[test]
fn nodes_know_no_hotel() {
    let crates = crates();
    let folder: BTreeMap<&str, &str> =
        crates.iter().map(|one| (one.name.as_str(), one.folder.as_str())).collect();
    let level = |folder: &str| match folder.split('/').next() {
        Some("nodes") => 0,
        Some("actors") => 1,
        Some("openapi") => 2,
        Some("src") => 3,
        Some("") | None => 4,
        Some(_) => 5,
    };
    for one in &crates {
        for other in &one.uses {
            let Some(theirs) = folder.get(other.as_str()) else { continue };
            assert!(
                level(theirs) <= level(&one.folder),
                "{} ({}) depends on {other} ({theirs})",
                one.name,
                one.folder
            );
        }
    }
}

#[test]
fn foreign_crates_have_one_home_each() {
    for one in crates() {
        for (foreign, home) in HOMES {
            let used = one.uses.contains(foreign) || one.tests.contains(foreign);
            assert!(!used || one.name == home, "{} uses {foreign}, whose home is {home}", one.name);
        }
        let apis = [
            "edge",
            "server",
            "cluster-api",
            "mcp",
            "api-docs",
            "api-types",
            "reservations-api",
            "sandbox-bank",
            "visitor",
            "gallery",
            "beds24-stand-in",
        ];
        if one.uses.contains("poem") && !apis.contains(&one.name.as_str()) {
            assert!(SERVICES.contains(&one.name.as_str()), "{} has no api, and uses poem", one.name);
        }
    }
}

fn sources(directory: &std::path::Path, found: &mut Vec<std::path::PathBuf>) {
    for entry in std::fs::read_dir(directory).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() {
            sources(&path, found);
        } else if path.extension().is_some_and(|end| end == "rs") {
            found.push(path);
        }
    }
}

/// Looking for examples takes seconds for each crate, so the larger ones without any turn that off.
#[test]
fn no_example_in_the_documentation_is_left_untested() {
    for one in crates().iter().filter(|one| !one.has_doc_tests) {
        let mut found = Vec::new();
        sources(&test_support::workspace().join(&one.folder), &mut found);
        for file in found {
            let text = std::fs::read_to_string(&file).unwrap();
            let fences = text.lines().filter_map(|line| {
                ["/// ```", "//! ```"].iter().find_map(|fence| line.trim_start().strip_prefix(fence))
            });
            let is_tested = fences.step_by(2).any(|language| !["text", "ignore"].contains(&language));
            assert!(!is_tested, "{} has an example: remove `doctest = false` from its crate", file.display());
        }
    }
}

#[test]
fn no_service_keeps_anything_in_no_order() {
    for one in crates().iter().filter(|one| SERVICES.contains(&one.name.as_str())) {
        let mut found = Vec::new();
        sources(&test_support::workspace().join(&one.folder).join("src"), &mut found);
        assert!(!found.is_empty(), "{} has no sources", one.name);
        for file in found {
            let text = std::fs::read_to_string(&file).unwrap();
            for word in ["HashMap", "HashSet"] {
                assert!(!text.contains(word), "{}: {word} has another order on each replica", file.display());
            }
        }
    }
}
