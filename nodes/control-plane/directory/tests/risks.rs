//! Commands that would leave groups without a quorum or without a spare replica are refused unless they are forced.

use crate::bench::{
    DirectoryBench, act, complete, decommission, drain, grown, name, nodes_of, started, state, tell,
};
use crate::world::{operator, service, settings};
use directory::{
    Answer, AuditPage, ConfigureCluster, GetPlan, GroupAtRisk, Intent, Lifecycle, ListAudit, Plan, Query,
    RecordNodeDown, RecordNodeDrained, Refusal, Repair, Reply,
};

fn risk(group: &str, live: u8, voters: u8, needed: u8) -> GroupAtRisk {
    GroupAtRisk { group: name(group), live, voters, needed }
}

fn refused(groups: &[GroupAtRisk]) -> Result<Reply, Refusal> {
    Err(Refusal::AtRisk { groups: groups.to_vec() })
}

fn preview(bench: &DirectoryBench, intent: Intent) -> Plan {
    match bench.query(&operator(), Query::from(GetPlan { intent })) {
        Ok(Answer::Plan(plan)) => plan,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_node_whose_removal_takes_the_last_spare_replicas_is_decommissioned_only_by_force() {
    let bench = grown(3, &[("s", service(1, 3)), ("lone", service(1, 1))]);
    let node = nodes_of(&bench, "lone/0").remove(0);
    // The group with one replica moves, and has no spare one before and after.
    let two = [risk("directory/0", 2, 2, 2), risk("s/0", 2, 2, 2)];
    assert_eq!(act(&bench, decommission(&node, false)), refused(&two));
    assert_eq!(state(&bench).nodes[&node].lifecycle, Lifecycle::Active);
    let message = refused(&two).unwrap_err().to_string();
    assert_eq!(
        message,
        "directory/0, s/0 would have no spare replica: with 2 of 2 replicas left, one more failure stops the group; only \
         with `force`"
    );

    // The preview has the moves and the risks, and is not refused.
    let dry = preview(&bench, Intent::Decommission(node.clone()));
    assert_eq!((dry.moves.len(), dry.at_risk.as_slice()), (3, two.as_slice()));
    let (plan, _) = started(act(&bench, decommission(&node, true)));
    assert_eq!(plan, dry);
    let audit = bench.query(&operator(), Query::from(ListAudit { before: None, limit: 10 }));
    let Ok(Answer::Audit(AuditPage { items, .. })) = audit else { panic!("{audit:?}") };
    let line = items.iter().find(|item| item.action.verb() == "decommission").unwrap();
    assert_eq!(line.action.to_string(), "3 to move; forced, with a risk for directory/0, s/0");
}

#[test]
fn a_forced_removal_leaves_the_replicas_that_can_be_reached() {
    let bench = grown(3, &[("s", service(1, 3))]);
    tell(&bench, RecordNodeDown { node: name("n3") }).unwrap();
    let alone = [risk("directory/0", 1, 1, 1), risk("s/0", 1, 1, 1)];
    assert_eq!(act(&bench, decommission("n1", false)), refused(&alone));
    let (_, moves) = started(act(&bench, decommission("n1", true)));
    for record in moves {
        complete(&bench, record.id);
    }
    // Without n3 as a voter, n2 is a quorum.
    assert_eq!(nodes_of(&bench, "s/0"), ["n2"]);
    assert!(tell(&bench, RecordNodeDrained { node: name("n1") }).is_ok());
}

#[test]
fn the_only_replica_of_a_group_is_not_removed_by_force() {
    let mut only = service(1, 1);
    only.only_on = vec![name("label-n2")];
    let bench = grown(3, &[("lone", only)]);
    let no_place = act(&bench, decommission("n2", true));
    assert!(matches!(&no_place, Err(Refusal::NoPlace { group, .. }) if group == "lone/0"), "{no_place:?}");
}

#[test]
fn a_group_is_drained_with_its_spare_replica_but_not_if_another_one_is_missing() {
    let bench = grown(5, &[("s", service(1, 5))]);
    let plan = preview(&bench, Intent::Drain(name("n1")));
    assert_eq!(plan.at_risk, [], "4 of 5 are left");
    tell(&bench, RecordNodeDown { node: name("n5") }).unwrap();
    let plan = preview(&bench, Intent::Drain(name("n1")));
    let s = plan.at_risk.iter().find(|risk| risk.group == "s/0");
    assert_eq!(s, Some(&risk("s/0", 3, 5, 3)));
    assert!(matches!(act(&bench, drain("n1", false)), Err(Refusal::AtRisk { .. })));
    assert!(act(&bench, drain("n1", true)).is_ok());
    // Three of three: the spare replica is there so that one node can be stopped.
    let three = grown(3, &[("s", service(1, 3))]);
    assert!(act(&three, drain("n1", false)).is_ok());
}

#[test]
fn the_reconciler_takes_no_spare_replicas_that_the_operator_has_not_given_up() {
    let bench = grown(4, &[("s", service(1, 3))]);
    let node = nodes_of(&bench, "s/0").remove(0);
    let (_, moves) = started(act(&bench, decommission(&node, false)));
    // The node that was to take the replica fails, and no other one is free.
    let record = moves.iter().find(|record| record.group == "s/0").unwrap();
    let to = record.to().unwrap().to_owned();
    tell(&bench, RecordNodeDown { node: to }).unwrap();
    crate::bench::advance(
        &bench,
        record.id,
        directory::MovePhase::Adding,
        directory::Step::Fail { why: name("the node is down") },
    )
    .unwrap();
    complete(&bench, record.id);
    bench.advance_secs(31);
    let repairs = || -> Vec<String> {
        let (_, moves) = started(tell(&bench, Repair));
        moves.into_iter().map(|record| record.group).collect()
    };
    assert!(!repairs().contains(&name("s/0")), "the replica stays until a node can take it");
    assert_eq!(nodes_of(&bench, "s/0").len(), 3);
    // The same command with `force` gives them up.
    assert!(act(&bench, decommission(&node, true)).is_ok());
    assert!(repairs().contains(&name("s/0")));
}

#[test]
fn settings_with_fewer_replicas_take_the_last_spare_ones_only_by_force() {
    let bench = grown(5, &[("s", service(1, 5)), ("t", service(1, 3))]);
    let asked = |s, t| settings(&[("s", service(1, s)), ("t", service(1, t))]);
    let configure = |settings, force| act(&bench, ConfigureCluster { settings, force });
    assert_eq!(configure(asked(3, 3), false), Ok(Reply::Done(())), "three replicas have a spare one");
    assert_eq!(configure(asked(3, 1), false), refused(&[risk("t/0", 1, 1, 1)]));
    assert_eq!(state(&bench).groups["t/0"].wanted, 3);
    let dry = preview(&bench, Intent::Configure(Box::new(asked(3, 1))));
    assert_eq!(dry.at_risk, [risk("t/0", 1, 1, 1)]);
    assert_eq!(configure(asked(3, 1), true), Ok(Reply::Done(())));
    // Already accepted.
    assert_eq!(configure(asked(1, 1), false), refused(&[risk("s/0", 1, 1, 1)]));
}
