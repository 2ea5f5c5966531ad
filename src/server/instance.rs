//! Lets only the newest instance of a store act on the bank and send mail. An instance that takes over writes an epoch at the bank.
//! Each node reads it before its first effect and then regularly, and pauses its effects while that epoch is newer than its own.
//! It then sells nothing either. [`crate::backups::epochs`] exchanges the same epochs through the target of backups.
//!
//! An epoch is the time of the take-over, so that it can be chosen while the bank is unavailable, and so that two copies of one store
//! choose different ones. The nodes of a cluster share theirs through `payments`.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Context;
use contracts::payments::{GetEpoch, RecordEpoch};
use group::{Call, Client, Credentials};
use protocol::{Timestamp, Variant};
use replica::{HealthCheck, Node, NodeStatus};
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use crate::data_dir::DataDir;

/// The deadline of a call to the bank or to `payments`.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The longest pause between two checks.
const CHECK_EVERY_MAX: Duration = Duration::from_secs(30);
/// The same while the check fails.
const RETRY_MAX: Duration = Duration::from_secs(3);
/// The services that take no commands from people and clients of an instance that was replaced.
const SELLING: &[&str] = &["payments", "reservations"];
const TAKE_OVER: &str = "`auberge restore --take-over --running`";

/// The part of `node.json` about the instances of the store. It decides while the bank is unavailable.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstanceMetadata {
    /// The epoch of this instance; `None` if it has never taken over.
    pub epoch: Option<Timestamp>,
    /// The newest epoch that the bank or the target of backups is known to have had.
    pub newest_epoch: Option<Timestamp>,
    /// Whether an operator has ordered a take-over while the store was not running.
    pub takes_over: bool,
    /// Whether the groups of a single node still have to begin a generation.
    pub begins_generation: bool,
    /// When a cluster's node was found in another place, until it is known to belong to the acting instance.
    pub moved_at: Option<Timestamp>,
}

/// This instance of the store, as one node sees it.
pub struct Instance {
    node: Arc<Node>,
    client: Client,
    credentials: Arc<dyn Credentials>,
    data: Arc<DataDir>,
    bank: payments::Bank,
    /// Held during a check or a take-over, so that an old result cannot replace a newer one.
    checking: Mutex<()>,
    is_paused: AtomicBool,
}

impl Instance {
    /// Pauses the node's effects until the first check.
    pub(crate) fn new(
        node: Arc<Node>,
        credentials: Arc<dyn Credentials>,
        data: Arc<DataDir>,
        bank: payments::Bank,
    ) -> Self {
        let instance = Self {
            client: node.client(),
            node,
            credentials,
            data,
            bank,
            checking: Mutex::new(()),
            is_paused: AtomicBool::new(true),
        };
        instance.pause_effects(true);
        let known = instance.data.metadata().instance;
        instance.set_replaced(known.newest_epoch > known.epoch && !known.takes_over);
        // Before the node announces itself: see `has_joined_the_original`.
        if instance.data.metadata().instance.moved_at.is_some() {
            instance.node.report_health(HealthCheck::Instance, Err(moved()));
        }
        instance
    }

    /// Checks until it is aborted, at least once in `every`.
    pub(crate) async fn watch(self: Arc<Self>, every: Duration) {
        loop {
            let passes = if self.data.metadata().instance.takes_over {
                let taken = self.take_over().await;
                if let Err(error) = &taken {
                    let why =
                        format!("emails and payments are paused until the take-over succeeds: {error:#}");
                    self.node.report_health(HealthCheck::Instance, Err(why));
                }
                taken.is_ok()
            } else {
                let _checking = self.checking.lock().await;
                self.check().await
            };
            tokio::time::sleep(every.min(if passes { CHECK_EVERY_MAX } else { RETRY_MAX })).await;
        }
    }

    /// Gives this instance a newer epoch than all others. If the bank is unavailable, a later check writes it there.
    ///
    /// # Errors
    /// When `payments` is not available, or the data directory cannot be written.
    pub(crate) async fn take_over(&self) -> anyhow::Result<()> {
        let _checking = self.checking.lock().await;
        let known = self.data.metadata().instance;
        // The clock of another instance may have been ahead.
        let newest = timely(self.bank.epoch()).await.ok().flatten().max(known.newest_epoch).max(known.epoch);
        let epoch = Timestamp::wall_clock().max(newest.unwrap_or_default().plus_secs(1));
        let epoch = self.call(RecordEpoch { epoch }).await.context("recording the take-over in payments")?;
        self.data.update_metadata(|metadata| {
            metadata.instance =
                InstanceMetadata { epoch, takes_over: false, moved_at: None, ..metadata.instance };
        })?;
        tracing::warn!("audit: this instance of the store has taken over");
        self.check().await;
        Ok(())
    }

