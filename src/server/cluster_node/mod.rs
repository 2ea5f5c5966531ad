//! A node of a cluster.
//!
//! It listens at once, for clients and for other nodes, and reports why it is not ready: the cluster is not initialised
//! (`auberge cluster init`), or the directory does not answer. The node stores the cluster's metadata, so that a cluster
//! starts again automatically after all its nodes have stopped.

mod bootstrap;
mod follow;
mod identity;
pub mod init;
mod membership;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use directory::ChangeNotifier;
use mesh::{Mesh, Peer, PeerState, StartError};
use replica::{Node, NodeInfo};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::bank::PaymentSettings;
use super::data_dir::DataDir;
use super::health::HealthChecks;
use super::{Server, ServerParts, edge, trust};
use crate::settings::{Bank, Settings, stored};
pub use bootstrap::cluster_settings;
pub use membership::ClusterNode;

use identity::Identity;
use membership::Membership;

/// Maximum time to wait for an address that is in use.
const LISTEN_MAX: Duration = Duration::from_secs(5);
const LISTEN_RETRY: Duration = Duration::from_millis(50);
/// Maximum time to wait for the status of other nodes before replicas are opened.
const STATUS_WAIT_MAX: Duration = Duration::from_millis(500);

/// A node's start options.
pub struct Options {
    /// Its name: `[nodes.NAME]` in the settings.
    pub name: String,
    /// The settings, the same on every node.
    pub settings: Settings,
    /// The data directory.
    pub data: PathBuf,
    /// Hold the log's writes in memory until they are synced. For crash tests.
    pub drop_unsynced: bool,
}

/// A node whose edge serves and whose background tasks run.
pub struct RunningNode {
    node: Arc<ClusterNode>,
    serving: edge::Serving,
    tasks: [JoinHandle<()>; 2],
    keys: JoinHandle<()>,
    stopping: CancellationToken,
    health_checks: HealthChecks,
}

impl RunningNode {
    /// Serves clients, follows the directory, and reconciles while the directory is led here.
    ///
    /// # Errors
    /// When the edge cannot listen.
    pub async fn start(node: Arc<ClusterNode>) -> anyhow::Result<Self> {
        let server = edge::http_server(&node.server)?;
        let server = bootstrap::mount(server, Arc::clone(&node)).ready(readiness(&node));
        let server = match node.identity.tls.clone() {
            Some(tls) => server.metrics(move || super::metrics::record_certificate(&tls.certificate)),
            None => server,
        };
        let serving = edge::serve(server, edge::listen(node.server.settings.http.address).await?).await?;
        let stopping = CancellationToken::new();
        let tasks = [
            tokio::spawn(follow::sync_with_directory(Arc::clone(&node), stopping.clone())),
            tokio::spawn(follow::run_reconciler(Arc::clone(&node), stopping.clone())),
        ];
        let server = &node.server;
        server.start_background(true);
        let client = server.client.clone();
        let verifier = Arc::clone(&server.verifier);
        let keys = tokio::spawn(trust::keep_fetching_keys(
            client,
            Arc::clone(&server.data),
            verifier,
            server.node.rounds(),
        ));
        let certificate = node
            .identity
            .tls
            .clone()
            .map(|files| ::edge::Tls { certificate: files.certificate, key: files.key });
        let health_checks = HealthChecks::start(server, certificate);
        Ok(Self { node, serving, tasks, keys, stopping, health_checks })
    }

    /// Resolves when the stored settings have changed, and it is this node's turn to start again.
    pub async fn restart_is_due(&self) {
        let node = &self.node;
        let reload = &self.node.server.reload;
        let end_turn = async {
            while not_ready_because(node).is_some() {
                tokio::time::sleep(LISTEN_RETRY).await;
            }
            reload.end_turn().await;
            std::future::pending::<()>().await;
        };
        tokio::select! {
            () = node.server.settings_changed() => {}
            () = end_turn => {}
        }
        drop(node.initialising.lock().await);
        reload.begin_turn().await;
    }

