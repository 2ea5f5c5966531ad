//! After a recovery from a replica that lagged, every captured payment is a booking, refunded, or listed for staff.
//!
//! `SIMULATION_SEED=7` runs one seed, with `SIMULATION_TRACE=5000` lines of its trace.

use simulation::{Sabotage, run_with_recovery};

/// Unless `SIMULATION_SEEDS` says otherwise.
const SEEDS: u64 = 8;
/// The search for a seed that loses money ends at the first one.
const SEARCHED_SEEDS: u64 = 50;
const STEPS: usize = 400;

fn number(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().unwrap_or_else(|_| panic!("{name} is a number")))
}

#[test]
fn everything_captured_is_a_booking_or_refunded_or_listed_for_staff_after_a_recovery() {
    let seeds = number("SIMULATION_SEED")
        .map_or(0..number("SIMULATION_SEEDS").unwrap_or(SEEDS), |seed| seed..seed + 1);
    let lines = number("SIMULATION_TRACE").unwrap_or(150) as usize;
    for seed in seeds {
        if let Err(failed) = run_with_recovery(seed, STEPS, 0, Sabotage::Nothing) {
            let again = run_with_recovery(seed, STEPS, lines, Sabotage::Nothing);
            panic!("{}", again.err().unwrap_or(failed));
        }
    }
}

#[test]
fn without_reconciliation_money_is_lost() {
    let run = |seed| run_with_recovery(seed, STEPS, 0, Sabotage::NothingIsReconciled).err();
    let failed =
        (0..SEARCHED_SEEDS).find_map(run).expect("a recovery without reconciliation loses something");
    println!("seed {}: {}", failed.seed, failed.why);
}
