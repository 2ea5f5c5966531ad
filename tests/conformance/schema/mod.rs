//! Guards the types that are stored or sent: a build must read everything that a release has written.
//!
//! The schema is derived from the source, because many of these types are private. `tests/goldens/schema.json` is that of this
//! build, and a release copies it to `tests/released/VERSION/`.

mod compare;
mod marks;
mod model;
mod roots;
mod source;
mod tests;
mod types;

use std::cell::LazyCell;
use std::path::{Path, PathBuf};

use self::compare::{breaking_changes, stale_numbers};
use self::model::Schema;
use self::roots::Formats;
use self::source::Source;
use crate::conformance::{golden, goldens};

#[test]
fn the_golden_has_every_type_that_is_stored_or_sent() {
    golden(&goldens().join("schema.json"), &derived(&test_support::workspace()).text());
}

/// Every release counts, since a store can skip releases. `SCHEMA_RELEASED` names one more file to compare with.
/// `SCHEMA_SOURCE` names a workspace to check in place of this one; it need not be built.
#[test]
fn changes_since_a_release_append_or_have_a_migration() {
    let workspace = std::env::var_os("SCHEMA_SOURCE").map_or_else(test_support::workspace, PathBuf::from);
    let schema = LazyCell::new(|| derived(&workspace));
    let folders = std::fs::read_dir(test_support::workspace().join("tests/released")).unwrap();
    let releases = folders.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir());
    let files = releases.map(|release| release.join("schema.json"));
    for file in files.chain(std::env::var_os("SCHEMA_RELEASED").map(PathBuf::from)) {
        let released = Schema::parse(&read(&file));
        let mut found = breaking_changes(&released, &schema, &formats(&workspace));
        found.extend(stale_numbers(&released, &schema));
        assert!(
            found.is_empty(),
            "this build cannot follow {} (see docs/internals/extending.md):\n{}",
            file.display(),
            found.join("\n")
        );
    }
}

fn derived(workspace: &Path) -> Schema {
    roots::schema(&Source::of(workspace), &formats(workspace))
        .unwrap_or_else(|errors| panic!("in tests/conformance/schema/formats.toml:\n{}", errors.join("\n")))
}

fn formats(workspace: &Path) -> Formats {
    toml::from_str(&read(&workspace.join("tests/conformance/schema/formats.toml"))).unwrap()
}

fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}
