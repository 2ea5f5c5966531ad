//! A log on a disk whose syncs can hang.

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use store::{Fault, LogStorage, SegmentLogStorage};

pub struct HangingDisk {
    rows: SegmentLogStorage,
    hangs: AtomicBool,
}

impl HangingDisk {
    pub fn open(dir: &Path) -> Self {
        Self {
            rows: SegmentLogStorage::open(std::sync::Arc::new(store::LocalVolume), dir).unwrap(),
            hangs: AtomicBool::new(false),
        }
    }

    /// Makes syncs hang, or return again.
    pub fn hang(&self, hangs: bool) {
        self.hangs.store(hangs, Ordering::SeqCst);
    }
}

impl LogStorage for HangingDisk {
    fn sync(&self) -> Result<(), Fault> {
        while self.hangs.load(Ordering::SeqCst) {
            std::thread::sleep(Duration::from_millis(5));
        }
        self.rows.sync()
    }

    fn put(&self, row: u64, bytes: Vec<u8>) -> Result<(), Fault> {
        self.rows.put(row, bytes)
    }

    fn read(&self, row: u64, offset: u32, length: u32) -> Result<Option<Vec<u8>>, Fault> {
        self.rows.read(row, offset, length)
    }

    fn row(&self, row: u64) -> Result<Option<Vec<u8>>, Fault> {
        self.rows.row(row)
    }

    fn last(&self) -> Result<Option<u64>, Fault> {
        self.rows.last()
    }

    fn remove(&self, rows: &[u64]) -> Result<(), Fault> {
        self.rows.remove(rows)
    }

    fn remove_before(&self, tail: u64) -> Result<(), Fault> {
        self.rows.remove_before(tail)
    }

    fn reopen(&self) -> Result<(), Fault> {
        self.rows.reopen()
    }

    fn set_aside(&self) -> Result<(), Fault> {
        self.rows.set_aside()
    }
}
