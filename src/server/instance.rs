//! Lets only the newest instance of a store act on the bank and send mail. An instance that takes over writes an epoch at the bank.
//! Each node reads it before its first effect and before money moves, and pauses its effects while that epoch is newer than its own.
//! Banks limit the reads of an account, so only one node of an idle cluster reads it regularly. The others follow its health check.
//! It then sells nothing either. [`crate::backups::epochs`] exchanges the same epochs through the target of backups.
//!
//! An epoch is the time of the take-over, so that it can be chosen while the bank is unavailable, and so that two copies of one store
//! choose different ones. The nodes of a cluster share theirs through `payments`.

use std::sync::{Arc, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::Context;
use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::payments::{GetEpoch, RecordEpoch};
use contracts::scope;
use group::{Call, Client, Credentials};
use protocol::{Principal, Timestamp, Variant};
use replica::{HealthCheck, Node, NodeStatus, Task};
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use crate::data_dir::{DataDir, groups_of};
use crate::marks;
use crate::sealed::SealedValues;
use crate::security_log::SecurityLog;

/// The deadline of a call to the bank or to `payments`.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The longest pause between two reads of the epoch by the node that leads `payments/0`: 2,976 reads in a month.
const PROBE_EVERY_MAX: Duration = Duration::from_mins(15);
/// The same for any node whose reads keep failing.
const RETRY_MAX: Duration = Duration::from_secs(30);
/// The longest pause between two checks, most of which do not read the bank.
const CHECK_EVERY_MAX: Duration = Duration::from_secs(3);
/// The services that take no commands from people and clients of an instance that was replaced.
pub(crate) const SELLING: &[&str] = &["channels", "payments", "reservations"];
/// How long the leader of a group may take to release its effects.
const RELEASE_MAX: Duration = Duration::from_secs(10);
const RELEASE_RETRY: Duration = Duration::from_millis(250);

/// The part of `node.json` about the instances of the store. It decides while the bank is unavailable.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstanceMetadata {
    /// The epoch of this instance; `None` if it has never taken over.
    pub epoch: Option<Timestamp>,
    /// The newest epoch that the bank or the target of backups is known to have had.
    pub newest_epoch: Option<Timestamp>,
    /// Whether an operator has ordered a take-over while the store was not running.
    pub takes_over: bool,
    /// Whether the groups of a single node still have to begin a generation.
    pub begins_generation: bool,
    /// Whether that generation continues the series of numbers that a restore or a copy has begun.
    pub keeps_series: bool,
    /// When a cluster's node was found in another place, until it is known to belong to the acting instance.
    pub moved_at: Option<Timestamp>,
}

/// This instance of the store, as one node sees it.
pub struct Instance {
    node: Arc<Node>,
    client: Client,
    credentials: Arc<dyn Credentials>,
    data: Arc<DataDir>,
    pub(crate) bank: payments::Bank,
    /// Held during a check or a take-over, so that an old result cannot replace a newer one.
    checking: Mutex<Probes>,
    pause: std::sync::Mutex<Pause>,
}

/// The reasons for which a node performs no effects.
#[derive(Clone, Copy, Default)]
struct Pause {
    /// By the epochs, or because the process is about to start again.
    is_paused: bool,
    /// For a [witness](crate::witness). Nothing is sold then, either.
    is_waiting: bool,
}

/// The latest reads of the epoch at the bank.
#[derive(Default)]
struct Probes {
    last: Option<Instant>,
    /// The failures since the last success, and the reason for the last one.
    failed: Option<(u32, String)>,
}

impl Probes {
    fn is_due(&self, every: Duration, is_prober: bool) -> bool {
        let pause = match self.failed {
            // The second failure shows in the bank's health check.
            Some((1, _)) => Duration::ZERO,
            Some(_) => every.min(RETRY_MAX),
            None if is_prober => every.min(PROBE_EVERY_MAX),
            None => Duration::MAX,
        };
        self.last.is_none_or(|last| last.elapsed() >= pause)
    }
}

