//! Combines the directory's records with the status that nodes report. Pure.

use std::collections::{BTreeMap, BTreeSet};

use cluster_model::{
    BalancingResponse, BalancingState, ClusterResponse, ClusterState, GroupResponse, GroupState,
    LastCheckResponse, MoveResponse, NodeResponse, NodeState, ParkedResponse, PlacementResponse, ProblemKind,
    ReplicaResponse, ReplicaRole,
};
use directory::{GroupRecord, Lifecycle, NodeRecord, State};
use edge::Instant;
use replica::{ObservedNode, ReplicaStatus};

use crate::local_view::{Connections, LocalView, replicas_of};
use crate::{attention, outage};

/// More names may not fit into the 4,000 characters of `unsafe_because`.
const GROUPS_NAMED_MAX: usize = 200;

/// The cluster's identity, for when the directory does not answer.
#[derive(Debug, Clone)]
pub struct ClusterIdentity {
    pub name: String,
    pub epoch: u64,
    /// All groups but the directory's.
    pub groups: Vec<String>,
    /// Whether this is a single node, which has no directory.
    pub single_node: bool,
    /// Whether the processes of nodes can be killed and started.
    pub has_processes: bool,
    pub damage_advice: replica::DamageAdvice,
}

/// The state of the cluster. `records` is absent when the directory does not answer, or there is none.
pub fn cluster(identity: &ClusterIdentity, records: Option<&State>, view: &LocalView) -> ClusterResponse {
    let groups = groups(identity, records, view);
    let nodes = nodes(records, view, &groups);
    let state = groups.iter().fold(ClusterState::Healthy, |worst, group| match (worst, group.state) {
        (ClusterState::Unavailable, _) | (_, GroupState::Unavailable) => ClusterState::Unavailable,
        (ClusterState::Degraded, _) | (_, GroupState::Degraded) => ClusterState::Degraded,
        (ClusterState::Healthy, GroupState::Healthy) => ClusterState::Healthy,
    });
    // The loss of one more node, or of the one between two others, may stop a group.
    let impaired = nodes.iter().any(|node| node.state == NodeState::Down || !node.unconnected.is_empty());
    let mut problems = attention::failing_checks(view);
    problems.extend(attention::all_of(ProblemKind::Clock, attention::clocks(view)));
    let (violated, not_met_yet) = records.map(attention::unmet_rules).unwrap_or_default();
    problems.extend(attention::all_of(ProblemKind::Placement, violated));
    let has_no_directory = records.is_none() && !identity.single_node;
    let impaired = impaired || not_met_yet.is_some() || has_no_directory;
    let impaired = impaired || !problems.is_empty() || groups.iter().any(|group| group.effects_held);
    let state = if impaired && state == ClusterState::Healthy { ClusterState::Degraded } else { state };
    let version =
        view.nodes.get(&view.here).and_then(|node| Some(node.status.as_ref()?.info.version.clone()));
    let placements = records.into_iter().flat_map(|records| {
        records.cluster.placements.keys().map(move |service| PlacementResponse::new(records, service))
    });
    let cluster = ClusterResponse {
        name: records.map_or_else(|| identity.name.clone(), |records| records.cluster.name.clone()),
        epoch: records.map_or(identity.epoch, |records| records.cluster.epoch),
        state,
        outage: outage::outage(&groups, |node| view.is_up(node)),
        problems: Vec::new(),
        attention: Vec::new(),
        backup: view.backup_status(),
        balancing: records.map(|records| balancing(records, view)),
        placements: placements.collect(),
        version: version.unwrap_or_default(),
        answered_by: view.here.clone(),
        can_kill_nodes: identity.has_processes,
        nodes,
        groups,
        moves: records.iter().flat_map(|records| &records.moves).map(MoveResponse::from).collect(),
    };
    let replace_after = records.map(|records| records.cluster.settings.replace_after_secs);
    problems.extend(attention::problems(&cluster, view, replace_after));
    // Its effects are held too, but it has no original to stop.
    if problems.iter().any(|problem| problem.kind == ProblemKind::GoneBack) {
        problems.retain(|problem| problem.kind != ProblemKind::Held);
    }
    let remedies = cluster.groups.iter().filter_map(|group| {
        attention::remedy(view, &group.group, identity.single_node, &identity.damage_advice)
    });
    problems.extend(attention::all_of(ProblemKind::Damage, remedies));
    // Conditions that the services report about their states.
    for GroupResponse { group, service, .. } in &cluster.groups {
        let kind = if service == "channels" { ProblemKind::Portal } else { ProblemKind::Records };
        let lines = view.leader(group).into_iter().flat_map(|(_, leader)| &leader.attention);
        problems.extend(attention::all_of(kind, lines.map(|line| format!("{group}: {line}"))));
    }
    let notes = attention::notes(&cluster, has_no_directory);
    let attention =
        problems.iter().map(|problem| problem.detail.clone()).chain(not_met_yet).chain(notes).collect();
    ClusterResponse { problems, attention, ..cluster }
}

