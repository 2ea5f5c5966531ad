//! The format of shipped changes: the encrypted stream of an archive, with a [`Head`] and then parts. A part is the number of a group
//! (`u32`), the length of its frames (`u32`), both little-endian, and the frames of a [`replica::LogPart`].

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Read, Write};

use anyhow::Context;
use protocol::Timestamp;
use replica::{Cut, LogPosition, Written};
use serde::{Deserialize, Serialize};
use token::ClusterKey;

use crate::archive::{self, Behind, Sealer};

/// A cut of all groups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Point {
    pub at: Timestamp,
    /// The epochs of the store and of its instance. After a restore or a copy, the same positions mean other entries.
    pub lineage: (u64, Option<Timestamp>),
    pub positions: BTreeMap<String, LogPosition>,
    /// What each group had written, unless its state could not be read.
    pub written: BTreeMap<String, Written>,
    /// The groups that are not part of the cut. They keep their earlier positions.
    pub behind: Behind,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Head {
    pub from: Point,
    pub to: Point,
    /// The turns that operators have skipped, by group.
    pub skipped: BTreeMap<String, BTreeSet<u64>>,
}

impl Point {
    /// The epoch of its instance, as in the names of objects.
    pub fn epoch(&self) -> Timestamp {
        self.lineage.1.unwrap_or_default()
    }

    /// Whether a group has activated other rules between the two. No program could replay the entries of both.
    fn has_other_rules_than(&self, other: &Self) -> bool {
        self.written.iter().any(|(group, Written { rules, .. })| {
            other.written.get(group).is_some_and(|other| other.rules != *rules && other.rules.is_set())
        })
    }

    pub fn indexes(&self) -> BTreeMap<String, u64> {
        self.positions.iter().map(|(group, position)| (group.clone(), position.index)).collect()
    }
}

/// Writes the entries that lead to a cut. Returns `false` if the logs do not have them, or the rules have changed. Blocks.
pub(crate) fn write(head: &Head, cut: &Cut, key: &ClusterKey, to: &mut dyn Write) -> anyhow::Result<bool> {
    if head.from.lineage != head.to.lineage
        || head.to.has_other_rules_than(&head.from)
        || !head.from.positions.keys().eq(head.to.positions.keys())
    {
        return Ok(false);
    }
    let runtime = tokio::runtime::Handle::current();
    let mut sealer = Sealer::begin(key, to)?;
    archive::write_head(&mut sealer, head)?;
    for (number, (group, end)) in (0u32..).zip(&head.to.positions) {
        let mut position = head.from.positions[group];
        while position != *end {
            let Some(part) = runtime.block_on(cut.read(group, position))? else { return Ok(false) };
            sealer.write_all(&number.to_le_bytes())?;
            sealer.write_all(&u32::try_from(part.frames.len())?.to_le_bytes())?;
            sealer.write_all(&part.frames)?;
            position = part.last;
        }
    }
    sealer.finish().map(|()| true)
}

pub(crate) struct Reader<'a> {
    pub head: Head,
    opened: BufReader<Box<dyn Read + 'a>>,
}

impl<'a> Reader<'a> {
    pub fn open(key: &ClusterKey, from: impl Read + 'a) -> anyhow::Result<Self> {
        let mut opened = archive::open(key, BufReader::new(from))?;
        Ok(Self { head: archive::read_head(&mut opened)?, opened: BufReader::new(Box::new(opened)) })
    }

    /// The next group and its frames. `None` at the authenticated end.
    pub fn next_part(&mut self) -> anyhow::Result<Option<(String, Vec<u8>)>> {
        if self.opened.fill_buf()?.is_empty() {
            return Ok(None);
        }
        let mut number = [0; 4];
        let mut length = [0; 4];
        self.opened.read_exact(&mut number)?;
        self.opened.read_exact(&mut length)?;
        let group = self
            .head
            .to
            .positions
            .keys()
            .nth(u32::from_le_bytes(number) as usize)
            .context("a part of no group")?
            .clone();
        let mut frames = vec![0; u32::from_le_bytes(length) as usize];
        self.opened.read_exact(&mut frames)?;
        Ok(Some((group, frames)))
    }

    /// Reads to the end.
    pub fn verify(mut self) -> anyhow::Result<Head> {
        archive::read_to_end(&mut self.opened).map(|()| self.head)
    }
}
