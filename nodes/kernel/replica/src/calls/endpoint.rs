//! Where a replica receives calls: a bounded queue, authentication, the access rules of the contract, and the gate for replies.

use std::marker::PhantomData;
use std::ops::Deref;
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use std::time::{Duration, Instant};

use consensus::ApplyResult;
use futures::future::BoxFuture;
use group::engine::{Applied, Entry, EntryResult, KernelResult, Previewed, poll};
use group::work::{FairQueue, Lane, Permit};
use group::{
    Answer, Attempt, Call, Command, Delivery, EncodedCommand, Failure, GroupHandle, Inbox, Query, Refusal,
    Reply, Service, TraceContext, Unavailable, Why, check_access,
};
use protocol::{Access, Contract, Principal, Timestamp, codec};
use token::{Rejected, Verifier};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};

use super::core::{Core, Gate, LastPoison, RefusedRules, downcast, unavailable};
use super::key_counts::KeyCounts;
use super::measure;
use super::proposer::Proposals;
use super::query::{answer, preview, slot_of};
use crate::change_notifier::ChangeNotifier;
use crate::cpu::CpuMeter;
use crate::delivery_pause::DeliveryPause;
use crate::limits::Limits;

/// The most that a heavy command is charged. Its time includes waiting for disks, peers and other turns, which is not work.
const COMMAND_CHARGE_MAX: Duration = Duration::from_millis(20);

/// The parts of an open replica that calls use.
pub(crate) struct OpenReplica {
    pub core: Arc<Core>,
    pub proposals: Proposals,
    /// The expensive work of the whole node.
    pub heavy: Arc<FairQueue>,
}

/// Receives the calls to a replica on this node. Callers keep it while the replica is closed and opened again.
pub(crate) struct ReplicaEndpoint {
    /// The name of the service.
    service: &'static str,
    pub verifier: Arc<Verifier>,
    pub limits: Limits,
    /// Notified when the replica opens or closes, or its group's leader changes.
    pub changes: Arc<ChangeNotifier>,
    /// See [`Gate`].
    pub gate: Arc<Gate>,
    pub poison: Arc<LastPoison>,
    pub other_rules: Arc<RefusedRules>,
    pub cpu: CpuMeter,
    /// The node's, which has the closed services.
    pub pause: Arc<DeliveryPause>,
    /// The node's.
    pub disclosures: Arc<group::disclosure::Gate>,
    /// Calls since this was created.
    calls: AtomicU64,
    /// Failures of the replica since this was created.
    restarts: AtomicU32,
    capacity: Arc<Semaphore>,
    state: RwLock<ReplicaState>,
    keys: KeyCounts,
    series: measure::Series,
}

/// The state of a replica on this node.
pub(crate) enum ReplicaState {
    Opening,
    /// Open; it serves while its group has a leader.
    Open(Arc<OpenReplica>),
    /// Closed after repeated failures, with the reason.
    Quarantined(String, Option<group::QuarantineCause>),
    /// Closed because its data is of another release, with the reason. Nothing is damaged.
    Unsupported(String),
    /// Closed until the process ends, because it differs from the other replicas.
    Diverged(Divergence),
    /// Shut down.
    Closed,
}

/// How a replica differs from the others of its group.
#[derive(Debug, Clone, thiserror::Error)]
pub(crate) enum Divergence {
    /// This process has computed the difference.
    #[error("{0}")]
    Computed(String),
    /// The state had it when it was opened.
    #[error("{0}")]
    Inherited(String),
}

impl ReplicaEndpoint {
    pub fn new(
        service: &'static str,
        verifier: Arc<Verifier>,
        limits: Limits,
        changes: Arc<ChangeNotifier>,
    ) -> Self {
        Self {
            service,
            capacity: Arc::new(Semaphore::new(limits.calls_max)),
            verifier,
            limits,
            changes,
            gate: Arc::default(),
            poison: Arc::default(),
            other_rules: Arc::default(),
            cpu: CpuMeter::default(),
            pause: Arc::default(),
            disclosures: Arc::default(),
            calls: AtomicU64::new(0),
            restarts: AtomicU32::new(0),
            state: RwLock::new(ReplicaState::Opening),
            keys: KeyCounts::default(),
            series: measure::Series::default(),
        }
    }

