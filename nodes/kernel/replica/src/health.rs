//! Health checks: conditions under which guests cannot book, pay or get their mail, although all groups have a leader.
//!
//! Whoever runs a check reports its result to the node. The node logs each change, and announces the failing checks with its status.

use std::collections::BTreeMap;

use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// A health check. Sent: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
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
}

/// The failing checks of a node, each with its cause and remedy in one sentence.
pub type FailingChecks = BTreeMap<HealthCheck, String>;

impl HealthCheck {
    /// All checks.
    pub const ALL: [Self; 9] = [
        Self::Disk,
        Self::Replication,
        Self::Bank,
        Self::Mail,
        Self::Certificate,
        Self::NodeCertificate,
        Self::Instance,
        Self::Backup,
        Self::Reconciliation,
    ];

    /// The name in metrics and in the log.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Disk => "disk",
            Self::Replication => "replication",
            Self::Bank => "bank",
            Self::Mail => "mail",
            Self::Certificate => "certificate",
            Self::NodeCertificate => "node_certificate",
            Self::Instance => "instance",
            Self::Backup => "backup",
            Self::Reconciliation => "reconciliation",
        }
    }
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

/// The remedy for damaged data of which no other machine has a copy.
pub const RESTORE_ADVICE: &str = "restore a backup into a new directory with `auberge restore FILE --key cluster.key --data DIR`, \
                                  and keep this one for examination";
