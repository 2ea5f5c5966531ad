//! Runs seeds of the simulation, each in a process of its own.

mod libc_overrides;

use std::collections::BTreeSet;
use std::process::{Command, ExitCode};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use clap::{Parser, ValueEnum};
use simulation::{Sabotage, Tally};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Runs the cluster under faults, from seeds.
#[derive(Parser)]
struct Arguments {
    /// Run this seed only, and print its counts as JSON.
    #[arg(long, conflicts_with_all = ["seeds", "first"])]
    seed: Option<u64>,
    /// Print the steps, the faults and the logs of the nodes.
    #[arg(long, requires = "seed")]
    trace: bool,
    /// Apply the logs again with extreme values, and print the findings as JSON.
    #[arg(long, requires = "seed")]
    extremes: bool,
    /// Run the seeds below this number.
    #[arg(long, default_value_t = 30)]
    seeds: u64,
    /// Skip the seeds before this one, to resume a run.
    #[arg(long, default_value_t = 0)]
    first: u64,
    /// Do not stop at the first seed that fails.
    #[arg(long)]
    keep_going: bool,
    /// The steps of a run.
    #[arg(long, default_value_t = 300)]
    steps: usize,
    /// Break the surroundings on purpose.
    #[arg(long)]
    sabotage: Option<Sabotage>,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let result = match arguments.seed {
        Some(seed) if arguments.extremes => {
            simulation::run_with_extremes(seed, arguments.steps).map(|found| serde_json::json!(found))
        }
        Some(seed) => simulation::run(seed, arguments.steps, arguments.sabotage, arguments.trace)
            .map(|tally| serde_json::json!(tally)),
        None => run_all(&arguments),
    };
    match &result {
        Ok(json) => println!("{json}"),
        Err(why) => println!("{why}"),
    }
    if result.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn run_all(arguments: &Arguments) -> Result<serde_json::Value, String> {
    let (next, end) = (AtomicU64::new(arguments.first), arguments.seeds);
    if arguments.first >= end {
        return Err("--first must be below --seeds".to_owned());
    }
    let finished = Mutex::new(BTreeSet::new());
    let (failures, sum) = (Mutex::new(Vec::new()), Mutex::new(Tally::default()));
    let work = || {
        while let seed = next.fetch_add(1, Relaxed)
            && seed < end
            && (arguments.keep_going || failures.lock().expect("no panic inside").is_empty())
        {
            match run_one(seed, arguments) {
                Ok(tally) => add(&mut sum.lock().expect("no panic inside"), tally),
                Err(why) => {
                    // At once, because a long run may be stopped before its end.
                    eprintln!("{}", why.lines().next().unwrap_or_default());
                    failures.lock().expect("no panic inside").push((seed, why));
                }
            }
            let mut finished = finished.lock().expect("no panic inside");
            finished.insert(seed);
            if finished.len().is_multiple_of(50)
                && let Some(first) = (arguments.first..end).find(|seed| !finished.contains(seed))
            {
                eprintln!(
                    "{} failed; to resume: --first {first}",
                    failures.lock().expect("no panic inside").len()
                );
            }
        }
    };
    let workers = std::thread::available_parallelism().map_or(2, usize::from);
    std::thread::scope(|scope| (0..workers).for_each(|_| drop(scope.spawn(work))));
    let mut failures = failures.into_inner().expect("no panic inside");
    failures.sort();
    if failures.is_empty() {
        return Ok(serde_json::json!(sum.into_inner().expect("no panic inside")));
    }
    Err(Vec::from_iter(failures.into_iter().map(|(_, why)| why)).join("\n"))
}

fn run_one(seed: u64, arguments: &Arguments) -> Result<Tally, String> {
    let mut options = format!("--seed {seed} --steps {}", arguments.steps);
    if let Some(sabotage) = arguments.sabotage.and_then(|sabotage| sabotage.to_possible_value()) {
        options += &format!(" --sabotage {}", sabotage.get_name());
    }
    // This path still works after a build has replaced the program.
    let output = Command::new("/proc/self/exe").args(options.split(' ')).output();
    let output = output.map_err(|error| format!("seed {seed} does not start: {error}"))?;
    serde_json::from_slice(&output.stdout).map_err(|_| {
        let why = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        format!("seed {seed}: {}\n  again: cargo run -p simulation -- {options} --trace", why.trim())
    })
}

fn add(sum: &mut Tally, one: Tally) {
    sum.held += one.held;
    sum.charged += one.charged;
    sum.refunds += one.refunds;
    sum.portal_bookings += one.portal_bookings;
    sum.mails += one.mails;
    sum.real_store.flushes += one.real_store.flushes;
    sum.real_store.snapshots += one.real_store.snapshots;
    sum.real_store.vacuums += one.real_store.vacuums;
    sum.real_store.interrupted += one.real_store.interrupted;
    sum.seconds += one.seconds;
    sum.digest ^= one.digest;
}
