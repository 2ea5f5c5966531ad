//! The rules of a group. An entry is run only by the rules that proposed it.
//!
//! A program has one set of rules for each service, with a [`Version`], and a state records the version that runs its entries. A log
//! goes from one version to the next like this:
//!
//! ```text
//! Activate(1)  command  command  Barrier(to 2)  command  Activate(2)  command
//!              └ run by rules 1 ┘               └ not run ┘           └ run by rules 2
//! ```
//!
//! Behind the barrier no turn runs, so the programs of both versions can follow the log. That is when nodes are restarted. The later
//! program is *dormant* there: it does not read the service's rows, and changes none until it applies `Activate(2)`, which migrates them.
//! Until then, `Activate(1)` calls the upgrade off.

use std::collections::BTreeMap;
use std::sync::Arc;

use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};
use store::{Batch, Fault, State};
use tokio::sync::watch;

use super::batch::PendingBatch;
use super::migrate::{migrate, rehearse};
use super::rows::{BARRIER, META, RELEASE_OF_RULES};
use super::{EngineCore, Entry, Halt, LogEntry, Meta, guarded, service_name};
use crate::catalog::Catalog;
use crate::service::Service;
use crate::view::View;

/// The release of this program.
pub const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// The number of the engine's own rules. As [`Service::RULES`], for its entries and rows; raising it pauses every service.
const ENGINE_RULES: u32 = 2;

/// The number of a set of rules, written `ENGINE.SERVICE`. The default is that of a new group, which has no rules yet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("{}.{}", self.engine, self.service)]
pub struct Version {
    /// The number of the engine's rules.
    pub engine: u32,
    /// [`Service::RULES`].
    pub service: u32,
}

impl Version {
    /// The rules of a service in this program.
    pub fn supported<S: Service>() -> Self {
        let is_next = stands_in_for_next_release(service_name::<S>());
        Self { engine: ENGINE_RULES, service: S::RULES + u32::from(is_next) }
    }

    /// Whether these rules are the same as `other`, or later.
    pub const fn includes(self, other: Self) -> bool {
        self.engine >= other.engine && self.service >= other.service
    }

    /// Whether a group has activated any rules.
    pub fn is_set(self) -> bool {
        self != Self::default()
    }
}

/// For tests of upgrades: a debug build raises the numbers of the services in `AUBERGE_NEXT_RULES`, such as `auth,pdf` or `all`.
fn stands_in_for_next_release(service: &str) -> bool {
    let names = cfg!(debug_assertions).then(|| std::env::var("AUBERGE_NEXT_RULES").ok()).flatten();
    names.is_some_and(|names| names.split(',').any(|name| name == service || name == "all"))
}

/// The upgrade for which a barrier waits.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Upgrade {
    /// The release that the nodes are to run.
    pub release: String,
    /// Its rules of each service whose groups get a barrier. None of them reopens before all can.
    pub rules: BTreeMap<String, Version>,
}

/// The rules that a group has activated, as far as a replica has applied its log.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ActiveRules {
    pub version: Version,
    /// The index of the entry that activated them after other rules; else 0. No new replica can replay the log before it.
    pub since: u64,
    /// Set while the group is behind a barrier.
    pub barrier: Option<Arc<Upgrade>>,
}

/// Data that other rules than this program's have written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OtherRules {
    /// The release that has these rules.
    pub release: String,
    pub version: Version,
    /// The rules of this program.
    pub own: Version,
}

impl OtherRules {
    /// The rules of a state, unless they are those of `catalog`, or it has none.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn of(catalog: &Catalog, state: &dyn State) -> Result<Option<Self>, Halt> {
        guarded(0, || {
            let view = View::new(state, Timestamp::default());
            let version = view.get(&META, &0).unwrap_or_default().version;
            (version.is_set() && version != catalog.version).then(|| Self {
                release: view.get(&RELEASE_OF_RULES, &0).unwrap_or_default(),
                version,
                own: catalog.version,
            })
        })
    }

    /// Whether this program can upgrade the data.
    pub const fn is_earlier(&self) -> bool {
        self.own.includes(self.version)
    }
}

impl std::fmt::Display for OtherRules {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { release, version, own } = self;
        write!(f, "this data is of Auberge {release} (rules {version}), and this program has ")?;
        if self.is_earlier() {
            write!(
                f,
                "the later rules {own}. On a single machine, `auberge serve` upgrades it. In a cluster, start {release} again, and run \
                 `auberge upgrade` with the new program"
            )
        } else {
            write!(f, "the earlier rules {own}: use {release} or a later release")
        }
    }
}

/// Brings a state that no engine has open to the rules of this program: migrates it, and records their number. Returns the steps of the
/// migration. It can be repeated after a crash. The caller ensures that no entry of the earlier rules is left to run.
///
/// # Errors
/// When the state has later rules, a migration fails, or the store does. Its rows are unchanged then.
pub fn upgrade(
    catalog: &Catalog,
    state: &dyn State,
    progress: &mut dyn FnMut(u64),
) -> Result<Vec<String>, Halt> {
    upgrade_to_rows(catalog, state, None, progress)
}

