//! Handle of a replica: proposals, reads, leadership and shutdown.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ClientWriteError, ForwardToLeader, RaftError};
use openraft::metrics::RaftServerMetrics;
use openraft::raft::ClientWriteResult;
use openraft::type_config::alias::WatchReceiverOf;
use openraft::{Instant as _, Raft};
use store::Fault;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinHandle;

use crate::error::{ChangeError, ProposeError, StopReason};
use crate::read_index::WaitingRead;
use crate::role::{Role, stop_reason};
use crate::shared::Shared;
use crate::state_machine::Applier;
use crate::types::{ApplyResult, Bytes, Completion, Payloads, RaftNode, Types};
use crate::wire::RpcHandler;

/// A payload, and the callback that gets its result once it is committed and applied here. That runs in the task that applies
/// entries, and must not block.
pub struct Proposal {
    pub payload: Vec<u8>,
    pub done: Box<dyn FnOnce(Result<ApplyResult, ProposeError>) + Send>,
}

/// A replica of a group. Cheap to clone.
#[derive(Clone, derive_more::Debug)]
#[debug("Replica({} of {})", self.inner.id, self.inner.shared.group)]
pub struct Replica {
    pub(crate) inner: Arc<Inner>,
}

pub(crate) struct Inner {
    pub id: u64,
    pub raft: Raft<Types, Applier>,
    /// Kept, because each read needs it, and subscribing writes memory that all processors share.
    pub server: WatchReceiverOf<Types, RaftServerMetrics<Types>>,
    pub shared: Arc<Shared>,
    pub log: crate::log::Log,
    /// See [`crate::Settings::keep_for`].
    pub keep_for: Duration,
    pub role: watch::Receiver<Role>,
    pub rpc: RpcHandler,
    /// Reads that wait for [`crate::read_index::confirm_reads`].
    pub reads: mpsc::UnboundedSender<WaitingRead>,
    pub role_task: JoinHandle<()>,
    pub flush_task: JoinHandle<()>,
    pub heartbeat_task: JoinHandle<()>,
    pub purge_task: JoinHandle<()>,
}

impl Drop for Inner {
    fn drop(&mut self) {
        self.role_task.abort();
        self.flush_task.abort();
        self.heartbeat_task.abort();
        self.purge_task.abort();
    }
}

impl Replica {
    pub(crate) fn new(inner: Inner) -> Self {
        Self { inner: Arc::new(inner) }
    }

    /// Creates a new group with these voters. Must be called once, on one of them. Does nothing if the group already
    /// exists.
    ///
    /// # Errors
    /// If this replica is not among them, or has stopped.
    pub async fn initialize(&self, voters: BTreeMap<u64, RaftNode>) -> Result<(), ChangeError> {
        use openraft::errors::InitializeError;
        match self.inner.raft.initialize(voters).await {
            Ok(()) | Err(RaftError::APIError(InitializeError::NotAllowed(_))) => Ok(()),
            Err(RaftError::APIError(
                error @ (InitializeError::NotInMembers(_) | InitializeError::InvalidMembership(_)),
            )) => Err(ChangeError::Refused(error.to_string())),
            Err(RaftError::Fatal(_)) => Err(self.stopped().into()),
        }
    }

    /// Proposes a payload, and returns its result once it is committed and applied here. Waits without a limit: use a
    /// timeout.
    ///
    /// # Errors
    /// See [`ProposeError`].
    pub async fn propose(&self, payload: Vec<u8>) -> Result<ApplyResult, ProposeError> {
        let (sender, receiver) = oneshot::channel();
        let done = move |result| {
            // An error means that the caller stopped waiting.
            let _ = sender.send(result);
        };
        self.submit(vec![Proposal { payload, done: Box::new(done) }]).await?;
        match self.unless_stopped(receiver).await {
            Some(Ok(result)) => result,
            Some(Err(_)) | None => Err(self.dropped_proposal().await),
        }
    }

    /// Proposes payloads in one entry, without waiting for their results. If the replica stops first, their callbacks are dropped
    /// without a call, and [`Replica::dropped_proposal`] returns the error.
    ///
    /// # Errors
    /// If the replica has stopped. Nothing is proposed, and the callbacks are dropped.
    pub async fn submit(&self, proposals: Vec<Proposal>) -> Result<(), ProposeError> {
        self.wake_to_write().await;
        let (payloads, callbacks): (Vec<_>, Vec<_>) =
            proposals.into_iter().map(|Proposal { payload, done }| (Bytes(payload.into()), done)).unzip();
        let completion = Completion(Box::new(move |written| {
            let mut results = apply_results(written).map(Vec::into_iter);
            let missing = || ProposeError::Stopped("the state machine returned no result".to_owned());
            for done in callbacks {
                done(
                    results
                        .as_mut()
                        .map_err(|error| error.clone())
                        .and_then(|results| results.next().flatten().ok_or_else(missing)),
                );
            }
        }));
        let submitted = self.inner.raft.client_write_ff(Payloads(payloads.into()), Some(completion)).await;
        submitted.map_err(|_| self.stopped())
    }

