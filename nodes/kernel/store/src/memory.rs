//! A state in memory, for tests and simulation. Can simulate a crash.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::RwLock;

use crate::batch::{Batch, Row, check_keys};
use crate::fault::Fault;
use crate::pin::{Pin, Pins};
use crate::state::{Staged, State, own_stage};

/// A [`State`] in memory. [`Memory::crash`] returns what a crash would leave: the rows as of the last flush.
#[derive(Debug, Default)]
pub struct Memory {
    maps: RwLock<Maps>,
    pins: Pins,
}

#[derive(Debug, Default)]
struct Maps {
    live: BTreeMap<Vec<u8>, Vec<u8>>,
    /// The rows that have changed since the last flush, as they were then.
    undo: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
}

impl Memory {
    /// An empty state.
    pub fn new() -> Self {
        Self::default()
    }

    /// The state after a power failure: the rows as of the last flush.
    #[must_use]
    pub fn crash(&self) -> Self {
        let maps = self.maps.read().expect("no writer panics");
        let mut live = maps.live.clone();
        for (key, before) in maps.undo.clone() {
            set(&mut live, key, before);
        }
        Self { maps: RwLock::new(Maps { live, undo: BTreeMap::new() }), pins: Pins::default() }
    }
}

impl State for Memory {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        Ok(self.maps.read().expect("no writer panics").live.get(key).cloned())
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        if is_empty(from, to) {
            return Ok(Vec::new());
        }
        let maps = self.maps.read().expect("no writer panics");
        let rows = maps.live.range::<[u8], _>((from, to));
        let own = |(key, value): (&Vec<u8>, &Vec<u8>)| (key.clone(), value.clone());
        Ok(if reverse {
            rows.rev().take(limit).map(own).collect()
        } else {
            rows.take(limit).map(own).collect()
        })
    }

    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        check_keys(&batch)?;
        let mut pins = self.pins.lock();
        pins.preserve(&batch, |key| self.get(key))?;
        let Maps { live, undo } = &mut *self.maps.write().expect("no writer panics");
        for (key, value) in batch.rows {
            let before = set(live, key.clone(), value);
            undo.entry(key).or_insert(before);
        }
        Ok(())
    }

    fn flush(&self) -> Result<(), Fault> {
        self.maps.write().expect("no writer panics").undo.clear();
        Ok(())
    }

    fn size(&self) -> u64 {
        let maps = self.maps.read().expect("no writer panics");
        maps.live.iter().map(|(key, value)| (key.len() + value.len()) as u64).sum()
    }

    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        Some(self.pins.pin(from))
    }

    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        pin.read(self, limit)
    }

    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        Ok(Box::<StagedRows>::default())
    }

    fn install(&self, staged: Box<dyn Staged>) -> Result<(), Fault> {
        let StagedRows(live) = *own_stage(staged)?;
        self.pins.lock().invalidate();
        *self.maps.write().expect("no writer panics") = Maps { live, undo: BTreeMap::new() };
        Ok(())
    }
}

/// Sets or removes a row, and returns what it was.
fn set(rows: &mut BTreeMap<Vec<u8>, Vec<u8>>, key: Vec<u8>, value: Option<Vec<u8>>) -> Option<Vec<u8>> {
    match value {
        Some(value) => rows.insert(key, value),
        None => rows.remove(&key),
    }
}

#[derive(Debug, Default)]
struct StagedRows(BTreeMap<Vec<u8>, Vec<u8>>);

impl Staged for StagedRows {
    fn add(&mut self, rows: Vec<Row>) -> Result<(), Fault> {
        self.0.extend(rows);
        Ok(())
    }
}

/// Whether a range is empty because of its bounds (`BTreeMap::range` panics on these).
pub(crate) fn is_empty(from: Bound<&[u8]>, to: Bound<&[u8]>) -> bool {
    match (from, to) {
        (Bound::Included(from), Bound::Included(to)) => from > to,
        (Bound::Included(from) | Bound::Excluded(from), Bound::Excluded(to))
        | (Bound::Excluded(from), Bound::Included(to)) => from >= to,
        _ => false,
    }
}