    /// Initialises the cluster by itself if this node has a restored store that is to take over. Never returns.
    pub async fn initialise_if_restored(&self) {
        bootstrap::resume_restored(&self.node).await;
        std::future::pending::<()>().await;
    }

    /// Transfers leaderships to other nodes, finishes accepted requests and closes everything.
    ///
    /// # Errors
    /// When the edge's socket has failed.
    pub async fn stop(self) -> anyhow::Result<()> {
        let Self { node, serving, tasks, keys, stopping, health_checks } = self;
        drop(health_checks);
        // First, while this node still answers the requests that it has accepted.
        node.server.node.transfer_leadership().await;
        let served = serving.stop().await;
        stopping.cancel();
        keys.abort();
        futures::future::join_all(tasks).await;
        node.server.stop().await;
        node.link.shutdown().await;
        served.context("serving")
    }
}

/// Opens a node's replicas and its mesh.
///
/// # Errors
/// When the settings and the node's certificate or data directory disagree, or something cannot be opened.
pub async fn start(options: Options) -> anyhow::Result<Arc<ClusterNode>> {
    let Options { name, mut settings, data: path, drop_unsynced } = options;
    let name = &name;
    let identity = Identity::of(&settings, name, &path)?;
    if settings.http.public_url.is_none() && settings.http.domain.is_none() {
        bail!("a cluster needs `public_url` or `domain` in [http], the address that guests use");
    }
    // Before this node's own port applies: it is the same on all nodes.
    settings.http.public_url = Some(settings.public_url());
    if let Some(address) = identity.settings.http {
        settings.http.address = address;
    }
    if let Some(address) = identity.settings.metrics_listen {
        settings.http.metrics_listen = Some(address);
    }
    settings.http.redirect_address = identity.settings.redirect_address.or(settings.http.redirect_address);
    identity.place_key(&path)?;
    let data = Arc::new(DataDir::open_node(&path, &settings, identity.metadata(&settings))?);
    let file_settings = settings;
    let (settings_version, stored) = stored::load(&data.path, &data.key);
    let settings = file_settings.with_stored(&stored)?;
    let default_bank = if settings.payments.shared_sandbox.is_some() { Bank::Sandbox } else { Bank::None };
    let payment_settings =
        PaymentSettings::of_settings(&settings, settings.payments.bank.unwrap_or(default_bank))?;
    super::take_over::note_if_moved(&data)?;
    super::clock::start(&data.path, &settings).await?;
    super::clock::end_confirmation(&data.path)?;
    let log = open_log(&data.path, settings.nodes.len() > 1, drop_unsynced)?;
    super::rollback::apply(&data, &log).await?;
    let public_url = settings.public_url();
    let (node, verifier) = super::new_node(&data, &log, &settings, &public_url);
    let parts = ServerParts { data, log, verifier, node: Arc::clone(&node), file_settings, settings_version };
    let seeds = settings.seeds().into_iter().filter(|seed| seed.name != *name);
    let seeds = seeds.map(|seed| mesh::Seed::from((seed.name, seed.address))).collect();
    let options = identity.link(seeds, settings.cluster.heartbeat.0);
    let profile = profile(&identity, &settings);
    let server = Server::assemble(parts, settings, public_url, payment_settings, None)?;
    let directory_changes = ChangeNotifier::default();
    let notifier = directory_changes.clone();
    node.register(1, services::directory(notifier));
    let link = listen(&options, &node).await.context("the mesh between nodes")?;
    node.connect(link.clone(), profile, server.data.key.clone());
    let cluster_node = Arc::new(ClusterNode::new(server, identity, link, directory_changes));
    if cluster_node.is_joined() {
        let metadata = cluster_node.server.data.metadata();
        cluster_node.register_services(&metadata.shards).await?;
    }
    // Other nodes may report replicas of this node as fenced.
    node.sync_fenced_replicas(STATUS_WAIT_MAX).await;
    // Stored replicas are opened without the directory: all other nodes may be down.
    for error in node.reopen_all().await.context("opening the stored replicas")? {
        tracing::error!(%error, "a stored replica could not be opened; the others serve");
    }
    Ok(cluster_node)
}

