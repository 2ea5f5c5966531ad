//! `channels` and `reservations` against the stand-in, under faults, on simulated time. A minute after the last fault, no portal booking
//! is lost or doubled, each has its money, and the calendars agree.
//!
//! `CHANNEL_SEEDS` sets the number of seeds. `CHANNEL_SEED` runs one, and prints its trace.

mod cases;
mod closing;
mod compare;
mod groups;
mod hotel;
mod live_calendar;
mod live_credits;
mod live_money;
mod live_past;
mod network;
mod seed;

use std::sync::Arc;
use std::time::Duration;

use channels::{ChannelEffects, Channels};
use contracts::payments::SALES_WAIT_SECS;
use group::engine::Entry;
use reservations::Reservations;
use serde_json::json;
use token::{ClusterKey, Seal};
use tokio::time::{Instant, sleep, sleep_until};

use groups::{Group, Groups};
use hotel::{Hotel, Setup};
use network::Network;
use seed::Seed;

const AGREE_WITHIN: Duration = Duration::from_secs(60);
/// The time after agreement in which writes are counted, and the most that may come: for a new last night, or as late retries.
const QUIET_FOR: Duration = Duration::from_secs(120);
const QUIET_WRITES_MAX: u64 = 3;

/// A deliberate defect, to prove that it is found.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Sabotage {
    BookingsAreHidden,
    NumbersChange,
    PaymentsAreHidden,
    WritesAreIgnored,
}

#[test]
fn no_booking_is_lost_or_doubled_and_both_sides_agree_after_healing() {
    let variable = |name| std::env::var(name).ok().map(|number| number.parse::<u64>().unwrap());
    let only = variable("CHANNEL_SEED");
    let seeds = only.map_or(0..variable("CHANNEL_SEEDS").unwrap_or(5), |seed| seed..seed + 1);
    let (mut bookings, mut failures) = (0, Vec::new());
    for seed in seeds.clone() {
        match std::panic::catch_unwind(|| run(seed, None, only.is_some()))
            .unwrap_or_else(|_| Err("a panic".into()))
        {
            Ok((count, _)) => bookings += count,
            Err(why) => failures.push(format!("CHANNEL_SEED={seed}: {why}")),
        }
    }
    assert!(failures.is_empty(), "{} seeds fail:\n{}", failures.len(), failures.join("\n"));
    println!("{bookings} portal bookings");
    assert!(only.is_some() || bookings > 5 * seeds.count(), "the runs do too little");
}

#[test]
fn a_seed_repeats() {
    assert_eq!(run(1, None, false), run(1, None, false));
}

#[test]
fn deliberate_defects_are_found() {
    for (sabotage, symptom) in [
        (Sabotage::BookingsAreHidden, "is lost"),
        (Sabotage::BookingsAreHidden, "is unread"),
        (Sabotage::NumbersChange, "is doubled"),
        (Sabotage::PaymentsAreHidden, "the money differs"),
        (Sabotage::WritesAreIgnored, "the calendars differ"),
    ] {
        assert!(
            (0..5).any(|seed| run(seed, Some(sabotage), false).is_err_and(|why| why.contains(symptom))),
            "{sabotage:?}"
        );
    }
}

