//! A running digest of all that a group's turns have written. Two programs that run the same entries by the same rules have the same
//! digest, so a difference shows a rule that changed without a new number, or one that is not deterministic.

use std::collections::VecDeque;

use protocol::codec;
use serde::{Deserialize, Serialize};

use super::{EngineCore, lock};
use crate::turn::TurnOutput;
use crate::turn_rows::Overlay;

/// A replica remembers the digests after so many turns: several seconds of the busiest group.
const REMEMBERED_MAX: usize = 16_384;

/// The digest after a number of turns. Refused turns do not count.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("{:016x} after {} turns", self.hash, self.turns)]
pub struct Digest {
    pub turns: u64,
    pub hash: u64,
}

impl Digest {
    /// The digest after one more turn.
    pub(super) fn with(self, writes: &Overlay, output: &TurnOutput) -> Self {
        // One buffer is hashed much faster than many short parts.
        let mut bytes = Vec::with_capacity(4096);
        let mut add = |kind: u8, part: &[u8]| {
            bytes.push(kind);
            bytes.extend((part.len() as u32).to_le_bytes());
            bytes.extend_from_slice(part);
        };
        for (key, value) in writes {
            add(b'k', key);
            value.iter().for_each(|value| add(b'v', value));
        }
        for outgoing in &output.outgoing {
            add(b'o', outgoing.content());
        }
        for (at, timer) in &output.timers {
            add(b'a', &at.millis().to_le_bytes());
            add(b't', timer);
        }
        Self { turns: self.turns + 1, hash: codec::hash128(&[&self.hash.to_le_bytes(), &bytes]) as u64 }
    }
}

/// The digests after the latest turns, oldest first, each with the index of its entry (0 if that is not known).
#[derive(Default)]
pub(super) struct RecentDigests(VecDeque<(Digest, u64)>);

impl RecentDigests {
    /// For a state that was just opened.
    pub fn starting_at(digest: Digest) -> Self {
        Self([(digest, 0)].into())
    }

    pub fn extend(&mut self, digests: Vec<(Digest, u64)>) {
        self.0.extend(digests);
        self.0.drain(..self.0.len().saturating_sub(REMEMBERED_MAX));
    }
}

impl EngineCore {
    /// The digest of the turns that were committed.
    pub fn digest(&self) -> Digest {
        lock(&self.digests).0.back().map(|(digest, _)| *digest).unwrap_or_default()
    }

    /// The digest after so many turns, and the index of the last one's entry. `None` if that is yet to come, or too long ago.
    pub fn digest_after(&self, turns: u64) -> Option<(Digest, u64)> {
        let recent = &lock(&self.digests).0;
        let position = turns.checked_sub(recent.front()?.0.turns)?;
        recent.get(usize::try_from(position).ok()?).copied()
    }
}
