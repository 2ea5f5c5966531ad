//! The handle by which a node uses a replica that it hosts, whatever the service.

use std::any::Any;
use std::collections::BTreeSet;
use std::ops::{Bound, Deref};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::{Duration, Instant};

use group::engine::{AHEAD_MAX_MILLIS, Digest, Entry, KernelResult, Meta, Upgrade, Vacuum, Version};
use group::{GroupHandle, Inbox, LastCheck, RaftRole, ReplicaStatus, Service, Unavailable, Why};
use protocol::Timestamp;
use ractor::ActorRef;

use super::pinned_state::PinnedState;
use super::supervisor::SupervisorMessage;
use crate::calls::core::{Core, Gate};
use crate::calls::endpoint::{Divergence, ReplicaEndpoint, TypedEndpoint};
use crate::calls::serve::Serve;
use crate::checks::{ReplicaCheckProgress, ReplicaChecks, next_check_at};
use crate::cpu::Rate;
use crate::outbox::{OpenOutbox, OutboxContext};

/// Outbox rows are counted up to this number. Counting reads them, each second while entries are applied.
const OUTBOX_COUNTED_MAX: usize = 10_000;
/// How many parked rows a status lists.
const PARKED_LISTED_MAX: usize = 100;
/// The size of a state that does not change is measured this often: flushing and compacting it change its size later.
const SIZE_EVERY: Duration = Duration::from_secs(10);
/// Keys below are the bookkeeping of consensus, which concerns this cluster only.
const KERNEL_ROWS: &[u8] = &[1];
/// How long closing a replica may take, flushing its state included.
const CLOSE_MAX: Duration = Duration::from_secs(10);
/// How long readers of a closed replica's state may take to release it.
const RELEASE_MAX: Duration = Duration::from_secs(10);

/// A hosted replica. Dereferences to its [`Operations`].
#[derive(Clone)]
pub(crate) struct ReplicaHandle {
    pub id: u64,
    /// An `Arc<dyn GroupHandle<C>>`, with `C` the service's contract.
    pub group: Arc<dyn Any + Send + Sync>,
    pub inbox: Arc<dyn Inbox>,
    pub serve: Arc<dyn Serve>,
    operations: Arc<Operations>,
    supervisor: ActorRef<SupervisorMessage>,
    /// Upgradable as long as the store is open.
    state: Weak<dyn store::State>,
}

/// The entry points of a replica that depend on the types of its contract.
pub(crate) struct TypedCalls {
    handle: Arc<dyn Any + Send + Sync>,
    serve: Arc<dyn Serve>,
}

impl TypedCalls {
    pub fn new<S: Service>(endpoint: Arc<ReplicaEndpoint>) -> Self {
        let typed = Arc::new(TypedEndpoint::<S>::new(endpoint));
        let handle: Arc<dyn GroupHandle<S::Contract>> = Arc::<TypedEndpoint<S>>::clone(&typed);
        Self { handle: Arc::new(handle), serve: typed }
    }
}

impl ReplicaHandle {
    #[allow(clippy::too_many_arguments)] // One for each part of a replica.
    pub fn new(
        group: String,
        id: u64,
        endpoint: Arc<ReplicaEndpoint>,
        TypedCalls { handle, serve }: TypedCalls,
        supervisor: ActorRef<SupervisorMessage>,
        state: Weak<dyn store::State>,
        checks: Arc<ReplicaChecks>,
        outbox: Arc<OpenOutbox>,
    ) -> Self {
        Self {
            id,
            group: handle,
            inbox: Arc::<ReplicaEndpoint>::clone(&endpoint),
            serve,
            operations: Arc::new(Operations {
                group,
                id,
                endpoint,
                checks,
                outbox,
                state: Weak::clone(&state),
                measured: Mutex::default(),
            }),
            supervisor,
            state,
        }
    }

    /// The replica's state, as long as its store is open.
    pub fn state(&self) -> Option<Arc<dyn store::State>> {
        self.state.upgrade()
    }

    /// Stops the replica, and flushes its state.
    pub async fn close(&self) {
        let _ = self.supervisor.call(SupervisorMessage::Close, Some(CLOSE_MAX)).await;
    }

    /// Waits until this closed replica has stopped, and no reader holds its store open any more.
    pub async fn released(self) {
        // Without a limit: a replica that waits for a hanging disk still writes to the log when the disk returns.
        let _ = self.supervisor.wait(None).await;
        let state = self.state.clone();
        drop(self);
        let begun = Instant::now();
        while state.strong_count() > 0 && begun.elapsed() < RELEASE_MAX {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }

    /// Opens the replica at once if it is quarantined.
    pub fn retry_now(&self) {
        let _ = self.supervisor.cast(SupervisorMessage::Open);
    }

    /// Closes the replica until the process ends.
    pub fn stop_diverged(&self, divergence: Divergence) {
        let _ = self.supervisor.cast(SupervisorMessage::Diverged(divergence));
    }

    /// Makes the outbox send rows that waited: they were released, or a delivery pause has ended.
    pub fn resume_outbox(&self) {
        let _ = self.supervisor.cast(SupervisorMessage::Released);
    }
}

impl Deref for ReplicaHandle {
    type Target = Operations;

