//! The runtime of the kernel: turns a service into a supervised actor group and keeps it running.
//!
//! A [`Node`] hosts replicas. Each replica has a ractor supervisor with three actors: the proposer (commands), the
//! outbox (events and effects) and the clock (timers, and the expiry of idempotency keys), around one consensus replica
//! and one state. A failed actor is restarted. A replica whose log cannot be applied is reopened, and quarantined after
//! some attempts, while the node's other groups continue. A replica that needs a newer program is closed, and tried again
//! from time to time.
//!
//! Invariants:
//! - the receiving group verifies the token of a call before anything is proposed;
//! - queues are bounded: a call that exceeds the bound is refused immediately;
//! - only the leader's outbox and clock are active;
//! - a replica's raft id is random and never used again: a message to one replica cannot reach another, and a disk that
//!   lost its state is not taken for the replica that had it;
//! - a replica whose group was recovered without it is closed as soon as its node learns of that, and not opened again.
//!
//! On a single node, [`Node::host`] opens all groups. In a cluster, a node is [connected](Node::connect) with the
//! others over a mesh, [registers](Node::register) the services that it can host, [reopens](Node::reopen_all) its
//! replicas, and executes the directory's tasks ([`Task`]). Nodes announce their status to each other
//! ([`ClusterView`]): calls are routed by it, and the directory plans by it. When the session with a node is lost, the
//! groups that it led elect leaders immediately. A node that stops transfers its leaderships first.
//!
//! Deliberately absent: anything about hotels; replica placement.

// The shared test support refers to this crate by its name.
#[cfg(test)]
extern crate self as replica;

mod calls;
mod change_notifier;
mod checks;
mod clock_report;
mod cluster;
mod cluster_snapshot;
mod cpu;
mod delivery_pause;
mod group_checks;
mod health;
#[cfg(test)]
#[path = "../tests/support/keys.rs"]
mod keys;
mod limits;
mod node;
mod node_requests;
mod outbox;
mod pins;
mod requests;
mod spawn;
mod supervision;
mod tasks;
mod traces;

pub use checks::{
    CheckId, CheckProgress, CheckedReplica, GroupCheck, ReplicaCheckFailure, ReplicaCheckProgress,
};
pub use clock_report::{clock_problem, duration, group_clock_problem};
pub use cluster::view::{ClusterView, GroupLocation, NodeInfo, NodeStatus, ObservedNode, unconnected};
pub use cluster_snapshot::{ClusterSnapshot, Cut, LogPart, SnapshotError, Written};
pub use consensus::LogPosition;
pub use delivery_pause::Doubt;
pub use group::{BarrierStatus, QuarantineCause, RaftRole, Rehearsal, ReplicaStatus, StartMode};
pub use health::{BackupReport, Damage, DamageAdvice, FailingChecks, HealthCheck};
pub use limits::Limits;
pub use node::{
    HostError, Launcher, Node, NodeOptions, NodeVacuums, ReplicaVacuum, Rounds, active_groups, give_up_log,
    give_up_replica, skipped_turns,
};
pub use node_requests::Respond;
pub use outbox::{OutboxList, OutboxRow, RowKind, RowPlace};
pub use tasks::{Task, TaskError, TaskOutput};
