//! The context shared by the operations.

use std::sync::Arc;
use std::time::Duration;

use cluster_model::{ClusterResponse, ClusterState, Problem, ProblemKind};
use directory::{Contract as Directory, GetState, Operation, RecordOperation, State};
use edge::{ApiError, SignedIn};
use group::Call;
use protocol::{Access, Principal, Timestamp, Variant};
use token::{Rejected, Verifier};
use tokio::time::Instant;

use crate::backups::BackupFiles;
use crate::history::History;
use crate::local_view::LocalView;
use crate::replies::Replies;
use crate::upgrade::Records;
use crate::view::{self, ClusterIdentity};
use crate::{Dependencies, Guard, problems};

/// Timeout for reading the directory's state.
const STATE_MAX: Duration = Duration::from_secs(2);
/// The same for an overview of the cluster, which is useful without it: an operator gets it within two seconds.
const OVERVIEW_MAX: Duration = Duration::from_millis(1200);

/// How often a record of the audit log is tried while the directory has no leader.
const RECORD_ATTEMPTS: u32 = 60;
/// The pause between two of these attempts.
const RECORD_AGAIN: Duration = Duration::from_secs(1);

/// Shared by all operations. Cheap to clone.
#[derive(Clone, derive_more::Deref)]
pub struct Context {
    #[deref]
    pub dependencies: Arc<Dependencies>,
    /// The history of node metrics.
    pub history: History,
    /// The backups on this node's disk.
    pub backups: Arc<BackupFiles>,
    /// This node's record of the latest upgrade.
    pub upgrades: Arc<Records>,
    /// For retries of operations that are no command.
    pub replies: Replies,
}

impl Context {
    /// Whether this is a single node, without a directory and without moves.
    pub fn is_single_node(&self) -> bool {
        self.client.shards_of(directory::SERVICE).is_none()
    }

    /// The cluster as this node sees it.
    pub fn local_view(&self) -> LocalView {
        LocalView::of(&self.node, &self.local.name(), &self.http_address, &self.data_dir)
    }

    /// The state of the cluster. Without an answer of the directory, as this node sees it.
    pub async fn cluster(&self, call: &Call) -> ClusterResponse {
        let view = self.local_view();
        let asked = !self.is_single_node() && view.may_have_leader(directory::GROUP);
        let records = match asked {
            true => self.state_within(call, OVERVIEW_MAX).await.ok(),
            false => None,
        };
        // The directory's answer may have taken a while.
        let view = if asked { self.local_view() } else { view };
        self.cluster_of(records.as_ref(), &view)
    }

    /// The state of the cluster by these records of the directory.
    pub fn cluster_of(&self, records: Option<&State>, view: &LocalView) -> ClusterResponse {
        let mut cluster = view::cluster(&self.identity(), records, view);
        if let Some(advice) = self.upgrade_advice() {
            cluster.problems.insert(0, Problem::new(ProblemKind::Upgrade, advice.clone()));
            cluster.attention.insert(0, advice);
            if cluster.state == ClusterState::Healthy {
                cluster.state = ClusterState::Degraded;
            }
        }
        cluster
    }

    /// The directory's state. With a short timeout: without it, the response still shows what this node sees.
    ///
    /// # Errors
    /// When the directory does not answer.
    pub async fn state(&self, call: &Call) -> Result<State, ApiError> {
        self.state_within(call, STATE_MAX).await
    }

    async fn state_within(&self, call: &Call, timeout: Duration) -> Result<State, ApiError> {
        let call = Call { deadline: call.deadline.min(Instant::now() + timeout), ..call.clone() };
        self.call(&call, GetState).await.map(|state| *state)
    }

    /// Sends a request to the directory.
    ///
    /// # Errors
    /// The directory's refusal; [`problems::ONE_NODE`] on a single node.
    pub async fn call<M: Variant<Contract = Directory>>(
        &self,
        call: &Call,
        request: M,
    ) -> Result<M::Reply, ApiError> {
        if self.is_single_node() {
            return Err(problems::single_node());
        }
        self.client.call(call, request).await.map_err(problems::failed)
    }

    /// Like [`Self::record`], but waits for it. Without an answer of the directory it is only in this node's own log.
    pub async fn record_first(&self, caller: &SignedIn, subject: &str, operation: Operation) {
        let call = Call { deadline: Instant::now() + OVERVIEW_MAX, ..caller.call() };
        let request = RecordOperation { subject: subject.to_owned(), operation };
        if let Err(failure) = self.client.call(&call, request).await {
            tracing::warn!(%failure, subject, ?operation, "not in the audit log");
        }
    }

    /// Adds an operator's action that bypassed the directory to the audit log. In the background, because it may have no leader now.
    pub fn record(&self, caller: &SignedIn, subject: &str, operation: Operation) {
        if self.is_single_node() {
            return;
        }
        // One entry, also if a reply is lost.
        let at = Timestamp::wall_clock().millis().to_string();
        let context = self.clone();
        let call = caller.call().with_key("audit", subject, &at);
        let request = RecordOperation { subject: subject.to_owned(), operation };
        tokio::spawn(async move {
            for _ in 0..RECORD_ATTEMPTS {
                let call = Call { deadline: Instant::now() + STATE_MAX, ..call.clone() };
                match context.client.call(&call, request.clone()).await {
                    Ok(()) => return,
                    Err(failure) => {
                        tracing::warn!(%failure, subject = request.subject, ?operation, "not in the audit log yet");
                    }
                }
                tokio::time::sleep(RECORD_AGAIN).await;
            }
        });
    }

    fn identity(&self) -> ClusterIdentity {
        ClusterIdentity {
            name: self.local.cluster_name().unwrap_or_else(|| "auberge".to_owned()),
            epoch: self.local.epoch(),
            groups: self.local.groups(),
            single_node: self.is_single_node(),
            has_processes: self.local.has_processes(),
            damage_advice: self.node.damage_advice(),
        }
    }
}

impl Guard {
    /// The context, if the caller's token allows `access`.
    pub fn authorize(
        &self,
        caller: &SignedIn,
        access: Access,
    ) -> Result<(&Context, Arc<Principal>), ApiError> {
        let context = self.context.as_ref().ok_or_else(|| ApiError::unavailable(10))?;
        allows(&context.verifier, caller.token(), access).map(|caller| (context, caller))
    }
}

/// Verifies a token, and returns its principal if the token allows `access`.
///
/// # Errors
/// 401 or 403.
pub fn allows(
    verifier: &Verifier,
    token: Option<&Arc<str>>,
    access: Access,
) -> Result<Arc<Principal>, ApiError> {
    let token = token.ok_or_else(ApiError::unauthenticated)?;
    let caller = verifier.verify(token, Timestamp::wall_clock()).map_err(|rejected| {
        // Shortly after the start, this node may not have any keys yet.
        if rejected == Rejected::NoKeys { ApiError::unavailable(1) } else { ApiError::unauthenticated() }
    })?;
    if access.allows(&caller) {
        if access.is_sensitive && caller.is_stale { Err(ApiError::stale_sign_in()) } else { Ok(caller) }
    } else {
        Err(ApiError::forbidden(format!("Requires one of these scopes: {}.", access.scopes.join(", "))))
    }
}
