//! The invariants find rows that are missing.

use crate::common::*;
use store::{Batch, State};

/// The first bytes of the keys of trees.
const CALENDAR: u8 = 34;
const RESERVATIONS: u8 = 35;
const BY_OWNER: u8 = 36;

#[test]
fn a_lost_tree_is_a_violation() {
    for (tree, count, expected) in [
        (CALENDAR, 2, "reservations take 2 rooms more than the calendar has"),
        (RESERVATIONS, 2, "reservations take -2 rooms more than the calendar has"),
        (BY_OWNER, 1, "the index `reservations by owner` has a missing or wrong entry for rsv_"),
    ] {
        let bench = open();
        for name in ["ada", "bob"] {
            confirmed(&bench, &user(name), nights("2026-12-24", 2));
        }
        assert_eq!(bench.violations(), [] as [String; 0]);

        let lost = bench.rows().into_iter().filter(|(key, _)| key[0] == tree).map(|(key, _)| (key, None));
        bench.memory().commit(Batch { rows: lost.collect() }).unwrap();

        let mut violations = bench.violations();
        let is_surplus = |found: &String| found.starts_with("the number of entries in the index ");
        assert_eq!(violations.iter().any(is_surplus), tree == RESERVATIONS, "{violations:?}");
        violations.retain(|found| !is_surplus(found));
        let is_of_books =
            |found: &String| found.contains(": the journal ") || found.contains(": the figures of ");
        assert_eq!(violations.iter().any(is_of_books), tree == RESERVATIONS, "{violations:?}");
        violations.retain(|found| !is_of_books(found));
        assert_eq!(violations.len(), count, "{violations:?}");
        assert!(violations.iter().all(|violation| violation.contains(expected)), "{violations:?}");
    }
}
