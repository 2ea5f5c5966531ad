//! Reads what `record.c` has written.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

/// Bytes that a process wrote.
#[derive(Debug, Clone, Copy)]
pub enum Data<'a> {
    Bytes(&'a [u8]),
    Zeroes(usize),
}

/// One call of the recorded process.
#[derive(Debug, Clone, Copy)]
pub enum Call<'a> {
    CreateFile {
        path: &'a Path,
        inode: u64,
    },
    CreateDirectory {
        path: &'a Path,
        inode: u64,
    },
    /// `synchronous`: the data was on disk when the call returned.
    Write {
        inode: u64,
        offset: u64,
        data: Data<'a>,
        synchronous: bool,
    },
    Truncate {
        inode: u64,
        length: u64,
    },
    Sync {
        inode: u64,
    },
    FailedSync {
        inode: u64,
    },
    Rename {
        from: &'a Path,
        to: &'a Path,
    },
    Remove {
        path: &'a Path,
    },
}

impl Data<'_> {
    pub fn len(&self) -> usize {
        match self {
            Self::Bytes(bytes) => bytes.len(),
            Self::Zeroes(length) => *length,
        }
    }
}

const HEAD_BYTES: usize = 24;

/// The calls in a trace, in their order.
pub fn calls(trace: &[u8]) -> Vec<Call<'_>> {
    let mut rest = trace;
    let mut calls = Vec::new();
    while let Some((head, after)) = rest.split_first_chunk::<HEAD_BYTES>() {
        let field = |at: usize| u64::from_le_bytes(head[at..at + 8].try_into().unwrap());
        let name_length = usize::from(u16::from_le_bytes([head[2], head[3]]));
        let length = u32::from_le_bytes(head[4..8].try_into().unwrap()) as usize;
        let (inode, offset) = (field(8), field(16));
        let (zeroes, synchronous) = (head[1] & 1 != 0, head[1] & 2 != 0);
        let (name, after) = after.split_at(name_length);
        let path = Path::new(OsStr::from_bytes(name));
        let (data, after) = if zeroes { (&[][..], after) } else { after.split_at(length) };
        rest = after;
        calls.push(match head[0] {
            1 => Call::CreateFile { path, inode },
            2 => {
                let data = if zeroes { Data::Zeroes(length) } else { Data::Bytes(data) };
                Call::Write { inode, offset, data, synchronous }
            }
            3 => Call::Truncate { inode, length: offset },
            4 => Call::Sync { inode },
            5 => Call::Rename { from: path, to: Path::new(OsStr::from_bytes(data)) },
            6 => Call::Remove { path },
            7 => Call::CreateDirectory { path, inode },
            8 => Call::FailedSync { inode },
            other => panic!("an unknown call: {other}"),
        });
    }
    assert!(rest.is_empty(), "the trace is cut off");
    calls
}
