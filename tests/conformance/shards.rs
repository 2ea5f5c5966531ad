//! The kernel knows each tree and index of a service, and the shard of each row.

use std::collections::BTreeSet;

use group::{Catalog, Declaration, Service};
use regex::Regex;

/// A tree or an index in the sources of a service.
pub struct Constructed {
    pub prefix: u8,
    pub name: String,
    pub is_tree: bool,
}

/// The folder of each service, with the prefixes of its [`Service::TREES`].
pub fn declared() -> Vec<(&'static str, BTreeSet<u8>)> {
    let services = vec![
        ("actors/auth", prefixes::<auth::Auth>()),
        ("actors/channels", prefixes::<channels::Channels>()),
        ("actors/events", prefixes::<events::Events>()),
        ("actors/payments", prefixes::<payments::Payments>()),
        ("actors/pdf", prefixes::<pdf::Pdf>()),
        ("actors/reservations", prefixes::<reservations::Reservations>()),
        ("actors/search", prefixes::<search::Search>()),
        ("actors/ui", prefixes::<ui::Ui>()),
        ("actors/users", prefixes::<users::Users>()),
        ("nodes/control-plane/directory", prefixes::<directory::Directory>()),
    ];
    assert_eq!(services.len(), services::NAMES.len() + 1, "a service is missing here");
    services
}

/// The trees and indexes in the sources below a folder.
pub fn constructed(folder: &str) -> Vec<Constructed> {
    let call = Regex::new(r#"(Tree::new|Index::new|Index::counter)\(\s*(\d+),\s*"([^"]+)""#).unwrap();
    let files = sources(&test_support::workspace().join(folder).join("src"));
    let mut found = Vec::new();
    // A migration reads its tree in an old form, which the kernel need not know.
    for file in files.iter().filter(|file| !file.ends_with("migrations.rs")) {
        let text = std::fs::read_to_string(file).unwrap();
        for (_, [constructor, prefix, name]) in call.captures_iter(&text).map(|found| found.extract()) {
            let is_tree = constructor == "Tree::new";
            found.push(Constructed { prefix: prefix.parse().unwrap(), name: name.to_owned(), is_tree });
        }
    }
    found
}

/// An index outside [`Service::TREES`] would stay empty, and the rows of such a tree would stop a restore with another number of shards.
#[test]
fn every_tree_and_index_is_declared_to_the_kernel() {
    for (folder, mut declared) in declared() {
        for Constructed { prefix, name, .. } in constructed(folder) {
            assert!(
                declared.remove(&prefix),
                "`{name}` in {folder} is not in `Service::TREES`, or its prefix is taken (see docs/internals/extending.md)"
            );
        }
        assert!(declared.is_empty(), "{folder}: the declarations of {declared:?} were not found");
    }
}

/// Panics if two declarations have the same prefix, or a tree of a service with several shards does not state its shard.
fn prefixes<S: Service>() -> BTreeSet<u8> {
    Catalog::of::<S>();
    S::distribution();
    S::TREES.iter().copied().flatten().map(Declaration::prefix).collect()
}

fn sources(folder: &std::path::Path) -> Vec<std::path::PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    entries
        .flat_map(|path| match path.is_dir() {
            true => sources(&path),
            false => vec![path],
        })
        .filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
        .collect()
}

#[test]
fn the_hotels_of_the_tests_are_in_the_shards_that_the_tests_disturb() {
    let shard = |reference| domain::HotelId::of_reference(reference).slot().shard(2);
    assert_eq!([test_support::IN_FIRST_SHARD, "attic", "river"].map(shard), [0, 0, 1]);
}
