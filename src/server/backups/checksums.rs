//! Compares objects with the checksums in their names: daily, and whenever the store lists another entity tag for them.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::time::{Duration, Instant};

use futures::StreamExt;
use tokio::task::JoinSet;

use super::catalogue::{Catalogue, Object};
use super::target::Target;

pub(super) const MISMATCH: &str = "it does not match its checksum";
/// Objects that are read at the same time.
const READS: usize = 4;
/// Bytes can change without a new entity tag.
const READ_EVERY: Duration = Duration::from_hours(24);

/// The result of reading an object.
#[derive(Debug, Clone)]
pub(super) struct Checked {
    /// The entity tag of the version that was read.
    pub tag: String,
    pub is_intact: bool,
}

/// The objects that this process has read.
#[derive(Default)]
pub(super) struct Checks {
    done: BTreeMap<Object, Checked>,
    /// When the oldest result in `done` was asked for.
    since: Option<Instant>,
    /// In the background, because a full backup may take longer than the logs keep their entries.
    running: JoinSet<Vec<(Object, Checked)>>,
}

/// Hashes the bytes that are written through it.
pub(super) struct Hashing<W> {
    pub to: W,
    pub hasher: blake3::Hasher,
}

pub(super) fn checksum(hasher: &blake3::Hasher) -> u128 {
    let mut first = [0; 16];
    hasher.finalize_xof().fill(&mut first);
    u128::from_be_bytes(first)
}

impl Checks {
    pub fn record(&mut self, object: Object, checked: Checked) {
        self.done.insert(object, checked);
    }

    /// Has the objects that were intact read again.
    pub fn forget_intact(&mut self) {
        self.done.retain(|_, checked| !checked.is_intact);
        self.since = Some(Instant::now());
    }

    /// Marks the objects that are known to be damaged, and begins to read those of the latest point whose state is not known.
    pub fn apply(&mut self, catalogue: &mut Catalogue, target: &Target) {
        if self.since.get_or_insert_with(Instant::now).elapsed() >= READ_EVERY {
            self.forget_intact();
        }
        self.done.retain(|object, checked| catalogue.tags.get(object) == Some(&checked.tag));
        for (object, _) in self.done.iter().filter(|(_, checked)| !checked.is_intact) {
            catalogue.mark_damaged(*object, MISMATCH.to_owned());
        }
        let Some(plan) = catalogue.plan(None).filter(|_| self.running.is_empty()) else { return };
        let unknown = plan.objects().filter(|object| !self.done.contains_key(object));
        let unknown: Vec<_> =
            unknown.map(|object| (target.clone(), object, catalogue.tags[&object].clone())).collect();
        if unknown.is_empty() {
            return;
        }
        // With the tag of the listing, which some stores write differently. A failed read is repeated after the next one.
        let reads = futures::stream::iter(unknown).map(|(target, object, tag)| async move {
            let read = target.read(&object, tokio::io::sink()).await.ok()?;
            Some((object, Checked { tag, ..read }))
        });
        self.running.spawn(reads.buffer_unordered(READS).filter_map(std::future::ready).collect());
    }

    /// Resolves when a damaged object was found.
    pub async fn found_damage(&mut self) {
        while let Some(read) = self.running.join_next().await {
            let read = read.unwrap_or_default();
            let has_damage = read.iter().any(|(_, checked)| !checked.is_intact);
            self.done.extend(read);
            if has_damage {
                return;
            }
        }
        std::future::pending::<()>().await;
    }
}

impl<W: Write> Write for Hashing<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.to.write(bytes)?;
        self.hasher.update(&bytes[..written]);
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.to.flush()
    }
}
