//! Shifts the wall clock of running processes, with libfaketime.

use std::path::PathBuf;

/// The wall clock of processes that are started with [`WallClock::variables`]. Their monotonic clock stays right.
#[derive(Debug)]
pub struct WallClock {
    library: String,
    directory: tempfile::TempDir,
}

impl WallClock {
    /// A right clock. `None` when libfaketime is not installed.
    ///
    /// # Panics
    /// When a temporary file cannot be written.
    pub fn new() -> Option<Self> {
        let library = prerequisites::faketime("libfaketimeMT.so.1")?;
        let directory = tempfile::tempdir().expect("a temporary directory");
        let clock = Self { library, directory };
        clock.shift("+0");
        Some(clock)
    }

    fn file(&self) -> PathBuf {
        self.directory.path().join("shift")
    }

    /// Shifts the clock, within a second: `+365d`, `-1h`, `+0`.
    ///
    /// # Panics
    /// When the file cannot be written.
    pub fn shift(&self, by: &str) {
        // Replaced atomically: the library reads it all the time.
        let new = self.directory.path().join("new");
        std::fs::write(&new, by)
            .and_then(|()| std::fs::rename(&new, self.file()))
            .expect("cannot write the shift");
    }

    /// The environment variables of the processes.
    pub fn variables(&self) -> Vec<(String, String)> {
        [
            ("LD_PRELOAD", self.library.clone()),
            ("FAKETIME_TIMESTAMP_FILE", self.file().to_string_lossy().into_owned()),
            ("FAKETIME_CACHE_DURATION", "1".to_owned()),
            ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
        ]
        .map(|(name, value)| (name.to_owned(), value))
        .to_vec()
    }
}
