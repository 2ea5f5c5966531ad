//! Runs a seed of each kind. `tests/run all-seeds` runs thousands, and `tests/run planted-defects` shows that they find defects in the product.

use std::ops::Range;
use std::process::Command;

use simulation::{StoreTally, Tally};

/// Runs the binary. Returns whether it succeeded, and its output.
pub fn simulate(arguments: &str) -> (bool, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_simulation")).args(arguments.split(' ')).output().unwrap();
    (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

/// Runs some seeds, and checks that they do enough for their number.
fn every_invariant_holds(seeds: Range<usize>) {
    let (_, output) = simulate(&format!("--first {} --seeds {} --steps 200", seeds.start, seeds.end));
    let sum: Tally = serde_json::from_str(&output).unwrap_or_else(|_| panic!("{output}"));
    let is_more = |count: usize, in_thirty: usize| count * 30 > in_thirty * seeds.len();
    assert!(
        is_more(sum.held, 100)
            && is_more(sum.charged, 20)
            && is_more(sum.refunds, 2)
            && is_more(sum.portal_bookings, 30)
            && is_more(sum.mails, 100),
        "the runs do too little: {sum:?}"
    );
    let StoreTally { flushes, snapshots, vacuums, interrupted } = sum.real_store;
    assert!(
        ![flushes, snapshots, vacuums, interrupted].contains(&0),
        "the real store does too little: {sum:?}"
    );
}

/// Seed 3 has the real store, 4 is an ordinary one like those before it, and each of the others ends in a disaster of its own.
#[test]
fn every_invariant_holds_in_a_seed_of_each_kind() {
    every_invariant_holds(3..10);
}

#[test]
fn every_invariant_holds_in_thirty_seeds() {
    every_invariant_holds(0..30);
}

#[test]
fn a_seed_gives_the_same_trace_byte_for_byte() {
    let [one, again, untraced, other] = ["1 --trace", "1 --trace", "1", "2"]
        .map(|options| simulate(&format!("--steps 100 --seed {options}")).1);
    assert!(one.contains("faults: [") && one.lines().count() > 300, "{one}");
    assert_eq!(one.lines().zip(again.lines()).find(|(one, again)| one != again), None);
    assert_eq!(one.lines().last(), untraced.lines().last(), "tracing changes the run");
    assert_ne!(untraced, other);
}

#[test]
fn a_seed_gives_the_same_trace_with_the_real_store() {
    let [(passed, one), (_, again)] = [(); 2].map(|()| simulate("--seed 3 --trace"));
    assert!(passed && one.contains("is interrupted"), "{one}");
    assert_eq!(one.lines().zip(again.lines()).find(|(one, again)| one != again), None);
}

#[test]
fn what_is_broken_on_purpose_is_found() {
    for (sabotage, symptoms) in [
        ("disks-lie", ["does not start", "acknowledged rows", "written atomically"].as_slice()),
        ("mails-vanish", &["went out under 0 names"]),
        ("nothing-is-reconciled", &["pay_"]),
        ("no-witness-is-asked", &["is sold again", "is issued twice", "is charged twice"]),
        ("wrong-clock-is-confirmed", &["is charged early", "on a doubtful clock"]),
    ] {
        let is_found = |seed| {
            let (passed, output) = simulate(&format!("--seed {seed} --sabotage {sabotage}"));
            !passed && symptoms.iter().any(|symptom| output.contains(symptom))
        };
        assert!((0..50).any(is_found), "{sabotage} is not found");
    }
}
