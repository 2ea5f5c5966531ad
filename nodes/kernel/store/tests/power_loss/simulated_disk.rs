//! The possible contents of a disk after a power cut.
//!
//! Synced data is there. Of what was written since the last sync of a file, any sectors may be there, whatever the order in
//! which they were written; the file may have its new length without the data. Of the files that were created, renamed and
//! removed since the last sync of a directory, the first ones are there, as on file systems with a journal.
//!
//! A failed sync loses the writes before it, as on Linux: their pages stay readable but count as clean, so no later sync writes them.

use std::collections::{BTreeMap, HashMap};
use std::fs::File;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use super::random::Random;
use super::trace::{Call, Data};

const SECTOR_BYTES: usize = 512;
const PAGE_BYTES: usize = 4096;

/// The files below a directory, as a trace leaves them.
pub struct SimulatedDisk<'a> {
    root: PathBuf,
    nodes: Vec<Node<'a>>,
    by_inode: HashMap<u64, usize>,
}

enum Node<'a> {
    File { synced: Content, unsynced: Vec<Change<'a>> },
    Directory { now: BTreeMap<String, usize>, synced: BTreeMap<String, usize>, unsynced: Vec<Entry> },
}

/// A file is `bytes` and then zeroes up to its length: fjall's journal begins as 64 MiB of them.
#[derive(Clone, Default)]
struct Content {
    bytes: Vec<u8>,
    length: usize,
}

#[derive(Clone, Copy)]
enum Change<'a> {
    Write { offset: usize, data: Data<'a>, synchronous: bool },
    Truncate { length: usize, synchronous: bool },
}

#[derive(Clone)]
enum Entry {
    Add(String, usize),
    Rename(String, String),
    Remove(String),
}

/// How much of the unsynced data of a file reaches the disk.
#[derive(Clone, Copy)]
enum Survival {
    Nothing,
    Everything,
    SomeWrites,
    SomeSectors,
    /// A record then often has its beginning and its end, and a hole between them.
    NearlyAllSectors,
}

impl<'a> SimulatedDisk<'a> {
    /// An empty disk, for traces of the directory `root`.
    pub fn new(root: &Path) -> Self {
        let directory =
            Node::Directory { now: BTreeMap::new(), synced: BTreeMap::new(), unsynced: Vec::new() };
        Self { root: root.to_owned(), nodes: vec![directory], by_inode: HashMap::new() }
    }

    /// Carries out a call.
    pub fn apply(&mut self, call: &Call<'a>) {
        match *call {
            Call::CreateFile { path, inode } => {
                self.add(path, inode, Node::File { synced: Content::default(), unsynced: Vec::new() });
            }
            Call::CreateDirectory { path, inode } => {
                let (now, synced) = (BTreeMap::new(), BTreeMap::new());
                self.add(path, inode, Node::Directory { now, synced, unsynced: Vec::new() });
            }
            Call::Write { inode, offset, data, synchronous } => {
                let unsynced = self.unsynced(inode);
                if synchronous {
                    // It makes the length of the file durable, and with it all changes of the length before.
                    for change in unsynced.iter_mut() {
                        if let Change::Truncate { synchronous, .. } = change {
                            *synchronous = true;
                        }
                    }
                }
                unsynced.push(Change::Write { offset: offset as usize, data, synchronous });
            }
            Call::Truncate { inode, length } => {
                self.unsynced(inode).push(Change::Truncate { length: length as usize, synchronous: false });
            }
            Call::Sync { inode } => {
                let node = self.by_inode.get(&inode).map_or(0, |node| *node);
                match &mut self.nodes[node] {
                    Node::File { synced, unsynced } => {
                        unsynced.drain(..).for_each(|change| change.apply(synced, |_| true));
                    }
                    Node::Directory { synced, unsynced, .. } => {
                        unsynced.drain(..).for_each(|entry| entry.apply(synced));
                    }
                }
            }
            Call::FailedSync { inode } => self.unsynced(inode).retain(|change| match change {
                Change::Write { synchronous, .. } => *synchronous,
                Change::Truncate { .. } => true,
            }),
            Call::Rename { from, to } => {
                assert_eq!(from.parent(), to.parent(), "renamed into another directory");
                self.change(from, Entry::Rename(name(from), name(to)));
            }
            Call::Remove { path } => self.change(path, Entry::Remove(name(path))),
        }
    }

    fn add(&mut self, path: &Path, inode: u64, node: Node<'a>) {
        let id = self.nodes.len();
        self.nodes.push(node);
        // Inodes of removed files are used again.
        self.by_inode.insert(inode, id);
        self.change(path, Entry::Add(name(path), id));
    }

