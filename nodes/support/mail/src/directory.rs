//! Writes mails as files: one `.eml` file per mail, named by its Message-ID.

use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use data_encoding::HEXLOWER;

/// The directory that mails are written to.
#[derive(Debug)]
pub(crate) struct Directory {
    path: PathBuf,
    /// The number of files that were given their final names.
    named: AtomicU64,
    /// How many of these names are on disk.
    synced: Mutex<u64>,
}

impl Directory {
    /// Creates the directory if it does not exist, accessible to its owner only.
    pub fn create(path: &Path) -> io::Result<Self> {
        create(path)?;
        Ok(Self { path: path.to_owned(), named: AtomicU64::new(0), synced: Mutex::new(0) })
    }

    /// Writes a mail atomically and durably.
    pub fn write(&self, message_id: &str, bytes: &[u8]) -> io::Result<()> {
        static COUNTER: AtomicU64 = AtomicU64::new(0);
        let number = COUNTER.fetch_add(1, Ordering::Relaxed);
        let temporary = self.path.join(format!(".{}-{number}.tmp", std::process::id()));
        let whole = match write_whole(&temporary, bytes) {
            // The directory was removed.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                create(&self.path).and_then(|()| write_whole(&temporary, bytes))
            }
            result => result,
        };
        let written = whole.and_then(|()| fs::rename(&temporary, self.path.join(file_name(message_id))));
        if written.is_err() {
            let _ = fs::remove_file(&temporary);
        }
        written?;
        self.sync(self.named.fetch_add(1, Ordering::SeqCst) + 1)
    }

    /// Returns once the first `number` names are on disk. Mails that are written at the same time share one sync: each waits for the
    /// one in progress, and the first of them syncs the names of all.
    fn sync(&self, number: u64) -> io::Result<()> {
        let mut synced = self.synced.lock().unwrap_or_else(PoisonError::into_inner);
        if *synced < number {
            let named = self.named.load(Ordering::SeqCst);
            File::open(&self.path)?.sync_all()?;
            *synced = named;
        }
        Ok(())
    }
}

/// A mail in a directory, or the remainder of one whose writing was interrupted.
#[derive(Debug)]
pub struct MailFile {
    path: PathBuf,
    /// The Message-ID with `_` for `@`, and a hash of it.
    pub name: String,
    /// Milliseconds since 1970.
    pub written_at_millis: i64,
}

/// The mails in a directory.
///
/// # Errors
/// If the directory cannot be read.
pub fn files_in(path: &Path) -> io::Result<Vec<MailFile>> {
    let mut files = Vec::new();
    for entry in path.read_dir()? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        // It may have been renamed or removed meanwhile.
        let Ok(written_at) = entry.metadata().and_then(|metadata| metadata.modified()) else { continue };
        if name.ends_with(".eml") || (name.starts_with('.') && name.ends_with(".tmp")) {
            let since = written_at.duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
            let written_at_millis = i64::try_from(since.as_millis()).unwrap_or(i64::MAX);
            files.push(MailFile { path: entry.path(), name, written_at_millis });
        }
    }
    Ok(files)
}

impl MailFile {
    /// The address in the header `To`. Empty if there is none, or the file is gone.
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn recipient(&self) -> io::Result<String> {
        let file = match File::open(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(String::new()),
            file => file?,
        };
        let lines = io::BufRead::lines(io::BufReader::new(file)).map_while(Result::ok);
        let mut header =
            lines.take_while(|line| !line.is_empty()).skip_while(|line| !line.starts_with("To:"));
        let first = header.next().unwrap_or_default();
        let to: String =
            std::iter::once(first).chain(header.take_while(|line| line.starts_with([' ', '\t']))).collect();
        let address = to.trim_start_matches("To:").rsplit('<').next().unwrap_or_default();
        Ok(address.trim().trim_end_matches('>').to_owned())
    }

    /// The whole mail. `None` if the file is gone or is no mail.
    pub fn read(&self) -> Option<crate::Received> {
        crate::Received::parse(&fs::read(&self.path).ok()?)
    }

    /// Deletes the file, unless it is gone.
    ///
    /// # Errors
    /// If the file system refuses.
    pub fn remove(self) -> io::Result<()> {
        fs::remove_file(&self.path)
            .or_else(|error| if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) })
    }
}

fn create(path: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(path)
}

/// File name for a Message-ID: readable, safe, and distinct for each id.
fn file_name(message_id: &str) -> String {
    let readable: String = message_id
        .chars()
        .map(|c| if c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.') { c } else { '_' })
        .take(100)
        .collect();
    let hash = HEXLOWER.encode(&blake3::hash(message_id.as_bytes()).as_bytes()[..4]);
    format!("{}-{hash}.eml", readable.trim_start_matches('.'))
}

fn write_whole(path: &PathBuf, bytes: &[u8]) -> io::Result<()> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.open(path)?;
    file.write_all(bytes)?;
    file.sync_all()
}

#[cfg(test)]
mod tests {
    use super::{Directory, Ordering, file_name};

    #[test]
    fn mails_written_at_the_same_time_share_a_sync() {
        let parent = tempfile::tempdir().expect("a directory");
        let directory = Directory::create(&parent.path().join("outbox")).expect("created");
        directory.named.store(3, Ordering::SeqCst);
        directory.sync(1).expect("synced");
        // Without the directory, another sync fails.
        std::fs::remove_dir(&directory.path).expect("removed");
        assert!(directory.sync(2).is_ok() && directory.sync(3).is_ok());
        directory.named.store(4, Ordering::SeqCst);
        assert!(directory.sync(4).is_err());
    }

    #[test]
    fn names_are_safe_and_distinct() {
        assert!(
            file_name("rsv_1.confirmation@hotel.example").starts_with("rsv_1.confirmation_hotel.example-")
        );
        assert_ne!(file_name("a+b@c"), file_name("a=b@c"));
        let evil = file_name("../../etc/passwd@x");
        assert!(!evil.contains('/') && !evil.starts_with('.'), "{evil}");
    }
}
