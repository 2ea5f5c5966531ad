//! The file `cluster.key`: a line for each secret, oldest first, with its state and its bytes in base64url.

use std::fs::{self, File, OpenOptions};
use std::io::{ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

use data_encoding::BASE64URL_NOPAD;
use zeroize::Zeroizing;

use crate::ClusterKey;
use crate::rotation::{KeyState, SECRETS_MAX, Secret};

/// More than the longest valid file, in bytes.
const FILE_BYTES_MAX: usize = SECRETS_MAX * 100;

/// Why the cluster key cannot be loaded or created.
#[derive(Debug, thiserror::Error)]
pub enum KeyFileError {
    /// The file cannot be read or written.
    #[error("cannot read or write the cluster key {path}")]
    Io {
        /// The file.
        path: PathBuf,
        /// The cause.
        source: std::io::Error,
    },
    /// The file does not have the format of a cluster key.
    #[error(
        "{0} is not a cluster key: each line must have a state and a key, and exactly one key must be current"
    )]
    Format(PathBuf),
    /// The file is accessible to other users.
    #[error(
        "the cluster key {0} is accessible to other users: chmod 600 it, and rotate it if it may have leaked"
    )]
    Exposed(PathBuf),
}

impl ClusterKey {
    /// Loads the key from the file at `path`, and creates the file (mode 0600, synced, atomically) if it does not
    /// exist. If two processes do so at the same time, both get the same key.
    ///
    /// # Errors
    /// See [`KeyFileError`].
    pub fn load_or_create(path: &Path) -> Result<Self, KeyFileError> {
        match Self::load(path) {
            Err(KeyFileError::Io { source, .. }) if source.kind() == ErrorKind::NotFound => {
                Self::random()
                    .write(path, |draft| {
                        // `hard_link`, unlike `rename`, never replaces a key that another process has just created.
                        match fs::hard_link(draft, path) {
                            Err(error) if error.kind() == ErrorKind::AlreadyExists => Ok(()),
                            linked => linked,
                        }
                    })
                    .map_err(|source| KeyFileError::Io { path: path.into(), source })?;
                Self::load(path)
            }
            loaded => loaded,
        }
    }

    /// Loads the key from the file at `path`.
    ///
    /// # Errors
    /// See [`KeyFileError`].
    pub fn load(path: &Path) -> Result<Self, KeyFileError> {
        let failed = |source| KeyFileError::Io { path: path.into(), source };
        let file = File::open(path).map_err(failed)?;
        if is_exposed(&file).map_err(failed)? {
            return Err(KeyFileError::Exposed(path.into()));
        }
        let mut read = Zeroizing::new(Vec::with_capacity(FILE_BYTES_MAX));
        file.take(FILE_BYTES_MAX as u64).read_to_end(&mut read).map_err(failed)?;
        Self::parse(&read).ok_or_else(|| KeyFileError::Format(path.into()))
    }

    /// Replaces the file at `path` atomically. It keeps its owner, so that a server can read what root has written.
    ///
    /// # Errors
    /// When there is no such file, or it cannot be written.
    pub fn replace(&self, path: &Path) -> Result<(), KeyFileError> {
        let replaced = fs::canonicalize(path).and_then(|path| {
            self.write(&path, |draft| {
                #[cfg(unix)]
                {
                    use std::os::unix::fs::{MetadataExt, chown};
                    let before = fs::metadata(&path)?;
                    let now = fs::metadata(draft)?;
                    if before.uid() != now.uid() {
                        chown(draft, Some(before.uid()), Some(before.gid()))?;
                    }
                }
                fs::rename(draft, &path)
            })
        });
        replaced.map_err(|source| KeyFileError::Io { path: path.into(), source })
    }

