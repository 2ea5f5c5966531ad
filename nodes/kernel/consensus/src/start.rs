//! Starting a replica, after checking that the log and the state belong to it.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures::future::BoxFuture;
use openraft::Raft;
use store::{Batch, Fault, NodeLog, State};
use tokio::sync::{Mutex, mpsc, watch};

use crate::error::{StateError, StopReason};
use crate::format::Identity;
use crate::heartbeat;
use crate::last_contact::LastContact;
use crate::log::Log;
use crate::metadata::{IDENTITY, applied_state, new_identity_row, read_row};
use crate::network::{Network, PeerFactory};
use crate::options::Options;
use crate::purge::{Keep, purge_periodically};
use crate::read_index::confirm_reads;
use crate::replica::{Inner, Replica};
use crate::role::{Role, track_role};
use crate::shared::Shared;
use crate::state_machine::{Applier, StateMachine};
use crate::types::{LogId, Types};
use crate::vote_pause::VotePause;
use crate::wire::RpcHandler;
use crate::write_permit::WritePermits;

/// Why a replica cannot start.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StartError {
    /// The log or the state cannot be read or written.
    #[error("{0}")]
    Store(String),
    /// The log or the state is corrupt.
    #[error("{0}")]
    Corrupt(String),
    /// The state machine failed on a committed entry, which is replayed at each start.
    #[error("{0}")]
    StateMachine(String),
    /// The state belongs to another replica.
    #[error("the state belongs to replica {found_id} of {found_group}")]
    Identity {
        /// Group of that replica.
        found_group: String,
        /// Raft id of that replica.
        found_id: u64,
    },
    /// The state has applied entries, but the log contains no record of this replica, not even its vote. Continuing
    /// could mean voting twice in a term.
    #[error("the log of this replica is missing")]
    LogMissing,
    /// A newer version of the program wrote the state or an entry: see [`StateError::Unsupported`].
    #[error("this program does not support {0}: upgrade it")]
    Unsupported(String),
    /// The settings are inconsistent, or openraft does not start for another reason.
    #[error("{0}")]
    Refused(String),
}

impl StartError {
    /// The stop reason, or else the error that openraft or the log returned.
    pub(crate) fn after_stop(shared: &Shared, error: &dyn std::error::Error) -> Self {
        match shared.stop_reason() {
            Some(StopReason::Failed(why)) => Self::StateMachine(why),
            Some(StopReason::Store(why)) => Self::Store(why),
            Some(StopReason::Corrupt(why)) => Self::Corrupt(why),
            Some(StopReason::Unsupported(what)) => Self::Unsupported(what),
            Some(StopReason::ShutDown) | None => Self::Store(error.to_string()),
        }
    }
}

impl From<StateError> for StartError {
    fn from(error: StateError) -> Self {
        match error {
            StateError::Store(fault @ Fault::Corrupt(_)) => Self::Corrupt(fault.to_string()),
            StateError::Store(fault) => Self::Store(fault.to_string()),
            StateError::Unsupported(what) => Self::Unsupported(what),
        }
    }
}

impl From<Fault> for StartError {
    fn from(fault: Fault) -> Self {
        StateError::from(fault).into()
    }
}

