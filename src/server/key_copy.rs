//! `DATA/cluster.key` has a second copy, since one bad bit in it would lock the store and its backups. `node.json` has the
//! fingerprints that tell which of the two is intact.

use std::fs;
use std::path::Path;

use anyhow::Context;
use local_files::write_private;
use token::{ClusterKey, KeyFileError};

use crate::data_dir::{self, NodeMetadata};

const KEY: &str = "cluster.key";
const COPY: &str = "cluster-copy.key";

fn check(file: &Path, metadata: &NodeMetadata) -> anyhow::Result<()> {
    metadata.check_key(&ClusterKey::load(file)?)
}

/// Replaces a key that is damaged, missing or another store's by its copy, if that is intact.
///
/// # Errors
/// When the directory cannot be read or written.
pub(crate) fn repair(data: &Path) -> anyhow::Result<()> {
    let Some(metadata) = data_dir::read(data)? else { return Ok(()) };
    let (key, copy) = (data.join(KEY), data.join(COPY));
    let Err(why) = check(&key, &metadata) else { return Ok(()) };
    if matches!(why.downcast_ref(), Some(KeyFileError::Exposed(_))) || check(&copy, &metadata).is_err() {
        return Ok(());
    }
    // It may be the only file with another store's key.
    if let Ok(replaced) = fs::read(&key) {
        write_private(&data.join("cluster-replaced.key"), &replaced)?;
    }
    write_private(&key, &fs::read(&copy)?)?;
    tracing::warn!("audit: the cluster key was replaced by its copy, and nothing is lost ({why:#})");
    Ok(())
}

/// Copies the key, which has been checked.
pub(crate) fn renew(data: &Path) -> anyhow::Result<()> {
    let key = fs::read(data.join(KEY)).context("reading the cluster key")?;
    if fs::read(data.join(COPY)).is_ok_and(|copy| copy == key) {
        return Ok(());
    }
    write_private(&data.join(COPY), &key)
}

/// Why the key of a store is not intact, with the remedy.
pub fn problem(data: &Path) -> Option<String> {
    let metadata = data_dir::read(data).ok()??;
    let why = check(&data.join(KEY), &metadata).err()?;
    let remedy = match check(&data.join(COPY), &metadata) {
        Ok(()) => "The next start replaces it by its copy",
        Err(_) => "Put your safe copy back before the next start",
    };
    Some(format!("{KEY}: {why:#}. {remedy}"))
}
