//! Reads a pinned state at low priority.

use std::ops::Bound;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use protocol::codec;
use store::{Batch, Fault, PointInTime, Row, State};

/// After working for so long, the reader pauses for the same time.
const WORK: Duration = Duration::from_millis(5);
/// Pauses end when changed rows take this part of the memory that they may take, in percent: the rest of the state has to
/// be read before the memory is full.
const HURRY_PERCENT: usize = 50;
/// Rows that are hashed at a time.
const CHUNK_ROWS: usize = 256;
/// The replicated rows begin here. Keys below are the bookkeeping of consensus on this replica.
const REPLICATED_FROM: &[u8] = &[1];

/// A state that is read in the background. Must be used on a thread that may block.
pub(super) struct BackgroundReader {
    state: PointInTime,
    /// Counts the rows that were read.
    rows: Arc<AtomicU64>,
    /// Makes reads fail: the replica is being closed.
    stop: Arc<AtomicBool>,
    /// When the reader began to work, after its last pause.
    working_since: Mutex<Instant>,
}

impl BackgroundReader {
    pub fn new(state: PointInTime, rows: Arc<AtomicU64>, stop: Arc<AtomicBool>) -> Self {
        Self { state, rows, stop, working_since: Mutex::new(Instant::now()) }
    }

    /// The number of replicated rows, and their checksum.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn checksum(&self) -> Result<(u64, u128), Fault> {
        let mut count = 0;
        let mut sum = 0_u128;
        let mut last: Option<Vec<u8>> = None;
        loop {
            let from = last.as_deref().map_or(Bound::Included(REPLICATED_FROM), Bound::Excluded);
            let rows = self.scan(from, Bound::Unbounded, CHUNK_ROWS, false)?;
            for (key, value) in &rows {
                sum = codec::hash128(&[&sum.to_be_bytes(), key, value]);
            }
            count += rows.len() as u64;
            let Some((key, _)) = rows.into_iter().next_back() else { return Ok((count, sum)) };
            last = Some(key);
        }
    }

    /// Checks that the store has not lost rows.
    ///
    /// # Errors
    /// If it has, or cannot be read.
    pub fn verify_store(&self) -> Result<(), Fault> {
        while self.state.verify(CHUNK_ROWS)? {
            self.count(CHUNK_ROWS);
            self.pause()?;
        }
        Ok(())
    }

    /// Counts rows that were read. A check whose count stays the same for long is given up.
    pub fn count(&self, rows: usize) {
        self.rows.fetch_add(rows as u64, Ordering::Relaxed);
    }

    /// Pauses if it is time to.
    ///
    /// # Errors
    /// If the replica is being closed.
    pub fn pause(&self) -> Result<(), Fault> {
        if self.stop.load(Ordering::Acquire) {
            return Err(Fault::Io("the replica was closed".to_owned()));
        }
        let mut since = self.working_since.lock().unwrap_or_else(PoisonError::into_inner);
        let worked = since.elapsed();
        if worked >= WORK {
            if self.state.memory_used_percent() < HURRY_PERCENT {
                std::thread::sleep(worked);
            }
            *since = Instant::now();
        }
        Ok(())
    }
}

impl State for BackgroundReader {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.pause()?;
        self.count(1);
        self.state.get(key)
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        self.pause()?;
        let rows = self.state.scan(from, to, limit, reverse)?;
        self.count(rows.len());
        Ok(rows)
    }

    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        self.state.commit(batch)
    }

    fn flush(&self) -> Result<(), Fault> {
        self.state.flush()
    }

    fn size(&self) -> u64 {
        self.state.size()
    }
}

#[cfg(test)]
mod tests {
    use store::Memory;

    use super::*;

    #[test]
    fn the_checksum_depends_on_replicated_rows_only() {
        let checksum = |rows: &[(&[u8], &[u8])]| {
            let state = Memory::new();
            let rows = rows.iter().map(|(key, value)| (key.to_vec(), Some(value.to_vec())));
            state.commit(Batch { rows: rows.collect() }).unwrap();
            let state = PointInTime::new(Arc::new(state), 1 << 20).unwrap();
            BackgroundReader::new(state, Arc::default(), Arc::default()).checksum().unwrap()
        };
        let (rows, sum) = checksum(&[(b"\0applied", b"7"), (b"\x01a", b"1"), (b"\x20b", b"2")]);
        assert_eq!(rows, 2);
        assert_eq!(
            checksum(&[(b"\0applied", b"8"), (b"\0more", b""), (b"\x01a", b"1"), (b"\x20b", b"2")]).1,
            sum
        );
        assert_ne!(checksum(&[(b"\x01a", b"1"), (b"\x20b", b"3")]).1, sum);
        assert_ne!(checksum(&[(b"\x01a", b"1"), (b"\x20", b"b2")]).1, sum);
        assert_ne!(checksum(&[(b"\x01a", b"1")]).1, sum);
    }
}