    fn deref(&self) -> &Self::Target {
        &self.operations
    }
}

/// A node's operations on a replica.
pub(crate) struct Operations {
    group: String,
    id: u64,
    endpoint: Arc<ReplicaEndpoint>,
    state: Weak<dyn store::State>,
    checks: Arc<ReplicaChecks>,
    outbox: Arc<OpenOutbox>,
    measured: Mutex<Measured>,
}

/// The costly parts of a status.
#[derive(Default)]
struct Measured {
    /// The last entry applied when the state was read. Without a newer one, it is not read again.
    applied: Option<u64>,
    bytes: u64,
    sized: Option<Instant>,
    outbox: usize,
    parked: Vec<(u64, String)>,
    effects_held: bool,
    /// With the time of the next one.
    last_check: Option<(LastCheck, Timestamp)>,
    attention: Vec<String>,
    stalled: BTreeSet<u64>,
    calls: Rate,
    cpu_micros: Rate,
}

impl Operations {
    fn measured(&self) -> MutexGuard<'_, Measured> {
        self.measured.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The engine and the consensus, while the replica is open.
    pub fn core(&self) -> Result<Arc<Core>, String> {
        let open = self.endpoint.open_replica().map_err(|why| format!("{}: {why}", self.group))?;
        Ok(Arc::clone(&open.core))
    }
}

impl Operations {
    /// The current status, with the costly parts as of the last [`Operations::measure`].
    pub fn status(&self) -> ReplicaStatus {
        let (_, restarts) = self.endpoint.counts();
        let mut found = ReplicaStatus {
            group: self.group.clone(),
            id: self.id,
            busy: self.endpoint.busy(),
            restarts,
            quarantined: self.endpoint.quarantined(),
            cause: self.endpoint.quarantine_cause(),
            damaged: self.state.upgrade().and_then(|state| state.damage()).map(|fault| fault.to_string()),
            poison: *self.endpoint.poison.lock().unwrap_or_else(PoisonError::into_inner),
            ..ReplicaStatus::default()
        };
        {
            let measured = self.measured();
            found.bytes = measured.bytes;
            found.outbox = measured.outbox;
            found.parked.clone_from(&measured.parked);
            found.effects_held = measured.effects_held;
            (found.last_check, found.next_check_at) = measured.last_check.clone().unzip();
            found.attention.clone_from(&measured.attention);
            found.calls_per_second = measured.calls.per_second;
            found.cpu_micros = measured.cpu_micros.per_second;
            found.stalled.clone_from(&measured.stalled);
        }
        if let Some(Divergence::Inherited(why)) = self.endpoint.divergence() {
            found.damaged = Some(why);
        }
        if let Some(other) = &*self.endpoint.other_rules.lock().unwrap_or_else(PoisonError::into_inner) {
            (found.version, found.supported) = (other.version, other.own);
        }
        let Ok(open) = self.endpoint.open_replica() else { return found };
        let rules = open.core.engine.rules();
        (found.version, found.supported) = (rules.version, open.core.engine.supported());
        found.barrier = open.core.barrier.borrow().clone().filter(|_| rules.barrier.is_some());
        found.digest = open.core.engine.digest();
        found.confirmed = *open.core.confirmed.borrow();
        let consensus = &open.core.consensus;
        let status = consensus.status();
        let role = consensus.role().borrow().clone();
        let location = |(id, member): (u64, consensus::RaftNode)| (id, member.node);
        found.clock_ahead_secs = clock_ahead_secs(&open.core);
        found.role = match (role.leader, status.voters.contains_key(&self.id)) {
            (true, _) => RaftRole::Leader,
            (false, true) => RaftRole::Follower,
            (false, false) => RaftRole::Learner,
        };
        found.leader = role.leader;
        found.term = status.term;
        found.led_by = role.leader_id.map(|id| (id, role.leader_node.unwrap_or_default()));
        found.voters = status.voters.into_iter().map(location).collect();
        found.learners = status.learners.into_iter().map(location).collect();
        found.joint = status.joint;
        found.applied = status.applied.unwrap_or_default();
        found.poison = found.poison.filter(|poison| found.applied < poison.index);
        found.last_log = status.last_log.unwrap_or_default();
        found.matched = status.matched.into_iter().filter(|(id, _)| *id != self.id).collect();
        found
    }

    /// Sets [`ReplicaStatus::stalled`].
    pub fn set_stalled(&self, ids: BTreeSet<u64>) {
        self.measured().stalled = ids;
    }