/// Opens the node's log. If it is damaged after a crash and there are `other_nodes`, it is set aside: the replicas of this node have lost
/// the votes that they gave, and the directory replaces them by new ones.
fn open_log(data: &Path, other_nodes: bool, drop_unsynced: bool) -> anyhow::Result<Arc<store::NodeLog>> {
    match crate::log::open(data, drop_unsynced) {
        Err(store::Fault::Corrupt(why)) if other_nodes => {
            let kept =
                replica::give_up_log(data, &data.join("log")).context("setting the damaged log aside")?;
            tracing::error!(
                why,
                kept = %kept.display(),
                "the log is damaged: all replicas of this node are to be replaced from the other nodes"
            );
            crate::log::open(data, drop_unsynced).map_err(|fault| crate::log::error(data, &fault))
        }
        opened => opened.map_err(|fault| crate::log::error(data, &fault)),
    }
}

/// Starts the mesh. Waits for its address: a process that was just killed may still hold it.
async fn listen(options: &mesh::Options, node: &Arc<Node>) -> Result<Mesh, StartError> {
    let begun = Instant::now();
    loop {
        match Mesh::start(options.clone(), node.handler()).await {
            Err(StartError::Listen { source, .. })
                if source.kind() == std::io::ErrorKind::AddrInUse && begun.elapsed() < LISTEN_MAX =>
            {
                tokio::time::sleep(LISTEN_RETRY).await;
            }
            started => return started,
        }
    }
}

fn profile(identity: &Identity, settings: &Settings) -> NodeInfo {
    NodeInfo {
        address: identity.settings.advertised(),
        http_address: Some(settings.http.address.to_string()),
        zone: identity.settings.zone.clone(),
        labels: identity.settings.labels.clone(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        missing_services: services::missing().into_iter().map(str::to_owned).collect(),
        versions: services::versions(),
        fingerprint: identity.fingerprint(),
    }
}

/// Why this node is not ready; `None` if it is.
pub fn not_ready_because(node: &ClusterNode) -> Option<String> {
    let rejected = rejected_by_peers(&node.link.peers().borrow());
    match (node.membership(), rejected) {
        (Membership::Rejected(why), _) => Some(why),
        (Membership::None | Membership::Joined, Some(why)) => Some(format!("rejected by the cluster: {why}")),
        (Membership::None, None) if node.others_have_a_directory() => {
            Some("about to join the cluster".to_owned())
        }
        (Membership::None, None) => Some("waiting for `auberge cluster init`".to_owned()),
        (Membership::Joined, None) if node.initialising.try_lock().is_err() => {
            Some("the cluster is being initialised".to_owned())
        }
        (Membership::Joined, None) if !node.server.verifier.has_keys() => {
            Some("no signing keys yet".to_owned())
        }
        (Membership::Joined, None) => node.server.node.readiness().err(),
    }
}

/// Why other nodes reject this node, if none of them accepts it.
fn rejected_by_peers(peers: &[Peer]) -> Option<String> {
    if peers.iter().any(|peer| peer.state == PeerState::Up) {
        return None;
    }
    peers.iter().find_map(|peer| match &peer.state {
        PeerState::Refused(why) => Some(format!("{}: {why}", peer.name)),
        PeerState::Connecting | PeerState::Up | PeerState::Down(_) => None,
    })
}

fn readiness(
    node: &Arc<ClusterNode>,
) -> impl Fn() -> std::future::Ready<Result<(), String>> + Send + Sync + 'static {
    let node = Arc::clone(node);
    move || std::future::ready(not_ready_because(&node).map_or(Ok(()), Err))
}