    pub fn set(&self, state: ReplicaState) {
        *self.state.write().unwrap_or_else(PoisonError::into_inner) = state;
        self.changes.notify();
    }

    /// Counts a failure of the replica.
    pub fn failed(&self) {
        self.restarts.fetch_add(1, Ordering::Relaxed);
    }

    /// The number of calls, and of failures of the replica, since this was created.
    pub fn counts(&self) -> (u64, u32) {
        (self.calls.load(Ordering::Relaxed), self.restarts.load(Ordering::Relaxed))
    }

    /// The open replica.
    ///
    /// # Errors
    /// When it is not open.
    pub fn open_replica(&self) -> Result<Arc<OpenReplica>, Unavailable> {
        match &*self.state() {
            ReplicaState::Open(open) => Ok(Arc::clone(open)),
            ReplicaState::Opening | ReplicaState::Closed => Err(Unavailable::new(Why::NoLeader)),
            ReplicaState::Quarantined(..) | ReplicaState::Unsupported(_) | ReplicaState::Diverged(_) => {
                Err(Unavailable::new(Why::Quarantined))
            }
        }
    }

    /// Whether the replica is open and leads.
    pub fn leads(&self) -> bool {
        match &*self.state() {
            ReplicaState::Open(open) => open.core.consensus.is_leader(),
            ReplicaState::Opening
            | ReplicaState::Closed
            | ReplicaState::Quarantined(..)
            | ReplicaState::Diverged(_)
            | ReplicaState::Unsupported(_) => false,
        }
    }

    pub fn is_open(&self) -> bool {
        matches!(&*self.state(), ReplicaState::Open(_))
    }

    /// Why the replica stays closed until an operator acts, if it does: it was quarantined, or needs an upgrade.
    pub fn quarantined(&self) -> Option<String> {
        match &*self.state() {
            ReplicaState::Quarantined(why, _) | ReplicaState::Unsupported(why) => Some(why.clone()),
            ReplicaState::Diverged(divergence) => Some(divergence.to_string()),
            ReplicaState::Opening | ReplicaState::Open(_) | ReplicaState::Closed => None,
        }
    }

    pub fn quarantine_cause(&self) -> Option<group::QuarantineCause> {
        if let ReplicaState::Quarantined(_, cause) = &*self.state() { *cause } else { None }
    }

    /// Whether the replica was closed after repeated failures, and is not opened again.
    pub fn is_quarantined(&self) -> bool {
        matches!(&*self.state(), ReplicaState::Quarantined(..))
    }

    /// How the replica differs from the others, if it was closed for that.
    pub fn divergence(&self) -> Option<Divergence> {
        if let ReplicaState::Diverged(divergence) = &*self.state() { Some(divergence.clone()) } else { None }
    }

    /// The number of calls in progress.
    pub fn busy(&self) -> usize {
        self.limits.calls_max - self.capacity.available_permits()
    }

