//! Downloads the objects of a restore, and finds a way around damaged ones.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::BufReader;
use std::path::{Path, PathBuf};

use anyhow::{Context, anyhow, bail, ensure};
use futures::{StreamExt, TryStreamExt};
use indicatif::ProgressBar;
use protocol::Timestamp;
use token::ClusterKey;

use super::catalogue::{Object, readable};
use super::checksums::MISMATCH;
use super::target::Target;
use crate::archive::Source;
use crate::archive::changes::Reader;
use crate::archive::{self, OtherKey};

/// Concurrent downloads: most objects are small.
const DOWNLOADS: usize = 8;

pub struct Fetched {
    pub source: Source,
    /// The time of its full backup, if it is known.
    pub full_at: Option<Timestamp>,
    /// The objects that would have been used if they were not damaged, one sentence each.
    pub damaged: Vec<String>,
}

/// Downloads the latest point that is not after `until` into a folder. Each file has been decrypted to its end.
///
/// # Errors
/// When the target fails, or has nothing that can be restored with this key.
pub async fn fetch(
    target: &Target,
    key: &ClusterKey,
    until: Option<Timestamp>,
    folder: &Path,
    progress: &ProgressBar,
) -> anyhow::Result<Fetched> {
    let mut catalogue = target.catalogue().await.with_context(|| format!("listing {}", target.address))?;
    let file = |object: &Object| folder.join(object.name().replace('/', "-"));
    let mut fetched = BTreeSet::new();
    let plan = loop {
        let Some(plan) = catalogue.plan(until) else {
            match (catalogue.damaged.iter().next_back(), catalogue.fulls().next()) {
                (Some((object, why)), _) => bail!(
                    "{} has no backup that can be restored: {} is damaged ({why})",
                    target.address,
                    object.name()
                ),
                (None, Some(oldest)) => {
                    bail!("the oldest backup in {} is of {}", target.address, readable(oldest.at))
                }
                (None, None) => bail!(
                    "{} has no backup that was made with this key: check the address, and the recovery file",
                    target.address
                ),
            }
        };
        let missing: Vec<Object> = plan.objects().filter(|object| fetched.insert(*object)).collect();
        if missing.is_empty() {
            break plan;
        }
        progress.inc_length(missing.iter().map(|object| object.bytes).sum());
        let downloads = futures::stream::iter(missing).map(|object| {
            let path = file(&object);
            let key = key.clone();
            async move {
                let is_intact = target
                    .download(&object, File::create(&path)?)
                    .await
                    .with_context(|| format!("downloading {}", object.name()))?;
                progress.inc(object.bytes);
                if !is_intact {
                    return Ok((object, Err(anyhow!(MISMATCH))));
                }
                anyhow::Ok((object, tokio::task::spawn_blocking(move || verify(&object, &path, &key)).await?))
            }
        });
        for (object, verified) in downloads.buffer_unordered(DOWNLOADS).try_collect::<Vec<_>>().await? {
            match verified {
                Ok(()) => {}
                // Going around it would silently lose everything since the rotation.
                Err(error) if error.is::<OtherKey>() => bail!(
                    "{}: {error}. Use a newer recovery file, or restore an earlier point with --at",
                    object.name()
                ),
                Err(error) => catalogue.mark_damaged(object, format!("{error:#}")),
            }
        }
    };
    // Damaged changes that were shipped again are of no concern.
    let needed_after =
        |object: &Object| if object.after.is_some() { plan.last().rank() } else { plan.full.rank() };
    let relevant = catalogue.damaged.iter().filter(|(object, _)| {
        object.rank() > needed_after(object) && until.is_none_or(|until| object.at <= until)
    });
    let damaged = relevant.map(|(object, why)| format!("{} is damaged ({why})", object.name())).collect();
    let changes: Vec<PathBuf> = plan.changes.iter().map(file).collect();
    Ok(Fetched {
        source: Source { archive: file(&plan.full), changes, point: Some(plan.point()) },
        full_at: Some(plan.full.at),
        damaged,
    })
}

fn verify(object: &Object, path: &Path, key: &ClusterKey) -> anyhow::Result<()> {
    let file = File::open(path)?;
    let Some(after) = object.after else {
        let mut opened = archive::open(key, BufReader::new(file))?;
        let head: archive::Head = archive::read_head(&mut opened)?;
        ensure!(head.metadata.instance.epoch.unwrap_or_default() == object.epoch, "it was renamed");
        return archive::read_to_end(&mut opened);
    };
    let head = Reader::open(key, file)?.verify()?;
    ensure!(
        (head.from.at, head.to.at, head.to.epoch()) == (after, object.at, object.epoch),
        "it was renamed"
    );
    Ok(())
}