    /// Measures the costly parts of the status. May block.
    pub fn measure(&self) {
        let (calls, _) = self.endpoint.counts();
        {
            let mut measured = self.measured();
            measured.calls.update(calls.into());
            measured.cpu_micros.update(self.endpoint.cpu.total().as_micros());
        }
        let Ok(core) = self.core() else { return };
        let engine = &core.engine;
        let applied = core.consensus.applied();
        let (is_known, sized) = {
            let measured = self.measured();
            (applied.is_some() && measured.applied == applied, measured.sized)
        };
        if !is_known || sized.is_none_or(|at| at.elapsed() >= SIZE_EVERY) {
            let bytes = engine.state().size();
            let mut measured = self.measured();
            (measured.bytes, measured.sized) = (bytes, (bytes > 0).then(Instant::now));
        }
        if is_known {
            return;
        }
        // While a snapshot is being installed, the state cannot be read: the last values stay.
        let (Ok(outbox), Ok(parked)) =
            (engine.outbox_length(OUTBOX_COUNTED_MAX), engine.parked(0, PARKED_LISTED_MAX))
        else {
            return;
        };
        let effects_held = engine.effects_are_held().unwrap_or_default();
        let last_check = self.read_last_check(&core).unwrap_or_default();
        let attention = engine.attention().unwrap_or_default();
        let mut measured = self.measured();
        measured.applied = applied;
        measured.outbox = outbox;
        measured.parked = parked.into_iter().map(|(row, parked)| (row, parked.why)).collect();
        measured.effects_held = effects_held;
        measured.last_check = last_check;
        measured.attention = attention;
    }

    /// How far a check is on this replica.
    pub fn check_progress(&self, id: u128) -> Result<ReplicaCheckProgress, Unavailable> {
        // Read first: once the entry of a check counts as applied, the check is known.
        let applied = self.endpoint.open_replica()?.core.consensus.applied().unwrap_or_default();
        Ok(self.checks.progress(id).unwrap_or(ReplicaCheckProgress::NotBegun { applied }))
    }

    /// Has every replica check its state. Returns once the entry is applied here. The replica with the raft id
    /// `invariants_on` checks the service's invariants.
    pub async fn begin_check(&self, id: u128, invariants_on: u64) -> Result<(), Unavailable> {
        self.endpoint.open_replica()?.core.propose(&Entry::Check { id, invariants_on }).await?;
        Ok(())
    }

    /// Stores the result of a check.
    pub async fn record_check(&self, last: LastCheck) -> Result<(), Unavailable> {
        self.endpoint.open_replica()?.core.propose(&Entry::Checked(last)).await?;
        Ok(())
    }

    /// The stored result of the last check, and when the next one is due. May block.
    pub fn last_check(&self) -> Result<Option<(LastCheck, Timestamp)>, String> {
        let core = self.core()?;
        // Without a new entry, the state need not be read again.
        self.measure();
        {
            let measured = self.measured();
            if measured.applied.is_some() && measured.applied == core.consensus.applied() {
                return Ok(measured.last_check.clone());
            }
        }
        self.read_last_check(&core)
    }

    fn read_last_check(&self, core: &Core) -> Result<Option<(LastCheck, Timestamp)>, String> {
        let stored = core.engine.last_check().map_err(|halt| halt.to_string())?;
        Ok(stored.map(|(last, is_outdated)| {
            let next =
                if is_outdated { last.at } else { next_check_at(&self.group, &last, &self.endpoint.limits) };
            (last, next)
        }))
    }

    /// The index of the last entry applied here.
    pub fn applied(&self) -> u64 {
        let consensus = self.consensus();
        consensus.and_then(|consensus| consensus.applied()).unwrap_or_default()
    }

    /// The outbox, if this replica leads.
    pub fn led_outbox(&self) -> Option<Arc<OutboxContext>> {
        self.outbox.get().filter(|_| self.endpoint.leads())
    }

    /// Retries or drops a parked outbox row.
    pub async fn release_row(&self, row: u64, retry: bool) -> Result<(), Unavailable> {
        self.endpoint.open_replica()?.core.propose(&Entry::Release { row, retry }).await?;
        Ok(())
    }

    /// Releases the effects that wait after a restore.
    pub async fn release_effects(&self) -> Result<(), Unavailable> {
        self.endpoint.open_replica()?.core.propose(&Entry::ReleaseEffects).await?;
        Ok(())
    }

    /// Begins a generation and holds the effects, unless they are held.
    pub async fn record_gone_back(&self, since: protocol::Timestamp) -> Result<(), Unavailable> {
        self.endpoint.open_replica()?.core.propose(&Entry::GoneBack { since }).await.map(drop)
    }

