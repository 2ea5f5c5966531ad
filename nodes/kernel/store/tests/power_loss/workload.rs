//! The workload of the recorded process, and the expected contents of its files after each step. Each step depends on the seed and its
//! number only.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::ops::Bound;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use store::{Batch, Disk, Fault, LogSettings, NodeLog, Record, State};

use super::random::Random;

/// Steps of the log for each step of the state.
const LOG_STEPS: u64 = 3;
const REOPENED_EVERY: u64 = 15;
const GROUPS: [&str; 3] = ["search/0", "auth/0", "reservations/7"];
const CACHE_BYTES: u64 = 1 << 20;
/// File to which the process writes a letter when a step is on disk: `L` for the log, `S` for the state.
pub const ACKNOWLEDGED: &str = "acknowledged";

/// Carries out `steps` in `root`.
pub fn run(root: &Path, seed: u64, steps: u64) {
    let mut acknowledged = File::create(root.join(ACKNOWLEDGED)).unwrap();
    let log = retry(|| open_log(root));
    let mut disk = retry(|| open_disk(root));
    let (mut entries, mut rows) = (Entries::default(), Rows::default());
    for step in 1..=steps {
        for _ in 0..LOG_STEPS {
            let before = entries.clone();
            entries.step(seed, Some(&log));
            while log.sync().is_err() {
                retry(|| log.reopen());
                GROUPS.iter().for_each(|group| log.attach(&(*group).into()));
                // As Raft does: entries that are in the log after it was opened count as stored.
                if !entries.matches(&log) {
                    before.clone().step(seed, Some(&log));
                }
            }
            acknowledged.write_all(b"L").unwrap();
        }
        let before = rows.clone();
        let mut flushed = rows.step(seed, Some(&disk));
        while flushed.is_err() {
            retry(|| disk.reopen());
            let is_stored = rows.difference(&disk).unwrap().is_none();
            flushed = if is_stored { Ok(()) } else { before.clone().step(seed, Some(&disk)) };
        }
        acknowledged.write_all(b"S").unwrap();
        // Vacuums take several steps, between which the state changes and is opened again.
        if step % 40 < 8 && disk.vacuum(step % 40 == 0).is_err() {
            retry(|| disk.reopen());
        }
        // sled then replaces the stored page table.
        if step % REOPENED_EVERY == 0 {
            drop(disk);
            disk = retry(|| open_disk(root));
        }
    }
}

/// Repeats an operation while syncs fail.
fn retry<T>(mut attempt: impl FnMut() -> Result<T, Fault>) -> T {
    loop {
        match attempt() {
            Ok(done) => return done,
            Err(Fault::Io(why)) if why.contains("Input/output error") => {}
            Err(fault) => panic!("{fault}"),
        }
    }
}

pub fn open_log(root: &Path) -> Result<Arc<NodeLog>, Fault> {
    // Rows are written by each sync only, and relocated early.
    let settings = LogSettings {
        linger: Duration::from_secs(3600),
        compaction_floor_bytes: 2 << 20,
        compaction_step_bytes: 64 << 10,
    };
    NodeLog::open(&root.join("log"), settings)
}

pub fn open_disk(root: &Path) -> Result<Disk, Fault> {
    // Rows move between sled and fjall as their values change.
    Disk::open_with(&root.join("state"), CACHE_BYTES, |_, value| {
        value.first().is_some_and(|byte| byte % 4 > 0)
    })
}

/// Expected content of the log.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Entries {
    step: u64,
    groups: BTreeMap<&'static str, Group>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
struct Group {
    entries: BTreeMap<u64, u64>,
    vote: Option<u64>,
    purged: Option<u64>,
}

impl Entries {
    /// Carries out the next step, also on `log` if it is given.
    pub fn step(&mut self, seed: u64, log: Option<&NodeLog>) {
        self.step += 1;
        let random = &mut Random::new(seed, 2 * self.step);
        for _ in 0..=random.below(3) {
            let name = GROUPS[random.below(3) as usize];
            let group = self.groups.entry(name).or_default();
            let next = group.entries.keys().next_back().copied().max(group.purged).map_or(0, |last| last + 1);
            let record = match random.below(10) {
                0 => {
                    let vote = random.next();
                    group.vote = Some(vote);
                    Record::Vote(Arc::from(vote.to_le_bytes()))
                }
                1 if !group.entries.is_empty() => {
                    let first = *group.entries.keys().next().unwrap();
                    let from = first.max(next.saturating_sub(random.below(5)));
                    group.entries.split_off(&from);
                    Record::Truncate { from }
                }
                2 | 3 if group.entries.len() > 20 => {
                    let upto = next - 1 - random.below(15);
                    group.entries = group.entries.split_off(&(upto + 1));
                    group.purged = Some(upto);
                    Record::Purge { upto, mark: Arc::from(upto.to_le_bytes()) }
                }
                _ => {
                    let count = 1 + random.below(4);
                    let mut bytes = Vec::new();
                    for index in next..next + count {
                        let value = random.next();
                        group.entries.insert(index, value);
                        bytes.extend_from_slice(&value.to_le_bytes());
                    }
                    let padding = [0, 100, 3000, 40_000][random.below(4) as usize];
                    bytes.resize(bytes.len() + padding, 7);
                    Record::Batch { first: next, count: count as u32, bytes: bytes.into() }
                }
            };
            if let Some(log) = log {
                log.submit(&name.into(), record, None);
            }
        }
    }

