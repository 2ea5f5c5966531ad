//! No command stops a group, whatever its values. `SIMULATION_SEEDS` lengthens the test, and `SIMULATION_SEED` runs one seed.

use simulation::{Findings, run_with_extremes};

const SEEDS: u64 = 6;
const STEPS: usize = 200;

fn number(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().unwrap_or_else(|_| panic!("{name} is a number")))
}

#[test]
fn no_command_with_extreme_values_stops_a_group() {
    let count = number("SIMULATION_SEEDS").map_or(SEEDS, |seeds| SEEDS.max(seeds / 20));
    let mut findings = Findings::default();
    for seed in number("SIMULATION_SEED").map_or(0..count, |seed| seed..seed + 1) {
        run_with_extremes(seed, STEPS, &mut findings).unwrap();
    }
    let Findings { sent, failures } = findings;
    println!("sent and accepted: {sent:?}");
    assert!(failures.is_empty(), "{failures:#?}");
    let never: Vec<_> = sent.iter().filter(|(_, (sent, _))| *sent == 0).collect();
    assert!(never.is_empty(), "commands that were never sent: {never:?}");
    let accepted = sent.values().filter(|(_, accepted)| *accepted > 0).count();
    assert!(accepted * 3 > sent.len(), "only {accepted} of {} commands were ever accepted", sent.len());
}
