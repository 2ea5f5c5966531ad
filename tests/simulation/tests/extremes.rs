//! No command stops a group, whatever its values. `SIMULATION_SEEDS` lengthens the test.

use simulation::Findings;

use crate::run::simulate;

#[test]
fn no_command_with_extreme_values_stops_a_group() {
    let count =
        std::env::var("SIMULATION_SEEDS").map_or(1, |seeds| seeds.parse().expect("a number of seeds"));
    let Findings { mut sent, mut failures } = Findings::default();
    for seed in 0..count {
        let (_, output) = simulate(&format!("--extremes --steps 200 --seed {seed}"));
        let last = output.lines().last().unwrap_or_default();
        let found: Findings = serde_json::from_str(last).unwrap_or_else(|_| panic!("seed {seed}: {output}"));
        failures.extend(found.failures);
        for (command, counts) in found.sent {
            let sum = sent.entry(command).or_default();
            *sum = (sum.0 + counts.0, sum.1 + counts.1);
        }
    }
    println!("sent and accepted: {sent:?}");
    assert!(failures.is_empty(), "{failures:#?}");
    let never: Vec<_> = sent.iter().filter(|(_, (sent, _))| *sent == 0).collect();
    assert!(never.is_empty(), "commands that were never sent: {never:?}");
    let accepted = sent.values().filter(|(_, accepted)| *accepted > 0).count();
    assert!(accepted * 3 > sent.len(), "only {accepted} of {} commands were ever accepted", sent.len());
}
