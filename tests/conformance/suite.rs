//! The suite stays cheap to build, and contains every test file.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

use crate::conformance::cargo;
use crate::conformance::turns::sources;

/// Each test binary is linked on its own, and a file that `main.rs` does not declare is never run.
#[test]
fn each_crate_has_one_test_binary_with_all_its_test_files() {
    let metadata: Value = serde_json::from_str(&cargo("metadata --no-deps --format-version 1")).unwrap();
    for package in metadata["packages"].as_array().unwrap() {
        let folder = Path::new(package["manifest_path"].as_str().unwrap()).with_file_name("tests");
        let targets =
            package["targets"].as_array().unwrap().iter().filter(|target| target["kind"][0] == "test");
        let roots: Vec<&Path> =
            targets.map(|target| Path::new(target["src_path"].as_str().unwrap())).collect();
        if folder.is_dir() && !modules(&folder).is_empty() {
            let main = folder.join("main.rs");
            assert_eq!(roots, [&main], "the test binaries of {}", package["name"]);
            assert_declared(&main, &folder);
        }
    }
}

/// Unit tests and doc tests each compile a library again, so a library without any turns them off. A test that is added to it later
/// would never run.
#[test]
fn a_library_builds_its_tests_if_it_has_any() {
    let metadata: Value = serde_json::from_str(&cargo("metadata --no-deps --format-version 1")).unwrap();
    let targets = metadata["packages"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|package| package["targets"].as_array().unwrap());
    for library in targets.filter(|target| target["kind"][0] == "lib" || target["kind"][0] == "proc-macro") {
        let folder = Path::new(library["src_path"].as_str().unwrap()).parent().unwrap();
        let code: String =
            sources(folder).iter().map(|file| std::fs::read_to_string(file).unwrap()).collect();
        let has_tests = code.contains("#[test]") || code.contains("#[tokio::test");
        assert_eq!(library["test"], has_tests, "`test` in the section [lib] of {}", library["name"]);
        // Every second fence closes a block.
        let fences = code.lines().filter_map(|line| line.trim_start().get(3..)?.strip_prefix(" ```"));
        let has_doc_tests = fences.step_by(2).any(|language| !["text", "ignore"].contains(&language));
        assert_eq!(
            library["doctest"], has_doc_tests,
            "`doctest` in the section [lib] of {}",
            library["name"]
        );
    }
}

/// The names of the Rust files and module folders in a folder.
fn modules(folder: &Path) -> BTreeSet<String> {
    let paths = std::fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path());
    let modules =
        paths.filter(|path| path.extension().is_some_and(|end| end == "rs") || path.join("mod.rs").is_file());
    modules.map(|path| path.file_stem().unwrap().to_string_lossy().into_owned()).collect()
}

fn assert_declared(parent: &Path, folder: &Path) {
    let text = std::fs::read_to_string(parent).unwrap();
    for name in modules(folder).iter().filter(|name| !["main", "mod"].contains(&name.as_str())) {
        assert!(text.contains(&format!("mod {name};")), "{} does not declare `{name}`", parent.display());
        let (below, file) = (folder.join(name), folder.join(format!("{name}.rs")));
        assert_declared(&if file.is_file() { file } else { below.join("mod.rs") }, &below);
    }
}

/// Otherwise `cargo run` and the tests would each compile most libraries.
#[test]
fn the_program_and_the_tests_use_the_same_features() {
    let features = |selection: &str| -> BTreeSet<String> {
        let tree = cargo(&format!("tree --prefix none --format {{p}}:{{f}} {selection}"));
        tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
    };
    let program = features("--edges normal,no-proc-macro");
    let tests = features("--edges normal,dev,no-proc-macro --workspace");
    assert!(program.len() > 100, "{program:?}");
    let different: Vec<_> = program.difference(&tests).collect();
    assert!(
        different.is_empty(),
        "tests enable more features of these; enable them for the program too: {different:#?}"
    );
}
