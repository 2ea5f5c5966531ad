//! The measured CPU load, in millicores: thousandths of a core.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// More than any machine has.
const MILLICORES_MAX: i64 = 4_000_000;

/// The cluster's CPU load, in a form that gives each node's load under any placement: its base load, plus the cost of each replica on it.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Load {
    /// By node, the load that no move changes. Negative where a node's followers cost less than the average of their groups.
    pub base: BTreeMap<String, i64>,
    /// By group.
    pub groups: BTreeMap<String, GroupCost>,
}

/// The cost of one replica of a group, in millicores.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct GroupCost {
    pub leader: i64,
    pub follower: i64,
}

/// The share of one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeLoad {
    /// The CPU load of its process.
    pub millicores: i64,
    pub replicas: u32,
    pub leaders: u32,
}

impl Load {
    /// The cost of a group's leader, or of one follower, in millicores; 0 until it is measured.
    pub fn cost(&self, group: &str, leads: bool) -> i64 {
        self.groups.get(group).map_or(0, |cost| if leads { cost.leader } else { cost.follower })
    }

    /// Limits each value, so that the sums and products of a plan cannot overflow.
    pub(crate) fn bounded(mut self) -> Self {
        let costs = self.groups.values_mut().flat_map(|cost| [&mut cost.leader, &mut cost.follower]);
        for value in costs.chain(self.base.values_mut()) {
            *value = (*value).clamp(-MILLICORES_MAX, MILLICORES_MAX);
        }
        self
    }

    /// The mean of several measurements.
    pub fn mean(samples: &[Self]) -> Self {
        let mut mean = Self::default();
        for sample in samples {
            for (node, base) in &sample.base {
                *mean.base.entry(node.clone()).or_default() += base;
            }
            for (group, cost) in &sample.groups {
                let sum = mean.groups.entry(group.clone()).or_default();
                sum.leader += cost.leader;
                sum.follower += cost.follower;
            }
        }
        let count = samples.len() as i64;
        let costs = mean.groups.values_mut().flat_map(|cost| [&mut cost.leader, &mut cost.follower]);
        costs.chain(mean.base.values_mut()).for_each(|sum| *sum = (*sum + count / 2).div_euclid(count));
        mean
    }
}
