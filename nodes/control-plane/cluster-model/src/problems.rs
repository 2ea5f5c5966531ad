//! Faults of a running installation. Status, `doctor`, `auberge health`, Today, the administrators' emails and the heartbeat all
//! read this one list. Advice about settings is not part of it.

use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

/// A fault that somebody has to look into.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterProblem")]
pub struct Problem {
    /// The subject
    pub kind: ProblemKind,
    /// The cause and the remedy, for an operator
    pub detail: String,
}

/// The subject of a problem.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Enum, strum::IntoStaticStr,
)]
#[oai(rename = "ClusterProblemKind", rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ProblemKind {
    /// Stored data is damaged, or fails its check
    Damage,
    /// A group does not serve
    Outage,
    /// The store is older than its backups or the bank's records, as after an earlier disk image was put back
    GoneBack,
    /// Since the start, neither the target of backups nor the bank has confirmed that the store is the latest
    Unverified,
    /// Emails and payments are held back until this store takes over
    Held,
    /// Another instance of the store has taken over, or this one cannot record that it has
    Instance,
    /// A clock is wrong or in doubt
    Clock,
    /// A disk is nearly full, or fails
    Disk,
    /// Backups fail
    Backup,
    /// The bank cannot be reached, or payments cannot be compared with it
    Bank,
    /// The mail server does not accept emails
    Mail,
    /// A certificate is not valid, or expires soon
    Certificate,
    /// The public address has stopped answering
    Address,
    /// The exchange with a channel manager fails
    Portal,
    /// A service's records need a decision, such as a payment that was charged twice
    Records,
    /// A bank request, a message or a document has failed permanently; an email to a bad address does not count
    Parked,
    /// A node is down, cut off or behind
    Node,
    /// An upgrade is unfinished
    Upgrade,
    /// A service is on a node where the placement rules do not allow it
    Placement,
}

impl Problem {
    /// A problem of this kind.
    pub fn new(kind: ProblemKind, detail: impl Into<String>) -> Self {
        Self { kind, detail: detail.into() }
    }

    /// The problems to tell an innkeeper, the worst first: without those that only follow from damage.
    pub fn causes(all: &[Self]) -> Vec<Self> {
        use ProblemKind::{Backup, Bank, Damage, Node, Outage};
        let damaged: Vec<&str> = all.iter().filter(|one| one.kind == Damage).flat_map(Self::groups).collect();
        let mut causes = all.to_vec();
        causes.retain(|one| {
            let groups = one.groups();
            !matches!(one.kind, Outage | Backup | Bank | Node)
                || groups.is_empty()
                || groups.iter().any(|group| !damaged.contains(group))
        });
        causes.sort_by_key(|one| one.kind);
        causes
    }

    /// The groups that the detail names.
    fn groups(&self) -> Vec<&str> {
        let words = self.detail.split([' ', ',', ':', ';', '.', '(', ')']);
        words
            .filter(|word| word.split_once('/').is_some_and(|(_, shard)| shard.parse::<u16>().is_ok()))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn damage_comes_first_and_without_its_consequences() {
        let all = [
            Problem::new(ProblemKind::Backup, "a restore would lose all of reservations/0. The others go on"),
            Problem::new(ProblemKind::Backup, "backups to /mnt/0 fail"),
            Problem::new(ProblemKind::Outage, "reservations/0, users/0 have no leader"),
            Problem::new(ProblemKind::Damage, "a replica of reservations/0 is quarantined"),
        ];
        assert_eq!(Problem::causes(&all), [3, 2, 1].map(|at: usize| all[at].clone()));
    }
}
