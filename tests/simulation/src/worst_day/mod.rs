//! The worst day of an inn: its server is off, its disks are put back, it starts with a wrong clock, or one service goes back alone. Each
//! follows an ordinary run, whose steps it therefore does not change.

mod inn;

use contracts::payments::{AreRecorded, GetReconciledUntil, Recorded, reconcile_from};
use payments::Payments;
use protocol::{Principal, Slot, Timestamp, clock};
use serde_json::json;

use crate::cluster::Fault;
use crate::lost_period::refused;
use crate::world::{Sabotage, World};
use crate::{Violation, machine, trace};
use inn::Inn;

const CHANNELS: &str = "channels/0";
/// The errors of a wrong clock, in days. Those that are ahead pass the day on which the rest of the deposit is due.
const SKEWS_DAYS: [i64; 4] = [6, 10, 400, -3];
/// The longer ones pass that day too.
const OUTAGES_HOURS: [i64; 4] = [2, 9, 6 * 24, 7 * 24];

/// The cluster is off for hours or days, in which a guest pays the rest of a deposit in cash. It may return on disks that lack an
/// invoice and a receipt, and no witness is asked.
pub fn work_on_paper(world: &mut World) -> Result<(), Violation> {
    let mut inn = Inn::open(world)?;
    pulse(world)?;
    let mut image = world.cluster.take_image();
    inn.issue_documents(world)?;
    let is_old = world.rng.chance(50);
    if !is_old {
        image = world.cluster.take_image();
    }
    let hours = OUTAGES_HOURS[world.rng.below(OUTAGES_HOURS.len())];
    trace::note(format_args!("the cluster is off for {hours} hours; old disks: {is_old}"));
    world.cluster.start_later_on(image, hours * 3600)?;
    world.cluster.on_each_node(|_| clock::witness(machine::now()));
    inn.enter_paper_work(world, is_old)
}

/// The server's pulse, after which shards notice gaps. Ordinary runs have none, because their clock jumps.
fn pulse(world: &mut World) -> Result<(), Violation> {
    let own = Principal::service("payments");
    for group in world.cluster.program.groups() {
        let Some((service, index)) = group.split_once('/') else { continue };
        let count = world.cluster.program.groups().iter().filter(|other| other.starts_with(service)).count();
        let slot = Slot::of_each_shard(count as _).nth(index.parse().unwrap_or(0)).ok_or("no such shard")?;
        if service == "payments" {
            world
                .call::<Payments, _>(&own, contracts::payments::Pulse { slot, is_latest: false })?
                .map_err(refused)?;
        } else if service == "reservations" {
            let pulse = contracts::reservations::Pulse { slot, is_latest: false };
            world.call::<reservations::Reservations, _>(&own, pulse)?.map_err(refused)?;
        }
    }
    Ok(())
}

/// All nodes return on disks from before three bookings, an invoice and the charge of a saved card.
pub fn put_back_disks(world: &mut World) -> Result<(), Violation> {
    let mut inn = Inn::open(world)?;
    let image = world.cluster.take_image();
    let since = image.taken_at;
    inn.sell_all_but_one(world)?;
    inn.await_rest(world)?;
    if has_unknown_payment(world)? {
        return Err("a store that has lost nothing counts as gone back".to_owned());
    }
    inn.book_at_portal(world)?;

    trace::note("all disks are put back");
    let asks = world.sabotage != Some(Sabotage::NoWitnessIsAsked);
    world.cluster.start_on(image, asks)?;
    inn.watch(world, 1_000)?;
    if asks {
        if !has_unknown_payment(world)? {
            return Err("the bank does not show that the store has gone back".to_owned());
        }
        record_gone_back(world, since)?;
        world.cluster.end_wait();
        let held_millis = world.rng.between(0, 8_000);
        inn.watch(world, held_millis)?;
        trace::note("an administrator takes over");
        world.take_over()?;
    }
    inn.carry_on(world)
}

