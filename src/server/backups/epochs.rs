//! Exchanges the epochs of [`crate::instance`] through the target of backups. An instance that was replaced thereby notices it without
//! a bank, too.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use super::target::Target;
use crate::Server;
use crate::data_dir::DataDir;
use crate::instance::Instance;
use crate::settings::Backups;

/// A start waits this long for the target.
const TIMEOUT: Duration = Duration::from_secs(5);
/// How often a node looks for a take-over of its own, which it then writes at once.
const POLL: Duration = Duration::from_secs(1);
const COMPARE_EVERY_MAX: Duration = Duration::from_secs(30);

pub(crate) struct TargetEpochs {
    data: Arc<DataDir>,
    instance: Arc<Instance>,
    settings: Backups,
    target: Option<Target>,
}

impl TargetEpochs {
    pub fn of(server: &Server) -> Self {
        Self {
            data: Arc::clone(&server.data),
            instance: Arc::clone(&server.instance),
            settings: server.settings.backups.or_folder_in(&server.data.path),
            target: None,
        }
    }

    /// Never returns, unless backups are turned off.
    pub async fn watch(mut self) {
        let every = self.settings.ship_every.0.min(COMPARE_EVERY_MAX);
        let mut own = None;
        let mut compared_at = Instant::now();
        while self.settings.enabled {
            let epoch = self.data.metadata().instance.epoch;
            if epoch != own || compared_at.elapsed() >= every {
                (own, compared_at) = (epoch, Instant::now());
                self.compare().await;
            }
            tokio::time::sleep(POLL).await;
        }
    }

    /// Writes this instance's epoch if it is the newest, or else stops the instance. The shipper reports a target that fails.
    pub async fn compare(&mut self) {
        if self.settings.enabled && self.target.is_none() {
            self.target = Target::open(&self.settings, &self.data.key).ok();
        }
        let Some(target) = &self.target else { return };
        let Ok(Ok(newest)) = tokio::time::timeout(TIMEOUT, target.newest_epoch()).await else { return };
        let own = self.data.metadata().instance.epoch;
        match (newest, own) {
            (Some(epoch), _) if newest > own => self.instance.learn(epoch).await,
            (_, Some(epoch)) if own > newest => {
                drop(tokio::time::timeout(TIMEOUT, target.add_epoch(epoch)).await);
            }
            _ => {}
        }
    }
}