impl Instance {
    /// Pauses the node's effects until the first check.
    pub(crate) fn new(
        node: Arc<Node>,
        credentials: Arc<dyn Credentials>,
        data: Arc<DataDir>,
        bank: payments::Bank,
    ) -> Self {
        let instance = Self {
            client: node.client(),
            node,
            credentials,
            data,
            bank,
            checking: Mutex::default(),
            pause: std::sync::Mutex::default(),
        };
        instance.pause_effects(true);
        let known = instance.data.metadata().instance;
        instance.set_replaced(known.newest_epoch > known.epoch && !known.takes_over);
        // Before the node announces itself: see `has_joined_the_original`.
        if instance.data.metadata().instance.moved_at.is_some() {
            instance.node.report_health(HealthCheck::Instance, Err(moved(&instance.data)));
        }
        instance
    }

    /// Checks until it is aborted. One node of the cluster reads the bank at least once in `every`.
    pub(crate) async fn watch(self: Arc<Self>, every: Duration) {
        let mut has_news = false;
        let mut paused_peers = 0;
        let mut rounds = self.node.rounds().at_least_every(every);
        loop {
            if self.data.metadata().instance.takes_over {
                if let Err(error) = self.take_over_at_start().await {
                    let why =
                        format!("emails and payments are paused until the take-over succeeds: {error:#}");
                    self.node.report_health(HealthCheck::Instance, Err(why));
                }
            } else {
                let mut probes = self.checking.lock().await;
                let paused_before = std::mem::replace(&mut paused_peers, self.peers().0);
                let is_prober = crate::reconciliation::leads(&self.node);
                // A node that is paused has read the bank, and only waits for `payments`.
                let reads = (self.is_acting() && (has_news || paused_peers > paused_before))
                    || probes.is_due(every, is_prober);
                if reads || !self.is_acting() || probes.failed.is_some() {
                    self.check(&mut probes, reads).await;
                }
                rounds.stay_awake(probes.failed.is_some());
            }
            rounds.stay_awake(!self.is_acting());
            let news = self.bank.signals().newer_epoch();
            has_news = tokio::select! {
                biased;
                _ = news => true,
                () = rounds.next(every.min(CHECK_EVERY_MAX)) => false,
            };
        }
    }

    /// Takes over, and releases the effects of every group. Safe to repeat.
    ///
    /// # Errors
    /// When a group is not available, or the data directory cannot be written.
    pub(crate) async fn take_over_running(&self, by: &Principal) -> anyhow::Result<()> {
        self.take_over(by).await?;
        let metadata = self.data.metadata();
        for group in groups_of(&metadata.shards) {
            if metadata.node.is_none() {
                self.node.release_effects(&group).await.with_context(|| group.clone())?;
            } else {
                self.release_in_cluster(group).await?;
            }
        }
        // `auth` has begun a generation. A disk image must not be the first to learn of it.
        marks::read(&self.sealed()).await?;
        self.data.update_metadata(|metadata| metadata.effects_held = false)
    }

    /// A cluster that has just started moves its leaderships, which fails the entries on their way.
    async fn release_in_cluster(&self, group: String) -> anyhow::Result<()> {
        let begun = Instant::now();
        loop {
            let task = Task::ReleaseEffects { group: group.clone() };
            match self.node.task_at_leader(task, RELEASE_MAX).await {
                Err(_) if begun.elapsed() < RELEASE_MAX => tokio::time::sleep(RELEASE_RETRY).await,
                released => return released.map(drop).context(group),
            }
        }
    }

    /// The effects were released in the stopped store. After a crash, its log may have held them again.
    async fn take_over_at_start(&self) -> anyhow::Result<()> {
        for replica in self.node.status().into_iter().filter(|one| one.leader && one.effects_held) {
            self.node.release_effects(&replica.group).await.with_context(|| replica.group.clone())?;
        }
        self.take_over(&Principal::service("cluster")).await
    }

    fn sealed(&self) -> SealedValues {
        SealedValues { client: self.client.clone(), data: Arc::clone(&self.data) }
    }

