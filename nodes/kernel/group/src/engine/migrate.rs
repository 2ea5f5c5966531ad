//! Brings a state to the layout of this program: runs the migrations that it lacks, and builds the indexes that are new.
//!
//! The rows are read once, and the result is staged as a new generation of the store, which then replaces the old one in one
//! step. So a failure or a crash leaves the old state as it was, and the next attempt starts from the first row.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Included, Unbounded};

use protocol::codec;
use store::{Fault, Row, State};

use super::rows::LAYOUT;
use super::{Halt, Meta, guarded};
use crate::catalog::{Catalog, Layout};
use crate::index::amount;
use crate::keyspace::{FIRST_PREFIX, RowKey};
use crate::migration::Migration;

/// Rows that are read at a time.
const CHUNK_ROWS: usize = 256;
/// New rows are staged when they have so many bytes.
const STAGED_BYTES: usize = 4 << 20;

/// Migrates `state`, unless it is up to date. Returns the steps that it took, in words for operators. `progress` gets the
/// percentage of rows that were read: 0 at the start, and then whenever it has passed a multiple of ten. The caller ensures that nothing is committed meanwhile.
///
/// Fails, and leaves the state unchanged, if the result is not that of the [rehearsal](rehearse) `expected`.
pub(super) fn migrate(
    catalog: &Catalog,
    state: &dyn State,
    expected: Option<u128>,
    progress: &mut dyn FnMut(u64),
) -> Result<Vec<String>, Halt> {
    let Status::Outdated(stored) = status(catalog, state)? else { return Ok(Vec::new()) };
    let migrator = Migrator::new(catalog, &stored)?;
    let mut staged = state.stage()?;
    let digest = migrator.run(catalog, state, progress, &mut |rows| staged.add(rows))?;
    if expected.is_some_and(|expected| expected != digest) {
        return Err(Halt::Diverged);
    }
    state.install(staged)?;
    Ok(migrator.steps())
}

/// Runs the migrations that `state` lacks, and writes nothing. Returns a digest of the service's new rows, or of its
/// [turns](super::Digest) if there is nothing to migrate. `progress` gets the percentage of rows that were read.
///
/// # Errors
/// When a later release has migrated the state, a migration fails, or the store does.
pub fn rehearse(catalog: &Catalog, state: &dyn State, progress: &mut dyn FnMut(u64)) -> Result<u128, Halt> {
    match status(catalog, state)? {
        Status::Outdated(stored) => {
            Migrator::new(catalog, &stored)?.run(catalog, state, progress, &mut |_| Ok(()))
        }
        Status::UpToDate | Status::New => Ok(Meta::of(state)?.digest.hash.into()),
    }
}

/// A state compared with this program's catalog.
pub(super) enum Status {
    UpToDate,
    /// It has no rows of the service yet, and has not recorded a layout.
    New,
    Outdated(Layout),
}

pub(super) fn status(catalog: &Catalog, state: &dyn State) -> Result<Status, Fault> {
    let stored = state.get(&LAYOUT.key(&0))?.map(|bytes| LAYOUT.decode_value(&bytes)).transpose()?;
    if stored.clone().unwrap_or_default() == catalog.layout() {
        return Ok(Status::UpToDate);
    }
    if stored.is_none() && state.scan(Included([FIRST_PREFIX].as_slice()), Unbounded, 1, false)?.is_empty() {
        return Ok(Status::New);
    }
    Ok(Status::Outdated(stored.unwrap_or_default()))
}

/// The row in which a state records this program's layout. A service without indexes and migrations needs none.
pub(super) fn layout_row(catalog: &Catalog) -> Option<Row> {
    let layout = catalog.layout();
    (layout != Layout::default()).then(|| (LAYOUT.key(&0), codec::encode(&layout)))
}

/// Reads through a pin, which fails at its end if the state has lost rows. The new generation would hide that.
fn each_chunk(state: &dyn State, visit: &mut dyn FnMut(Vec<Row>) -> Result<(), Halt>) -> Result<(), Halt> {
    let pin = state.pin(Unbounded).ok_or_else(|| Fault::Io("this state does not support pins".to_owned()))?;
    while let Some(rows) = state.pinned(&pin, CHUNK_ROWS)? {
        if !rows.is_empty() {
            visit(rows)?;
        }
    }
    Ok(())
}

/// Rewrites the rows of a state with an earlier layout.
pub(super) struct Migrator {
    missing: &'static [Migration],
    /// The indexes whose stored entries are dropped, by prefix. Those that still exist have a name, and are built again.
    stale: BTreeMap<u8, Option<&'static str>>,
}

impl Migrator {
    /// For a state that has recorded `stored`.
    pub fn new(catalog: &Catalog, stored: &Layout) -> Result<Self, Halt> {
        let current = catalog.layout();
        let is_unknown =
            |(position, name): &(usize, &String)| current.migrations.get(*position) != Some(*name);
        if let Some((_, name)) = stored.migrations.iter().enumerate().find(is_unknown) {
            return Err(Halt::Unsupported { what: format!("data after the migration \"{name}\"") });
        }
        let missing = &catalog.migrations[stored.migrations.len()..];
        // A migration can write to any tree, so it makes all indexes stale.
        let is_stale =
            |prefix: &&u8| !missing.is_empty() || stored.indexes.get(prefix) != current.indexes.get(prefix);
        let stale = stored.indexes.keys().chain(current.indexes.keys()).filter(is_stale);
        let name = |prefix: u8| catalog.get(prefix).map(|declaration| declaration.name);
        Ok(Self { missing, stale: stale.map(|prefix| (*prefix, name(*prefix))).collect() })
    }

