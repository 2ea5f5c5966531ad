//! `POST /v1/cluster/nodes/{node}/kill` and `…/start`: to try out failures in a cluster that `auberge serve --nodes` runs on one
//! machine. Neither needs the directory: a cluster without a majority gets its nodes back this way.

use directory::Operation;
use edge::{ApiError, NoContent, Problem, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::Path;

use crate::{Guard, MANAGE, ProcessChange, RECOVER, Tag, problems};

/// Operations on the processes of nodes.
pub struct ProcessesApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl ProcessesApi {
    /// Kill a node to try out a failure
    ///
    /// Ends its process at once, as `kill -9` does. Only where `auberge serve --nodes` runs the nodes. A node that kills itself does not
    /// respond.
    #[oai(path = "/cluster/nodes/:node/kill", method = "post", operation_id = "killNode")]
    async fn kill(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The node's name
        node: Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.change(&caller, node.0, ProcessChange::Kill).await
    }

    /// Start a node that was killed
    ///
    /// Only where `auberge serve --nodes` runs the nodes. Returns when the process is started; it needs some seconds to take part again.
    #[oai(path = "/cluster/nodes/:node/start", method = "post", operation_id = "startNode")]
    async fn start(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The node's name
        node: Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.change(&caller, node.0, ProcessChange::Start).await
    }
}

impl ProcessesApi {
    async fn change(
        &self,
        caller: &SignedIn,
        node: String,
        change: ProcessChange,
    ) -> Result<NoContent, ApiError> {
        // Without `auth`, an operator has a token for recovering groups, and starting a node is the better recovery.
        let access = if change == ProcessChange::Start { RECOVER } else { MANAGE };
        let (context, by) = self.0.authorize(caller, access)?;
        let attempt = context.replies.begin(caller.call(), &by).await?;
        if let Some(first) = attempt.first_reply() {
            return Ok(first);
        }
        if !context.local.has_processes() {
            let detail = "Start and stop the nodes where they run: with systemd, Kubernetes or on their command lines.";
            return Err(Problem::new(&problems::NO_PROCESSES).detail(detail).into());
        }
        tracing::warn!(by = by.subject, node, ?change, "audit: process of a node");
        if change == ProcessChange::Kill && context.local_view().nodes.contains_key(&node) {
            // Before it: a node that kills itself records nothing afterwards.
            context.record_first(caller, &node, Operation::NodeKilled).await;
        }
        context.local.change_process(node.clone(), change).await.map_err(|error| {
            if error.kind() == std::io::ErrorKind::NotFound {
                return problems::problem(directory::Refusal::NoSuchNode { node: node.clone() }).into();
            }
            problems::unavailable(format!("The process was not changed: {error}."), 5)
        })?;
        if change == ProcessChange::Start {
            context.record(caller, &node, Operation::NodeStarted);
        }
        Ok(attempt.keep(NoContent))
    }
}
