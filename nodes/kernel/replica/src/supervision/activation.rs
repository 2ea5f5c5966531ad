//! A replica's part in changes of rules: see [`group::engine::ActiveRules`].
//!
//! Behind a barrier, every replica flushes its state, and rehearses its migration if its program is the new one. The leader activates
//! the new rules once all groups of the upgrade are ready. It also activates the first rules of a new group, and newer time zones.

use std::sync::Arc;
use std::time::Duration;

use group::engine::{ActiveRules, Entry, Halt, Upgrade};
use group::{BarrierStatus, Rehearsal, Unavailable};

use crate::calls::core::Core;
use crate::change_notifier::ChangeNotifier;
use crate::spawn;

/// How often a step is tried while it fails, or waits for other replicas.
const RETRY: Duration = Duration::from_millis(100);

/// Returns why the groups of an upgrade cannot activate its rules yet.
pub(crate) type Obstacles = Arc<dyn Fn(&Upgrade) -> Vec<String> + Send + Sync>;

#[derive(Debug, thiserror::Error)]
enum Unfinished {
    #[error(transparent)]
    Read(#[from] Halt),
    #[error(transparent)]
    Propose(#[from] Unavailable),
    #[error(transparent)]
    Store(#[from] store::Fault),
    #[error("{0}")]
    Waiting(String),
}

struct Activation {
    core: Arc<Core>,
    obstacles: Obstacles,
    /// Announces the node's status.
    changes: Arc<ChangeNotifier>,
    has_newest_time_zones: bool,
}

/// Runs until the replica is closed. Wakes only for changes, unless a step is unfinished.
pub(crate) async fn run(core: Arc<Core>, obstacles: Obstacles, changes: Arc<ChangeNotifier>) {
    let mut roles = core.consensus.role();
    let mut rules = core.engine.watch_rules();
    let mut activation = Activation { core, obstacles, changes, has_newest_time_zones: false };
    loop {
        let leads = roles.borrow_and_update().leader;
        let active = rules.borrow_and_update().clone();
        let unfinished = activation.step(&active, leads).await.err();
        if let Some(why) = &unfinished {
            tracing::debug!(group = %activation.core.name, %why, "the rules are not activated yet");
        }
        let changed = tokio::select! {
            changed = roles.changed() => changed,
            changed = rules.changed() => changed,
            () = tokio::time::sleep(RETRY), if unfinished.is_some() => Ok(()),
        };
        if changed.is_err() {
            return;
        }
    }
}

impl Activation {
    async fn step(&mut self, active: &ActiveRules, leads: bool) -> Result<(), Unfinished> {
        if let Some(upgrade) = &active.barrier {
            return self.cross_barrier(upgrade, leads).await;
        }
        let core = &self.core;
        if core.barrier.send_replace(None).is_some() {
            self.changes.notify();
        }
        if leads && !active.version.is_set() {
            core.propose(&Entry::activate(core.engine.supported(), None)).await?;
        }
        if leads && !self.has_newest_time_zones {
            if let Some(entry) = core.engine.newer_time_zones()? {
                core.propose(&entry).await?;
            }
            self.has_newest_time_zones = true;
        }
        // A new replica must get a snapshot instead of entries that it cannot run.
        if active.since > core.consensus.status().purged.unwrap_or_default() {
            core.consensus.purge_through(Some(active.since)).await?;
        }
        Ok(())
    }

    async fn cross_barrier(&self, upgrade: &Upgrade, leads: bool) -> Result<(), Unfinished> {
        let core = &self.core;
        let own = core.engine.supported();
        let is_next = upgrade.rules.get(core.service) == Some(&own);
        if core.barrier.borrow().as_ref().is_none_or(|known| known.upgrade != *upgrade) {
            // The new program opens the state only if the barrier is in it.
            core.consensus.flush().await?;
            let rehearsal = if is_next { self.rehearse(upgrade).await } else { Rehearsal::NotBegun };
            announce(core, &self.changes, upgrade, rehearsal);
        }
        let rehearsal = core.barrier.borrow().as_ref().map(|status| status.rehearsal.clone());
        let (true, Some(Rehearsal::Passed(rows))) = (leads, rehearsal) else { return Ok(()) };
        if let Some(obstacle) = (self.obstacles)(upgrade).into_iter().next() {
            return Err(Unfinished::Waiting(obstacle));
        }
        tracing::warn!(group = %core.name, rules = %own, release = upgrade.release, "activating new rules");
        core.propose(&Entry::activate(own, Some(rows))).await?;
        Ok(())
    }

    async fn rehearse(&self, upgrade: &Upgrade) -> Rehearsal {
        let core = Arc::clone(&self.core);
        let changes = Arc::clone(&self.changes);
        let upgrade = upgrade.clone();
        let rehearsed = spawn::blocking(move || {
            core.engine
                .rehearse(&mut |percent| announce(&core, &changes, &upgrade, Rehearsal::Running(percent)))
        });
        let why = match rehearsed.await {
            Ok(Ok(digest)) => return Rehearsal::Passed(digest),
            Ok(Err(halt)) => halt.to_string(),
            Err(panic) => panic.to_string(),
        };
        // A replica that catches up may migrate its rows, or get a snapshot, while they are read here.
        if self.core.engine.is_dormant() {
            tracing::error!(group = %self.core.name, why, "the upgrade cannot be completed");
        }
        Rehearsal::Failed(why)
    }
}

fn announce(core: &Core, changes: &ChangeNotifier, upgrade: &Upgrade, rehearsal: Rehearsal) {
    core.barrier.send_replace(Some(BarrierStatus { upgrade: upgrade.clone(), rehearsal }));
    changes.notify();
}
