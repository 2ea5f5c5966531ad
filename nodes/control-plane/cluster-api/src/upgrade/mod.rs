//! `/v1/cluster/upgrade`: sets and lifts the barriers of an upgrade. The groups activate the new rules by themselves.
//!
//! Once barriers are set, `auth` and the directory may be behind one. From then on these operations need neither: they accept the token
//! that a node issues, read the status that nodes report, and send tasks to the leaders.

mod record;
mod status;

use std::collections::BTreeMap;
use std::time::Duration;

use cluster_model::{BeginUpgrade, ServiceRules, UpgradePlan, UpgradeResponse, UpgradeState};
use directory::Operation;
use edge::{ApiError, Json, Problem, SignedIn};
use futures::future::join_all;
use group::engine::{RELEASE, Upgrade, Version};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;
use protocol::{Principal, codec};
use replica::Task;
use tokio::time::Instant;

use crate::context::Context;
use crate::peers::PeerRequest;
use crate::{Guard, LocalNode, READ, RECOVER, Tag, UpgradeStep, problems};
use status::Status;

pub use record::{Records, UpgradeRecord};

/// How long the leader of a group may take to set or lift its barrier.
const TASK_MAX: Duration = Duration::from_secs(10);
/// How long a node may take to store its record, or to announce that its barriers are lifted.
const NODE_MAX: Duration = Duration::from_secs(5);

/// Operations on upgrades.
pub struct UpgradeApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl UpgradeApi {
    /// Get the state of upgrades
    ///
    /// The rules that the services run, the program of each node, the upgrade in progress, and the last completed one.
    #[oai(path = "/cluster/upgrade", method = "get", operation_id = "getUpgrade")]
    async fn get(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
    ) -> Result<Json<UpgradeResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        Ok(Json(context.upgrade_response()))
    }

    /// Begin an upgrade
    ///
    /// Checks the cluster, and sets a barrier in each group whose rules change. These groups refuse changes until their nodes run the
    /// new program. Create a backup first, and restart the nodes once the state is `waiting_for_restarts`; `auberge upgrade` guides you
    /// through these steps. Repeating the request sets the barriers that are missing. A token from `/v1/cluster/token` is accepted.
    #[oai(path = "/cluster/upgrade", method = "post", operation_id = "beginUpgrade")]
    async fn begin(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// Only check, and return the plan
        #[oai(default)]
        dry_run: Parameter<bool>,
        program: Json<BeginUpgrade>,
    ) -> Result<Json<UpgradePlan>, ApiError> {
        let (context, by) = self.0.authorize(&caller, RECOVER)?;
        let attempt = context.replies.begin(caller.call(), &by).await?;
        if let Some(first) = attempt.first_reply() {
            return Ok(first);
        }
        let plan = context.begin_upgrade(&caller, &by, program.0, dry_run.0).await?;
        Ok(attempt.keep(Json(plan)))
    }

    /// Call an upgrade off
    ///
    /// Lifts the barriers, so that the groups continue with the rules that they had. Refused while a node runs the new rules, and once a
    /// group has activated them. A token from `/v1/cluster/token` is accepted.
    #[oai(path = "/cluster/upgrade/cancel", method = "post", operation_id = "cancelUpgrade")]
    async fn cancel(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_MANAGE")] caller: SignedIn,
    ) -> Result<Json<UpgradeResponse>, ApiError> {
        let (context, by) = self.0.authorize(&caller, RECOVER)?;
        let attempt = context.replies.begin(caller.call(), &by).await?;
        if let Some(first) = attempt.first_reply() {
            return Ok(first);
        }
        context.cancel_upgrade(&caller, &by).await?;
        Ok(attempt.keep(Json(context.upgrade_response())))
    }
}

fn all_groups(local: &dyn LocalNode) -> Vec<String> {
    let mut groups = local.groups();
    groups.push(directory::GROUP.to_owned());
    groups
}

fn parse_rules(services: Vec<ServiceRules>) -> Result<BTreeMap<String, Version>, ApiError> {
    let parse = |ServiceRules { service: name, rules }: ServiceRules| {
        let (engine, service) = rules.split_once('.')?;
        Some((name, Version { engine: engine.parse().ok()?, service: service.parse().ok()? }))
    };
    let parsed: Option<BTreeMap<_, _>> = services.into_iter().map(parse).collect();
    parsed.ok_or_else(|| ApiError::invalid("/services", "wrong-format", "rules are two numbers, such as 1.2"))
}

