//! `auberge restore FILE`.

use std::path::PathBuf;

use anyhow::bail;
use clap::Args;
use serde_json::Value;

use admin_client::Target;
use server::restore;

/// Restore an archive into an empty data directory: of a single node, or of the first node of a new cluster
/// (`auberge cluster init --restore FILE` restores into a running node). Emails and payments of the restored store are paused
/// until they are released, because they may have been sent after the backup was made. An archive does not contain the
/// administrator's file: copy it into the data directory.
///
/// With --shards, services get another number of shards than they had: this is how a service that is close to its limit is
/// divided.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The archive.
    #[arg(required_unless_present = "release_effects")]
    file: Option<PathBuf>,
    /// The data directory to create.
    #[arg(long, value_name = "DIR", default_value = "./auberge-data")]
    data: PathBuf,
    /// The cluster key of the server that the archive was made from.
    #[arg(long, value_name = "FILE", required_unless_present = "release_effects")]
    key: Option<PathBuf>,
    /// Create a directory for `auberge serve --nodes N`.
    #[arg(long, conflicts_with = "release_effects")]
    nodes: bool,
    /// Restore a service (payments, reservations or ui) with a different number of shards, up to 1024; may be repeated. Change
    /// the number in the settings file, too.
    #[arg(long, value_name = "SERVICE=N", value_delimiter = ',', value_parser = shards_of, conflicts_with = "release_effects")]
    shards: Vec<(String, u16)>,
    /// Release the emails and payments of a restored store at its next start, or immediately with --running.
    #[arg(long)]
    release_effects: bool,
    /// Release them on a running server or cluster.
    #[arg(long, requires = "release_effects")]
    running: bool,
    #[command(flatten)]
    target: Target,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    if arguments.running {
        let server = arguments.target.sign_in().await?;
        let _: Value = server.post("/v1/cluster/release-effects", &Value::Null).await?;
        println!("emails and payments are released");
        return Ok(());
    }
    if arguments.release_effects {
        return tokio::task::block_in_place(|| restore::release(&arguments.data));
    }
    let (Some(file), Some(key)) = (&arguments.file, &arguments.key) else {
        bail!("FILE and --key are required")
    };
    let (shards, progress) =
        (arguments.shards.into_iter().collect(), admin_client::progress::bar(0, "bytes"));
    tokio::task::block_in_place(|| match arguments.nodes {
        true => restore::restore_nodes(file, key, &arguments.data, &shards, &progress),
        false => restore::restore(file, key, &arguments.data, &shards, &progress),
    })
}

/// Reads `reservations=32`.
///
/// # Errors
/// When it has another form.
pub fn shards_of(text: &str) -> Result<(String, u16), String> {
    let (service, shards) = text.split_once('=').unwrap_or((text, ""));
    let shards = shards.parse().map_err(|_| "write the service and its number of shards: reservations=32")?;
    Ok((service.to_owned(), shards))
}
