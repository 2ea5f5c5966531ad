//! Finds out whether the store has gone back in time, as when a provider puts back yesterday's disk. Nothing on that disk shows it, so
//! two witnesses are compared with the store's [marks](crate::marks): a target of backups outside the data directory, and a real bank.
//!
//! - A node that starts sells nothing and performs no effects until one witness has answered, or `witness_wait` is over. It keeps
//!   asking a witness that has not. A target that lacks what the store has shipped there has not answered.
//! - A node does not wait if another one that is still running has ended its wait: the store has been in use since.
//! - A machine that is put back with its memory does not start. It waits again when its clock jumps, and each shipment and each mark
//!   begins with a comparison.
//! - Once the store is found to have gone back, every node holds the effects of the groups that it leads, as after a restore, and
//!   takes commands from staff only.
//! - Only the target can show that a store has not gone back: the bank may lack an hour of work. Its answer goes out with the [`Pulse`].

use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use anyhow::anyhow;
use contracts::payments::{AreRecorded, BankMode, GetReconciledUntil, Recorded, reconcile_from};
use contracts::reservations;
use group::{Call, Credentials};
use protocol::Timestamp;
use replica::{HealthCheck, Node};

use crate::backups::catalogue::Object;
use crate::backups::target::Target;
use crate::backups::unknown;
use crate::data_dir::{DataDir, groups_of};
use crate::first_start::error_of;
use crate::instance::{Instance, SELLING, take_over_command};
use crate::marks::{self, GoneBack, Marks};
use crate::pulse::Pulse;
use crate::sealed::SealedValues;
use crate::settings::Backups;
use crate::times::readable;
use crate::{IN_CHARGE, Server};

/// The deadline of one comparison.
const ASK_MAX: Duration = Duration::from_secs(15);
/// The pause before a witness is asked again.
const ASK_EVERY: Duration = Duration::from_secs(5);
/// The same while the node waits: the first question may have come before the groups had leaders.
const ASK_EVERY_WAITING: Duration = Duration::from_secs(1);
/// How long a single node delays its first request for an answer.
const START_MAX: Duration = Duration::from_secs(5);
const POLL: Duration = Duration::from_secs(2);
const POLL_WAITING: Duration = Duration::from_millis(100);
/// A longer time between two rounds means that the machine stood still.
const STANDSTILL: Duration = Duration::from_secs(300);
/// The longest time from a change of a booking to the next mark at the bank.
const MARK_EVERY_MAX: Duration = Duration::from_secs(3600);
/// The target is listed from this many seconds before the last recorded cut, whose upload may have failed.
const LISTED_BEFORE_SECS: i64 = 3600;

pub(crate) struct Witnesses {
    node: Arc<Node>,
    instance: Arc<Instance>,
    sealed: SealedValues,
    credentials: Arc<dyn Credentials>,
    backups: Backups,
    mark_every: Duration,
    inquiry: Inquiry,
    pulse: Pulse,
    /// When this node last tried to leave a mark, and the [`activity`] at its last success.
    marked: Option<(Instant, Option<u64>)>,
}

/// The questions of one start.
struct Inquiry {
    begun: Instant,
    asked_at: Option<Instant>,
    /// Whether each witness has yet to answer.
    is_open: Open,
    /// Whether an answer is needed before the store can be trusted.
    needs_answer: bool,
    /// Whether the target has this store's last changes, and no later ones.
    is_latest: bool,
    failure: Option<String>,
}

#[derive(Clone, Copy)]
struct Open {
    target: bool,
    bank: bool,
}

impl Open {
    fn of(data: &DataDir, backups: &Backups, bank: BankMode) -> Self {
        Self {
            target: backups.are_outside(&data.path),
            bank: matches!(bank, BankMode::Test | BankMode::Live),
        }
    }

    const fn any(self) -> bool {
        self.target || self.bank
    }
}

impl Inquiry {
    fn new(is_open: Open, needs_answer: bool) -> Self {
        Self { begun: Instant::now(), asked_at: None, is_open, needs_answer, is_latest: false, failure: None }
    }
}

