//! Answers the syncs of the real store in place of the kernel, and injects faults at them. The binary forwards the C library's calls.

use std::cell::RefCell;
use std::io;
use std::os::fd::RawFd;
use std::path::Path;

use super::files::{Files, Image};
use super::{HOST, on_host_thread};
use crate::rng::Rng;

thread_local! {
    static CURRENT: RefCell<Option<Intercepted>> = const { RefCell::new(None) };
}

/// The disk during one operation of a store.
#[derive(Debug)]
pub(super) enum Condition {
    Works,
    /// It works until a random sync, if any. Then syncs fail, or the process ends.
    Armed(Rng),
    Fails,
    /// The process has ended and left these files. The rest of the operation has no effect.
    Crashed(Image),
}

pub(super) struct Intercepted {
    pub files: Files,
    pub condition: Condition,
}

impl Intercepted {
    /// Runs an operation of the store that has these files.
    pub fn run<T: Send>(self, operation: impl FnOnce() -> T + Send) -> (Self, T) {
        on_host_thread(|| {
            CURRENT.set(Some(self));
            let result = operation();
            (CURRENT.take().expect("it was set above"), result)
        })
    }

    fn sync(&mut self, path: &Path) -> io::Result<bool> {
        let name = path.strip_prefix(self.files.state_dir()).map_err(io::Error::other)?;
        let top = name.iter().next().unwrap_or_default().to_string_lossy();
        // No fault begins at sled's own syncs, because their number depends on its threads.
        if top.starts_with("tree") && !path.is_dir() {
            // Its last sync may come after its generation was removed.
            return if path.exists() { self.files.sync(path).map(|()| true) } else { Ok(true) };
        }
        // The creation of a database has dozens of syncs, which would get nearly all faults.
        let percent = if top.ends_with(".new") { 1 } else { 25 };
        if let Condition::Armed(rng) = &mut self.condition
            && rng.chance(percent)
        {
            self.condition = match rng.below(5) {
                0 => Condition::Fails,
                1 | 2 => Condition::Crashed(self.files.image()?),
                _ => Condition::Crashed(self.files.sync(path).and_then(|()| self.files.image())?),
            };
        }
        match self.condition {
            Condition::Works | Condition::Armed(_) if path.exists() => self.files.sync(path).map(|()| true),
            Condition::Fails => Ok(false),
            _ => Ok(true),
        }
    }
}

/// Syncs a file or a directory, and returns whether that succeeded. Outside an operation of a store it has no effect.
pub fn sync(file: RawFd) -> bool {
    intercept(file, Intercepted::sync).unwrap_or(true)
}

/// Whether a file is marked for synchronous updates.
pub fn is_synchronous(file: RawFd) -> bool {
    intercept(file, |current, path| current.files.is_synchronous(path)).unwrap_or(false)
}

/// Marks a file for synchronous updates, as `chattr +S` does.
pub fn make_synchronous(file: RawFd) {
    intercept(file, |current, path| current.files.make_synchronous(path));
}

/// `None` unless the file belongs to the store whose operation this thread runs.
fn intercept<T>(file: RawFd, call: impl FnOnce(&mut Intercepted, &Path) -> io::Result<T>) -> Option<T> {
    // sled's garbage collection closes the files of any store on any thread, also on one that is ending.
    let intercepted = CURRENT.try_with(|current| {
        let mut current = current.borrow_mut();
        let current = current.as_mut()?;
        let path = std::fs::read_link(format!("/proc/self/fd/{file}")).expect(HOST);
        path.starts_with(current.files.state_dir()).then(|| call(current, &path).expect(HOST))
    });
    intercepted.ok().flatten()
}
