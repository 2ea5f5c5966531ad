//! The state of a cluster of one, two or three nodes.

use std::sync::Arc;
use std::time::SystemTime;

use replica::{NodeInfo, NodeStatus, QuarantineCause};

use super::*;

fn identity(single_node: bool) -> ClusterIdentity {
    ClusterIdentity {
        name: "inn".into(),
        epoch: 2,
        groups: Vec::new(),
        single_node,
        has_processes: false,
        damage_advice: replica::DamageAdvice::default(),
    }
}

/// `auth/0` on all of these nodes, led by the first reachable one.
fn view(nodes: &[(&str, bool)]) -> LocalView {
    let voters: BTreeMap<u64, String> = (1..).zip(nodes.iter().map(|(name, _)| (*name).to_owned())).collect();
    let leader = nodes.iter().position(|(_, up)| *up);
    let node = |(at, (name, up)): (usize, &(&str, bool))| {
        let replica = ReplicaStatus {
            group: "auth/0".into(),
            id: at as u64 + 1,
            leader: leader == Some(at),
            term: 4,
            voters: voters.clone(),
            applied: 100 - at as u64,
            bytes: 1000,
            ..ReplicaStatus::default()
        };
        ((*name).to_owned(), observed(name, *up, replica))
    };
    LocalView { here: "n1".into(), nodes: nodes.iter().enumerate().map(node).collect() }
}

/// A node that reports one replica.
pub(crate) fn observed(name: &str, live: bool, replica: ReplicaStatus) -> ObservedNode {
    let status = NodeStatus {
        node: name.to_owned(),
        node_id: 1,
        incarnation: 1,
        sequence: 1,
        info: NodeInfo { version: "0.1.0".into(), ..NodeInfo::default() },
        disk_free_bytes: 1 << 40,
        leaving: false,
        clock_problem: None,
        replicas: vec![replica],
        unconnected: Vec::new(),
        ..NodeStatus::default()
    };
    ObservedNode { status: Some(Arc::new(status)), live, since: SystemTime::UNIX_EPOCH, rtt: None }
}

/// The status that a node reported.
fn status<'a>(view: &'a mut LocalView, node: &str) -> &'a mut NodeStatus {
    Arc::make_mut(view.nodes.get_mut(node).unwrap().status.as_mut().unwrap())
}

#[test]
fn a_single_node_is_healthy_and_not_safe_to_stop() {
    let cluster = super::cluster(&identity(true), None, &view(&[("n1", true)]));
    assert_eq!((cluster.name.as_str(), cluster.epoch, cluster.state), ("inn", 2, ClusterState::Healthy));
    assert!(cluster.attention.is_empty(), "{:?}", cluster.attention);
    let node = &cluster.nodes[0];
    assert_eq!((node.groups, node.leaders, node.safe_to_stop), (1, 1, false));
    assert_eq!(
        node.unsafe_because.as_deref(),
        Some("auth/0 would lose its quorum: 0 of 1 replicas would be left, 1 are needed")
    );
}

#[test]
fn a_node_that_must_not_stop_names_all_groups_that_would() {
    let mut view = view(&[("n1", true)]);
    let replicas = &mut status(&mut view, "n1").replicas;
    replicas.push(ReplicaStatus { group: "pdf/0".into(), ..replicas[0].clone() });
    let cluster = super::cluster(&identity(true), None, &view);
    let why = "2 groups would lose their quorum: auth/0, pdf/0";
    assert_eq!(cluster.nodes[0].unsafe_because.as_deref(), Some(why));
}

#[test]
fn effects_held_since_a_restore_need_attention() {
    let mut held = view(&[("n1", true)]);
    status(&mut held, "n1").replicas[0].effects_held = true;
    let cluster = super::cluster(&identity(true), None, &held);
    assert!(cluster.groups[0].effects_held);
    assert!(
        cluster.attention[0].contains("auth/0") && cluster.attention[0].contains("--take-over"),
        "{cluster:?}"
    );
}

