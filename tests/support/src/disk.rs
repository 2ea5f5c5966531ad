//! A small file system, for tests of a full disk.

use std::path::PathBuf;
use std::process::Command;

use prerequisites::require;

/// A small tmpfs. It is unmounted when dropped.
#[derive(Debug)]
pub struct SmallDisk {
    _directory: tempfile::TempDir,
    /// The mount point.
    pub place: PathBuf,
}

impl SmallDisk {
    /// Mounts the file system.
    ///
    /// # Panics
    /// When this user must not mount.
    pub fn mount(mebibytes: u32) -> Self {
        let directory = tempfile::tempdir().expect("cannot create a temporary directory");
        let place = directory.path().join("disk");
        std::fs::create_dir(&place).expect("cannot create the mount point");
        let size = format!("size={mebibytes}m");
        let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", &size, "tmpfs"]).arg(&place).output();
        require(
            "permission to mount",
            "run as root",
            mounted.ok().filter(|mounted| mounted.status.success()),
        );
        Self { _directory: directory, place }
    }

    /// Fills the free space, and returns the file that fills it.
    pub fn fill(&self) -> PathBuf {
        let file = self.place.join("ballast");
        let _ = Command::new("dd")
            .args(["if=/dev/zero", "bs=64k"])
            .arg(format!("of={}", file.display()))
            .output();
        file
    }
}

/// Files that cannot be written, not even by a process that has them open, until this is dropped.
#[derive(Debug)]
pub struct ReadOnly(PathBuf);

impl ReadOnly {
    /// Makes the files of a directory immutable.
    pub fn of(directory: &std::path::Path) -> Self {
        let files = Self(directory.to_owned());
        let done = files.change("+i");
        require(
            "immutable files",
            "run as root, with TMPDIR on a file system such as ext4",
            done.then_some(files),
        )
    }

    fn change(&self, attribute: &str) -> bool {
        let changed = Command::new("chattr").args(["-R", attribute]).arg(&self.0).output();
        changed.is_ok_and(|changed| changed.status.success())
    }
}

impl Drop for ReadOnly {
    fn drop(&mut self) {
        self.change("-i");
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(&self.place).status();
    }
}
