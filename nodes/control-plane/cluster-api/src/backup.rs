//! `GET /v1/cluster/backup` streams an archive of all groups while it is written. `POST /v1/cluster/release-effects`
//! releases the effects that a restore holds back.

use std::sync::Arc;

use edge::ApiError;
use poem::http::StatusCode;
use poem::{Body, Response, handler};
use protocol::Principal;
use replica::ClusterSnapshot;

use crate::attention;
use crate::context::{Context, allows};
use crate::problems::unavailable;
use crate::{Export, MANAGE};

/// The header that names the damaged groups, which are empty in the archive.
pub const OMITTED_GROUPS: &str = "auberge-omitted-groups";
/// Bytes of an archive that are buffered between its writer and the response.
const BUFFER_BYTES: usize = 256 << 10;

/// Streams an archive.
#[handler]
pub async fn stream(request: &poem::Request, context: poem::web::Data<&Context>) -> poem::Result<Response> {
    let caller = edge::Caller::of(request)?;
    let by = allows(&context.verifier, caller.token(), MANAGE.sensitive())?;
    let (snapshot, omitted) = context.snapshot_for_export(&by, Export::Downloaded, None).await?;
    tracing::warn!(by = by.subject, "audit: backup started");
    let local = Arc::clone(&context.local);
    let (writer, reader) = tokio::io::duplex(BUFFER_BYTES);
    tokio::task::spawn_blocking(move || {
        let mut writer = tokio_util::io::SyncIoBridge::new(writer);
        if let Err(error) = local.write_archive(&snapshot, &mut writer) {
            // The archive then lacks its last chunk, which the client checks.
            tracing::error!(%error, "backup failed");
        }
    });
    let response = Response::builder().content_type("application/octet-stream");
    let response =
        if omitted.is_empty() { response } else { response.header(OMITTED_GROUPS, omitted.join(", ")) };
    Ok(response.body(Body::from_async_read(reader)))
}

/// Takes over from other instances of the store, and releases the effects that a restore holds back, in every group.
#[handler]
pub async fn release_effects(
    request: &poem::Request,
    context: poem::web::Data<&Context>,
) -> poem::Result<Response> {
    let caller = edge::Caller::of(request)?;
    let by = allows(&context.verifier, caller.token(), MANAGE)?;
    (context.take_over)(by).await.map_err(|why| {
        unavailable(format!("{why}. Safe to retry: effects that were released stay released."), 5)
    })?;
    Ok(StatusCode::NO_CONTENT.into())
}

impl Context {
    /// A snapshot of the groups that are not damaged, and the names of the others. The export is in the security log.
    pub(crate) async fn snapshot_for_export(
        &self,
        by: &Principal,
        export: Export,
        backup: Option<&str>,
    ) -> Result<(ClusterSnapshot, Vec<String>), ApiError> {
        self.check_no_poison()?;
        let damaged = self.node.damaged_groups();
        let (omitted, groups) = self.local.groups().into_iter().partition(|group| damaged.contains(group));
        // The error names groups and nodes, which are not secret.
        let snapshot = self.node.take_snapshot(groups).await.map_err(|error| {
            unavailable(format!("The backup failed: {error}. Nothing was changed; retry later."), 10)
        })?;
        // While the security log itself is damaged, the log of the process has the only record.
        if !damaged.contains("events/0") {
            self.record_export(by, export, backup).await?;
        }
        Ok((snapshot, omitted))
    }

    fn check_no_poison(&self) -> Result<(), ApiError> {
        let view = self.local_view();
        let remedy = view.groups().find_map(|group| attention::poison_remedy(&view, group));
        remedy.map_or(Ok(()), |remedy| Err(ApiError::conflict(format!("No backup was made: {remedy}."))))
    }

    /// Adds an export to the security log. While that works, no archive is written or sent without its entry.
    pub(crate) async fn record_export(
        &self,
        by: &Principal,
        export: Export,
        backup: Option<&str>,
    ) -> Result<(), ApiError> {
        self.security_log.record(by, export, backup).await.map_err(|why| {
            unavailable(format!("The backup cannot be recorded in the security log: {why}. Retry later."), 10)
        })
    }
}