impl Replica {
    /// Starts a replica on its state and its part of the node's log. Committed entries that are not applied are
    /// applied before this returns. A new replica waits until it is [initialised](Self::initialize) or contacted by a
    /// leader.
    ///
    /// # Errors
    /// See [`StartError`].
    // Behind a pointer, so that openraft is compiled in this crate and at its level of optimisation, not in the caller's.
    #[inline(never)]
    pub fn start(
        options: Options,
        log: Arc<NodeLog>,
        state: Arc<dyn State>,
        machine: Arc<dyn StateMachine>,
        network: Arc<dyn Network>,
    ) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(Self::open(options, log, state, machine, network))
    }

    async fn open(
        options: Options,
        log: Arc<NodeLog>,
        state: Arc<dyn State>,
        machine: Arc<dyn StateMachine>,
        network: Arc<dyn Network>,
    ) -> Result<Self, StartError> {
        let Options { group, id, settings, elect_at_once, write_permits } = options;
        let config = settings.config(&group).map_err(|error| StartError::Refused(error.to_string()))?;
        let applied = verify_identity(&group, id, &log, &state, &write_permits).await?;
        let shared = Arc::new(Shared::new(
            Arc::clone(&group),
            Arc::clone(&log),
            state,
            write_permits,
            applied.as_ref(),
        ));
        let storage = Log::new(Arc::clone(&shared), settings.message_bytes_max);
        let log = storage.clone();
        let applier = Applier::open(Arc::clone(&shared), Arc::clone(&machine))?;
        // Also after a recovery, which writes a vote.
        let vote_pause = match shared.log.vote(&shared.group) {
            Some(_) => VotePause::begin(settings.lease()),
            None => VotePause::NONE,
        };
        let peers = PeerFactory {
            group,
            network,
            shared: Arc::clone(&shared),
            snapshot_timeout: settings.snapshot_timeout(),
        };
        let raft = Raft::new(id, Arc::new(config), peers.clone(), storage, applier).await;
        let raft = raft.map_err(|fatal| StartError::after_stop(&shared, &fatal))?;
        shared.started.store(true, Ordering::Release);
        if elect_at_once {
            elect_if_sole_voter(&raft, id).await;
        }

        let role = watch::Sender::new(Role::default());
        let watched = role.subscribe();
        let role_task = tokio::spawn(track_role(raft.clone(), Arc::clone(&shared), role));
        let flush_task = {
            let raft = raft.clone();
            let shared = Arc::clone(&shared);
            let every = settings.flush_every();
            tokio::spawn(async move {
                let fault = shared.flush_periodically(every).await;
                shared.stop(StopReason::from(&fault));
                let _ = raft.shutdown().await;
            })
        };
        let keep =
            Keep { entries: settings.keep_entries, bytes: settings.log_bytes_max, time: settings.keep_for };
        let purge_task = tokio::spawn(purge_periodically(raft.clone(), Arc::clone(&shared), keep));
        let last_contact = Arc::new(LastContact::default());
        let elections_from = vote_pause.elections_from(settings.heartbeat());
        let heartbeat_task = tokio::spawn(heartbeat::run(
            raft.clone(),
            Arc::clone(&last_contact),
            peers,
            settings.clone(),
            elections_from,
        ));
        let incoming = Mutex::new(None);
        let rpc = RpcHandler {
            raft: raft.clone(),
            shared: Arc::clone(&shared),
            incoming,
            last_contact,
            vote_pause,
            lease: settings.lease(),
            reported: AtomicBool::new(false),
        };
        let (reads, waiting) = mpsc::unbounded_channel();
        tokio::spawn(confirm_reads(raft.clone(), Arc::clone(&shared), waiting));
        Ok(Self::new(Inner {
            id,
            log,
            keep_for: settings.keep_for,
            server: raft.server_metrics(),
            raft,
            shared,
            role: watched,
            rpc,
            reads,
            role_task,
            flush_task,
            heartbeat_task,
            purge_task,
        }))
    }
}

/// Checks that the log and the state belong to this replica, and claims a new state. Returns the last applied log id.
async fn verify_identity(
    group: &str,
    id: u64,
    log: &NodeLog,
    state: &Arc<dyn State>,
    permits: &WritePermits,
) -> Result<Option<LogId>, StartError> {
    log.health()?;
    let state = Arc::clone(state);
    let known = log.contains_group(group);
    let group = group.to_owned();
    let claimed = permits.acquire().await.run(move || {
        let (applied, _) = applied_state(&*state)?;
        match read_row::<Identity>(&*state, IDENTITY)? {
            Some(found) if found.group != group || found.replica != id => {
                return Err(StartError::Identity { found_group: found.group, found_id: found.replica });
            }
            Some(_) if applied.is_some() && !known => return Err(StartError::LogMissing),
            Some(_) => {}
            None => {
                let mut batch = Batch::default();
                let (key, value) = new_identity_row(&group, id);
                batch.put(key, value);
                state.commit(batch)?;
                state.flush()?;
            }
        }
        Ok(applied)
    });
    claimed.await.unwrap_or_else(|_| Err(StartError::Refused("reading the state panicked".to_owned())))
}

/// A sole voter is elected at once, instead of after the timeout of an election.
async fn elect_if_sole_voter(raft: &Raft<Types, Applier>, id: u64) {
    // Its metrics lack the members until openraft has run for a while.
    let sole =
        raft.with_raft_state(move |state| state.membership_state.effective().voter_ids().eq([id])).await;
    if sole.unwrap_or(false) {
        let _ = raft.trigger().elect(false).await;
    }
}