    /// Ends the hibernation of a leader, and renews its lease.
    pub(crate) async fn wake_to_write(&self) {
        let lacks_lease = &self.inner.shared.hibernation.lacks_lease;
        if self.wake_if_leader() && lacks_lease.load(Ordering::SeqCst) {
            // Without a majority, openraft refuses the write with the same error.
            let _ = self.read_barrier().await;
            lacks_lease.store(false, Ordering::SeqCst);
        }
    }

    /// Returns whether this is the leader. Followers refuse calls without waking.
    fn wake_if_leader(&self) -> bool {
        let is_leader = self.is_leader();
        if is_leader {
            self.inner.shared.hibernation.wake();
        }
        is_leader
    }

    /// Whether the replica sends and expects no heartbeats, because its group is quiet.
    pub fn is_hibernating(&self) -> bool {
        self.inner.shared.hibernation.is_hibernating()
    }

    /// The error of a proposal that was dropped. If the replica is stopping, waits until the reason is known.
    pub async fn dropped_proposal(&self) -> ProposeError {
        if self.inner.shared.stop_reason().is_some() {
            return self.stopped();
        }
        match self.unless_stopped(self.inner.raft.with_raft_state(|_| ())).await {
            Some(Ok(())) => ProposeError::Unknown,
            Some(Err(_)) | None => self.stopped(),
        }
    }

    /// Waits for an answer of openraft, or returns `None` when the replica stops. A message that is sent just as openraft
    /// ends can stay in its channel, where it is neither answered nor dropped.
    async fn unless_stopped<T>(&self, answer: impl Future<Output = T>) -> Option<T> {
        let mut stopped = self.inner.shared.stopped.subscribe();
        tokio::select! {
            biased;
            answer = answer => Some(answer),
            _ = stopped.wait_for(Option::is_some) => None,
        }
    }

    /// Returns once the local state includes everything that was acknowledged before the call. Free with one voter.
    /// Otherwise a majority confirms that this replica still leads: one round of messages for all calls that wait.
    ///
    /// # Errors
    /// See [`ProposeError`]. Nothing is proposed.
    pub async fn read_barrier(&self) -> Result<(), ProposeError> {
        if self.wake_if_leader() && self.is_sole_voter() {
            return Ok(());
        }
        let (sender, receiver) = oneshot::channel();
        self.inner.reads.send(sender).map_err(|_| self.stopped())?;
        receiver.await.unwrap_or_else(|_| Err(self.stopped()))
    }

    /// Whether the local state may be read as nearly current. This is so if the replica has had contact with its
    /// leader within `silence_max` (a leader: with a majority), and has applied all but `lag_max` of the entries that
    /// it knows to be committed. Contacts no other replica. Does not guarantee that recently acknowledged writes are
    /// visible: see [`Replica::read_barrier`].
    pub fn is_fresh(&self, silence_max: Duration, lag_max: u64) -> bool {
        let inner = &self.inner;
        let (leader, led) = {
            let role = inner.role.borrow();
            (role.leader, role.leader_id.is_some())
        };
        if inner.shared.stop_reason().is_some() {
            return false;
        }
        // Also without a leader, while its disk is full: no other replica can have newer entries.
        if self.is_sole_voter() {
            return true;
        }
        if !led {
            return false;
        }
        let data = inner.raft.data_metrics();
        let data = data.borrow_watched();
        let in_contact = if leader {
            data.last_quorum_acked.as_ref().is_some_and(|acked| acked.elapsed() <= silence_max)
        } else {
            inner.rpc.last_contact.within(silence_max)
        };
        let in_contact = in_contact || inner.shared.hibernation.had_contact_within(silence_max);
        let applied = inner.shared.applied_next.load(Ordering::Acquire);
        let committed = data.cluster_committed.as_ref().map_or(0, |committed| committed.index + 1);
        in_contact && committed.saturating_sub(applied) <= lag_max
    }

    /// Whether the group has no other voter.
    pub fn is_sole_voter(&self) -> bool {
        let members = &self.inner.server.borrow_watched().membership_config;
        let mut voters = members.voter_ids();
        voters.next() == Some(self.inner.id) && voters.next().is_none()
    }

    /// The role of the replica, as it changes.
    pub fn role(&self) -> watch::Receiver<Role> {
        self.inner.role.clone()
    }

    /// Handles a message from a peer's [`Network::call`].
    pub async fn handle(&self, rpc: Vec<u8>) -> Vec<u8> {
        self.inner.rpc.handle(&rpc).await
    }

    /// Flushes the log and then the state.
    ///
    /// # Errors
    /// If a disk fails.
    pub async fn flush(&self) -> Result<(), Fault> {
        self.inner.shared.flush().await
    }

