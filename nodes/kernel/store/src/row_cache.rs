//! Recently read rows, and keys that were not found. Each turn reads the same few: settings, and the facts of a hotel. Without
//! this, each read searches the trees and all files.

use std::sync::OnceLock;

use quick_cache::Weighter;
use quick_cache::sync::Cache;

const CACHE_BYTES: u64 = 2 << 20;
/// Larger values are not kept.
const VALUE_BYTES_MAX: usize = 4 << 10;
/// Approximate memory overhead per row.
const ROW_OVERHEAD_BYTES: usize = 96;
const ROWS_EXPECTED: usize = 8 << 10;

type Value = Option<Vec<u8>>;

/// Allocated on first use.
#[derive(Debug, Default)]
pub(crate) struct RowCache(OnceLock<Cache<Vec<u8>, Value, Weight>>);

#[derive(Debug, Clone)]
struct Weight;

impl Weighter<Vec<u8>, Value> for Weight {
    fn weight(&self, key: &Vec<u8>, value: &Value) -> u64 {
        (key.len() + value.as_ref().map_or(0, Vec::len) + ROW_OVERHEAD_BYTES) as u64
    }
}

impl RowCache {
    /// The value of `key`, from `read` unless it is known. The row must not be written meanwhile.
    pub(crate) fn get_or<E>(&self, key: &[u8], read: impl FnOnce() -> Result<Value, E>) -> Result<Value, E> {
        let rows = self.0.get_or_init(|| Cache::with_weighter(ROWS_EXPECTED, CACHE_BYTES, Weight));
        if let Some(value) = rows.get(key) {
            return Ok(value);
        }
        let value = read()?;
        if value.as_ref().is_none_or(|value| value.len() <= VALUE_BYTES_MAX) {
            rows.insert(key.to_vec(), value.clone());
        }
        Ok(value)
    }

    /// To be called when the row is written.
    pub(crate) fn remove(&self, key: &[u8]) {
        if let Some(rows) = self.0.get() {
            rows.remove(key);
        }
    }
}
