//! `/v1/cluster/backups`: backups that are kept on the disk of the node that made them. Every node lists, verifies, sends and deletes
//! those of all nodes.

mod archive;
mod files;

use std::io;
use std::sync::Arc;
use std::time::Duration;

use cluster_model::{BackupResponse, BackupState};
use directory::Operation;
use edge::{Accepted, ApiError, Json, NoContent, OptionalLimit, Page, Paging, Problem, SignedIn};
use futures::future::join_all;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query as Param};
use protocol::{Principal, Timestamp, codec};
use serde::de::DeserializeOwned;

use crate::context::Context;
use crate::peers::PeerRequest;
use crate::{Export, Guard, MANAGE, READ, Tag, problems};
use archive::Archive;

pub use files::BackupFiles;

/// Timeout for a request to the node that has a backup.
const REQUEST_MAX: Duration = Duration::from_secs(10);

/// Operations on backups.
pub struct BackupsApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl BackupsApi {
    /// List backups
    ///
    /// Those of all nodes that can be reached, newest first.
    #[oai(path = "/cluster/backups", method = "get", operation_id = "listBackups")]
    async fn list(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        limit: Param<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<BackupResponse>>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let mut items = context.backups.list();
        let view = context.local_view();
        let others = view.nodes.keys().filter(|name| **name != view.here && view.is_up(name));
        let lists = others.map(|node| context.peer::<Vec<u8>>(node, PeerRequest::Backups));
        for list in join_all(lists).await.into_iter().flatten() {
            items.extend(from_json::<Vec<BackupResponse>>(&list)?);
        }
        items.sort_by(|one, other| (other.created_at, &other.id).cmp(&(one.created_at, &one.id)));
        paging.page(&context.cursors, limit.0, items, |backup| backup.id.clone()).map(Json)
    }

    /// Create a backup
    ///
    /// One encrypted archive of every group, all as of the same time. The node that responds writes it to its disk in the background,
    /// one at a time. It can only be opened with the cluster key, which is not in it: keep a copy of `cluster.key` elsewhere.
    #[oai(path = "/cluster/backups", method = "post", operation_id = "createBackup")]
    async fn create(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
    ) -> Result<Accepted<BackupResponse>, ApiError> {
        let (context, by) = self.0.authorize(&caller, MANAGE.sensitive())?;
        let attempt = context.replies.begin(caller.call(), &by).await?;
        if let Some(first) = attempt.first_reply() {
            return Ok(first);
        }
        context.check_disk(&caller).await?;
        let id = files::new_id(&context.local.name(), Timestamp::wall_clock());
        if !context.backups.begin(&id) {
            let detail = "This node is already creating a backup: wait until it is complete.";
            return Err(ApiError::conflict(detail));
        }
        tracing::warn!(by = by.subject, id, "audit: backup started");
        context.record(&caller, &id, Operation::BackupCreated);
        tokio::spawn(write(context.clone(), Principal::clone(&by), id.clone()));
        let begun = context.backups.get(&id).ok_or_else(|| ApiError::unavailable(1))?;
        Ok(attempt.keep(accepted(begun)))
    }

    /// Get a backup
    ///
    /// Any node has the state of it, as long as the node that made it can be reached.
    #[oai(path = "/cluster/backups/:backup_id", method = "get", operation_id = "getBackup")]
    async fn get(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// The backup's id
        backup_id: Path<String>,
    ) -> Result<Json<BackupResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        context.backup(&backup_id.0).await.map(Json)
    }

    /// Delete a backup
    ///
    /// Its file is deleted from the disk of its node.
    #[oai(path = "/cluster/backups/:backup_id", method = "delete", operation_id = "deleteBackup")]
    async fn delete(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The backup's id
        backup_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let (context, by) = self.0.authorize(&caller, MANAGE.sensitive())?;
        let backup = context.backup(&backup_id.0).await?;
        if backup.state == BackupState::Creating {
            return Err(ApiError::conflict("The backup is being created: delete it when it is complete."));
        }
        tracing::warn!(by = by.subject, id = backup.id, "audit: backup deleted");
        let deleted = if backup.node == context.local.name() {
            context.backups.delete(&backup.id).map_err(|_| ApiError::unavailable(5))?
        } else {
            context.peer(&backup.node, PeerRequest::DeleteBackup { id: backup.id }).await?
        };
        if !deleted {
            return Err(no_such_backup());
        }
        context.record(&caller, &backup_id.0, Operation::BackupDeleted);
        // Afterwards, and without failing: on a full disk, the security log needs the space that this frees.
        if let Err(why) = context.security_log.record(&by, Export::Deleted, Some(&backup_id.0)).await {
            tracing::warn!(why, "the deletion of a backup is not in the security log");
        }
        Ok(NoContent)
    }

    /// Verify a backup
    ///
    /// Decrypts it and reads it to its end, in the background, as a restore would. Read the backup again until its state is no longer
    /// `verifying`.
    #[oai(path = "/cluster/backups/:backup_id/verify", method = "post", operation_id = "verifyBackup")]
    async fn verify(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The backup's id
        backup_id: Path<String>,
    ) -> Result<Accepted<BackupResponse>, ApiError> {
        let (context, by) = self.0.authorize(&caller, MANAGE)?;
        let attempt = context.replies.begin(caller.call(), &by).await?;
        if let Some(first) = attempt.first_reply() {
            return Ok(first);
        }
        let backup = context.complete_backup(&backup_id.0).await?;
        if backup.node != context.local.name() {
            let request = PeerRequest::VerifyBackup { id: backup.id.clone() };
            if !context.peer::<bool>(&backup.node, request).await? {
                return Err(no_such_backup());
            }
            return Ok(attempt.keep(accepted(context.backup(&backup.id).await?)));
        }
        Ok(attempt.keep(accepted(context.backups.verify(&backup.id).ok_or_else(no_such_backup)?)))
    }

    /// Download a backup
    ///
    /// `auberge restore` restores the file, with the cluster key.
    #[oai(path = "/cluster/backups/:backup_id/archive", method = "get", operation_id = "downloadBackup")]
    async fn download(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The backup's id
        backup_id: Path<String>,
    ) -> Result<Archive, ApiError> {
        let (context, by) = self.0.authorize(&caller, MANAGE.sensitive())?;
        let backup = context.complete_backup(&backup_id.0).await?;
        context.record_export(&by, Export::Downloaded, Some(&backup.id)).await?;
        tracing::warn!(by = by.subject, id = backup.id, "audit: backup downloaded");
        context.record(&caller, &backup.id, Operation::BackupDownloaded);
        Ok(Archive::new(context.clone(), backup.id, backup.bytes))
    }
}

