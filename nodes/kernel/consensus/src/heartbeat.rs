//! Heartbeats, sent by all replicas of a process at the same time.
//!
//! openraft would wake each replica at its own time, and then heartbeats cannot be batched. Here a common schedule sends them
//! together. openraft's election timer runs only while the leader is missing.
//! Quiet groups have no heartbeats: see [`crate::hibernation`].

use std::sync::atomic::Ordering;
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use futures::future::join_all;
use openraft::async_runtime::WatchReceiver;
use openraft::{Raft, ServerState};

use crate::error::StopReason;
use crate::format::Settled;
use crate::last_contact::LastContact;
use crate::network::PeerFactory;
use crate::options::Settings;
use crate::state_machine::Applier;
use crate::types::Types;

/// Reference point of the schedule.
static START: LazyLock<Instant> = LazyLock::new(Instant::now);
/// After this many heartbeat intervals without contact the leader counts as missing.
const MISSED_HEARTBEATS: u32 = 2;
/// A group hibernates after this many heartbeat intervals without a call.
const QUIET_HEARTBEATS: u32 = 25;
/// A replica that elects late waits for so many more heartbeat intervals without a leader: several election timeouts.
const LATE_HEARTBEATS: u32 = 15;
/// A leader stops when one write to its log takes this long, so that another replica leads within 10 s.
const STALL_MAX: Duration = Duration::from_secs(5);

/// Sends heartbeats until the replica has stopped. No election starts before `elections_from`.
pub(crate) async fn run(
    raft: Raft<Types, Applier>,
    last_contact: Arc<LastContact>,
    peers: PeerFactory,
    settings: Settings,
    mut elections_from: Option<Instant>,
) {
    let mut server = raft.server_metrics();
    let hibernation = &peers.shared.hibernation;
    let heartbeat = settings.heartbeat();
    let mut quiet_heartbeats = 0;
    let mut leaderless_heartbeats = 0_u32;
    loop {
        let now = Instant::now();
        elections_from = elections_from.filter(|from| *from > now);
        let heartbeat_at = next(now, heartbeat);
        let wake = elections_from.map_or(heartbeat_at, |from| heartbeat_at.min(from));
        if hibernation.is_hibernating() {
            set_election_timer(&raft, false);
            tokio::select! {
                () = hibernation.woken() => {}
                _ = server.changed() => hibernation.wake(),
            }
        } else {
            tokio::time::sleep_until(wake.into()).await;
        }
        let (is_leader, is_single, has_successor, has_leader) = {
            let server = server.borrow_and_update();
            let members = server.membership_config.nodes().count();
            let voters = server.membership_config.voter_ids().count();
            (server.state == ServerState::Leader, members <= 1, voters > 2, server.current_leader.is_some())
        };
        let in_contact = last_contact.within(heartbeat * MISSED_HEARTBEATS)
            || hibernation.had_contact_within(settings.lease());
        let healthy = is_leader || (has_leader && in_contact);
        leaderless_heartbeats = if healthy { 0 } else { leaderless_heartbeats.saturating_add(1) };
        let waits =
            peers.shared.elects_late.load(Ordering::Relaxed) && leaderless_heartbeats < LATE_HEARTBEATS;
        let may_elect = elections_from.is_none_or(|from| wake >= from) && !waits;
        set_election_timer(
            &raft,
            !healthy && may_elect && !peers.shared.never_elects.load(Ordering::Relaxed),
        );
        if is_leader && has_successor && peers.shared.log.stalled_for() > STALL_MAX {
            // A transfer of leadership would wait for the same disk.
            let why = format!("a write to the log has taken more than {} s", STALL_MAX.as_secs());
            return peers.shared.stop(StopReason::Store(why));
        }
        if is_leader && is_single {
            // Nobody waits for heartbeats, and no leader can be missing, until the members change.
            if server.changed().await.is_err() {
                return;
            }
        } else if is_leader {
            quiet_heartbeats = if hibernation.was_quiet() { quiet_heartbeats + 1 } else { 0 };
            if quiet_heartbeats == QUIET_HEARTBEATS {
                quiet_heartbeats = 0;
                if followers_hibernate(&raft, &peers, heartbeat / 2).await && hibernation.begin_as_leader() {
                    continue;
                }
            }
            // It also wakes followers that have agreed to hibernate, if others have not.
            if raft.trigger().heartbeat().await.is_err() {
                return;
            }
        }
    }
}

fn set_election_timer(raft: &Raft<Types, Applier>, runs: bool) {
    // Setting it wakes the replica.
    if raft.runtime_config().is_elect_enabled() != runs {
        raft.runtime_config().elect(runs);
    }
}

/// Asks all followers to hibernate. Returns whether all do.
async fn followers_hibernate(raft: &Raft<Types, Applier>, peers: &PeerFactory, timeout: Duration) -> bool {
    let Some(settled) = settled(raft) else { return false };
    let server = raft.server_metrics().borrow_watched().clone();
    let followers = server.membership_config.nodes().filter(|(id, _)| **id != server.id);
    let asked = followers.map(|(id, node)| peers.hibernate(*id, node.clone(), settled.clone(), timeout));
    join_all(asked).await.into_iter().all(|agrees| agrees)
}

/// The vote and the last entry of a replica that has a leader and has applied all its entries.
pub(crate) fn settled(raft: &Raft<Types, Applier>) -> Option<Settled> {
    let vote = raft.server_metrics().borrow_watched().vote;
    let data = raft.data_metrics();
    let data = data.borrow_watched();
    let last = data.last_log.filter(|last| data.last_applied == Some(*last))?;
    vote.committed.then(|| Settled { vote: vote.into(), last: last.into() })
}

/// The next scheduled heartbeat after `now`.
fn next(now: Instant, period: Duration) -> Instant {
    let period = u64::try_from(period.as_millis()).unwrap_or(u64::MAX).max(1);
    let elapsed = u64::try_from(now.saturating_duration_since(*START).as_millis()).unwrap_or(u64::MAX / 2);
    *START + Duration::from_millis((elapsed / period + 1).saturating_mul(period))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_replicas_have_the_same_schedule() {
        let period = Duration::from_millis(200);
        let first = next(*START, period);
        assert_eq!(first, *START + period);
        assert_eq!(next(*START + Duration::from_millis(199), period), first);
        assert_eq!(next(first, period), first + period);
        assert_eq!(next(first + Duration::from_micros(200_300), period), first + 2 * period);
    }
}
