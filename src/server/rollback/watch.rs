//! The part of a rollback that a running server does.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use contracts::reservations::Reindex;
use group::{Call, Client, Credentials};
use indicatif::ProgressBar;
use protocol::{Slot, Timestamp, Variant};
use replica::Node;

use crate::backups::fetch::fetch;
use crate::backups::target::Target;
use crate::data_dir::{DataDir, SEARCH};
use crate::instance::Instance;
use crate::settings::Backups;
use crate::{Server, restore};

const POLL: Duration = Duration::from_secs(1);
/// A command stages groups from another process.
const STAGED_POLL: Duration = Duration::from_secs(5);
const TIMEOUT: Duration = Duration::from_secs(10);
/// The pause after a backup could not be restored.
const RETRY: Duration = Duration::from_secs(30);
/// A group that is damaged again within this time waits for an operator: its disk is failing, and each rollback restarts the process.
const PAUSE_SECS: i64 = 3600;

struct Watch {
    node: Arc<Node>,
    client: Client,
    credentials: Arc<dyn Credentials>,
    data: Arc<DataDir>,
    instance: Arc<Instance>,
    backups: Backups,
}

/// Never returns.
pub(crate) fn run(server: &Server) -> impl Future<Output = ()> + use<> {
    let watch = Watch {
        node: Arc::clone(&server.node),
        client: server.client.clone(),
        credentials: Arc::clone(&server.credentials),
        data: Arc::clone(&server.data),
        instance: Arc::clone(&server.instance),
        backups: server.settings.backups.or_folder_in(&server.data.path),
    };
    async move {
        tokio::join!(watch.reindex_restored(), watch.stage_damaged());
    }
}

impl Server {
    /// Resolves when a group was staged. The process has to start again then.
    pub async fn rollback_staged(&self) {
        while !self.data.path.join(super::STAGED).exists() || super::staged(&self.data).is_empty() {
            self.node.tick(STAGED_POLL).await;
        }
        tracing::warn!("a group was restored from its backup: starting again");
    }
}

impl Watch {
    async fn stage_damaged(&self) {
        let mut rounds = self.node.rounds();
        while self.backups.enabled && self.data.metadata().node.is_none() {
            rounds.next(POLL).await;
            let rollbacks = self.data.metadata().rollbacks;
            let now = Timestamp::wall_clock();
            let mut due = self.node.damaged_groups();
            due.retain(|group| {
                let last = rollbacks.get(group).and_then(|rollback| rollback.at);
                crate::damage::is_restored_alone(group)
                    && last.is_none_or(|at| at.plus_secs(PAUSE_SECS) < now)
            });
            rounds.stay_awake(!due.is_empty());
            // The latest backup of an instance that was replaced is its successor's.
            if due.is_empty() || !self.instance.is_acting() {
                continue;
            }
            if let Err(error) = self.stage(due).await {
                tracing::error!("a damaged group cannot be set back to its backup: {error:#}");
            }
            tokio::time::sleep(RETRY).await;
        }
    }

    async fn stage(&self, groups: BTreeSet<String>) -> anyhow::Result<()> {
        let data = Arc::clone(&self.data);
        let scratch = restore::scratch_in(&self.data.path)?;
        let target = Target::open(&self.backups, &data.key)?;
        let source = fetch(&target, &data.key, None, scratch.path(), &ProgressBar::hidden()).await?.source;
        let staging = move || {
            groups
                .iter()
                .try_for_each(|group| super::stage(&data.path, &data.key, group, Some(&source)).map(drop))
        };
        tokio::task::spawn_blocking(staging).await?
    }

    /// In a cluster, a restore may add rollbacks after the start.
    async fn reindex_restored(&self) {
        let mut reindexed = BTreeSet::new();
        let mut rounds = self.node.rounds();
        loop {
            for (group, rollback) in self.data.metadata().rollbacks {
                let is_done = match group.as_str() {
                    _ if rollback.is_followed_up => continue,
                    SEARCH => self.reindex(&mut reindexed).await,
                    _ => true,
                };
                rounds.stay_awake(!is_done);
                if is_done {
                    // If this fails, the step is repeated, which does no harm.
                    let _ = self.data.update_metadata(|metadata| {
                        metadata.rollbacks.entry(group).and_modify(|rollback| rollback.is_followed_up = true);
                    });
                }
            }
            rounds.next(POLL).await;
        }
    }

    /// Returns whether all shards have begun. One that is stopped does not keep the others waiting.
    async fn reindex(&self, begun: &mut BTreeSet<usize>) -> bool {
        let shards = self.data.metadata().shards["reservations"];
        for (shard, slot) in Slot::of_each_shard(shards).enumerate() {
            let is_due = !begun.contains(&shard) && self.node.has_leader(&format!("reservations/{shard}"));
            if is_due && self.call(Reindex { slot }).await.is_ok() {
                begun.insert(shard);
            }
        }
        begun.len() == usize::from(shards)
    }

    async fn call<M: Variant>(&self, request: M) -> anyhow::Result<M::Reply> {
        let token = self.credentials.service_token("cluster", None).await?;
        self.client.call(&Call::bearer(token, TIMEOUT), request).await.map_err(|failure| anyhow!("{failure}"))
    }
}
