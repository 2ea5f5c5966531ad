//! Executes one move, from its recorded phase to its end.

use std::collections::{BTreeMap, BTreeSet};

use group::{Failure, ReplicaStatus, StartMode};
use tokio::time::{Instant, sleep};

use super::Context;
use super::records::{call, message, move_record};
use crate::contract::{AdvanceMove, Refusal, Step};
use crate::node_client::{NodeError, Observed};
use crate::records::{GroupRecord, MoveId, MovePhase, MoveRecord, NewReplica, Progress, ReplicaLocation};

/// The result of one attempt at the current step.
enum Next {
    /// The step is done: record it.
    Done(Step),
    /// Poll again soon. With a reason where the wait can be long.
    Wait(Option<String>),
}

/// State of this execution that is not recorded. Another reconciler starts without it, and only waits a little longer.
#[derive(Default)]
struct Attempt {
    /// Node → since when it cannot be reached, or does not report the new replica.
    unreachable_since: BTreeMap<String, Instant>,
    /// The entry that the new replicas have to apply in this round of catching up, and when it began.
    round: Option<(u64, Instant)>,
    /// The rounds that have ended.
    rounds: u32,
    /// How often a transfer of leadership was requested.
    transfers: u32,
    /// Since when it waits, and for what.
    waits: Option<(Instant, String)>,
    /// The reason for waiting that was recorded last.
    recorded: String,
}

/// How often a transfer of leadership is requested, one poll apart, before the move fails.
const TRANSFERS_MAX: u32 = 100;
/// After so many rounds a new replica is as near as it will get.
const ROUNDS_MAX: u32 = 10;

/// Executes a move to its end.
pub(super) async fn execute(context: &Context, id: MoveId) -> Result<(), String> {
    let mut attempt = Attempt::default();
    loop {
        let (record, group) = move_record(&*context.records, id).await?;
        if record.phase.is_final() {
            return Ok(());
        }
        let next = match record.phase {
            MovePhase::Adding => adding(context, &mut attempt, &record, &group).await,
            MovePhase::CatchingUp => catching_up(context, &mut attempt, &record, &group).await,
            MovePhase::Switching if record.leader_only => transferring(context, &mut attempt, &record).await,
            MovePhase::Switching => switching(context, &record, &group).await,
            MovePhase::Removing => removing(context, &record).await,
            MovePhase::Done | MovePhase::Failed | MovePhase::Cancelled => return Ok(()),
        };
        match next {
            Ok(Next::Done(step)) => advance(context, &record, step).await?,
            Ok(Next::Wait(why)) => wait(context, &mut attempt, &record, why).await?,
            Err(error) => wait(context, &mut attempt, &record, Some(error.to_string())).await?,
        }
    }
}

async fn advance(context: &Context, record: &MoveRecord, step: Step) -> Result<(), String> {
    let command = AdvanceMove { id: record.id, phase: record.phase, step };
    match call(&*context.records, command).await {
        // The move has advanced or was cancelled meanwhile: read it again.
        Ok(_) | Err(Failure::Refused(Refusal::Stale { .. })) => Ok(()),
        Err(failure) => Err(message(failure)),
    }
}

/// Waits for one poll interval. Records the reason if the wait is long.
async fn wait(
    context: &Context,
    attempt: &mut Attempt,
    record: &MoveRecord,
    why: Option<String>,
) -> Result<(), String> {
    let why = why.unwrap_or_default();
    let since = match &attempt.waits {
        Some((since, before)) if *before == why => *since,
        _ => Instant::now(),
    };
    attempt.waits = Some((since, why.clone()));
    if since.elapsed() >= context.options.report_waiting_after && attempt.recorded != why {
        attempt.recorded.clone_from(&why);
        advance(context, record, Step::Waiting { why }).await?;
    }
    sleep(context.options.poll_every).await;
    Ok(())
}

/// Whether a new replica's node could not be reached, or did not report it, for too long.
fn is_overdue(context: &Context, attempt: &mut Attempt, node: &str, reachable: bool) -> bool {
    if reachable {
        attempt.unreachable_since.remove(node);
        return false;
    }
    let since = *attempt.unreachable_since.entry(node.to_owned()).or_insert_with(Instant::now);
    since.elapsed() >= context.options.fail_after
}

async fn adding(
    context: &Context,
    attempt: &mut Attempt,
    record: &MoveRecord,
    group: &GroupRecord,
) -> Result<Next, NodeError> {
    for target in &record.add {
        let live = context.nodes.observed().is_live(&target.node);
        if is_overdue(context, attempt, &target.node, live) {
            let why = format!("`{}` cannot be reached", target.node);
            return Ok(Next::Done(Step::Fail { why }));
        }
        if !live {
            return Ok(Next::Wait(Some(format!("`{}` cannot be reached", target.node))));
        }
        match target.replica {
            None => return open(context, target, record, group).await,
            Some(replica) => context.nodes.add_learner(&record.group, replica, &target.node).await?,
        }
    }
    Ok(Next::Done(Step::Added))
}

