//! `POST /v1/cluster/confirm-clock`: an operator states that the clock of this node's machine is right. All nodes follow it, and
//! the clocks of groups that are ahead of it are set back.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use cluster_model::{ConfirmedClock, ResetGroup};
use directory::RecordClockReset;
use edge::Json;
use futures::future::join_all;
use group::engine::AHEAD_MAX_MILLIS;
use poem::{IntoResponse, Response, handler};
use protocol::clock::{self, Basis};
use protocol::{Principal, Timestamp, codec};
use replica::{Node, Task};

use crate::context::{Context, allows};
use crate::local_view::LocalView;
use crate::peers::PeerRequest;
use crate::problems::unavailable;
use crate::{RECOVER, SecurityLog};

/// How long the leader of a group may take to set its clock back.
const RESET_MAX: Duration = Duration::from_secs(10);
/// How long the security log and other nodes are waited for. A node that misses the request follows when it next compares clocks.
const WAIT_MAX: Duration = Duration::from_secs(3);

/// Confirms the clock.
#[handler]
pub async fn confirm(request: &poem::Request, context: poem::web::Data<&Context>) -> poem::Result<Response> {
    let caller = edge::Caller::of(request)?;
    let by = allows(&context.verifier, caller.token(), RECOVER)?;
    let call = caller.call();
    let node = context.local.name();
    let groups = confirm_clock(&context.node, &node, &context.data_dir, &*context.security_log, &by).await;
    let groups = groups.map_err(|why| {
        unavailable(format!("{why}. Safe to retry: clocks that were set back stay right."), 5)
    })?;
    // In the end: the directory's own clock may have been ahead.
    for ResetGroup { group, ahead_secs } in groups.iter().filter(|_| !context.is_single_node()) {
        // The caller's token is not valid yet if it was issued before the time went back.
        if context.call(&call, RecordClockReset { group: group.clone(), secs: *ahead_secs }).await.is_err() {
            tracing::warn!(group, "the reset of a clock is not in the audit log");
        }
    }
    Ok(Json(ConfirmedClock { node, problem: replica::clock_problem(), groups }).into_response())
}

/// Makes the node with this name and data directory follow its wall clock, and the others with it. Returns the groups whose clocks were
/// set back. The caller has authorised `by`.
///
/// # Errors
/// When the clock of a group cannot be set back.
pub async fn confirm_clock(
    node: &Arc<Node>,
    name: &str,
    data: &Path,
    security_log: &dyn SecurityLog,
    by: &Principal,
) -> Result<Vec<ResetGroup>, String> {
    tracing::warn!(by = by.subject, "audit: the clock was confirmed");
    // The security log may be unavailable because of the very clock.
    let recording = security_log.record_clock(by, Timestamp(clock::wall_clock()));
    if !matches!(tokio::time::timeout(WAIT_MAX, recording).await, Ok(Ok(()))) {
        tracing::warn!("the confirmation of the clock may be missing from the security log");
    }
    let status = clock::status();
    let is_followed = status.basis != Basis::OtherNodes;
    if is_followed {
        // First the others, while they accept this node's credential.
        let request = codec::encode(&PeerRequest::ConfirmTime(Timestamp(clock::wall_clock())));
        let cluster = Arc::clone(&node.cluster_view().borrow());
        let others = cluster.nodes.iter().filter(|(other, seen)| *other != name && seen.live);
        let told: Vec<_> = others.map(|(other, _)| node.request(other, request.clone(), WAIT_MAX)).collect();
        join_all(told).await;
    }
    clock::confirm();
    let view = LocalView::of(node, name, "", data);
    // Other nodes have not reported yet which groups are ahead now.
    let has_gone_back = is_followed && status.wall_clock_ahead_millis < -AHEAD_MAX_MILLIS;
    let is_single_node = node.client().shards_of(directory::SERVICE).is_none();
    let mut groups = Vec::new();
    for group in led_groups(&view, |ahead_secs| has_gone_back || ahead_secs > 0) {
        let reset = if is_single_node {
            node.reset_clock(&group).await.map_err(|error| error.to_string())
        } else {
            let done = node.task_at_leader(Task::ResetClock { group: group.clone() }, RESET_MAX).await;
            done.map(|done| done.clock_ahead_secs).map_err(|error| error.to_string())
        };
        let ahead_secs = reset.map_err(|why| format!("{group}: {why}"))?;
        if ahead_secs > 0 {
            tracing::warn!(by = by.subject, group, ahead_secs, "audit: the clock of a group was set back");
            groups.push(ResetGroup { group, ahead_secs });
        }
    }
    Ok(groups)
}

/// The groups whose clocks are ahead.
pub fn ahead(view: &LocalView) -> Vec<String> {
    led_groups(view, |ahead_secs| ahead_secs > 0)
}

/// Groups by how far their leaders report them ahead, the directory and `auth` first: the others need them.
fn led_groups(view: &LocalView, is_wanted: impl Fn(u64) -> bool) -> Vec<String> {
    let mut groups: Vec<String> = view
        .groups()
        .filter(|group| view.leader(group).is_some_and(|(_, leader)| is_wanted(leader.clock_ahead_secs)))
        .map(str::to_owned)
        .collect();
    groups
        .sort_by_key(|group| (!group.starts_with("directory/"), !group.starts_with("auth/"), group.clone()));
    groups.dedup();
    groups
}