/// A number that changes with each turn of the groups whose names begin like this.
pub(crate) fn activity(node: &Node, prefix: &str) -> u64 {
    let view = Arc::clone(&node.cluster_view().borrow());
    let own = node.status();
    let announced = view.nodes.values().filter_map(|seen| seen.status.as_deref());
    let replicas = announced.flat_map(|status| &status.replicas).chain(&own);
    replicas.filter(|one| one.group.starts_with(prefix)).map(|one| one.digest.turns).sum()
}

/// Whether a node that starts has to wait. A new store has no history, and an operator who takes over has decided.
pub(crate) fn must_wait(data: &DataDir, backups: &Backups, bank: BankMode) -> bool {
    let metadata = data.metadata();
    let has_run = metadata.node.as_ref().map_or(metadata.set_up, |node| node.joined);
    has_run && !metadata.instance.takes_over && Open::of(data, backups, bank).any()
}

/// Resolves when the wait is over, or after a few seconds. A server whose witnesses work then never refuses a request.
pub(crate) async fn first_answer(instance: &Instance) {
    let begun = Instant::now();
    while instance.is_waiting() && begun.elapsed() < START_MAX {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

/// A warning for a single node that takes over or waits to, if its backups have later changes.
pub(crate) async fn newer_backup(server: &Server) -> Option<String> {
    let metadata = server.data.metadata();
    if !metadata.instance.takes_over && !metadata.effects_held {
        return None;
    }
    let backups = server.settings.backups.or_folder_in(&server.data.path);
    let asking = unknown::newer_backup(&server.reload.sealed, &backups);
    let at = tokio::time::timeout(START_MAX, asking).await.ok()?.ok()??;
    let warning = format!(
        "a newer backup reaches {}, and this store lacks its changes. A take-over goes on without them, and keeps that backup for {} \
         days: `auberge backup list` shows how to restore it",
        readable(at),
        backups.keep_days
    );
    tracing::warn!("{warning}");
    Some(warning)
}

impl Witnesses {
    pub fn of(server: &Server) -> Self {
        let instance = Arc::clone(&server.instance);
        let backups = server.settings.backups.or_folder_in(&server.data.path);
        let open = Open::of(&server.data, &backups, instance.bank.mode());
        Self {
            node: Arc::clone(&server.node),
            sealed: server.reload.sealed.clone(),
            credentials: Arc::clone(&server.credentials),
            mark_every: server.dependencies.reconcile_every.min(MARK_EVERY_MAX),
            inquiry: Inquiry::new(open, instance.is_waiting()),
            pulse: Pulse::new(server.client.clone(), Arc::clone(&server.credentials)),
            marked: None,
            backups,
            instance,
        }
    }

    /// Never returns.
    pub async fn watch(mut self) {
        let all = self.inquiry.is_open;
        let mut last_round = SystemTime::now();
        let mut rounds = self.node.rounds().at_least_every(self.mark_every);
        loop {
            let now = SystemTime::now();
            if all.any() && now.duration_since(last_round).is_ok_and(|passed| passed > STANDSTILL) {
                self.instance.set_waiting(true);
                self.inquiry = Inquiry::new(all, true);
            }
            last_round = now;
            let round = if all.any() { self.round(all.bank).await } else { Ok(()) };
            if let Err(error) = &round {
                tracing::debug!("the store was not compared with its witnesses: {error:#}");
            }
            let is_over = self.inquiry.begun.elapsed() >= self.backups.witness_wait.0;
            let waits =
                self.instance.is_waiting() && !is_over && (self.inquiry.needs_answer || round.is_err());
            self.report_silence(waits);
            if !waits {
                if self.node.leads(IN_CHARGE) {
                    Box::pin(self.pulse.send_if_due(self.inquiry.is_latest)).await;
                }
                self.instance.set_waiting(false);
            }
            rounds.stay_awake(waits || round.is_err() || self.inquiry.is_open.any());
            rounds.next(if waits { POLL_WAITING } else { POLL }).await;
        }
    }

    async fn round(&mut self, has_bank: bool) -> anyhow::Result<()> {
        let mut marks = marks::read(&self.sealed).await?;
        let is_comparable = marks.are_comparable(&self.sealed.data.metadata());
        let is_settled = !is_comparable || marks.gone_back.is_some() || self.has_settled_peer(&marks);
        self.inquiry.needs_answer &= !is_settled;
        // An unreachable witness does not prolong the wait of a node that needs no answer.
        let may_ask = is_comparable && (self.inquiry.needs_answer || !self.instance.is_waiting());
        let pause = if self.instance.is_waiting() { ASK_EVERY_WAITING } else { ASK_EVERY };
        if may_ask
            && self.inquiry.is_open.any()
            && self.inquiry.asked_at.is_none_or(|at| at.elapsed() >= pause)
        {
            self.ask(&marks).await;
            marks = marks::read(&self.sealed).await?;
        }
        let is_in_charge = self.node.leads(IN_CHARGE);
        let gone_back = marks.gone_back.filter(|_| is_comparable);
        let problem = gone_back.filter(|_| is_in_charge).map(|found| self.advice(found));
        self.node.report_health(HealthCheck::History, problem.map_or(Ok(()), Err));
        self.instance.set_gone_back(gone_back.is_some());
        if let Some(found) = gone_back {
            self.inquiry.is_latest = false;
            return self.hold(found).await;
        }
        if may_ask && is_in_charge && has_bank && !self.inquiry.is_open.bank {
            self.mark_if_due().await;
        }
        if let Some(own) = self.incarnation().filter(|_| !self.instance.is_waiting()) {
            let name = self.sealed.data.node_name();
            if marks.settled.get(&name) != Some(&own) {
                let settle = |marks: &mut Marks| {
                    marks.settled.insert(name.clone(), own);
                };
                marks::update(&self.sealed, settle).await?;
            }
        }
        Ok(())
    }

    /// Asks the witnesses that have not answered.
    async fn ask(&mut self, marks: &Marks) {
        let open = self.inquiry.is_open;
        let left = self.backups.witness_wait.0.saturating_sub(self.inquiry.begun.elapsed());
        let limit = if self.instance.is_waiting() { left.min(ASK_MAX) } else { ASK_MAX };
        // Boxed, because a build without optimisation would overflow its stack with them.
        let (target, bank) = tokio::join!(
            async {
                if open.target { Some(timely(limit, Box::pin(self.ask_target(marks))).await) } else { None }
            },
            async {
                if open.bank { Some(timely(limit, Box::pin(self.ask_bank(marks))).await) } else { None }
            },
        );
        let inquiry = &mut self.inquiry;
        // A target to which nothing was ever shipped has nothing to compare.
        inquiry.is_latest |=
            matches!(target, Some(Ok(()))) && marks.arrived_at(&self.backups.place()).is_some();
        inquiry.asked_at = Some(Instant::now());
        inquiry.is_open = Open { target: matches!(target, Some(Err(_))), bank: matches!(bank, Some(Err(_))) };
        inquiry.needs_answer &= !matches!(target, Some(Ok(()))) && !matches!(bank, Some(Ok(())));
        let failures = [("the target of backups", target), ("the bank", bank)]
            .into_iter()
            .filter_map(|(name, answer)| Some(format!("{name}: {:#}", answer?.err()?)));
        inquiry.failure = Some(failures.collect::<Vec<_>>().join("; "));
    }

    async fn ask_target(&self, marks: &Marks) -> anyhow::Result<()> {
        let target = Target::open(&self.backups, &self.sealed.data.key)?;
        if let Some(epoch) = target.newest_epoch().await?.filter(|epoch| *epoch > marks.epoch) {
            self.instance.learn(epoch).await;
        }
        let from = marks.shipped.plus_secs(-LISTED_BEFORE_SECS).max(Timestamp::default());
        let listed = target.changes_from(from).await?;
        if unknown::compare(&self.sealed, &target, &listed).await? {
            return Ok(());
        }
        let Some(arrived) = marks.arrived_at(&self.backups.place()) else { return Ok(()) };
        let is_recent = |object: &Object| object.rank() >= (marks.epoch, arrived);
        if listed.iter().any(is_recent) {
            return Ok(());
        }
        let catalogue = target.catalogue().await?;
        let listed: Vec<Object> = catalogue.whole.iter().copied().collect();
        let has_gone_back = unknown::compare(&self.sealed, &target, &listed).await?;
        anyhow::ensure!(
            has_gone_back || listed.iter().chain(catalogue.damaged.keys()).any(is_recent),
            "it lacks backups that this store has made, as when its disk is not mounted"
        );
        Ok(())
    }

    async fn ask_bank(&self, marks: &Marks) -> anyhow::Result<()> {
        if !self.has_unknown_mark().await? && Box::pin(self.has_unknown_record()).await? {
            marks::record_gone_back(
                &self.sealed,
                marks.epoch,
                GoneBack { since: marks.at_bank.1, backup: None },
            )
            .await?;
        }
        Ok(())
    }

    /// Records that the store has gone back, if so.
    async fn has_unknown_mark(&self) -> anyhow::Result<bool> {
        let newest = self.instance.bank.newest_mark().await.map_err(anyhow::Error::msg)?;
        let Some((epoch, number)) = newest else { return Ok(false) };
        // After the bank's answer: another node may just have left this mark.
        let marks = marks::read(&self.sealed).await?;
        if epoch > marks.epoch {
            self.instance.learn(epoch).await;
        }
        let is_unknown = epoch == marks.epoch && number > marks.at_bank.0;
        if is_unknown {
            marks::record_gone_back(&self.sealed, epoch, GoneBack { since: marks.at_bank.1, backup: None })
                .await?;
        }
        Ok(is_unknown)
    }

    /// A payment, a cancellation or a change is stored before the bank gets it. Only a store that knows of a loss, or was replaced, may
    /// lack one.
    async fn has_unknown_record(&self) -> anyhow::Result<bool> {
        let known = self.sealed.data.metadata().instance;
        let is_held = self.node.status().iter().any(|replica| replica.effects_held);
        if is_held || known.newest_epoch > known.epoch || !self.node.damaged_groups().is_empty() {
            return Ok(false);
        }
        let call = Call::bearer(self.credentials.service_token("payments", None).await?, ASK_MAX);
        let shards =
            self.sealed.client.call_every_shard(&call, GetReconciledUntil).await.map_err(error_of)?;
        if shards.iter().any(|shard| shard.is_set_back) {
            return Ok(false);
        }
        let from =
            reconcile_from(shards.iter().map(|shard| shard.until).min().flatten(), Timestamp::wall_clock());
        for payment in self.instance.bank.latest_charges(from).await.map_err(anyhow::Error::msg)? {
            let recorded =
                self.instance.call(AreRecorded { objects: vec![Recorded::Payment(payment)] }).await?;
            if recorded.contains(&false) {
                return Ok(true);
            }
        }
        let client = &self.sealed.client;
        let shards =
            client.call_every_shard(&call, reservations::GetReconciledUntil).await.map_err(error_of)?;
        if shards.iter().any(|shard| shard.lacks_lost_bookings) {
            return Ok(false);
        }
        for record in self.instance.bank.latest_recovery_records(from).await.map_err(anyhow::Error::msg)? {
            let request =
                reservations::GetBookingStates { payments: vec![(record.reservation, record.payment)] };
            let states = self.instance.call(request).await?;
            if states.into_iter().flatten().any(|state| state.was_confirmed && state.lacks(record.kind)) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Leaves a mark at each start, and then only while bookings change.
    async fn mark_if_due(&mut self) {
        let activity = Some(activity(&self.node, "reservations/"));
        let is_due = self.marked.is_none_or(|(at, marked)| {
            let pause = if marked.is_none() { ASK_EVERY } else { self.mark_every };
            at.elapsed() >= pause && marked != activity
        });
        if !is_due {
            return;
        }
        let marked = timely(ASK_MAX, self.mark()).await;
        if let Err(error) = &marked {
            tracing::debug!("no mark was left at the bank: {error:#}");
        }
        self.marked = Some((Instant::now(), activity.filter(|_| marked.is_ok())));
    }

    async fn mark(&self) -> anyhow::Result<()> {
        if self.has_unknown_mark().await? {
            return Ok(());
        }
        let now = Timestamp::wall_clock();
        let marks = marks::update(&self.sealed, |marks| marks.at_bank = (marks.at_bank.0 + 1, now)).await?;
        self.instance.bank.write_mark(marks.epoch, marks.at_bank.0).await.map_err(anyhow::Error::msg)
    }

    /// The effects of `auth` only make signing keys, without which nobody could take over.
    async fn hold(&self, found: GoneBack) -> anyhow::Result<()> {
        let metadata = self.sealed.data.metadata();
        let groups = groups_of(&metadata.shards);
        let damaged = self.node.damaged_groups();
        for replica in self.node.status() {
            let group = &replica.group;
            let works = replica.leader && replica.poison.is_none() && !damaged.contains(group);
            if works && !replica.effects_held && group != IN_CHARGE && groups.contains(group) {
                self.node.record_gone_back(group, found.since).await?;
            }
        }
        if metadata.node.is_none() && !metadata.effects_held {
            self.sealed.data.update_metadata(|metadata| metadata.effects_held = true)?;
        }
        // On a cluster, the other leaders may not have done so yet.
        let is_open = |one: &group::ReplicaStatus| {
            !one.effects_held && SELLING.iter().any(|service| one.group.starts_with(service))
        };
        let is_pending = metadata.node.is_some() && self.node.status().iter().any(is_open);
        anyhow::ensure!(!is_pending, "not all groups hold their effects yet");
        Ok(())
    }

    /// This process, as the other nodes of its cluster see it.
    fn incarnation(&self) -> Option<u64> {
        let view = Arc::clone(&self.node.cluster_view().borrow());
        Some(view.nodes.get(&self.sealed.data.node_name())?.status.as_ref()?.incarnation)
    }

    fn has_settled_peer(&self, marks: &Marks) -> bool {
        let view = Arc::clone(&self.node.cluster_view().borrow());
        let own = self.sealed.data.node_name();
        // A node that has stood still together with its peers cannot rely on them.
        let is_new = marks.settled.get(&own).copied() != self.incarnation();
        let mut peers = view.nodes.iter().filter(|(name, seen)| seen.live && **name != own);
        is_new
            && peers.any(|(name, seen)| {
                seen.status
                    .as_ref()
                    .is_some_and(|status| marks.settled.get(name) == Some(&status.incarnation))
            })
    }

    fn advice(&self, found: GoneBack) -> String {
        let data = &self.sealed.data;
        let go_on = take_over_command(data);
        let choice = match found.backup {
            Some(at) => format!(
                "The newer backup reaches {}. To return to it, {}. To go on with the older data instead, run `{go_on}`",
                readable(at),
                crate::damage::Remedies::of(&data.path).restore_all()
            ),
            None => format!(
                "The bank has later records, and no newer backup was found. Put back a newer disk, or restore a newer archive, if you \
                 have one. To go on with the older data, run `{go_on}`"
            ),
        };
        format!(
            "this store has gone back in time, as when an earlier disk is put back: changes after {} may be missing. Sales, backups, updates \
             of portals, emails and payments are paused. {choice}",
            readable(found.since)
        )
    }

    fn report_silence(&self, waits: bool) {
        let failure = self.inquiry.failure.as_ref().filter(|_| self.inquiry.needs_answer);
        let problem = failure.map(|why| {
            let meanwhile = if waits {
                format!("Bookings, emails and payments wait for up to {} after the start", self.backups.witness_wait)
            } else {
                "Work goes on, and the question is repeated. If an earlier disk was put back, issue no invoices until then".to_owned()
            };
            format!("it is not confirmed that this store has the latest data ({why}). {meanwhile}")
        });
        self.node.report_health(HealthCheck::Witness, problem.map_or(Ok(()), Err));
    }
}

async fn timely(limit: Duration, asking: impl Future<Output = anyhow::Result<()>>) -> anyhow::Result<()> {
    tokio::time::timeout(limit, asking).await.unwrap_or_else(|_| Err(anyhow!("no response in time")))
}
