//! The choice of the move that evens out the nodes best.
//!
//! CPU load comes first. Where it is even, the numbers of replicas and then of leaders are evened out, which fills a new node of an idle
//! cluster. Those moves never make the CPU load less even, so the two goals do not undo each other.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::projection::Projection;
use super::quorum::{is_reachable, quorum_status};
use crate::records::{GroupRecord, Imbalance, Load, MoveCause, NodeLoad, PlannedMove, State};

/// Two nodes are even while their loads differ by at most this share of the mean,
const TOLERANCE_PERCENT: i64 = 25;
/// or by at most this much.
const TOLERANCE_MILLICORES: i64 = 30;
/// A move for the sake of CPU load shifts at least this much.
const BUSY_MILLICORES: i64 = 5;
/// A move that shifts at most this much has no effect on the load. Noise does not bridge the gap to [`BUSY_MILLICORES`].
const IDLE_MILLICORES: i64 = 2;

/// A possible move of one replica, or of leadership.
pub(super) struct Candidate<'a> {
    pub group: &'a GroupRecord,
    pub from: &'a str,
    pub to: &'a str,
    pub leader_only: bool,
}

impl Candidate<'_> {
    /// Whether leadership moves. A leader's replica takes it along.
    pub fn moves_leader(&self) -> bool {
        self.group.leader.as_deref() == Some(self.from)
    }

    /// The millicores that move.
    fn shift(&self, load: &Load) -> i64 {
        let stays = if self.leader_only { load.cost(&self.group.group, false) } else { 0 };
        load.cost(&self.group.group, self.moves_leader()) - stays
    }
}

/// The order of useful moves: the least is the best.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Cpu { gain: Reverse<i64> },
    Replicas { excess: Reverse<u32>, shards_excess: Reverse<i64>, is_wrong_role: bool },
    Leaders { excess: Reverse<u32> },
}

/// The load of each node that takes replicas, under the recorded placement.
pub(super) fn node_loads<'a>(state: &'a State, load: &Load) -> BTreeMap<&'a str, NodeLoad> {
    let mut nodes = BTreeMap::new();
    for node in state.nodes.values().filter(|node| node.takes_replicas()) {
        let millicores = load.base.get(node.name()).copied().unwrap_or_default();
        nodes.insert(node.name(), NodeLoad { millicores, ..NodeLoad::default() });
    }
    for group in state.groups.values() {
        for name in group.voter_nodes() {
            let Some(node) = nodes.get_mut(name) else { continue };
            let leads = group.leader.as_deref() == Some(name);
            node.millicores += load.cost(&group.group, leads);
            node.replicas += 1;
            node.leaders += u32::from(leads);
        }
    }
    nodes
}

/// The nodes once the active moves, and those that were applied here, are done.
pub(super) struct Balancer<'a> {
    state: &'a State,
    load: &'a Load,
    pub projection: Projection<'a>,
    pub nodes: BTreeMap<&'a str, NodeLoad>,
    /// Groups with a quorum and without a move.
    pub movable: Vec<&'a GroupRecord>,
    /// The largest difference between two even nodes, in millicores.
    pub tolerance: i64,
}

impl<'a> Balancer<'a> {
    pub fn new(state: &'a State, load: &'a Load) -> Self {
        let nodes = node_loads(state, load);
        let mean = nodes.values().map(|node| node.millicores).sum::<i64>() / nodes.len().max(1) as i64;
        let tolerance = (mean * TOLERANCE_PERCENT / 100).max(TOLERANCE_MILLICORES);
        let is_movable =
            |group: &&GroupRecord| group.moving.is_none() && quorum_status(state, group, None).has_quorum();
        let movable = state.groups.values().filter(is_movable).collect();
        let mut balancer =
            Self { state, load, projection: Projection::new(state), nodes, movable, tolerance };
        for record in state.moves.iter().filter(|record| record.abort.is_none()) {
            let group = &state.groups[&record.group];
            if let Some((from, to)) = record.from().filter(|from| group.is_on(from)).zip(record.to()) {
                balancer.count(&Candidate { group, from, to, leader_only: record.leader_only });
            }
        }
        balancer
    }

    /// Adds a move of one replica, or of leadership. Its group is not moved again.
    pub fn apply(&mut self, planned: &PlannedMove) {
        let group = &self.state.groups[&planned.group];
        let to = planned.to[0].as_str();
        let mut from = group.leader.as_deref().unwrap_or_default();
        if let Some(location) = planned.remove.first() {
            from = &location.node;
            self.projection.arrives(&group.group, to);
            self.projection.leaves(&group.group, from);
        }
        self.count(&Candidate { group, from, to, leader_only: planned.leader_only });
        self.movable.retain(|other| other.group != group.group);
    }