    /// Whether `log` contains this.
    pub fn matches(&self, log: &NodeLog) -> bool {
        let number = |bytes: Arc<[u8]>| u64::from_le_bytes(bytes[..8].try_into().unwrap());
        GROUPS.iter().all(|name| {
            let group = self.groups.get(name).cloned().unwrap_or_default();
            let purged = log.purged(name).map(|(upto, _)| upto);
            let mut entries = BTreeMap::new();
            for chunk in log.read(name, purged.map_or(0, |upto| upto + 1), u64::MAX).unwrap() {
                for (index, value) in (chunk.first..).zip(chunk.bytes.chunks(8)).take(chunk.count as usize) {
                    entries.insert(index, u64::from_le_bytes(value.try_into().unwrap()));
                }
            }
            entries.retain(|index, _| purged.is_none_or(|upto| *index > upto));
            group == Group { entries, vote: log.vote(name).map(number), purged }
        })
    }
}

/// Expected rows of the state.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Rows {
    step: u64,
    rows: BTreeMap<Vec<u8>, Arc<[u8]>>,
}

impl Rows {
    /// Carries out the next step, also on `disk` if it is given: it is flushed then.
    pub fn step(&mut self, seed: u64, disk: Option<&Disk>) -> Result<(), Fault> {
        self.step += 1;
        let random = &mut Random::new(seed, 2 * self.step + 1);
        let replaces = self.step.is_multiple_of(50);
        if replaces {
            self.rows.retain(|_, _| random.below(3) > 0);
        }
        let mut batch = Batch::default();
        // Now and then so many that sled uses parts of its file again before the next sync.
        let changes = if self.step.is_multiple_of(20) { 4000 } else { random.below(60) };
        for _ in 0..changes {
            let key = random.below(3000).to_be_bytes().to_vec();
            if random.below(4) == 0 {
                self.rows.remove(&key);
                batch.remove(key);
                continue;
            }
            let length = match random.below(60) {
                0 => 5_000 + random.below(60_000),
                1..=6 => random.below(5_000),
                _ => random.below(300),
            };
            let value: Vec<u8> = (0..length.div_ceil(8)).flat_map(|_| random.next().to_le_bytes()).collect();
            self.rows.insert(key.clone(), value.as_slice().into());
            batch.put(key, value);
        }
        // Enough new rows that fjall writes tables.
        for _ in 0..random.below(4) * 4 {
            let (key, value) =
                (random.next().to_be_bytes().to_vec(), random.next().to_le_bytes().repeat(200));
            self.rows.insert(key.clone(), value.as_slice().into());
            batch.put(key, value);
        }
        match disk {
            Some(disk) if replaces => {
                let mut rows = self.rows.iter().map(|(key, value)| Ok((key.clone(), value.to_vec())));
                disk.replace(&mut rows)
            }
            Some(disk) => disk.commit(batch).and_then(|()| disk.flush()),
            None => Ok(()),
        }
    }

    /// The difference between these rows and those of `disk`, if there is one. Fails if those do not match their tally.
    pub fn difference(&self, disk: &Disk) -> Result<Option<String>, Fault> {
        store::export(disk, Bound::Unbounded, &mut std::io::sink())?;
        let found = disk.scan(Bound::Unbounded, Bound::Unbounded, usize::MAX, false)?;
        let found: BTreeMap<Vec<u8>, Vec<u8>> = found.into_iter().collect();
        let mut differing =
            self.rows.iter().filter(|(key, value)| found.get(*key).map(Vec::as_slice) != Some(value));
        let (lost, extra) = (differing.next(), found.keys().find(|key| !self.rows.contains_key(*key)));
        Ok(match (lost, extra) {
            (None, None) => None,
            (lost, extra) => Some(format!(
                "step {}: {} rows instead of {}; {} lost or old, the first of them {:?}; not expected: {extra:?}",
                self.step,
                found.len(),
                self.rows.len(),
                differing.count() + usize::from(lost.is_some()),
                lost.map(|(key, _)| key)
            )),
        })
    }
}
