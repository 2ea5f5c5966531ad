//! After a restore with other numbers of shards, nothing is lost, applied twice or forgotten.
//!
//! `SIMULATION_SEED=7` runs one seed, with `SIMULATION_TRACE=5000` lines of its trace.

use simulation::run_with_restore;

/// Unless `SIMULATION_SEEDS` says otherwise: a third of them, because a run restores every group in its middle.
const SEEDS: u64 = 5;
const STEPS: usize = 700;

fn number(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().unwrap_or_else(|_| panic!("{name} is a number")))
}

#[test]
fn everything_goes_on_after_a_restore_with_other_shards() {
    let seeds = number("SIMULATION_SEED")
        .map_or(0..number("SIMULATION_SEEDS").map_or(SEEDS, |seeds| seeds.div_ceil(3)), |seed| {
            seed..seed + 1
        });
    let lines = number("SIMULATION_TRACE").unwrap_or(150) as usize;
    let (mut held, mut refunds) = (0, 0);
    for seed in seeds {
        match run_with_restore(seed, STEPS, 0) {
            Ok(tally) => (held, refunds) = (held + tally.held, refunds + tally.refunds),
            Err(failed) => panic!("{}", run_with_restore(seed, STEPS, lines).err().unwrap_or(failed)),
        }
    }
    assert!(held > 0 && refunds > 0, "nothing happened: {held} reservations, {refunds} refunds");
}
