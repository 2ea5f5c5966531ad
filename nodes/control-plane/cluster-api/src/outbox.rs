//! `GET /v1/cluster/outbox`: pending and failed emails, bank calls and messages.

use std::sync::Arc;
use std::time::Duration;

use cluster_model::{OutboxRowKind, OutboxRowResponse, OutboxRowState};
use edge::{ApiError, Cursor, Instant, Json, Limit, Page, SignedIn};
use futures::future::join_all;
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Param;
use protocol::codec;
use replica::{OutboxList, OutboxRow, RowKind, RowPlace};

use crate::context::Context;
use crate::peers::PeerRequest;
use crate::{Guard, READ, Tag};

/// Timeout for the rows of another node.
const REQUEST_MAX: Duration = Duration::from_secs(3);

/// Operations on outboxes.
pub struct OutboxApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl OutboxApi {
    /// List pending and failed outbox rows
    ///
    /// Mails, calls to the bank and messages between services that are not done yet: first the permanent failures, which
    /// `releaseParked` retries or drops. Rows of leaderless groups and unreachable nodes are omitted.
    #[oai(path = "/cluster/outbox", method = "get", operation_id = "listOutbox")]
    async fn list(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// Only rows of this kind
        kind: Param<Option<OutboxRowKind>>,
        limit: Param<Limit>,
        cursor: Param<Option<Cursor>>,
    ) -> Result<Json<Page<OutboxRowResponse>>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let query = ("listOutbox", kind.0.map(<&str>::from));
        let cursors = context.cursors.of(&caller);
        let after: Option<RowPlace> = cursors.decode(&query, cursor.0)?;
        let count = limit.0.get();
        // One more shows whether there is another page.
        let list = OutboxList { kind: kind.0.map(kind_of_row), after, count_max: count + 1 };
        let mut rows = context.outbox_rows(list).await?;
        rows.sort_by(|one, other| one.place.cmp(&other.place));
        let more = rows.len() > count;
        rows.truncate(count);
        let last = rows.last().filter(|_| more).map(|row| cursors.encode(&query, &row.place));
        Ok(Json(Page::new(rows.into_iter().map(response).collect(), last)))
    }
}

impl Context {
    /// Whether a row has failed permanently.
    pub async fn is_parked(&self, group: &str, row: u64) -> Result<bool, ApiError> {
        let place = RowPlace { waits: false, group: group.to_owned(), row };
        let after = RowPlace { row: row.saturating_sub(1), ..place.clone() };
        let rows = self.outbox_rows(OutboxList { kind: None, after: Some(after), count_max: 1 }).await?;
        Ok(rows.iter().any(|found| found.place == place))
    }

    /// The first rows of each node.
    async fn outbox_rows(&self, list: OutboxList) -> Result<Vec<OutboxRow>, ApiError> {
        let here = self.local.name();
        let view = Arc::clone(&self.node.cluster_view().borrow());
        let others = view.nodes.iter().filter(|(name, node)| **name != here && node.live);
        let request = codec::encode(&PeerRequest::OutboxRows(list.clone()));
        let asked = others.map(|(name, _)| self.node.request(name, request.clone(), REQUEST_MAX));
        let asked = join_all(asked);
        let own = tokio::task::block_in_place(|| self.node.outbox_rows(&list));
        let mut rows = own.map_err(|away| ApiError::unavailable(away.retry_after_secs))?;
        for answer in asked.await {
            match answer.map(|bytes| codec::decode::<Vec<OutboxRow>>(&bytes)) {
                Ok(Ok(found)) => rows.extend(found),
                Ok(Err(error)) => tracing::warn!(%error, "the outbox of a node cannot be read"),
                Err(error) => tracing::warn!(%error, "the outbox of a node is missing"),
            }
        }
        Ok(rows)
    }
}

const fn kind_of_row(kind: OutboxRowKind) -> RowKind {
    match kind {
        OutboxRowKind::Mail => RowKind::Mail,
        OutboxRowKind::Bank => RowKind::Bank,
        OutboxRowKind::Message => RowKind::Message,
        OutboxRowKind::Other => RowKind::Other,
    }
}

fn response(row: OutboxRow) -> OutboxRowResponse {
    let state = match (row.place.waits, row.attempts) {
        (false, _) => OutboxRowState::Parked,
        (true, 0) => OutboxRowState::Waiting,
        (true, _) => OutboxRowState::Retrying,
    };
    OutboxRowResponse {
        group: row.place.group,
        row: row.place.row,
        kind: match row.kind {
            RowKind::Mail => OutboxRowKind::Mail,
            RowKind::Bank => OutboxRowKind::Bank,
            RowKind::Message => OutboxRowKind::Message,
            RowKind::Other => OutboxRowKind::Other,
        },
        name: row.name,
        recipient: row.recipient,
        subject: row.about,
        state,
        failed_attempts: row.attempts,
        why: row.why,
        next_attempt_at: row.retry_at.map(Instant),
    }
}
