//! Opens and closes the log that all groups of a node share.
//!
//! A clean stop writes the log's [summary](LogSummary) to `DATA/log-summary`. While that file exists, nothing depends on `DATA/log`:
//! if the log is damaged, missing or cut short, the next start makes a new one from the summary. No vote and no entry is lost, so
//! this is also safe for a node of a cluster. The start deletes the file before anything is written to the log, so after a crash there
//! is no summary, and the log is needed.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::sync::Arc;

use anyhow::anyhow;
use local_files::write_private;
use store::{Fault, LocalVolume, LogSettings, LogStorage, LogSummary, NodeLog, SegmentLogStorage};

use crate::damage::{DAMAGED, Remedies, move_over};
use crate::restore;

pub(crate) const FOLDER: &str = "log";
pub(crate) const SUMMARY: &str = "log-summary";

/// Whether a stopped server's data depends on its log: it was not stopped cleanly, or the summary is damaged too.
pub fn is_needed(data: &Path) -> bool {
    summary(data).is_none()
}

/// Opens the log of a single machine.
pub(crate) fn open_single(data: &Path, drop_unsynced: bool) -> anyhow::Result<Arc<NodeLog>> {
    if is_needed(data) && is_missing(data) {
        return Err(error(
            data,
            &Fault::Corrupt(format!("{} is missing or empty", data.join(FOLDER).display())),
        ));
    }
    open(data, drop_unsynced).map_err(|fault| error(data, &fault))
}

/// Opens the log, and repairs it after a clean stop.
pub(crate) fn open(data: &Path, drop_unsynced: bool) -> Result<Arc<NodeLog>, Fault> {
    let dir = data.join(FOLDER);
    let opened = open_folder(&dir, drop_unsynced);
    let log = match summary(data) {
        Some(summary) if !opened.as_ref().is_ok_and(|log| log.position() >= summary.position()) => {
            let why = opened.err().map_or_else(|| "its end is missing".to_owned(), |fault| fault.to_string());
            set_aside(data, &data.join(DAMAGED))?;
            summary.write_to(&SegmentLogStorage::open(Arc::new(LocalVolume), &dir)?)?;
            tracing::warn!(
                why,
                "audit: the damaged log was replaced, and nothing is lost, because the server was stopped cleanly"
            );
            open_folder(&dir, drop_unsynced)?
        }
        Some(_) | None => opened?,
    };
    forget_summary(data).map_err(|error| Fault::Io(format!("{}: {error}", data.join(SUMMARY).display())))?;
    Ok(log)
}

/// Closes the log, and writes its summary. Blocks.
pub(crate) fn close(data: &Path, log: &NodeLog) {
    let file = data.join(SUMMARY);
    let summary = log.close_with_summary().map_err(|fault| anyhow!("{fault}"));
    if let Err(error) = summary.and_then(|summary| write_private(&file, summary.bytes())) {
        let _ = fs::remove_file(file.with_extension("new"));
        tracing::warn!("the next start needs the log, because its summary was not written: {error:#}");
    }
}

/// Deletes the summary durably.
pub(crate) fn forget_summary(data: &Path) -> std::io::Result<()> {
    let file = data.join(SUMMARY);
    // A crash during a stop may have left a part of one.
    let _ = fs::remove_file(file.with_extension("new"));
    match fs::remove_file(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed.and_then(|()| fs::File::open(data)?.sync_all()),
    }
}

/// The error of a log that cannot be opened, with its remedy.
pub(crate) fn error(data: &Path, fault: &Fault) -> anyhow::Error {
    match fault {
        Fault::Io(_) | Fault::DiskFull(_) => anyhow!("the log: {fault}"),
        Fault::Corrupt(_) => anyhow!("the log: {fault}. {}", Remedies::of_stopped(data).log()),
    }
}

fn summary(data: &Path) -> Option<LogSummary> {
    // Without the states, it is left over from an earlier store.
    let bytes = fs::read(data.join(SUMMARY)).ok().filter(|_| data.join("groups").exists())?;
    LogSummary::from_bytes(bytes).ok()
}

