//! Initialises a cluster as `auberge cluster init` does: empty, or from the rows of a backup.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use directory::{ClusterInit, InitCluster, ReplicaLocation, ServiceSettings};
use group::{Call, StartMode};
use protocol::Principal;
use replica::{Limits, Node};
use store::{Row, Volume};

use super::process::state_dir;
use super::{Cluster, NAMES, NODES, Program, RealStores};
use crate::Violation;
use crate::rng::Rng;

/// Groups and their rows.
pub type Archive = BTreeMap<String, Vec<Row>>;

impl Cluster {
    /// A cluster in which every group has three replicas.
    pub fn create(
        program: Arc<Program>,
        limits: Limits,
        real_stores: Option<Arc<RealStores>>,
        epoch: u64,
        archive: Archive,
        rng: &mut Rng,
    ) -> Result<Self, Violation> {
        let mut cluster = Self::new(Arc::clone(&program), limits, real_stores, epoch, rng);
        let restored: Vec<_> = archive.keys().cloned().collect();
        for (group, rows) in archive {
            let state = cluster.machines[0].disk.open_state(&state_dir(&group), 0, |_, _| false);
            state
                .and_then(|state| state.replace(&mut rows.into_iter().map(Ok)))
                .map_err(|fault| fault.to_string())?;
        }
        // A backup is restored by the newest program.
        cluster.machines.iter_mut().for_each(|machine| machine.is_upgraded = !restored.is_empty());
        cluster.apply_conditions()?;
        cluster.wait(700)?;
        let initialised = cluster.run(0, 30_000, |node| initialise(node, program, epoch, restored))?;
        initialised.ok_or("the cluster is not initialised in time")??;
        cluster.converge()?;
        Ok(cluster)
    }

    /// Loses all machines, and creates a cluster from a backup.
    pub fn restore(&mut self, epoch: u64, archive: Archive, rng: &mut Rng) -> Result<(), Violation> {
        (0..NODES).for_each(|node| self.kill(node, true));
        let mut restored = Self::create(
            Arc::clone(&self.program),
            self.limits.clone(),
            self.real_stores.clone(),
            epoch,
            archive,
            rng,
        )?;
        restored.ran_millis += self.ran_millis;
        *self = restored;
        Ok(())
    }
}

async fn initialise(
    node: Arc<Node>,
    program: Arc<Program>,
    epoch: u64,
    restored: Vec<String>,
) -> Result<(), Violation> {
    let mut placed = BTreeMap::new();
    for group in restored.into_iter().chain([directory::GROUP.to_owned()]) {
        let replica = node.open(&group, StartMode::Bootstrap).await.map_err(|error| error.to_string())?;
        placed.insert(group, ReplicaLocation { node: NAMES[0].to_owned(), replica });
    }
    let shards =
        program.services.iter().map(|(name, hosted)| (*name, hosted.shards)).chain([(directory::SERVICE, 1)]);
    let of_service =
        |shards| ServiceSettings { shards, replicas: 3, only_on: Vec::new(), never_with: Vec::new() };
    let services = shards.map(|(name, shards)| (name.to_owned(), of_service(shards))).collect();
    let view = Arc::clone(&node.cluster_view().borrow());
    let nodes = view
        .nodes
        .values()
        .filter_map(|seen| seen.status.as_deref().map(services::reconciler::profile))
        .collect();
    let settings = directory::Settings { replace_after_secs: 10, services };
    let cluster = Box::new(ClusterInit { name: "inn".to_owned(), epoch, settings, nodes, placed });
    let call = Call::bearer(program.token(&Principal::service("setup")), Duration::from_secs(10));
    node.client().call(&call, InitCluster { cluster }).await.map_err(|failure| format!("init: {failure:?}"))
}
