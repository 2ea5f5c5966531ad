//! `POST /v1/cluster/init`: initialises the cluster on the node that receives the request.
//!
//! The request needs a credential that is derived from the cluster key. Each step is idempotent, so that a request that
//! was interrupted can be repeated on the same node. The steps: the directory, `auth`, the signing key and the
//! administrator's client, the cluster's record, all other groups (which the reconciler creates), and the steps of every
//! first start.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use directory::{ClusterInit, InitCluster, Refusal, ReplicaLocation, ServiceSettings};
use edge::ApiError;
use group::Failure;
use poem::{IntoResponse, Request, Response, handler};
use protocol::Timestamp;

use super::init::{InitRequest, InitResponse, PATH};
use super::membership::ClusterNode;
use crate::data_dir::groups_of;
use crate::first_start::until_available;
use crate::settings::Settings;
use crate::{demo, first_start, restore, take_over, trust};

/// Maximum time to wait for the nodes of `wait_for`.
const WANTED_MAX: Duration = Duration::from_secs(20);
/// Maximum time to wait for the other nodes of the settings.
const SEEDS_MAX: Duration = Duration::from_secs(3);
/// Maximum time until every group has a leader.
const LEADERS_MAX: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(20);
const TIMEOUT: Duration = Duration::from_secs(30);
const BODY_BYTES_MAX: usize = 64 << 10;

/// Adds the endpoint `POST /v1/cluster/init`.
pub fn mount(server: edge::Server, node: Arc<ClusterNode>) -> edge::Server {
    server.body_limit(PATH, BODY_BYTES_MAX).route(PATH, edge::post(poem::EndpointExt::data(init, node)))
}

#[handler]
async fn init(
    request: &Request,
    body: poem::Body,
    node: poem::web::Data<&Arc<ClusterNode>>,
) -> poem::Result<Response> {
    let caller = edge::Caller::of(request)?;
    let node = Arc::clone(node.0);
    let key = &node.server.data.key;
    let credential = caller.token().map(|token| key.check_node_credential(token, Timestamp::wall_clock()));
    if !matches!(credential, Some(Ok(_))) {
        return Err(ApiError::unauthenticated().into());
    }
    let request =
        body.into_bytes().await.ok().and_then(|bytes| serde_json::from_slice::<InitRequest>(&bytes).ok());
    let request = request.ok_or_else(|| ApiError::bad_request("The body is not a valid request."))?;
    let Ok(busy) = Arc::clone(&node.initialising).try_lock_owned() else {
        return Err(ApiError::conflict("The cluster is being initialised by another request.").into());
    };
    // Continues if the client disconnects.
    let initialising = tokio::spawn(async move {
        let _busy = busy;
        initialise(&node, request).await
    });
    match initialising.await {
        Ok(Ok(response)) => {
            let body = serde_json::to_vec(&response).map_err(|_| ApiError::unavailable(1))?;
            let response = Response::builder().content_type("application/json");
            // The response contains the set-up link.
            Ok(response.header("Cache-Control", "no-store").body(body))
        }
        Ok(Err(error)) => Err(ApiError::conflict(format!("{error:#}")).into()),
        Err(_) => Ok(ApiError::unavailable(1).into_response()),
    }
}

/// Initialises the cluster from this node's restored store, if an operator has ordered its take-over.
pub(super) async fn resume_restored(node: &Arc<ClusterNode>) {
    let is_ordered = !node.server.data.metadata().effects_held;
    while is_ordered && node.server.data.metadata().restored {
        let busy = node.initialising.lock().await;
        if let Err(error) = initialise(node, InitRequest::default()).await {
            tracing::error!("the restored cluster is not initialised yet: {error:#}");
            drop(busy);
            tokio::time::sleep(SEEDS_MAX).await;
        }
    }
}

