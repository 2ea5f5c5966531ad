//! Health checks: conditions under which guests cannot book, pay or get their mail, although all groups have a leader.
//!
//! Whoever runs a check reports its result to the node. The node logs each change, and announces the failing checks with its status.

use std::collections::BTreeMap;
use std::sync::Arc;

use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// A health check. Sent: variants are only appended.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum HealthCheck {
    /// Writes to the log succeed and end in time.
    Disk,
    /// Leaders commit their entries, and replicas advance.
    Replication,
    /// The bank responds, and accepts the key.
    Bank,
    /// The mail server accepts mail.
    Mail,
    /// The edge's certificate matches its key, and does not expire soon.
    Certificate,
    /// The same for the node's certificate in its cluster.
    NodeCertificate,
    /// This instance of the store is the one that acts on the bank and sends mail.
    Instance,
    /// Backups are written, can be read back, and have passed their last drill.
    Backup,
    /// Payments are compared with the bank on schedule, and every step succeeds.
    Reconciliation,
    /// Neither the target of backups nor the bank has a later history than the store.
    History,
    /// The store was compared with one of them since the start.
    Witness,
    /// The clock agrees with that of a server that the installation uses.
    Clock,
    /// The public address still answers.
    Address,
}

/// The failing checks of a node, each with its cause and remedy in one sentence.
pub type FailingChecks = BTreeMap<HealthCheck, String>;

impl HealthCheck {
    /// All checks.
    pub const ALL: [Self; 13] = [
        Self::Disk,
        Self::Replication,
        Self::Bank,
        Self::Mail,
        Self::Certificate,
        Self::NodeCertificate,
        Self::Instance,
        Self::Backup,
        Self::Reconciliation,
        Self::History,
        Self::Witness,
        Self::Clock,
        Self::Address,
    ];
}

/// The state of scheduled backups, which the node that makes them announces.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct BackupReport {
    /// When it was reported.
    pub at: Timestamp,
    /// A folder, or `s3://BUCKET/PREFIX`.
    pub target: String,
    /// Whether the target outlasts this machine.
    pub is_off_site: bool,
    /// A restore would have everything that was acknowledged until then.
    pub good_until: Option<Timestamp>,
    /// The time of the newest full backup.
    pub full_at: Option<Timestamp>,
    /// When the last drill passed.
    pub drilled_at: Option<Timestamp>,
    /// From the point of the last restore until the restore: changes of this period are lost.
    pub lost: Option<(Timestamp, Timestamp)>,
}

/// Damage that no other machine can repair.
#[derive(Debug, Clone, Copy)]
pub enum Damage<'a> {
    /// The log of a single machine.
    Log,
    /// Each state of this group.
    Group(&'a str),
    /// Each replica of a group, of which one has only lost its log.
    LogOfGroup {
        /// The group.
        group: &'a str,
        /// The node of that replica.
        node: &'a str,
    },
}

/// The source of remedies for damage. Only the server can name the commands and paths of its installation.
#[derive(Clone, derive_more::Debug)]
#[debug("DamageAdvice")]
pub struct DamageAdvice(Arc<dyn Fn(Damage<'_>) -> String + Send + Sync>);

impl DamageAdvice {
    /// Uses this function.
    pub fn new(advise: impl Fn(Damage<'_>) -> String + Send + Sync + 'static) -> Self {
        Self(Arc::new(advise))
    }

    /// The remedy.
    pub fn of(&self, damage: Damage<'_>) -> String {
        (self.0)(damage)
    }
}

impl Default for DamageAdvice {
    fn default() -> Self {
        Self::new(|_| "restore a backup".to_owned())
    }
}