/// Writes a backup on this node.
async fn write(context: Context, by: Principal, id: String) {
    let files = Arc::clone(&context.backups);
    let (snapshot, omitted) = match context.snapshot_for_export(&by, Export::Created, Some(&id)).await {
        Ok(taken) => taken,
        Err(refused) => {
            return files.fail(&id, refused.problem().detail_text().unwrap_or_default().to_owned());
        }
    };
    let writing = {
        let files = Arc::clone(&files);
        let id = id.clone();
        tokio::task::spawn_blocking(move || files.write(&id, &snapshot, &omitted))
    };
    if writing.await.is_err() {
        files.fail(&id, "writing it panicked".to_owned());
    }
}

fn accepted(value: BackupResponse) -> Accepted<BackupResponse> {
    Accepted { location: format!("/v1/cluster/backups/{}", value.id), value }
}

fn no_such_backup() -> ApiError {
    ApiError::not_found("There is no backup with this id.")
}

fn from_json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, ApiError> {
    serde_json::from_slice(bytes).map_err(|_| ApiError::unavailable(5))
}

impl Context {
    /// Sends a request to another node.
    async fn peer<T: DeserializeOwned>(&self, node: &str, request: PeerRequest) -> Result<T, ApiError> {
        let response = self.node.request(node, codec::encode(&request), REQUEST_MAX).await;
        let response = response.map_err(|error| {
            problems::unavailable(format!("{node} has this backup but is unavailable: {error}."), 5)
        })?;
        codec::decode(&response).map_err(|_| ApiError::unavailable(5))
    }

    /// A backup of any node.
    async fn backup(&self, id: &str) -> Result<BackupResponse, ApiError> {
        let (_, node) = files::parse_id(id).ok_or_else(no_such_backup)?;
        if node == self.local.name() {
            return self.backups.get(id).ok_or_else(no_such_backup);
        }
        if !self.local_view().nodes.contains_key(node) {
            return Err(no_such_backup());
        }
        let all: Vec<BackupResponse> = from_json(&self.peer::<Vec<u8>>(node, PeerRequest::Backups).await?)?;
        all.into_iter().find(|backup| backup.id == id).ok_or_else(no_such_backup)
    }

    async fn complete_backup(&self, id: &str) -> Result<BackupResponse, ApiError> {
        let backup = self.backup(id).await?;
        if matches!(backup.state, BackupState::Creating | BackupState::Failed) {
            return Err(ApiError::conflict("The backup is not complete."));
        }
        Ok(backup)
    }

    /// A part of an archive from its node.
    pub(crate) async fn read_backup(&self, id: &str, at: u64) -> io::Result<Vec<u8>> {
        let (_, node) = files::parse_id(id).ok_or(io::ErrorKind::NotFound)?;
        if node == self.local.name() {
            let files = Arc::clone(&self.backups);
            let id = id.to_owned();
            return tokio::task::spawn_blocking(move || files.read(&id, at)).await?;
        }
        let request = codec::encode(&PeerRequest::ReadBackup { id: id.to_owned(), at });
        self.node.request(node, request, REQUEST_MAX).await.map_err(io::Error::other)
    }

    /// Refuses a backup for which this node has too little disk. As much as the archive needs must stay free for the stores.
    async fn check_disk(&self, caller: &SignedIn) -> Result<(), ApiError> {
        let groups = self.cluster(&caller.call()).await.groups;
        let needed = 2 * groups.iter().map(|group| group.bytes).sum::<u64>();
        let free = crate::local_view::free_bytes(&self.data_dir).unwrap_or(u64::MAX);
        if free >= needed {
            return Ok(());
        }
        let detail = format!(
            "{} has {free} free bytes, and {needed} are needed: delete old backups, or write this one to another disk with \
             `auberge backup create FILE`.",
            self.local.name()
        );
        let problem = Problem::new(&problems::DISK).detail(detail);
        Err(problem.with("free_bytes", &free).with("needed_bytes", &needed).into())
    }
}
