//! The protocol between services: contracts, callers and their access rights, routing to shards, time, personal text, and encoding.
//!
//! Invariants:
//! - everything stored or sent begins with a format version ([`codec`]);
//! - the contract of a message defines who may send it ([`Access`]); the group that receives the message enforces it.
//!
//! Deliberately absent: sockets, actors, stores, and everything about hotels.

// The derive macro names this crate.
extern crate self as protocol;

pub mod clock;
pub mod codec;
pub mod disclosure;
mod personal;
mod principal;
mod problem;
mod request;
pub mod scope;
mod slot;
mod time;
mod urgency;

pub use personal::{Personal, Walk};
pub use principal::{Access, Principal, is_actor};
pub use problem::{ProblemType, problem_types};
pub use protocol_derive::{Personal, Request, handler};
pub use request::{
    FixedAccess, Handle, OnRecord, Removed, ReplyMessage, Request, RequestMessage, Variant, VariantOf,
};
pub use slot::{ReadConsistency, Route, SLOTS, Slot};
pub use time::{LostPeriod, Timestamp};
pub use urgency::Urgency;

use serde::{Serialize, de::DeserializeOwned};

/// A value that is sent between groups or written to a log.
pub trait Message: Serialize + DeserializeOwned + Send + Sync + Clone + std::fmt::Debug + 'static {}
impl<T: Serialize + DeserializeOwned + Send + Sync + Clone + std::fmt::Debug + 'static> Message for T {}

/// The commands and queries of a service. Implemented by a marker type, so that callers depend on the contract and not
/// on the service.
pub trait Contract: Send + Sync + 'static {
    /// The service's name, as in the names of its groups (`reservations/0`) and the subject of its tokens
    /// (`svc:reservations`).
    const SERVICE: &'static str;
    /// Changes the state. Replicated, and applied once for each idempotency key.
    type Command: Message;
    /// The result of a command that was applied. Stored for a day, so it must not contain secrets.
    type Reply: Message;
    /// The reason why the service refuses a command or query. Replicated and stored like a reply.
    type Refusal: Message + std::error::Error;
    /// Reads a consistent state.
    type Query: Message;
    /// The result of a query.
    type Answer: Message;

    /// The shard that applies a command.
    fn route_command(command: &Self::Command) -> Route;
    /// The shard or shards that answer a query.
    fn route_query(query: &Self::Query) -> Route;
    /// The replicas that may answer a query. Answers of a replica that is not the leader should contain their age.
    fn query_consistency(_query: &Self::Query) -> ReadConsistency {
        ReadConsistency::Leader
    }
    /// Who may send a command.
    fn command_access(command: &Self::Command) -> Access;
    /// Who may send a query.
    fn query_access(query: &Self::Query) -> Access;
    /// See [`Request::resource`].
    fn command_resource(_command: &Self::Command) -> Option<u128> {
        None
    }

    /// See [`Request::resource`].
    fn query_resource(_query: &Self::Query) -> Option<u128> {
        None
    }

    /// See [`Request::HAS_PREVIEW`].
    fn has_preview(_command: &Self::Command) -> bool {
        false
    }

    /// See [`Request::is_heavy`].
    fn is_heavy(_query: &Self::Query) -> bool {
        false
    }

    /// Encodes and decodes the messages.
    fn codecs() -> &'static codec::Codecs<Self> {
        &codec::Codecs::NEW
    }
    /// The name of a command, for metrics.
    fn command_name(_command: &Self::Command) -> &'static str {
        "command"
    }
    /// The name of a query, for metrics.
    fn query_name(_query: &Self::Query) -> &'static str {
        "query"
    }
}