    fn state(&self) -> RwLockReadGuard<'_, ReplicaState> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn enter(&self) -> Result<OwnedSemaphorePermit, Unavailable> {
        self.calls.fetch_add(1, Ordering::Relaxed);
        Arc::clone(&self.capacity).try_acquire_owned().map_err(|_| Unavailable::new(Why::Overloaded))
    }

    fn authenticate<R>(&self, call: &Call) -> Result<Arc<Principal>, Failure<R>> {
        let Some(token) = call.token.as_deref() else { return Ok(Arc::new(Principal::anonymous())) };
        self.verifier.verify(token, Timestamp::wall_clock()).map_err(|rejected| {
            // A node that has just started has no keys yet: the token may be valid.
            if rejected == Rejected::NoKeys {
                Failure::Unavailable(Unavailable::new(Why::NoLeader))
            } else {
                Failure::Unauthenticated(rejected.to_string())
            }
        })
    }

    fn authorize<R>(&self, call: &Call, access: Access) -> Result<Arc<Principal>, Failure<R>> {
        let principal = self.authenticate(call)?;
        check_access(&principal, access)?;
        Ok(principal)
    }

    /// A client's idempotency key in the scope of its caller. Counted on its first attempt, so that no caller fills the
    /// store with keys.
    fn scoped_key(&self, caller: &Principal, key: u128, repeat: bool) -> Result<u128, Unavailable> {
        let actor = codec::hash128(&[caller.effective_subject().as_bytes()]);
        let scoped = codec::hash128(&[&actor.to_be_bytes(), &key.to_be_bytes()]);
        if repeat || self.keys.add(actor, self.limits.keys_per_caller_max) {
            Ok(scoped)
        } else {
            Err(Unavailable { why: Why::TooManyKeys, retry_after_secs: 600 })
        }
    }

    /// Has an encoded entry committed and applied. The call counts as in progress until the entry is applied, also when
    /// the caller stops waiting.
    async fn propose(
        &self,
        call: &Call,
        open: &OpenReplica,
        entry: Vec<u8>,
        heavy: Option<Permit>,
    ) -> Result<ApplyResult, Unavailable> {
        let permit = self.enter()?;
        let (sender, receiver) = oneshot::channel();
        let charged = heavy.as_ref().and(call.meter.as_ref()).map(|meter| (meter.clone(), Instant::now()));
        let done = move |result| {
            if let Some((meter, begun)) = charged {
                meter.charge(begun.elapsed().min(COMMAND_CHARGE_MAX));
            }
            // The receiver is gone when the caller has stopped waiting.
            let _ = sender.send(result);
            drop((permit, heavy));
        };
        open.proposals.push(consensus::Proposal { payload: entry, done: Box::new(done) })?;
        let waiting = async {
            match receiver.await {
                Ok(result) => result.map_err(unavailable),
                Err(_) => Err(self.closed(open).await),
            }
        };
        let timely = tokio::time::timeout_at(call.deadline, waiting).await;
        timely.unwrap_or_else(|_| Err(Unavailable::new(Why::Deadline)))
    }

    /// Refuses commands behind a barrier, and until the leader of a new group has stored its rules and time zones.
    fn check_runs_turns(open: &OpenReplica) -> Result<(), Unavailable> {
        let engine = &open.core.engine;
        let rules = engine.rules();
        if rules.barrier.is_some() {
            return Err(Unavailable::new(Why::Upgrading));
        }
        if rules.version.is_set() && engine.has_time_zones() {
            Ok(())
        } else {
            Err(Unavailable::new(Why::NoLeader))
        }
    }

    /// The replica was closed while a proposal was in progress. The entry may be applied, unless it was the reason.
    async fn closed(&self, open: &OpenReplica) -> Unavailable {
        let failure = unavailable(open.core.consensus.dropped_proposal().await);
        if failure.why == Why::Unknown && self.quarantined().is_some() {
            return Unavailable::new(Why::Quarantined);
        }
        failure
    }
}

/// A replica's endpoint with the types of its service's contract.
pub(crate) struct TypedEndpoint<S> {
    endpoint: Arc<ReplicaEndpoint>,
    service: PhantomData<fn() -> S>,
}

impl<S> TypedEndpoint<S> {
    pub fn new(endpoint: Arc<ReplicaEndpoint>) -> Self {
        Self { endpoint, service: PhantomData }
    }
}

impl<S> Deref for TypedEndpoint<S> {
    type Target = ReplicaEndpoint;

    fn deref(&self) -> &Self::Target {
        &self.endpoint
    }
}

