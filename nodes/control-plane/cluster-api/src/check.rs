//! `POST /v1/cluster/check`: every invariant, and the state of every replica.
//!
//! The groups are checked one after the other, each by its leader, which keeps the result. A request returns within a few
//! seconds. The next one continues the check by its id, on any edge.

use std::time::Duration;

use cluster_model::{CheckResult, GroupResponse};
use edge::{ApiError, Json, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::Query;
use replica::{CheckId, CheckProgress};
use tokio::time::Instant;

use crate::context::Context;
use crate::{Guard, READ, Tag};

/// A request waits this long for the end of the check.
const WAIT_MAX: Duration = Duration::from_secs(3);

/// The check operation.
pub struct CheckApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl CheckApi {
    /// Check every invariant
    ///
    /// Checks the invariants of every group, and compares the states of its replicas as of the same log entry. Calls are
    /// served meanwhile. If the response has a `next_id`, the check is in progress: repeat the request with it.
    #[oai(path = "/cluster/check", method = "post", operation_id = "checkCluster")]
    async fn check(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// Continues the check whose response had this `next_id`
        #[oai(validator(min_length = 32, max_length = 32, pattern = "^[0-9a-f]{32}$"))]
        id: Query<Option<String>>,
    ) -> Result<Json<CheckResult>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let id = id.0.and_then(|id| id.parse().ok()).unwrap_or_else(CheckId::random);
        let groups = context.cluster(&caller.call()).await.groups;
        Ok(Json(context.check(groups, id).await))
    }
}

impl Context {
    /// Checks the groups in order, as far as [`WAIT_MAX`] allows. Groups that the check has finished return their result
    /// at once.
    async fn check(&self, groups: Vec<GroupResponse>, id: CheckId) -> CheckResult {
        let mut until = Instant::now() + WAIT_MAX;
        let mut result = CheckResult { groups_total: groups.len() as u32, ..CheckResult::default() };
        let mut millis = 0;
        for GroupResponse { group, voters, voters_up, .. } in groups {
            if voters_up <= voters / 2 {
                let why = format!("{group}: it has no leader: {voters_up} of {voters} voters can be reached");
                result.not_checked.push(why);
                continue;
            }
            let line = |line: String| format!("{group}: {line}");
            let begun = Instant::now();
            match self.node.check_group(&group, id, until.saturating_duration_since(begun)).await {
                Ok(CheckProgress::Ended(check)) => {
                    result.groups += u32::from(check.replicas > 0);
                    result.replicas += check.replicas;
                    result.rows += check.rows;
                    millis += check.millis;
                    result.violations.extend(check.violations.into_iter().map(line));
                    result.not_checked.extend(check.not_checked.into_iter().map(line));
                }
                Ok(CheckProgress::Running { rows }) => {
                    result.rows += rows;
                    result.next_id = Some(id.to_string());
                    result.checking = Some(group);
                    break;
                }
                Err(why) => {
                    result.not_checked.push(line(why.to_string()));
                    // Not kept by a leader: the next request would wait for it again, and not get to the other groups.
                    until += begun.elapsed();
                }
            }
        }
        result.seconds = millis as f64 / 1000.0;
        result
    }
}