#[test]
fn one_of_three_nodes_may_stop_and_none_of_two() {
    let cluster = super::cluster(&identity(false), None, &view(&[("n1", true), ("n2", true), ("n3", true)]));
    assert!(cluster.nodes.iter().all(|node| node.safe_to_stop && node.quorum == "quorum 2/3"));
    assert_eq!(cluster.groups[0].replicas.iter().map(|replica| replica.lag).collect::<Vec<_>>(), [0, 1, 2]);

    let view = view(&[("n1", true), ("n2", true), ("n3", false)]);
    let cluster = super::cluster(&identity(false), Some(&records(Default::default())), &view);
    let safe: Vec<_> = cluster.nodes.iter().map(|node| (node.state, node.safe_to_stop)).collect();
    // Stopping a node that is down changes nothing.
    assert_eq!(safe, [(NodeState::Up, false), (NodeState::Up, false), (NodeState::Down, true)]);
    assert_eq!(cluster.state, ClusterState::Degraded);
    assert_eq!((cluster.groups[0].voters, cluster.groups[0].voters_up), (3, 2));
}

#[test]
fn a_node_that_is_reached_through_another_is_up_and_that_other_must_not_stop() {
    let mut view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    status(&mut view, "n2").unconnected = vec!["n1".into()];
    let cluster = super::cluster(&identity(false), Some(&records(Default::default())), &view);
    let nodes: Vec<_> = cluster.nodes.iter().map(|node| (node.state, node.safe_to_stop)).collect();
    assert_eq!(nodes, [(NodeState::Up, true), (NodeState::Up, true), (NodeState::Up, false)]);
    assert_eq!(
        (&*cluster.nodes[0].unconnected, &*cluster.nodes[1].unconnected),
        (&["n2".into()][..], &["n1".into()][..])
    );
    let why = "auth/0 would lose its quorum: 1 of 3 replicas would reach each other, 2 are needed";
    assert_eq!(cluster.nodes[2].unsafe_because.as_deref(), Some(why));
    assert_eq!(cluster.state, ClusterState::Degraded);
    let sentence = "n1 and n2 cannot reach each other directly: calls between them go through another node";
    assert!(cluster.attention.iter().any(|one| one == sentence), "{:?}", cluster.attention);
}

#[test]
fn without_a_majority_there_is_no_leader_even_if_one_is_reported() {
    let view = view(&[("n1", true), ("n2", false), ("n3", false)]);
    let replica = &replicas_of(&view.nodes["n1"])[0];
    // The leader has not noticed yet that it lost its majority.
    assert!(replica.leader);
    let cluster = super::cluster(&identity(false), None, &view);
    assert_eq!(cluster.state, ClusterState::Unavailable);
    assert_eq!(cluster.groups[0].leader, None);
    assert!(cluster.attention[0].starts_with("auth/0 has no leader"), "{:?}", cluster.attention);
    assert!(cluster.attention.iter().any(|sentence| sentence.starts_with("the directory is not responding")));
}

#[test]
fn a_cluster_whose_directory_does_not_answer_is_degraded() {
    let view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    let cluster = super::cluster(&identity(false), None, &view);
    assert_eq!((cluster.state, cluster.problems.len()), (ClusterState::Degraded, 0));
}

#[test]
fn of_two_reported_leaders_the_one_with_the_higher_term_counts() {
    let mut view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    let other = &mut status(&mut view, "n3").replicas[0];
    (other.leader, other.term) = (true, 5);
    assert_eq!(view.leader("auth/0").map(|(node, _)| node), Some("n3"));
    view.nodes.get_mut("n3").unwrap().live = false;
    assert_eq!(view.leader("auth/0").map(|(node, _)| node), Some("n1"));
}

#[test]
fn different_versions_need_attention() {
    let mut view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    status(&mut view, "n2").info.version = "0.2.0".into();
    let cluster = super::cluster(&identity(false), None, &view);
    let found = cluster
        .attention
        .iter()
        .any(|one| one == "nodes run different versions: 0.1.0 on n1, n3; 0.2.0 on n2");
    assert!(found, "{:?}", cluster.attention);
    assert!(cluster.problems.is_empty(), "a note is no problem: {:?}", cluster.problems);
}

