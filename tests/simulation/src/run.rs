//! One run: random steps under faults; then everything heals, and has to be in order.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use contracts::payments::RefundStatus;
use contracts::reservations::GetReservation;
use protocol::{Principal, Timestamp};
use replica::{CheckId, CheckProgress};
use reservations::{Reservations, zone};

use crate::cluster::{NODES, RealStores, StoreTally};
use crate::world::{Sabotage, World};
use crate::{Violation, invariants, machine, recovery, restore, trace, worst_day};

/// The services' own invariants are checked after so many steps.
const CHECK_EVERY: usize = 10;
/// No timer that matters is due later than this after the last step.
const AFTERMATH_SECS: i64 = 10 * 86_400;
/// How long the outboxes of a healed cluster may take to get empty.
const SETTLE_MAX_MILLIS: i64 = 120_000;

/// Seed 3 runs the real store, and so does every 21st after it. These seeds have all last digits, and so all kinds of runs.
const fn has_real_store(seed: u64) -> bool {
    seed % 21 == 3
}

/// The counts of a run. They show that a run without violations was not idle.
#[derive(Debug, Default, Clone, Copy, serde::Serialize, serde::Deserialize)]
pub struct Tally {
    /// The reservations that were created.
    pub held: usize,
    /// The intents that the bank charged.
    pub charged: usize,
    /// The refunds at the bank.
    pub refunds: usize,
    /// The portals' bookings that are not cancelled.
    pub portal_bookings: usize,
    /// The mails with different names.
    pub mails: usize,
    pub real_store: StoreTally,
    /// The seconds for which the nodes ran.
    pub seconds: i64,
    /// Of all packets and all lines of the nodes' logs, with their times.
    pub digest: u64,
}

/// Runs a seed for `steps` steps. One in ten restores a backup on the way, and another recovers a group from a replica that lagged.
/// Three others end with a worst day.
///
/// # Errors
/// The first violation.
pub fn run(
    seed: u64,
    steps: usize,
    sabotage: Option<Sabotage>,
    prints_trace: bool,
) -> Result<Tally, Violation> {
    let dir = has_real_store(seed).then(|| tempfile::TempDir::with_prefix("simulation-")).transpose();
    let dir = dir.map_err(|error| format!("no directory for the stores: {error}"))?;
    let real_stores = dir.as_ref().map(|dir| Arc::new(RealStores::new(dir.path(), seed)));
    machine::begin(seed);
    trace::begin(prints_trace);
    // Never dropped: the nodes end with the process.
    let world = Box::leak(Box::new(World::new(seed, sabotage, Duration::ZERO, real_stores.clone())?));
    match seed % 10 {
        _ if sabotage == Some(Sabotage::NothingIsReconciled) => recovery::play(world, steps)?,
        8 => restore::play(world, steps)?,
        9 => recovery::play(world, steps)?,
        _ => play(world, steps)?,
    }
    // The worst day has another account at Beds24.
    let portal_bookings = world.cluster.program.beds24.lock().account.stays().len();
    match seed % 10 {
        4 => worst_day::work_on_paper(world)?,
        5 => worst_day::put_back_disks(world)?,
        6 => worst_day::start_with_wrong_clock(world)?,
        7 => worst_day::set_back_channels(world)?,
        _ => {}
    }
    Ok(Tally {
        held: world.known.reservations.len(),
        charged: world.bank.succeeded().len(),
        refunds: world.bank.refunds().len(),
        portal_bookings,
        mails: world.mails.sent.len(),
        real_store: real_stores.map(|stores| stores.tally()).unwrap_or_default(),
        seconds: world.cluster.ran_millis / 1000,
        digest: trace::digest() as u64,
    })
}

/// Takes `steps` random steps, and then runs without faults until the cluster is idle.
pub(crate) fn play(world: &mut World, steps: usize) -> Result<(), Violation> {
    world.open_for_business()?;
    world.take_steps(0..steps)?;
    world.finish()?;
    invariants::check_when_idle(world)?;
    world.act_at_bank()
}

impl World {
    pub(crate) fn open_for_business(&mut self) -> Result<(), Violation> {
        self.connect_channel_manager()?;
        self.import()?;
        self.start_reconciliation()
    }