    /// Gives this instance a newer epoch than all others. If the bank is unavailable, a later check writes it there.
    async fn take_over(&self, by: &Principal) -> anyhow::Result<()> {
        let mut probes = self.checking.lock().await;
        let known = self.data.metadata().instance;
        // The clock of another instance may have been ahead.
        let newest = timely(self.bank.epoch()).await.ok().flatten().max(known.newest_epoch).max(known.epoch);
        let epoch = Timestamp::wall_clock().max(newest.unwrap_or_default().plus_secs(1));
        let epoch = self.call(RecordEpoch { epoch }).await.context("recording the take-over in payments")?;
        marks::begin(&self.sealed(), epoch.unwrap_or_default())
            .await
            .context("recording the take-over in auth")?;
        self.data.update_metadata(|metadata| {
            metadata.instance =
                InstanceMetadata { epoch, takes_over: false, moved_at: None, ..metadata.instance };
        })?;
        tracing::warn!(by = by.subject, "audit: this instance of the store has taken over");
        self.check(&mut probes, true).await;
        self.set_gone_back(false);
        self.set_waiting(false);
        // A damaged security log must not keep a hotel from working.
        let log = SecurityLog { client: self.client.clone(), credentials: Arc::clone(&self.credentials) };
        let entry = RecordSecurityEntry::new(SecurityKind::TakenOver, by, Timestamp::wall_clock());
        if let Err(why) = timely(log.add(entry)).await {
            tracing::warn!(why, "the take-over may be missing from the security log");
        }
        Ok(())
    }

    /// Takes note of an epoch that the target of backups has.
    pub(crate) async fn learn(&self, epoch: Timestamp) {
        let mut probes = self.checking.lock().await;
        let known = self.data.metadata().instance;
        if Some(epoch) <= known.newest_epoch.max(known.epoch) {
            return;
        }
        if let Err(error) = self.data.update_metadata(|metadata| metadata.instance.newest_epoch = Some(epoch))
        {
            tracing::warn!("the epoch of another instance cannot be stored: {error:#}");
        }
        if !known.takes_over {
            self.check(&mut probes, false).await;
        }
    }

    /// A store that has gone back in time would sell rooms again, and the restore that repairs it would drop those bookings.
    pub(crate) fn set_gone_back(&self, has_gone_back: bool) {
        fn is_staff(caller: &Principal) -> bool {
            caller
                .scopes
                .iter()
                .any(|held| scope::is_of_staff(held) && !scope::grants(&[scope::CHANNEL_WRITE], held))
        }
        self.node.restrict_services(has_gone_back.then_some((SELLING, is_staff)));
    }

    fn set_replaced(&self, is_replaced: bool) {
        self.node.close_services(if is_replaced { SELLING } else { &[] });
    }

    /// Reads the epoch at the bank, and writes that of this instance if it is newer.
    async fn probe(&self, probes: &mut Probes, own: Option<Timestamp>) -> Option<Timestamp> {
        // The request outlives the short deadline, so that the bank's health check learns how it ends.
        let read = tokio::spawn({
            let bank = self.bank.clone();
            async move { bank.epoch().await }
        });
        let mut at_bank = timely(async { read.await.map_err(|error| error.to_string())? }).await;
        if let (Ok(found), Some(epoch)) = (&at_bank, own)
            && *found < own
        {
            at_bank = timely(self.bank.write_epoch(epoch)).await.map(|()| own);
        }
        let failures = probes.failed.as_ref().map_or(0, |(failures, _)| *failures);
        probes.failed = at_bank.clone().err().map(|why| (failures.saturating_add(1), why));
        probes.last = Some(Instant::now());
        at_bank.ok().flatten()
    }

    /// Compares the epochs, and pauses or resumes effects.
    async fn check(&self, probes: &mut Probes, reads_bank: bool) {
        let before = self.data.metadata().instance;
        let InstanceMetadata { mut epoch, mut newest_epoch, mut moved_at, .. } = before;
        if reads_bank {
            newest_epoch = newest_epoch.max(self.probe(probes, epoch).await);
        }
        let mut is_certain = true;
        // Another node of this cluster may have taken over.
        if newest_epoch > epoch || moved_at.is_some() {
            match self.call(GetEpoch).await {
                Ok(shared) => epoch = epoch.max(shared),
                Err(_) => is_certain = false,
            }
        }
        moved_at.take_if(|at| epoch >= Some(*at) || self.has_joined_the_original());
        if (InstanceMetadata { epoch, newest_epoch, moved_at, ..before }) != before {
            let stored = self.data.update_metadata(|metadata| {
                metadata.instance = InstanceMetadata { epoch, newest_epoch, moved_at, ..metadata.instance };
            });
            if let Err(error) = stored {
                tracing::warn!("the epoch of this instance cannot be stored: {error:#}");
            }
        }
        let paused = match newest_epoch.filter(|_| newest_epoch > epoch) {
            Some(at) if is_certain => Some(replaced(at, &self.data)),
            Some(_) => {
                Some("emails and payments are paused until payments/0 confirms the last take-over".to_owned())
            }
            None => moved_at.map(|_| moved(&self.data)),
        };
        self.bank.signals().set_own_epoch(epoch);
        self.pause_effects(paused.is_some());
        if is_certain || newest_epoch <= epoch {
            self.set_replaced(newest_epoch > epoch);
        }
        let unwritten = probes.failed.as_ref().filter(|_| newest_epoch < epoch).map(|(_, why)| {
            format!("the take-over is not recorded at the bank yet ({why}): stop the original, which cannot notice it")
        });
        let failure = paused.or(unwritten);
        self.node.report_health(HealthCheck::Instance, failure.map_or(Ok(()), Err));
    }

