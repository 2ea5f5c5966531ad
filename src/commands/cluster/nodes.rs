//! `auberge cluster drain`, `uncordon` and `decommission`.

use std::collections::BTreeMap;

use anyhow::bail;
use clap::Args;
use cluster_model::{EmptyNode, NodeResponse, NodeState, NodeWork, RemainingReplicaResponse};
use serde_json::json;

use super::follow::Emptied;
use super::moves::{Waiting, segment};
use super::risk::{self, Force};
use super::{follow, format, tables};
use crate::commands::CommonArguments;
use admin_client::RetryingClient;
use admin_client::Target;

/// Empty a node.
#[derive(Debug, Args)]
pub struct Drain {
    /// The node's name.
    node: String,
    /// Print the plan without running it.
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    force: Force,
    #[command(flatten)]
    waiting: Waiting,
    #[command(flatten)]
    target: Target,
}

/// Name a node.
#[derive(Debug, Args)]
pub struct Node {
    /// The node's name.
    node: String,
    #[command(flatten)]
    common: CommonArguments,
}

/// `drain`: returns when all leaderships and replicas that can move have moved.
pub async fn drain(arguments: Drain) -> anyhow::Result<()> {
    empty(arguments, "drain", |state| state != NodeState::Draining).await
}

/// `decommission`: returns when the node is empty and removed.
pub async fn decommission(arguments: Drain) -> anyhow::Result<()> {
    empty(arguments, "decommission", |state| state == NodeState::Decommissioned).await
}

/// `uncordon`: allows the node to take groups again.
pub async fn uncordon(arguments: Node) -> anyhow::Result<()> {
    let path = format!("/v1/cluster/nodes/{}/uncordon", segment(&arguments.node)?);
    let node: NodeResponse = arguments.common.target.sign_in().await?.post(&path, &json!({})).await?;
    super::show(&node, arguments.common.json, |node| {
        println!(
            "{} is {} and can take groups again; `auberge cluster rebalance` moves some to it now",
            node.name,
            tables::node_state(node.state)
        );
    })
}

async fn empty(arguments: Drain, what: &str, reached: impl Fn(NodeState) -> bool) -> anyhow::Result<()> {
    let Drain { node, dry_run, force, waiting, target } = arguments;
    let mut client = RetryingClient::sign_in(&target).await?;
    let path = format!("/v1/cluster/nodes/{}/{what}", segment(&node)?);
    let show_detail =
        |work: &NodeWork| super::show(work, waiting.json, |work| println!("{node}: {}", work.detail));
    let preview: NodeWork = client.once().post(&format!("{path}?dry_run=true"), &json!({})).await?;
    if !waiting.json {
        plan(&preview, dry_run).iter().for_each(|line| println!("{line}"));
    }
    if dry_run {
        return show_detail(&preview);
    }
    let force = force.confirm(&preview.at_risk, &node)?;
    let begun: NodeWork = client.once().post(&path, &EmptyNode { force }).await?;
    if waiting.no_wait {
        return show_detail(&begun);
    }
    let emptied = follow::until_emptied(&mut client, begun, &node, reached).await;
    let (ended, now) = match emptied? {
        Emptied::Reached(ended, now) => (ended, *now),
        Emptied::Stuck => {
            // The reasons are those of a plan that is made now.
            let now: NodeWork = client.once().post(&format!("{path}?dry_run=true"), &json!({})).await?;
            let why = [stays(&now.stays), risk::lines(&now.at_risk)].concat().join("; ");
            bail!(
                "{node} still has replicas, and none can move: {why}. To cancel, run `auberge cluster uncordon {node}`"
            );
        }
    };
    super::show(&now, waiting.json, |now| println!("{}", outcome(now)))?;
    follow::all_done(&ended)
}

/// The lines of a plan: the moves, what stays, and in a dry run the groups at risk, which the command itself names when it asks for a
/// confirmation.
fn plan(work: &NodeWork, dry_run: bool) -> Vec<String> {
    let mut lines: Vec<String> = work.plan.iter().map(super::rebalance::line).collect();
    lines.extend(stays(&work.stays));
    if dry_run {
        lines.extend(risk::lines(&work.at_risk).into_iter().map(|line| format!("! {line}; needs --force")));
    }
    // At the limit, although nothing is wrong: the usual case of three nodes.
    let last = work.stays.iter().filter(|stay| stay.live == stay.needed).count();
    if last > 0 && work.at_risk.is_empty() {
        let groups = format::count(last, "group");
        lines.push(format!("while {} is stopped, one more failure stops {groups}", work.node));
    }
    lines
}

/// The groups that stay, one line for each reason.
fn stays(stays: &[RemainingReplicaResponse]) -> Vec<String> {
    let mut reasons: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for stay in stays {
        let usual = format!("no node can take {}: ", stay.group);
        let why = stay.why.strip_prefix(&usual).unwrap_or(&stay.why);
        reasons.entry(why.to_owned()).or_default().push(&stay.group);
    }
    let line = |(why, groups): (String, Vec<&str>)| {
        let stays = if groups.len() == 1 { "stays" } else { "stay" };
        format!("{} {stays}: {why}", groups.join(", "))
    };
    reasons.into_iter().map(line).collect()
}

/// The result, and the operator's next steps for the node.
fn outcome(node: &NodeResponse) -> String {
    let state = tables::node_state(node.state);
    if node.state == NodeState::Decommissioned {
        return format!("{} is {state}: it can be stopped and erased", node.name);
    }
    match &node.unsafe_because {
        None if node.groups == 0 => format!("{} is {state}: it is empty and safe to stop", node.name),
        None => format!(
            "{} is {state}: it keeps {}, and is safe to stop ({})",
            node.name,
            format::count(node.groups as usize, "replica"),
            node.quorum
        ),
        Some(why) => format!("{} is {state}; do not stop it: {why}", node.name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_that_stay_are_printed_by_reason() {
        let stay = |group: &str, why: &str| RemainingReplicaResponse {
            group: group.to_owned(),
            live: 2,
            voters: 3,
            needed: 2,
            why: why.to_owned(),
        };
        let all = [
            stay("auth/0", "no node can take auth/0: there is no other node"),
            stay("pdf/0", "no node can take pdf/0: n4 has too little free disk"),
            stay("ui/0", "no node can take ui/0: there is no other node"),
        ];
        assert_eq!(
            stays(&all),
            ["pdf/0 stays: n4 has too little free disk", "auth/0, ui/0 stay: there is no other node"]
        );
    }
}