/// The status of automatic balancing.
pub fn balancing(records: &State, view: &LocalView) -> BalancingResponse {
    let pause = directory::plan::pause(records).map(|pause| pause.to_string());
    let (state, detail) = match pause.or_else(|| reported_fault(records, view)) {
        _ if !records.cluster.balancing => (BalancingState::Off, None),
        Some(why) => (BalancingState::Paused, Some(why)),
        None => (BalancingState::On, None),
    };
    let pinned = records.groups.values().filter(|group| !group.pins.is_empty());
    BalancingResponse { state, detail, pinned: pinned.map(|group| group.group.clone()).collect() }
}

/// A fault that is in no record, and during which the reconciler does not balance either.
fn reported_fault(records: &State, view: &LocalView) -> Option<String> {
    let of_node = |(name, node): (&String, &ObservedNode)| {
        let status = node.status.as_ref().filter(|_| node.live)?;
        let is_faulty = status.clock_problem.is_some()
            || status.replicas.iter().any(|replica| replica.quarantined.is_some());
        is_faulty.then(|| format!("{name} has a wrong clock or a quarantined replica"))
    };
    let of_group = |name: &String| match view.leader(name) {
        None => Some(format!("{name} has no leader")),
        Some((_, leader)) => leader.stalled.first().map(|_| format!("a replica of {name} has stalled")),
    };
    view.nodes.iter().find_map(of_node).or_else(|| records.groups.keys().find_map(of_group))
}

/// All groups, sorted by name.
fn groups(identity: &ClusterIdentity, records: Option<&State>, view: &LocalView) -> Vec<GroupResponse> {
    let known = records.iter().flat_map(|records| records.groups.keys().cloned());
    let reported = view.groups().map(str::to_owned);
    // Without the directory, and with no replica of a group on a node that was observed, only its name is known. A node that has
    // not joined a cluster yet has no groups.
    let named =
        identity.groups.iter().filter(|_| records.is_none() && view.groups().next().is_some()).cloned();
    let names: BTreeSet<String> = known.chain(reported).chain(named).collect();
    names.iter().map(|name| group(name, records.and_then(|records| records.groups.get(name)), view)).collect()
}

/// The members of a group, as known to its leader; without a leader, to the directory; else, to its replicas.
fn members(name: &str, record: Option<&GroupRecord>, view: &LocalView) -> Vec<(u64, String, ReplicaRole)> {
    if let Some((_, leader)) = view.leader(name) {
        let voters = leader.voters.iter().map(|(id, node)| (*id, node.clone(), ReplicaRole::Voter));
        let learners = leader.learners.iter().map(|(id, node)| (*id, node.clone(), ReplicaRole::Learner));
        return voters.chain(learners).collect();
    }
    if let Some(record) = record.filter(|record| !record.replicas.is_empty()) {
        let role = |votes| if votes { ReplicaRole::Voter } else { ReplicaRole::Learner };
        let member = |replica: &directory::ReplicaRecord| {
            (replica.location.replica, replica.location.node.clone(), role(replica.voter))
        };
        return record.replicas.iter().map(member).collect();
    }
    let voters = view.voters(name);
    if !voters.is_empty() {
        return voters.into_iter().map(|(id, node)| (id, node, ReplicaRole::Voter)).collect();
    }
    view.replicas(name).map(|(node, replica)| (replica.id, node.to_owned(), ReplicaRole::Voter)).collect()
}

