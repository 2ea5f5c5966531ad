//! `auberge cluster balancing` and `unpin`.

use admin_client::Target;
use anyhow::Context;
use clap::{Args, ValueEnum};
use cluster_model::{BalancingResponse, BalancingUpdate};

use super::moves::segment;
use super::{show, tables};

/// Turn automatic balancing on or off. `auberge cluster status` shows its state.
#[derive(Debug, Args)]
pub struct Balancing {
    /// The new state.
    #[arg(value_enum)]
    state: Switch,
    /// Print JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Switch {
    On,
    Off,
}

/// Let automatic balancing undo your moves of a group.
#[derive(Debug, Args)]
pub struct Unpin {
    /// The group: `reservations/0`.
    group: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

/// `balancing`: sets the switch, and prints the new status.
pub async fn set(Balancing { state, json, target }: Balancing) -> anyhow::Result<()> {
    let update = BalancingUpdate { enabled: state == Switch::On };
    print(&target.sign_in().await?.post("/v1/cluster/balancing", &update).await?, json)
}

/// `unpin`: removes a group's pins, and prints the new status.
pub async fn unpin(Unpin { group, json, target }: Unpin) -> anyhow::Result<()> {
    let (service, shard) = group.split_once('/').context("a group's name looks like reservations/0")?;
    let path = format!("/v1/cluster/groups/{}/{}/unpin", segment(service)?, segment(shard)?);
    print(&target.sign_in().await?.post(&path, &serde_json::json!({})).await?, json)
}

fn print(status: &BalancingResponse, json: bool) -> anyhow::Result<()> {
    show(status, json, |status| print!("{}", tables::balancing(status)))
}