/// Opens a new replica, after deleting stale replicas of the group on the node.
async fn open(
    context: &Context,
    target: &NewReplica,
    record: &MoveRecord,
    group: &GroupRecord,
) -> Result<Next, NodeError> {
    let node = &target.node;
    let replaced = record.remove.iter().find(|location| location.node == *node);
    if let Some(location) = replaced {
        let gone = |location: &ReplicaLocation| {
            group.replicas.iter().any(|known| known.location == *location && known.lost_since.is_some())
        };
        // The old replica was slow to open and is back: there is nothing to replace.
        if !gone(location) {
            let why = format!("the old replica on `{node}` is back");
            return Ok(Next::Done(Step::Fail { why }));
        }
        // A damaged replica may be the last that has some entry.
        if !has_majority_without(&context.nodes.observed(), group, location) {
            let why = format!("{} has no majority without the damaged replica on `{node}`", group.group);
            return Ok(Next::Wait(Some(why)));
        }
        context.nodes.drop_replica(node, &record.group, location.replica).await?;
    }
    let stale: Vec<u64> = {
        let observed = context.nodes.observed();
        // An unused one is taken over: the previous reconciler may have opened it, and may yet record it.
        let is_used = |seen: &&ReplicaStatus| {
            seen.last_log > 0 || seen.quarantined.is_some() || group.former.contains(&seen.id)
        };
        let used = observed.on(node, &record.group).filter(is_used);
        used.map(|seen| seen.id).filter(|id| !group.has(*id)).collect()
    };
    // It may also have been recorded and used since the record was read.
    let is_unknown = |id| !group.former.contains(id);
    if stale.iter().any(is_unknown)
        && !move_record(&*context.records, record.id).await.is_ok_and(|(now, _)| now.add == record.add)
    {
        return Ok(Next::Wait(None));
    }
    for id in stale {
        context.nodes.drop_replica(node, &record.group, id).await?;
    }
    let replica = context.nodes.open(node, &record.group, StartMode::Join).await?;
    if group.former.contains(&replica) || replaced.is_some_and(|old| old.replica == replica) {
        // A stale replica that was not reported yet.
        context.nodes.drop_replica(node, &record.group, replica).await?;
        return Ok(Next::Wait(None));
    }
    // The previous reconciler has recorded it between the reads of the move and of the group.
    if group.has(replica) {
        return Ok(Next::Wait(None));
    }
    Ok(Next::Done(Step::Opened { node: node.clone(), replica }))
}

/// Whether the voters without this one that run and are not damaged are a majority.
fn has_majority_without(observed: &Observed, group: &GroupRecord, lost: &ReplicaLocation) -> bool {
    let sound = |location: &ReplicaLocation| {
        let mut replicas = observed.on(&location.node, &group.group);
        observed.is_live(&location.node)
            && replicas.any(|seen| seen.id == location.replica && seen.damaged.is_none())
    };
    let others = group.voters().map(|voter| &voter.location).filter(|location| *location != lost);
    others.filter(|location| sound(location)).count() > group.voters().count() / 2
}

async fn catching_up(
    context: &Context,
    attempt: &mut Attempt,
    record: &MoveRecord,
    group: &GroupRecord,
) -> Result<Next, NodeError> {
    let mut whole = Progress::default();
    let mut known = true;
    for target in &record.add {
        let Some(replica) = target.replica else { continue };
        let progress = context.nodes.progress(&record.group, replica).await;
        let observed = context.nodes.observed();
        if is_too_old(&observed, group, &target.node) {
            let why = format!("the group was upgraded meanwhile, and `{}` was not", target.node);
            return Ok(Next::Done(Step::Fail { why }));
        }
        let seen = observed.on(&target.node, &record.group).find(|seen| seen.id == replica);
        let has_stopped = seen.is_some_and(|seen| seen.quarantined.is_some());
        let is_running = observed.is_live(&target.node) && seen.is_some() && !has_stopped;
        if is_overdue(context, attempt, &target.node, is_running) {
            let why = format!("the new replica on `{}` cannot be reached", target.node);
            return Ok(Next::Done(Step::Fail { why }));
        }
        // In a small group even a replica without any entry is near enough.
        match progress.filter(|_| !has_stopped) {
            Some(progress) => {
                whole.bytes_done += progress.bytes_done;
                whole.bytes_total += progress.bytes_total;
                whole.lag = whole.lag.max(progress.lag);
            }
            None => known = false,
        }
    }
    if !known {
        let why = format!("the leader of {} does not report the progress of the new replica", group.group);
        return Ok(Next::Wait(Some(why)));
    }
    context.progress.update(record.id, whole);
    Ok(if has_caught_up(context, attempt, record) { Next::Done(Step::CaughtUp) } else { Next::Wait(None) })
}

