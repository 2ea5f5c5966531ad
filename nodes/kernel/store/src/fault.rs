//! The error type of the store.

/// A failure of the store.
#[derive(Debug, Clone, thiserror::Error)]
pub enum Fault {
    /// An I/O error other than a full disk.
    #[error("I/O error: {0}")]
    Io(String),
    /// The disk is full, or a quota is used up.
    #[error("I/O error: {0}")]
    DiskFull(String),
    /// The stored data is corrupt.
    #[error("corrupt: {0}")]
    Corrupt(String),
}
