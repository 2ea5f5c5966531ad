//! Snapshots of a state that is larger than the default limit of a pin.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::ops::Bound::Unbounded;

use store::{Batch, Disk, State};

/// Together more than the 256 MiB that a pin may always preserve.
const ROWS: u8 = 33;
const VALUE_BYTES: usize = 8 << 20;

#[test]
fn a_snapshot_of_a_large_state_outlasts_changes_of_all_its_rows() {
    // Not compressible, because the limit follows the size on disk.
    let noise = |n: usize| BuildHasherDefault::<DefaultHasher>::default().hash_one(n).to_be_bytes();
    let value: Vec<u8> = (0..VALUE_BYTES / 8).flat_map(noise).collect();
    let dir = tempfile::tempdir().unwrap();
    // Finished rows, as most of a large state are. sled would write each of them several times.
    let disk = Disk::open_with(dir.path(), 8 << 20, |_, _| true).unwrap();
    disk.replace(&mut (0..ROWS).map(|key| Ok((vec![key], value.clone())))).unwrap();
    let pin = disk.pin(Unbounded).unwrap();
    disk.commit(Batch { rows: (0..ROWS).map(|key| (vec![key], None)).collect() }).unwrap();
    let mut read = 0;
    while let Some(rows) = disk.pinned(&pin, 4).unwrap() {
        read += rows.iter().filter(|(_, found)| *found == value).count();
    }
    assert_eq!(read, usize::from(ROWS));
}
