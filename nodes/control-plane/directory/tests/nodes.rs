//! Commands about nodes: identity, draining, decommissioning.

use crate::bench::{
    act, complete, decommission, drain, grown, move_record, name, nodes_of, relocation, started, state, tell,
};
use crate::world::{operator, profile, service};
use directory::{
    Answer, CheckSafeToStop, Command, GroupAtRisk, InvalidField, Lifecycle, MoveCause, MovePhase,
    NodeProfile, NodeState, Query, RecordNodeDown, RecordNodeDrained, RecordNodeUp, RecordReplicaLost,
    RecordReplicaReturned, Refusal, Repair, Reply, UncordonNode,
};

#[test]
fn a_node_is_identified_by_its_id_and_its_name_can_be_reused_after_decommissioning() {
    let bench = grown(3, &[("s", service(1, 3))]);
    let seen = |profile: NodeProfile| tell(&bench, RecordNodeUp { profile: Box::new(profile) });
    let other = NodeProfile { node_id: 42, ..profile("n1") };
    assert_eq!(seen(other.clone()), Err(Refusal::WrongIdentity { node: name("n1") }));
    assert!(seen(NodeProfile { fingerprint: name("FP:renewed"), ..profile("n2") }).is_ok());
    tell(&bench, RecordNodeDown { node: name("n2") }).unwrap();
    assert_eq!(state(&bench).nodes["n2"].state(), NodeState::Down);
    assert_eq!(
        tell(&bench, RecordNodeDown { node: name("n9") }),
        Err(Refusal::NoSuchNode { node: name("n9") })
    );
    let gone = |replica| RecordReplicaLost { group: name("s/0"), node: name("n2"), replica };
    assert_eq!(tell(&bench, gone(1)), Err(Refusal::NodeDown { node: name("n2") }));
    seen(profile("n2")).unwrap();
    assert_eq!(tell(&bench, gone(1)), Err(Refusal::NotThere { group: name("s/0"), node: name("n2") }));
    let location = state(&bench).groups["s/0"]
        .replicas
        .iter()
        .find(|r| r.location.node == "n2")
        .unwrap()
        .location
        .clone();
    assert_eq!(tell(&bench, gone(location.replica)), Ok(Reply::Done(())));
    let (plan, _) = started(tell(&bench, Repair));
    assert_eq!((plan.moves[0].to[0].as_str(), plan.moves[0].cause), ("n2", MoveCause::Repair));
    let back = RecordReplicaReturned { group: name("s/0"), node: name("n2"), replica: location.replica };
    assert_eq!(tell(&bench, back), Ok(Reply::Done(())));
}

#[test]
fn a_node_is_decommissioned_and_its_name_is_free_for_another() {
    let bench = grown(3, &[("s", service(1, 3)), ("lone", service(1, 1))]);
    let lone = nodes_of(&bench, "lone/0").remove(0);
    let (plan, moves) = started(act(&bench, decommission(&lone, true)));
    assert_eq!(plan.moves.len(), 3);
    assert_eq!(started(act(&bench, decommission(&lone, false))).1, moves, "again is the same");
    let drained = || tell(&bench, RecordNodeDrained { node: lone.clone() });
    assert!(matches!(drained(), Err(Refusal::Busy { .. })));
    for record in moves {
        complete(&bench, record.id);
    }
    assert_eq!(nodes_of(&bench, "s/0").len(), 2, "no other node could take it, and two hold the quorum");
    assert_eq!(nodes_of(&bench, "lone/0").len(), 1);
    assert!(drained().is_ok());
    let at_end = state(&bench);
    assert_eq!(at_end.nodes[&lone].state(), NodeState::Decommissioned);
    assert_eq!(at_end.cluster.denied, [(format!("FP:{lone}"), lone.clone())]);
    let decommissioned = || Err(Refusal::Decommissioned { node: lone.clone() });
    assert_eq!(tell(&bench, RecordNodeUp { profile: Box::new(profile(&lone)) }), decommissioned());
    let stolen = NodeProfile { fingerprint: format!("FP:{lone}"), ..profile("n9") };
    assert_eq!(
        tell(&bench, RecordNodeUp { profile: Box::new(stolen) }),
        Err(Refusal::Decommissioned { node: name("n9") })
    );
    for command in [
        Command::from(drain(&lone, false)),
        UncordonNode { node: lone.clone() }.into(),
        decommission(&lone, false).into(),
        relocation("s/0", None, &lone, false).into(),
    ] {
        assert_eq!(act(&bench, command), decommissioned());
    }
    let new = NodeProfile { node_id: 4711, fingerprint: name("FP:new"), ..profile(&lone) };
    assert!(tell(&bench, RecordNodeUp { profile: Box::new(new) }).is_ok());
    let (plan, _) = started(tell(&bench, Repair));
    assert!(plan.moves.iter().any(|planned| planned.group == "s/0" && planned.to == [lone.clone()]));
}

