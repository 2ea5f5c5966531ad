//! The background work of every node: it polls the directory for nodes, revoked certificates and cluster settings; and it
//! runs the reconciler while it leads the directory.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use anyhow::bail;
use directory::{
    Cluster, ConfigureCluster, Difference, GetCluster, GetRevision, Lifecycle, ListNodes, NodeRecord,
    ReconcilerOptions,
};
use group::Failure;
use mesh::{Fingerprint, Seed};
use tokio_util::sync::CancellationToken;

use super::bootstrap::cluster_settings;
use super::membership::{ClusterNode, Membership};

/// Interval of polling the directory.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Interval while the directory does not answer.
const RETRY_INTERVAL: Duration = Duration::from_millis(200);
const TIMEOUT: Duration = Duration::from_secs(5);

/// Follows the directory until `stop`.
pub async fn sync_with_directory(node: Arc<ClusterNode>, stop: CancellationToken) {
    let mut reported = None;
    let mut revision = None;
    let mut differences = SettingsDifferences::default();
    loop {
        let pause = match update(&node, &mut revision, &mut differences).await {
            Ok(true) => {
                reported = None;
                POLL_INTERVAL
            }
            Ok(false) => RETRY_INTERVAL,
            Err(error) => {
                let why = format!("{error:#}");
                if reported.as_ref() != Some(&why) {
                    tracing::error!(why, "this node may not take part in the cluster");
                    node.set_membership(Membership::Rejected(why.clone()));
                    reported = Some(why);
                }
                // The next answer is applied in full, which ends the rejection.
                revision = None;
                POLL_INTERVAL
            }
        };
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(pause) => {}
        }
    }
}

/// Applies the directory's records, if they have changed since revision `known`. Returns `false` if the directory does not
/// answer.
///
/// # Errors
/// When this node does not belong to the cluster.
async fn update(
    node: &ClusterNode,
    known: &mut Option<u64>,
    differences: &mut SettingsDifferences,
) -> anyhow::Result<bool> {
    let client = &node.server.client;
    let revision = match client.call(&node.call(TIMEOUT), GetRevision).await {
        Ok(revision) => revision,
        Err(Failure::Unauthenticated(_)) => bail!(
            "the cluster does not accept the credential of this node: {} is not the cluster's key (its fingerprint is {}), or \
             the clocks differ by more than a minute",
            node.server.data.path.join("cluster.key").display(),
            node.server.data.key.fingerprint()
        ),
        Err(_) => return Ok(false),
    };
    if *known == Some(revision) {
        return Ok(true);
    }
    let cluster = client.call(&node.call(TIMEOUT), GetCluster).await.ok();
    let nodes = client.call(&node.call(TIMEOUT), ListNodes).await.ok();
    let (Some(cluster), Some(nodes)) = (cluster, nodes) else { return Ok(false) };
    let own = &node.identity;
    if cluster.name != own.cluster {
        bail!(
            "the nodes that answer form the cluster {}, and this node belongs to {}",
            cluster.name,
            own.cluster
        );
    }
    let shards = shards_of(&cluster);
    differences.report(node, &cluster, &shards);
    for (name, named) in node.server.settings.named_shards() {
        if let Some(fixed) = shards.get(name).filter(|fixed| **fixed != named) {
            bail!(
                "the cluster has {fixed} shards of {name}, and their number cannot change; the settings have {named}"
            );
        }
    }
    if let Some(record) = nodes.iter().find(|record| record.name() == own.name) {
        let same = record.profile.node_id == own.id;
        if record.lifecycle == Lifecycle::Decommissioned && same {
            bail!(
                "node {} was decommissioned: give the new node another name and its own certificate",
                own.name
            );
        }
        if record.lifecycle != Lifecycle::Decommissioned && !same {
            bail!(
                "the cluster has a node {} with another id: `auberge cluster decommission {}` allows this one to replace it",
                own.name,
                own.name
            );
        }
    }
    node.join(&shards, cluster.epoch)?;
    node.register_services(&shards).await?;
    add_new_services(node, cluster.settings, &nodes, &shards).await;
    node.link.set_peers(seeds(node, &nodes));
    let denied = cluster.denied.iter().filter_map(|(fingerprint, _)| Fingerprint::parse(fingerprint));
    let new = denied.filter(|fingerprint| !node.link.is_denied(fingerprint));
    new.for_each(|fingerprint| node.link.deny(fingerprint));
    *known = Some(revision);
    Ok(true)
}