    pub(crate) fn take_steps(&mut self, steps: Range<usize>) -> Result<(), Violation> {
        for step in steps {
            trace::note(format_args!("step {step}"));
            self.step()?;
            if !self.is_calm {
                self.disturb()?;
                self.disturb_stores()?;
            }
            if step % CHECK_EVERY == 0 {
                self.check()?;
            }
        }
        Ok(())
    }

    fn step(&mut self) -> Result<(), Violation> {
        match self.rng.below(200) {
            0..3 => self.import(),
            3..7 => self.change_calendar(),
            7..22 => self.hold(),
            22..26 => self.change_stay(),
            26..41 => self.pay(),
            41..45 => self.cancel_reservation(),
            45..53 => self.confirm_or_collect(),
            53..55 => self.cancel_room(),
            55 => self.update_reservation(),
            56..72 => self.front_desk(),
            72..78 => self.manage_rooms(),
            78..80 => self.keep_guest_record(),
            80 => self.turn_test_clock(),
            81..85 => self.goodwill(),
            85..88 => self.put_right(),
            88..90 => self.add_stays(),
            90..92 => self.returned(),
            92..100 => {
                self.bank_moves();
                Ok(())
            }
            100..107 => self.webhook().map(drop),
            107..110 => self.look(),
            110 => self.replace_link(),
            111..115 => self.repeat(),
            115..118 => self.split_bill(),
            118..123 => self.pass_time(),
            123..127 => self.account(),
            127..132 => self.session(),
            132..134 => self.browse(),
            134 => self.template(),
            135 => self.race(),
            136..143 => {
                self.count();
                Ok(())
            }
            143..146 => self.check_count().and_then(|()| self.check_closed_days()),
            146..149 => self.deal_with_company(),
            149..152 => self.manage_block(),
            152..154 => self.keep_cash_book(),
            154..159 => self.lower_bill(),
            159..165 => self.use_portal(),
            165..167 => self.keep_portal_account(),
            _ => self.perform_some().and_then(|_| self.cluster.tick()),
        }
    }

    fn disturb(&mut self) -> Result<(), Violation> {
        match self.rng.below(300) {
            0..8 => {
                self.begin_faults();
                self.count();
                Ok(())
            }
            8..13 => self.operate(),
            13..16 => self.upgrade(),
            16 => self.use_old_disk(),
            17 => self.fail_over(),
            _ => Ok(()),
        }
    }

    fn pass_time(&mut self) -> Result<(), Violation> {
        let secs = match self.rng.below(20) {
            0..8 => self.rng.between(1, 30),
            8..16 => self.rng.between(30, 400),
            16..18 => self.rng.between(400, 3_600),
            _ => self.rng.between(3_600, 60_000),
        };
        trace::note(format_args!("{secs} seconds pass"));
        self.cluster.jump(secs)
    }

    /// Checks the invariants of each group that has changed, and that nothing is parked and no payment is charged twice.
    pub(crate) fn check(&mut self) -> Result<(), Violation> {
        for (group, replicas) in self.cluster.replicas() {
            let Some((node, status)) = replicas.iter().max_by_key(|(_, status)| status.applied) else {
                continue;
            };
            // A refused row blocks its stream until an operator resolves it.
            if let Some((row, why)) = status.parked.first() {
                return Err(format!("{group}: row {row} is parked: {why}"));
            }
            if group == directory::GROUP
                || status.applied == 0
                || self.checked.insert(group.clone(), status.applied) == Some(status.applied)
            {
                continue;
            }
            let violations =
                self.cluster.engine(*node, &group)?.violations().map_err(|halt| halt.to_string())?;
            if let Some(violation) = violations.first() {
                return Err(format!("{group}: {violation}"));
            }
        }
        invariants::nobody_is_charged_twice(self)
    }

    /// Ends all faults, lets the days pass in which anything is due, and compares the replicas.
    pub(crate) fn finish(&mut self) -> Result<(), Violation> {
        trace::note("everything heals");
        (self.is_calm, self.is_healed, self.bank.connection().is_healed) = (true, true, true);
        self.calm_down()?;
        self.check_closed_days()?;
        self.remove_feeds()?;
        self.disconnect_channel_manager()?;
        let (end, mut stride) = (machine::now().plus_secs(AFTERMATH_SECS), 60);
        loop {
            self.settle()?;
            self.bank_decides_everything()?;
            let Some(due) = self.settle()?.filter(|due| *due <= end) else { break };
            // Each stop costs as much as ten steps, so timers fire late, until shortly before the end.
            let until = due.max(machine::now().plus_secs(stride).min(end.plus_secs(-3_600)));
            let until = self.charge_to_stop_at(until)?.unwrap_or(until);
            self.cluster.jump((until.seconds() + 1 - machine::now().seconds()).max(0))?;
            stride *= 3;
        }
        self.calm_down()?;
        self.check()?;
        self.check_closed_days()?;
        self.check_count()?;
        self.check_replicas()
    }

