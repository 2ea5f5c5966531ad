//! The invariants find rows that are missing.

use crate::common::*;
use store::{Batch, State};

/// The first bytes of the keys of trees.
const CALENDAR: u8 = 34;
const RESERVATIONS: u8 = 35;
const BY_OWNER: u8 = 36;

#[test]
fn a_lost_tree_is_a_violation() {
    for (tree, expected) in [
        (CALENDAR, "reservations take 2 rooms more than the calendar has"),
        (RESERVATIONS, "reservations take -2 rooms more than the calendar has"),
        (BY_OWNER, "is missing in an index"),
    ] {
        let bench = open();
        for name in ["ada", "bob"] {
            confirmed(&bench, &user(name), nights("2026-12-24", 2));
        }
        assert_eq!(bench.violations(), [] as [String; 0]);

        let lost = bench.rows().into_iter().filter(|(key, _)| key[0] == tree).map(|(key, _)| (key, None));
        bench.memory().commit(Batch { rows: lost.collect() }).unwrap();

        let mut violations = bench.violations();
        violations.retain(|violation| !violation.contains(" rows instead of "));
        let is_of_books =
            |found: &String| found.contains(": the journal ") || found.contains(": the figures of ");
        assert_eq!(violations.iter().any(is_of_books), tree == RESERVATIONS, "{violations:?}");
        violations.retain(|found| !is_of_books(found));
        assert_eq!(violations.len(), 2, "{violations:?}");
        assert!(violations.iter().all(|violation| violation.ends_with(expected)), "{violations:?}");
    }
}
