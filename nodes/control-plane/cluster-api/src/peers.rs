//! Requests between the cluster APIs of the nodes. The API that sends one has checked the operator's token.

use std::sync::{Arc, Weak};

use protocol::codec;
use replica::{Node, OutboxList, Respond};
use serde::{Deserialize, Serialize};

use crate::backups::BackupFiles;
use crate::context::Context;
use crate::history::History;
use crate::upgrade::{Records, UpgradeRecord};
use crate::vacuum::{RemoveErasedFiles, vacuum_now};

/// A request to another node. Variants are only appended.
#[derive(Debug, Serialize, Deserialize)]
pub enum PeerRequest {
    /// The samples that the node has `of` a node after an instant, as a [`crate::history::Series`].
    Samples { of: String, after: Option<i64> },
    /// The backups on the node's disk, as JSON.
    Backups,
    /// Part of an archive from an offset on. The response is these bytes only.
    ReadBackup { id: String, at: u64 },
    /// Begin to verify a backup. Returns whether there is one.
    VerifyBackup { id: String },
    /// Delete a backup. Returns whether there was one.
    DeleteBackup { id: String },
    /// Rows of the outboxes that the node processes, as [`replica::OutboxRow`]s.
    OutboxRows(OutboxList),
    /// Begin the requested vacuums. Returns [`replica::NodeVacuums`].
    Vacuum,
    /// Replace or remove the record of the latest upgrade.
    RecordUpgrade(Option<UpgradeRecord>),
    /// A person has confirmed that this is the present time.
    ConfirmTime(protocol::Timestamp),
}

/// Responds to the requests of other nodes from now on.
pub fn respond(context: &Context) {
    let responder = Arc::new(Responder {
        node: Arc::downgrade(&context.node),
        history: context.history.clone(),
        backups: Arc::clone(&context.backups),
        files: Arc::clone(&context.remove_erased_files),
        upgrades: Arc::clone(&context.upgrades),
    });
    let respond: Respond = Arc::new(move |bytes| {
        let responder = Arc::clone(&responder);
        Box::pin(async move {
            let request = codec::decode(&bytes).map_err(|unreadable| unreadable.to_string())?;
            let responding = move || response(request, &responder);
            tokio::task::spawn_blocking(responding).await.map_err(|panicked| panicked.to_string())?
        })
    });
    context.node.respond_with(respond);
}

/// The parts of a [`Context`] that the node may own without owning itself.
struct Responder {
    node: Weak<Node>,
    history: History,
    backups: Arc<BackupFiles>,
    files: RemoveErasedFiles,
    upgrades: Arc<Records>,
}

/// May block.
fn response(request: PeerRequest, responder: &Responder) -> Result<Vec<u8>, String> {
    let Responder { node, history, backups, files, upgrades } = responder;
    Ok(match request {
        PeerRequest::Samples { of, after } => codec::encode(&history.after(&of, after)),
        PeerRequest::Backups => {
            let json = serde_json::to_vec(&backups.list()).map_err(|error| error.to_string())?;
            codec::encode(&json)
        }
        PeerRequest::ReadBackup { id, at } => backups.read(&id, at).map_err(|error| error.to_string())?,
        PeerRequest::VerifyBackup { id } => codec::encode(&backups.verify(&id).is_some()),
        PeerRequest::DeleteBackup { id } => {
            codec::encode(&backups.delete(&id).map_err(|error| error.to_string())?)
        }
        PeerRequest::Vacuum => {
            codec::encode(&vacuum_now(&*node.upgrade().ok_or("this node is shut down")?, files))
        }
        PeerRequest::RecordUpgrade(record) => {
            upgrades.store(record).map_err(|error| error.to_string())?;
            Vec::new()
        }
        PeerRequest::ConfirmTime(time) => {
            protocol::clock::witness(time);
            Vec::new()
        }
        PeerRequest::OutboxRows(list) => {
            let node = node.upgrade().ok_or("this node is shut down")?;
            codec::encode(&node.outbox_rows(&list).map_err(|away| away.to_string())?)
        }
    })
}
