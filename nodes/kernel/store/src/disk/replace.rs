//! Replaces the current generation by a new one: with the rows of a snapshot, or in a vacuum with a copy of its own rows.
//!
//! An empty file `current-N` names the current generation, unless that is generation 0.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Unbounded};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Weak};

use super::flush::Writer;
use super::generation::{FILLING, Generation};
use super::overlay::Overlay;
use super::{Disk, lock};
use crate::batch::Row;
use crate::fault::Fault;
use crate::fs::{io_fault, sync_dir};
use crate::state::{Staged, discarded};
use crate::volume::{LocalVolume, Volume};

const CURRENT: &str = "current-";
/// A step of a vacuum copies about so many bytes. Flushes wait meanwhile.
const STEP_BYTES: usize = 1 << 20;

/// A generation that is being filled. Its files are removed when it is dropped.
#[derive(Debug)]
pub(super) struct Next {
    generation: Option<Generation>,
    /// The state's directory, as long as no other opening of it can have reused the generation's number.
    dir: Weak<PathBuf>,
}

impl Next {
    fn generation(&self) -> &Generation {
        self.generation.as_ref().expect("it is taken only at the end")
    }
}

impl Drop for Next {
    fn drop(&mut self) {
        let number = self.generation.take().map(|generation| generation.number);
        if let Some((dir, number)) = self.dir.upgrade().zip(number) {
            // Otherwise the next opening removes it.
            let _ = Generation::remove(&dir, number);
        }
    }
}

impl Staged for Next {
    fn add(&mut self, rows: Vec<Row>) -> Result<(), Fault> {
        // Of several rows with one key, the last applies.
        let mut changes = BTreeMap::new();
        changes.extend(rows.iter().map(|(key, value)| (&**key, Some(&**value))));
        self.generation().apply(FILLING, changes.into_iter(), false)
    }
}

/// A vacuum in progress.
#[derive(Debug)]
pub(super) struct Vacuum {
    next: Next,
    /// The last key that was copied.
    last: Option<Vec<u8>>,
}

impl Vacuum {
    /// Applies a flush to the rows that are copied already. A fault ends the vacuum at its next step.
    pub fn follow<'a>(&mut self, changes: impl Iterator<Item = (&'a [u8], Option<&'a [u8]>)>) {
        let copied = changes.take_while(|(key, _)| Some(*key) <= self.last.as_deref());
        if let Err(fault) = self.next.generation().apply(FILLING, copied, false) {
            self.next.generation().database.poison(&fault);
        }
    }
}

impl Disk {
    /// See [`crate::State::stage`].
    pub(super) fn begin_stage(&self) -> Result<Next, Fault> {
        let mut writer = lock(&self.writer);
        let next = self.next(&mut writer)?;
        writer.staged = Some(next.generation().number);
        Ok(next)
    }

    /// See [`crate::State::install`].
    pub(super) fn install_stage(&self, next: Next) -> Result<(), Fault> {
        let mut writer = lock(&self.writer);
        if writer.staged != Some(next.generation().number) || next.dir.as_ptr() != Arc::as_ptr(&self.path) {
            return Err(discarded());
        }
        writer.vacuum = None;
        // First, so that no pin returns a row of the new generation.
        let mut pins = self.pins.lock();
        pins.invalidate();
        let old = self.switch(&mut writer, next)?;
        *self.write_overlay() = Overlay::default();
        drop(pins);
        Generation::remove(&self.path, old)
    }

    /// See [`crate::State::vacuum`].
    pub(super) fn vacuum_step(&self, is_first_step: bool) -> Result<bool, Fault> {
        let mut writer = lock(&self.writer);
        let mut vacuum = match writer.vacuum.take().filter(|_| !is_first_step) {
            Some(vacuum) => vacuum,
            None => Vacuum { next: self.next(&mut writer)?, last: None },
        };
        let mut rows = Vec::new();
        let mut bytes = 0;
        let from = vacuum.last.as_deref().map_or(Unbounded, Excluded);
        for row in self.current()?.range((from, Unbounded), false, |_| false) {
            let (key, value) = row?;
            bytes += key.len() + value.as_ref().map_or(0, Vec::len);
            rows.push((key, value));
            if bytes >= STEP_BYTES {
                break;
            }
        }
        let copies = rows.iter().map(|(key, value)| (key.as_slice(), value.as_deref()));
        vacuum.next.generation().apply(FILLING, copies, false)?;
        if bytes >= STEP_BYTES {
            vacuum.last = rows.pop().map(|(key, _)| key);
            writer.vacuum = Some(vacuum);
            return Ok(true);
        }
        // The copy has counted the rows that it got.
        let copied = vacuum.next.generation().tally()?;
        self.with_current(|current| current.compare(copied, current.tally()?))?;
        let old = self.switch(&mut writer, vacuum.next)?;
        Generation::remove(&self.path, old)?;
        writer.journal.remove_rows().map(|()| false)
    }

    fn next(&self, writer: &mut Writer) -> Result<Next, Fault> {
        self.current()?;
        writer.generations += 1;
        let generation =
            Generation::create(&self.path, writer.generations, self.cache_bytes, self.is_finished)?;
        Ok(Next { generation: Some(generation), dir: Arc::downgrade(&self.path) })
    }

    /// Makes a generation current, on disk and for readers. Returns the number of the previous one, which is closed.
    fn switch(&self, writer: &mut Writer, mut next: Next) -> Result<u64, Fault> {
        let old = self.current()?;
        // A number that the journal does not contain, so that the journal is not applied again.
        next.generation().apply(writer.last + 1, std::iter::empty(), false)?;
        // From here on, either may be the current one after a fault. The next opening finds out.
        let new = next.generation.take().expect("it is taken only here");
        let name = |number: u64| self.path.join(format!("{CURRENT}{number}"));
        let named = match old.number {
            0 => std::fs::File::create(name(new.number)).map(drop),
            number => std::fs::rename(name(number), name(new.number)),
        };
        let named = named.and_then(|()| sync_dir(&self.path)).map_err(|error| io_fault(&self.path, &error));
        named.inspect_err(|fault| old.database.poison(fault))?;
        writer.last += 1;
        *self.write_current() = Ok(Arc::new(new));
        self.readers.wait_for_earlier();
        Ok(old.number)
    }
}

/// The number of the current generation.
pub(super) fn current_number(dir: &Path) -> Result<u64, Fault> {
    let number = |path: PathBuf| path.file_name()?.to_str()?.strip_prefix(CURRENT)?.parse().ok();
    Ok(LocalVolume
        .list(dir)
        .map_err(|error| io_fault(dir, &error))?
        .into_iter()
        .find_map(number)
        .unwrap_or(0))
}