    /// As [`Migrator::new`], and drops the entries of all indexes.
    pub fn without_indexes(catalog: &Catalog, stored: &Layout) -> Result<Self, Halt> {
        let mut migrator = Self::new(catalog, stored)?;
        migrator.stale.extend(stored.indexes.keys().map(|prefix| (*prefix, None)));
        Ok(migrator)
    }

    /// The rows that replace `row`: each missing migration gets the results of those before it.
    pub fn rewrite(&self, row: Row) -> Result<Vec<Row>, Halt> {
        if row.0.first().is_some_and(|prefix| self.stale.contains_key(prefix)) {
            return Ok(Vec::new());
        }
        let mut rows = vec![row];
        for migration in self.missing {
            for (key, value) in std::mem::take(&mut rows) {
                if key.first() == Some(&migration.step.source().prefix()) {
                    rows.extend(run(migration, &key, &value)?);
                } else {
                    rows.push((key, value));
                }
            }
        }
        Ok(rows)
    }

    /// Passes all rows of the migrated state to `add`. Returns a digest of the service's.
    fn run(
        &self,
        catalog: &Catalog,
        state: &dyn State,
        progress: &mut dyn FnMut(u64),
        add: &mut dyn FnMut(Vec<Row>) -> Result<(), Fault>,
    ) -> Result<u128, Halt> {
        let mut indexer = Indexer::new(self.stale.keys().copied());
        progress(0);
        let mut total = 0;
        each_chunk(state, &mut |rows| {
            total += rows.len() as u64;
            Ok(())
        })?;
        let mut done = 0;
        let mut reported = 0;
        let mut digest = 0_u128;
        let mut add = |rows: Vec<Row>| {
            let of_service = rows.iter().filter(|(key, _)| key.first() >= Some(&FIRST_PREFIX));
            digest =
                of_service.fold(digest, |sum, (key, value)| sum.wrapping_add(codec::hash128(&[key, value])));
            add(rows)
        };
        let mut new = Vec::new();
        each_chunk(state, &mut |rows| {
            done += rows.len() as u64;
            for row in rows.into_iter().filter(|(key, _)| !LAYOUT.contains(key)) {
                for row in self.rewrite(row)? {
                    new.extend(guarded(0, || indexer.entries(catalog, &row))??);
                    new.push(row);
                }
            }
            if new.iter().map(|(key, value)| key.len() + value.len()).sum::<usize>() >= STAGED_BYTES {
                add(std::mem::take(&mut new))?;
            }
            let percent = done * 10 / total.max(done) * 10;
            if percent > reported {
                reported = percent;
                progress(percent);
            }
            Ok(())
        })?;
        new.extend(indexer.sums());
        new.extend(layout_row(catalog));
        add(new)?;
        Ok(digest)
    }

    fn steps(&self) -> Vec<String> {
        let migrations = self.missing.iter().map(|migration| format!("migration \"{}\"", migration.name));
        migrations.chain(self.stale.values().flatten().map(|name| format!("index `{name}`"))).collect()
    }
}

fn run(migration: &Migration, key: &[u8], value: &[u8]) -> Result<Vec<Row>, Halt> {
    let why = match guarded(0, || migration.step.run(key, value)) {
        Ok(Ok(replacement)) if replacement.rows.iter().any(|(key, _)| key.len() > store::KEY_BYTES_MAX) => {
            "a new key is too long".to_owned()
        }
        Ok(Ok(replacement)) => return Ok(replacement.rows),
        Ok(Err(why)) | Err(Halt::Poison { why, .. }) => why,
        Err(halt) => return Err(halt),
    };
    let row = migration.step.source().describe(key);
    Err(Halt::Migration { name: migration.name, row, why })
}

/// Builds indexes from the rows of their trees.
#[derive(Clone)]
pub(super) struct Indexer {
    /// The prefixes of the indexes to build.
    indexes: BTreeSet<u8>,
    sums: BTreeMap<RowKey, u64>,
}

impl Indexer {
    pub fn new(indexes: impl IntoIterator<Item = u8>) -> Self {
        Self { indexes: indexes.into_iter().collect(), sums: BTreeMap::new() }
    }

    /// The entries of a row. Its amounts in counters are added to the [sums](Indexer::sums).
    pub fn entries(&mut self, catalog: &Catalog, (key, value): &Row) -> Result<Vec<Row>, Fault> {
        let indexes = key.first().map_or(&[][..], |tree| catalog.indexes_of(*tree));
        let indexes: Vec<_> = indexes.iter().filter(|index| self.indexes.contains(&index.prefix())).collect();
        let Some(first) = indexes.first() else { return Ok(Vec::new()) };
        let row = first.source().decode(key, value)?;
        let mut entries = Vec::new();
        for index in indexes {
            for (key, value) in index.entries(row.typed()) {
                if index.is_counter() {
                    *self.sums.entry(key).or_default() += amount(&value);
                } else {
                    entries.push((key, value));
                }
            }
        }
        Ok(entries)
    }

    /// The rows of the counters, once all rows of their trees were passed to [`Indexer::entries`].
    pub fn sums(self) -> impl Iterator<Item = Row> {
        self.sums.into_iter().filter(|(_, sum)| *sum > 0).map(|(key, sum)| (key, codec::encode(&sum)))
    }
}
