//! The check of the groups.

use std::collections::BTreeMap;
use std::path::Path;

use local_files::Installation;
use replica::Node;

use super::{Outcome, failed, ok, warning};
use crate::damage::{Condition, Remedies, root_of, set_aside};
use crate::data_dir::{DataDir, groups_of};

/// The groups that are stopped or damaged, as a running node sees them.
pub(super) fn of_node(node: &Node, data: &DataDir) -> BTreeMap<String, Condition> {
    let metadata = data.metadata();
    let directory = metadata.node.map(|_| directory::GROUP.to_owned());
    let stopped =
        groups_of(&metadata.shards).into_iter().chain(directory).filter(|group| !node.has_leader(group));
    let damaged = node.damaged_groups().into_iter().map(|group| (group, Condition::Damaged));
    stopped.map(|group| (group, Condition::Leaderless)).chain(damaged).collect()
}

pub(super) fn examine(bad_groups: &BTreeMap<String, Condition>, data: &Path) -> Outcome {
    let kept = set_aside(data).into_iter().next();
    if !bad_groups.is_empty() {
        let findings: Vec<_> = bad_groups.iter().map(|(group, why)| format!("{group} {why}")).collect();
        let status = || format!("see `{}`", Installation::of(&root_of(data)).command("cluster status"));
        failed(findings.join("; "), Remedies::of(data).all(bad_groups).unwrap_or_else(status))
    } else if let Some(kept) = kept {
        warning(
            format!(
                "a group or the store was set back or replaced, and its old files are in {}",
                kept.display()
            ),
            "delete that folder, because erasures do not reach it; after damage, check the disk",
        )
    } else {
        ok("none is stopped or damaged")
    }
}
