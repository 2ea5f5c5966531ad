//! The status that a node reports for a replica, and how a replica starts. The runtime fills in the status; routing, the
//! directory and the cluster API read it.

use std::collections::{BTreeMap, BTreeSet};

use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::engine::{Digest, Upgrade, Version};

/// The status of a group's replica on one node.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ReplicaStatus {
    /// `reservations/0`.
    pub group: String,
    /// The raft id. It is generated when the replica is created, and never used again.
    pub id: u64,
    /// The replica's Raft state.
    pub role: RaftRole,
    /// Whether this replica leads.
    pub leader: bool,
    /// The current term.
    pub term: u64,
    /// The leader's raft id and node, if this replica has received a message of the leader.
    pub led_by: Option<(u64, String)>,
    /// The voters and their nodes.
    pub voters: BTreeMap<u64, String>,
    /// The learners and their nodes.
    pub learners: BTreeMap<u64, String>,
    /// Whether a change of voters is in its joint phase.
    pub joint: bool,
    /// Index of the last log entry applied here.
    pub applied: u64,
    /// Index of the last log entry stored here.
    pub last_log: u64,
    /// On the leader: the last log index known to match on each other replica; `None` while unknown.
    pub matched: BTreeMap<u64, Option<u64>>,
    /// Bytes of state on disk.
    pub bytes: u64,
    /// Calls in progress.
    pub busy: usize,
    /// Recent rate of accepted calls.
    pub calls_per_second: u32,
    /// Recent CPU time of its turns, queries to the leader, calls from other nodes and outbox, in microseconds per second.
    pub cpu_micros: u32,
    /// Rows in the outbox, counted up to a limit.
    pub outbox: usize,
    /// The first hundred parked outbox rows: row number and reason.
    pub parked: Vec<(u64, String)>,
    /// How often the replica failed and was reopened since the process started.
    pub restarts: u32,
    /// Why the replica was quarantined, if it was.
    pub quarantined: Option<String>,
    /// Whether effects wait for an operator to release them, after a restore.
    pub effects_held: bool,
    /// The rules that the group has activated, as far as this replica has applied.
    pub version: Version,
    /// The rules of this replica's program.
    pub supported: Version,
    /// How far the group's clock is ahead of this node's, in seconds; 0 while they agree.
    pub clock_ahead_secs: u64,
    /// Notices for operators about the state, one line each.
    pub attention: Vec<String>,
    /// Why the replica must be replaced: its data on the node's disk is damaged, or missing.
    pub damaged: Option<String>,
    /// The result of the group's last check, if there was one.
    pub last_check: Option<LastCheck>,
    /// When the check after that one is due.
    pub next_check_at: Option<Timestamp>,
    /// The entry at which the replica has stopped because a turn panics.
    pub poison: Option<PoisonEntry>,
    /// On the leader: the replicas that can be reached, but have not advanced for a while although they lack entries.
    pub stalled: BTreeSet<u64>,
    /// The digest of the turns that were run here.
    pub digest: Digest,
    /// The latest digest that this replica has shared with a majority of the voters.
    pub confirmed: Digest,
    /// Set while the replica is behind a barrier, once that is on its disk.
    pub barrier: Option<BarrierStatus>,
    /// The cause of its quarantine, if that has a remedy of its own.
    pub cause: Option<QuarantineCause>,
}

/// A cause of a quarantine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuarantineCause {
    /// The disk fails or is full. The replica is opened again and again, and goes on when the disk works.
    Disk,
    /// Its log was set aside or removed, but it still has its state.
    LogLost,
}

/// The status of a replica behind a barrier.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct BarrierStatus {
    pub upgrade: Upgrade,
    pub rehearsal: Rehearsal,
}

/// How far a replica has [rehearsed](crate::engine::EngineCore::rehearse) its migration.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Rehearsal {
    /// Its node does not run the rules of the upgrade yet.
    #[default]
    NotBegun,
    /// With the percentage of its rows.
    Running(u64),
    /// With the digest of the result.
    Passed(u128),
    /// With the reason.
    Failed(String),
}

/// A log entry with a turn that panics.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PoisonEntry {
    pub index: u64,
    /// The id for [`EngineCore::skip_turns`](crate::engine::EngineCore::skip_turns).
    pub turn: u64,
}

/// The result of a group's last check. Stored in the group's state.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct LastCheck {
    /// When it ended.
    pub at: Timestamp,
    /// The number of the group's rows, which is the measure of its cost.
    pub rows: u64,
    /// Violated invariants and differences between replicas, one line each. Long lists are cut off.
    pub violations: Vec<String>,
    /// Skipped checks, with the reason, one line each.
    pub not_checked: Vec<String>,
}

/// The Raft state of a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RaftRole {
    /// Leads.
    Leader,
    /// Votes, and does not lead.
    Follower,
    /// Does not vote, or has not received its group's membership yet.
    #[default]
    Learner,
}

impl ReplicaStatus {
    /// How many log entries a replica lacks, by the leader's last information.
    pub fn lag_of(&self, replica: u64) -> Option<u64> {
        // A replica without a match, because a snapshot is on its way to it, lacks the whole log.
        let lag =
            |matched: &Option<u64>| matched.map_or(self.last_log + 1, |at| self.last_log.saturating_sub(at));
        self.matched.get(&replica).map(lag)
    }

    /// The raft ids of all voters and learners, and their nodes.
    pub fn members(&self) -> impl Iterator<Item = (u64, &str)> {
        self.voters.iter().chain(&self.learners).map(|(id, node)| (*id, node.as_str()))
    }
}

/// How a replica starts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StartMode {
    /// As the only voter of a new group.
    Bootstrap,
    /// Without members, until the group's leader sends entries or a snapshot.
    Join,
}
