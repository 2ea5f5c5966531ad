//! `GET /v1/cluster/audit`: the audit log.

use cluster_model::AuditResponse;
use directory::contract::PAGE_MAX;
use directory::{AuditPage, AuditRecord, ListAudit};
use edge::{ApiError, Cursor, Instant, Json, Limit, Page, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Param;
use protocol::Timestamp;

use crate::{Guard, READ, Tag};

/// Operations on the audit log.
pub struct AuditApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl AuditApi {
    /// Get the audit log
    ///
    /// Newest first; the oldest entries are dropped. A single node has none.
    #[oai(path = "/cluster/audit", method = "get", operation_id = "listAudit")]
    async fn list(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// Only entries from this instant on
        updated_since: Param<Option<Instant>>,
        limit: Param<Limit>,
        cursor: Param<Option<Cursor>>,
    ) -> Result<Json<Page<AuditResponse>>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let updated_since = updated_since.0.map(Timestamp::from);
        let list = ("listAudit", updated_since);
        let cursors = context.cursors.of(&caller);
        let before: Option<u64> = cursors.decode(&list, cursor.0)?;
        if context.is_single_node() {
            return Ok(Json(Page::single(Vec::new())));
        }
        let limit = u16::try_from(limit.0.get()).unwrap_or(PAGE_MAX).min(PAGE_MAX);
        let AuditPage { items, next } = context.call(&caller.call(), ListAudit { before, limit }).await?;
        let matches = |record: &AuditRecord| updated_since.is_none_or(|since| record.at >= since);
        // The log is in the order of time: all further entries are older.
        let next = next.filter(|_| items.last().is_none_or(matches));
        Ok(Json(Page::new(
            items.into_iter().filter(matches).map(AuditResponse::from).collect(),
            next.map(|next| cursors.encode(&list, &next)),
        )))
    }
}
