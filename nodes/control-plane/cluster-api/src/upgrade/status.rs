//! The state of an upgrade, and the checks before it, from the status that nodes report. Pure.

use std::collections::{BTreeMap, BTreeSet};

use cluster_model::{
    ActiveRulesResponse, ClusterResponse, GroupState, NodeProgramResponse, NodeState, ServiceRules,
    UpgradeState,
};
use group::engine::{Upgrade, Version};
use replica::{NodeStatus, Rehearsal, ReplicaStatus};

use crate::local_view::LocalView;

/// The groups of a cluster, and the status of their replicas.
pub struct Status {
    view: LocalView,
    /// All groups, also those of which no replica is reported.
    groups: BTreeSet<String>,
}

fn service_of(group: &str) -> &str {
    group.split_once('/').map_or(group, |(service, _)| service)
}

fn rank(version: &Version) -> (u32, u32) {
    (version.engine, version.service)
}

impl Status {
    pub fn new(view: LocalView, groups: impl IntoIterator<Item = String>) -> Self {
        Self { view, groups: groups.into_iter().collect() }
    }

    /// The groups that get a barrier, each with its next rules.
    pub fn groups_of(&self, upgrade: &Upgrade) -> Vec<(&str, Version)> {
        let groups = self.groups.iter().map(String::as_str);
        groups.filter_map(|group| Some((group, *upgrade.rules.get(service_of(group))?))).collect()
    }

    /// The latest rules that a replica of the group has activated.
    fn active(&self, group: &str) -> Option<Version> {
        let versions = self.view.replicas(group).map(|(_, replica)| replica.version);
        versions.filter(|version| version.is_set()).max_by_key(rank)
    }

    fn has_activated(&self, group: &str, next: Version) -> bool {
        self.active(group).is_some_and(|active| active.includes(next))
    }

    /// The replicas that can be reached and are not quarantined.
    fn running<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (&'a str, &'a ReplicaStatus)> {
        self.view
            .replicas(group)
            .filter(|(node, replica)| self.view.is_up(node) && replica.quarantined.is_none())
    }

    fn nodes(&self) -> impl Iterator<Item = (&String, &NodeStatus)> {
        self.view.nodes.iter().filter_map(|(name, node)| Some((name, node.status.as_deref()?)))
    }

    fn rules_on(&self, node: &str, group: &str) -> Option<Version> {
        self.view.nodes.get(node)?.status.as_ref()?.info.versions.get(service_of(group)).copied()
    }

    /// The earliest rules among the groups of each service.
    fn active_by_service(&self) -> BTreeMap<&str, Version> {
        let mut earliest = BTreeMap::new();
        for group in &self.groups {
            let Some(active) = self.active(group) else { continue };
            let known = earliest.entry(service_of(group)).or_insert(active);
            *known = std::cmp::min_by_key(*known, active, rank);
        }
        earliest
    }

    /// The upgrade to a program: those of its rules that differ from the active ones.
    pub fn upgrade_to(&self, release: &str, rules: &BTreeMap<String, Version>) -> Upgrade {
        let active = self.active_by_service();
        let mut rules = rules.clone();
        rules.retain(|service, next| active.get(service.as_str()).is_some_and(|active| *active != *next));
        Upgrade { release: release.to_owned(), rules }
    }

    /// The unfinished upgrade that a replica has a barrier for.
    pub fn behind_barriers(&self) -> Option<&Upgrade> {
        let replicas = self.groups.iter().flat_map(|group| self.running(group));
        let mut upgrades = replicas.filter_map(|(_, replica)| Some(&replica.barrier.as_ref()?.upgrade));
        upgrades.find(|upgrade| !self.is_complete(upgrade))
    }

    pub fn is_complete(&self, upgrade: &Upgrade) -> bool {
        self.groups_of(upgrade).into_iter().all(|(group, next)| self.has_activated(group, next))
    }

    pub fn state(&self, upgrade: &Upgrade) -> UpgradeState {
        let mut groups = self.groups_of(upgrade);
        groups.retain(|(group, next)| !self.has_activated(group, *next));
        if groups.iter().any(|(group, _)| self.has_failed(group)) {
            UpgradeState::Failed
        } else if groups.iter().any(|(group, next)| self.lacks_barrier(group, *next)) {
            UpgradeState::SettingBarriers
        } else if self.nodes_to_restart(upgrade).is_empty() {
            UpgradeState::Migrating
        } else {
            UpgradeState::WaitingForRestarts
        }
    }

    /// Whether a node with the earlier program has a replica that has not flushed the barrier.
    fn lacks_barrier(&self, group: &str, next: Version) -> bool {
        self.running(group)
            .any(|(node, replica)| replica.barrier.is_none() && self.rules_on(node, group) != Some(next))
    }

