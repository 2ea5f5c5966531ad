//! Reads committed entries, which backups ship between two archives.

use std::io;
use std::sync::Arc;

use openraft::EntryPayload;
use serde::{Deserialize, Serialize};

use crate::replica::Replica;
use crate::types::LogId;

/// The most entries that are read at once.
const ENTRIES_MAX: u64 = 256;

/// An entry of a group's log. Two logs that have it have the same entries before it (Raft's log matching property).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogPosition {
    pub index: u64,
    pub term: u64,
}

/// Consecutive entries.
#[derive(Debug)]
pub struct Committed {
    /// The index and the payload of those that were proposed.
    pub payloads: Vec<(u64, Arc<[u8]>)>,
    pub last: LogPosition,
}

fn position(id: LogId) -> LogPosition {
    LogPosition { index: id.index, term: id.leader_id.term }
}

impl Replica {
    /// The next entries after a position, up to an index that is committed. They end with the one that exceeds `bytes_max`. `None` if
    /// they are purged, or this log does not continue that position. Blocks.
    ///
    /// # Errors
    /// If the log cannot be read.
    pub fn committed_after(
        &self,
        after: LogPosition,
        upto: u64,
        bytes_max: usize,
    ) -> io::Result<Option<Committed>> {
        let log = &self.inner.log;
        let upto = upto.min(after.index + ENTRIES_MAX);
        let mut entries = log.entries(after.index, upto + 1)?.into_iter().peekable();
        let first = entries.next_if(|entry| entry.log_id.index == after.index).map(|entry| entry.log_id);
        if first.or(log.purged()?).map(position) != Some(after) {
            return Ok(None);
        }
        let mut read = Committed { payloads: Vec::new(), last: after };
        let mut bytes = 0;
        while read.last.index < upto && bytes <= bytes_max {
            let Some(entry) = entries.next_if(|entry| entry.log_id.index == read.last.index + 1) else {
                return Ok(None);
            };
            read.last = position(entry.log_id);
            if let EntryPayload::Normal(payloads) = entry.payload {
                bytes += payloads.0.iter().map(|payload| payload.0.len()).sum::<usize>();
                read.payloads
                    .extend(payloads.0.iter().map(|payload| (read.last.index, Arc::clone(&payload.0))));
            }
        }
        Ok(Some(read))
    }
}
