//! Rows of this crate in a replica's state: its owner, the applied log id and the membership.

use std::ops::Bound;

use serde::de::DeserializeOwned;
use store::{Fault, Row, State};

use crate::error::StateError;
use crate::format::{self, AppliedMembership, Identity};
use crate::types::{LogId, Membership};

/// Row that identifies the owner of a state: the name of the group and the Raft id of the replica. Written before
/// anything else.
pub(crate) const IDENTITY: &[u8] = b"\0replica";
/// Row that contains the log id of the last applied entry.
pub(crate) const APPLIED: &[u8] = b"\0applied";
/// Row that contains the membership as of the last applied entry.
pub(crate) const MEMBERSHIP: &[u8] = b"\0membership";
/// Keys that begin with byte 0 are local to a replica and not part of snapshots. Replicated rows begin after them.
pub const REPLICATED_FROM: Bound<&[u8]> = Bound::Included(&[1]);

/// Raft id of the replica that owns this state. `None` for a new state.
///
/// # Errors
/// If the state cannot be read.
pub fn replica_id(state: &dyn State) -> Result<Option<u64>, StateError> {
    Ok(read_row::<Identity>(state, IDENTITY)?.map(|identity| identity.replica))
}

/// Index of the last entry applied to a state. `None` for a new state. If nothing is applied meanwhile, it is
/// consistent with the rows of the state.
///
/// # Errors
/// If the state cannot be read.
pub fn applied_index(state: &dyn State) -> Result<Option<u64>, StateError> {
    Ok(read_row::<format::LogId>(state, APPLIED)?.map(|id| id.index))
}

/// The row that [`replica_id`] reads, for a state that is about to be replaced.
pub(crate) fn identity_row(state: &dyn State) -> Result<Option<Row>, Fault> {
    Ok(state.get(IDENTITY)?.map(|value| (IDENTITY.to_vec(), value)))
}

/// The last applied log id and the membership, as stored in the state.
pub(crate) fn applied_state(state: &dyn State) -> Result<(Option<LogId>, Membership), StateError> {
    let applied = read_row::<format::LogId>(state, APPLIED)?.map(LogId::from);
    let membership =
        read_row::<AppliedMembership>(state, MEMBERSHIP)?.map(Membership::try_from).transpose()?;
    Ok((applied, membership.unwrap_or_default()))
}

/// The row that [`replica_id`] reads.
pub(crate) fn new_identity_row(group: &str, replica: u64) -> Row {
    (IDENTITY.to_vec(), format::encode(&Identity { group: group.to_owned(), replica }))
}

pub(crate) fn applied_row(applied: LogId) -> Row {
    (APPLIED.to_vec(), format::encode(&format::LogId::from(applied)))
}

pub(crate) fn membership_row(membership: &Membership) -> Row {
    (MEMBERSHIP.to_vec(), format::encode(&AppliedMembership::from(membership.clone())))
}

/// Reads a row that belongs to this crate.
pub(crate) fn read_row<T: DeserializeOwned>(state: &dyn State, key: &[u8]) -> Result<Option<T>, StateError> {
    let Some(bytes) = state.get(key)? else { return Ok(None) };
    format::decode(&format!("the row {:?}", String::from_utf8_lossy(&key[1..])), &bytes).map(Some)
}
