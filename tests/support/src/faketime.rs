//! Shifts the wall clock of running processes, with libfaketime.

use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;

const TIMEDATECTL: &str = r#"#!/bin/sh
days=$(cat "$0.days")
if [ -n "$days" ]; then echo NTPSynchronized=yes; else echo NTPSynchronized=no; fi
date -u -d "+${days:-0} days" "+TimeUSec=%a %F %T UTC"
"#;

/// The wall clock of processes that are started with [`WallClock::variables`]. Their monotonic clock stays right. They find a
/// stand-in for `timedatectl`, so that no test depends on this machine's time synchronisation.
#[derive(Debug)]
pub struct WallClock {
    library: String,
    directory: tempfile::TempDir,
}

impl WallClock {
    /// A right clock.
    ///
    /// # Panics
    /// When a temporary file cannot be written.
    pub fn right() -> Self {
        let library = prerequisites::faketime("libfaketimeMT.so.1");
        let directory = tempfile::tempdir().expect("a temporary directory");
        let clock = Self { library, directory };
        clock.shift("+0");
        clock.set_synchronised(None);
        let program = clock.directory.path().join("timedatectl");
        std::fs::write(&program, TIMEDATECTL)
            .and_then(|()| std::fs::set_permissions(&program, std::fs::Permissions::from_mode(0o755)))
            .expect("cannot write the stand-in for timedatectl");
        clock
    }

    /// Makes the system report a synchronised clock that is so many days ahead, or none.
    ///
    /// # Panics
    /// When the file cannot be written.
    pub fn set_synchronised(&self, days_ahead: Option<u32>) {
        let days = days_ahead.map(|days| days.to_string()).unwrap_or_default();
        std::fs::write(self.directory.path().join("timedatectl.days"), days).expect("cannot write the days");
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
        let path = std::env::var("PATH").unwrap_or_default();
        [
            ("PATH", format!("{}:{path}", self.directory.path().display())),
            ("LD_PRELOAD", self.library.clone()),
            ("FAKETIME_TIMESTAMP_FILE", self.file().to_string_lossy().into_owned()),
            ("FAKETIME_CACHE_DURATION", "1".to_owned()),
            ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
        ]
        .map(|(name, value)| (name.to_owned(), value))
        .to_vec()
    }
}
