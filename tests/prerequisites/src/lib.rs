//! The tools and permissions that tests need beyond Rust and a C compiler.
//!
//! A test that uses any is in a module named `with_tools`, or in `browser`. `tests/run` leaves these modules out, and `tests/run all`
//! installs the tools and runs them.
//!
//! Invariants:
//! - a missing prerequisite fails the test;
//! - a test outside these modules that asks for one fails in `tests/run`, also on a machine that has it.
//!
//! Deliberately absent: skipping, and installation (see `install`, beside this crate's manifest). Shell scripts use `require.sh`.

use std::path::{Path, PathBuf};

/// How to get anything that `tests/prerequisites/install` installs.
const INSTALL: &str = "run tests/prerequisites/install";

/// The root directory of the workspace.
pub fn workspace() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.ancestors().nth(2).unwrap_or(here).to_owned()
}

/// Returns the prerequisite `name`.
///
/// # Panics
/// With the `remedy`, when it was not `found`. Also when `tests/run` has selected the test as one that needs nothing.
#[track_caller]
pub fn require<T>(name: &str, remedy: &str, found: Option<T>) -> T {
    check(name, remedy, found, std::env::var_os("NO_PREREQUISITES").is_none())
}

#[track_caller]
fn check<T>(name: &str, remedy: &str, found: Option<T>, is_allowed: bool) -> T {
    assert!(is_allowed, "this test needs {name}: move it into a module named `with_tools`");
    let Some(found) = found else { panic!("missing: {name} ({remedy})") };
    found
}

/// Requires a program, from `target/tools/bin` or `PATH`.
#[track_caller]
pub fn program(name: &str) -> PathBuf {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let places = [workspace().join("target/tools/bin")].into_iter().chain(std::env::split_paths(&path));
    require(name, INSTALL, places.map(|place| place.join(name)).find(|file| file.is_file()))
}

/// Requires the packages of `requirements.txt`, and returns the program `name` of their environment, such as `python`.
#[track_caller]
pub fn python_program(name: &str) -> PathBuf {
    installed("python", "the Python packages of the tests").join("bin").join(name)
}

/// Requires Node.js and the packages of `package.json`. Returns the program and the directory that contains `node_modules`.
#[track_caller]
pub fn node() -> (PathBuf, PathBuf) {
    (program("node"), installed("node", "the npm packages of the tests"))
}

/// Requires a library of libfaketime, such as `libfaketimeMT.so.1`, and returns its path for `LD_PRELOAD`.
#[track_caller]
pub fn faketime(library: &str) -> String {
    let path = format!("/usr/lib/{}-linux-gnu/faketime/{library}", std::env::consts::ARCH);
    require("libfaketime", INSTALL, Path::new(&path).is_file().then_some(path))
}

#[track_caller]
fn installed(folder: &str, name: &str) -> PathBuf {
    let folder = workspace().join("target/tools").join(folder);
    require(name, INSTALL, folder.join("installed").is_file().then_some(folder))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "missing: a tool (install it)")]
    fn a_missing_prerequisite_fails_the_test() {
        check::<()>("a tool", "install it", None, true);
    }

    #[test]
    #[should_panic(expected = "this test needs a tool: move it")]
    fn a_test_in_the_wrong_module_fails_although_the_tool_is_there() {
        check("a tool", "install it", Some(()), false);
    }
}
