//! Compares the results of a group's replicas. Pure.

use serde::{Deserialize, Serialize};

use super::replica::{CheckedReplica, ReplicaCheckFailure};

/// The result of checking a group.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct GroupCheck {
    /// The number of rows.
    pub rows: u64,
    /// The number of replicas that were checked.
    pub replicas: u32,
    /// Violated invariants and differences between replicas, one line each.
    pub violations: Vec<String>,
    /// Skipped checks, with the reason, one line each.
    pub not_checked: Vec<String>,
    /// How long the check took, in milliseconds.
    pub millis: u64,
}

/// A replica of the group, with its result or the reason why there is none.
pub(crate) struct Checked {
    pub node: String,
    pub result: Result<CheckedReplica, Failure>,
}

/// Why a replica has no result.
pub(crate) enum Failure {
    /// Its state cannot be read, or is damaged.
    Damaged(String),
    /// Another attempt may succeed.
    Interrupted(String),
    /// The replica cannot be checked at present.
    Absent(String),
}

/// Whether another attempt may give more results.
pub(crate) fn is_incomplete(replicas: &[Checked]) -> bool {
    let interrupted = |replica: &Checked| matches!(replica.result, Err(Failure::Interrupted(_)));
    let invariants = |replica: &Checked| replica.result.as_ref().is_ok_and(|one| one.violations.is_some());
    replicas.iter().any(interrupted) || !replicas.iter().any(invariants)
}

/// The result of the group from those of its replicas.
pub(crate) fn compare(replicas: Vec<Checked>) -> GroupCheck {
    let mut check = GroupCheck::default();
    let mut states = Vec::new();
    let mut invariants = false;
    for Checked { node, result } in replicas {
        match result {
            Ok(found) => {
                check.replicas += 1;
                check.rows = check.rows.max(found.rows);
                states.push((node.clone(), found.entry, found.checksum));
                invariants |= found.violations.is_some();
                check.violations.extend(found.violations.unwrap_or_default());
                let on = if node.is_empty() { String::new() } else { format!(" of {node}") };
                let in_memory = found.memory_violations.into_iter();
                check
                    .violations
                    .extend(in_memory.map(|violation| format!("{violation} (in the memory{on})")));
            }
            Err(Failure::Damaged(why)) if node.is_empty() => check.violations.push(why),
            Err(Failure::Damaged(why)) => {
                check.violations.push(format!("the replica on {node} is damaged: {why}"));
            }
            Err(Failure::Interrupted(why) | Failure::Absent(why)) if node.is_empty() => {
                check.not_checked.push(why);
            }
            Err(Failure::Interrupted(why) | Failure::Absent(why)) => {
                check.not_checked.push(format!("the replica on {node}: {why}"));
            }
        }
    }
    check.violations.extend(difference(&states));
    if !invariants && check.violations.is_empty() {
        check.not_checked.push("the invariants: no replica has checked them".to_owned());
    }
    check
}

/// The difference between replicas, from the node, the entry and the checksum of each.
fn difference(states: &[(String, u64, u128)]) -> Option<String> {
    let (_, entry, first) = states.first()?;
    if states.iter().all(|(_, _, sum)| sum == first) {
        return None;
    }
    let listed: Vec<_> = states.iter().map(|(node, _, sum)| format!("{node} {:08x}", sum >> 96)).collect();
    let with = |sum: u128| states.iter().filter(|(_, _, other)| *other == sum).count();
    let majority = states.iter().find(|(_, _, sum)| with(*sum) * 2 > states.len());
    let what = match majority {
        Some((_, _, sum)) => {
            let others = states.iter().filter(|(_, _, other)| other != sum).map(|(node, ..)| node.as_str());
            format!(
                "the state of {} differs from that of most replicas",
                others.collect::<Vec<_>>().join(" and ")
            )
        }
        None => "its replicas differ".to_owned(),
    };
    Some(format!("{what} at entry {entry}: {}", listed.join(", ")))
}

impl From<ReplicaCheckFailure> for Failure {
    fn from(failure: ReplicaCheckFailure) -> Self {
        match failure {
            ReplicaCheckFailure::Damaged(why) => Self::Damaged(why),
            ReplicaCheckFailure::Interrupted(why) => Self::Interrupted(why),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checked(node: &str, sum: u128, invariants: Option<&str>) -> Checked {
        let violations = invariants.map(|text| text.lines().map(str::to_owned).collect());
        let found = CheckedReplica {
            entry: 7,
            rows: 3,
            checksum: sum << 96,
            violations,
            memory_violations: Vec::new(),
        };
        Checked { node: node.to_owned(), result: Ok(found) }
    }

    fn failed(node: &str, failure: Failure) -> Checked {
        Checked { node: node.to_owned(), result: Err(failure) }
    }

    #[test]
    fn what_differs_is_a_violation_and_what_is_absent_is_not_checked() {
        let same = compare(vec![checked("n1", 1, None), checked("n2", 1, Some("")), checked("n3", 1, None)]);
        assert_eq!((same.replicas, same.rows, same.violations.len(), same.not_checked.len()), (3, 3, 0, 0));

        let one =
            compare(vec![checked("n1", 1, None), checked("n2", 2, Some("a\nb")), checked("n3", 1, None)]);
        let difference = "the state of n2 differs from that of most replicas at entry 7: n1 00000001, n2 00000002, n3 00000001";
        assert_eq!(one.violations, ["a", "b", difference]);

        let two = compare(vec![checked("n1", 1, None), checked("n2", 2, Some(""))]);
        assert_eq!(two.violations, ["its replicas differ at entry 7: n1 00000001, n2 00000002"]);

        let absent = failed("n2", Failure::Absent("it cannot be reached".into()));
        let absent = compare(vec![checked("n1", 1, Some("")), absent]);
        assert_eq!(absent.not_checked, ["the replica on n2: it cannot be reached"]);
        assert_eq!((absent.replicas, absent.violations.len()), (1, 0));

        let damaged =
            compare(vec![checked("n1", 1, Some("")), failed("n2", Failure::Damaged("a row".into()))]);
        assert_eq!(damaged.violations, ["the replica on n2 is damaged: a row"]);

        let none = compare(vec![checked("n1", 1, None)]);
        assert_eq!(none.not_checked, ["the invariants: no replica has checked them"]);
    }

    #[test]
    fn a_check_is_repeated_while_that_may_help() {
        let interrupted = || failed("n2", Failure::Interrupted("a snapshot".into()));
        let absent = || failed("n2", Failure::Absent("down".into()));
        assert!(is_incomplete(&[checked("n1", 1, Some("")), interrupted()]));
        assert!(!is_incomplete(&[checked("n1", 1, Some("")), absent()]));
        // The replica that was to check the invariants is gone: another one does it.
        assert!(is_incomplete(&[checked("n1", 1, None), absent()]));
    }
}
