//! `POST /v1/cluster/vacuum`: removes erased data from the disks of all nodes now.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use cluster_model::VacuumProgress;
use edge::{ApiError, Json, SignedIn};
use futures::future::{BoxFuture, join_all};
use poem_openapi::OpenApi;
use protocol::codec;
use replica::{Node, NodeVacuums};

use crate::peers::PeerRequest;
use crate::{Guard, MANAGE, Tag};

const REQUEST_MAX: Duration = Duration::from_secs(8);

/// Removes erased data from a node's files other than its stores and its log. Returns the folders that it leaves.
pub type RemoveErasedFiles = Arc<dyn Fn() -> BoxFuture<'static, Result<Vec<String>, String>> + Send + Sync>;

/// The vacuum operation.
pub struct VacuumApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl VacuumApi {
    /// Remove erased data from the disks
    ///
    /// Each node rewrites the stores in which personal data was erased, and its log, and deletes the mail files about that data. Without
    /// this request, that happens within 24 hours. Calls are served meanwhile. Repeat the request until `pending` is empty.
    #[oai(path = "/cluster/vacuum", method = "post", operation_id = "vacuumCluster")]
    async fn vacuum(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
    ) -> Result<Json<VacuumProgress>, ApiError> {
        let (context, by) = self.0.authorize(&caller, MANAGE)?;
        let attempt = context.replies.begin(caller.call(), &by).await?;
        if let Some(first) = attempt.first_reply() {
            return Ok(first);
        }
        let here = context.local.name();
        let view = Arc::clone(&context.node.cluster_view().borrow());
        let asked = view.nodes.keys().filter(|name| **name != here).map(|name| async {
            let answer = context.node.request(name, codec::encode(&PeerRequest::Vacuum), REQUEST_MAX).await;
            let answer = answer.map_err(|error| error.to_string());
            (name.clone(), answer.and_then(|bytes| codec::decode(&bytes).map_err(|error| error.to_string())))
        });
        let node = Arc::clone(&context.node);
        let files = Arc::clone(&context.remove_erased_files);
        let own = tokio::task::spawn_blocking(move || vacuum_now(&node, &files));
        let mut nodes = join_all(asked).await;
        nodes.push((here, own.await.map_err(|error| error.to_string())));
        Ok(attempt.keep(Json(progress(&nodes))))
    }
}

/// This node's part of the operation. Blocks.
pub fn vacuum_now(node: &Node, remove_erased_files: &RemoveErasedFiles) -> NodeVacuums {
    let mut vacuums = node.vacuum_now();
    match tokio::runtime::Handle::current().block_on(remove_erased_files()) {
        Ok(folders) => vacuums.set_aside = folders,
        Err(why) => vacuums.failure = Some(why),
    }
    vacuums
}

fn progress(nodes: &[(String, Result<NodeVacuums, String>)]) -> VacuumProgress {
    let replicas =
        nodes.iter().filter_map(|(_, vacuums)| vacuums.as_ref().ok()).flat_map(|node| &node.replicas);
    let mut latest = BTreeMap::<&str, BTreeSet<u128>>::new();
    for replica in replicas {
        latest.entry(&replica.group).or_default().extend(replica.latest);
    }
    let mut progress = VacuumProgress::default();
    for (name, vacuums) in nodes {
        progress
            .set_aside
            .extend(vacuums.iter().flat_map(|own| &own.set_aside).map(|folder| format!("{name}: {folder}")));
        let replicas = match vacuums {
            Ok(NodeVacuums { replicas, failure: None, .. }) => replicas,
            Ok(NodeVacuums { failure: Some(why), .. }) | Err(why) => {
                progress.postponed.push(format!("{name}: {why}"));
                continue;
            }
        };
        let (open, closed): (Vec<_>, Vec<_>) = replicas.iter().partition(|replica| replica.latest.is_some());
        progress
            .postponed
            .extend(closed.iter().map(|replica| format!("{name}: {} is not open", replica.group)));
        // A replica that lags has no pending vacuum yet, but differs from the others.
        if open.iter().any(|replica| !replica.is_done || latest[replica.group.as_str()].len() > 1) {
            progress.pending.push(name.clone());
        }
    }
    progress
}
