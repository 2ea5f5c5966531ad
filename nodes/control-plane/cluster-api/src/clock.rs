//! `POST /v1/cluster/confirm-clock`: an operator states that the clock of this node's machine is right. The node follows it, and
//! the clocks of groups that are ahead of it are set back.

use std::time::Duration;

use cluster_model::{ConfirmedClock, ResetGroup};
use directory::RecordClockReset;
use edge::{ApiError, Json, Problem, problem_types};
use poem::{IntoResponse, Response, handler};
use protocol::clock;
use replica::Task;

use crate::RECOVER;
use crate::context::{Context, allows};
use crate::local_view::LocalView;

/// How long the leader of a group may take to set its clock back.
const RESET_MAX: Duration = Duration::from_secs(10);

/// Confirms the clock.
#[handler]
pub async fn confirm(request: &poem::Request, context: poem::web::Data<&Context>) -> poem::Result<Response> {
    let caller = edge::Caller::of(request)?;
    let by = allows(&context.verifier, caller.token(), RECOVER)?;
    let call = caller.call();
    tracing::warn!(by = by.subject, "audit: the clock was confirmed");
    clock::confirm();
    let mut confirmed =
        ConfirmedClock { node: context.local.name(), problem: replica::clock_problem(), groups: Vec::new() };
    for group in ahead(&context.local_view()) {
        let ahead_secs = context.reset_clock(&group).await.map_err(|why| {
            let detail = format!("{group}: {why}. Safe to retry: clocks that were set back stay right.");
            ApiError::from(Problem::new(&problem_types::UNAVAILABLE).detail(detail).retry_after(5))
        })?;
        if ahead_secs > 0 {
            tracing::warn!(by = by.subject, group, ahead_secs, "audit: the clock of a group was set back");
            confirmed.groups.push(ResetGroup { group, ahead_secs });
        }
    }
    // In the end: the directory's own clock may have been ahead.
    for ResetGroup { group, ahead_secs } in confirmed.groups.iter().filter(|_| !context.is_single_node()) {
        context.call(&call, RecordClockReset { group: group.clone(), secs: *ahead_secs }).await?;
    }
    Ok(Json(confirmed).into_response())
}

/// The groups whose clocks are ahead, the directory and `auth` first: the others need them.
pub fn ahead(view: &LocalView) -> Vec<String> {
    let mut ahead: Vec<String> = view
        .groups()
        .filter(|group| view.leader(group).is_some_and(|(_, leader)| leader.clock_ahead_secs > 0))
        .map(str::to_owned)
        .collect();
    ahead.sort_by_key(|group| (!group.starts_with("directory/"), !group.starts_with("auth/"), group.clone()));
    ahead.dedup();
    ahead
}

impl Context {
    /// Sets the clock of a group back. Returns how far it was ahead, in seconds.
    async fn reset_clock(&self, group: &str) -> Result<u64, String> {
        if self.is_single_node() {
            return self.node.reset_clock(group).await.map_err(|error| error.to_string());
        }
        let task = Task::ResetClock { group: group.to_owned() };
        let done = self.node.task_at_leader(task, RESET_MAX).await;
        done.map(|done| done.clock_ahead_secs).map_err(|error| error.to_string())
    }
}