/// Returns the number of portal bookings, and a random number that depends on the course of the run.
fn run(seed: u64, sabotage: Option<Sabotage>, is_traced: bool) -> Result<(usize, u128), String> {
    run_with(seed, sabotage, is_traced, play)
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn run_with(
    seed: u64,
    sabotage: Option<Sabotage>,
    is_traced: bool,
    play: impl AsyncFnOnce(&Network, &Seal) -> Result<usize, String>,
) -> Result<(usize, u128), String> {
    let (seed, key) = (Arc::new(Seed::new(seed, is_traced)), ClusterKey::random());
    let reservations = Group::new(Reservations::new(key.mac("booking-link")), &seed);
    let groups = Groups { channels: Group::new(Channels, &seed), reservations };
    let network = Network {
        seed: Arc::clone(&seed),
        groups: groups.clone(),
        account: Arc::default(),
        down_until: Arc::new(Instant::now().into()),
        skew_ms: seed.below(40_000) as i64 - 20_000,
        fault_percent: [5, 15, 40][seed.below(3)],
        sabotage,
        unread: Arc::default(),
        violation: Arc::default(),
        crash: Arc::default(),
    };
    let page_size = [8, 100][seed.below(2)];
    // Small pages need more credits than Beds24's usual limit has.
    let limit = if page_size < 100 { 500 } else { 100 };
    network.control("settings", json!({ "pageSize": page_size, "creditLimit": limit, "openapiHeaders": seed.below(2) == 0, "record": is_traced }));
    let secrets = key.stored_seal("channel-secrets");
    let effects =
        ChannelEffects::new(secrets.clone(), outbound::AddressRule::Any, Arc::new(network.clone()))?;
    let bookings = tokio::select! {
        biased;
        () = groups.run(effects) => unreachable!("the groups run for ever"),
        result = play(&network, &secrets) => result,
    };
    seed.note(format_args!("traffic: {}", network.control("traffic", json!({}))));
    Ok((bookings?, seed.wide()))
}

async fn play(network: &Network, secrets: &Seal) -> Result<usize, String> {
    let Network { seed, groups, .. } = network;
    if seed.below(3) == 0 {
        network.control("settings", json!({ "ignoredNulls": ["minStay", "maxStay", "price"] }));
    }
    let max_stay = [None, Some(14), Some(365)][seed.below(3)];
    let setup =
        Setup { room: json!({ "maxStay": max_stay }), has_webhook: seed.below(3) > 0, ..Setup::default() };
    let mut hotel = Hotel::connect_with(network.clone(), secrets, setup).await;
    // In the other runs, the faults meet the first sync.
    if seed.below(3) > 0 {
        sleep(Duration::from_secs(10)).await;
    }
    // One run in five is long and quiet, so that outages outlast the overlap of two polls.
    let pace = if seed.below(5) == 0 { 4 } else { 1 };
    let heals_at = Instant::now() + Duration::from_secs((pace * (60 + seed.below(140))) as u64);
    *seed.heals_at.lock() = heals_at;
    let first = hotel.today().plus_days(1).civil();
    while !seed.is_healed() {
        match seed.below(100) {
            0..2 => *network.down_until.lock() = seed.fault_end(45 * pace * pace),
            2..5 => groups.channels.lose_leader([3, 40 * pace][seed.below(2)]),
            5..8 => groups.reservations.lose_leader([3, 40 * pace][seed.below(2)]),
            8..10 => drop(network.control("revoke", json!({}))),
            10..50 if groups.reservations.has_leader() => hotel.act(),
            _ => network.act(first),
        }
        seed.pause([600, 12_000 * pace][seed.below(2)]).await;
    }
    seed.note(format_args!("healed {:?} ago", heals_at.elapsed()));
    sleep_until(heals_at + AGREE_WITHIN).await;
    seed.note(format_args!("{:?}", hotel.connection()));
    let bookings = hotel.compare_bookings();
    let found = [bookings.clone().err(), hotel.compare_rooms().err(), hotel.compare_calendars().err()];
    let mut violations: Vec<_> = found.into_iter().flatten().collect();
    violations.extend(network.violation.lock().take());
    let writes = || network.control("traffic", json!({}))["writes"].as_u64().unwrap();
    let before = writes();
    sleep(QUIET_FOR).await;
    let repeated = writes() - before;
    violations
        .extend((repeated > QUIET_WRITES_MAX).then(|| format!("{repeated} writes follow without a change")));
    if seed.below(4) == 0 {
        // Both pauses end after a loss of turns, under faults and without a bank that answers.
        *seed.heals_at.lock() = Instant::now() + AGREE_WITHIN;
        groups.reservations.apply(&Entry::SkipRows);
        if seed.below(2) == 0 {
            groups.channels.apply(&Entry::SkipRows);
        }
        sleep(Duration::from_secs(SALES_WAIT_SECS.unsigned_abs() + 30)).await;
        violations.extend(hotel.is_paused().then(|| "sales stay paused after a loss".to_owned()));
        violations.extend(hotel.compare_bookings().err());
    }
    violations.extend(groups.channels.engine.violations().unwrap());
    violations.extend(groups.reservations.engine.violations().unwrap());
    if violations.is_empty() { bookings } else { Err(violations.join("; ")) }
}
