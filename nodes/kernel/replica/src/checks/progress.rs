//! The checks of a node's groups: their ids, their progress, and their results.

use std::collections::{BTreeMap, VecDeque};
use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};

use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use super::compare::GroupCheck;

/// Checks of one group whose results are kept, with those in progress.
const KEPT_MAX: usize = 8;

/// Identifies a check, so that it can be followed from any node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("{_0:032x}")]
pub struct CheckId(u128);

impl CheckId {
    /// A new id.
    pub fn random() -> Self {
        Self(rand::random())
    }
}

impl FromStr for CheckId {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        u128::from_str_radix(text, 16).map(Self)
    }
}

/// How far the check of a group is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckProgress {
    /// It is in progress.
    Running {
        /// Rows that were read by the replica that has read most.
        rows: u64,
    },
    /// It has ended.
    Ended(GroupCheck),
}

/// The last checks of each group that this node leads or led.
#[derive(Default)]
pub(crate) struct GroupChecks(Mutex<BTreeMap<String, Checks>>);

#[derive(Default)]
struct Checks {
    last: VecDeque<(CheckId, watch::Receiver<CheckProgress>)>,
    turn: Turn,
}

/// Lets the checks of a group run one after the other.
pub(crate) type Turn = Arc<tokio::sync::Mutex<()>>;

impl GroupChecks {
    /// Calls `start` to start a check, unless the check was started already. `None` if too many are in progress.
    pub fn start(
        &self,
        group: &str,
        id: CheckId,
        start: impl FnOnce(watch::Sender<CheckProgress>, Turn),
    ) -> Option<watch::Receiver<CheckProgress>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let Checks { last, turn } = all.entry(group.to_owned()).or_default();
        if let Some((_, progress)) = last.iter().find(|(known, _)| *known == id) {
            return Some(progress.clone());
        }
        if last.len() == KEPT_MAX {
            // The channel of a check that panicked is closed.
            let ended = |(_, progress): &(CheckId, watch::Receiver<CheckProgress>)| {
                matches!(*progress.borrow(), CheckProgress::Ended(_)) || progress.has_changed().is_err()
            };
            let oldest = last.iter().position(ended)?;
            last.remove(oldest);
        }
        let (sender, progress) = watch::channel(CheckProgress::Running { rows: 0 });
        last.push_back((id, progress.clone()));
        start(sender, Arc::clone(turn));
        Some(progress)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_of_an_id_is_read_again() {
        let id = CheckId::random();
        assert_eq!(id.to_string().parse(), Ok(id));
        assert!("no id".parse::<CheckId>().is_err());
    }

    #[test]
    fn checks_are_started_once_and_limited() {
        let checks = GroupChecks::default();
        let ids: Vec<_> = (0..=KEPT_MAX).map(|_| CheckId::random()).collect();
        let mut running = Vec::new();
        for id in &ids[..KEPT_MAX] {
            assert!(checks.start("till/0", *id, |sender, _| running.push(sender)).is_some());
            assert!(checks.start("till/0", *id, |_, _| panic!("started twice")).is_some());
        }
        assert!(checks.start("till/0", ids[KEPT_MAX], |_, _| panic!("one too many")).is_none());
        assert!(checks.start("till/1", ids[KEPT_MAX], |sender, _| running.push(sender)).is_some());
        running[3].send_replace(CheckProgress::Ended(GroupCheck::default()));
        assert!(checks.start("till/0", ids[KEPT_MAX], |sender, _| running.push(sender)).is_some());
    }
}
