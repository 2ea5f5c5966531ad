//! Brings the state of a stopped group up to the end of its log, without starting Raft.

use openraft::EntryPayload;
use store::{NodeLog, Row, State};

use crate::error::StateError;
use crate::format;
use crate::metadata::{applied_index, applied_row, membership_row};
use crate::types::Membership;

/// Calls `apply` for each entry of the log that the state lacks, with its index, its payloads, and rows to commit with their
/// changes. Only for the sole voter of a group: it commits every entry of its log at its next start. Blocks.
///
/// # Errors
/// If the log or the state cannot be read, the log has a gap, or `apply` fails.
pub fn replay_as_sole_voter<E: From<StateError>>(
    group: &str,
    log: &NodeLog,
    state: &dyn State,
    mut apply: impl FnMut(u64, Vec<&[u8]>, Vec<Row>) -> Result<(), E>,
) -> Result<(), E> {
    let mut next = applied_index(state)?.map_or(0, |applied| applied + 1);
    let Some(last) = log.last(group).filter(|last| *last >= next) else { return Ok(()) };
    for chunk in log.read(group, next, last + 1).map_err(StateError::from)? {
        let stored: Vec<format::Entry> = format::decode("a batch of log entries", &chunk.bytes)?;
        for entry in stored.into_iter().take(chunk.count as usize) {
            if entry.id.index != next {
                continue;
            }
            let entry = entry.into_log_entry().map_err(StateError::from)?;
            let mut payloads = Vec::new();
            let mut metadata = vec![applied_row(entry.log_id)];
            match &entry.payload {
                EntryPayload::Blank => {}
                EntryPayload::Normal(all) => payloads.extend(all.0.iter().map(|payload| &*payload.0)),
                EntryPayload::Membership(members) => {
                    metadata.push(membership_row(&Membership::new(Some(entry.log_id), members.clone())));
                }
            }
            apply(next, payloads, metadata)?;
            next += 1;
        }
    }
    if next <= last {
        return Err(StateError::from(store::Fault::Corrupt(format!("the log lacks entry {next}"))).into());
    }
    Ok(())
}
