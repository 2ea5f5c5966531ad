//! `auberge cluster balancing` and `unpin`.

use anyhow::Context;
use clap::{Args, ValueEnum};
use cluster_model::{BalancingResponse, BalancingUpdate};

use super::moves::segment;
use super::{show, tables};
use crate::commands::CommonArguments;

/// Turn automatic balancing on or off. `auberge cluster status` shows its state.
#[derive(Debug, Args)]
pub struct Balancing {
    /// The new state.
    #[arg(value_enum)]
    state: Switch,
    #[command(flatten)]
    common: CommonArguments,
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
    #[command(flatten)]
    common: CommonArguments,
}

/// `balancing`: sets the switch, and prints the new status.
pub async fn set(Balancing { state, common }: Balancing) -> anyhow::Result<()> {
    let update = BalancingUpdate { enabled: state == Switch::On };
    print(&common.target.sign_in().await?.post("/v1/cluster/balancing", &update).await?, common.json)
}

/// `unpin`: removes a group's pins, and prints the new status.
pub async fn unpin(Unpin { group, common }: Unpin) -> anyhow::Result<()> {
    let (service, shard) = group.split_once('/').context("a group's name looks like reservations/0")?;
    let path = format!("/v1/cluster/groups/{}/{}/unpin", segment(service)?, segment(shard)?);
    print(&common.target.sign_in().await?.post(&path, &serde_json::json!({})).await?, common.json)
}

fn print(status: &BalancingResponse, json: bool) -> anyhow::Result<()> {
    show(status, json, |status| print!("{}", tables::balancing(status)))
}