    /// Whether a migration has failed, or has different results on two replicas.
    fn has_failed(&self, group: &str) -> bool {
        let mut results = BTreeSet::new();
        for barrier in self.running(group).filter_map(|(_, replica)| replica.barrier.as_ref()) {
            match &barrier.rehearsal {
                Rehearsal::Failed(_) => return true,
                Rehearsal::Passed(digest) => {
                    results.insert(*digest);
                }
                Rehearsal::NotBegun | Rehearsal::Running(_) => {}
            }
        }
        results.len() > 1
    }

    /// The nodes with a replica that gets a barrier, and other rules than its next ones.
    pub fn nodes_to_restart(&self, upgrade: &Upgrade) -> Vec<String> {
        let mut nodes = BTreeSet::new();
        for (group, next) in self.groups_of(upgrade) {
            let hosts = self.view.replicas(group).map(|(node, _)| node);
            nodes.extend(hosts.filter(|node| self.rules_on(node, group).is_some_and(|rules| rules != next)));
        }
        nodes.into_iter().map(str::to_owned).collect()
    }

    pub fn services(&self, upgrade: Option<&Upgrade>) -> Vec<ActiveRulesResponse> {
        let response = |(service, rules): (&str, Version)| ActiveRulesResponse {
            service: service.to_owned(),
            rules: rules.to_string(),
            next_rules: upgrade.and_then(|upgrade| upgrade.rules.get(service)).map(ToString::to_string),
        };
        self.active_by_service().into_iter().map(response).collect()
    }

    pub fn programs(&self) -> Vec<NodeProgramResponse> {
        let rules = |(service, rules): (&String, &Version)| ServiceRules {
            service: service.clone(),
            rules: rules.to_string(),
        };
        let program = |(name, status): (&String, &NodeStatus)| NodeProgramResponse {
            node: name.clone(),
            up: self.view.is_up(name),
            release: status.info.version.clone(),
            services: status.info.versions.iter().map(rules).collect(),
        };
        self.nodes().map(program).collect()
    }

    /// One line for each service that would go to earlier rules.
    pub fn downgrades(&self, upgrade: &Upgrade) -> Vec<String> {
        let downgrade = |(service, active): (&str, Version)| {
            let next = upgrade.rules.get(service).filter(|next| !next.includes(active))?;
            Some(format!("{service} runs the rules {active}, and the program has the earlier rules {next}"))
        };
        self.active_by_service().into_iter().filter_map(downgrade).collect()
    }

    /// The nodes without room for a second copy of each store that changes.
    pub fn full_disks(&self, upgrade: &Upgrade) -> Vec<String> {
        let too_full = |(name, status): (&String, &NodeStatus)| {
            let changing = status
                .replicas
                .iter()
                .filter(|replica| upgrade.rules.contains_key(service_of(&replica.group)));
            let needed: u64 = changing.map(|replica| replica.bytes).sum();
            let free = status.disk_free_bytes;
            (self.view.is_up(name) && free < needed)
                .then(|| format!("{name} has {free} free bytes, and a migration needs {needed}"))
        };
        self.nodes().filter_map(too_full).collect()
    }

    /// Why an upgrade cannot be called off now, if that is so.
    pub fn why_not_cancellable(&self, upgrade: &Upgrade) -> Option<String> {
        let groups = self.groups_of(upgrade);
        if let Some((group, _)) = groups.iter().find(|(group, next)| self.has_activated(group, *next)) {
            return Some(format!(
                "The group {group} has activated the new rules. Complete the upgrade, or restore the backup with the earlier release."
            ));
        }
        let is_new =
            |node: &&str| groups.iter().any(|(group, next)| self.rules_on(node, group) == Some(*next));
        let live = self.view.nodes.keys().map(String::as_str).filter(|node| self.view.is_up(node));
        let new: Vec<&str> = live.filter(is_new).collect();
        (!new.is_empty()).then(|| format!("First restart {} with the earlier program.", new.join(", ")))
    }

    /// The sentence for `attention`.
    pub fn advice(&self, upgrade: &Upgrade) -> String {
        let services: Vec<&str> = upgrade.rules.keys().map(String::as_str).collect();
        let remedy = match self.state(upgrade) {
            UpgradeState::None | UpgradeState::SettingBarriers => {
                "run `auberge upgrade` with the new program again, or call it off with `auberge upgrade --cancel`".to_owned()
            }
            UpgradeState::WaitingForRestarts
                if self.groups_of(upgrade).into_iter().any(|(group, next)| self.has_activated(group, next)) =>
            {
                format!("restart {} with the new program", self.nodes_to_restart(upgrade).join(", "))
            }
            UpgradeState::WaitingForRestarts => format!(
                "restart {} with the new program, or call it off with `auberge upgrade --cancel`",
                self.nodes_to_restart(upgrade).join(", ")
            ),
            UpgradeState::Migrating => "its groups are not ready yet; `auberge upgrade` shows what they wait for".to_owned(),
            UpgradeState::Failed => {
                "a migration has failed; restart the nodes with the earlier program, and run `auberge upgrade --cancel`".to_owned()
            }
        };
        format!(
            "the upgrade to {} is unfinished, and pauses {}: {remedy}",
            upgrade.release,
            services.join(", ")
        )
    }
}

