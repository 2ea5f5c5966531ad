//! Messages to peers, on top of a [`Network`] that transports bytes.

use std::future::Future;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::{BoxStream, Stream, StreamExt};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse,
    VoteRequest, VoteResponse,
};
use openraft::{OptionalSend, RaftNetworkFactory, RaftNetworkV2};

use crate::format::{self, Refused, Request, Response, Settled, SnapshotEnd};
use crate::outgoing::OutgoingSnapshot;
use crate::pipeline;
use crate::shared::Shared;
use crate::snapshot::{OutgoingRows, Snapshot, SnapshotData};
use crate::types::{RaftNode, Types, Vote};

/// Transports messages between the replicas of a group.
pub trait Network: Send + Sync + 'static {
    /// Calls [`crate::Replica::handle`] of replica `target` of `group` with `bytes`, on the node that `node` names, and
    /// returns its response. Fails after `timeout`.
    fn call<'a>(
        &'a self,
        lane: Lane,
        target: u64,
        node: &'a RaftNode,
        group: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, NetworkError>>;
}

/// How a message may be sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Lane {
    /// By itself, at once.
    Urgent,
    /// With those of other groups to the same node. Their responses wait for the same write of its log.
    Appends,
    /// The same for periodic heartbeats. All groups send theirs at the same time, and they may wait for a millisecond.
    Heartbeats,
    /// Without delaying other messages.
    Bulk,
}

/// Why a call to a peer failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NetworkError {
    /// The peer cannot be reached at present. Openraft backs off before it retries.
    #[error("unreachable: {0}")]
    Unreachable(String),
    /// The message or the response was lost. It may be retried at once.
    #[error("failed: {0}")]
    Failed(String),
    /// The call timed out.
    #[error("the call timed out")]
    Timeout,
}

/// A network without peers, for groups of one voter.
#[derive(Debug, Clone, Copy, Default)]
pub struct NoNetwork;

impl Network for NoNetwork {
    fn call<'a>(
        &'a self,
        _lane: Lane,
        _target: u64,
        _node: &'a RaftNode,
        _group: &'a str,
        _bytes: Vec<u8>,
        _timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, NetworkError>> {
        Box::pin(async { Err(NetworkError::Unreachable("this node has no peers".to_owned())) })
    }
}

/// Creates clients for peers.
#[derive(Clone)]
pub(crate) struct PeerFactory {
    pub group: Arc<str>,
    pub network: Arc<dyn Network>,
    pub shared: Arc<Shared>,
    pub snapshot_timeout: Duration,
}

/// Client for one peer.
pub(crate) struct Peer {
    target: u64,
    node: RaftNode,
    peers: PeerFactory,
    /// It sends heartbeats only.
    heartbeats: bool,
}

impl RaftNetworkFactory<Types> for PeerFactory {
    type Network = Peer;

    async fn new_client(&mut self, target: u64, node: &RaftNode) -> Peer {
        Peer { target, node: node.clone(), peers: self.clone(), heartbeats: false }
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &RaftNode) -> Peer {
        Peer { heartbeats: true, ..self.new_client(target, node).await }
    }
}

impl PeerFactory {
    /// Asks a follower to hibernate. Returns whether it does.
    pub(crate) async fn hibernate(
        &self,
        target: u64,
        node: RaftNode,
        settled: Settled,
        timeout: Duration,
    ) -> bool {
        let peer = Peer { target, node, peers: self.clone(), heartbeats: true };
        matches!(peer.call(&Request::Hibernate(settled), timeout).await, Ok(Response::Hibernate(true)))
    }
}

impl Peer {
    async fn append(
        &self,
        request: Request,
        timeout: Duration,
    ) -> Result<AppendResult<Types>, RPCError<Types>> {
        let Response::Append(response) = self.call(&request, timeout).await? else {
            return Err(unexpected_response());
        };
        response.try_into().map_err(failed)
    }

    async fn call(&self, request: &Request, timeout: Duration) -> Result<Response, RPCError<Types>> {
        let bytes = format::encode(request);
        let PeerFactory { network, group, shared, .. } = &self.peers;
        let lane = match request {
            Request::Append(_) | Request::Pipelined(_) if !self.heartbeats => Lane::Appends,
            // A read waits for the heartbeats that confirm it.
            Request::Append(_) if shared.confirms_reads.load(Ordering::Relaxed) => Lane::Urgent,
            Request::Append(_) | Request::Pipelined(_) | Request::Hibernate(_) => Lane::Heartbeats,
            Request::Vote(_) | Request::PreVote(_) | Request::Transfer(_) => Lane::Urgent,
            Request::Snapshot { .. } => Lane::Bulk,
        };
        let result = network.call(lane, self.target, &self.node, group, bytes, timeout).await;
        let bytes = result.map_err(|error| match error {
            NetworkError::Unreachable(_) => unreachable_peer(error),
            NetworkError::Failed(_) | NetworkError::Timeout => failed(error),
        })?;
        let response: Result<Response, Refused> = format::decode("a response", &bytes).map_err(failed)?;
        // A peer with a stopped replica does not recover at once, so openraft should back off.
        response.map_err(unreachable_peer)
    }
}

