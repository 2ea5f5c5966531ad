//! Each node's record of the cluster's latest upgrade. It outlasts the restart, which the barriers' status does not, and has the facts
//! that no barrier has: the earlier release, and the backup.

use std::io;
use std::sync::{Arc, Weak};
use std::time::Duration;

use cluster_model::LastUpgradeResponse;
use edge::Instant;
use group::engine::Upgrade;
use protocol::Timestamp;
use replica::Node;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use super::status::Status;
use crate::local_view::LocalView;
use crate::{LocalNode, SecurityLog, UpgradeStep};

/// How often a node checks whether an upgrade in progress is complete.
const CHECK_EVERY: Duration = Duration::from_millis(250);

/// An upgrade of a cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpgradeRecord {
    from: String,
    pub(super) upgrade: Upgrade,
    pub(super) backup: Option<String>,
    /// The same on all nodes.
    begun_at: Timestamp,
    completed_at: Option<Timestamp>,
}

impl UpgradeRecord {
    pub(super) fn begun(upgrade: Upgrade, backup: Option<String>) -> Self {
        let from = group::engine::RELEASE.to_owned();
        Self { from, upgrade, backup, begun_at: Timestamp::wall_clock(), completed_at: None }
    }
}

/// This node's record.
pub struct Records {
    local: Arc<dyn LocalNode>,
    latest: watch::Sender<Option<UpgradeRecord>>,
}

impl Records {
    /// Reads the record, and from now on records the completion of upgrades.
    pub fn start(node: &Arc<Node>, local: &Arc<dyn LocalNode>, log: &Arc<dyn SecurityLog>) -> Arc<Self> {
        let (latest, changes) = watch::channel(local.cluster_upgrade());
        let records = Arc::new(Self { local: Arc::clone(local), latest });
        tokio::spawn(record_completion(
            changes,
            Arc::downgrade(&records),
            Arc::downgrade(node),
            Arc::downgrade(log),
        ));
        records
    }

    /// Replaces or removes the record. Blocks.
    pub fn store(&self, record: Option<UpgradeRecord>) -> io::Result<()> {
        self.local.store_cluster_upgrade(record.as_ref())?;
        self.latest.send_replace(record);
        Ok(())
    }

    pub(super) async fn store_in_background(
        self: &Arc<Self>,
        record: Option<UpgradeRecord>,
    ) -> io::Result<()> {
        let records = Arc::clone(self);
        tokio::task::spawn_blocking(move || records.store(record)).await?
    }

    /// The upgrade that was begun, and not completed or called off.
    pub(super) fn pending(&self) -> Option<UpgradeRecord> {
        self.latest.borrow().clone().filter(|record| record.completed_at.is_none())
    }

    /// The last completed upgrade of the cluster, or of the single machine.
    pub(super) fn last(&self) -> Option<LastUpgradeResponse> {
        let latest = self.latest.borrow().clone();
        let Some(record) = latest else { return self.local.last_upgrade() };
        let steps = record
            .upgrade
            .rules
            .iter()
            .map(|(service, rules)| format!("{service}: activated the rules {rules}"));
        Some(LastUpgradeResponse {
            steps: steps.collect(),
            completed_at: Instant(record.completed_at?),
            from_release: record.from,
            to_release: record.upgrade.release,
            backup: record.backup,
        })
    }

    /// Records the pending upgrade as completed, if it is.
    async fn complete(self: &Arc<Self>, status: &Status, log: &dyn SecurityLog) -> Result<(), String> {
        let Some(record) = self.pending().filter(|record| status.is_complete(&record.upgrade)) else {
            return Ok(());
        };
        let step = UpgradeStep::Completed { begun_at: record.begun_at };
        log.record_upgrade(step, &record.from, &record.upgrade.release).await?;
        // The next upgrade may have begun meanwhile.
        if self.pending().as_ref() != Some(&record) {
            return Ok(());
        }
        tracing::warn!(from = record.from, to = record.upgrade.release, "the upgrade is complete");
        let completed = UpgradeRecord { completed_at: Some(Timestamp::wall_clock()), ..record };
        self.store_in_background(Some(completed)).await.map_err(|error| error.to_string())
    }
}

async fn record_completion(
    mut changes: watch::Receiver<Option<UpgradeRecord>>,
    records: Weak<Records>,
    node: Weak<Node>,
    log: Weak<dyn SecurityLog>,
) {
    loop {
        let is_pending =
            changes.borrow_and_update().as_ref().is_some_and(|record| record.completed_at.is_none());
        if !is_pending {
            if changes.changed().await.is_err() {
                return;
            }
            continue;
        }
        tokio::time::sleep(CHECK_EVERY).await;
        let (Some(records), Some(log)) = (records.upgrade(), log.upgrade()) else { return };
        let Some(view) = node.upgrade().map(|node| node.cluster_view()) else { return };
        let nodes = view.borrow().nodes.clone();
        let view = LocalView { here: records.local.name(), nodes };
        let status = Status::new(view, super::all_groups(&*records.local));
        if let Err(why) = records.complete(&status, &*log).await {
            tracing::debug!(why, "the completed upgrade is not recorded yet");
        }
    }
}