/// As [`upgrade`]. `expected` is the [rehearsal](rehearse) of the other replicas.
fn upgrade_to_rows(
    catalog: &Catalog,
    state: &dyn State,
    expected: Option<u128>,
    progress: &mut dyn FnMut(u64),
) -> Result<Vec<String>, Halt> {
    let other = OtherRules::of(catalog, state)?;
    if let Some(later) = other.clone().filter(|other| !other.is_earlier()) {
        return Err(Halt::OtherRules(later));
    }
    let steps = migrate(catalog, state, expected, progress)?;
    if other.is_some() {
        let meta = Meta { version: catalog.version, rules_since: 0, ..Meta::of(state)? };
        let mut batch = Batch::default();
        batch.put(META.key(&0), codec::encode(&meta));
        batch.put(RELEASE_OF_RULES.key(&0), codec::encode(&RELEASE));
        state.commit(batch)?;
    }
    Ok(steps)
}

impl EngineCore {
    /// The rules of this program.
    pub fn supported(&self) -> Version {
        self.facts.catalog.version
    }

    /// The rules that the group has activated.
    pub fn rules(&self) -> ActiveRules {
        self.rules.borrow().clone()
    }

    /// The same, as they change.
    pub fn watch_rules(&self) -> watch::Receiver<ActiveRules> {
        self.rules.subscribe()
    }

    /// Whether the state is behind a barrier with earlier rules, so that this program cannot read the service's rows.
    pub fn is_dormant(&self) -> bool {
        let version = self.rules.borrow().version;
        version.is_set() && version != self.supported()
    }

    /// The rules of a dormant state.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn other_rules(&self) -> Result<Option<OtherRules>, Halt> {
        OtherRules::of(&self.facts.catalog, &*self.state)
    }

    /// Runs the migrations of a dormant state without writing anything. Returns a digest of the result, for
    /// [`Entry::Activate`]. May take long.
    ///
    /// # Errors
    /// When a migration fails, or the store does.
    pub fn rehearse(&self, progress: &mut dyn FnMut(u64)) -> Result<u128, Halt> {
        rehearse(&self.facts.catalog, &*self.state, progress)
    }

    pub(super) fn publish_rules(&self, meta: &Meta) -> Result<(), Fault> {
        let stored = if meta.is_paused { self.state.get(&BARRIER.key(&0))? } else { None };
        let barrier = stored.map(|bytes| BARRIER.decode_value(&bytes)).transpose()?.map(Arc::new);
        let rules = ActiveRules { version: meta.version, since: meta.rules_since, barrier };
        self.rules.send_if_modified(|known| std::mem::replace(known, rules.clone()) != rules);
        Ok(())
    }

    /// In a dormant replica: migrates the state if the first activation in `entries` is that of this program's rules. The state stays
    /// behind its barrier, so the entries before that one are not run, even if they are applied again after a crash.
    pub(super) fn wake(&self, entries: &[LogEntry<'_>], opened: &dyn Fn(&View<'_>)) -> Result<(), Halt> {
        let activation = entries.iter().find_map(|entry| match codec::decode_head(entry.payload) {
            Ok((Entry::<()>::Activate { version, rows, .. }, _)) => Some((version, rows)),
            Ok(_) | Err(_) => None,
        });
        let Some((_, rows)) = activation.filter(|(version, _)| *version == self.supported()) else {
            return Ok(());
        };
        let service = self.facts.name;
        let mut migrate = || {
            let progress =
                &mut |percent| tracing::warn!(service, percent, "migrating the data of the earlier release");
            let steps = upgrade_to_rows(&self.facts.catalog, &*self.state, rows, progress)?;
            if !steps.is_empty() {
                tracing::warn!(service, steps = steps.join(", "), "the data was migrated");
            }
            Ok(())
        };
        self.replace_state(&mut migrate, opened)
    }

    /// Applies [`Entry::Barrier`]. Another one changes the upgrade that the group waits for.
    pub(super) fn set_barrier(&self, batch: &mut PendingBatch, upgrade: &Upgrade) {
        let active = batch.meta.version;
        let is_later = |next: &Version| *next != active && next.includes(active);
        if active.is_set() && upgrade.rules.get(self.facts.name).is_some_and(is_later) {
            batch.meta.is_paused = true;
            batch.overlay.insert(BARRIER.key(&0), Some(codec::encode(upgrade)));
        }
    }

    /// Applies [`Entry::Activate`]. Only the first one after a barrier counts.
    pub(super) fn activate(
        &self,
        batch: &mut PendingBatch,
        (version, release): (Version, String),
        is_upgrade: bool,
    ) -> Result<(), Halt> {
        if batch.meta.version.is_set() && !batch.meta.is_paused {
            return Ok(());
        }
        if version != self.supported() {
            return Err(Halt::OtherRules(OtherRules { release, version, own: self.supported() }));
        }
        batch.meta.version = version;
        batch.meta.is_paused = false;
        if is_upgrade {
            batch.meta.rules_since = batch.index;
        }
        batch.overlay.insert(BARRIER.key(&0), None);
        batch.overlay.insert(RELEASE_OF_RULES.key(&0), Some(codec::encode(&release)));
        Ok(())
    }
}

impl Entry<()> {
    /// The entry that activates `version` as this program's rules. `rows`: see [`Entry::Activate`].
    pub fn activate(version: Version, rows: Option<u128>) -> Self {
        Self::Activate { version, release: RELEASE.to_owned(), rows }
    }

    /// Whether the result of an encoded entry may differ between rules.
    pub fn depends_on_rules(payload: &[u8]) -> bool {
        !matches!(codec::decode_head(payload), Ok((Self::Settle { .. } | Self::SkipRows, _)))
    }

    /// Whether it is applied behind a barrier. Those entries touch only the kernel's rows, in a way that no release changes.
    pub(super) const fn passes_barrier(&self) -> bool {
        matches!(self, Self::Barrier(_) | Self::Activate { .. } | Self::Settle { .. } | Self::SkipRows)
    }
}
