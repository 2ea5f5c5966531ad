//! Snapshots. A snapshot is the flushed state itself. Its rows are transferred only when a peer needs them: they are
//! read from a pin while the state machine continues, sent in parts, and staged by the peer as they arrive.

use std::fmt;
use std::io;
use std::sync::Arc;

use openraft::RaftSnapshotBuilder;
use openraft::type_config::alias::SnapshotOf;
use store::{Fault, Pin, Staged, State};
use tokio::task::JoinHandle;

use crate::error::{StateError, StopReason};
use crate::shared::Shared;
use crate::types::{Bytes, SnapshotMeta, Types};
use crate::{blocking, format};

pub(crate) type Snapshot = SnapshotOf<Types, SnapshotData>;

/// A part ends with the rows that exceed this size.
const PART_BYTES: usize = 200 << 10;
/// Rows that are read from a pin at a time. Few, because each may be a photo.
const PINNED_ROWS: usize = 16;

/// Flushes the state, so that the log may be purged up to it.
pub(crate) struct Builder {
    shared: Arc<Shared>,
    meta: SnapshotMeta,
}

impl Builder {
    pub(crate) fn new(shared: Arc<Shared>, meta: SnapshotMeta) -> Self {
        Self { shared, meta }
    }
}

impl RaftSnapshotBuilder<Types> for Builder {
    type SnapshotData = SnapshotData;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        if let Err(fault) = self.shared.flush().await {
            self.shared.stop(StopReason::from(&fault));
            return Err(io::Error::other(fault));
        }
        Ok(Snapshot { meta: self.meta.clone(), snapshot: SnapshotData::Local })
    }
}

/// Content of a snapshot.
pub(crate) enum SnapshotData {
    /// The state itself. No rows are transferred.
    Local,
    /// A pin of the state, which can be read while the state machine continues.
    Pinned { state: Arc<dyn State>, pin: Pin },
    /// Rows received from a peer, staged beside the state.
    Staged(Box<dyn Staged>),
}

impl fmt::Debug for SnapshotData {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Local => "local",
            Self::Pinned { .. } => "pinned",
            Self::Staged(_) => "staged",
        })
    }
}

/// A part of a snapshot is a list of these.
type SentRow = (Bytes, Bytes);

/// Reads the rows of a snapshot in parts.
pub(crate) struct OutgoingRows {
    state: Arc<dyn State>,
    pin: Arc<Pin>,
}

impl OutgoingRows {
    pub(crate) fn of(snapshot: SnapshotData) -> io::Result<Self> {
        match snapshot {
            SnapshotData::Pinned { state, pin } => Ok(Self { state, pin: Arc::new(pin) }),
            SnapshotData::Local | SnapshotData::Staged(_) => Err(io::Error::other("the snapshot has no pin")),
        }
    }

    /// Begins to read the next part, and returns it with whether it is the last.
    pub(crate) fn next_part(&self) -> JoinHandle<Result<(Bytes, bool), Fault>> {
        let state = Arc::clone(&self.state);
        let pin = Arc::clone(&self.pin);
        blocking::spawn(move || {
            let mut part = Vec::<SentRow>::new();
            let mut bytes = 0;
            while bytes < PART_BYTES
                && let Some(rows) = state.pinned(&pin, PINNED_ROWS)?
            {
                bytes += rows.iter().map(|(key, value)| key.len() + value.len()).sum::<usize>();
                part.extend(rows.into_iter().map(|(key, value)| (Bytes(key.into()), Bytes(value.into()))));
            }
            Ok((Bytes(format::encode(&part).into()), bytes < PART_BYTES))
        })
    }
}

/// A snapshot that is being received.
pub(crate) struct IncomingSnapshot {
    pub transfer: u64,
    /// Number of the next part.
    pub next: u64,
    pub staged: Box<dyn Staged>,
}

impl IncomingSnapshot {
    /// Adds the next part. Blocks.
    pub(crate) fn add_part(&mut self, part: &Bytes) -> Result<(), StateError> {
        self.next += 1;
        let rows: Vec<SentRow> = format::decode("a part of a snapshot", &part.0)?;
        Ok(self
            .staged
            .add(rows.into_iter().map(|(key, value)| (key.0.to_vec(), value.0.to_vec())).collect())?)
    }
}
