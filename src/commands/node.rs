//! `auberge node`: one node of a cluster.

use std::io::{Read, Write};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context;
use clap::Args;
use local_files::Installation;
use tokio::sync::oneshot;

use super::process::{self, Ending, Stop};
use server::cluster_node::{self, ClusterNode, Options, RunningNode, not_ready_because};
use server::settings;
use server::{Server, trust};

/// Run one node of a cluster. The [nodes.NAME] table in the settings specifies its addresses and its certificate.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The settings file, the same on every node.
    #[arg(long, value_name = "FILE")]
    config: PathBuf,
    /// The name of this node in the settings.
    #[arg(long, value_name = "NAME")]
    name: String,
    /// The data directory, created if it is missing [default: the node's `data` setting, AUBERGE_DATA, ./auberge-data, or the package's].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Exit at the end of standard input, which means that the parent process has ended.
    #[arg(long, hide = true)]
    with_parent: bool,
    /// Hold writes in memory until they are synced, so that killing the process simulates a power failure.
    #[arg(long, hide = true)]
    drop_unsynced: bool,
}

impl Arguments {
    /// Errors in the settings are reported when the node starts.
    pub(super) fn installation(&self) -> Installation {
        let in_settings = || settings::load(Some(&self.config)).ok()?.nodes.get(&self.name)?.data.clone();
        Installation::find(self.data.clone().or_else(in_settings).as_deref(), Some(&self.config))
    }
}

/// Runs until SIGINT or SIGTERM, then transfers its leaderships and finishes accepted requests.
///
/// # Errors
/// When the settings and the node's certificate or data directory disagree, something cannot be opened, or the log cannot be
/// written any more.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let begun = Instant::now();
    let installation = arguments.installation();
    installation.set_served();
    let data = installation.data;
    let Arguments { config, name, with_parent, drop_unsynced, .. } = arguments;
    let settings = settings::load(Some(&config))?;
    process::announce_debug_build();
    let stop = Stop::listen()?;
    let orphaned = with_parent.then(parent_ends);
    let starting = format!("starting node {name}");
    let node =
        cluster_node::start(Options { name, settings, data, drop_unsynced }).await.context(starting)?;
    let running = RunningNode::start(Arc::clone(&node)).await?;
    let ending = tokio::select! {
        () = stop.wait() => Ending::Stopped,
        () = ended(orphaned) => Ending::Stopped,
        () = report(&node, begun) => Ending::Stopped,
        // A parent initialises its cluster itself.
        () = running.initialise_if_restored(), if !with_parent => Ending::Stopped,
        () = running.restart_is_due() => Ending::Restart,
        () = node.server.rollback_staged() => Ending::Restart,
        why = node.server.log_lost() => Ending::Failed(why),
    };
    running.stop().await?;
    match ending {
        Ending::Stopped => Ok(()),
        Ending::Restart => Err(process::restart(None)),
        Ending::Failed(why) => Err(why),
    }
}

/// Prints the node's status to standard output, each time that it changes. Never returns.
async fn report(node: &ClusterNode, begun: Instant) {
    let own = &node.identity;
    let at = node.server.data.metadata().node.map(|node| node.url).unwrap_or_default();
    println!(
        "Node {} of {} listens at {at}/, for other nodes at {}",
        own.name,
        own.cluster,
        node.link.address()
    );
    let mut reported = None;
    loop {
        let reason = not_ready_because(node);
        let pause = Duration::from_millis(if reason.is_some() { 200 } else { 1000 });
        if reported.as_ref() != Some(&reason) {
            match &reason {
                Some(why) => println!("not serving: {why}"),
                None => {
                    let Server { client, credentials, data, dependencies, .. } = &node.server;
                    let link =
                        trust::set_up_link(client, &**credentials, &data.key, &dependencies.apis.public_url);
                    link.await.iter().for_each(|link| println!("To become the administrator, open {link}"));
                    println!("Node {} is ready at {at}/ ({:.1} s)", own.name, begun.elapsed().as_secs_f64());
                }
            }
            let _ = std::io::stdout().flush();
            reported = Some(reason);
        }
        tokio::time::sleep(pause).await;
    }
}

/// Resolves when standard input ends.
fn parent_ends() -> oneshot::Receiver<()> {
    let (end, ended) = oneshot::channel();
    std::thread::spawn(move || {
        let mut byte = [0];
        while std::io::stdin().read(&mut byte).is_ok_and(|read| read > 0) {}
        let _ = end.send(());
    });
    ended
}

async fn ended(orphaned: Option<oneshot::Receiver<()>>) {
    match orphaned {
        Some(ended) => {
            let _ = ended.await;
        }
        None => std::future::pending().await,
    }
}
