//! Exchanges the epochs of [`crate::instance`] through the target of backups. An instance that was replaced thereby notices it without
//! a bank, too. An idle one rarely asks a bucket, so it asks before it takes a command.

use std::sync::Arc;
use std::time::Duration;

use replica::Node;
use tokio::time::Instant;

use super::target::Target;
use super::upkeep::IDLE_ROUNDS;
use crate::Server;
use crate::data_dir::DataDir;
use crate::instance::{Instance, SELLING};
use crate::settings::Backups;

/// A start waits this long for the target.
const TIMEOUT: Duration = Duration::from_secs(5);
/// How often a node looks for a take-over of its own, which it then writes at once.
const POLL: Duration = Duration::from_secs(1);
const COMPARE_EVERY_MAX: Duration = Duration::from_secs(30);

pub(crate) struct TargetEpochs {
    node: Arc<Node>,
    data: Arc<DataDir>,
    instance: Arc<Instance>,
    settings: Backups,
    target: Option<Target>,
}

impl TargetEpochs {
    pub fn of(server: &Server) -> Self {
        Self {
            node: Arc::clone(&server.node),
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
        let mut known_activity = None;
        let mut compared_at = Instant::now();
        let mut is_wanted = false;
        let mut rounds = self.node.rounds();
        while self.settings.enabled {
            let epoch = self.data.metadata().instance.epoch;
            // A booking reaches `events` at once, also one that a channel manager has brought.
            let activity = crate::witness::activity(&self.node, "events/");
            let is_idle = !is_wanted
                && Some(activity) == known_activity
                && self.target.as_ref().is_some_and(|target| target.bucket.is_some());
            let pause = if is_idle { self.settings.ship_every.0 * IDLE_ROUNDS } else { every };
            let is_due = epoch != own || compared_at.elapsed() >= pause;
            if is_due {
                (own, compared_at) = (epoch, Instant::now());
                known_activity = self.compare().await.then_some(activity);
            }
            let is_outdated = !is_due && compared_at.elapsed() >= every;
            self.node.doubt().services.send_replace(if is_outdated { SELLING } else { &[] });
            let left = if is_outdated { pause } else { every }.saturating_sub(compared_at.elapsed());
            is_wanted = tokio::select! {
                biased;
                () = self.node.doubt().matters.notified() => true,
                () = rounds.next(POLL) => false,
                () = tokio::time::sleep(left.max(POLL)) => false,
            };
        }
    }

    /// Writes this instance's epoch if it is the newest, or else stops the instance. The shipper reports a target that fails.
    /// Returns whether the target has answered.
    pub async fn compare(&mut self) -> bool {
        if self.settings.enabled && self.target.is_none() {
            self.target = Target::open(&self.settings, &self.data.key).ok();
        }
        let Some(target) = &self.target else { return false };
        let Ok(Ok(newest)) = tokio::time::timeout(TIMEOUT, target.newest_epoch()).await else { return false };
        let own = self.data.metadata().instance.epoch;
        match (newest, own) {
            (Some(epoch), _) if newest > own => self.instance.learn(epoch).await,
            (_, Some(epoch)) if own > newest => {
                return matches!(tokio::time::timeout(TIMEOUT, target.add_epoch(epoch)).await, Ok(Ok(())));
            }
            _ => {}
        }
        true
    }
}
