//! Frames: how rows are laid out in a segment file.
//!
//! Each frame begins on a block of its own, so that a torn write of a row damages no other row. A frame is `crc32 of
//! the rest u32 | kind u8 | format version u8 | zeroes u16 | length of the content u64 | log id u64 | number u64`,
//! followed by the content and by zeroes up to the next block. All little-endian.
//!
//! Two kinds:
//! - a row;
//! - a synced mark behind the last row: all rows up to its number are on disk. It is written after the sync and not
//!   synced itself; the next row overwrites it.
//!
//! The log id is random and never leaves the node. Content that callers store can therefore not pass for a frame.

/// Size of the blocks to which frames are aligned, in bytes: the largest common physical sector, and a page.
pub(super) const BLOCK_BYTES: u64 = 4096;
pub(super) const FRAME_BYTES: usize = 32;
const VERSION: u8 = 1;
const ROW: u8 = 1;
const SYNCED: u8 = 2;

/// A valid frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Frame {
    /// Row `number`, with the length of its content in bytes.
    Row { number: u64, length: u64 },
    /// All rows up to `number` were synced.
    Synced { number: u64 },
}

impl Frame {
    /// The frame at the beginning of `bytes`, with the id of its log, if it is complete and undamaged.
    pub(super) fn read(bytes: &[u8]) -> Option<(Self, u64)> {
        let (head, rest) = bytes.split_first_chunk::<FRAME_BYTES>()?;
        let field = |at: usize| u64::from_le_bytes(head[at..at + 8].try_into().expect("eight bytes"));
        let length = field(8);
        let log = field(16);
        let number = field(24);
        if head[5] != VERSION || head[6..8] != [0; 2] {
            return None;
        }
        let content = rest.get(..usize::try_from(length).ok()?)?;
        if checksum(&head[4..], content) != head[..4] {
            return None;
        }
        match head[4] {
            ROW => Some((Self::Row { number, length }, log)),
            SYNCED => Some((Self::Synced { number }, log)),
            _ => None,
        }
    }
}

/// The frame of a row, up to the end of its last block.
pub(super) fn row(log: u64, number: u64, content: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(framed_length(content.len() as u64) as usize);
    bytes.extend_from_slice(&head(ROW, log, number, content));
    bytes.extend_from_slice(content);
    bytes.resize(framed_length(content.len() as u64) as usize, 0);
    bytes
}

/// A synced mark.
pub(super) fn synced(log: u64, number: u64) -> [u8; FRAME_BYTES] {
    head(SYNCED, log, number, &[])
}

/// Length of a row's frame in the file, in bytes.
pub(super) fn framed_length(content: u64) -> u64 {
    (content + FRAME_BYTES as u64).next_multiple_of(BLOCK_BYTES)
}

fn head(kind: u8, log: u64, number: u64, content: &[u8]) -> [u8; FRAME_BYTES] {
    let mut head = [0; FRAME_BYTES];
    head[4] = kind;
    head[5] = VERSION;
    head[8..16].copy_from_slice(&(content.len() as u64).to_le_bytes());
    head[16..24].copy_from_slice(&log.to_le_bytes());
    head[24..].copy_from_slice(&number.to_le_bytes());
    let sum = checksum(&head[4..], content);
    head[..4].copy_from_slice(&sum);
    head
}

fn checksum(head: &[u8], content: &[u8]) -> [u8; 4] {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(head);
    hasher.update(content);
    hasher.finalize().to_le_bytes()
}
