//! Messages between the replicas of a group. Every request gets a response, or a [`Refused`].

use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError, TransferLeaderRequest,
    TransferLeaderResponse,
};
use serde::{Deserialize, Serialize};
use store::Fault;

use super::log::{AppliedMembership, Entry, LogId, Vote};
use crate::types::{self, Bytes, SnapshotMeta, Types};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Request {
    /// Entries, or none: a heartbeat.
    Append(Append),
    Vote(VoteRequest),
    /// Would the replica vote for this candidate?
    PreVote(VoteRequest),
    Transfer(Transfer),
    /// A part of a snapshot.
    Snapshot {
        transfer: u64,
        number: u64,
        bytes: Bytes,
        last: Option<Box<SnapshotEnd>>,
    },
    /// The leader will send no more heartbeats if all followers agree.
    Hibernate(Settled),
    /// Entries that were sent before the response to the previous ones. They may arrive first.
    Pipelined(Append),
}

/// The state that all replicas of a quiet group have in common.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Settled {
    pub vote: Vote,
    /// The last entry of the log, which is applied.
    pub last: LogId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Response {
    Append(Appended),
    Vote(VoteResponse),
    Transfer(Transferred),
    /// A part of a snapshot that is not the last was stored.
    Part,
    /// The snapshot was installed, unless this vote of the replica is higher than the sender's.
    Snapshot(Vote),
    /// Whether the follower agrees.
    Hibernate(bool),
}

