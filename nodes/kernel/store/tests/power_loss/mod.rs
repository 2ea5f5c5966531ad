//! Power cuts at any moment. A process writes a log and a state, and each of its calls that changes a file is recorded:
//! those of our own files, and those of sled and fjall. From the record follow the files that a power cut at any of these calls may
//! leave (see [`simulated_disk`]). The log and the state are opened with each of them, and must contain everything that was
//! acknowledged, and nothing that was removed.
//!
//! `tests/run all-power-cuts` runs 10,000 cuts in each test. The engines' threads make each record different, so a seed does not
//! repeat a failure. A test therefore stops at the first record with one, and keeps that record and the files of its failed cuts.

pub mod random;
mod simulated_disk;
mod trace;
mod workload;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, mpsc};
use std::time::Duration;

use random::Random;
use simulated_disk::SimulatedDisk;
use store::{Batch, State};
use trace::{Call, Data};
use workload::{Entries, Rows};

/// Cuts where `POWER_CUTS` does not say otherwise.
const CUTS: u64 = 80;
/// Cuts of each recorded process, at most.
const CUTS_PER_TRACE: u64 = 1000;
/// Steps of each recorded process.
const STEPS: u64 = 160;
/// Under seeds with this bit, some syncs fail and others hang.
const SYNC_FAULTS: u64 = 1 << 33;
/// An image that does not open within this time counts as hanging.
const OPEN_MAX: Duration = Duration::from_secs(120);

/// The files after a power cut, and what they must contain.
struct Image {
    cut: u64,
    dir: PathBuf,
    /// The log and the state as acknowledged, or as of the step that was not.
    entries: [Entries; 2],
    rows: [Rows; 2],
    seed: u64,
}

#[test]
#[ignore = "the process that the other test records"]
fn workload() {
    let variable = |name: &str| std::env::var(name).expect("started by the other test");
    workload::run(Path::new(&variable("RECORD_ROOT")), variable("SEED").parse().unwrap(), STEPS);
}

#[test]
fn nothing_acknowledged_is_lost_in_a_power_cut() {
    cut_power_often(Path::new(env!("CARGO_TARGET_TMPDIR")), 0);
}

#[test]
fn nothing_acknowledged_is_lost_after_syncs_that_fail_or_hang() {
    cut_power_often(Path::new(env!("CARGO_TARGET_TMPDIR")), SYNC_FAULTS);
}

/// Such as a file system in memory, which has no attribute for synchronous updates of a file.
#[test]
fn nothing_acknowledged_is_lost_where_the_file_system_lacks_synchronous_updates() {
    cut_power_often(Path::new("/dev/shm"), 1 << 32 | SYNC_FAULTS);
}

/// Records processes whose files are in `place`, with seeds from `first` on, and cuts their power.
fn cut_power_often(place: &Path, first: u64) {
    let cuts: u64 = std::env::var("POWER_CUTS").map_or(CUTS, |cuts| cuts.parse().unwrap());
    let scratch = tempfile::tempdir_in(place).unwrap();
    let recorder = scratch.path().join("record.so");
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/power_loss/record.c");
    let built =
        Command::new("cc").args(["-shared", "-fPIC", "-O1", "-o"]).args([&recorder, &source]).status();
    assert!(built.expect("a C compiler").success());
    for trace in 0..cuts.div_ceil(CUTS_PER_TRACE) {
        cut(scratch.path(), &recorder, first + trace, CUTS_PER_TRACE.min(cuts - trace * CUTS_PER_TRACE));
    }
}

/// Records a process, cuts its power `count` times, and checks the files.
fn cut(scratch: &Path, recorder: &Path, seed: u64, count: u64) {
    let root = scratch.join(format!("recorded-{seed}"));
    std::fs::create_dir(&root).unwrap();
    let root = root.canonicalize().unwrap();
    let file = scratch.join("trace");
    let recorded = Command::new(std::env::current_exe().unwrap())
        .args(["power_loss::workload", "--exact", "--ignored", "--nocapture"])
        .env("LD_PRELOAD", recorder)
        .env("RECORD_ROOT", &root)
        .env("RECORD_FILE", &file)
        .env("SEED", seed.to_string())
        .envs((seed & SYNC_FAULTS != 0).then(|| ("SYNC_FAULT_SEED", seed.to_string())))
        .output()
        .unwrap();
    assert!(recorded.status.success(), "{}", String::from_utf8_lossy(&recorded.stderr));
    let trace = std::fs::read(&file).unwrap();
    let calls = trace::calls(&trace);
    let has_faults = calls.iter().any(|call| matches!(call, Call::FailedSync { .. }));
    assert_eq!(has_faults, seed & SYNC_FAULTS != 0);
    println!("seed {seed}: {} calls, {} MB", calls.len(), trace.len() >> 20);
    // Memory, where there is enough of it: nothing here needs to survive.
    let shared = Path::new("/dev/shm");
    let images = tempfile::tempdir_in(if shared.is_dir() { shared } else { scratch }).unwrap();
    let failures = Mutex::new(Vec::new());
    let (sender, receiver) = mpsc::sync_channel::<Image>(2);
    let receiver = Mutex::new(receiver);
    std::thread::scope(|scope| {
        // Dropped at the end, so that the other threads return.
        let sender = sender;
        let (receiver, failures) = (&receiver, &failures);
        for _ in 0..std::thread::available_parallelism().map_or(2, usize::from) {
            scope.spawn(move || {
                loop {
                    let Ok(image) = receiver.lock().unwrap().recv() else { return };
                    if let Err(why) = check(&image) {
                        failures.lock().unwrap().push((image.cut, why));
                    }
                    std::fs::remove_dir_all(&image.dir).unwrap();
                }
            });
        }
        images_of(&calls, &root, images.path(), seed, 0..count, |image| sender.send(image).unwrap());
    });
    let failures = failures.into_inner().unwrap();
    if !failures.is_empty() {
        // Made again, because the checks have changed them.
        let kept = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap().keep();
        images_of(&calls, &root, &kept, seed, failures.iter().map(|(cut, _)| *cut), drop);
        std::fs::copy(&file, kept.join("trace")).unwrap();
        panic!("seed {seed}: these cuts lost data, and are in {}: {failures:#?}", kept.display());
    }
}

