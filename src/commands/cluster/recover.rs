//! `auberge cluster recover`.

use std::time::Duration;

use anyhow::{Context, bail};
use clap::Args;
use cluster_model::{ClusterResponse, GroupResponse, Recovery};

use super::OperatorArguments;
use super::moves::segment;
use super::outage;
use crate::commands::output;
use admin_client::{ApiClient, reported};

/// How long the recovery of one group takes at most. It includes waiting for the directory, which may just have been recovered.
const RECOVERY_MAX: Duration = Duration::from_secs(60);

/// Recreate a group from one surviving replica.
///
/// Only for a group whose majority is permanently lost. Changes that the lost replicas had acknowledged and this one does not
/// have are lost. If a majority can be restored, start its nodes instead. Works without the directory and without `auth`, and
/// prints the next command.
#[derive(Debug, Args)]
pub struct Recover {
    /// The group: `reservations/0`.
    #[arg(required_unless_present = "all")]
    group: Option<String>,
    /// The node of the surviving replica: the one with the most log entries.
    #[arg(long, value_name = "NODE", required_unless_present = "all")]
    on: Option<String>,
    /// Recover all groups without a majority, each from the surviving replica with the most log entries.
    #[arg(long, conflicts_with_all = ["group", "on"])]
    all: bool,
    /// Confirm that bookings may be lost.
    #[arg(long)]
    accept_data_loss: bool,
    /// Recover from this replica even if another survivor has more log entries.
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    operator: OperatorArguments,
}

/// Runs the command.
///
/// # Errors
/// When the loss of data is not accepted, or the group is not lost, or cannot be recovered now.
pub async fn run(arguments: Recover) -> anyhow::Result<()> {
    let server = arguments.operator.access.sign_in().await?;
    let mut recovered = Vec::new();
    if let (Some(group), Some(on)) = (&arguments.group, &arguments.on) {
        if !arguments.accept_data_loss {
            bail!(
                "changes that the lost replicas of {group} have and {on} does not have would be lost permanently; confirm with \
                 --accept-data-loss, or start the lost nodes"
            );
        }
        recovered.push(recover(&server, group, on, &arguments).await?);
    } else {
        recover_all(&server, &arguments, &mut recovered).await?;
    }
    if arguments.operator.json {
        return if arguments.all {
            output::print_json(&recovered)
        } else {
            output::print_json(&recovered[0])
        };
    }
    if !arguments.all {
        // The group is recovered, whether or not the rest can be read now.
        if let Ok(cluster) = server.get::<ClusterResponse>("/v1/cluster").await {
            println!("{}", what_next(&cluster, &arguments.operator.access.options()));
        }
    }
    Ok(())
}

async fn recover_all(
    server: &ApiClient,
    arguments: &Recover,
    recovered: &mut Vec<GroupResponse>,
) -> anyhow::Result<()> {
    let cluster: ClusterResponse = server.get("/v1/cluster").await?;
    let Some(lost) = &cluster.outage else {
        bail!("every group has a majority: there is nothing to recover")
    };
    let all: Vec<(&str, &str)> =
        outage::recoverable(lost).map(|(lost, on)| (lost.group.as_str(), on)).collect();
    if !arguments.accept_data_loss {
        let all: Vec<String> = all.iter().map(|(group, on)| format!("{group} from {on}")).collect();
        bail!(
            "this would recover {}, and discard any writes that exist only on the lost replicas; confirm with --accept-data-loss, or start {}",
            all.join(", "),
            lost.missing_nodes.join(" and ")
        );
    }
    for (group, on) in all {
        recovered.push(recover(server, group, on, arguments).await?);
    }
    if !arguments.operator.json {
        let cluster: ClusterResponse = server.get("/v1/cluster").await?;
        println!("{}", what_next(&cluster, &arguments.operator.access.options()));
    }
    Ok(())
}

async fn recover(
    server: &ApiClient,
    group: &str,
    on: &str,
    arguments: &Recover,
) -> anyhow::Result<GroupResponse> {
    let (service, shard) = group.split_once('/').context("a group is named like reservations/0")?;
    let path = format!("/v1/cluster/groups/{}/{}/recover", segment(service)?, segment(shard)?);
    let request = Recovery { on: on.to_owned(), accept_data_loss: true, force: arguments.force };
    let what = format!("{group} to be recovered on {on}");
    let request = server.request(reqwest::Method::POST, &path).json(&request);
    let recovered: GroupResponse = reported(&what, RECOVERY_MAX, admin_client::send(request)).await?;
    if !arguments.operator.json {
        println!(
            "{group} is recreated on {on}; it grows to {} replicas if there are enough nodes",
            recovered.replicas_wanted
        );
    }
    Ok(recovered)
}

/// The next step after a recovery: the next command, or how the lost nodes return.
fn what_next(cluster: &ClusterResponse, options: &str) -> String {
    let Some(lost) = &cluster.outage else {
        return format!(
            "Every group has a majority again. Erase the disks of nodes that were given up before you start them, and check the \
             data: auberge check{options}\nIn a few minutes, `auberge findings list --affected` lists the guests whose booking or \
             payment was lost."
        );
    };
    match outage::next(lost, options) {
        Some(command) => format!("next: {command}"),
        None => {
            let groups: Vec<&str> = lost.groups.iter().map(|lost| lost.group.as_str()).collect();
            format!("no replica of {} can be reached: start a node that has one", groups.join(", "))
        }
    }
}