/// Refuses an upgrade if there are obstacles.
fn require_none(obstacles: &[String]) -> Result<(), ApiError> {
    if obstacles.is_empty() {
        return Ok(());
    }
    let detail = format!("Nothing was changed: {}.", obstacles.join("; "));
    Err(Problem::new(&problems::UPGRADE_BLOCKED).detail(detail).into())
}

fn unfinished(why: &str) -> ApiError {
    problems::unavailable(format!("Not finished: {why}. It is safe to repeat the request."), 1)
}

impl Context {
    /// The sentence about an unfinished upgrade, for `attention`.
    pub(crate) fn upgrade_advice(&self) -> Option<String> {
        if self.is_single_node() {
            return None;
        }
        let status = self.upgrade_status();
        self.upgrade_in_progress(&status).map(|upgrade| status.advice(&upgrade))
    }

    fn upgrade_status(&self) -> Status {
        Status::new(self.local_view(), all_groups(&*self.local))
    }

    /// A node that has just restarted reports no barriers yet, but has its record.
    fn upgrade_in_progress(&self, status: &Status) -> Option<Upgrade> {
        let recorded = self.upgrades.pending().map(|record| record.upgrade);
        status.behind_barriers().cloned().or(recorded.filter(|upgrade| !status.is_complete(upgrade)))
    }

    fn upgrade_response(&self) -> UpgradeResponse {
        let status = self.upgrade_status();
        let in_progress = self.upgrade_in_progress(&status);
        let upgrade = in_progress.as_ref();
        UpgradeResponse {
            state: upgrade.map_or(UpgradeState::None, |upgrade| status.state(upgrade)),
            single_node: self.is_single_node(),
            release: upgrade.map(|upgrade| upgrade.release.clone()),
            services: status.services(upgrade),
            nodes: status.programs(),
            nodes_to_restart: upgrade.map(|upgrade| status.nodes_to_restart(upgrade)).unwrap_or_default(),
            obstacles: upgrade.map(|upgrade| self.node.upgrade_obstacles(upgrade)).unwrap_or_default(),
            last: self.upgrades.last(),
        }
    }

    async fn begin_upgrade(
        &self,
        caller: &SignedIn,
        by: &Principal,
        program: BeginUpgrade,
        dry_run: bool,
    ) -> Result<UpgradePlan, ApiError> {
        if self.is_single_node() {
            return Err(problems::single_node());
        }
        let BeginUpgrade { release, services, backup_id } = program;
        let rules = parse_rules(services)?;
        let status = self.upgrade_status();
        let upgrade = self.choose_upgrade(&status, &release, &rules)?;
        let repeated = status.behind_barriers().is_some();
        let recorded = self.upgrades.pending().and_then(|record| record.backup);
        let mut services = status.services(Some(&upgrade));
        services.retain(|service| service.next_rules.is_some());
        let plan = UpgradePlan {
            dry_run,
            repeated,
            services,
            nodes_to_restart: status.nodes_to_restart(&upgrade),
            backup_id: if repeated { recorded } else { backup_id },
        };
        if upgrade.rules.is_empty() {
            return Ok(plan);
        }
        // Behind barriers, nodes are expected to be down.
        if !repeated {
            let cluster = self.cluster(&caller.call()).await;
            require_none(&[status::faults(&cluster), status.full_disks(&upgrade)].concat())?;
        }
        if dry_run {
            return Ok(plan);
        }
        // First, because the groups that keep the logs may get barriers.
        if !repeated {
            let logged = self.security_log.record_upgrade(UpgradeStep::Begun(by), RELEASE, &release).await;
            logged.map_err(|why| unfinished(&format!("the security log is unavailable ({why})")))?;
            tracing::warn!(by = by.subject, release, "audit: upgrade begun");
            self.record_first(caller, &release, Operation::UpgradeBegun).await;
            self.record_upgrade(Some(UpgradeRecord::begun(upgrade.clone(), plan.backup_id.clone()))).await?;
        }
        self.at_leaders(&status, &upgrade, |group| Task::SetBarrier { group, upgrade: upgrade.clone() })
            .await?;
        Ok(plan)
    }