impl<S: Service> GroupHandle<S::Contract> for TypedEndpoint<S> {
    fn command<'a>(
        &'a self,
        call: &'a Call,
        attempt: Attempt,
        command: &'a EncodedCommand<S::Contract>,
    ) -> BoxFuture<'a, Result<Reply<S>, Failure<Refusal<S>>>> {
        // The effects of the command become parts of this step of the trace.
        let trace = call.trace.as_ref().map(TraceContext::child);
        let name = S::Contract::command_name(command.command());
        let mut measured =
            measure::Call::begin(&self.endpoint.series, self.endpoint.service, name, trace.as_ref());
        measured.add_ids(&S::Contract::codecs().command, command.command());
        if let Some(span) = &mut measured.span {
            span.links = self.open_replica().map_or_default(|open| open.core.traces.origins(&span.ids));
        }
        let applied = async move {
            let caller = self.authorize(call, S::Contract::command_access(command.command()))?;
            // Services prepare the start, and perform what was decided before.
            let of_service = caller.as_service().is_some() && caller.on_behalf_of.is_none();
            if S::NEEDS_CERTAIN_TIME && protocol::clock::is_uncertain() && !of_service {
                return Err(Unavailable { why: Why::ClockUncertain, retry_after_secs: 60 }.into());
            }
            if !of_service && self.pause.is_suspended(self.endpoint.service) {
                // As during an election, the client tries again until its deadline.
                return Err(Unavailable { why: Why::NoLeader, retry_after_secs: 5 }.into());
            }
            let service = self.endpoint.service;
            if !of_service {
                self.pause.doubt.wait(service).await;
            }
            if !of_service && (self.pause.is_closed(service) || self.pause.excludes(service, &caller)) {
                return Err(Unavailable { why: Why::Replaced, retry_after_secs: 5 }.into());
            }
            let open = self.open_replica()?;
            ReplicaEndpoint::check_runs_turns(&open)?;
            let (id, digest) = match call.key {
                Some(key) => (self.scoped_key(&caller, key, attempt.repeat)?, call.digest(command)),
                // The id was generated for this command, and no other caller can use it.
                None => (attempt.scoped_id(caller.effective_subject()), 0),
            };
            let route = S::Contract::route_command(command.command());
            let heavy = if S::is_heavy(command.command()) {
                let slot = slot_of(route);
                let entering = open.heavy.enter_lane(Lane::Serial(Lane::key((open.core.service, slot))));
                let timely = Box::pin(tokio::time::timeout_at(call.deadline, entering)).await;
                Some(timely.map_err(|_| Unavailable::new(Why::Deadline))?)
            } else {
                None
            };
            open.core.traces.proposed(id, trace.as_ref());
            let entry = Entry::command(id, digest, &caller, open.core.stamp(), command.bytes());
            let mut reply = match downcast::<Applied<S>>(self.propose(call, &open, entry, heavy).await?)? {
                EntryResult::Reply(reply) => Ok(reply),
                EntryResult::Refused(refusal) => Err(Failure::Refused(refusal)),
                EntryResult::Repeated(result) => {
                    call.mark_replayed();
                    result.map_err(Failure::Refused)
                }
                EntryResult::KeyReused => Err(Failure::KeyReused),
                EntryResult::Dropped(why) => Err(why.into()),
                EntryResult::Delivered(_)
                | EntryResult::More(_)
                | EntryResult::Done
                | EntryResult::Paused => Err(wrong_result()),
            }?;
            self.endpoint.disclosures.pass_reply::<S::Contract>(call, &caller, route, &mut reply).await?;
            Ok::<_, Failure<Refusal<S>>>(reply)
        };
        Box::pin(async move {
            let result = applied.await.inspect(|reply| measured.add_ids(&S::Contract::codecs().reply, reply));
            measured.end(result, Some(measure::Kind::Command))
        })
    }

    fn query<'a>(
        &'a self,
        call: &'a Call,
        query: Query<S>,
    ) -> BoxFuture<'a, Result<Answer<S>, Failure<Refusal<S>>>> {
        let trace = call.trace.as_ref().filter(|trace| trace.is_sampled()).map(TraceContext::child);
        let name = S::Contract::query_name(&query);
        let mut measured =
            measure::Call::begin(&self.endpoint.series, self.endpoint.service, name, trace.as_ref());
        measured.add_ids(&S::Contract::codecs().query, &query);
        // A long poll takes as long as nothing changes.
        let kind = S::long_poll(&query).is_none().then_some(measure::Kind::Query);
        let answered = async move {
            let caller = self.authorize(call, S::Contract::query_access(&query))?;
            let open = self.open_replica()?;
            if open.core.engine.is_dormant() {
                return Err(Unavailable::new(Why::Upgrading).into());
            }
            let _permit = self.enter()?;
            let route = S::Contract::route_query(&query);
            let answer = |query| answer::<S>(&open, call, &caller, query);
            let answering = poll(open.core.engine::<S>()?, query, call.deadline, answer);
            let timely = tokio::time::timeout_at(call.deadline, answering).await;
            let mut answer = timely.map_err(|_| Unavailable::new(Why::Deadline))??;
            self.endpoint.disclosures.pass_answer::<S::Contract>(call, &caller, route, &mut answer).await?;
            Ok::<_, Failure<Refusal<S>>>(answer)
        };
        Box::pin(async move { measured.end(answered.await, kind) })
    }

    fn preview<'a>(&'a self, call: &'a Call, command: Command<S>) -> BoxFuture<'a, Previewed<S>> {
        let trace = call.trace.as_ref().filter(|trace| trace.is_sampled()).map(TraceContext::child);
        let mut measured =
            measure::Call::begin(&self.endpoint.series, self.endpoint.service, "Preview", trace.as_ref());
        measured.add_ids(&S::Contract::codecs().command, &command);
        let previewed = async move {
            let caller = self.authorize(call, S::Contract::command_access(&command).of_preview())?;
            let open = self.open_replica()?;
            ReplicaEndpoint::check_runs_turns(&open)?;
            let _permit = self.enter()?;
            let route = S::Contract::route_command(&command);
            let timely =
                tokio::time::timeout_at(call.deadline, preview::<S>(&open, call, &caller, command)).await;
            let mut preview = timely.map_err(|_| Unavailable::new(Why::Deadline))??;
            self.endpoint
                .disclosures
                .pass_reply::<S::Contract>(call, &caller, route, &mut preview.reply)
                .await?;
            Ok(preview)
        };
        Box::pin(async move { measured.end(previewed.await, Some(measure::Kind::Query)) })
    }
}

