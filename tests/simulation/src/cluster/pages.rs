//! The content of a file, in pages that copies of it share.

use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::sync::Arc;

use rustix::fs::{SeekFrom, seek};
use rustix::io::Errno;

pub const PAGE: usize = 4096;
pub const ZEROS: [u8; PAGE] = [0; PAGE];

/// Absent pages are zeros.
#[derive(Debug, Clone, Default)]
pub struct Pages {
    pub length: usize,
    pub pages: BTreeMap<usize, Arc<[u8; PAGE]>>,
}

impl Pages {
    /// Reads a file of the host. It skips holes: fjall's journal begins as one of 64 MiB.
    pub fn read(path: &Path) -> io::Result<Self> {
        let file = File::open(path)?;
        let mut read = Self { length: file.metadata()?.len() as usize, pages: BTreeMap::new() };
        let mut number = 0;
        loop {
            number = match seek(&file, SeekFrom::Data((number * PAGE) as u64)) {
                Err(Errno::NXIO) => return Ok(read),
                at => at? as usize / PAGE,
            };
            let mut page = ZEROS;
            if file.read_at(&mut page, (number * PAGE) as u64)? > 0 && page != ZEROS {
                read.pages.insert(number, Arc::new(page));
            }
            number += 1;
        }
    }

    /// Creates a file of the host.
    pub fn write(&self, path: &Path) -> io::Result<()> {
        let file = File::create_new(path)?;
        self.pages
            .iter()
            .try_for_each(|(number, page)| file.write_all_at(&**page, (number * PAGE) as u64))?;
        file.set_len(self.length as u64)
    }
}
