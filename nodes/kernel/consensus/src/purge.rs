//! Purging the log up to the flushed state, but not entries that peers still need.
//!
//! A peer that needs purged entries receives a snapshot. If the log were purged while the snapshot is transferred,
//! the peer would need another snapshot as soon as it had installed this one, and so on.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::{Duration, Instant};

use openraft::async_runtime::WatchReceiver;
use openraft::{Raft, ServerState};

use crate::shared::Shared;
use crate::state_machine::Applier;
use crate::types::Types;

const INTERVAL: Duration = Duration::from_secs(1);
/// Peers that lag further behind than this do not prevent purging: a snapshot is cheaper.
const LAG_MAX: u64 = 100_000;
/// The same limit for a peer that is receiving a snapshot.
const OUTGOING_LAG_MAX: u64 = 2_000_000;

/// With peers, so many times as much may remain: one that was away for a moment needs no snapshot.
const PEERS_FACTOR: u64 = 4;

/// How much of the log remains after a purge.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Keep {
    pub entries: u64,
    pub bytes: u64,
    pub time: Duration,
}

/// When entries were applied, to the second.
#[derive(Default)]
struct Ages {
    /// The last applied entry at recent times, the oldest first.
    recent: VecDeque<(Instant, u64)>,
    /// The last entry that is old enough to be purged.
    old: u64,
}

impl Ages {
    fn note(&mut self, now: Instant, applied: u64, keep_for: Duration) {
        if applied > self.recent.back().map_or(self.old, |(_, last)| *last) {
            self.recent.push_back((now, applied));
        }
        while let Some(&(_, index)) =
            self.recent.front().filter(|(at, _)| now.duration_since(*at) >= keep_for)
        {
            self.old = index;
            self.recent.pop_front();
        }
    }
}

/// Purges the log periodically until the replica has stopped.
pub(crate) async fn purge_periodically(raft: Raft<Types, Applier>, shared: Arc<Shared>, keep: Keep) {
    let mut metrics = raft.metrics();
    let mut is_quiet = false;
    let mut ages = Ages::default();
    loop {
        // There is nothing to purge until the log or the state has changed.
        if is_quiet && metrics.changed().await.is_err() {
            return;
        }
        tokio::time::sleep(INTERVAL).await;
        let (snapshot, purged, matched, has_peers) = {
            let metrics = metrics.borrow_and_update();
            let is_leader = metrics.state == ServerState::Leader;
            let matched = metrics.replication.iter().filter(|_| is_leader).flatten();
            let matched: BTreeMap<u64, u64> =
                matched.map(|(id, log_id)| (*id, log_id.map_or(0, |log_id| log_id.index))).collect();
            let index = |log_id: Option<crate::types::LogId>| log_id.map(|log_id| log_id.index);
            ages.note(
                Instant::now(),
                index(metrics.last_applied.max(metrics.snapshot)).unwrap_or_default(),
                keep.time,
            );
            let has_peers = metrics.membership_config.nodes().count() > 1;
            (index(metrics.snapshot), index(metrics.purged), matched, has_peers)
        };
        is_quiet = ages.recent.is_empty() && (!has_peers || shared.hibernation.is_hibernating());
        let bytes = if has_peers { keep.bytes * PEERS_FACTOR } else { keep.bytes };
        let beyond = shared.log.last_beyond(&shared.group, bytes).map(|beyond| beyond.min(ages.old));
        // Only entries in a snapshot can be purged: in the next round, when there is one.
        if beyond > snapshot && raft.trigger().snapshot().await.is_err() {
            return;
        }
        let Some(snapshot) = snapshot else { continue };
        let newest = if has_peers { snapshot.saturating_sub(keep.entries) } else { snapshot };
        let upto = newest.max(beyond.unwrap_or_default().min(snapshot)).min(ages.old);
        let Some(upto) = purge_index(snapshot, upto, &matched, &shared.outgoing.indexes()) else { continue };
        if purged.is_none_or(|purged| purged < upto) && raft.trigger().purge_log(upto).await.is_err() {
            return;
        }
    }
}

/// The last entry that may be purged, if any: `upto`, or an earlier one if peers need later ones. `snapshot` is the last entry
/// in the state on disk.
fn purge_index(
    snapshot: u64,
    mut upto: u64,
    matched: &BTreeMap<u64, u64>,
    outgoing: &BTreeMap<u64, u64>,
) -> Option<u64> {
    for (target, matched) in matched {
        let (has, lag_max) = match outgoing.get(target) {
            Some(sent) => (*matched.max(sent), OUTGOING_LAG_MAX),
            None => (*matched, LAG_MAX),
        };
        if snapshot.saturating_sub(has) <= lag_max {
            upto = upto.min(has);
        }
    }
    (upto > 0).then_some(upto)
}

#[cfg(test)]
mod tests {
    use super::*;

    type Case<'a> = (u64, &'a [(u64, u64)], &'a [(u64, u64)], Option<u64>);

    #[test]
    fn entries_are_old_enough_some_time_after_they_were_applied() {
        let start = Instant::now();
        let mut ages = Ages::default();
        for (secs, applied, old) in [(0, 10, 0), (5, 20, 0), (60, 20, 10), (64, 30, 10), (200, 30, 30)] {
            ages.note(start + Duration::from_secs(secs), applied, Duration::from_secs(60));
            assert_eq!(ages.old, old, "after {secs} s");
        }
        assert!(ages.recent.is_empty());
    }

    #[test]
    fn entries_that_a_peer_needs_are_not_purged() {
        let near = 1_000_000;
        // Snapshot index, matched indexes of peers, snapshots being sent, and the expected purge index. Without peers, all but
        // the last 100 entries are purged.
        let cases: [Case<'_>; 7] = [
            (near, &[], &[], Some(near - 100)),
            (100, &[], &[], None),
            (near, &[(1, near), (2, near - 30)], &[], Some(near - 100)),
            (near, &[(1, near), (2, near - 3000)], &[], Some(near - 3000)),
            (near, &[(1, near), (2, 17)], &[], Some(near - 100)),
            (near, &[(1, near), (2, 0)], &[(2, near - 900_000)], Some(near - 900_000)),
            (near, &[(1, near), (2, near - 10)], &[(2, near - 900_000)], Some(near - 100)),
        ];
        for (snapshot, matched, outgoing, expected) in cases {
            let matched = matched.iter().copied().collect();
            let outgoing = outgoing.iter().copied().collect();
            assert_eq!(
                purge_index(snapshot, snapshot - 100, &matched, &outgoing),
                expected,
                "{matched:?} {outgoing:?}"
            );
        }
    }
}
