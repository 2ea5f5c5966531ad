//! Ships changes, and makes a full backup when one is due. It keeps nothing on disk: it continues from the target's newest object.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufWriter, Seek, Write};
use std::sync::Arc;
use std::time::Instant;

use anyhow::{Context, ensure};
use protocol::Timestamp;
use replica::{ClusterSnapshot, Cut, Node};
use tokio::task::JoinSet;

use super::catalogue::{Catalogue, Object};
use super::target::Target;
use crate::archive;
use crate::archive::changes::{self, Head, Point, Reader};
use crate::data_dir::{DataDir, groups_of};
use crate::settings::Backups;

/// The target is listed every so many rounds, to find objects that were lost or cut short. A failed full backup waits as long.
const AUDIT_ROUNDS: u32 = 15;
/// A full backup is due when the changes since the last are larger than it and than this, in bytes: replaying is slower than loading.
const REPLAY_BYTES: u64 = 256 << 20;
/// Backups leave this much of the disk free, in bytes.
const RESERVE_BYTES: u64 = 256 << 20;

/// The latest point that a restore would reach.
#[derive(Debug, Clone, Copy)]
pub(super) struct Coverage {
    pub point: Timestamp,
    /// Later than `point` if nothing has changed since.
    pub good_until: Timestamp,
    pub full: Object,
    changes_bytes: u64,
}

pub(super) struct Shipper {
    node: Arc<Node>,
    data: Arc<DataDir>,
    settings: Backups,
    pub target: Target,
    /// The cut of the last changes in the target.
    tip: Option<Point>,
    pub coverage: Option<Coverage>,
    audited_at: Option<Instant>,
    /// The full backup in progress.
    full: JoinSet<anyhow::Result<()>>,
    /// When and why the last one failed.
    full_failure: Option<(Instant, String)>,
    /// Why the backups that exist do not reach the tip, until a full backup has mended it.
    damage: Option<String>,
    /// Backups before this time have failed a drill.
    distrusted_before: Timestamp,
    prune_failure: Option<String>,
    /// The tag that each object had when it was first listed.
    tags: BTreeMap<Object, String>,
}

impl Shipper {
    pub fn new(node: Arc<Node>, data: Arc<DataDir>, settings: Backups) -> anyhow::Result<Self> {
        let target = Target::open(&settings, &data.key)?;
        let (full, distrusted_before) = (JoinSet::new(), Timestamp::default());
        Ok(Self {
            node,
            data,
            settings,
            target,
            tip: None,
            coverage: None,
            audited_at: None,
            full,
            full_failure: None,
            damage: None,
            distrusted_before,
            prune_failure: None,
            tags: BTreeMap::new(),
        })
    }

    /// A failure that shipping does not mend.
    pub fn problem(&self) -> Option<String> {
        let failed =
            self.full_failure.as_ref().map(|(_, why)| format!("the last full backup failed ({why})"));
        failed.or_else(|| self.damage.clone()).or_else(|| self.prune_failure.clone())
    }

    /// Takes the backups before a time as damaged.
    pub fn distrust(&mut self, before: Timestamp) {
        if before > self.distrusted_before {
            (self.distrusted_before, self.audited_at) = (before, None);
        }
    }

    /// Resolves when the full backup in progress has ended; never, without one.
    pub async fn full_ended(&mut self) {
        let Some(ended) = self.full.join_next().await else { return std::future::pending().await };
        let failure = ended.map_err(anyhow::Error::from).and_then(|written| written).err();
        (self.full_failure, self.audited_at) =
            (failure.map(|error| (Instant::now(), format!("{error:#}"))), None);
    }

    /// Takes a cut, and ships the changes up to it.
    pub async fn round(&mut self) -> anyhow::Result<()> {
        let audit_every = self.settings.ship_every.0 * AUDIT_ROUNDS;
        if self.audited_at.is_none_or(|at| at.elapsed() > audit_every) {
            self.audit().await?;
        }
        let may_begin = self.full.is_empty()
            && self.full_failure.as_ref().is_none_or(|(at, _)| at.elapsed() > audit_every);
        if !self.ship(may_begin && self.is_full_due()).await? && may_begin {
            self.ship(true).await?;
        }
        Ok(())
    }

    fn is_full_due(&self) -> bool {
        self.coverage.zip(self.tip.as_ref()).is_none_or(|(coverage, tip)| {
            coverage.point != tip.at
                || coverage.full.at.plus_secs(self.settings.full_every.secs().into())
                    <= Timestamp::wall_clock()
                || coverage.changes_bytes > coverage.full.bytes.max(REPLAY_BYTES)
        })
    }

    /// Finds out from the target what can be restored, and deletes what has expired.
    async fn audit(&mut self) -> anyhow::Result<()> {
        let mut catalogue = self.target.catalogue().await?;
        catalogue.mark_changed(&mut self.tags);
        if self.tip.is_none() {
            self.tip = self.newest_cut(&mut catalogue).await?;
        }
        let plan = catalogue.plan(None).filter(|plan| plan.full.at >= self.distrusted_before);
        let known = self.coverage;
        self.coverage = plan.map(|plan| Coverage {
            point: plan.point(),
            good_until: known
                .filter(|known| known.point == plan.point())
                .map_or(plan.point(), |known| known.good_until),
            full: plan.full,
            changes_bytes: plan.changes.iter().map(|changes| changes.bytes).sum(),
        });
        let point = self.coverage.map(|coverage| coverage.point);
        let damaged = catalogue.damaged.iter().find(|(object, _)| Some(object.at) > point);
        self.damage = damaged.map(|(object, why)| {
            format!("the backup {} is damaged ({why}), and is being replaced", object.name())
        });
        self.audited_at = Some(Instant::now());
        if point.is_some() && self.damage.is_none() {
            let deleted = self
                .target
                .delete(&catalogue.expired(Timestamp::wall_clock(), self.settings.keep_days))
                .await;
            self.prune_failure =
                deleted.err().map(|error| format!("expired backups cannot be deleted ({error:#})"));
        }
        Ok(())
    }

