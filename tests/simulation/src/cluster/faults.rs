//! The faults of machines and of the network. Any number of them can be in effect at once.

use super::NODES;
use crate::rng::Rng;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// The process is killed, and starts again when the fault ends.
    Kill(usize),
    /// The same, and what was not synced is lost or torn.
    PowerLoss(usize),
    /// The process gets no processor.
    Pause(usize),
    Isolation(usize),
    /// Nothing passes in this one direction.
    Cut {
        from: usize,
        to: usize,
    },
    /// Packets from and to the node take up to so long.
    Delay {
        node: usize,
        millis: i64,
    },
    FailingSyncs(usize),
    HangingSyncs(usize),
    /// The wall clock is ahead, or behind.
    Skew {
        node: usize,
        millis: i64,
    },
}

/// A fault, and when it is in effect, in milliseconds of the run.
#[derive(Debug, Clone)]
pub struct Scheduled {
    pub fault: Fault,
    pub during: std::ops::Range<i64>,
}

impl Fault {
    /// A fault that takes one node out, in any way.
    pub fn of_node(node: usize, rng: &mut Rng) -> Self {
        match rng.below(7) {
            0 => Self::Kill(node),
            1 => Self::PowerLoss(node),
            2 => Self::Pause(node),
            3 | 4 => Self::Isolation(node),
            5 => Self::FailingSyncs(node),
            _ => Self::HangingSyncs(node),
        }
    }

    /// More than the nodes tolerate from each other.
    pub fn skew(node: usize, rng: &mut Rng) -> Self {
        Self::Skew { node, millis: rng.between(3_000, 20_000) * if rng.chance(50) { 1 } else { -1 } }
    }

    /// Some faults that belong together, with their beginnings from `now` on. `node` is the one that suffers most.
    pub fn episode(node: usize, now: i64, rng: &mut Rng) -> Vec<Scheduled> {
        let other = (node + 1 + rng.below(NODES - 1)) % NODES;
        let from = now + rng.between(0, 30);
        let until = from + if rng.chance(40) { rng.between(5, 600) } else { rng.between(600, 4_000) };
        let whole = |fault| Scheduled { fault, during: from..until };
        let afterwards = |fault, rng: &mut Rng| {
            let from = until + rng.between(-5, 1_500);
            Scheduled { fault, during: from..from + rng.between(5, 1_500) }
        };
        match rng.below(14) {
            0 => (0..NODES).map(Self::PowerLoss).map(whole).collect(),
            1 => vec![whole(Self::PowerLoss(node)), whole(Self::of_node(other, rng))],
            2 => vec![whole(Self::Cut { from: node, to: other })],
            3 => (0..NODES).map(|to| whole(Self::Cut { from: node, to })).collect(),
            4 => (0..NODES).map(|from| whole(Self::Cut { from, to: node })).collect(),
            5 => {
                let is_inside = |at| at == node || at == other;
                let pairs = (0..NODES).flat_map(|from| (0..NODES).map(move |to| (from, to)));
                let across = pairs.filter(|(from, to)| is_inside(*from) != is_inside(*to));
                across.map(|(from, to)| whole(Self::Cut { from, to })).collect()
            }
            6 => vec![whole(Self::Delay { node, millis: rng.between(5, 300) })],
            7 => vec![whole(Self::skew(node, rng))],
            8 => vec![whole(Self::FailingSyncs(node)), afterwards(Self::PowerLoss(node), rng)],
            9 => vec![whole(Self::of_node(node, rng)), afterwards(Self::of_node(other, rng), rng)],
            _ => vec![whole(Self::of_node(node, rng))],
        }
    }
}