/// Catching up takes rounds, as in section 4.2.1 of Ongaro's dissertation. It counts applied entries, not received ones: a new replica
/// may become the leader next, and its group would then wait until it has applied them all.
fn has_caught_up(context: &Context, attempt: &mut Attempt, record: &MoveRecord) -> bool {
    let observed = context.nodes.observed();
    let Some((_, leader)) = observed.leader(&record.group) else { return false };
    let applied_by = |id| observed.replica(&record.group, id).map_or(0, |(_, seen)| seen.applied);
    let applied = record.add.iter().filter_map(|target| target.replica).map(applied_by).min();
    let applied = applied.unwrap_or(leader.last_log);
    if leader.last_log.saturating_sub(applied) <= context.options.lag_max {
        return true;
    }
    let (last, begun) = *attempt.round.get_or_insert((leader.last_log, Instant::now()));
    if applied < last {
        return false;
    }
    (attempt.round, attempt.rounds) = (None, attempt.rounds + 1);
    begun.elapsed() <= context.options.round_max || attempt.rounds >= ROUNDS_MAX
}

/// Whether a node's program lacks the group's version. The group can activate one until the new replica is a member.
fn is_too_old(observed: &Observed, group: &GroupRecord, node: &str) -> bool {
    let Some(((_, leader), seen)) = observed.leader(&group.group).zip(observed.nodes.get(node)) else {
        return false;
    };
    !seen.profile.versions.get(&group.service).copied().unwrap_or_default().includes(leader.version)
}

async fn transferring(
    context: &Context,
    attempt: &mut Attempt,
    record: &MoveRecord,
) -> Result<Next, NodeError> {
    let new_leader = record.add.first().and_then(|target| target.replica);
    let Some(new_leader) = new_leader else {
        return Ok(Next::Done(Step::Fail { why: "the group has no replica on the target node".to_owned() }));
    };
    let leader = context.nodes.observed().leader(&record.group).map(|(_, leader)| leader.id);
    if leader == Some(new_leader) {
        return Ok(Next::Done(Step::Switched));
    }
    attempt.transfers += 1;
    if attempt.transfers > TRANSFERS_MAX {
        return Ok(Next::Done(Step::Fail { why: "leadership was not transferred".to_owned() }));
    }
    context.nodes.transfer(&record.group, new_leader).await?;
    Ok(Next::Wait(None))
}

/// Changes the voters over one joint configuration. If the leader is to be removed, it first transfers leadership to the new
/// replica while both vote: the group keeps a leader, and leaders stay distributed as they are.
async fn switching(context: &Context, record: &MoveRecord, group: &GroupRecord) -> Result<Next, NodeError> {
    let observed = context.nodes.observed();
    let Some((_, leader)) = observed.leader(&record.group) else {
        return Err(NodeError::NoLeader(record.group.clone()));
    };
    let current: BTreeSet<u64> = leader.voters.keys().copied().collect();
    let new: BTreeSet<u64> = record.add.iter().filter_map(|target| target.replica).collect();
    let old: BTreeSet<u64> = record.remove.iter().map(|location| location.replica).collect();
    let voters: BTreeSet<u64> = group.voters().map(|voter| voter.location.replica).collect();
    let both: BTreeSet<u64> = voters.union(&new).copied().collect();
    let wanted: BTreeSet<u64> = both.difference(&old).copied().collect();
    if !old.contains(&leader.id) {
        // Also if they look the same: a status shows voters that are not yet committed.
        context.nodes.change_voters(&record.group, &current, &wanted).await?;
        return Ok(Next::Done(Step::Switched));
    }
    // If the new replica is lost or has stopped, another one leads. A repair then follows the move.
    let is_running = |id: &&u64| {
        let seen = observed.replica(&record.group, **id);
        seen.is_some_and(|(node, seen)| observed.is_live(node) && seen.quarantined.is_none())
    };
    let new_leader = new.iter().chain(&wanted).find(is_running).copied();
    let Some(new_leader) = new_leader else {
        return Ok(Next::Wait(Some("no other replica can be reached to lead".to_owned())));
    };
    if !current.contains(&new_leader) {
        context.nodes.change_voters(&record.group, &current, &both).await?;
    }
    context.nodes.transfer(&record.group, new_leader).await?;
    Ok(Next::Wait(Some("leadership is being transferred".to_owned())))
}

/// Deletes the old replicas, or the new ones if the move was cancelled or failed. A node that cannot be reached keeps them
/// until it returns; they are then deleted as stale.
async fn removing(context: &Context, record: &MoveRecord) -> Result<Next, NodeError> {
    let unwanted: Vec<(&str, u64)> = if record.abort.is_some() {
        let added = record.add.iter();
        added.filter_map(|target| Some((target.node.as_str(), target.replica?))).collect()
    } else {
        record.remove.iter().map(|location| (location.node.as_str(), location.replica)).collect()
    };
    for (node, replica) in unwanted {
        if record.abort.is_some() {
            context.nodes.remove_learner(&record.group, replica).await?;
        }
        if context.nodes.observed().is_live(node) {
            match context.nodes.drop_replica(node, &record.group, replica).await {
                Ok(()) | Err(NodeError::Unreachable(_)) => {}
                Err(error) => return Err(error),
            }
        }
    }
    Ok(Next::Done(Step::Removed))
}