/// Initialises the cluster, or completes an earlier attempt.
async fn initialise(node: &Arc<ClusterNode>, request: InitRequest) -> anyhow::Result<InitResponse> {
    let server = &node.server;
    let mut metadata = server.data.metadata();
    let retry = server.data.path.join("admin.json").exists();
    if node.is_joined() && !metadata.restored && (metadata.set_up || !retry) {
        bail!(
            "the cluster {} is already initialised; a new node joins it automatically",
            node.identity.cluster
        );
    }
    if !node.is_joined() && node.others_have_a_directory() {
        bail!("a cluster already exists, and this node is about to join it");
    }
    if let Some(archive) = request.restore.filter(|_| !metadata.restored) {
        let node = Arc::clone(node);
        let shards = request.shards;
        let takes_over = request.take_over;
        let restoring = tokio::task::spawn_blocking(move || {
            let server = &node.server;
            restore::into_node(&archive, &server.data, &server.settings, &shards)?;
            if takes_over { take_over::take_over_in_node(&server.data) } else { Ok(()) }
        });
        restoring.await.context("restoring")??;
        metadata = server.data.metadata();
        server.node.set_epoch(metadata.epoch);
    }
    let missing = wait_for(node, &request.wait_for).await?;
    let mut placed = BTreeMap::new();
    let location = |replica| ReplicaLocation { node: node.identity.name.clone(), replica };
    placed.insert(directory::GROUP.to_owned(), location(node.open(directory::GROUP).await?));
    node.register_services(&metadata.shards).await?;
    placed.insert("auth/0".to_owned(), location(node.open("auth/0").await?));
    if metadata.restored {
        // The restored stores are on this node, so every group starts on it.
        for group in groups_of(&metadata.shards) {
            let replica = node.open(&group).await?;
            placed.insert(group, location(replica));
        }
        if metadata.instance.begins_generation && !node.is_joined() {
            wait_until(LEADERS_MAX, "the restored groups", || {
                placed.keys().all(|group| server.node.leads(group))
            })
            .await?;
            take_over::begin_generation(&server.node, &server.data).await?;
        }
    }
    let edges = server.settings.edges();
    trust::set_up_client(&server.client, &server.data, &server.dependencies.apis.public_url, edges).await?;
    wait_until(LEADERS_MAX, "the signing key", || server.verifier.has_keys()).await?;
    let cluster_init = ClusterInit {
        name: node.identity.cluster.clone(),
        epoch: metadata.epoch,
        settings: cluster_settings(&server.settings, &metadata.shards),
        nodes: node.profiles_up(),
        placed,
    };
    let nodes = cluster_init.nodes.iter().map(|node| node.name.clone()).collect();
    let command = InitCluster { cluster: Box::new(cluster_init) };
    let initialised = server.client.call(&node.call(TIMEOUT), command).await;
    match initialised {
        Ok(_) => {}
        // An earlier attempt has created the record.
        Err(Failure::Refused(Refusal::AlreadyInitialized { name })) if name == node.identity.cluster => {}
        Err(failure) => return Err(first_start::error_of(failure)).context("the directory"),
    }
    node.join(&metadata.shards, metadata.epoch)?;
    let groups = groups_of(&metadata.shards);
    let all_led = || groups.iter().all(|group| node.has_leader(group));
    wait_until(LEADERS_MAX, "every group to have a leader", all_led).await?;
    // The bank of a restored store may be among its stored settings, which this process gets when it starts again.
    if !until_available(|| server.reload.is_due()).await? {
        until_available(|| async { server.bank_choice().adopt().await }).await?;
    }
    until_available(|| first_start::configure(server)).await?;
    if server.data.metadata().sessions_to_end {
        until_available(|| first_start::end_sessions(server)).await?;
        server.data.update_metadata(|metadata| metadata.sessions_to_end = false)?;
    }
    if request.demo && !server.data.metadata().restored {
        demo::load(&server.client, &*server.credentials).await.context("loading demo hotels")?;
    }
    server.data.update_metadata(|metadata| {
        metadata.set_up = true;
        metadata.restored = false;
        metadata.demo_settled = true;
        // Each group has this flag in its own state.
        metadata.effects_held = false;
    })?;
    tracing::warn!(cluster = node.identity.cluster, "audit: the cluster was initialised");
    Ok(InitResponse {
        cluster: node.identity.cluster.clone(),
        nodes,
        missing,
        groups: u32::try_from(groups.len()).unwrap_or(u32::MAX) + 1,
        url: server.dependencies.apis.public_url.clone(),
        admin: std::path::absolute(server.data.path.join("admin.json"))?,
        set_up_link: trust::set_up_link(
            &server.client,
            &*server.credentials,
            &server.data.key,
            &server.dependencies.apis.public_url,
        )
        .await,
        effects_held: metadata.effects_held,
    })
}

/// The cluster settings, as the directory stores them.
pub fn cluster_settings(settings: &Settings, shards: &BTreeMap<String, u16>) -> directory::Settings {
    let default = settings.cluster.replicas;
    let count = |replicas: u16| u8::try_from(replicas).unwrap_or(u8::MAX);
    let service = |name: &str, shards: u16| {
        let configured = settings.services.get(name);
        ServiceSettings {
            shards,
            replicas: count(configured.and_then(|service| service.replicas).unwrap_or(default)),
            only_on: configured.map(|service| service.only_on.clone()).unwrap_or_default(),
            never_with: configured.map(|service| service.never_with.clone()).unwrap_or_default(),
        }
    };
    let mut all: BTreeMap<_, _> =
        services::NAMES.iter().map(|name| ((*name).to_owned(), service(name, shards[*name]))).collect();
    all.insert(directory::SERVICE.to_owned(), service(directory::SERVICE, 1));
    directory::Settings { replace_after_secs: settings.cluster.replace_after.secs(), services: all }
}

/// Waits for the nodes in `wanted`, and briefly for the others of the settings. Returns the unreachable ones.
async fn wait_for(node: &ClusterNode, wanted: &[String]) -> anyhow::Result<Vec<String>> {
    let begun = Instant::now();
    let seeds: Vec<String> = node.server.settings.seeds().into_iter().map(|seed| seed.name).collect();
    loop {
        let up = node.nodes_up();
        let away = |names: &[String]| -> Vec<String> {
            names.iter().filter(|name| !up.contains(*name)).cloned().collect()
        };
        let wanted = away(wanted);
        let missing = away(&seeds);
        if missing.is_empty() || (wanted.is_empty() && begun.elapsed() > SEEDS_MAX) {
            return Ok(missing);
        }
        if begun.elapsed() > WANTED_MAX {
            bail!("not reached: {}", wanted.join(", "));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

async fn wait_until(at_most: Duration, what: &str, condition: impl Fn() -> bool) -> anyhow::Result<()> {
    let begun = Instant::now();
    while !condition() {
        if begun.elapsed() > at_most {
            bail!(
                "timed out after {} s waiting for {what}; retry when the nodes are healthy",
                at_most.as_secs()
            );
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(())
}