    /// Starts a flush of the state, after which the log may be purged. [`Status::snapshot`] shows its completion.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub async fn snapshot(&self) -> Result<(), ProposeError> {
        self.inner.raft.trigger().snapshot().await.map_err(|_| self.stopped())
    }

    /// Starts the transfer of leadership to another voter. [`Replica::role`] shows its completion. Does nothing
    /// unless this replica leads.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub async fn transfer_leader(&self, to: u64) -> Result<(), ProposeError> {
        self.wake_to_write().await;
        self.inner.raft.trigger().transfer_leader(to).await.map_err(|_| self.stopped())
    }

    /// Starts an election with a pre-vote: nothing happens while a majority is in contact with the leader, nor within
    /// one lease after this replica was restarted. [`Replica::role`] shows the result.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub async fn trigger_election(&self) -> Result<(), ProposeError> {
        if !self.inner.rpc.vote_pause.is_over() {
            return Ok(());
        }
        self.inner.shared.hibernation.wake();
        self.inner.raft.trigger().elect(true).await.map_err(|_| self.stopped())
    }

    /// Disables elections by this replica, which is about to be closed.
    pub fn disable_elections(&self) {
        self.inner.shared.never_elects.store(true, Ordering::Relaxed);
        self.inner.raft.runtime_config().elect(false);
    }

    /// Makes this replica wait before it stands for election, so that any other that can win does. It still stands in the end:
    /// it may be the only one with all entries.
    pub fn delay_elections(&self, late: bool) {
        self.inner.shared.elects_late.store(late, Ordering::Relaxed);
    }

    /// Whether this replica is the leader: [`Role::leader`].
    pub fn is_leader(&self) -> bool {
        self.inner.role.borrow().leader
    }

    /// Raft id of the replica.
    pub fn id(&self) -> u64 {
        self.inner.id
    }

    /// Waits until a sole voter has applied all that was proposed so far, so that its next start has nothing to replay. Waits without
    /// a limit: use a timeout.
    pub async fn drain(&self) {
        // Raft handles this after the proposals that it has received.
        let last = self.inner.raft.with_raft_state(|state| state.log_ids.last().map(|id| id.index)).await;
        let last = last.ok().flatten().filter(|_| self.is_sole_voter() && self.is_leader());
        while self.applied() < last && self.inner.shared.stop_reason().is_none() {
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }

    /// Stops the replica and flushes its state.
    ///
    /// # Errors
    /// If a disk fails.
    pub async fn shutdown(&self) -> Result<(), Fault> {
        self.inner.flush_task.abort();
        self.inner.heartbeat_task.abort();
        self.inner.purge_task.abort();
        let healthy = self.inner.shared.stop_reason().is_none();
        self.inner.shared.stop(StopReason::ShutDown);
        let _ = self.inner.raft.shutdown().await;
        if !healthy {
            // A failed replica does not write its state.
            return Ok(());
        }
        let shared = &self.inner.shared;
        // Before the flush, which then includes at least this entry.
        let applied = crate::metadata::applied_state(&*shared.state);
        self.flush().await?;
        if let Ok((Some(applied), _)) = applied {
            shared.log.set_flushed(&shared.group, applied.index, crate::log::mark(applied));
        }
        Ok(())
    }

    /// Waits until the role satisfies `wanted`, for at most `timeout`.
    pub async fn wait_for_role(&self, timeout: Duration, wanted: impl FnMut(&Role) -> bool) -> Option<Role> {
        let mut role = self.role();
        let found = tokio::time::timeout(timeout, role.wait_for(wanted)).await;
        found.ok().and_then(Result::ok).map(|role| role.clone())
    }

    /// The error for calls after the replica has stopped.
    pub(crate) fn stopped(&self) -> ProposeError {
        match self.inner.shared.stop_reason().unwrap_or_else(|| stop_reason(&self.inner.raft)) {
            StopReason::Store(why) | StopReason::Corrupt(why) => ProposeError::Store(why),
            reason @ (StopReason::Failed(_) | StopReason::Unsupported(_) | StopReason::ShutDown) => {
                ProposeError::Stopped(reason.to_string())
            }
        }
    }
}

fn apply_results(written: ClientWriteResult<Types>) -> Result<Vec<Option<ApplyResult>>, ProposeError> {
    match written {
        Ok(response) => Ok(response.data.results),
        Err(ClientWriteError::ForwardToLeader(forward)) => Err(not_leader(forward)),
        Err(ClientWriteError::LogEntryDiscarded(_)) => Err(ProposeError::Unknown),
        Err(
            error @ (ClientWriteError::ChangeMembershipError(_) | ClientWriteError::PreconditionFailed(_)),
        ) => Err(ProposeError::Stopped(error.to_string())),
    }
}

pub(crate) fn not_leader(forward: ForwardToLeader<Types>) -> ProposeError {
    ProposeError::NotLeader { leader: forward.leader_id.zip(forward.leader_node) }
}
