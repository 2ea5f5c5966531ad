//! Types that parameterise openraft. They are neither stored nor sent: see [`crate::format`].

use std::any::Any;
use std::fmt;
use std::sync::Arc;

use openraft::OptionalSend;
use openraft::impls::leader_id_std::LeaderId;
use openraft::raft::responder::Responder;
use openraft::type_config::alias::{EntryOf, LogIdOf, SnapshotMetaOf, StoredMembershipOf, VoteOf};
use openraft::vote::RaftLeaderId;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// At most one leader per term, so that term and index identify an entry. `declare_raft_types!` does not support a
/// custom responder.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Types;

impl openraft::RaftTypeConfig for Types {
    type D = Payloads;
    type R = Response;
    type NodeId = u64;
    type Node = RaftNode;
    type Term = u64;
    type LeaderId = LeaderId<u64, u64>;
    type Vote = openraft::impls::Vote<Self::LeaderId>;
    type Membership = Members;
    type MembershipEdit = openraft::ChangeMembers<u64, RaftNode>;
    type Payload = openraft::EntryPayload<Self::D, Self::Membership>;
    type Entry = openraft::Entry<<Self::LeaderId as RaftLeaderId>::Committed, Self::Payload>;
    type Responder<T>
        = Completion<T>
    where
        T: OptionalSend + 'static;
    type Batch<T>
        = openraft::impls::InlineBatch<T>
    where
        T: OptionalSend + 'static;
    type AsyncRuntime = openraft::impls::TokioRuntime;
    type ErrorSource = openraft::impls::BoxedErrorSource;
}

pub(crate) type LogId = LogIdOf<Types>;
pub(crate) type LogEntry = EntryOf<Types>;
pub(crate) type Vote = VoteOf<Types>;
pub(crate) type Membership = StoredMembershipOf<Types>;
pub(crate) type Members = openraft::Membership<u64, RaftNode>;
pub(crate) type SnapshotMeta = SnapshotMetaOf<Types>;

/// Location of a replica. The mesh resolves the name of the node to its address.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RaftNode {
    /// Name of the node that the replica runs on.
    pub node: String,
}

/// A payload. Cheap to clone, and serialised as bytes rather than as a list of numbers.
#[derive(Clone, PartialEq, Eq, derive_more::Debug)]
#[debug("{} bytes", self.0.len())]
pub(crate) struct Bytes(pub Arc<[u8]>);

/// The payloads of one entry, in the order in which they are applied.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("{} payloads", self.0.len())]
pub(crate) struct Payloads(pub Arc<[Bytes]>);

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0)
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_byte_buf(Visitor)
    }
}

struct Visitor;

impl serde::de::Visitor<'_> for Visitor {
    type Value = Bytes;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("bytes")
    }

    fn visit_bytes<E: serde::de::Error>(self, bytes: &[u8]) -> Result<Bytes, E> {
        Ok(Bytes(bytes.into()))
    }

    fn visit_byte_buf<E: serde::de::Error>(self, bytes: Vec<u8>) -> Result<Bytes, E> {
        Ok(Bytes(bytes.into()))
    }
}

/// Result of applying an entry, for the caller that waits for it.
pub type ApplyResult = Box<dyn Any + Send + Sync>;

/// Result of an entry. It never leaves the process.
#[derive(Debug, Default)]
pub(crate) struct Response {
    /// One for each payload.
    pub results: Vec<Option<ApplyResult>>,
}

/// Calls a function with the result of a proposal.
pub(crate) struct Completion<T>(pub Box<dyn FnOnce(T) + Send>);

impl<T: Send + 'static> Responder<Types, T> for Completion<T> {
    fn on_complete(self, result: T) {
        (self.0)(result);
    }
}