#[test]
fn violations_of_the_last_check_are_shown_until_a_check_finds_none() {
    let mut view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    let last = |violations: &[&str]| {
        let violations = violations.iter().map(|line| (*line).to_owned()).collect();
        Some(group::LastCheck {
            at: protocol::Timestamp(1),
            rows: 3,
            violations,
            not_checked: vec!["n2".into()],
        })
    };
    status(&mut view, "n1").replicas[0].next_check_at = Some(protocol::Timestamp(2));
    for (violations, shown) in [
        (&["a"][..], Some("the last check of auth/0 failed: a")),
        (&["a", "b"], Some("the last check of auth/0 found 2 violations; the first: a")),
        (&[], None),
    ] {
        status(&mut view, "n1").replicas[0].last_check = last(violations);
        let cluster = super::cluster(&identity(true), None, &view);
        assert_eq!(cluster.attention.first().map(String::as_str), shown);
        let last = cluster.groups[0].last_check.as_ref().unwrap();
        assert_eq!((last.violations.len(), last.not_checked.len()), (violations.len(), 1));
    }
}

#[test]
fn a_node_that_was_started_alone_names_the_missing_nodes_and_what_to_start() {
    // Neither n2 nor n3 has been observed: their names are in the replica's membership.
    let mut alone = view(&[("n1", true), ("n2", false), ("n3", false)]);
    alone.nodes.retain(|name, _| name == "n1");
    status(&mut alone, "n1").replicas[0].leader = false;
    let identity = ClusterIdentity { groups: vec!["auth/0".into(), "pdf/0".into()], ..identity(false) };
    let cluster = super::cluster(&identity, None, &alone);
    let states: Vec<_> = cluster.nodes.iter().map(|node| (node.name.as_str(), node.state)).collect();
    assert_eq!(states, [("n1", NodeState::Up), ("n2", NodeState::Down), ("n3", NodeState::Down)]);
    let outage = cluster.outage.unwrap();
    let lost: Vec<_> =
        outage.groups.iter().map(|lost| (lost.group.as_str(), lost.recover_on.as_deref())).collect();
    assert_eq!(lost, [("auth/0", Some("n1")), ("pdf/0", None)], "no replica of pdf/0 is known");
    assert_eq!(outage.missing_nodes, ["n2", "n3"]);
    assert_eq!(
        (outage.working.len(), outage.not_working.as_slice()),
        (0, ["auth".into(), "pdf".into()].as_slice())
    );
}

#[test]
fn an_outage_names_the_replica_with_the_most_entries_and_nodes_of_which_one_is_enough() {
    let five = [("n1", true), ("n2", true), ("n3", false), ("n4", false), ("n5", false)];
    let mut five = view(&five);
    for (node, last_log) in [("n1", 100), ("n2", 103), ("n3", 110)] {
        status(&mut five, node).replicas[0].last_log = last_log;
    }
    let outage = super::cluster(&identity(false), None, &five).outage.unwrap();
    let lost = &outage.groups[0];
    assert_eq!((lost.voters_up, lost.voters, lost.needed), (2, 5, 3));
    assert_eq!(lost.recover_on.as_deref(), Some("n2"), "n3 cannot be reached");
    assert_eq!(outage.any_of, ["n3", "n4", "n5"]);
    let healthy = view(&[("n1", true), ("n2", true), ("n3", false)]);
    assert_eq!(super::cluster(&identity(false), None, &healthy).outage, None);
}

#[test]
fn what_a_service_reports_needs_attention() {
    let mut reported = view(&[("n1", true)]);
    status(&mut reported, "n1").replicas[0].attention = vec!["pay_1 was charged twice".to_owned()];
    let cluster = super::cluster(&identity(true), None, &reported);
    assert_eq!(cluster.attention, ["auth/0: pay_1 was charged twice"]);
    assert_eq!(cluster.problems[0].kind, ProblemKind::Records);
}

