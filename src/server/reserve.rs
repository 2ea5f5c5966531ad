//! `DATA/reserve` keeps the space that a start needs. A server on a full disk gives it up, and so can report the problem.

use std::fs::{self, File};
use std::path::Path;

use rustix::fs::{FallocateFlags, fallocate, statvfs};

const FILE: &str = "reserve";
/// Two segments of the log, and the first flush of each store.
const BYTES: u64 = 24 << 20;

/// Gives the reserve up if the disk is nearly full, and takes it again once there is ample space.
pub(crate) fn adjust(data: &Path) {
    let Ok(disk) = statvfs(data) else { return };
    let (file, free) = (data.join(FILE), disk.f_bavail.saturating_mul(disk.f_frsize));
    if free < BYTES {
        if fs::remove_file(&file).is_ok() {
            tracing::error!(free, "the disk of {} is full: the server starts on its reserve", data.display());
        }
    } else if free > 3 * BYTES {
        // Beyond the file's end, so that copies of the directory do not get it.
        let taken =
            File::create(&file).and_then(|file| Ok(fallocate(&file, FallocateFlags::KEEP_SIZE, 0, BYTES)?));
        taken.unwrap_or_else(|error| tracing::debug!(%error, "no space is reserved"));
    }
}
