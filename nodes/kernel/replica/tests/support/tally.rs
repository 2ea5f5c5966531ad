//! A service that counts how often each number was put into it.

use std::collections::BTreeMap;

use group::{Service, Tree, Turn, View};
use protocol::{Access, Contract, Principal, ReadConsistency, Route};
use serde::{Deserialize, Serialize};

pub struct TallyContract;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum Put {
    /// Counts a number.
    One(u64),
    /// Adds a row of this many bytes to the state.
    Ballast(u64, u32),
    /// Counts 0, and adds a row whose key has this many bytes.
    Key(u32),
    /// Counts 0, and panics.
    Panic,
    /// Counts a number, after a recent sign-in.
    Sensitive(u64),
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum Get {
    All,
    Nearby,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, thiserror::Error)]
#[error("never")]
pub struct Never;

impl Contract for TallyContract {
    const SERVICE: &'static str = "tally";
    type Command = Put;
    type Reply = u64;
    type Refusal = Never;
    type Query = Get;
    type Answer = BTreeMap<u64, u64>;

    fn route_command(_: &Put) -> Route {
        Route::SINGLE
    }
    fn route_query(_: &Get) -> Route {
        Route::SINGLE
    }
    fn query_consistency(query: &Get) -> ReadConsistency {
        match query {
            Get::All => ReadConsistency::Leader,
            Get::Nearby => ReadConsistency::BoundedStaleness,
        }
    }
    fn command_access(put: &Put) -> Access {
        let access = Access::scopes(&["tally:write"]);
        if matches!(put, Put::Sensitive(_)) { access.sensitive() } else { access }
    }
    fn has_preview(put: &Put) -> bool {
        matches!(put, Put::One(_) | Put::Sensitive(_))
    }
    fn query_access(_: &Get) -> Access {
        Access::ANYONE
    }
}

pub const COUNTS: Tree<u64, u64> = Tree::new(32, "counts");
/// While this number is stored, the invariants are checked until further numbers were put: a check that blocks commands
/// does not end in time.
pub const WAITS_FOR_COMMITS: u64 = u64::MAX;
/// How many numbers that are.
const COMMITS_AWAITED: u64 = 20;
const BALLAST: Tree<u64, Vec<u8>> = Tree::new(33, "ballast");
const KEYS: Tree<String, ()> = Tree::new(34, "keys");

/// Keeps the total in memory as well, which detects a snapshot that did not refresh it.
#[derive(Default)]
pub struct Tally {
    total: std::sync::Mutex<u64>,
}

impl Service for Tally {
    type Contract = TallyContract;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn apply(&self, turn: &mut Turn<'_, Self>, put: Put) -> Result<u64, Never> {
        match put {
            Put::One(number) | Put::Sensitive(number) => {
                let count = turn.get(&COUNTS, &number).unwrap_or_default() + 1;
                turn.put(&COUNTS, &number, &count);
                turn.note(());
                Ok(count)
            }
            Put::Ballast(number, bytes) => {
                turn.put(&BALLAST, &number, &vec![number as u8; bytes as usize]);
                Ok(0)
            }
            Put::Key(bytes) => {
                turn.put(&KEYS, &"k".repeat(bytes as usize), &());
                self.apply(turn, Put::One(0))
            }
            Put::Panic => {
                self.apply(turn, Put::One(0))?;
                panic!("a bug in the service");
            }
        }
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, view: &View<'_>, _: &Principal, _: Get) -> Result<BTreeMap<u64, u64>, Never> {
        Ok(view.all(&COUNTS).collect())
    }

    fn opened(&self, view: &View<'_>) {
        *self.total.lock().unwrap() = view.all(&COUNTS).map(|(_, count)| count).sum();
    }

    fn committed(&self, notes: Vec<()>) {
        *self.total.lock().unwrap() += notes.len() as u64;
    }

    /// A number is stored when it is put for the first time.
    fn violations(&self, view: &View<'_>) -> Vec<String> {
        let rows = view.all(&COUNTS).count();
        if view.has(&COUNTS, &WAITS_FOR_COMMITS) {
            let (begun, before) = (std::time::Instant::now(), *self.total.lock().unwrap());
            while *self.total.lock().unwrap() < before + COMMITS_AWAITED {
                if begun.elapsed() > super::LONG / 2 {
                    return vec!["no number is put while the invariants are checked".to_owned()];
                }
                std::thread::sleep(std::time::Duration::from_millis(1));
            }
            if view.all(&COUNTS).count() != rows {
                return vec!["the view has changed".to_owned()];
            }
        }
        let never_put = view.all(&COUNTS).filter(|(_, count)| *count == 0);
        never_put.map(|(number, _)| format!("{number} is stored and was never put")).collect()
    }

    fn memory_violations(&self, view: &View<'_>, part: usize) -> Option<Vec<String>> {
        let counted: u64 = view.all(&COUNTS).map(|(_, count)| count).sum();
        let total = *self.total.lock().unwrap();
        let wrong = || vec![format!("{counted} counted, {total} in memory")];
        (part == 0).then(|| if counted == total { Vec::new() } else { wrong() })
    }
}
