//! The file system on which a node keeps its log and its replicas: the machine's own, or that of a simulation.

use std::fmt::Debug;
use std::fs::File;
use std::io;
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::disk::{Disk, IsFinished};
use crate::fault::Fault;
use crate::fs;
use crate::state::State;

/// A file system. A change of a directory is on disk after [`Volume::sync_dir`]. All methods may block.
pub trait Volume: Debug + Send + Sync + 'static {
    /// Creates a directory that only its owner can access, and its missing parents. They are on disk when this returns.
    fn create_dir(&self, dir: &Path) -> Result<(), Fault>;
    fn list(&self, dir: &Path) -> io::Result<Vec<PathBuf>>;
    fn sync_dir(&self, dir: &Path) -> io::Result<()>;
    fn exists(&self, path: &Path) -> bool;
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;
    /// Opens an existing file for reading and writing.
    fn open(&self, path: &Path) -> io::Result<Arc<dyn VolumeFile>>;
    /// Creates an empty file that only its owner can access, or empties an existing one.
    fn create(&self, path: &Path) -> io::Result<Arc<dyn VolumeFile>>;
    fn rename(&self, from: &Path, to: &Path) -> io::Result<()>;
    /// Removes a file, or a directory with its contents.
    fn remove(&self, path: &Path) -> io::Result<()>;
    fn free_bytes(&self, dir: &Path) -> io::Result<u64>;
    /// As [`Disk::open_with`].
    fn open_state(
        &self,
        dir: &Path,
        cache_bytes: u64,
        is_finished: IsFinished,
    ) -> Result<Arc<dyn State>, Fault>;
}

/// An open file. Its writes are on disk after [`VolumeFile::sync`].
pub trait VolumeFile: Debug + Send + Sync + 'static {
    /// Fills `bytes`.
    fn read_from(&self, at: u64, bytes: &mut [u8]) -> io::Result<()>;
    fn write_to(&self, at: u64, bytes: &[u8]) -> io::Result<()>;
    fn sync(&self) -> io::Result<()>;
}

/// The machine's file system.
#[derive(Debug, Clone, Copy)]
pub struct LocalVolume;

impl Volume for LocalVolume {
    fn create_dir(&self, dir: &Path) -> Result<(), Fault> {
        fs::private_dir(dir)
    }

    fn list(&self, dir: &Path) -> io::Result<Vec<PathBuf>> {
        dir.read_dir()?.map(|entry| Ok(entry?.path())).collect()
    }

    fn sync_dir(&self, dir: &Path) -> io::Result<()> {
        fs::sync_dir(dir)
    }

    fn exists(&self, path: &Path) -> bool {
        path.exists()
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        std::fs::read(path)
    }

    fn open(&self, path: &Path) -> io::Result<Arc<dyn VolumeFile>> {
        Ok(Arc::new(File::options().read(true).write(true).open(path)?))
    }

    fn create(&self, path: &Path) -> io::Result<Arc<dyn VolumeFile>> {
        Ok(Arc::new(
            File::options().read(true).write(true).create(true).truncate(true).mode(0o600).open(path)?,
        ))
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        std::fs::rename(from, to)
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        if path.is_dir() { std::fs::remove_dir_all(path) } else { std::fs::remove_file(path) }
    }

    fn free_bytes(&self, dir: &Path) -> io::Result<u64> {
        let stat = rustix::fs::statvfs(dir)?;
        Ok(stat.f_bavail.saturating_mul(stat.f_frsize))
    }

    fn open_state(
        &self,
        dir: &Path,
        cache_bytes: u64,
        is_finished: IsFinished,
    ) -> Result<Arc<dyn State>, Fault> {
        Ok(Arc::new(Disk::open_with(dir, cache_bytes, is_finished)?))
    }
}

impl VolumeFile for File {
    fn read_from(&self, at: u64, bytes: &mut [u8]) -> io::Result<()> {
        self.read_exact_at(bytes, at)
    }

    fn write_to(&self, at: u64, bytes: &[u8]) -> io::Result<()> {
        self.write_all_at(bytes, at)
    }

    fn sync(&self) -> io::Result<()> {
        self.sync_data()
    }
}
