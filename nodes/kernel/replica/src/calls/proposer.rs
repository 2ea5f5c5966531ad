//! The actor that proposes commands to consensus, in the order in which they arrive. All that are queued go into one entry of the
//! log. While entries are in flight, further commands collect in the queue: the cost of an entry is shared by more of them as the load
//! grows.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use consensus::Proposal;
use group::{Unavailable, Why};
use ractor::{Actor, ActorProcessingErr, ActorRef};
use tokio::sync::{Semaphore, mpsc};

use super::core::Core;

/// Entries that are proposed and not applied yet: one is applied while the next is synced. An entry for several voters takes both
/// places, because it costs messages and a sync on each of their nodes.
const IN_FLIGHT_MAX: u8 = 2;
/// Commands wait no longer for these: a leader that is cut off never applies them, and later commands have to learn that.
const WAIT_MAX: Duration = Duration::from_millis(100);
/// An entry ends with the command that reaches this size.
const ENTRY_BYTES: usize = 128 << 10;

/// The queue of a proposer. Callers bound its length: see `Limits::calls_max`.
#[derive(Clone)]
pub(crate) struct Proposals {
    sender: mpsc::UnboundedSender<Proposal>,
    scheduled: Arc<AtomicBool>,
    proposer: ActorRef<Drain>,
}

impl Proposals {
    /// Queues a proposal.
    ///
    /// # Errors
    /// When the replica is closed; nothing was proposed.
    pub fn push(&self, proposal: Proposal) -> Result<(), Unavailable> {
        let closed = || Unavailable::new(Why::NoLeader);
        self.sender.send(proposal).map_err(|_| closed())?;
        // One message to the actor for all proposals that are queued before it runs.
        if !self.scheduled.swap(true, Ordering::AcqRel) {
            self.proposer.cast(Drain).map_err(|_| closed())?;
        }
        Ok(())
    }

    /// Starts a proposer that `supervisor` supervises.
    ///
    /// # Errors
    /// When the actor cannot be started.
    pub async fn start(core: Arc<Core>, supervisor: ractor::ActorCell) -> Result<Self, ractor::SpawnErr> {
        let (sender, scheduled, state) = Self::parts(core);
        let (proposer, _) = Actor::spawn_linked(None, Proposer, state, supervisor).await?;
        Ok(Self { sender, scheduled, proposer })
    }

    #[cfg(test)]
    pub async fn start_unsupervised(core: Arc<Core>) -> Result<Self, ractor::SpawnErr> {
        let (sender, scheduled, state) = Self::parts(core);
        let (proposer, _) = Actor::spawn(None, Proposer, state).await?;
        Ok(Self { sender, scheduled, proposer })
    }

    fn parts(core: Arc<Core>) -> (mpsc::UnboundedSender<Proposal>, Arc<AtomicBool>, ProposerState) {
        let (sender, queue) = mpsc::unbounded_channel();
        let scheduled = Arc::new(AtomicBool::new(false));
        (
            sender,
            Arc::clone(&scheduled),
            ProposerState {
                core,
                queue,
                scheduled,
                in_flight: Arc::new(Semaphore::new(IN_FLIGHT_MAX.into())),
            },
        )
    }

    /// Stops the proposer; queued entries are dropped.
    pub fn stop(&self) {
        self.proposer.stop(None);
    }
}

/// Proposals are queued.
#[derive(Debug)]
pub(crate) struct Drain;

impl ractor::Message for Drain {}

struct Proposer;

struct ProposerState {
    core: Arc<Core>,
    queue: mpsc::UnboundedReceiver<Proposal>,
    scheduled: Arc<AtomicBool>,
    in_flight: Arc<Semaphore>,
}

impl Actor for Proposer {
    type Msg = Drain;
    type State = ProposerState;
    type Arguments = ProposerState;

    async fn pre_start(
        &self,
        _: ActorRef<Self::Msg>,
        state: Self::Arguments,
    ) -> Result<Self::State, ActorProcessingErr> {
        Ok(state)
    }

    async fn handle(
        &self,
        _: ActorRef<Self::Msg>,
        Drain: Self::Msg,
        state: &mut Self::State,
    ) -> Result<(), ActorProcessingErr> {
        // Before the queue is emptied: anything queued from now on schedules another run.
        state.scheduled.store(false, Ordering::Release);
        let core = &state.core;
        while !state.queue.is_empty() {
            let places = if core.consensus.is_sole_voter() { 1 } else { IN_FLIGHT_MAX.into() };
            let place =
                tokio::time::timeout(WAIT_MAX, Arc::clone(&state.in_flight).acquire_many_owned(places)).await;
            // Whoever locks the gate waits until the entry is applied.
            let gate = Arc::clone(&core.gate).read_owned().await;
            let mut proposals = Vec::new();
            let mut bytes = 0;
            while bytes < ENTRY_BYTES
                && let Ok(proposal) = state.queue.try_recv()
            {
                bytes += proposal.payload.len();
                proposals.push(proposal);
            }
            let Some(Proposal { payload, done }) = proposals.pop() else { break };
            let done = move |result| {
                done(result);
                drop((gate, place));
            };
            proposals.push(Proposal { payload, done: Box::new(done) });
            // A replica that has stopped drops the callbacks, and their callers find out why.
            if core.consensus.submit(proposals).await.is_err() {
                tracing::debug!(group = %core.name, "a proposal to a stopped replica");
            }
        }
        Ok(())
    }
}