/// Produces the files after each of the power cuts with these numbers.
fn images_of(
    calls: &[Call<'_>],
    root: &Path,
    images: &Path,
    seed: u64,
    cuts: impl Iterator<Item = u64>,
    mut emit: impl FnMut(Image),
) {
    let mut places: Vec<(u64, u64)> =
        cuts.map(|cut| (place(calls, &mut Random::new(seed, cut)), cut)).collect();
    places.sort_unstable();
    let mut disk = SimulatedDisk::new(root);
    let mut acknowledged = None;
    let mut entries = [Entries::default(), Entries::default()];
    let mut rows = [Rows::default(), Rows::default()];
    entries[1].step(seed, None);
    rows[1].step(seed, None).unwrap();
    let mut places = places.into_iter().peekable();
    for (place, call) in calls.iter().enumerate() {
        while let Some((_, cut)) = places.next_if(|(at, _)| *at == place as u64) {
            let dir = images.join(format!("{cut}"));
            let is_acknowledgement =
                matches!(call, Call::Write { inode, .. } if Some(*inode) == acknowledged);
            let next = if is_acknowledgement { &Call::Sync { inode: 0 } } else { call };
            disk.cut_power(next, &mut Random::new(seed, cut + (1 << 40)), &dir);
            emit(Image { cut, dir, entries: entries.clone(), rows: rows.clone(), seed });
        }
        match call {
            Call::CreateFile { path, inode } if path.ends_with(workload::ACKNOWLEDGED) => {
                acknowledged = Some(*inode);
            }
            Call::Write { inode, data, .. } if Some(*inode) == acknowledged => match data {
                Data::Bytes(b"L") => {
                    entries[0].step(seed, None);
                    entries[1].step(seed, None);
                }
                Data::Bytes(b"S") => {
                    rows[0].step(seed, None).unwrap();
                    rows[1].step(seed, None).unwrap();
                }
                other => panic!("{other:?} was acknowledged"),
            },
            call => disk.apply(call),
        }
    }
}

/// The call during which the power fails: any, or more likely one that is near many written bytes.
fn place(calls: &[Call<'_>], random: &mut Random) -> u64 {
    let at = random.below(calls.len() as u64);
    if random.below(2) == 0 {
        return at;
    }
    let large = |call: &Call<'_>| matches!(call, Call::Write { data, .. } if data.len() > 100_000);
    let after = calls[at as usize..].iter().position(large).unwrap_or_default() as u64;
    (at + after + random.below(4)).min(calls.len() as u64 - 1)
}

/// Opens the files, on a thread of its own, which may hang.
fn check(image: &Image) -> Result<(), String> {
    let (dir, seed) = (image.dir.clone(), image.seed);
    let (entries, rows) = (image.entries.clone(), image.rows.clone());
    let (sender, receiver) = mpsc::channel();
    std::thread::spawn(move || {
        let checked =
            std::panic::catch_unwind(|| check_log(&dir, &entries, seed).and(check_state(&dir, &rows)));
        let _ = sender.send(checked.unwrap_or_else(|_| Err("it panicked".to_owned())));
    });
    receiver.recv_timeout(OPEN_MAX).unwrap_or_else(|_| Err("it hangs".to_owned()))
}

fn check_log(dir: &Path, entries: &[Entries; 2], seed: u64) -> Result<(), String> {
    let open = || workload::open_log(dir).map_err(|fault| format!("the log: {fault}"));
    let log = open()?;
    let mut found =
        entries.iter().find(|entries| entries.matches(&log)).ok_or("the log has other entries")?.clone();
    // It can be written again, over what the power cut has left.
    for _ in 0..3 {
        found.step(seed + 1, Some(&log));
        log.sync().map_err(|fault| format!("writing the log: {fault}"))?;
    }
    log.close();
    if found.matches(&*open()?) { Ok(()) } else { Err("the log lost later entries".to_owned()) }
}

fn check_state(dir: &Path, rows: &[Rows; 2]) -> Result<(), String> {
    let open = || workload::open_disk(dir).map_err(|fault| format!("the state: {fault}"));
    let read = |disk: &store::Disk, rows: &Rows| {
        rows.difference(disk).map_err(|fault| format!("the state: {fault}"))
    };
    let disk = open()?;
    let found = match (read(&disk, &rows[0])?, read(&disk, &rows[1])?) {
        (None, _) => &rows[0],
        (_, None) => &rows[1],
        (Some(acknowledged), Some(next)) => return Err(format!("the state at {acknowledged}; at {next}")),
    };
    let mut batch = Batch::default();
    batch.put(vec![255; 9], vec![1; 9000]);
    disk.commit(batch).and_then(|()| disk.flush()).map_err(|fault| format!("writing the state: {fault}"))?;
    disk.vacuum(true).map_err(|fault| format!("vacuuming the state: {fault}"))?;
    drop(disk);
    let disk = open()?;
    let mut batch = Batch::default();
    batch.remove(vec![255; 9]);
    disk.commit(batch).map_err(|fault| fault.to_string())?;
    match read(&disk, found)? {
        None => Ok(()),
        Some(difference) => Err(format!("the state, opened again: {difference}")),
    }
}
