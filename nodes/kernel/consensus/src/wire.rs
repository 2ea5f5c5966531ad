//! Handles the messages of peers.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use openraft::Raft;
use openraft::async_runtime::WatchReceiver;
use openraft::raft::{AppendError, TransferLeaderRequest, VoteRequest, VoteResponse};
use store::Fault;
use tokio::sync::Mutex;

use crate::blocking;
use crate::error::StateError;
use crate::format::{self, Append, Refused, Request, Response, SnapshotEnd};
use crate::heartbeat::settled;
use crate::last_contact::LastContact;
use crate::shared::Shared;
use crate::snapshot::{IncomingSnapshot, Snapshot, SnapshotData};
use crate::state_machine::Applier;
use crate::types::{Bytes, Types};
use crate::vote_pause::VotePause;

/// How long an append waits for the one that it has overtaken. If that was lost, this one is refused as a conflict.
const OVERTAKEN_MAX: Duration = Duration::from_millis(50);

/// Handles requests from peers.
pub(crate) struct RpcHandler {
    pub raft: Raft<Types, Applier>,
    pub shared: Arc<Shared>,
    pub incoming: Mutex<Option<IncomingSnapshot>>,
    /// Last contact with the leader.
    pub last_contact: Arc<LastContact>,
    pub vote_pause: VotePause,
    pub lease: Duration,
    /// Whether a message of a newer format was reported.
    pub reported: AtomicBool,
}

impl RpcHandler {
    /// Handles one message. Every error becomes a response.
    pub(crate) async fn handle(&self, bytes: &[u8]) -> Vec<u8> {
        let response = match format::decode("a Raft message", bytes) {
            Ok(request) => self.dispatch(request).await,
            Err(StateError::Store(fault)) => Err(malformed(fault)),
            Err(StateError::Unsupported(what)) => {
                // The replica continues: if a majority runs this version, it elects a leader that it understands.
                if !self.reported.swap(true, Ordering::Relaxed) {
                    let group = &self.shared.group;
                    tracing::error!(%group, "a peer runs a newer version, and sends {what}: upgrade this program");
                }
                Err(Refused::Unsupported(what))
            }
        };
        format::encode::<Result<Response, Refused>>(&response)
    }

    async fn dispatch(&self, request: Request) -> Result<Response, Refused> {
        self.shared.hibernation.wake();
        match request {
            Request::Hibernate(of_leader) => {
                let has_the_same = settled(&self.raft) == Some(of_leader);
                Ok(Response::Hibernate(has_the_same && self.shared.hibernation.begin_as_follower()))
            }
            Request::Append(append) => self.append(append).await,
            Request::Pipelined(append) => {
                let previous = append.previous.map_or(0, |id| id.index);
                let mut appended = self.shared.appended.subscribe();
                let _ =
                    tokio::time::timeout(OVERTAKEN_MAX, appended.wait_for(|last| *last >= previous)).await;
                self.append(append).await
            }
            Request::Vote(request) => {
                let request: VoteRequest<Types> = request.try_into().map_err(malformed)?;
                // The leader itself has ended its lease for a transfer.
                let own = self.raft.server_metrics().borrow_watched().vote;
                let response = if self.may_vote() || request.leadership_transfer_from == Some(own) {
                    self.raft.vote(request).await.map_err(stopped)?
                } else {
                    self.no_vote()
                };
                Ok(Response::Vote(response.into()))
            }
            Request::PreVote(request) => {
                let response = if self.may_vote() {
                    let request = request.try_into().map_err(malformed)?;
                    self.raft.pre_vote(request).await.map_err(stopped)?
                } else {
                    self.no_vote()
                };
                Ok(Response::Vote(response.into()))
            }
            Request::Transfer(transfer) => {
                let transfer: TransferLeaderRequest<Types> = transfer.try_into().map_err(malformed)?;
                let response = self.raft.handle_transfer_leader(transfer).await.map_err(stopped)?;
                Ok(Response::Transfer(response.into()))
            }
            Request::Snapshot { transfer, number, bytes, last } => {
                let received = self.receive_part(transfer, number, bytes, last.is_some()).await;
                match (received.map_err(Refused::Snapshot)?, last) {
                    (Some(snapshot), Some(last)) => self.install(snapshot, *last).await,
                    (None, _) | (_, None) => Ok(Response::Part),
                }
            }
        }
    }

    async fn append(&self, append: Append) -> Result<Response, Refused> {
        let response =
            self.raft.append_entries(append.try_into().map_err(malformed)?).await.map_err(stopped)?;
        if !matches!(response, Err(AppendError::HigherVote(_))) {
            self.last_contact.record();
        }
        Ok(Response::Append(response.into()))
    }

    /// openraft refuses votes during the leases that it has granted since the start. This covers the others.
    fn may_vote(&self) -> bool {
        self.vote_pause.is_over() && !self.shared.hibernation.had_contact_within(self.lease)
    }

    /// The response to a candidate while no vote is granted.
    fn no_vote(&self) -> VoteResponse<Types> {
        let vote = self.raft.server_metrics().borrow_watched().vote;
        let last = self.raft.data_metrics().borrow_watched().last_log;
        VoteResponse::new(vote, last, false)
    }

    async fn install(&self, snapshot: SnapshotData, end: SnapshotEnd) -> Result<Response, Refused> {
        let (vote, meta) = end.into_parts().map_err(malformed)?;
        let installed = self.raft.install_full_snapshot(vote, Snapshot { meta, snapshot }).await;
        Ok(Response::Snapshot(installed.map_err(stopped)?.vote.into()))
    }

    /// Stores a part of a snapshot. Returns the snapshot after the last part.
    async fn receive_part(
        &self,
        transfer: u64,
        number: u64,
        part: Bytes,
        last: bool,
    ) -> Result<Option<SnapshotData>, String> {
        let mut current = self.incoming.lock().await;
        if number == 0 {
            // An earlier transfer was abandoned.
            blocking::in_place(|| *current = None);
            let staged =
                blocking::in_place(|| self.shared.state.stage()).map_err(|fault| fault.to_string())?;
            *current = Some(IncomingSnapshot { transfer, next: 0, staged });
        }
        let expected = current.take_if(|incoming| incoming.transfer == transfer && incoming.next == number);
        let mut incoming = expected.ok_or("a part is out of order")?;
        let added = blocking::spawn(move || incoming.add_part(&part).map(|()| incoming)).await;
        *current = Some(added.map_err(|panic| panic.to_string())?.map_err(|error| error.to_string())?);
        Ok(current.take_if(|_| last).map(|incoming| SnapshotData::Staged(incoming.staged)))
    }
}

fn malformed(fault: Fault) -> Refused {
    Refused::Malformed(fault.to_string())
}

fn stopped(error: impl ToString) -> Refused {
    Refused::Stopped(error.to_string())
}