    fn count(&mut self, moved: &Candidate<'_>) {
        for (name, sign) in [(moved.from, -1), (moved.to, 1)] {
            let Some(node) = self.nodes.get_mut(name) else { continue };
            node.millicores += i64::from(sign) * moved.shift(self.load);
            node.replicas = node.replicas.saturating_add_signed(sign * i32::from(!moved.leader_only));
            node.leaders = node.leaders.saturating_add_signed(sign * i32::from(moved.moves_leader()));
        }
    }

    /// The most useful of the moves that `is_allowed` accepts; `None` if none is useful.
    pub fn best(&self, is_allowed: impl Fn(&Candidate<'_>, Imbalance) -> bool) -> Option<PlannedMove> {
        let mut counted = BTreeMap::new();
        let mut useful = Vec::new();
        for candidate in self.movable.iter().flat_map(|group| self.candidates(group)) {
            let service = candidate.group.service.as_str();
            let [from, to] = [candidate.from, candidate.to].map(|node| {
                *counted
                    .entry((node, service))
                    .or_insert_with(|| self.projection.shards_on(node, service) as i64)
            });
            if let Some((rank, imbalance)) = self.rank(&candidate, from - to) {
                useful.push(((rank, candidate.group.bytes), imbalance, candidate));
            }
        }
        useful.sort_by(|(one, ..), (other, ..)| one.cmp(other));
        let (_, imbalance, best) = useful
            .into_iter()
            .find(|(_, imbalance, candidate)| is_allowed(candidate, *imbalance) && self.fits(candidate))?;
        let locations = best.group.voters().map(|replica| &replica.location);
        Some(PlannedMove {
            group: best.group.group.clone(),
            to: vec![best.to.to_owned()],
            remove: locations
                .filter(|location| !best.leader_only && location.node == best.from)
                .cloned()
                .collect(),
            leader_only: best.leader_only,
            cause: MoveCause::Balancing(imbalance),
        })
    }

    fn candidates(&self, group: &'a GroupRecord) -> Vec<Candidate<'a>> {
        let reachable = group.voters().filter(|replica| is_reachable(self.state, replica));
        let voters: Vec<&str> = reachable.map(|replica| replica.location.node.as_str()).collect();
        let mut candidates = Vec::new();
        for from in voters.iter().copied().filter(|from| self.nodes.contains_key(from)) {
            for to in self.nodes.keys().copied().filter(|to| *to != from) {
                candidates.push(Candidate { group, from, to, leader_only: voters.contains(&to) });
            }
        }
        candidates.retain(|candidate| !candidate.leader_only || candidate.moves_leader());
        candidates
    }

    /// `shards_excess` is how many more shards of the group's service its node has than the new one.
    fn rank(&self, candidate: &Candidate<'_>, shards_excess: i64) -> Option<(Rank, Imbalance)> {
        let from = self.nodes[candidate.from];
        let to = self.nodes[candidate.to];
        let gap = from.millicores - to.millicores;
        let shift = candidate.shift(self.load);
        // The new node has to stay well below the old one's load. Otherwise the two would only swap places.
        if gap > self.tolerance && shift >= BUSY_MILLICORES && gap - shift > self.tolerance / 2 {
            // The fall in the sum of the loads' squares. It counts double if no data is copied.
            let gain = shift * (gap - shift) * (1 + i64::from(candidate.leader_only));
            return Some((
                Rank::Cpu { gain: Reverse(gain) },
                Imbalance::Cpu { from: from.millicores, to: to.millicores },
            ));
        }
        if shift > gap.max(IDLE_MILLICORES) {
            return None;
        }
        // A difference of one cannot be evened out.
        let excess = |from: u32, to: u32| (from > to + 1).then(|| Reverse(from - to));
        let leaders = excess(from.leaders, to.leaders);
        if candidate.leader_only {
            return Some((
                Rank::Leaders { excess: leaders? },
                Imbalance::Leaders { from: from.leaders, to: to.leaders },
            ));
        }
        let rank = Rank::Replicas {
            excess: excess(from.replicas, to.replicas)?,
            shards_excess: Reverse(shards_excess),
            is_wrong_role: candidate.moves_leader() != leaders.is_some(),
        };
        Some((rank, Imbalance::Replicas { from: from.replicas, to: to.replicas }))
    }

    /// Whether the new node may take the replica, and the group's spread over zones stays as good.
    fn fits(&self, &Candidate { group, from, to, leader_only }: &Candidate<'_>) -> bool {
        let nodes = || group.voter_nodes();
        let skew = self.projection.zone_skew(nodes().map(|node| if node == from { to } else { node }));
        leader_only
            || (skew <= self.projection.zone_skew(nodes())
                && self.projection.may_take(group, to, &[]).is_ok())
    }
}