    /// Takes note of an epoch that the target of backups has.
    pub(crate) async fn learn(&self, epoch: Timestamp) {
        let _checking = self.checking.lock().await;
        let known = self.data.metadata().instance;
        if Some(epoch) <= known.newest_epoch.max(known.epoch) {
            return;
        }
        if let Err(error) = self.data.update_metadata(|metadata| metadata.instance.newest_epoch = Some(epoch))
        {
            tracing::warn!("the epoch of another instance cannot be stored: {error:#}");
        }
        if !known.takes_over {
            self.check().await;
        }
    }

    fn set_replaced(&self, is_replaced: bool) {
        self.node.close_services(if is_replaced { SELLING } else { &[] });
    }

    /// Compares the epochs, pauses or resumes effects, and returns whether the health check passes.
    async fn check(&self) -> bool {
        let before = self.data.metadata().instance;
        let InstanceMetadata { mut epoch, mut newest_epoch, mut moved_at, .. } = before;
        let mut at_bank = timely(self.bank.epoch()).await;
        if let (Ok(found), Some(own)) = (&at_bank, epoch)
            && *found < epoch
        {
            at_bank = timely(self.bank.write_epoch(own)).await.map(|()| epoch);
        }
        newest_epoch = newest_epoch.max(at_bank.clone().ok().flatten());
        let mut is_certain = true;
        // Another node of this cluster may have taken over.
        if newest_epoch > epoch || moved_at.is_some() {
            match self.call(GetEpoch).await {
                Ok(shared) => epoch = epoch.max(shared),
                Err(_) => is_certain = false,
            }
        }
        moved_at.take_if(|at| epoch >= Some(*at) || self.has_joined_the_original());
        if (InstanceMetadata { epoch, newest_epoch, moved_at, ..before }) != before {
            let stored = self.data.update_metadata(|metadata| {
                metadata.instance = InstanceMetadata { epoch, newest_epoch, moved_at, ..metadata.instance };
            });
            if let Err(error) = stored {
                tracing::warn!("the epoch of this instance cannot be stored: {error:#}");
            }
        }
        let paused = match newest_epoch.filter(|_| newest_epoch > epoch) {
            Some(at) if is_certain => Some(replaced(at)),
            Some(_) => {
                Some("emails and payments are paused until payments/0 confirms the last take-over".to_owned())
            }
            None => moved_at.map(|_| moved()),
        };
        self.pause_effects(paused.is_some());
        if is_certain || newest_epoch <= epoch {
            self.set_replaced(newest_epoch > epoch);
        }
        let unwritten = at_bank.err().filter(|_| newest_epoch < epoch).map(|why| {
            format!("the take-over is not recorded at the bank yet ({why}): stop the original, which cannot notice it")
        });
        let failure = paused.or(unwritten);
        let passes = failure.is_none();
        self.node.report_health(HealthCheck::Instance, failure.map_or(Ok(()), Err));
        passes
    }

    /// Whether this node was moved within its cluster. In a copy of a cluster, most nodes were moved.
    fn has_joined_the_original(&self) -> bool {
        let (view, own) = (Arc::clone(&self.node.cluster_view().borrow()), self.data.node_name());
        let peers = view.nodes.iter().filter(|(name, seen)| seen.live && **name != own);
        let peers =
            peers.filter_map(|(_, seen)| seen.status.as_deref()).filter(|peer| !peer.replicas.is_empty());
        let (paused, acting): (Vec<&NodeStatus>, Vec<_>) =
            peers.partition(|peer| peer.failing.contains_key(&HealthCheck::Instance));
        acting.len() > paused.len()
    }

    /// Whether this node may act on the outside world.
    pub(crate) fn is_acting(&self) -> bool {
        !self.is_paused.load(Ordering::Acquire)
    }

    /// The effects of `auth` only make signing keys, without which nobody could take over.
    pub(crate) fn pause_effects(&self, paused: bool) {
        self.is_paused.store(paused, Ordering::Release);
        let services: Vec<_> = services::NAMES.into_iter().filter(|name| paused && *name != "auth").collect();
        self.node.pause_effects_of(&services);
    }

    async fn call<M: Variant>(&self, request: M) -> anyhow::Result<M::Reply> {
        let call = async {
            let token =
                self.credentials.service_token("payments", None).await.map_err(|why| why.to_string())?;
            self.client
                .call(&Call::bearer(token, TIMEOUT), request)
                .await
                .map_err(|failure| failure.to_string())
        };
        timely(call).await.map_err(anyhow::Error::msg)
    }
}

async fn timely<T>(call: impl Future<Output = Result<T, String>>) -> Result<T, String> {
    tokio::time::timeout(TIMEOUT, call).await.unwrap_or_else(|_| Err("no response in time".to_owned()))
}

fn replaced(at: Timestamp) -> String {
    let at = jiff::Timestamp::from_second(at.seconds()).unwrap_or_default();
    format!(
        "bookings, emails and payments are paused, because another instance of this store took over at {at}: stop this one, or stop the other \
         and run {TAKE_OVER}"
    )
}

fn moved() -> String {
    format!(
        "emails and payments are paused, because the data directory was copied or moved: connect the node to its cluster, or stop \
         the original cluster and run {TAKE_OVER}"
    )
}
