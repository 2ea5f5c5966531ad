//! Raft consensus for one group: its replicas apply the same payloads in the same order. The only crate that uses
//! openraft.
//!
//! A [`Replica`] has the node's shared log, its own state, a [`StateMachine`] that applies committed payloads, and a
//! [`Network`] that sends messages to its peers. Groups of one voter and of several voters work the same way.
//!
//! Invariants:
//! - the payload of a successful proposal is on the disks of a majority and applied on the leader;
//! - applied entries and the applied log id are committed in one batch of the state ([`StateMachine::apply`]);
//! - the state is flushed lazily, and never ahead of the log; the log keeps all entries that are not in the state on
//!   disk;
//! - a replica reports itself as leader ([`Role::leader`]) only after it has applied an entry of its own term;
//! - a read barrier succeeds only after a majority has confirmed the leader, regardless of clocks;
//! - a restarted replica does not vote until any lease that it may have granted has expired;
//! - a state machine that fails or panics, or a disk that fails, stops only this replica, and the reason is
//!   available.
//!
//! Deliberately absent: the meaning of payloads; sockets and actors; placement of replicas; retries and deadlines of
//! callers.

pub mod blocking;
mod error;
mod format;
mod heartbeat;
mod hibernation;
mod last_contact;
mod log;
mod membership;
mod metadata;
mod network;
mod options;
mod outgoing;
mod pipeline;
mod purge;
mod read_index;
mod recovery;
mod replay;
mod replica;
mod role;
mod shared;
mod shipping;
mod snapshot;
mod start;
mod state_machine;
mod status;
// Not behind a feature: the tests would then compile every service a second time. The linker leaves it out of the program.
pub mod testing;
mod types;
mod vacuum;
mod vote_pause;
mod wire;
mod write_permit;

pub use error::{ChangeError, ProposeError, StateError, StopReason};
pub use membership::ExpectedMember;
pub use metadata::{REPLICATED_FROM, applied_index, replica_id};
pub use network::{Lane, Network, NetworkError, NoNetwork};
pub use options::{Options, Settings};
pub use recovery::{begin_log_after, recover_as_sole_voter};
pub use replay::replay_as_sole_voter;
pub use replica::{Proposal, Replica};
pub use role::Role;
pub use shipping::{Committed, LogPosition};
pub use start::StartError;
pub use state_machine::{Entry, StateMachine};
pub use status::Status;
pub use types::{ApplyResult, RaftNode};
pub use write_permit::WritePermits;