    fn change(&mut self, path: &Path, entry: Entry) {
        let mut at = 0;
        for name in path.parent().unwrap().strip_prefix(&self.root).unwrap() {
            let Node::Directory { now, .. } = &self.nodes[at] else { panic!("{} is a file", path.display()) };
            at = now[name.to_str().unwrap()];
        }
        let Node::Directory { now, unsynced, .. } = &mut self.nodes[at] else { panic!("not a directory") };
        entry.clone().apply(now);
        unsynced.push(entry);
    }

    fn unsynced(&mut self, inode: u64) -> &mut Vec<Change<'a>> {
        match &mut self.nodes[self.by_inode[&inode]] {
            Node::File { unsynced, .. } => unsynced,
            Node::Directory { .. } => panic!("a directory was written"),
        }
    }

    /// Writes to `to` what the disk may contain if the power fails while it carries out `next`.
    pub fn cut_power(&mut self, next: &Call<'a>, random: &mut Random, to: &Path) {
        let in_flight = match *next {
            Call::Write { inode, offset, data, .. } => {
                self.unsynced(inode).push(Change::Write {
                    offset: offset as usize,
                    data,
                    synchronous: false,
                });
                Some(inode)
            }
            _ => None,
        };
        self.write(0, random, to);
        if let Some(inode) = in_flight {
            self.unsynced(inode).pop();
        }
    }

    fn write(&self, node: usize, random: &mut Random, to: &Path) {
        match &self.nodes[node] {
            Node::File { synced, unsynced } => write_sparse(&left(synced, unsynced, random), to),
            Node::Directory { synced, unsynced, .. } => {
                let mut entries = synced.clone();
                let kept = random.below(unsynced.len() as u64 + 1) as usize;
                unsynced[..kept].iter().for_each(|entry| entry.clone().apply(&mut entries));
                std::fs::create_dir_all(to).unwrap();
                entries.iter().for_each(|(name, node)| self.write(*node, random, &to.join(name)));
            }
        }
    }
}

/// The content of a file after a power cut.
fn left(synced: &Content, unsynced: &[Change<'_>], random: &mut Random) -> Content {
    let survival = match random.below(6) {
        0 => Survival::Nothing,
        1 => Survival::Everything,
        2 => Survival::SomeWrites,
        3 => Survival::NearlyAllSectors,
        _ => Survival::SomeSectors,
    };
    let odds = 1 + random.below(9);
    let (mut content, mut length) = (synced.clone(), synced.length);
    for change in unsynced {
        let whole = random.below(10) < odds;
        length = match *change {
            Change::Write { offset, data, .. } => length.max(offset + data.len()),
            Change::Truncate { length, .. } => length,
        };
        change.apply(&mut content, |_| match survival {
            Survival::Nothing => false,
            Survival::Everything => true,
            Survival::SomeWrites => whole,
            Survival::SomeSectors => random.below(10) < odds,
            Survival::NearlyAllSectors => random.below(20 * odds) > 0,
        });
    }
    // The length of a file can reach the disk without its data.
    if content.length < length && random.below(2) == 0 {
        content.length = length;
    }
    content
}

impl Change<'_> {
    /// Applies the sectors for which `survives` is true, or everything if it is on disk for certain.
    fn apply(&self, content: &mut Content, mut survives: impl FnMut(usize) -> bool) {
        match *self {
            Self::Truncate { length, synchronous } => {
                if synchronous || survives(length) {
                    content.bytes.truncate(length);
                    content.length = length;
                }
            }
            Self::Write { offset, data, synchronous } => {
                let end = offset + data.len();
                let mut at = offset;
                while at < end {
                    let next = ((at / SECTOR_BYTES + 1) * SECTOR_BYTES).min(end);
                    if synchronous || survives(at) {
                        content.length = content.length.max(next);
                        let content = &mut content.bytes;
                        if content.len() < next {
                            content.resize(next, 0);
                        }
                        match data {
                            Data::Bytes(bytes) => {
                                content[at..next].copy_from_slice(&bytes[at - offset..next - offset]);
                            }
                            Data::Zeroes(_) => content[at..next].fill(0),
                        }
                    }
                    at = next;
                }
            }
        }
    }
}

impl Entry {
    fn apply(self, entries: &mut BTreeMap<String, usize>) {
        match self {
            Self::Add(name, node) => drop(entries.insert(name, node)),
            Self::Rename(from, to) => {
                let node = entries.remove(&from).expect("it is renamed after it is created");
                entries.insert(to, node);
            }
            Self::Remove(name) => drop(entries.remove(&name)),
        }
    }
}

fn name(path: &Path) -> String {
    path.file_name().unwrap().to_str().unwrap().to_owned()
}

fn write_sparse(content: &Content, to: &Path) {
    let file = File::create(to).unwrap();
    file.set_len(content.length as u64).unwrap();
    for (page, bytes) in content.bytes.chunks(PAGE_BYTES).enumerate() {
        if *bytes != [0; PAGE_BYTES][..bytes.len()] {
            file.write_all_at(bytes, (page * PAGE_BYTES) as u64).unwrap();
        }
    }
}
