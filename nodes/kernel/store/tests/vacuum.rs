//! A vacuum leaves no bytes of old rows and entries in any file, and keeps all others.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use store::{Batch, Disk, LogSettings, NodeLog, Record, State};

const SECRET: &[u8] = b"Zebulon Quaxley";

fn files_with_secret(dir: &Path) -> Vec<PathBuf> {
    let found = |path: PathBuf| match std::fs::read(&path) {
        Ok(bytes) if bytes.windows(SECRET.len()).any(|window| window == SECRET) => vec![path],
        Ok(_) => Vec::new(),
        // It was renamed or removed meanwhile.
        Err(_) if !path.is_dir() => Vec::new(),
        Err(_) => files_with_secret(&path),
    };
    dir.read_dir().unwrap().flat_map(|entry| found(entry.unwrap().path())).collect()
}

fn set(state: &Disk, key: &[u8], value: Option<&[u8]>) {
    state.commit(Batch { rows: vec![(key.to_vec(), value.map(<[u8]>::to_vec))] }).unwrap();
}

fn vacuum(state: &Disk) {
    state.flush().unwrap();
    let mut is_first_step = true;
    while state.vacuum(std::mem::take(&mut is_first_step)).unwrap() {}
}

#[test]
fn changed_and_removed_rows_leave_the_database_the_files_and_the_journal() {
    let dir = tempfile::tempdir().unwrap();
    let state = Disk::open_with(dir.path(), 1 << 20, |key, _| key == b"in a file").unwrap();
    set(&state, b"in a file", Some(SECRET));
    set(&state, b"kept", Some(b"value"));
    vacuum(&state);
    set(&state, b"in the tree", Some(&SECRET.repeat(20)));
    state.flush().unwrap();
    set(&state, b"in a file", None);
    set(&state, b"in the tree", Some(b"other"));
    state.flush().unwrap();
    assert!(files_with_secret(dir.path()).len() >= 3, "{:?}", files_with_secret(dir.path()));

    vacuum(&state);
    assert_eq!(files_with_secret(dir.path()), [] as [PathBuf; 0]);
    drop(state);
    let state = Disk::open(dir.path(), 1 << 20).unwrap();
    let get = |key: &[u8]| state.get(key).unwrap();
    assert_eq!(get(b"in a file"), None);
    assert_eq!((get(b"kept"), get(b"in the tree")), (Some(b"value".to_vec()), Some(b"other".to_vec())));
}

#[test]
fn purged_entries_leave_the_segments_and_the_spare_files() {
    let dir = tempfile::tempdir().unwrap();
    let log = NodeLog::open(dir.path(), LogSettings::default()).unwrap();
    let (purged, quiet): (Arc<str>, Arc<str>) = ("purged/0".into(), "quiet/0".into());
    let megabyte = [SECRET, &[0; 1 << 20]].concat();
    for first in 0..10 {
        log.submit(&purged, Record::Batch { first, count: 1, bytes: megabyte.as_slice().into() }, None);
        if first == 8 {
            log.submit(&quiet, Record::Batch { first: 0, count: 1, bytes: b"kept".as_slice().into() }, None);
        }
        log.sync().unwrap();
    }
    log.submit(&purged, Record::Purge { upto: 9, mark: b"mark".as_slice().into() }, None);
    log.sync().unwrap();
    assert!(!files_with_secret(dir.path()).is_empty());

    log.vacuum().unwrap();
    assert_eq!(files_with_secret(dir.path()), [] as [PathBuf; 0]);
    drop(log);
    let log = NodeLog::open(dir.path(), LogSettings::default()).unwrap();
    assert_eq!(&*log.read(&quiet, 0, 1).unwrap()[0].bytes, b"kept");
    assert_eq!(log.purged(&purged).unwrap().0, 9);
}
