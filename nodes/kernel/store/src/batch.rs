//! Rows, and batches of changes to them.

use crate::fault::Fault;

/// The longest key, in bytes: sled's inner pages have up to 320 keys.
pub const KEY_BYTES_MAX: usize = 384;

/// A key and its value.
pub type Row = (Vec<u8>, Vec<u8>);

/// Changes that are committed atomically. Of several changes to one key, the last one applies.
#[derive(Debug, Default, Clone)]
pub struct Batch {
    /// Key, and the new value, or `None` to remove the row.
    pub rows: Vec<(Vec<u8>, Option<Vec<u8>>)>,
}

impl Batch {
    /// Sets `key`.
    pub fn put(&mut self, key: Vec<u8>, value: Vec<u8>) {
        self.rows.push((key, Some(value)));
    }

    /// Removes `key`.
    pub fn remove(&mut self, key: Vec<u8>) {
        self.rows.push((key, None));
    }
}

/// Checks that the keys of a batch can be stored.
pub(crate) fn check_keys(batch: &Batch) -> Result<(), Fault> {
    match batch.rows.iter().map(|(key, _)| key.len()).max() {
        Some(longest) if longest > KEY_BYTES_MAX => {
            Err(Fault::Io(format!("a key has {longest} bytes; at most {KEY_BYTES_MAX} can be stored")))
        }
        _ => Ok(()),
    }
}
