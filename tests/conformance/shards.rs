//! A restore with other numbers of shards knows to which shard the rows of each tree belong.

use std::collections::BTreeSet;

use group::{Distribution, Service};
use regex::Regex;

/// A tree that its service does not name is found here, not during a restore.
#[test]
fn every_tree_of_a_service_with_several_shards_has_a_place() {
    let declared = Regex::new(r#"Tree::new\(\s*(\d+),\s*"([^"]+)""#).unwrap();
    let services: [(&str, Option<Distribution>); 3] = [
        ("payments", payments::Payments::distribution()),
        ("reservations", reservations::Reservations::distribution()),
        ("ui", ui::Ui::distribution()),
    ];
    for (service, distribution) in services {
        let placed: BTreeSet<u8> = distribution.expect("it can have several shards").prefixes().collect();
        let mut trees = 0;
        for file in sources(&test_support::workspace().join("actors").join(service).join("src")) {
            let text = std::fs::read_to_string(&file).unwrap();
            for tree in declared.captures_iter(&text) {
                trees += 1;
                assert!(
                    placed.contains(&tree[1].parse().unwrap()),
                    "`{}` in {}: `distribution` of {service} has no line for it (see docs/internals/extending.md, \"Add a service\")",
                    &tree[2],
                    file.display()
                );
            }
        }
        assert_eq!(trees, placed.len(), "{service}: `distribution` names a tree that is not declared");
    }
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