    /// Ends the entries of the active rules, unless they are those of `upgrade`.
    pub async fn set_barrier(&self, upgrade: Upgrade) -> Result<(), Unavailable> {
        self.endpoint.open_replica()?.core.propose(&Entry::Barrier(upgrade)).await.map(drop)
    }

    /// Activates the rules before the barrier again.
    pub async fn lift_barrier(&self) -> Result<(), Unavailable> {
        let core = Arc::clone(&self.endpoint.open_replica()?.core);
        if core.engine.is_dormant() {
            return Err(Unavailable::new(Why::Upgrading));
        }
        core.propose(&Entry::activate(core.engine.supported(), None)).await.map(drop)
    }

    /// The last applied entry, with the rules and the digest as of it. `None` if the state cannot be read. May block.
    pub fn applied_with_digest(&self) -> Option<(u64, Version, Digest)> {
        let engine = Arc::clone(&self.core().ok()?.engine);
        let state = &**engine.state();
        let read = engine.between_commits(|_| {
            let applied = consensus::applied_index(state).ok()?.unwrap_or_default();
            Some((applied, engine.rules().version, Meta::of(state).ok()?.digest))
        });
        read.ok()?
    }

    /// Begins a generation. Unless it `keeps_series`, that is as in a recovery.
    pub async fn begin_generation(&self, keeps_series: bool) -> Result<(), Unavailable> {
        let entry = if keeps_series { Entry::TakeOver } else { Entry::SkipRows };
        self.endpoint.open_replica()?.core.propose(&entry).await?;
        Ok(())
    }

    /// Sets the group's clock back, if it is ahead. Returns how far it was ahead, in seconds.
    pub async fn reset_clock(&self) -> Result<u64, Unavailable> {
        let open = self.endpoint.open_replica()?;
        let ahead = clock_ahead_secs(&open.core);
        if ahead > 0 {
            open.core.propose(&Entry::ResetClock { stamp: open.core.stamp() }).await?;
        }
        Ok(ahead)
    }

    /// The group's vacuums, as far as this replica has applied them. `None` unless it is open. May block.
    pub fn vacuum(&self) -> Option<Vacuum> {
        self.core().ok()?.engine.read(Timestamp::default(), Vacuum::of).ok()
    }

    /// Carries out the replicated part of a vacuum, if one is pending.
    pub async fn propose_vacuum(&self) -> Result<(), Unavailable> {
        let core = Arc::clone(&self.endpoint.open_replica()?.core);
        while matches!(core.propose(&Entry::Vacuum { stamp: core.stamp() }).await?, KernelResult::More(true))
        {
        }
        Ok(())
    }

    /// The lock that each proposal holds for reading.
    pub fn gate(&self) -> Arc<Gate> {
        Arc::clone(&self.endpoint.gate)
    }

    /// Pins the state. Returns the index of the last entry applied to it.
    pub fn pin(&self) -> Result<(u64, PinnedState), String> {
        let core = self.core()?;
        let state = Arc::clone(core.engine.state());
        // Both under the engine's lock, so that no entry is applied between them.
        let mut pinned = Err("the state was not read".to_owned());
        let read = core.engine.between_commits(|_| {
            let applied = consensus::applied_index(&*state).map_err(|fault| fault.to_string());
            pinned = applied.and_then(|applied| {
                let pin = state.pin(Bound::Included(KERNEL_ROWS)).ok_or("the store does not support pins")?;
                Ok((applied.unwrap_or_default(), pin))
            });
        });
        let pinned = read.map_err(|halt| halt.to_string()).and(pinned);
        let (applied, pin) = pinned.map_err(|why| format!("{}: {why}", self.group))?;
        Ok((applied, PinnedState::new(state, pin)))
    }

    /// The replica's consensus, while it is open.
    pub fn consensus(&self) -> Option<consensus::Replica> {
        self.endpoint.open_replica().ok().map(|open| open.core.consensus.clone())
    }

    /// The rules that the group has activated.
    pub fn version(&self) -> Option<Version> {
        self.endpoint.open_replica().ok().map(|open| open.core.engine.rules().version)
    }

    pub fn leads(&self) -> bool {
        self.endpoint.leads()
    }

    /// Whether the replica is open: neither opening, nor quarantined, nor closed.
    pub fn is_open(&self) -> bool {
        self.endpoint.is_open()
    }

    /// Why the replica was quarantined, if it was.
    pub fn quarantined(&self) -> Option<String> {
        self.endpoint.quarantined()
    }
}

/// How far a group's clock is ahead of this node's, in seconds; 0 while they agree.
fn clock_ahead_secs(core: &Core) -> u64 {
    let ahead = core.engine.clock().millis().saturating_sub(Timestamp::wall_clock().millis());
    if ahead > AHEAD_MAX_MILLIS { ahead.unsigned_abs() / 1000 } else { 0 }
}