/// Why a replica did not process a request.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
pub(crate) enum Refused {
    #[error("the message is malformed: {0}")]
    Malformed(String),
    /// The replica runs an older version of the program.
    #[error("the replica does not support {0}")]
    Unsupported(String),
    #[error("the replica has stopped: {0}")]
    Stopped(String),
    /// The transfer must start again.
    #[error("the snapshot was not received: {0}")]
    Snapshot(String),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Append {
    pub vote: Vote,
    /// The entry before the first of `entries`.
    pub previous: Option<LogId>,
    pub entries: Vec<Entry>,
    pub committed: Option<LogId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Appended {
    /// The replica has the entries up to this one.
    Upto(Option<LogId>),
    /// The replica does not have this entry, the one before them.
    Conflict(LogId),
    HigherVote(Vote),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VoteRequest {
    pub vote: Vote,
    pub last: Option<LogId>,
    /// The leader that has asked the candidate to take over, so that its lease does not count.
    pub transfer_from: Option<Vote>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VoteResponse {
    /// The replica's own vote.
    pub vote: Vote,
    pub granted: bool,
    pub last: Option<LogId>,
}

/// Asks a replica to take over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Transfer {
    pub from: Vote,
    pub to: u64,
    /// The last entry that it must have.
    pub last: Option<LogId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Transferred {
    Accepted,
    VoteChanged { expected: Vote, actual: Vote },
    EntriesMissing { expected: Option<LogId>, actual: Option<LogId> },
}

/// The trailer after the rows of a snapshot.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SnapshotEnd {
    /// The leader's vote.
    pub vote: Vote,
    /// The last entry that the rows include.
    pub last: Option<LogId>,
    pub membership: AppliedMembership,
}

fn to_stored(id: Option<types::LogId>) -> Option<LogId> {
    id.map(Into::into)
}

fn from_stored(id: Option<LogId>) -> Option<types::LogId> {
    id.map(Into::into)
}

impl From<AppendEntriesRequest<Types>> for Append {
    fn from(request: AppendEntriesRequest<Types>) -> Self {
        Self {
            vote: request.vote.into(),
            previous: to_stored(request.prev_log_id),
            entries: request.entries.into_iter().map(Into::into).collect(),
            committed: to_stored(request.leader_commit),
        }
    }
}

impl TryFrom<Append> for AppendEntriesRequest<Types> {
    type Error = Fault;

    fn try_from(append: Append) -> Result<Self, Fault> {
        Ok(Self {
            vote: append.vote.try_into()?,
            prev_log_id: from_stored(append.previous),
            entries: append.entries.into_iter().map(Entry::into_log_entry).collect::<Result<_, _>>()?,
            leader_commit: from_stored(append.committed),
        })
    }
}

impl From<AppendResult<Types>> for Appended {
    fn from(response: AppendResult<Types>) -> Self {
        match response {
            Ok(upto) => Self::Upto(to_stored(upto)),
            Err(AppendError::Conflict { log_id, hint: _ }) => Self::Conflict(log_id.into()),
            Err(AppendError::HigherVote(vote)) => Self::HigherVote(vote.into()),
        }
    }
}

impl TryFrom<Appended> for AppendResult<Types> {
    type Error = Fault;

    fn try_from(appended: Appended) -> Result<Self, Fault> {
        Ok(match appended {
            Appended::Upto(upto) => Ok(from_stored(upto)),
            Appended::Conflict(id) => Err(AppendError::Conflict { log_id: id.into(), hint: None }),
            Appended::HigherVote(vote) => Err(AppendError::HigherVote(vote.try_into()?)),
        })
    }
}

impl From<openraft::raft::VoteRequest<Types>> for VoteRequest {
    fn from(request: openraft::raft::VoteRequest<Types>) -> Self {
        Self {
            vote: request.vote.into(),
            last: to_stored(request.last_log_id),
            transfer_from: request.leadership_transfer_from.map(Into::into),
        }
    }
}

impl TryFrom<VoteRequest> for openraft::raft::VoteRequest<Types> {
    type Error = Fault;

    fn try_from(request: VoteRequest) -> Result<Self, Fault> {
        Ok(Self {
            vote: request.vote.try_into()?,
            last_log_id: from_stored(request.last),
            leadership_transfer_from: request.transfer_from.map(TryInto::try_into).transpose()?,
        })
    }
}

impl From<openraft::raft::VoteResponse<Types>> for VoteResponse {
    fn from(response: openraft::raft::VoteResponse<Types>) -> Self {
        Self {
            vote: response.vote.into(),
            granted: response.vote_granted,
            last: to_stored(response.last_log_id),
        }
    }
}

impl TryFrom<VoteResponse> for openraft::raft::VoteResponse<Types> {
    type Error = Fault;

    fn try_from(response: VoteResponse) -> Result<Self, Fault> {
        Ok(Self {
            vote: response.vote.try_into()?,
            vote_granted: response.granted,
            last_log_id: from_stored(response.last),
        })
    }
}

impl From<TransferLeaderRequest<Types>> for Transfer {
    fn from(request: TransferLeaderRequest<Types>) -> Self {
        Self {
            from: (*request.from_leader()).into(),
            to: *request.to_node_id(),
            last: to_stored(request.last_log_id().copied()),
        }
    }
}

impl TryFrom<Transfer> for TransferLeaderRequest<Types> {
    type Error = Fault;

    fn try_from(transfer: Transfer) -> Result<Self, Fault> {
        Ok(Self::new(transfer.from.try_into()?, transfer.to, from_stored(transfer.last)))
    }
}

impl From<TransferLeaderResponse<Types>> for Transferred {
    fn from(response: TransferLeaderResponse<Types>) -> Self {
        match response {
            Ok(()) => Self::Accepted,
            Err(TransferLeaderError::VoteChanged { expected, actual }) => {
                Self::VoteChanged { expected: expected.into(), actual: actual.into() }
            }
            Err(TransferLeaderError::LogNotFlushed { expected, actual }) => {
                Self::EntriesMissing { expected: to_stored(expected), actual: to_stored(actual) }
            }
        }
    }
}

impl TryFrom<Transferred> for TransferLeaderResponse<Types> {
    type Error = Fault;

    fn try_from(transferred: Transferred) -> Result<Self, Fault> {
        Ok(match transferred {
            Transferred::Accepted => Ok(()),
            Transferred::VoteChanged { expected, actual } => Err(TransferLeaderError::VoteChanged {
                expected: expected.try_into()?,
                actual: actual.try_into()?,
            }),
            Transferred::EntriesMissing { expected, actual } => Err(TransferLeaderError::LogNotFlushed {
                expected: from_stored(expected),
                actual: from_stored(actual),
            }),
        })
    }
}

impl SnapshotEnd {
    pub(crate) fn new(vote: types::Vote, meta: SnapshotMeta) -> Self {
        let SnapshotMeta { last_log_id, last_membership } = meta;
        Self { vote: vote.into(), last: to_stored(last_log_id), membership: last_membership.into() }
    }

    pub(crate) fn into_parts(self) -> Result<(types::Vote, SnapshotMeta), Fault> {
        let meta = SnapshotMeta {
            last_log_id: from_stored(self.last),
            last_membership: self.membership.try_into()?,
        };
        Ok((self.vote.try_into()?, meta))
    }
}
