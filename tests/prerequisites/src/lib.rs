//! The tools and permissions that tests need. [`require`] is the only way for a test to skip anything.
//!
//! Invariants:
//! - in continuous integration (`CI` is set), a missing prerequisite fails the test;
//! - elsewhere it is appended to `target/skipped.tsv`, which `tests/run` prints at its end.
//!
//! Deliberately absent: installation (see `install`, beside this crate's manifest). Shell scripts use `require.sh`.

use std::io::Write;
use std::path::{Path, PathBuf};

/// How to get anything that `tests/prerequisites/install` installs.
pub const INSTALL: &str = "run tests/prerequisites/install, which names the Debian packages that need root";

/// The root directory of the workspace.
pub fn workspace() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.ancestors().nth(2).unwrap_or(here).to_owned()
}

/// Returns the prerequisite `name` if it was `found`. Otherwise records that the current test skips it, with the `remedy`.
///
/// # Panics
/// When it is missing in continuous integration.
#[track_caller]
pub fn require<T>(name: &str, remedy: &str, found: Option<T>) -> Option<T> {
    if found.is_none() {
        let in_ci = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
        report_missing(name, remedy, in_ci, &workspace().join("target/skipped.tsv"));
    }
    found
}

#[track_caller]
fn report_missing(name: &str, remedy: &str, in_ci: bool, list: &Path) {
    assert!(!in_ci, "missing: {name} ({remedy})");
    let thread = std::thread::current();
    let (test, part) = (thread.name().unwrap_or("a test"), std::env::var("TEST_PART").unwrap_or_default());
    let line = format!("{name}\t{}\t{test}\t{part}\n", remedy.replace('\n', " "));
    eprint!("skipped: {line}");
    // One write in append mode, so that the lines of parallel tests do not mix.
    std::fs::create_dir_all(list.parent().expect("the list is in a directory"))
        .and_then(|()| std::fs::File::options().create(true).append(true).open(list))
        .and_then(|mut file| file.write_all(line.as_bytes()))
        .unwrap_or_else(|error| panic!("cannot write {}: {error}", list.display()));
}

/// Requires a program, from `target/tools/bin` or `PATH`.
#[track_caller]
pub fn program(name: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let places = [workspace().join("target/tools/bin")].into_iter().chain(std::env::split_paths(&path));
    require(name, INSTALL, places.map(|place| place.join(name)).find(|file| file.is_file()))
}

/// Requires the packages of `requirements.txt`, and returns the program `name` of their environment, such as `python`.
#[track_caller]
pub fn python_program(name: &str) -> Option<PathBuf> {
    let environment = installed("python", "the Python packages of the tests")?;
    Some(environment.join("bin").join(name))
}

/// Requires Node.js and the packages of `package.json`. Returns the program and the directory that contains `node_modules`.
#[track_caller]
pub fn node() -> Option<(PathBuf, PathBuf)> {
    Some((program("node")?, installed("node", "the npm packages of the tests")?))
}

/// Requires a library of libfaketime, such as `libfaketimeMT.so.1`, and returns its path for `LD_PRELOAD`.
#[track_caller]
pub fn faketime(library: &str) -> Option<String> {
    let path = format!("/usr/lib/{}-linux-gnu/faketime/{library}", std::env::consts::ARCH);
    require("libfaketime", INSTALL, Path::new(&path).is_file().then_some(path))
}

#[track_caller]
fn installed(folder: &str, name: &str) -> Option<PathBuf> {
    let folder = workspace().join("target/tools").join(folder);
    require(name, INSTALL, folder.join("installed").is_file().then_some(folder))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "missing: a tool (install it)")]
    fn a_missing_prerequisite_fails_the_test_in_ci() {
        report_missing("a tool", "install it", true, Path::new("unused"));
    }

    #[test]
    fn elsewhere_it_is_listed_with_its_remedy_and_the_test() {
        let list = std::env::temp_dir().join(format!("skipped-{}.tsv", std::process::id()));
        report_missing("a tool", "install it", false, &list);
        let listed = std::fs::read_to_string(&list).unwrap();
        std::fs::remove_file(&list).unwrap();
        let part = std::env::var("TEST_PART").unwrap_or_default();
        assert_eq!(
            listed,
            format!(
                "a tool\tinstall it\ttests::elsewhere_it_is_listed_with_its_remedy_and_the_test\t{part}\n"
            )
        );
    }
}
