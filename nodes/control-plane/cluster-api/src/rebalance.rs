//! Balancing the nodes: on request, and automatically.

use cluster_model::{BalancingResponse, BalancingUpdate, MoveResponse, RebalanceResponse, StepResponse};
use directory::{Intent, RebalanceCluster, SetBalancing, StartedMoves, UnpinGroup};
use edge::{ApiError, Json, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query as Parameter};

use crate::nodes::plan;
use crate::{Guard, MANAGE, Tag, view};

/// Operations for balancing.
pub struct RebalanceApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl RebalanceApi {
    /// Balance groups and leaders over the nodes
    ///
    /// Evens out the measured CPU load, and then the numbers of replicas and leaders. Pinned groups may move too, which unpins them.
    /// The moves start at once and continue in the background, unless this is a dry run.
    #[oai(path = "/cluster/rebalance", method = "post", operation_id = "rebalanceCluster")]
    async fn rebalance(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// Only return the plan
        #[oai(default)]
        dry_run: Parameter<bool>,
        body: Vec<u8>,
    ) -> Result<Json<RebalanceResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, MANAGE)?;
        // Ignoring a `dry_run` in the body would start the moves.
        if edge::parse_json(&body).is_ok_and(|(body, _)| body.get("dry_run").is_some()) {
            return Err(ApiError::invalid(
                "/dry_run",
                "unknown-member",
                "a query parameter, not a member of the body",
            ));
        }
        let StartedMoves { plan, moves } = match dry_run.0 {
            true => {
                StartedMoves { plan: plan(context, &caller, Intent::Rebalance).await?, moves: Vec::new() }
            }
            false => context.call(&caller.call(), RebalanceCluster).await?,
        };
        Ok(Json(RebalanceResponse {
            dry_run: dry_run.0,
            plan: plan.moves.iter().map(StepResponse::from).collect(),
            moves: moves.iter().map(MoveResponse::from).collect(),
            nodes: plan.loads.into_iter().map(Into::into).collect(),
        }))
    }

    /// Turn automatic balancing on or off
    ///
    /// It is on in a new cluster. A move that has started continues.
    #[oai(path = "/cluster/balancing", method = "post", operation_id = "setBalancing")]
    async fn set_balancing(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        update: Json<BalancingUpdate>,
    ) -> Result<Json<BalancingResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, MANAGE)?;
        context.call(&caller.call(), SetBalancing { enabled: update.0.enabled }).await?;
        let records = context.state(&caller.call()).await?;
        Ok(Json(view::balancing(&records, &context.local_view())))
    }

    /// Unpin a group
    ///
    /// Automatic balancing does not undo an operator's move until its group is unpinned.
    #[oai(path = "/cluster/groups/:service/:shard/unpin", method = "post", operation_id = "unpinGroup")]
    async fn unpin(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The service's name
        service: Path<String>,
        /// The shard's number
        shard: Path<u16>,
    ) -> Result<Json<BalancingResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, MANAGE)?;
        context.call(&caller.call(), UnpinGroup { group: format!("{}/{}", service.0, shard.0) }).await?;
        let records = context.state(&caller.call()).await?;
        Ok(Json(view::balancing(&records, &context.local_view())))
    }
}
