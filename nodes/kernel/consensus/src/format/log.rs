//! The stored formats of the log and the state.

use std::collections::{BTreeMap, BTreeSet};

use openraft::EntryPayload;
use openraft::vote::RaftLeaderId;
use serde::{Deserialize, Serialize, Serializer};
use store::Fault;

use crate::types::{self, LogEntry, Payloads, RaftNode};

/// Identifies an entry: a term has at most one leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LogId {
    pub term: u64,
    pub index: u64,
}

/// The vote of a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Vote {
    pub term: u64,
    /// Always present in a valid vote.
    pub voted_for: Option<u64>,
    /// Whether a majority has elected that replica.
    pub committed: bool,
}

/// An entry of the log. A row of the log contains a list of them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Entry {
    pub id: LogId,
    pub payload: Payload,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Payload {
    /// A new leader begins its term with it.
    Blank,
    Normal(Payloads),
    Membership(Membership),
}

/// The members of a group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Membership {
    /// The voters; the old and the new ones during a change.
    pub voters: Vec<BTreeSet<u64>>,
    /// All members. Non-voters are learners.
    pub nodes: BTreeMap<u64, RaftNode>,
}

/// The membership as of the last applied entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedMembership {
    /// The entry that contained it.
    pub id: Option<LogId>,
    pub membership: Membership,
}

/// The owner of a state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Identity {
    pub group: String,
    pub replica: u64,
}

/// Serialises entries of openraft as a list of [`Entry`], one after the other, without copying their payloads.
pub(crate) struct Entries<'a>(pub &'a [LogEntry]);

impl Serialize for Entries<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.iter().map(|entry| Entry::from(entry.clone())))
    }
}

impl From<types::LogId> for LogId {
    fn from(id: types::LogId) -> Self {
        Self { term: id.leader_id.term, index: id.index }
    }
}

impl From<LogId> for types::LogId {
    fn from(id: LogId) -> Self {
        Self::new_term_index(id.term, id.index)
    }
}

impl From<types::Vote> for Vote {
    fn from(vote: types::Vote) -> Self {
        let leader = vote.leader_id;
        Self { term: leader.term, voted_for: Some(leader.voted_for), committed: vote.committed }
    }
}

impl TryFrom<Vote> for types::Vote {
    type Error = Fault;

    fn try_from(vote: Vote) -> Result<Self, Fault> {
        let voted_for = vote.voted_for.ok_or_else(|| Fault::Corrupt("a vote for no replica".to_owned()))?;
        Ok(Self { leader_id: RaftLeaderId::new(vote.term, voted_for), committed: vote.committed })
    }
}

impl From<LogEntry> for Entry {
    fn from(entry: LogEntry) -> Self {
        let payload = match entry.payload {
            EntryPayload::Blank => Payload::Blank,
            EntryPayload::Normal(payload) => Payload::Normal(payload),
            EntryPayload::Membership(membership) => Payload::Membership(membership.into()),
        };
        Self { id: entry.log_id.into(), payload }
    }
}

impl Entry {
    /// The same entry for openraft.
    pub(crate) fn into_log_entry(self) -> Result<LogEntry, Fault> {
        let payload = match self.payload {
            Payload::Blank => EntryPayload::Blank,
            Payload::Normal(payload) => EntryPayload::Normal(payload),
            Payload::Membership(membership) => EntryPayload::Membership(membership.try_into()?),
        };
        Ok(LogEntry { log_id: self.id.into(), payload })
    }
}

impl From<types::Members> for Membership {
    fn from(membership: types::Members) -> Self {
        Self {
            voters: membership.get_joint_config().clone(),
            nodes: membership.nodes().map(|(id, node)| (*id, node.clone())).collect(),
        }
    }
}

impl TryFrom<Membership> for types::Members {
    type Error = Fault;

    fn try_from(membership: Membership) -> Result<Self, Fault> {
        Self::new(membership.voters, membership.nodes)
            .map_err(|error| Fault::Corrupt(format!("a membership: {error}")))
    }
}

impl From<types::Membership> for AppliedMembership {
    fn from(applied: types::Membership) -> Self {
        Self { id: applied.log_id().map(LogId::from), membership: applied.membership().clone().into() }
    }
}

impl TryFrom<AppliedMembership> for types::Membership {
    type Error = Fault;

    fn try_from(applied: AppliedMembership) -> Result<Self, Fault> {
        Ok(Self::new(applied.id.map(Into::into), applied.membership.try_into()?))
    }
}
