//! `auberge serve`: all services on this machine.

mod banner;
mod local_cluster;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use clap::Args;
use local_files::Installation;

use super::process::{self, Ending, Stop};
use banner::Banner;
use server::health::HealthChecks;
use server::settings::{self, Settings};
use server::upgrade::Leftovers;
use server::{Options, Server, demo, edge, trust};

/// Run all services on this machine. No other program is needed.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The data directory; created if it is missing [default: AUBERGE_DATA, ./auberge-data, or the package's].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// The address to listen on [default: 127.0.0.1:8080, or port 443 with --domain].
    #[arg(long, value_name = "ADDR")]
    http: Option<SocketAddr>,
    /// Serve HTTPS for this name, with certificates from Let's Encrypt, whose terms you thereby accept. Its DNS records must point to this
    /// machine, and ports 80 and 443 must be open.
    #[arg(long, value_name = "NAME", value_parser = settings::check_domain)]
    domain: Option<String>,
    /// Do not load demo hotels into a new store: the set-up link then leads through creating your own.
    #[arg(long)]
    no_demo: bool,
    /// Run a cluster of N processes on this machine, each on its own HTTP port, to try out moves and failures.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=32), conflicts_with = "drop_unsynced")]
    nodes: Option<u16>,
    /// Let a restored, copied or moved store send emails and act on the bank in place of the original, which you must have stopped.
    #[arg(long, conflicts_with = "nodes")]
    take_over: bool,
    /// When upgrading after a crash: run the last entries of the earlier release by the new rules. Their results may then differ from
    /// what was answered, so use it only if the earlier release cannot start.
    #[arg(long, conflicts_with = "nodes")]
    replay_with_new_rules: bool,
    /// A settings file; `cluster.toml` is the commented sample [default: AUBERGE_CONFIG, or the package's].
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Hold writes in memory until they are synced, so that killing the process simulates a power failure.
    #[arg(long, hide = true)]
    drop_unsynced: bool,
}

impl Arguments {
    pub(super) fn installation(&self) -> Installation {
        Installation::find(self.data.as_deref(), self.config.as_deref())
    }
}

/// Serves until SIGINT or SIGTERM, then finishes accepted requests.
pub async fn run(mut arguments: Arguments) -> anyhow::Result<()> {
    let missing = services::missing();
    if !missing.is_empty() {
        bail!(
            "this program was built without {}: it runs as a node of a cluster, by `auberge node`",
            missing.join(", ")
        );
    }
    let installation = arguments.installation();
    installation.set_served();
    // As in the package's unit.
    arguments.no_demo |= installation.is_package() && !installation.is_named;
    let mut settings = settings::load(installation.config.as_deref())?;
    if let Some(domain) = &arguments.domain {
        settings.http.domain = Some(domain.clone());
        settings.http.listen_for_domain();
        if let Some((key, why)) = settings::errors_in(&settings, "http").first() {
            bail!("`{key}` {why}");
        }
    }
    if let Some(address) = arguments.http {
        settings.http.address = address;
    }
    process::announce_debug_build();
    match arguments.nodes {
        Some(count) if count > 1 => local_cluster::run(&arguments, &installation.data, settings, count).await,
        _ => single_node(arguments, &installation.data, settings).await,
    }
}

async fn single_node(arguments: Arguments, data: &Path, settings: Settings) -> anyhow::Result<()> {
    let begun = Instant::now();
    // A signal during the start takes effect after it, so that the stop is clean.
    let stop = Stop::listen()?;
    let public_url = settings.public_url();
    if arguments.take_over {
        tokio::task::block_in_place(|| server::take_over::take_over(data))?;
        println!("This store takes over emails and payments; {}", server::take_over::warning(data));
    }
    let server = Server::start(Options {
        data,
        settings: settings.clone(),
        public_url: public_url.clone(),
        drop_unsynced: arguments.drop_unsynced,
        leftovers: if arguments.replay_with_new_rules {
            Leftovers::RunWithNewRules
        } else {
            Leftovers::Refuse
        },
    })
    .await
    .with_context(|| format!("starting on {}", data.display()))?;
    let address = settings.http.address;
    let socket = match process::inherited_socket(address) {
        Some(socket) => socket,
        None => edge::listen(address).await?,
    };
    if server.is_outdated {
        server.stop().await;
        return Err(process::restart(Some(socket)));
    }
    // Before the edge reads its files: a restored certificate can arrive just after that.
    let lacked_certificate = lacks_certificate(&server);
    let serving = edge::serve(edge::http_server(&server)?, socket.try_clone()?).await?;
    let health_checks = HealthChecks::start(&server, None);
    if !server.data.metadata().demo_settled {
        if !arguments.no_demo {
            demo::load(&server.client, &*server.credentials).await.context("loading demo hotels")?;
        }
        server.data.update_metadata(|metadata| metadata.demo_settled = true)?;
    }
    let serve = async {
        announce(&server, lacked_certificate, begun).await;
        server.settings_changed().await;
    };
    let ending = tokio::select! {
        () = stop.wait() => Ending::Stopped,
        () = serve => Ending::Restart,
        () = server.rollback_staged() => Ending::Restart,
        why = server.log_lost() => Ending::Failed(why),
    };
    drop(health_checks);
    let socket = matches!(ending, Ending::Restart).then_some(socket);
    let served = serving.stop().await;
    if matches!(ending, Ending::Stopped) {
        server.ship_last_changes().await;
    }
    server.stop().await;
    served.context("serving")?;
    match ending {
        Ending::Stopped => Ok(()),
        Ending::Restart => Err(process::restart(socket)),
        Ending::Failed(why) => Err(why),
    }
}

/// How long the banner waits for the first certificate, without which its links show a warning.
const CERTIFICATE_MAX: Duration = Duration::from_secs(30);

fn lacks_certificate(server: &Server) -> bool {
    server.settings.http.domain.is_some() && server::acme::files(&server.data.path).check().is_err()
}

async fn announce(server: &Server, lacked_certificate: bool, begun: Instant) {
    let data = &server.data;
    let url = &server.dependencies.apis.public_url;
    let problem = || server.node.failing_checks().remove(&replica::HealthCheck::Certificate);
    if lacked_certificate {
        println!("Getting a certificate for {url} …");
        let asked = Instant::now();
        while lacks_certificate(server) && asked.elapsed() < CERTIFICATE_MAX {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        // Until the edge has read it.
        tokio::time::sleep(::edge::Tls::POLL).await;
    }
    let mut banner = Banner::new(&server.settings, &data.path, begun);
    banner.add("TLS", problem().filter(|_| lacks_certificate(server)));
    banner.add("clock", replica::clock_problem());
    let paused = format!(
        "updates of portals, backups, emails and payments of this restored or copied store: restart it with --take-over;\n            {}",
        server::take_over::warning(&data.path)
    );
    let gone_back = server.node.failing_checks().remove(&replica::HealthCheck::History);
    banner.add("warning", server.newer_backup.clone().filter(|_| gone_back.is_none()));
    banner.add("paused", gone_back.or(data.metadata().effects_held.then_some(paused)));
    banner.print(trust::set_up_link(&server.client, &*server.credentials, &data.key, url).await.as_deref());
}