fn group(name: &str, record: Option<&GroupRecord>, view: &LocalView) -> GroupResponse {
    let (service, shard) = name.split_once('/').unwrap_or((name, "0"));
    let leader = view.leader(name);
    let mut replicas: Vec<ReplicaResponse> = members(name, record, view)
        .into_iter()
        .map(|(id, node, role)| replica(name, id, node, role, leader.map(|(_, leader)| leader), view))
        .collect();
    replicas.sort_by(|one, other| one.node.cmp(&other.node));
    let voters = || replicas.iter().filter(|replica| replica.role == ReplicaRole::Voter);
    let all = voters().count();
    let up = voters().filter(|replica| replica.up).count();
    let wanted = record.map_or(all, |record| usize::from(record.wanted));
    // A leader that lost its majority may not have noticed yet.
    let leader = leader.filter(|_| up > all / 2);
    let quarantined = view
        .stopped_replica(name)
        .and_then(|replica| replica.quarantined.clone().or_else(|| replica.damaged.clone()));
    let state = match leader {
        None => GroupState::Unavailable,
        Some(_) if up < wanted || quarantined.is_some() => GroupState::Degraded,
        Some(_) => GroupState::Healthy,
    };
    // Only the leader has these figures.
    let (node, figures) = leader.map_or((None, None), |(node, leader)| (Some(node.to_owned()), Some(leader)));
    GroupResponse {
        group: name.to_owned(),
        service: service.to_owned(),
        shard: shard.parse().unwrap_or_default(),
        state,
        leader: node,
        term: view.replicas(name).map(|(_, replica)| replica.term).max().unwrap_or_default(),
        voters: all as u32,
        voters_up: up as u32,
        replicas_wanted: wanted as u32,
        bytes: figures.map_or_else(|| record.map_or(0, |record| record.bytes), |leader| leader.bytes),
        calls_per_second: view.replicas(name).map(|(_, replica)| f64::from(replica.calls_per_second)).sum(),
        busy: view.replicas(name).map(|(_, replica)| replica.busy as u64).sum(),
        outbox: figures.map_or(0, |leader| leader.outbox as u64),
        parked: figures.map(parked).unwrap_or_default(),
        effects_held: figures.is_some_and(|leader| leader.effects_held),
        quarantined,
        last_check: figures.and_then(last_check),
        replicas,
    }
}

fn last_check(leader: &ReplicaStatus) -> Option<LastCheckResponse> {
    let group::LastCheck { at, rows, violations, not_checked } = leader.last_check.clone()?;
    let next_at = Instant(leader.next_check_at?);
    Some(LastCheckResponse { at: Instant(at), rows, next_at, violations, not_checked })
}

fn parked(leader: &ReplicaStatus) -> Vec<ParkedResponse> {
    leader.parked.iter().map(|(row, why)| ParkedResponse { row: *row, why: why.clone() }).collect()
}

fn replica(
    group: &str,
    id: u64,
    node: String,
    role: ReplicaRole,
    leader: Option<&ReplicaStatus>,
    view: &LocalView,
) -> ReplicaResponse {
    let seen = view
        .replicas(group)
        .find(|(on, replica)| *on == node && replica.id == id)
        .map(|(_, replica)| replica);
    let lag = leader.map(|leader| {
        let applied = seen.map_or(0, |seen| leader.applied.saturating_sub(seen.applied));
        if leader.id == id { 0 } else { leader.lag_of(id).unwrap_or(applied) }
    });
    ReplicaResponse {
        up: view.is_up(&node)
            && seen.is_some_and(|seen| seen.quarantined.is_none())
            && !leader.is_some_and(|leader| leader.stalled.contains(&id)),
        node,
        role,
        lag: lag.unwrap_or_default(),
        bytes: seen.map_or(0, |seen| seen.bytes),
        applied: seen.map_or(0, |seen| seen.applied),
        last_log: seen.map_or(0, |seen| seen.last_log),
        restarts: seen.map_or(0, |seen| seen.restarts.into()),
    }
}

/// All nodes except decommissioned ones, sorted by name.
fn nodes(records: Option<&State>, view: &LocalView, groups: &[GroupResponse]) -> Vec<NodeResponse> {
    let mut names: BTreeMap<&str, (Option<&NodeRecord>, Option<&ObservedNode>)> = BTreeMap::new();
    for (name, node) in &view.nodes {
        names.insert(name, (None, Some(node)));
    }
    for (name, record) in records.iter().flat_map(|records| &records.nodes) {
        names.entry(name).or_default().0 = Some(record);
    }
    // Without the directory, nodes that were not observed since this one was started are known as members of groups.
    for replica in groups.iter().flat_map(|group| &group.replicas) {
        names.entry(&replica.node).or_default();
    }
    names.retain(|_, (record, _)| record.is_none_or(|record| record.lifecycle != Lifecycle::Decommissioned));
    let connections = view.connections();
    names
        .into_iter()
        .map(|(name, (record, observed))| node(name, record, observed, groups, &connections))
        .collect()
}