    fn parse(bytes: &[u8]) -> Option<Self> {
        let secret = |line: &str| {
            let (state, key) = line.split_once(' ')?;
            let state = state.parse().ok()?;
            let key = Zeroizing::new(BASE64URL_NOPAD.decode(key.as_bytes()).ok()?);
            Some(Secret { bytes: Zeroizing::new(key.as_slice().try_into().ok()?), state })
        };
        let lines = std::str::from_utf8(bytes).ok()?.lines().filter(|line| !line.is_empty());
        let secrets: Vec<Secret> = lines.map(secret).collect::<Option<_>>()?;
        let current = secrets.iter().filter(|secret| secret.state == KeyState::Current).count();
        (current == 1 && secrets.len() <= SECRETS_MAX).then(|| Self { secrets: secrets.into() })
    }

    /// Writes a draft beside `path`, which `install` puts in its place.
    fn write(&self, path: &Path, install: impl FnOnce(&Path) -> std::io::Result<()>) -> std::io::Result<()> {
        let directory =
            path.parent().filter(|directory| !directory.as_os_str().is_empty()).unwrap_or(Path::new("."));
        let draft = directory.join(format!(".cluster-key-{:032x}", rand::random::<u128>()));
        let written = (|| {
            let mut options = OpenOptions::new();
            options.write(true).create_new(true);
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
            let mut file = options.open(&draft)?;
            for secret in self.secrets.iter() {
                let key = Zeroizing::new(BASE64URL_NOPAD.encode(secret.bytes.as_slice()));
                writeln!(file, "{} {}", secret.state.into_str(), key.as_str())?;
            }
            file.sync_all()?;
            install(&draft)
        })();
        // The draft contains the key, so it is removed in any case.
        let removed = if draft.exists() { fs::remove_file(&draft) } else { Ok(()) };
        written?;
        removed?;
        File::open(directory)?.sync_all()
    }
}

#[cfg(unix)]
fn is_exposed(file: &File) -> std::io::Result<bool> {
    use std::os::unix::fs::PermissionsExt;
    Ok(file.metadata()?.permissions().mode() & 0o077 != 0)
}

#[cfg(not(unix))]
fn is_exposed(_: &File) -> std::io::Result<bool> {
    Ok(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_key_file_is_created_once_and_readable_by_its_owner_only() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("cluster.key");
        let created = ClusterKey::load_or_create(&path).unwrap();
        let found = ClusterKey::load_or_create(&path).unwrap();
        assert_eq!(created.fingerprints(), found.fingerprints());
        let rotated = created.rotated().unwrap().prepared().unwrap();
        rotated.replace(&path).unwrap();
        assert_eq!(ClusterKey::load(&path).unwrap().fingerprints(), rotated.fingerprints());
        assert_eq!(fs::read_dir(directory.path()).unwrap().count(), 1, "the draft is removed");
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt;
            assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
            fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
            assert!(matches!(ClusterKey::load(&path), Err(KeyFileError::Exposed(_))));
            fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).unwrap();
        }
        let good = fs::read_to_string(&path).unwrap();
        let short = good[..good.len() - 2].to_owned();
        for damaged in
            [String::new(), short, good.replace("previous", "current"), good.replace("next", "last")]
        {
            fs::write(&path, damaged).unwrap();
            assert!(matches!(ClusterKey::load_or_create(&path), Err(KeyFileError::Format(_))));
        }
        assert!(matches!(ClusterKey::load(&directory.path().join("none")), Err(KeyFileError::Io { .. })));
        assert!(matches!(
            ClusterKey::load_or_create(&directory.path().join("no/directory")),
            Err(KeyFileError::Io { .. })
        ));
    }

    #[test]
    fn concurrent_creators_all_get_the_same_key() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("cluster.key");
        let keys: Vec<_> = std::thread::scope(|scope| {
            let racing: Vec<_> =
                (0..8).map(|_| scope.spawn(|| ClusterKey::load_or_create(&path).unwrap())).collect();
            racing.into_iter().map(|thread| thread.join().unwrap()).collect()
        });
        assert!(keys.iter().all(|key| key.fingerprint() == keys[0].fingerprint()));
    }
}
