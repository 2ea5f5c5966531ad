//! Errors of proposals and membership changes, and why a replica stops.

use store::Fault;

use crate::types::RaftNode;

/// Why a state cannot be read or changed.
#[derive(Debug, Clone, thiserror::Error)]
pub enum StateError {
    /// The store has failed, or its content is damaged.
    #[error(transparent)]
    Store(#[from] Fault),
    /// A newer version of the program wrote the entry or the state: the text names it. Nothing is damaged, and
    /// it must not be skipped. Only an upgrade of this program helps.
    #[error("this program does not support {0}: upgrade it")]
    Unsupported(String),
}

/// Why a replica stopped. Each replica stops alone: the others of its group continue.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StopReason {
    /// The state machine or openraft failed.
    #[error("{0}")]
    Failed(String),
    /// The disk failed.
    #[error("the store failed: {0}")]
    Store(String),
    /// The content of the disk is damaged.
    #[error("the store failed: {0}")]
    Corrupt(String),
    /// An entry or a row was written by a newer version of the program: see [`StateError::Unsupported`].
    #[error("this program does not support {0}: upgrade it")]
    Unsupported(String),
    /// Requested.
    #[error("shut down")]
    ShutDown,
}

impl From<&Fault> for StopReason {
    fn from(fault: &Fault) -> Self {
        match fault {
            Fault::Io(_) | Fault::DiskFull(_) => Self::Store(fault.to_string()),
            Fault::Corrupt(_) => Self::Corrupt(fault.to_string()),
        }
    }
}

impl From<StateError> for StopReason {
    fn from(error: StateError) -> Self {
        match error {
            StateError::Store(fault) => Self::from(&fault),
            StateError::Unsupported(what) => Self::Unsupported(what),
        }
    }
}

/// Why a proposal failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// This replica is not the leader. Nothing was proposed.
    #[error("this replica is not the leader")]
    NotLeader {
        /// The leader, if known.
        leader: Option<(u64, RaftNode)>,
    },
    /// Leadership was lost meanwhile. The payload may be applied, now or later, or never.
    #[error("the outcome of the proposal is unknown")]
    Unknown,
    /// The replica has stopped, possibly because of this payload.
    #[error("the replica has stopped: {0}")]
    Stopped(String),
    /// The disk failed. The payload may still be applied by another replica.
    #[error("the store failed: {0}")]
    Store(String),
}

/// Why a membership change failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChangeError {
    /// As for a proposal.
    #[error(transparent)]
    Propose(#[from] ProposeError),
    /// The change is invalid, or another change is in progress.
    #[error("{0}")]
    Refused(String),
}
