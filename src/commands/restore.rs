//! `auberge restore FILE`.

use std::path::PathBuf;

use clap::Args;
use serde_json::Value;

use admin_client::Target;
use server::restore;
use server::take_over;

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
    #[arg(required_unless_present = "take_over", requires = "key")]
    file: Option<PathBuf>,
    /// The data directory to create.
    #[arg(long, value_name = "DIR", default_value = "./auberge-data")]
    data: PathBuf,
    /// The cluster key of the server that the archive was made from.
    #[arg(long, value_name = "FILE", required_unless_present = "take_over")]
    key: Option<PathBuf>,
    /// Create a directory for `auberge serve --nodes N`.
    #[arg(long, conflicts_with = "take_over")]
    nodes: bool,
    /// Restore a service (payments, reservations or ui) with a different number of shards, up to 1024; may be repeated. Change
    /// the number in the settings file, too.
    #[arg(long, value_name = "SERVICE=N", value_delimiter = ',', value_parser = shards_of, requires = "file")]
    shards: Vec<(String, u16)>,
    /// Let this store send emails and act on the bank in place of the original, which you must have stopped. Without FILE, this
    /// applies to a store that was restored or copied before.
    #[arg(long)]
    take_over: bool,
    /// Take over with a running server or cluster.
    #[arg(long, requires = "take_over", conflicts_with = "file")]
    running: bool,
    #[command(flatten)]
    target: Target,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    if arguments.running {
        let server = arguments.target.sign_in().await?;
        let _: Value = server.post("/v1/cluster/release-effects", &Value::Null).await?;
        println!(
            "emails and payments are released. An original with the same account at the bank pauses its own within 30 s; any other \
             cannot notice that it was replaced: stop it"
        );
        return Ok(());
    }
    let (data, shards) = (&arguments.data, arguments.shards.into_iter().collect());
    tokio::task::block_in_place(|| {
        if let (Some(file), Some(key)) = (&arguments.file, &arguments.key) {
            let progress = admin_client::progress::bar(0, "bytes");
            if arguments.nodes {
                return restore::restore_nodes(file, key, data, &shards, &progress);
            }
            println!("{}", restore::restore(file, key, data, &shards, &progress)?);
        }
        let warning = take_over::warning(data);
        if arguments.take_over {
            take_over::take_over(data)?;
            println!("emails and payments are released, and resume at the next start; {warning}");
        } else {
            println!(
                "Mails and payments are paused until you start it with `auberge serve --take-over`; {warning}"
            );
        }
        Ok(())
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
