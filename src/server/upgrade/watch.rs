//! What a running server has left to do after an upgrade.

use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use group::engine::RELEASE;
use replica::Node;

use super::{BEFORE, FOLDER, Stage};
use crate::Server;
use crate::data_dir::DataDir;

const RETRY: Duration = Duration::from_secs(1);
const EXPIRE_EVERY: Duration = Duration::from_secs(3600);

/// On a single machine: reports the upgrade to the security log, and deletes its backups when others of their age expire, since they
/// have personal data. Never returns.
pub(crate) fn report_and_expire(server: &Server) -> impl Future<Output = ()> + use<> {
    let data = Arc::clone(&server.data);
    let log = server.security_log();
    let kept_for = Duration::from_secs(u64::from(server.settings.backups.keep_days) * 86_400);
    async move {
        while let Some(record) = data.metadata().upgrade.filter(|record| record.stage == Stage::Migrated) {
            let is_reported = log.upgraded(&record.from, &record.to, record.at).await.is_ok();
            let done = || {
                data.update_metadata(|metadata| {
                    metadata.upgrade.iter_mut().for_each(|record| record.stage = Stage::Done);
                })
            };
            if !is_reported || done().is_err() {
                tokio::time::sleep(RETRY).await;
            }
        }
        loop {
            if let Err(error) = expire(&data, kept_for) {
                tracing::warn!(%error, "the backups of the last upgrade cannot be deleted");
            }
            tokio::time::sleep(EXPIRE_EVERY).await;
        }
    }
}

fn expire(data: &DataDir, kept_for: Duration) -> anyhow::Result<()> {
    if protocol::clock::is_uncertain() {
        return Ok(());
    }
    // Not the machine's clock, which a witness or the other nodes may have contradicted.
    let now = UNIX_EPOCH + Duration::from_millis(protocol::Timestamp::wall_clock().millis().unsigned_abs());
    for file in std::fs::read_dir(data.path.join(FOLDER)).into_iter().flatten() {
        let file = file?;
        if now.duration_since(file.metadata()?.modified()?).is_ok_and(|age| age > kept_for) {
            if file.file_name() == BEFORE {
                data.update_metadata(|metadata| {
                    metadata.upgrade.iter_mut().for_each(|record| record.backup = None);
                })?;
            }
            std::fs::remove_file(file.path())?;
        }
    }
    Ok(())
}

/// On a node of a cluster: records the rules that its replicas have activated, so that an earlier program refuses to start. Never
/// returns.
pub(crate) async fn record_rules(node: Arc<Node>, data: Arc<DataDir>) {
    while data.metadata().node.is_some() {
        let recorded = data.metadata().rules;
        let mut active = node.active_rules();
        active.retain(|service, version| {
            !recorded.get(service).copied().unwrap_or_default().includes(*version)
        });
        if !active.is_empty() {
            let written = data.update_metadata(|metadata| {
                metadata.release = RELEASE.to_owned();
                metadata.rules.extend(active);
            });
            written.unwrap_or_else(|error| tracing::warn!(%error, "the node's rules were not recorded"));
        }
        tokio::time::sleep(RETRY).await;
    }
}