    /// The first charge whose whole stay a jump to `until` would skip. Its timer would fire on the day of departure, when the amount is
    /// left to the night audit, and the run could not show that it is collected.
    fn charge_to_stop_at(&mut self, until: Timestamp) -> Result<Option<Timestamp>, Violation> {
        let (now, mut charges) = (machine::now(), Vec::new());
        if until < now.plus_secs(3_600) {
            return Ok(None);
        }
        for (reservation, _) in self.known.reservations.clone() {
            let found = self
                .call::<Reservations, _>(&Principal::service("payments"), GetReservation { reservation })?;
            // A restore may have lost it.
            let Ok(found) = found else { continue };
            if found.is_in_doubt() && zone::today(&zone::named(&found.time_zone), until) >= found.departure()
            {
                charges.extend(found.parts.iter().filter_map(|part| part.payment.charge_at));
            }
        }
        Ok(charges.into_iter().filter(|at| (now..until).contains(at)).min())
    }

    /// Performs all effects until every outbox is empty and no timer is due. Returns when the next one is.
    pub(crate) fn settle(&mut self) -> Result<Option<Timestamp>, Violation> {
        let until = machine::elapsed() + SETTLE_MAX_MILLIS;
        loop {
            while self.perform_some()? {}
            let why = match self.next_timer()? {
                Ok(next) if next.is_none_or(|next| next > machine::now()) => return Ok(next),
                Ok(_) => "a timer does not fire".to_owned(),
                Err(why) => why,
            };
            if machine::elapsed() > until {
                return Err(why);
            }
            self.cluster.wait(60)?;
        }
    }

    /// The earliest timer of all groups, or else what one of them is still busy with.
    fn next_timer(&self) -> Result<Result<Option<Timestamp>, String>, Violation> {
        let (replicas, mut leaders) = (self.cluster.replicas(), Vec::new());
        for group in self.cluster.program.groups() {
            match replicas.get(&group).into_iter().flatten().find(|(_, status)| status.leader) {
                Some((node, status)) if status.outbox == 0 && status.applied == status.last_log => {
                    leaders.push((*node, group))
                }
                Some((_, status)) => {
                    return Ok(Err(format!("{} rows wait in the outbox of {group}", status.outbox)));
                }
                None => return Ok(Err(format!("{group} has no leader"))),
            }
        }
        let mut timers = Vec::new();
        for (node, group) in leaders {
            timers.extend(self.cluster.engine(node, &group)?.next_timer().map_err(|halt| halt.to_string())?);
        }
        Ok(Ok(timers.into_iter().min()))
    }

    fn bank_decides_everything(&mut self) -> Result<(), Violation> {
        while self.bank.confirm_late(&mut self.rng) {}
        for intent in self.bank.undecided() {
            self.bank.decide(&intent, self.rng.chance(75));
        }
        for refund in self.bank.refunds().iter().filter(|refund| refund.status == RefundStatus::Pending) {
            self.bank.decide_refund(refund, true);
        }
        while self.webhook()? {}
        Ok(())
    }

    /// Runs `auberge check`: all replicas of each group have the same rows, and their indexes in memory match them.
    fn check_replicas(&mut self) -> Result<(), Violation> {
        for group in self.cluster.program.groups().into_iter().chain([directory::GROUP.to_owned()]) {
            let (node, name) = (self.rng.below(NODES), group.clone());
            let check = async move |node: Arc<replica::Node>| {
                node.check_group(&name, CheckId::random(), Duration::from_secs(30)).await
            };
            match self.cluster.run(node, 60_000, check)? {
                Some(Ok(CheckProgress::Ended(check)))
                    if check.replicas >= 3 && check.not_checked.is_empty() && check.violations.is_empty() => {
                }
                other => return Err(format!("the check of {group}: {other:?}")),
            }
        }
        Ok(())
    }
}
