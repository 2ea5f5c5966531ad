//! Which nodes reach each other: directly, or through one other node.

use crate::records::{NodeRecord, State};

/// The largest number of `voters` that one of them reaches, itself included: so many can follow one leader. Each of `nodes`
/// may forward between two others. `is_cut` tells whether the direct connection between two nodes is missing.
pub fn most_reached(voters: &[&str], nodes: &[&str], is_cut: impl Fn(&str, &str) -> bool) -> usize {
    let direct = |one: &str, other: &str| one == other || !is_cut(one, other);
    let reaches = |one: &str, other: &str| {
        direct(one, other) || nodes.iter().any(|between| direct(one, between) && direct(between, other))
    };
    let reached = |one: &&str| voters.iter().filter(|other| reaches(one, other)).count();
    voters.iter().map(reached).max().unwrap_or_default()
}

/// [`most_reached`] according to the records, once the node `without` has stopped.
pub(super) fn most_reached_of(state: &State, voters: &[&str], without: Option<&str>) -> usize {
    let up = state.nodes.values().filter(|node| node.up && Some(node.name()) != without);
    let nodes: Vec<&str> = up.map(NodeRecord::name).collect();
    let lacks = |one: &str, other: &str| {
        state.nodes.get(one).is_some_and(|node| node.profile.unconnected.iter().any(|name| name == other))
    };
    most_reached(voters, &nodes, |one, other| lacks(one, other) || lacks(other, one))
}

#[cfg(test)]
mod tests {
    use super::*;

    type Nodes = &'static [&'static str];
    type Cuts = &'static [(&'static str, &'static str)];
    const ALL: Nodes = &["n1", "n2", "n3", "n4"];

    #[test]
    fn voters_reach_each_other_directly_or_through_one_node() {
        let cases: [(Nodes, Nodes, Cuts, usize); 7] = [
            (&["n1", "n2", "n3"], ALL, &[], 3),
            (&["n1", "n2", "n3"], ALL, &[("n1", "n2")], 3),
            // The only node between them stops.
            (&["n1", "n2"], &["n1", "n2"], &[("n2", "n1")], 1),
            // Another node of the cluster forwards, without a replica of the group.
            (&["n1", "n2"], &["n1", "n2", "n4"], &[("n1", "n2")], 2),
            // n1 and n4 are two hops apart; n2 reaches all.
            (&["n1", "n2", "n3", "n4"], ALL, &[("n1", "n3"), ("n1", "n4"), ("n2", "n4")], 4),
            (&["n1", "n4"], ALL, &[("n1", "n3"), ("n1", "n4"), ("n2", "n4")], 1),
            (&[], ALL, &[], 0),
        ];
        for (voters, nodes, cuts, expected) in cases {
            let is_cut =
                |one: &str, other: &str| cuts.contains(&(one, other)) || cuts.contains(&(other, one));
            assert_eq!(
                most_reached(voters, nodes, is_cut),
                expected,
                "{voters:?} of {nodes:?} with {cuts:?}"
            );
        }
    }
}
