//! The table of requirements in the documentation of the crate names its tests.

use std::path::{Path, PathBuf};

#[test]
fn every_requirement_has_its_test() {
    let crate_folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut open = vec![crate_folder.join("src"), crate_folder.join("tests")];
    let mut files: Vec<PathBuf> = Vec::new();
    while let Some(folder) = open.pop() {
        for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            if path.is_dir() { open.push(path) } else { files.push(path) }
        }
    }
    let sources: String = files.iter().map(|file| std::fs::read_to_string(file).unwrap()).collect();
    let documentation = std::fs::read_to_string(crate_folder.join("src/lib.rs")).unwrap();
    let rows = documentation.lines().filter(|line| line.starts_with("//! | ") && line.contains('§'));
    let mut checked = 0;
    for row in rows {
        let tests: Vec<&str> = row.trim_end_matches(" |").rsplit(" | ").next().unwrap().split(", ").collect();
        for test in tests {
            let name = test.trim_matches('`');
            assert!(sources.contains(&format!("fn {name}()")), "{name}: {row}");
        }
        checked += 1;
    }
    assert!(checked > 20, "only {checked} rows were found");
}
