//! States in memory whose commits can be undone together.

use std::ops::Bound;
use std::sync::{Arc, Mutex, MutexGuard};

use store::{Batch, Fault, Memory, Pin, Row, State};

/// For each commit: its state, and the batch that reverses it.
type Reversals = Vec<(Arc<Memory>, Batch)>;

/// The commits of several states, in their order.
#[derive(Clone, Default)]
pub struct UndoLog(Arc<Mutex<Reversals>>);

struct Logged {
    rows: Arc<Memory>,
    log: UndoLog,
}

/// An empty state, which records its commits if there is a log.
pub fn new_state(log: Option<&UndoLog>) -> Arc<dyn State> {
    let rows = Arc::new(Memory::new());
    match log {
        Some(log) => Arc::new(Logged { rows, log: log.clone() }),
        None => rows,
    }
}

impl UndoLog {
    /// The number of commits so far.
    pub fn position(&self) -> usize {
        self.reversals().len()
    }

    /// Undoes the commits after a position.
    pub fn roll_back(&self, position: usize) {
        for (rows, batch) in self.reversals().drain(position..).rev() {
            rows.commit(batch).expect("these keys were stored before");
        }
    }

    fn reversals(&self) -> MutexGuard<'_, Reversals> {
        self.0.lock().expect("no panic while locked")
    }
}

impl State for Logged {
    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        let mut reversal = Batch::default();
        for (key, _) in &batch.rows {
            reversal.rows.push((key.clone(), self.rows.get(key)?));
        }
        self.rows.commit(batch)?;
        self.log.reversals().push((Arc::clone(&self.rows), reversal));
        Ok(())
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.rows.get(key)
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        self.rows.scan(from, to, limit, reverse)
    }

    fn flush(&self) -> Result<(), Fault> {
        self.rows.flush()
    }

    fn size(&self) -> u64 {
        self.rows.size()
    }

    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        self.rows.pin(from)
    }

    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        self.rows.pinned(pin, limit)
    }
}
