//! A replica's state as of one log entry, readable while later entries are applied.

use std::io::Write;
use std::sync::Arc;

pub(crate) struct PinnedState {
    state: Arc<dyn store::State>,
    pin: store::Pin,
}

impl PinnedState {
    pub fn new(state: Arc<dyn store::State>, pin: store::Pin) -> Self {
        Self { state, pin }
    }

    /// Writes all rows to `to`, in the format that [`store::RowReader`] reads. Returns the number of rows.
    ///
    /// # Errors
    /// When the store or the writer fails.
    pub fn export(&self, to: &mut dyn Write) -> Result<u64, store::Fault> {
        store::export_pinned(&*self.state, &self.pin, to)
    }
}