    /// The upgrade to a program's `rules`. One that is in progress keeps its barriers, also when some groups have reopened.
    fn choose_upgrade(
        &self,
        status: &Status,
        release: &str,
        rules: &BTreeMap<String, Version>,
    ) -> Result<Upgrade, ApiError> {
        let wanted = status.upgrade_to(release, rules);
        require_none(&status.downgrades(&wanted))?;
        let Some(begun) = self.upgrade_in_progress(status) else { return Ok(wanted) };
        let is_same = begun.release == release
            && begun.rules.iter().all(|(service, next)| rules.get(service) == Some(next))
            && wanted.rules.keys().all(|service| begun.rules.contains_key(service));
        if !is_same {
            require_none(&[format!(
                "another upgrade, to {}, has to be completed or called off first",
                begun.release
            )])?;
        }
        Ok(begun)
    }

    async fn cancel_upgrade(&self, caller: &SignedIn, by: &Principal) -> Result<(), ApiError> {
        if self.is_single_node() {
            return Err(problems::single_node());
        }
        let refused =
            |why: String| ApiError::from(Problem::new(&problems::UPGRADE_NOT_CANCELLABLE).detail(why));
        let status = self.upgrade_status();
        let Some(upgrade) = self.upgrade_in_progress(&status) else {
            let why = "No upgrade is in progress. To undo a completed one, restore its backup with the earlier release.";
            return Err(refused(why.to_owned()));
        };
        if let Some(why) = status.why_not_cancellable(&upgrade) {
            return Err(refused(why));
        }
        self.at_leaders(&status, &upgrade, |group| Task::LiftBarrier { group }).await?;
        self.record_upgrade(None).await?;
        tracing::warn!(by = by.subject, release = upgrade.release, "audit: upgrade called off");
        self.record(caller, &upgrade.release, Operation::UpgradeCalledOff);
        let deadline = Instant::now() + NODE_MAX;
        while self.upgrade_status().behind_barriers().is_some() && Instant::now() < deadline {
            self.changed_within(Duration::from_millis(200)).await;
        }
        let logged =
            self.security_log.record_upgrade(UpgradeStep::CalledOff(by), RELEASE, &upgrade.release).await;
        if let Err(why) = logged {
            tracing::warn!(why, "calling the upgrade off is not in the security log");
        }
        Ok(())
    }

    /// Runs a task for all groups of an upgrade at the same time.
    async fn at_leaders(
        &self,
        status: &Status,
        upgrade: &Upgrade,
        task: impl Fn(String) -> Task + Send,
    ) -> Result<(), ApiError> {
        let groups = status.groups_of(upgrade);
        let mut running = Vec::new();
        for (group, _) in &groups {
            running.push(self.node.task_at_leader(task((*group).to_owned()), TASK_MAX));
        }
        let results = join_all(running).await;
        let mut failures = Vec::new();
        for ((group, _), result) in groups.iter().zip(results) {
            failures.extend(result.err().map(|error| format!("{group}: {error}")));
        }
        if failures.is_empty() { Ok(()) } else { Err(unfinished(&failures.join("; "))) }
    }

    /// Replaces the record on this node, and on the others that can be reached.
    async fn record_upgrade(&self, record: Option<UpgradeRecord>) -> Result<(), ApiError> {
        let request = codec::encode(&PeerRequest::RecordUpgrade(record.clone()));
        let stored = self.upgrades.store_in_background(record).await;
        stored.map_err(|error| unfinished(&format!("this node cannot write its record ({error})")))?;
        let view = self.local_view();
        let others: Vec<&String> =
            view.nodes.keys().filter(|name| **name != view.here && view.is_up(name)).collect();
        let mut requests = Vec::new();
        for node in &others {
            requests.push(self.node.request(node, request.clone(), NODE_MAX));
        }
        let responses = join_all(requests).await;
        for (node, response) in others.iter().zip(responses) {
            if let Err(error) = response {
                tracing::warn!(%node, %error, "a node has not recorded the state of the upgrade");
            }
        }
        Ok(())
    }
}
