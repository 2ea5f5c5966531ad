//! A scan that is blocked between its rows, as by a slow disk.

use std::ops::Bound::Unbounded;
use std::sync::mpsc::channel;
use std::time::Duration;

use super::*;

fn set_all(disk: &Disk, value: u8) {
    // Large, so that sled stores them in parts.
    disk.commit(Batch { rows: (0..50).map(|key| (vec![key], Some(vec![value; 5000]))).collect() }).unwrap();
}

/// Blocks a scan after its first row, commits a change of all rows, starts `write`, and commits again once `has_begun`.
fn blocked_scan(write: fn(&Disk), has_begun: fn(&Disk) -> bool) {
    let dir = tempfile::tempdir().unwrap();
    let disk = &Disk::open_with(dir.path(), 0, |key, value| key[0] % 2 == value[0] % 2).unwrap();
    set_all(disk, 1);
    disk.flush().unwrap();
    // With a pin, a commit also reads.
    let _pin = disk.pin(Unbounded);
    let rows = std::thread::scope(|scope| {
        let (committed, commits) = channel();
        disk.with_rows((Unbounded, Unbounded), 50, false, |rows| {
            let first = rows.next();
            scope.spawn(move || {
                set_all(disk, 2);
                let writer = scope.spawn(move || write(disk));
                while !has_begun(disk) {
                    std::thread::sleep(Duration::from_millis(1));
                }
                disk.commit(Batch { rows: vec![(vec![99], Some(vec![3]))] }).unwrap();
                assert_eq!(disk.scan(Unbounded, Unbounded, 1, false).unwrap()[0].1[0], 2);
                committed.send(writer).unwrap();
            });
            let writer = commits.recv_timeout(Duration::from_secs(60)).expect("a commit waits for the scan");
            // Time for a writer that does not wait.
            std::thread::sleep(Duration::from_millis(300));
            assert!(!writer.is_finished());
            first.into_iter().chain(rows).collect::<Result<Vec<_>, _>>()
        })
    });
    assert!(rows.unwrap() == Vec::from_iter((0..50).map(|key| (vec![key], vec![1; 5000]))));
}

#[test]
fn a_blocked_scan_delays_no_commit_and_sees_no_later_flush() {
    blocked_scan(|disk| disk.flush().unwrap(), |disk| disk.unflushed_bytes() == 0);
}

#[test]
fn a_blocked_scan_delays_no_commit_while_a_vacuum_ends() {
    blocked_scan(|disk| assert!(!disk.vacuum(true).unwrap()), |disk| disk.current().unwrap().number == 1);
}
