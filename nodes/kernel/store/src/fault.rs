//! The error type of the store.

/// A failure of the store.
#[derive(Debug, Clone, thiserror::Error)]
pub enum Fault {
    /// An I/O error.
    #[error("I/O error: {0}")]
    Io(String),
    /// The stored data is corrupt.
    #[error("corrupt: {0}")]
    Corrupt(String),
}

impl Fault {
    /// Whether the disk is full, or a quota is used up.
    pub fn is_disk_full(&self) -> bool {
        use rustix::io::Errno;
        let codes = [Errno::NOSPC, Errno::DQUOT].map(|errno| format!("(os error {})", errno.raw_os_error()));
        matches!(self, Self::Io(why) if codes.iter().any(|code| why.contains(code)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_disk_is_recognised() {
        let of = |code| Fault::Io(format!("log/1: {}", std::io::Error::from_raw_os_error(code)));
        assert!(of(28).is_disk_full() && of(122).is_disk_full());
        assert!(!of(5).is_disk_full());
    }
}