/// The faults with which no upgrade begins.
pub fn faults(cluster: &ClusterResponse) -> Vec<String> {
    let down = cluster.nodes.iter().filter(|node| node.state == NodeState::Down);
    let mut faults: Vec<String> = down.map(|node| format!("{} is down", node.name)).collect();
    // A node that is down explains the state of its groups.
    if faults.is_empty() {
        for group in cluster.groups.iter().filter(|group| group.state != GroupState::Healthy) {
            let name = &group.group;
            faults.push(match (&group.quarantined, &group.leader) {
                (Some(why), _) => format!("a replica of {name} is quarantined: {why}"),
                (None, None) => format!("{name} has no leader"),
                (None, Some(_)) => {
                    format!("{name} has {} of {} replicas", group.voters_up, group.replicas_wanted)
                }
            });
        }
    }
    // Only the directory has the status of balancing, and the moves.
    if cluster.balancing.is_none() {
        faults.push("the directory is not responding".to_owned());
    }
    faults.extend(cluster.moves.iter().map(|active| format!("{} is being moved", active.group)));
    faults
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use replica::BarrierStatus;

    use super::*;
    use crate::view::tests::observed;

    const OLD: Version = Version { engine: 1, service: 1 };
    const NEXT: Version = Version { engine: 1, service: 2 };

    fn upgrade() -> Upgrade {
        Upgrade { release: "0.2.0".to_owned(), rules: [("pdf".to_owned(), NEXT)].into() }
    }

    /// Nodes from n1 on, each with its program's rules, its replica's active rules, and its rehearsal if it is behind the barrier.
    fn status(nodes: &[(Version, Version, Option<Rehearsal>)]) -> Status {
        let mut view = LocalView::default();
        for (at, (program, version, rehearsal)) in nodes.iter().cloned().enumerate() {
            let name = format!("n{}", at + 1);
            let barrier = rehearsal.map(|rehearsal| BarrierStatus { upgrade: upgrade(), rehearsal });
            let replica =
                ReplicaStatus { group: "pdf/0".to_owned(), version, barrier, ..ReplicaStatus::default() };
            let mut node = observed(&name, true, replica);
            Arc::make_mut(node.status.as_mut().unwrap()).info.versions.insert("pdf".to_owned(), program);
            view.nodes.insert(name, node);
        }
        Status::new(view, ["pdf/0".to_owned()])
    }

    #[test]
    fn the_state_follows_the_replicas() {
        let waiting = || (OLD, OLD, Some(Rehearsal::NotBegun));
        let new = |rehearsal| (NEXT, OLD, Some(rehearsal));
        let cases = [
            ([waiting(), (OLD, OLD, None)], UpgradeState::SettingBarriers, true),
            ([waiting(), waiting()], UpgradeState::WaitingForRestarts, true),
            ([waiting(), (NEXT, OLD, None)], UpgradeState::WaitingForRestarts, false),
            ([new(Rehearsal::Passed(7)), new(Rehearsal::Running(5))], UpgradeState::Migrating, false),
            ([new(Rehearsal::Passed(7)), new(Rehearsal::Passed(8))], UpgradeState::Failed, false),
            ([waiting(), new(Rehearsal::Failed("row 7".to_owned()))], UpgradeState::Failed, false),
        ];
        for (nodes, state, is_cancellable) in cases {
            let status = status(&nodes);
            assert_eq!(status.behind_barriers(), Some(&upgrade()), "{nodes:?}");
            assert_eq!(status.state(&upgrade()), state, "{nodes:?}");
            assert_eq!(status.why_not_cancellable(&upgrade()).is_none(), is_cancellable, "{nodes:?}");
        }
        let activated = status(&[waiting(), (NEXT, NEXT, None)]);
        assert_eq!(activated.behind_barriers(), None);
        assert!(activated.why_not_cancellable(&upgrade()).unwrap().contains("restore the backup"));
    }

    #[test]
    fn only_later_rules_of_known_services_are_an_upgrade() {
        let program = |rules: Version| BTreeMap::from([("pdf".to_owned(), rules), ("spa".to_owned(), rules)]);
        let old = status(&[(OLD, OLD, None)]);
        assert_eq!(old.upgrade_to("0.2.0", &program(NEXT)), upgrade());
        assert!(old.upgrade_to("0.1.1", &program(OLD)).rules.is_empty());
        assert!(old.downgrades(&upgrade()).is_empty());
        let new = status(&[(NEXT, NEXT, None)]);
        assert_eq!(new.downgrades(&new.upgrade_to("0.1.0", &program(OLD))).len(), 1);
    }
}