/// Adds the services that are new in this program to the cluster, once the program of every node knows them: at the end of a
/// rolling upgrade. Any number of nodes may do so at the same time.
async fn add_new_services(
    node: &ClusterNode,
    mut settings: directory::Settings,
    nodes: &[NodeRecord],
    shards: &BTreeMap<String, u16>,
) {
    let known_to = |record: &NodeRecord, service: &str| {
        let profile = &record.profile;
        profile.versions.contains_key(service) || profile.missing_services.iter().any(|name| name == service)
    };
    let members = || nodes.iter().filter(|record| record.lifecycle != Lifecycle::Decommissioned);
    let new = services::NAMES.iter().filter(|name| !shards.contains_key(**name));
    let new: Vec<&str> = new.filter(|name| members().all(|record| known_to(record, name))).copied().collect();
    if new.is_empty() {
        return;
    }
    let own = cluster_settings(&node.server.settings, &node.server.settings.shards());
    let added = own.services.into_iter().filter(|(name, _)| new.contains(&name.as_str()));
    settings.services.extend(added);
    let command = ConfigureCluster { settings, force: false };
    match node.server.client.call(&node.call(TIMEOUT), command).await {
        Ok(()) => tracing::warn!(services = new.join(", "), "the cluster has new services"),
        Err(failure) => {
            tracing::error!(services = new.join(", "), %failure, "the cluster's new services cannot be added");
        }
    }
}

/// The differences between the node's settings file and the cluster's settings that were reported last.
#[derive(Default)]
struct SettingsDifferences(Vec<Difference>);

impl SettingsDifferences {
    /// Logs the differences, each time that they change.
    fn report(&mut self, node: &ClusterNode, cluster: &Cluster, shards: &BTreeMap<String, u16>) {
        let all: BTreeMap<String, u16> = services::NAMES
            .iter()
            .map(|name| ((*name).to_owned(), shards.get(*name).copied().unwrap_or(1)))
            .collect();
        let own = cluster_settings(&node.server.settings, &all);
        let differs = cluster.settings.differences(&own);
        if differs != self.0 {
            if !differs.is_empty() {
                let differences: Vec<_> = differs.iter().map(ToString::to_string).collect();
                tracing::warn!(
                    differs = differences.join("; "),
                    "this node's settings file differs from the cluster's settings; `auberge cluster configure --config FILE` \
                     applies the file to the cluster"
                );
            }
            self.0 = differs;
        }
    }
}

/// Shards of the services that this version has, without the directory.
fn shards_of(cluster: &Cluster) -> BTreeMap<String, u16> {
    let known = |name: &&str| {
        cluster.settings.services.get(*name).map(|service| ((*name).to_owned(), service.shards))
    };
    services::NAMES.iter().filter_map(known).collect()
}

/// The nodes to connect to: those in the directory, and those of the settings that are not in the directory yet.
fn seeds(node: &ClusterNode, nodes: &[NodeRecord]) -> Vec<Seed> {
    let known: BTreeSet<&str> = nodes.iter().map(NodeRecord::name).collect();
    let recorded = nodes.iter().filter(|record| record.lifecycle != Lifecycle::Decommissioned);
    let recorded = recorded.map(|record| Seed::from((record.name(), &record.profile.address)));
    let settings = node.server.settings.seeds();
    let configured = settings.iter().filter(|seed| !known.contains(seed.name.as_str()));
    let configured = configured.map(|seed| Seed::from((seed.name.as_str(), &seed.address)));
    recorded
        .chain(configured)
        .filter(|seed| seed.name.as_deref() != Some(node.identity.name.as_str()))
        .collect()
}

/// Runs the reconciler until `stop`.
pub async fn run_reconciler(node: Arc<ClusterNode>, stop: CancellationToken) {
    let name = node.identity.name.clone();
    let key = node.server.data.key.clone();
    let changes = node.directory_changes.clone();
    let running = services::reconciler::run(
        Arc::clone(&node.server.node),
        name,
        key,
        changes,
        ReconcilerOptions {
            balance_after: node.server.settings.cluster.balance_after.0,
            ..ReconcilerOptions::default()
        },
    );
    stop.run_until_cancelled(running).await;
}