    async fn newest_cut(&self, catalogue: &mut Catalogue) -> anyhow::Result<Option<Point>> {
        let Some(newest) = catalogue.whole.iter().rfind(|object| object.after.is_some()).copied() else {
            return Ok(None);
        };
        let (mut file, key) = (self.spool(newest.bytes)?, self.data.key.clone());
        self.target.download(&newest, file.try_clone()?).await?;
        file.rewind()?;
        match tokio::task::spawn_blocking(move || Reader::open(&key, file)?.verify()).await? {
            Ok(head) => Ok(Some(head.to)),
            Err(error) => {
                catalogue.mark_damaged(newest, format!("{error:#}"));
                Ok(None)
            }
        }
    }

    /// Returns `false` if the logs do not continue the tip, and no full backup was to be made. Nothing is shipped then.
    async fn ship(&mut self, with_full: bool) -> anyhow::Result<bool> {
        let metadata = self.data.metadata();
        let after_tip = self.tip.as_ref().map_or(0, |tip| tip.at.millis() + 1);
        // Before the cut, which then has everything that was acknowledged until this time.
        let (at, groups) = (Timestamp::wall_clock().max(Timestamp(after_tip)), groups_of(&metadata.shards));
        let snapshot = if with_full { Some(self.node.take_snapshot(groups.clone()).await?) } else { None };
        let cut = Arc::new(match &snapshot {
            Some(snapshot) => snapshot.cut(),
            None => self.node.take_cut(groups).await?,
        });
        let to = Point { at, lineage: (metadata.epoch, metadata.instance.epoch), positions: cut.positions() };
        let is_covered =
            self.coverage.zip(self.tip.as_ref()).is_some_and(|(coverage, tip)| coverage.point == tip.at);
        let mut coverage = self.coverage.filter(|_| is_covered);
        if !with_full
            && self
                .tip
                .as_ref()
                .is_some_and(|tip| (tip.lineage, &tip.positions) == (to.lineage, &to.positions))
        {
            self.coverage =
                coverage.map(|coverage| Coverage { good_until: at, ..coverage }).or(self.coverage);
            return Ok(true);
        }
        let mut shipped = match self.tip.clone() {
            Some(tip) => self.upload_changes(tip, &to, &cut).await?,
            None => None,
        };
        if shipped.is_none() && with_full {
            (shipped, coverage) = (self.upload_changes(to.clone(), &to, &cut).await?, None);
        }
        let Some(bytes) = shipped else { return Ok(false) };
        let extend = |before: Coverage| Coverage {
            point: at,
            good_until: at,
            changes_bytes: before.changes_bytes + bytes,
            ..before
        };
        (self.tip, self.coverage) = (Some(to), coverage.map(extend).or(self.coverage));
        if let Some(snapshot) = snapshot {
            // A folder on this disk takes it a second time.
            let stored: u64 = self.node.status().iter().map(|replica| replica.bytes).sum();
            let file = self.spool(self.coverage.map_or(stored, |coverage| coverage.full.bytes) * 2);
            self.full.spawn(upload_full(snapshot, at, file, Arc::clone(&self.data), self.target.clone()));
        }
        Ok(true)
    }

    /// Returns the size of the object; `None` if the logs do not have the entries.
    async fn upload_changes(&self, from: Point, to: &Point, cut: &Arc<Cut>) -> anyhow::Result<Option<u64>> {
        let (after, head) =
            (Some(from.at), Head { from, to: to.clone(), skipped: self.node.skipped_turns()? });
        let (cut, key) = (Arc::clone(cut), self.data.key.clone());
        let (is_complete, file) =
            fill(self.spool(0)?, move |file| changes::write(&head, &cut, &key, file)).await?;
        if !is_complete {
            return Ok(None);
        }
        let object = Object { at: to.at, after, bytes: file.metadata()?.len() };
        self.target.upload(&object, file).await.map(|()| Some(object.bytes))
    }

    /// A file without a name, which a crash does not leave behind.
    fn spool(&self, bytes: u64) -> anyhow::Result<File> {
        let disk = rustix::fs::statvfs(&self.data.path)?;
        let (free, needed) = (disk.f_bavail.saturating_mul(disk.f_frsize), bytes + RESERVE_BYTES);
        ensure!(
            free >= needed,
            "the disk of the data directory needs {} MB of free space",
            needed / 1_000_000
        );
        tempfile::tempfile_in(&self.data.path).context("creating a temporary file")
    }
}

async fn upload_full(
    snapshot: ClusterSnapshot,
    at: Timestamp,
    file: anyhow::Result<File>,
    data: Arc<DataDir>,
    target: Target,
) -> anyhow::Result<()> {
    let ((), file) =
        fill(file?, move |file| archive::write(&snapshot, &data.key, &data.metadata(), file)).await?;
    target.upload(&Object { at, after: None, bytes: file.metadata()?.len() }, file).await
}

async fn fill<T: Send + 'static>(
    file: File,
    write: impl FnOnce(&mut dyn Write) -> anyhow::Result<T> + Send + 'static,
) -> anyhow::Result<(T, File)> {
    let filling = move || {
        let mut file = BufWriter::new(file);
        Ok((write(&mut file)?, file.into_inner()?))
    };
    tokio::task::spawn_blocking(filling).await?
}
