//! The files of one state. The host's file system plays the page cache, and the synced names and contents are kept in memory.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::{fs, io};

use protocol::codec;
use tempfile::TempDir;

use crate::cluster::pages::{PAGE, Pages};
use crate::rng::Rng;

/// Paths relative to the state's directory, with the inodes of those that are files.
type Names = BTreeMap<PathBuf, Option<u64>>;

/// The files of a state that a process has opened.
#[derive(Debug)]
pub struct Files {
    /// Contains the state, and a hard link to each file in `synced`: a removed file may return, and its inode must not be reused.
    dir: TempDir,
    synced_names: Names,
    synced: BTreeMap<u64, Synced>,
}

#[derive(Debug, Clone)]
enum Synced {
    Pages(Pages),
    /// The file is marked for synchronous updates.
    Always,
}

/// The files of a state at the moment when its process ended.
#[derive(Debug, Clone, Default)]
pub struct Image {
    names: Names,
    synced_names: Names,
    files: BTreeMap<u64, (Pages, Synced)>,
}

impl Files {
    /// Writes an image to a new directory in `root`.
    pub fn restore(image: &Image, root: &Path) -> io::Result<Self> {
        let mut files =
            Self { dir: TempDir::new_in(root)?, synced_names: Names::new(), synced: BTreeMap::new() };
        let (mut inodes, new) = (BTreeMap::new(), files.dir.path().join("new"));
        for (before, (cached, synced)) in &image.files {
            cached.write(&new)?;
            let inode = files.track(&new)?;
            fs::remove_file(&new)?;
            files.synced.insert(inode, synced.clone());
            inodes.insert(*before, inode);
        }
        fs::create_dir(files.state_dir())?;
        for (name, inode) in &image.names {
            let path = files.state_dir().join(name);
            match inode {
                Some(inode) => fs::hard_link(files.link(inodes[inode]), path)?,
                None => fs::create_dir(path)?,
            }
        }
        files.synced_names = image.synced_names.clone();
        files.synced_names.values_mut().flatten().for_each(|inode| *inode = inodes[inode]);
        Ok(files)
    }

    pub fn state_dir(&self) -> PathBuf {
        self.dir.path().join("state")
    }

    /// Syncs a file or a directory. Changes of directories reach the disk in their order, so the sync of one covers all.
    pub fn sync(&mut self, path: &Path) -> io::Result<()> {
        if path.is_dir() {
            self.synced_names = self.names()?;
        } else if !self.is_synchronous(path)? {
            self.synced.insert(path.metadata()?.ino(), Synced::Pages(Pages::read(path)?));
        }
        Ok(())
    }

    pub fn is_synchronous(&mut self, path: &Path) -> io::Result<bool> {
        let inode = self.track(path)?;
        Ok(matches!(self.synced[&inode], Synced::Always))
    }

    pub fn make_synchronous(&mut self, path: &Path) -> io::Result<()> {
        let inode = self.track(path)?;
        self.synced.insert(inode, Synced::Always);
        Ok(())
    }

    /// The files that a kill would leave now.
    pub fn image(&mut self) -> io::Result<Image> {
        let (names, synced_names, mut files) = (self.names()?, self.synced_names.clone(), BTreeMap::new());
        for inode in BTreeSet::from_iter(names.values().chain(synced_names.values()).flatten()) {
            files.insert(*inode, (Pages::read(&self.link(*inode))?, self.synced[inode].clone()));
        }
        Ok(Image { names, synced_names, files })
    }

    fn names(&mut self) -> io::Result<Names> {
        let (mut names, mut dirs) = (Names::new(), vec![PathBuf::new()]);
        while let Some(dir) = dirs.pop() {
            for entry in self.state_dir().join(&dir).read_dir()? {
                let entry = entry?;
                let name = dir.join(entry.file_name());
                let inode = if entry.file_type()?.is_dir() {
                    dirs.push(name.clone());
                    None
                } else {
                    Some(self.track(&entry.path())?)
                };
                names.insert(name, inode);
            }
        }
        Ok(names)
    }

    /// Returns the inode of a file. A new file is empty on disk.
    fn track(&mut self, path: &Path) -> io::Result<u64> {
        let inode = path.metadata()?.ino();
        let link = self.link(inode);
        if let Entry::Vacant(new) = self.synced.entry(inode) {
            fs::hard_link(path, link)?;
            new.insert(Synced::Pages(Pages::default()));
        }
        Ok(inode)
    }

    fn link(&self, inode: u64) -> PathBuf {
        self.dir.path().join(inode.to_string())
    }
}

impl Image {
    /// The synced names and pages, and some of the others.
    pub fn after_power_loss(&self, rng: &mut Rng) -> Self {
        let names = if rng.chance(70) { &self.synced_names } else { &self.names };
        let (salt, mut files) = (rng.next().to_be_bytes(), BTreeMap::new());
        for (name, inode) in names.iter().filter_map(|(name, inode)| Some((name, (*inode)?))) {
            // A generator for each file, because the names and sizes of sled's files differ between runs of a seed.
            let mut rng = Rng::new(codec::hash128(&[&salt, name.as_os_str().as_encoded_bytes()]) as u64);
            let file = match &self.files[&inode] {
                (cached, Synced::Always) => (cached.clone(), Synced::Always),
                (cached, Synced::Pages(synced)) => {
                    let left = if rng.chance(60) { torn(cached, synced, &mut rng) } else { synced.clone() };
                    (left.clone(), Synced::Pages(left))
                }
            };
            files.insert(inode, file);
        }
        Self { names: names.clone(), synced_names: names.clone(), files }
    }
}

/// A file with its new length, and most of its new pages.
fn torn(cached: &Pages, synced: &Pages, rng: &mut Rng) -> Pages {
    let numbers = BTreeSet::from_iter(cached.pages.keys().chain(synced.pages.keys()).copied());
    let pages = numbers.range(..cached.length.div_ceil(PAGE)).filter_map(|number| {
        let source = if rng.chance(70) { cached } else { synced };
        Some((*number, source.pages.get(number)?.clone()))
    });
    Pages { length: cached.length, pages: pages.collect() }
}