/// The refusal of a command that leaves so many replicas of each of these groups.
fn quorum<T>(groups: &[&str], live: u8, voters: u8, needed: u8) -> Result<T, Refusal> {
    let groups = groups.iter().map(|group| GroupAtRisk { group: name(group), live, voters, needed });
    Err(Refusal::AtRisk { groups: groups.collect() })
}

#[test]
fn the_only_node_between_two_others_must_not_stop() {
    let bench = grown(3, &[("s", service(1, 3))]);
    let cut = |from: &str, to: &str| {
        let profile = NodeProfile { unconnected: vec![name(to)], ..profile(from) };
        tell(&bench, RecordNodeUp { profile: Box::new(profile) }).unwrap();
    };
    let is_safe = |node: &str| {
        let answer = bench.query(&operator(), Query::from(CheckSafeToStop { node: name(node) })).unwrap();
        let Answer::Plan(plan) = answer else { panic!("{answer:?}") };
        plan.is_safe_to_stop()
    };
    assert!(is_safe("n1") && is_safe("n2") && is_safe("n3"));
    cut("n1", "n2");
    assert!(is_safe("n1") && is_safe("n2") && !is_safe("n3"), "n1 and n2 reach each other through n3 only");
    let both = ["directory/0", "s/0"];
    assert_eq!(act(&bench, drain("n3", false)), quorum(&both, 1, 3, 2));
    assert_eq!(act(&bench, decommission("n3", false)), quorum(&both, 1, 2, 2));
    tell(&bench, RecordNodeUp { profile: Box::new(profile("n1")) }).unwrap();
    assert!(is_safe("n3"));
}

#[test]
fn a_node_is_not_emptied_where_that_costs_a_quorum() {
    let bench = grown(3, &[("s", service(1, 3))]);
    tell(&bench, RecordNodeDown { node: name("n3") }).unwrap();
    let both = ["directory/0", "s/0"];
    assert_eq!(act(&bench, drain("n1", false)), quorum(&both, 1, 3, 2));
    // Only n2 would be left.
    assert_eq!(act(&bench, decommission("n1", false)), quorum(&both, 1, 1, 1));
    let safe = bench.query(&operator(), Query::from(CheckSafeToStop { node: name("n1") })).unwrap();
    assert!(matches!(safe, Answer::Plan(plan) if !plan.is_safe_to_stop()));
    // A node that is down can be decommissioned.
    assert!(act(&bench, decommission("n3", false)).is_ok());
    let one = Err(Refusal::OneAtATime { other: name("n3"), state: Lifecycle::Decommissioning });
    assert_eq!(act(&bench, decommission("n1", false)), one);
    assert_eq!(act(&bench, drain("n1", false)), one);

    let single = grown(1, &[("s", service(1, 3))]);
    let last = Err(Refusal::Invalid(InvalidField::LastNode));
    assert_eq!(act(&single, decommission("n1", false)), last);
    assert_eq!(act(&single, drain("n1", false)), quorum(&both, 0, 1, 1));
    let pair = grown(2, &[("s", service(1, 1))]);
    tell(&pair, RecordNodeDown { node: name("n2") }).unwrap();
    assert!(act(&pair, drain("n1", false)).is_err());
}

#[test]
fn draining_and_uncordoning_again_are_harmless() {
    let bench = grown(4, &[("s", service(1, 3))]);
    let node = nodes_of(&bench, "s/0").remove(0);
    let (plan, moves) = started(act(&bench, drain(&node, false)));
    assert!(!plan.moves.is_empty() && moves.len() == plan.moves.len());
    assert_eq!(started(act(&bench, drain(&node, false))).1, moves);
    let cordoned = Err(Refusal::Cordoned { node: node.clone(), state: Lifecycle::Draining });
    let free =
        state(&bench).groups.values().find(|group| !group.is_on(&node)).map(|group| group.group.clone());
    if let Some(group) = free {
        assert_eq!(act(&bench, relocation(&group, None, &node, false)), cordoned);
    }
    for _ in 0..2 {
        let reply = act(&bench, UncordonNode { node: node.clone() });
        assert!(matches!(reply, Ok(Reply::Node(record)) if record.lifecycle == Lifecycle::Active));
    }
    assert!(
        moves.iter().all(|record| move_record(&bench, record.id).phase == MovePhase::Removing),
        "they turn back"
    );
    assert!(tell(&bench, RecordNodeDrained { node }).is_ok(), "nothing has to move");
}
