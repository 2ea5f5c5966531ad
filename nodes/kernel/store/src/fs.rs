//! Helpers for files and directories.

use std::fs::{DirBuilder, File};
use std::io;
use std::ops::Range;
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;

use crate::fault::Fault;
use crate::volume::VolumeFile;

/// Converts an I/O error, with its path. Errors that indicate unexpected content count as corruption.
pub(crate) fn io_fault(path: &Path, error: &io::Error) -> Fault {
    let text = format!("{}: {error}", path.display());
    match error.kind() {
        io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => Fault::Corrupt(text),
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => Fault::DiskFull(text),
        _ => Fault::Io(text),
    }
}

/// Creates a directory that only its owner can access, and its missing parents. They are on disk when this returns.
/// An existing directory keeps its mode.
pub(crate) fn private_dir(path: &Path) -> Result<(), Fault> {
    let failed = |error| io_fault(path, &error);
    if path.is_dir() {
        return Ok(());
    }
    let missing: Vec<&Path> =
        path.ancestors().take_while(|path| !path.as_os_str().is_empty() && !path.exists()).collect();
    DirBuilder::new().recursive(true).mode(0o700).create(path).map_err(failed)?;
    missing.into_iter().rev().try_for_each(|made| sync_dir(parent(made))).map_err(failed)
}

/// Returns once all files that were created, renamed or removed in `dir` before are so on disk.
pub(crate) fn sync_dir(dir: &Path) -> io::Result<()> {
    File::open(dir)?.sync_all()
}

/// Calls [`sync_dir`] for `path` and all directories below it. Does nothing for a file.
pub(crate) fn sync_dirs(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        path.read_dir()?.try_for_each(|entry| sync_dirs(&entry?.path()))?;
        sync_dir(path)?;
    }
    Ok(())
}

/// Writes a part of a file over itself, and syncs it. After a failed sync, Linux keeps the pages readable but marks them as clean:
/// data that was read from the page cache is on disk only after it was written again.
pub(crate) fn rewrite(file: &dyn VolumeFile, part: Range<u64>) -> io::Result<()> {
    const STEP_BYTES: u64 = 1 << 20;
    for at in part.clone().step_by(STEP_BYTES as usize) {
        let mut bytes = vec![0; (part.end - at).min(STEP_BYTES) as usize];
        file.read_from(at, &mut bytes)?;
        file.write_to(at, &bytes)?;
    }
    file.sync()
}

/// Calls [`rewrite`] for a file, or for all files below a directory, whose entries are synced as well.
pub(crate) fn rewrite_all(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        path.read_dir()?.try_for_each(|entry| rewrite_all(&entry?.path()))?;
        return sync_dir(path);
    }
    let file = File::options().read(true).write(true).open(path)?;
    rewrite(&file, 0..file.metadata()?.len())
}

/// Removes a directory with its contents, if it exists.
pub(crate) fn remove_dir(path: &Path) -> Result<(), Fault> {
    match std::fs::remove_dir_all(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(io_fault(path, &error)),
        _ => Ok(()),
    }
}

fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_disk_is_recognised() {
        let is_full = |code| {
            matches!(io_fault("log/1".as_ref(), &io::Error::from_raw_os_error(code)), Fault::DiskFull(_))
        };
        assert!(is_full(28) && is_full(122));
        assert!(!is_full(5));
    }
}