fn unreachable_peer(why: impl ToString) -> RPCError<Types> {
    RPCError::Unreachable(Unreachable::from_string(why))
}

fn failed(why: impl ToString) -> RPCError<Types> {
    RPCError::Network(openraft::errors::NetworkError::from_string(why))
}

/// The snapshot cannot be read on this node. openraft restarts the transfer with a new snapshot.
fn local_error(error: &(impl std::error::Error + 'static)) -> StreamingError<Types> {
    StreamingError::Network(openraft::errors::NetworkError::new(error))
}

fn unexpected_response() -> RPCError<Types> {
    failed("unexpected response type")
}

impl RaftNetworkV2<Types> for Peer {
    type SnapshotData = SnapshotData;

    async fn append_entries(
        &mut self,
        rpc: AppendEntriesRequest<Types>,
        option: RPCOption,
    ) -> Result<AppendResult<Types>, RPCError<Types>> {
        self.append(Request::Append(rpc.into()), option.hard_ttl()).await
    }

    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Result<AppendResult<Types>, RPCError<Types>>>, RPCError<Types>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + OptionalSend + Unpin + 'static,
    {
        let peer = &*self;
        let responses = pipeline::run(input, move |request, follows_another| {
            let kind = if follows_another { Request::Pipelined } else { Request::Append };
            peer.append(kind(request.into()), option.hard_ttl())
        });
        Box::pin(std::future::ready(Ok(responses.boxed())))
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        match self.call(&Request::Vote(rpc.into()), option.hard_ttl()).await? {
            Response::Vote(response) => response.try_into().map_err(failed),
            Response::Append(_)
            | Response::Transfer(_)
            | Response::Part
            | Response::Snapshot(_)
            | Response::Hibernate(_) => Err(unexpected_response()),
        }
    }

    async fn pre_vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        match self.call(&Request::PreVote(rpc.into()), option.hard_ttl()).await? {
            Response::Vote(response) => response.try_into().map_err(failed),
            Response::Append(_)
            | Response::Transfer(_)
            | Response::Part
            | Response::Snapshot(_)
            | Response::Hibernate(_) => Err(unexpected_response()),
        }
    }

    async fn transfer_leader(
        &mut self,
        rpc: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> Result<TransferLeaderResponse<Types>, RPCError<Types>> {
        match self.call(&Request::Transfer(rpc.into()), option.hard_ttl()).await? {
            Response::Transfer(response) => response.try_into().map_err(failed),
            Response::Append(_)
            | Response::Vote(_)
            | Response::Part
            | Response::Snapshot(_)
            | Response::Hibernate(_) => Err(unexpected_response()),
        }
    }

    /// Sends the parts sequentially: each waits for the response to the previous one, so that a slow peer is not
    /// overloaded.
    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let mut cancel = pin!(cancel);
        let transfer: u64 = rand::random();
        let Snapshot { meta, snapshot } = snapshot;
        let index = meta.last_log_id.map_or(0, |last| last.index);
        let _transfer = OutgoingSnapshot::begin(&self.peers.shared.outgoing, self.target, index);
        let rows = OutgoingRows::of(snapshot).map_err(|error| local_error(&error))?;
        let end = SnapshotEnd::new(vote, meta);
        let mut reading = rows.next_part();
        let mut number = 0;
        loop {
            let part = reading.await.map_err(|panic| local_error(&panic))?;
            let (bytes, is_last) = part.map_err(|fault| local_error(&fault))?;
            reading = rows.next_part();
            let last = is_last.then(|| Box::new(end.clone()));
            let request = Request::Snapshot { transfer, number, bytes, last };
            let response = tokio::select! {
                closed = &mut cancel => return Err(StreamingError::Closed(closed)),
                response = self.call(&request, self.peers.snapshot_timeout) => response?,
            };
            match response {
                Response::Part if !is_last => number += 1,
                Response::Snapshot(vote) if is_last => {
                    return Ok(SnapshotResponse::new(vote.try_into().map_err(failed)?));
                }
                Response::Part
                | Response::Snapshot(_)
                | Response::Append(_)
                | Response::Vote(_)
                | Response::Transfer(_)
                | Response::Hibernate(_) => {
                    return Err(unexpected_response().into());
                }
            }
        }
    }
}