#[test]
fn a_replica_that_has_stopped_for_a_full_disk_is_not_damaged() {
    for (why, cause, is_damage) in [
        (
            "the store failed: I/O error: No space left on device (os error 28)",
            Some(QuarantineCause::Disk),
            false,
        ),
        ("corrupt: a row", None, true),
    ] {
        let mut view = view(&[("n1", true)]);
        let replica = &mut status(&mut view, "n1").replicas[0];
        replica.quarantined = Some(why.to_owned());
        replica.cause = cause;
        let problems = super::cluster(&identity(true), None, &view).problems;
        let has = |kind: ProblemKind| problems.iter().any(|problem| problem.kind == kind);
        assert_eq!(
            (has(ProblemKind::Damage), has(ProblemKind::Disk)),
            (is_damage, !is_damage),
            "{problems:?}"
        );
    }
}

/// The directory's records of [`view`] with three nodes that are up, none of which has a label.
fn records(auth: directory::ServiceSettings) -> State {
    let (now, names) = (protocol::Timestamp(0), ["n1", "n2", "n3"].map(str::to_owned));
    let node = |name: &String| NodeRecord {
        profile: directory::NodeProfile {
            name: name.clone(),
            node_id: 1,
            address: String::new(),
            http_address: None,
            zone: String::new(),
            labels: Vec::new(),
            version: "0.1.0".into(),
            fingerprint: String::new(),
            disk_free_bytes: 1 << 40,
            unconnected: Vec::new(),
            missing_services: Vec::new(),
            versions: BTreeMap::new(),
        },
        up: true,
        since: now,
        lifecycle: Lifecycle::Active,
        lifecycle_since: now,
        joined_at: now,
        forced: false,
    };
    let voter = |(replica, node)| directory::ReplicaRecord {
        location: directory::ReplicaLocation { node, replica },
        voter: true,
        lost_since: None,
    };
    let record = GroupRecord {
        group: "auth/0".into(),
        service: "auth".into(),
        shard: 0,
        wanted: 3,
        replicas: (1_u64..).zip(names.clone()).map(voter).collect(),
        bootstrap_node: None,
        moving: None,
        former: Vec::new(),
        backoff_until: None,
        leader: None,
        bytes: 0,
        version: group::engine::Version::default(),
        pins: directory::Pins::default(),
        cooldowns: BTreeMap::new(),
    };
    let cluster = directory::Cluster {
        name: "inn".into(),
        epoch: 2,
        settings: directory::Settings { replace_after_secs: 300, services: [("auth".into(), auth)].into() },
        created_at: now,
        denied: Vec::new(),
        balancing: true,
        placements: BTreeMap::new(),
    };
    let nodes = names.iter().map(|name| (name.clone(), node(name))).collect();
    let groups = [(record.group.clone(), record)].into();
    State { revision: 1, now, cluster, nodes, groups, moves: Vec::new(), load: directory::Load::default() }
}

#[test]
fn a_stored_rule_that_is_not_met_is_a_problem_that_names_the_conflict() {
    let view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    let shown = |auth| super::cluster(&identity(false), Some(&records(auth)), &view);
    let free = directory::ServiceSettings::default();
    assert_eq!(shown(free.clone()).state, ClusterState::Healthy);
    let cluster = shown(directory::ServiceSettings { only_on: vec!["big".into()], ..free });
    assert_eq!(cluster.state, ClusterState::Degraded);
    assert_eq!(
        cluster.problems[0].detail,
        "placement rules are violated by auth/0 on n1 and 2 more: no placement meets the rules: \
         `auth` needs 3 nodes for its replicas, and can run on no node; `auth` is only on nodes with the label big"
    );
}

#[test]
fn a_rule_is_not_met_until_its_moves_are_done_which_alarms_nobody() {
    let mut records = records(directory::ServiceSettings {
        only_on: vec!["big".into()],
        ..directory::ServiceSettings::default()
    });
    records.groups.get_mut("auth/0").unwrap().moving = Some(directory::MoveId(1));
    let view = view(&[("n1", true), ("n2", true), ("n3", true)]);
    let cluster = super::cluster(&identity(false), Some(&records), &view);
    assert_eq!(cluster.state, ClusterState::Degraded);
    assert!(cluster.problems.is_empty(), "{:?}", cluster.problems);
    assert_eq!(cluster.attention, ["placement rules are not met yet: moving auth/0 on n1 and 2 more"]);
}