/// All nodes start on one machine with a wrong clock. Later it is corrected, and before that another server may tell the time.
pub fn start_with_wrong_clock(world: &mut World) -> Result<(), Violation> {
    let mut inn = Inn::open(world)?;
    inn.sell_all_but_one(world)?;
    inn.book_at_portal(world)?;
    inn.await_portal(world)?;

    let days = SKEWS_DAYS[world.rng.below(SKEWS_DAYS.len())];
    trace::note(format_args!("all nodes start with a clock that is {days} days ahead"));
    world.cluster.start_with_skew(days * 86_400_000)?;
    if world.sabotage == Some(Sabotage::WrongClockIsConfirmed) {
        world.cluster.on_each_node(|_| {
            clock::confirm();
        });
    }
    inn.watch(world, 3_000)?;
    if inn.sells_other_nights(world)? {
        return Err("a room is sold on a doubtful clock".to_owned());
    }
    if world.rng.chance(50) {
        trace::note("another server tells the time");
        world.cluster.on_each_node(|_| clock::witness(machine::now()));
        inn.await_sales(world)?;
    }
    trace::note("the clock is corrected");
    world.cluster.correct_clocks()?;
    inn.watch(world, 1_000)?;
    inn.carry_on(world)
}

/// `channels` loses a portal's booking that it had delivered, and has not read another. The other services lose nothing.
pub fn set_back_channels(world: &mut World) -> Result<(), Violation> {
    let mut inn = Inn::open(world)?;
    let replicas = world.cluster.replicas();
    let survivor = world.rng.pick(&replicas[CHANNELS]).ok_or("channels has no replica")?.0;
    world.cluster.begin_fault(Fault::Isolation(survivor))?;
    world.cluster.wait(3_000)?;
    inn.sell_all_but_one(world)?;
    let beds24 = world.cluster.program.beds24.clone();
    beds24.control("settings", json!({ "down": true }))?;
    inn.book_at_portal(world)?;

    world.recover_on(survivor, vec![CHANNELS.to_owned()])?;
    // Until it hears of the loss, `reservations` sells as it does beside any booking that is not read yet.
    let (hotel, room_type) = (inn.hotel, inn.room_type);
    world.perform_until("the pause of sales", |world| world.are_sales_paused(hotel, room_type))?;
    inn.watch(world, 1_000)?;
    beds24.control("settings", json!({ "down": false }))?;
    inn.carry_on(world)
}

/// The server's question to the bank, with the product's client and queries.
fn has_unknown_payment(world: &mut World) -> Result<bool, Violation> {
    let own = Principal::service("payments");
    let shards = world.every_shard::<Payments, _>(&own, GetReconciledUntil)?;
    let from = reconcile_from(shards.iter().map(|shard| shard.until).min().flatten(), machine::now());
    let bank = world.cluster.program.bank_client();
    let charges = world.cluster.run(0, 10_000, move |_| async move { bank.latest_charges(from).await })?;
    for payment in charges.ok_or("the bank does not answer")?? {
        let request = AreRecorded { objects: vec![Recorded::Payment(payment)] };
        if world.call::<Payments, _>(&own, request)?.map_err(refused)?.contains(&false) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// As the servers do, each leader holds the effects of its group, except those of `auth`.
fn record_gone_back(world: &mut World, since: Timestamp) -> Result<(), Violation> {
    for group in world.cluster.program.groups().into_iter().filter(|group| group != "auth/0") {
        world.perform_until("the entry that holds effects", |world| {
            let Some(leader) = world.cluster.leader(&group) else { return Ok(false) };
            let group = group.clone();
            let record = async move |node: std::sync::Arc<replica::Node>| {
                node.record_gone_back(&group, since).await.is_ok()
            };
            Ok(world.cluster.run(leader, 5_000, record)? == Some(true))
        })?;
    }
    Ok(())
}
