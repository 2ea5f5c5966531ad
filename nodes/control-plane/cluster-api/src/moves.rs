//! `/v1/cluster/moves`: moves of replicas and leadership between nodes.

use cluster_model::{MoveCreate, MoveResponse};
use directory::contract::PAGE_MAX;
use directory::{CancelMove, CreateMove, GetMove, ListMoves, MoveId, MovePage, MoveRecord};
use edge::{Accepted, ApiError, Cursor, Instant, Json, Limit, Page, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query as Param};
use protocol::Timestamp;

use crate::context::Context;
use crate::{Guard, MANAGE, READ, Tag, problems};

/// Operations on moves.
pub struct MovesApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl MovesApi {
    /// List moves
    ///
    /// Newest first; old moves that have ended are dropped. A single node has none.
    #[oai(path = "/cluster/moves", method = "get", operation_id = "listMoves")]
    async fn list(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// Only moves that have not ended
        #[oai(default)]
        active: Param<bool>,
        /// Only if their phase changed at or after this instant.
        updated_since: Param<Option<Instant>>,
        limit: Param<Limit>,
        cursor: Param<Option<Cursor>>,
    ) -> Result<Json<Page<MoveResponse>>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let updated_since = updated_since.0.map(Timestamp::from);
        let list = ("listMoves", active.0, updated_since);
        let cursors = context.cursors.of(&caller);
        let before: Option<u64> = cursors.decode(&list, cursor.0)?;
        if context.is_single_node() {
            return Ok(Json(Page::single(Vec::new())));
        }
        let call = &caller.call();
        let read = |before: Option<MoveId>| async move {
            let query = ListMoves { before, active: active.0, limit: PAGE_MAX };
            let MovePage { items, next } = context.call(call, query).await?;
            Ok::<_, ApiError>((items, next.is_some()))
        };
        let matches = |record: &MoveRecord| updated_since.is_none_or(|since| record.phase_at >= since);
        let before = before.map(MoveId);
        let found = edge::read_matching(limit.0.get(), before, |record| record.id, matches, read);
        let (items, next) = found.await?;
        Ok(Json(Page::new(
            items.iter().map(MoveResponse::from).collect(),
            next.map(|next| cursors.encode(&list, &next.0)),
        )))
    }

    /// Move a replica, or leadership
    ///
    /// Starts the move; it continues in the background while the group serves. Repeating the request while the move is active
    /// returns the same move.
    #[oai(path = "/cluster/moves", method = "post", operation_id = "createMove")]
    async fn create(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        new: Json<MoveCreate>,
    ) -> Result<Accepted<MoveResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, MANAGE)?;
        let MoveCreate { group, to, from, leader_only } = new.0;
        let call = caller.call();
        context.call(&call, CreateMove { group, from, to, leader_only }).await.map(|record| accepted(&record))
    }

    /// Get a move
    ///
    /// Read it again until `phase` is `done`, `failed` or `cancelled`.
    #[oai(path = "/cluster/moves/:move_id", method = "get", operation_id = "getMove")]
    async fn get(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// The move's id
        move_id: Path<String>,
    ) -> Result<Json<MoveResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let id = parse_id(context, &move_id.0)?;
        context.call(&caller.call(), GetMove { id }).await.map(|record| Json((&*record).into()))
    }

    /// Cancel a move
    ///
    /// Possible until the move is switching. Added replicas are removed again.
    #[oai(path = "/cluster/moves/:move_id/cancel", method = "post", operation_id = "cancelMove")]
    async fn cancel(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The move's id
        move_id: Path<String>,
    ) -> Result<Accepted<MoveResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, MANAGE)?;
        let id = parse_id(context, &move_id.0)?;
        context.call(&caller.call(), CancelMove { id }).await.map(|record| accepted(&record))
    }
}

fn accepted(record: &MoveRecord) -> Accepted<MoveResponse> {
    Accepted { location: format!("/v1/cluster/moves/{}", record.id), value: record.into() }
}

/// A malformed id is answered like an unknown one. A single node has no moves.
fn parse_id(context: &Context, text: &str) -> Result<MoveId, ApiError> {
    let id = text.parse().map_err(|_| ApiError::not_found("There is no such move: ids look like mov_17."))?;
    if context.is_single_node() {
        return Err(problems::problem(directory::Refusal::NoSuchMove { id }).into());
    }
    Ok(id)
}