impl Inbox for ReplicaEndpoint {
    fn deliver<'a>(
        &'a self,
        call: &'a Call,
        delivery: &'a Delivery,
    ) -> BoxFuture<'a, Result<Vec<Option<String>>, Failure<()>>> {
        Box::pin(async move {
            // Whether the sender may send each command is checked when the engine decodes it.
            let caller = self.authenticate(call)?;
            let Some(service) = caller.as_service() else {
                return Err(Failure::Unauthenticated("only services deliver".to_owned()));
            };
            if delivery.source.split('/').nth(1) != Some(service) {
                return Err(Failure::Forbidden(Vec::new()));
            }
            let open = self.open_replica()?;
            let Delivery { source, floor, rows, traces } = delivery;
            Self::check_runs_turns(&open)?;
            let accepted = rows.iter().map_while(|(_, command)| open.core.engine.accepted(command));
            let accepted: Vec<&'static str> = accepted.collect();
            if accepted.is_empty() {
                return Ok(Vec::new());
            }
            let stamp = open.core.stamp();
            for (row, trace) in traces {
                open.core.traces.proposed(stamp.nth(*row).entropy, Some(trace));
            }
            let entry = Entry::deliver(source, *floor, &rows[..accepted.len()], &caller, stamp);
            match downcast(self.propose(call, &open, entry, None).await?)? {
                KernelResult::Delivered(results) => {
                    measure::delivered(&self.series, self.service, &accepted, &results);
                    Ok(results)
                }
                KernelResult::Reply(())
                | KernelResult::Refused(())
                | KernelResult::Repeated(_)
                | KernelResult::KeyReused
                | KernelResult::Dropped(_)
                | KernelResult::More(_)
                | KernelResult::Paused
                | KernelResult::Done => Err(wrong_result()),
            }
        })
    }
}

/// The result of another kind of entry: a bug, or a damaged state.
fn wrong_result<R>() -> Failure<R> {
    Unavailable::new(Why::Store("a result of the wrong kind".to_owned())).into()
}
