//! The node's failing health checks, and the two that it runs itself: its disk, and the progress of its replicas.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, PoisonError, Weak};
use std::time::{Duration, Instant};

use super::Node;
use crate::health::{FailingChecks, HealthCheck};
use crate::spawn;
use crate::supervision::ReplicaHandle;

/// Progress is sampled so often within `stall_max`.
const SAMPLES: u32 = 4;

/// For each replica with pending entries, by group and raft id: its position, and since when it has had it.
type Positions = HashMap<(String, u64), (Option<u64>, Instant)>;

impl Node {
    /// Records the result of a health check. The error must stay the same while its cause does: each change is logged.
    pub fn report_health(&self, check: HealthCheck, result: Result<(), String>) {
        let mut failing = self.failing.lock().unwrap_or_else(PoisonError::into_inner);
        let changed = match &result {
            Ok(()) => failing.remove(&check).is_some(),
            Err(why) => failing.insert(check, why.clone()).as_ref() != Some(why),
        };
        match result {
            _ if !changed => return,
            Ok(()) => tracing::warn!(check = check.into_str(), "a health check passes again"),
            Err(why) => tracing::error!(check = check.into_str(), why, "a health check fails"),
        }
        self.changes.notify();
    }

    /// The health checks that fail on this node.
    pub fn failing_checks(&self) -> FailingChecks {
        self.failing.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Announces the state of the backups that this node makes.
    pub fn report_backup(&self, report: crate::BackupReport) {
        *self.backup.lock().unwrap_or_else(PoisonError::into_inner) = Some(report);
        // On a single node, it would only wake the background loops.
        if self.cluster.get().is_some() {
            self.changes.notify();
        }
    }

    /// The last report of this node.
    pub fn backup_report(&self) -> Option<crate::BackupReport> {
        self.backup.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Starts checking the disk and the replicas, unless that is already running.
    pub(super) fn watch_progress(self: &Arc<Self>) {
        let every = self.options.limits.stall_max / SAMPLES;
        self.watches_progress.get_or_init(|| drop(spawn::task(watch(Arc::downgrade(self), every))));
    }

    fn check_disk(&self) -> Result<(), String> {
        match self.options.log.failing_since() {
            // In a cluster, the other nodes replace its replicas.
            Some((_, fault @ store::Fault::Corrupt(_))) if self.cluster.get().is_none() => Err(format!(
                "the log cannot be written: {fault}. {}",
                self.damage_advice().of(crate::Damage::Log)
            )),
            Some((_, fault)) => Err(format!("the log cannot be written: {fault}")),
            None if self.options.log.stalled_for() > self.options.limits.stall_max => {
                Err("a write to the log hangs: check the disk".to_owned())
            }
            None => Ok(()),
        }
    }

    fn check_replication(&self, positions: &mut Positions) -> Result<(), String> {
        let before = std::mem::take(positions);
        let mut is_stalled = |group: &str, id: u64, position: Option<u64>| {
            let key = (group.to_owned(), id);
            let unchanged = before.get(&key).filter(|(was, _)| *was == position);
            let since = unchanged.map_or_else(Instant::now, |(_, since)| *since);
            positions.insert(key, (position, since));
            since.elapsed() >= self.options.limits.stall_max
        };
        let view = Arc::clone(&self.cluster_view().borrow());
        let mut problems = Vec::new();
        for (group, handle) in self.handles() {
            let mut stalled = BTreeSet::new();
            if let Some(status) = handle.consensus().map(|consensus| consensus.status()) {
                let leads = status.leader_id == Some(status.id);
                let due = if leads { status.last_log } else { status.committed };
                if status.applied < due && is_stalled(&group, status.id, status.applied) {
                    let what = if leads { "commit" } else { "apply" };
                    problems.push(format!("{group} does not {what} its entries"));
                }
                for (id, member) in status.voters.iter().chain(&status.learners) {
                    let Some(&matched) = status.matched.get(id).filter(|_| *id != status.id) else {
                        continue;
                    };
                    let is_due = matched < status.last_log && !status.receiving.contains(id);
                    if is_due && view.is_live(&member.node) && is_stalled(&group, *id, matched) {
                        problems.push(format!("the replica of {group} on {} does not advance", member.node));
                        stalled.insert(*id);
                    }
                }
            }
            handle.set_stalled(stalled);
        }
        match problems.as_slice() {
            [] => Ok(()),
            [problem] => Err(format!("{problem}: check the disk and the log of its node")),
            [problem, more @ ..] => Err(format!(
                "{problem}, and {} more are stalled: check the disks and logs of their nodes",
                more.len()
            )),
        }
    }
}

async fn watch(node: Weak<Node>, every: Duration) {
    let mut positions = Positions::new();
    while let Some(tick) = node.upgrade().map(|node| node.tick(every)) {
        tick.await;
        let Some(node) = node.upgrade() else { return };
        node.report_health(HealthCheck::Disk, node.check_disk());
        node.report_health(HealthCheck::Replication, node.check_replication(&mut positions));
        // Any read may find damage, and has no way to report it.
        let is_damaged =
            |handle: &ReplicaHandle| handle.state().is_some_and(|state| state.damage().is_some());
        if node.cluster.get().is_none() && node.handles().values().any(is_damaged) {
            node.wake_rounds();
        }
    }
}
