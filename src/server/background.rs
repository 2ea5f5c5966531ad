//! The work of a process besides requests. All of it acts on the outside world, so it waits until the settings are known to be the
//! store's.

use std::sync::{Arc, PoisonError};
use std::time::Duration;

use replica::{HealthCheck, Node};

use crate::backups::epochs::TargetEpochs;
use crate::going_live::{BankChoice, Unconfirmed};
use crate::witness::Witnesses;
use crate::{Server, backups, reconciliation, retention, rollback, upgrade};

const RETRY: Duration = Duration::from_millis(250);
/// Until another node may have confirmed the change of the bank.
const UNCONFIRMED_RETRY: Duration = Duration::from_secs(30);

impl Server {
    /// Starts effects, the comparison with the bank, retention and backups. A single node has checked its settings and its bank before;
    /// the node of a cluster does so now, because the groups that know them may be down.
    pub(crate) fn start_background(&self, checks_settings: bool) {
        let client = self.client.clone();
        let credentials = Arc::clone(&self.credentials);
        let epoch = Arc::clone(&self.instance).watch(self.dependencies.reconcile_every);
        let health = reconciliation::watch(
            Arc::clone(&self.node),
            Arc::clone(&credentials),
            self.dependencies.reconcile_every,
        );
        let retention = retention::run(self);
        let backups = backups::schedule::run(self);
        let reload = self.reload.clone();
        let bank = self.bank_choice();
        let node = Arc::clone(&self.node);
        let mut target_epochs = TargetEpochs::of(self);
        let witnesses = Witnesses::of(self);
        let rollbacks = rollback::watch::run(self);
        let upgraded = upgrade::watch::report_and_expire(self);
        let rules = upgrade::watch::record_rules(Arc::clone(&self.node), Arc::clone(&self.data));
        let work = async move {
            if checks_settings {
                reload.confirmed().await;
                adopt(&bank, &node).await;
                target_epochs.compare().await;
            }
            let backups =
                async { tokio::join!(backups, target_epochs.watch(), witnesses.watch(), rollbacks) };
            tokio::join!(
                reconciliation::keep_started(client, credentials),
                health,
                epoch,
                retention,
                backups,
                upgraded
            );
        };
        let task = tokio::spawn(async move {
            tokio::join!(work, rules);
        });
        *self.background.lock().unwrap_or_else(PoisonError::into_inner) = Some(task);
    }

    /// Ships the changes since the last backup, if its target would outlive the data directory. For a single server that takes no more
    /// requests: in a cluster, the other nodes may be stopping too, and their groups would be left out.
    pub async fn ship_last_changes(&self) {
        if !self.settings.backups.are_outside(&self.data.path) {
            return;
        }
        tracing::info!("shipping the last changes");
        if !self.last_round.run().await {
            tracing::warn!(
                "the last changes are not in the backups: keep this disk until the server has made another backup"
            );
        }
    }

    pub(crate) fn stop_background(&self) {
        if let Some(task) = self.background.lock().unwrap_or_else(PoisonError::into_inner).take() {
            task.abort();
        }
    }

    /// Resolves when the stored settings have changed. Effects are paused then, and the process has to start again.
    pub async fn settings_changed(&self) {
        self.reload.due(self.node.rounds()).await;
        tracing::info!("the stored settings have changed: starting again");
        self.stop_background();
        self.instance.pause_effects(true);
    }

    pub(crate) fn bank_choice(&self) -> BankChoice {
        let apis = &self.dependencies.apis;
        BankChoice {
            client: self.client.clone(),
            credentials: Arc::clone(&self.credentials),
            data: Arc::clone(&self.data),
            mode: apis.bank.mode(),
            bank: self.instance.bank.clone(),
            publishable_key: if apis.bank.sandbox { String::new() } else { apis.publishable_key.clone() },
            replaces: self.settings.payments.replaces.clone(),
        }
    }
}

/// The shards are asked only after a change, so that a node that restarts does not wait for every shard.
async fn adopt(bank: &BankChoice, node: &Node) {
    loop {
        let has_mode = bank.data.metadata().bank == Some(bank.mode);
        let adopted = if has_mode { bank.adopt_account().await } else { bank.adopt().await };
        match adopted {
            Ok(()) => return,
            Err(error) if error.is::<Unconfirmed>() => {
                node.report_health(
                    HealthCheck::Instance,
                    Err(format!("emails and payments are paused: {error}")),
                );
                tokio::time::sleep(UNCONFIRMED_RETRY).await;
            }
            Err(_) => tokio::time::sleep(RETRY).await,
        }
    }
}
