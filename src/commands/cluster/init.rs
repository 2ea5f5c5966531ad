//! `auberge cluster init`: initialises a cluster of running nodes.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail};
use clap::Args;
use local_files::Installation;
use protocol::Timestamp;
use token::ClusterKey;

use crate::commands::output;
use crate::commands::restore::shards_of;
use server::cluster_node::init::{InitRequest, InitResponse, PATH};
use server::data_dir::{self, ClusterNodeMetadata};
use server::settings;

/// A hint about a restored cluster.
pub const RESTORED_HINT: &str = "updates of portals, backups, emails and payments are paused: release them with `auberge restore --take-over --running`; \
                        the administrator is unchanged: use the admin.json of the backup";
/// Timeout of the request: longer than every timeout of the node.
const TIMEOUT: Duration = Duration::from_secs(180);
/// Timeout of a restore, because an archive may be large.
const RESTORE_TIMEOUT: Duration = Duration::from_hours(6);

/// Initialise a new cluster. Run this once, on one node, after starting the nodes. The number of shards changes only with a
/// restore.
#[derive(Debug, Args)]
pub struct Init {
    /// The node's data directory, whose cluster key authorises the request [default: AUBERGE_DATA, ./auberge-data, or the package's].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// The node's settings file, which specifies its data directory.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The node's HTTP address [default: the one in its data directory].
    #[arg(long, value_name = "URL")]
    url: Option<String>,
    /// The cluster key, instead of a data directory, for running this command from another machine.
    #[arg(long, value_name = "FILE", requires = "url", conflicts_with_all = ["data", "config"])]
    cluster_key: Option<PathBuf>,
    /// Load demo hotels.
    #[arg(long, conflicts_with = "restore")]
    demo: bool,
    /// Restore every group from this archive on the node's machine, which needs the same cluster key. Archives do not include
    /// nodes, placement or moves.
    #[arg(long, value_name = "ARCHIVE")]
    restore: Option<PathBuf>,
    /// Restore a service (payments, reservations or ui) with a different number of shards; may be repeated. The node's settings
    /// must have the new number.
    #[arg(long, value_name = "SERVICE=N", value_delimiter = ',', value_parser = shards_of, requires = "restore")]
    shards: Vec<(String, u16)>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
///
/// # Errors
/// When the node cannot be reached, or refuses.
pub async fn run(arguments: Init) -> anyhow::Result<()> {
    let restore = arguments.restore.map(std::path::absolute).transpose()?.map(Into::into);
    let shards = arguments.shards.into_iter().collect();
    let request = InitRequest { demo: arguments.demo, restore, shards, ..InitRequest::default() };
    let made = if let (Some(file), Some(url)) = (&arguments.cluster_key, &arguments.url) {
        let key = ClusterKey::load(file).context("the cluster key")?;
        send(&key, "operator", url, false, &request).await?
    } else {
        let data = match (arguments.data, &arguments.config) {
            (Some(data), _) => data,
            (None, Some(config)) => of_config(config)?,
            (None, None) => Installation::find(None, None).store()?,
        };
        request_init(&data, arguments.url.as_deref(), &request).await?
    };
    if arguments.json {
        return output::print_json(&made);
    }
    println!(
        "The cluster {} is initialised: {} groups, nodes {}.",
        made.cluster,
        made.groups,
        made.nodes.join(", ")
    );
    if !made.missing.is_empty() {
        println!("Not reached: {}. They join when they are started.", made.missing.join(", "));
    }
    println!("  guests    {}/", made.url);
    println!("  operate   auberge cluster status --admin {}", made.admin.display());
    if let Some(link) = &made.set_up_link {
        println!("  set up    {link}");
    }
    if made.effects_held {
        println!("  restored  {RESTORED_HINT}");
    }
    Ok(())
}

/// Sends the request to the node whose data directory is given.
///
/// # Errors
/// When it cannot be reached, or refuses.
pub async fn request_init(
    data: &Path,
    url: Option<&str>,
    init: &InitRequest,
) -> anyhow::Result<InitResponse> {
    let node = node_of(data)?;
    let key = ClusterKey::load(&data.join("cluster.key")).context("the cluster key")?;
    send(&key, &node.name, url.unwrap_or(&node.url), url.is_none(), init).await
}

/// Sends the request in the name of `sender`. `is_own`: the address is that of a node on this machine.
async fn send(
    key: &ClusterKey,
    sender: &str,
    url: &str,
    is_own: bool,
    init: &InitRequest,
) -> anyhow::Result<InitResponse> {
    let url = url.trim_end_matches('/');
    let at_most = if init.restore.is_some() { RESTORE_TIMEOUT } else { TIMEOUT };
    // A cluster with a domain gets its certificate only after this request.
    let http = reqwest::Client::builder().timeout(at_most).tls_danger_accept_invalid_certs(is_own).build()?;
    // The credential is valid for a minute, on this cluster's nodes only.
    let credential = key.node_credential(sender, Timestamp::wall_clock());
    let request = http.post(format!("{url}{PATH}")).bearer_auth(credential).json(init);
    let response = request.send().await;
    let response = response.with_context(|| format!("no response from {url}: is the node running?"))?;
    serde_json::from_slice(&admin_client::body_of(response).await?).context("unexpected response")
}

fn node_of(data: &Path) -> anyhow::Result<ClusterNodeMetadata> {
    let Some(metadata) = data_dir::read(data)? else {
        bail!(
            "{} is not the data directory of a node: start `auberge node` first, and name its directory with --data",
            data.display()
        );
    };
    metadata.node.with_context(|| format!("{} belongs to a single node, not to a cluster", data.display()))
}

/// The data directory of the settings that is on this machine.
///
/// # Errors
/// When the settings cannot be read, or none of their nodes has a data directory on this machine.
pub fn of_config(config: &Path) -> anyhow::Result<PathBuf> {
    let settings = settings::load(Some(config))?;
    let default = || Installation::find(None, None).data;
    let mut here: Vec<PathBuf> =
        settings.nodes.values().map(|node| node.data.clone().unwrap_or_else(default)).collect();
    here.retain(|data| data.join("node.json").exists());
    here.sort();
    here.dedup();
    match here.as_slice() {
        [] => bail!("no node of {} runs on this machine; name its directory with --data", config.display()),
        [data, ..] => Ok(data.clone()),
    }
}