fn open_folder(dir: &Path, drop_unsynced: bool) -> Result<Arc<NodeLog>, Fault> {
    let rows: Arc<dyn LogStorage> = Arc::new(SegmentLogStorage::open(Arc::new(LocalVolume), dir)?);
    let rows: Arc<dyn LogStorage> =
        if drop_unsynced { Arc::new(store::UnsyncedLogStorage::new(rows)) } else { rows };
    NodeLog::with_storage(rows, LogSettings::default())
}

/// Whether the store has run, and its log has no rows. A new or restored store has none either.
fn is_missing(data: &Path) -> bool {
    let mut files = fs::read_dir(data.join(FOLDER)).into_iter().flatten().flatten();
    let has_rows = files.any(|file| file.path().extension().is_some_and(|extension| extension == "rows"));
    !has_rows
        && restore::store_of(data, "auth/0").exists()
        && restore::open_store(data, "auth/0")
            .is_ok_and(|state| consensus::applied_index(&state).is_ok_and(|applied| applied.is_some()))
}

/// Moves the log into the folder `kept`.
pub(crate) fn set_aside(data: &Path, kept: &Path) -> Result<(), Fault> {
    let dir = data.join(FOLDER);
    // An empty folder is not worth keeping.
    if !dir.exists() || dir.read_dir().is_ok_and(|mut files| files.next().is_none()) {
        return Ok(());
    }
    // A link or a mount point stays: the log is on a disk of its own.
    if dir.is_symlink() || move_over(&dir, &kept.join(FOLDER)).is_err() {
        store::set_log_aside(&LocalVolume, &dir)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use store::Record;

    use super::*;

    fn vote(log: &NodeLog, term: u8) {
        log.submit(&Arc::from("auth/0"), Record::Vote(Arc::from([term])), None);
        log.sync().unwrap();
    }

    fn overwrite_rows(dir: &Path, with: impl Fn(Vec<u8>) -> Vec<u8>) {
        for file in dir.read_dir().unwrap().map(|entry| entry.unwrap().path()) {
            fs::write(&file, with(fs::read(&file).unwrap())).unwrap();
        }
    }

    #[test]
    fn after_a_clean_stop_any_damage_is_repaired_and_after_a_crash_the_log_is_kept() {
        let data = tempfile::tempdir().unwrap();
        let (data, dir) = (data.path(), data.path().join(FOLDER));
        fs::create_dir(data.join("groups")).unwrap();
        let damages: [fn(&Path); 5] = [
            |dir| fs::remove_dir_all(dir).unwrap(),
            |dir| overwrite_rows(dir, |_| Vec::new()),
            |dir| overwrite_rows(dir, |bytes| vec![0; bytes.len()]),
            |dir| overwrite_rows(dir, |bytes| bytes.iter().take(4096).map(|byte| !byte).collect()),
            |dir| fs::remove_dir_all(dir).and_then(|()| fs::write(dir, "a file")).unwrap(),
        ];
        let mut log = open(data, false).unwrap();
        for (term, damage) in (1..).zip(damages) {
            vote(&log, term);
            let position = log.position();
            close(data, &log);
            assert!(!is_needed(data));
            damage(&dir);
            log = open(data, false).unwrap();
            assert_eq!(log.vote("auth/0"), Some(Arc::from([term])));
            assert!(log.position() > position && is_needed(data), "damage {term}");
        }

        vote(&log, 9);
        drop(log);
        assert_eq!(open(data, false).unwrap().vote("auth/0"), Some(Arc::from([9])));
        let files: Vec<_> = dir.read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
        let rows = files.iter().find(|file| file.extension().is_some()).unwrap();
        fs::remove_file(rows).unwrap();
        assert!(matches!(open(data, false), Err(Fault::Corrupt(_))));
        assert_eq!(dir.read_dir().unwrap().count(), files.len() - 1);
    }
}