    /// Whether this node was moved within its cluster. In a copy of a cluster, most nodes were moved.
    fn has_joined_the_original(&self) -> bool {
        let (paused, acting) = self.peers();
        acting > paused
    }

    /// The numbers of other nodes whose check fails and passes.
    fn peers(&self) -> (usize, usize) {
        let view = Arc::clone(&self.node.cluster_view().borrow());
        let own = self.data.node_name();
        let peers = view.nodes.iter().filter(|(name, seen)| seen.live && **name != own);
        let peers =
            peers.filter_map(|(_, seen)| seen.status.as_deref()).filter(|peer| !peer.replicas.is_empty());
        let (paused, acting): (Vec<&NodeStatus>, Vec<_>) =
            peers.partition(|peer| peer.failing.contains_key(&HealthCheck::Instance));
        (paused.len(), acting.len())
    }

    /// Whether this node may act on the outside world.
    pub(crate) fn is_acting(&self) -> bool {
        let pause = *self.pause();
        !pause.is_paused && !pause.is_waiting
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.pause().is_waiting
    }

    /// Whether it acts, and no restore holds its effects back.
    pub(crate) fn is_sending(&self) -> bool {
        self.is_acting() && !self.node.status().iter().any(|replica| replica.effects_held)
    }

    pub(crate) fn pause_effects(&self, paused: bool) {
        self.change_pause(|pause| pause.is_paused = paused);
    }

    pub(crate) fn set_waiting(&self, waits: bool) {
        self.change_pause(|pause| pause.is_waiting = waits);
    }

    fn pause(&self) -> MutexGuard<'_, Pause> {
        self.pause.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The effects of `auth` only make signing keys, without which nobody could take over.
    fn change_pause(&self, change: impl FnOnce(&mut Pause)) {
        let mut pause = self.pause();
        change(&mut pause);
        self.node.suspend_services(if pause.is_waiting { SELLING } else { &[] });
        let paused = pause.is_paused || pause.is_waiting;
        let services: Vec<_> = services::NAMES.into_iter().filter(|name| paused && *name != "auth").collect();
        self.node.pause_effects_of(&services);
    }

    /// Calls `payments`.
    pub(crate) async fn call<M: Variant>(&self, request: M) -> anyhow::Result<M::Reply> {
        let call = async {
            let token =
                self.credentials.service_token("payments", None).await.map_err(|why| why.to_string())?;
            self.client
                .call(&Call::bearer(token, TIMEOUT), request)
                .await
                .map_err(|failure| failure.to_string())
        };
        timely(call).await.map_err(anyhow::Error::msg)
    }
}

async fn timely<T>(call: impl Future<Output = Result<T, String>>) -> Result<T, String> {
    tokio::time::timeout(TIMEOUT, call).await.unwrap_or_else(|_| Err("no response in time".to_owned()))
}

/// The command that takes over with a running server.
pub(crate) fn take_over_command(data: &DataDir) -> String {
    local_files::Installation::of(&crate::damage::root_of(&data.path))
        .command("restore --take-over --running")
}

fn replaced(at: Timestamp, data: &DataDir) -> String {
    let at = jiff::Timestamp::from_second(at.seconds()).unwrap_or_default();
    format!(
        "bookings, updates of portals, emails and payments are paused, because another instance of this store took over at {at}: stop this \
         one, or stop the other and run `{}`. If there is no other, a disk from before that time was put back, and the backups have \
         newer data: {}",
        take_over_command(data),
        crate::damage::Remedies::of(&data.path).restore_all()
    )
}

fn moved(data: &DataDir) -> String {
    format!(
        "emails and payments are paused, because the data directory was copied or moved: connect the node to its cluster, or stop \
         the original cluster and run `{}`",
        take_over_command(data)
    )
}
