//! A state as of one point in time, for reading by key and by range, any number of times, while commits continue.
//!
//! Readers and commits do not exclude each other. A commit preserves the previous value of a row before the new one
//! becomes visible. A reader reads the current rows first and the preserved ones second: a row that is not preserved by
//! then had not changed when it was read.

use std::ops::Bound;
use std::sync::Arc;

use crate::batch::{Batch, Row};
use crate::fault::Fault;
use crate::layers::merge;
use crate::pin::{Pin, PreservedRow};
use crate::state::State;

/// Rows that are read from the state at a time.
const SCAN_ROWS: usize = 256;

/// A [`State`] as of one point in time. It cannot be changed. Reads fail once the state was replaced, or more rows have
/// changed than fit into the view's memory.
#[derive(derive_more::Debug)]
#[debug("PointInTime")]
pub struct PointInTime {
    state: Arc<dyn State>,
    pin: Pin,
}

impl PointInTime {
    /// The present rows of `state`. `bytes_max` limits the memory for rows that change later, in bytes.
    ///
    /// # Errors
    /// If the state does not support pins.
    pub fn new(state: Arc<dyn State>, bytes_max: usize) -> Result<Self, Fault> {
        let pin = state.pin(Bound::Unbounded);
        let pin = pin.ok_or_else(|| Fault::Io("this state does not support pins".to_owned()))?;
        Ok(Self { state, pin: pin.limit(bytes_max) })
    }

    /// The present rows of `state` with `changes` applied, which are not committed yet. The caller ensures that nothing
    /// is committed during this call.
    ///
    /// # Errors
    /// As [`PointInTime::new`].
    pub fn with_changes(
        state: Arc<dyn State>,
        changes: impl IntoIterator<Item = (Vec<u8>, Option<Vec<u8>>)>,
        bytes_max: usize,
    ) -> Result<Self, Fault> {
        let view = Self::new(state, bytes_max)?;
        view.pin.add(changes);
        Ok(view)
    }

    /// Whether the state was replaced or reopened since.
    pub fn is_replaced(&self) -> bool {
        self.pin.is_replaced()
    }

    /// How much of the memory for changed rows is in use, in percent.
    pub fn memory_used_percent(&self) -> usize {
        self.pin.memory_used_percent()
    }
}

impl State for PointInTime {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        let current = self.state.get(key)?;
        Ok(self.pin.previous(key)?.unwrap_or(current))
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        let mut found = Vec::new();
        let mut from = from.map(<[u8]>::to_vec);
        let mut to = to.map(<[u8]>::to_vec);
        while found.len() < limit {
            let range = (from.as_ref().map(Vec::as_slice), to.as_ref().map(Vec::as_slice));
            let rows_max = SCAN_ROWS.min(limit - found.len());
            let current = self.state.scan(range.0, range.1, rows_max, reverse)?;
            let changed = self.pin.changed(range, rows_max, reverse)?;
            let end = end_of_both(current.get(rows_max - 1).map(|(key, _)| key), &changed, rows_max, reverse);
            let within =
                |key: &Vec<u8>| end.as_ref().is_none_or(|end| if reverse { key >= end } else { key <= end });
            let current = current.into_iter().map(|(key, value)| Ok((key, Some(value))));
            for row in merge(changed.into_iter().map(Ok), current, reverse) {
                let (key, value) = row?;
                found.extend(value.filter(|_| within(&key)).map(|value| (key, value)));
            }
            match end {
                None => break,
                Some(end) if reverse => to = Bound::Excluded(end),
                Some(end) => from = Bound::Excluded(end),
            }
        }
        found.truncate(limit);
        Ok(found)
    }

    fn commit(&self, _: Batch) -> Result<(), Fault> {
        Err(read_only())
    }

    fn flush(&self) -> Result<(), Fault> {
        Err(read_only())
    }

    /// Verifies the state as it is now.
    fn verify(&self, limit: usize) -> Result<bool, Fault> {
        self.state.verify(limit)
    }

    fn size(&self) -> u64 {
        self.state.size()
    }
}

fn read_only() -> Fault {
    Fault::Io("a view of a point in time cannot be changed".to_owned())
}

/// The key up to which both lists are complete. `None` if they are complete to the end of the range.
fn end_of_both(
    current_end: Option<&Vec<u8>>,
    changed: &[PreservedRow],
    rows_max: usize,
    reverse: bool,
) -> Option<Vec<u8>> {
    let changed = changed.last().filter(|_| changed.len() == rows_max).map(|(key, _)| key);
    let ends = current_end.into_iter().chain(changed);
    if reverse { ends.max().cloned() } else { ends.min().cloned() }
}