/// A node, from its record and its reported status.
pub fn node(
    name: &str,
    record: Option<&NodeRecord>,
    observed: Option<&ObservedNode>,
    groups: &[GroupResponse],
    connections: &Connections,
) -> NodeResponse {
    let up = observed.map_or_else(|| record.is_some_and(|record| record.up), |observed| observed.live);
    let state = record.map_or(Lifecycle::Active, |record| record.lifecycle).state(up);
    let (quorum, unsafe_because) = without(name, groups, connections);
    let profile = record.map(|record| &record.profile);
    let status = observed.and_then(|observed| observed.status.as_deref());
    let info = status.map(|status| &status.info);
    // A node's own report is newer than the directory's record.
    let reported = info.map(|info| (&info.zone, &info.labels, &info.version));
    let recorded = profile.map(|profile| (&profile.zone, &profile.labels, &profile.version));
    let described = reported.or(recorded);
    let mine = || groups.iter().flat_map(|group| &group.replicas).filter(|replica| replica.node == name);
    NodeResponse {
        name: name.to_owned(),
        address: info
            .and_then(|info| info.http_address.clone())
            .or_else(|| profile.and_then(|profile| profile.http_address.clone()))
            .unwrap_or_default(),
        link_address: profile
            .map(|profile| profile.address.clone())
            .or_else(|| info.map(|info| info.address.clone()).filter(|address| !address.is_empty())),
        zone: described.map(|(zone, ..)| zone.clone()).unwrap_or_default(),
        labels: described.map(|(_, labels, _)| labels.clone()).unwrap_or_default(),
        state,
        unconnected: connections.missing(name).to_vec(),
        safe_to_stop: unsafe_because.is_none(),
        quorum,
        unsafe_because,
        version: described.map(|(.., version)| version.clone()).unwrap_or_default(),
        since: record.map(|record| {
            let changed =
                if record.up == up { record.since.max(record.lifecycle_since) } else { record.since };
            Instant(changed)
        }),
        groups: mine().count() as u32,
        leaders: groups.iter().filter(|group| group.leader.as_deref() == Some(name)).count() as u32,
        bytes: mine().map(|replica| replica.bytes).sum(),
        disk_free_bytes: status
            .map(|status| status.disk_free_bytes)
            .or_else(|| profile.map(|profile| profile.disk_free_bytes)),
        calls_per_second: observed
            .into_iter()
            .flat_map(replicas_of)
            .map(|replica| f64::from(replica.calls_per_second))
            .sum(),
        restarts: mine().map(|replica| replica.restarts).sum(),
    }
}

/// The smallest quorum margin without a node, and why the node must not be stopped, if so.
fn without(node: &str, groups: &[GroupResponse], connections: &Connections) -> (String, Option<String>) {
    let is_voter = |replica: &&ReplicaResponse| replica.role == ReplicaRole::Voter;
    let stands = |group: &GroupResponse| {
        group.replicas.iter().filter(is_voter).find(|replica| replica.node == node)?;
        let others =
            group.replicas.iter().filter(is_voter).filter(|replica| replica.up && replica.node != node);
        let others: Vec<&str> = others.map(|replica| replica.node.as_str()).collect();
        let left = connections.most_reached(&others, node);
        let stay = if left < others.len() { "would reach each other" } else { "would be left" };
        Some((left as u32, group.voters / 2 + 1, group.voters, group.group.clone(), stay))
    };
    let margins: Vec<_> = groups.iter().filter_map(stands).collect();
    let tightest = margins.iter().min_by_key(|(left, needed, ..)| i64::from(*left) - i64::from(*needed));
    let Some((left, needed, voters, _, stay)) = tightest else {
        return ("it has no voter of any group".to_owned(), None);
    };
    let lost = margins.iter().filter(|(left, needed, ..)| left < needed);
    let lost: Vec<&str> = lost.map(|(.., group, _)| group.as_str()).collect();
    let why = match lost[..] {
        [group] => {
            format!("{group} would lose its quorum: {left} of {voters} replicas {stay}, {needed} are needed")
        }
        _ if lost.len() > GROUPS_NAMED_MAX => format!("{} groups would lose their quorum", lost.len()),
        _ => format!("{} groups would lose their quorum: {}", lost.len(), lost.join(", ")),
    };
    (format!("quorum {left}/{voters}"), (!lost.is_empty()).then_some(why))
}

#[cfg(test)]
pub(crate) mod tests;
