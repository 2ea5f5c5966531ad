//! Metrics of this node's state: its replicas, log, disk, clock, and mesh connections.
//!
//! Each node reports its own values, and only a group's leader reports group-wide values, so sums over all nodes are correct.

use metrics::{counter, describe_counter, describe_gauge, gauge};
use replica::{HealthCheck, ObservedNode, ReplicaStatus};

use crate::context::Context;
use crate::local_view::{LocalView, replicas_of};

/// Records all metrics. May block.
pub(crate) fn record(context: &Context) {
    describe();
    gauge!("auberge_build_info", "version" => env!("CARGO_PKG_VERSION")).set(1.0);
    let view = context.local_view();
    if let Some(own) = view.nodes.get(&view.here) {
        replicas_of(own).iter().for_each(|replica| record_replica(&view, replica));
        record_links(&view, own);
    }
    for (group, bytes) in context.node.unflushed_bytes() {
        gauge!("auberge_store_unflushed_bytes", "group" => group).set(bytes as f64);
    }
    gauge!("auberge_replicas_hibernating").set(context.node.hibernating_replicas() as f64);
    record_log(&context.node);
    let failing = context.node.failing_checks();
    for check in HealthCheck::ALL {
        gauge!("auberge_health_check_failing", "check" => check.into_str())
            .set(flag(failing.contains_key(&check)));
    }
    if let Some(backup) = view.backup_status() {
        gauge!("auberge_backup_off_site").set(flag(backup.off_site));
        gauge!("auberge_backup_age_seconds").set(backup.age_seconds.map_or(f64::INFINITY, |age| age as f64));
    }
    if let Ok(disk) = rustix::fs::statvfs(&context.data_dir) {
        gauge!("auberge_disk_free_bytes").set(disk.f_bavail.saturating_mul(disk.f_frsize) as f64);
        gauge!("auberge_disk_size_bytes").set(disk.f_blocks.saturating_mul(disk.f_frsize) as f64);
    }
    let clock = protocol::clock::status();
    gauge!("auberge_clock_offset_seconds").set(clock.wall_clock_ahead_millis as f64 / 1000.0);
    gauge!("auberge_clock_uncertain").set(flag(clock.uncertain));
}

fn record_replica(view: &LocalView, replica: &ReplicaStatus) {
    let group = || replica.group.clone();
    gauge!("auberge_replica_leader", "group" => group()).set(flag(replica.leader));
    // A leader that has lost its majority may not have noticed yet.
    let led = view.leader(&replica.group).is_some() && view.may_have_leader(&replica.group);
    gauge!("auberge_replica_reaches_leader", "group" => group()).set(flag(led));
    gauge!("auberge_replica_quarantined", "group" => group()).set(flag(replica.quarantined.is_some()));
    gauge!("auberge_replica_term", "group" => group()).set(replica.term as f64);
    counter!("auberge_replica_restarts_total", "group" => group()).absolute(replica.restarts.into());
    counter!("auberge_replica_applied_entries_total", "group" => group()).absolute(replica.applied);
    gauge!("auberge_replica_calls_in_flight", "group" => group()).set(replica.busy as f64);
    gauge!("auberge_store_bytes", "group" => group()).set(replica.bytes as f64);
    if !replica.leader {
        return;
    }
    for (id, node) in replica.members().filter(|(id, _)| *id != replica.id) {
        let lag = replica.lag_of(id).unwrap_or_default();
        gauge!("auberge_replica_lag_entries", "group" => group(), "node" => node.to_owned()).set(lag as f64);
    }
    let up = replica.voters.values().filter(|node| view.is_up(node)).count();
    gauge!("auberge_group_voters", "group" => group()).set(replica.voters.len() as f64);
    gauge!("auberge_group_voters_up", "group" => group()).set(up as f64);
    gauge!("auberge_group_attention", "group" => group()).set(replica.attention.len() as f64);
    gauge!("auberge_outbox_rows", "group" => group()).set(replica.outbox as f64);
    gauge!("auberge_outbox_parked_rows", "group" => group()).set(replica.parked.len() as f64);
    gauge!("auberge_outbox_held", "group" => group()).set(flag(replica.effects_held));
    if let Some(last) = &replica.last_check {
        gauge!("auberge_check_violations", "group" => group()).set(last.violations.len() as f64);
        gauge!("auberge_check_timestamp_seconds", "group" => group()).set(last.at.seconds() as f64);
    }
    if let Some(due) = replica.next_check_at {
        gauge!("auberge_check_due_timestamp_seconds", "group" => group()).set(due.seconds() as f64);
    }
}

fn record_links(view: &LocalView, own: &ObservedNode) {
    let unconnected = own.status.as_ref().map(|status| status.unconnected.as_slice()).unwrap_or_default();
    for (name, node) in view.nodes.iter().filter(|(name, _)| **name != view.here) {
        let up = node.live && !unconnected.contains(name);
        gauge!("auberge_link_up", "node" => name.clone()).set(flag(up));
        gauge!("auberge_link_forwarded", "node" => name.clone()).set(flag(node.live && !up));
        if let Some(rtt) = node.rtt.filter(|_| up) {
            gauge!("auberge_link_round_trip_seconds", "node" => name.clone()).set(rtt.as_secs_f64());
        }
    }
}

fn record_log(node: &replica::Node) {
    let log = node.log_stats();
    counter!("auberge_log_records_total").absolute(log.records);
    gauge!("auberge_log_bytes").set(log.bytes as f64);
    gauge!("auberge_log_live_bytes").set(log.live_bytes as f64);
    gauge!("auberge_log_failed").set(flag(!node.log_is_healthy()));
}

fn flag(value: bool) -> f64 {
    f64::from(u8::from(value))
}

fn describe() {
    describe_gauge!("auberge_build_info", "1, with the version of the program");
    describe_gauge!("auberge_health_check_failing", "1 while the check fails on this node");
    describe_gauge!("auberge_replica_leader", "1 if this node leads the group");
    describe_gauge!("auberge_replica_reaches_leader", "1 if this node reaches a leader of the group");
    describe_gauge!("auberge_replica_quarantined", "1 if the replica is closed until an operator acts");
    describe_gauge!("auberge_replica_term", "Raft term: it grows with each election");
    describe_counter!("auberge_replica_restarts_total", "Failures after which the replica was opened again");
    describe_counter!("auberge_replica_applied_entries_total", "Entries of the group's log that are applied");
    describe_gauge!("auberge_replica_calls_in_flight", "Calls in progress; `calls_max` is the limit");
    describe_gauge!(
        "auberge_replica_lag_entries",
        "Entries that the replica on `node` lacks; reported by the leader"
    );
    describe_gauge!("auberge_replicas_hibernating", "Replicas of quiet groups, which have no heartbeats");
    describe_gauge!("auberge_group_voters", "Voting replicas; reported by the leader");
    describe_gauge!("auberge_group_voters_up", "Voting replicas on reachable nodes; reported by the leader");
    describe_gauge!("auberge_group_attention", "Conditions in the data that need staff or an operator");
    describe_gauge!("auberge_outbox_rows", "Messages, emails and payments that are waiting or in progress");
    describe_gauge!("auberge_outbox_parked_rows", "Outbox rows that failed permanently and need an operator");
    describe_gauge!("auberge_outbox_held", "1 while emails and payments are paused after a restore");
    describe_gauge!("auberge_check_violations", "Violated invariants that the last check found");
    describe_gauge!("auberge_check_timestamp_seconds", "When the last check ended, in Unix time");
    describe_gauge!("auberge_check_due_timestamp_seconds", "When the next check is due, in Unix time");
    describe_gauge!("auberge_store_bytes", "State of the group on this node's disk");
    describe_gauge!(
        "auberge_store_unflushed_bytes",
        "Changes that are in the log and not yet in the state on disk"
    );
    describe_gauge!("auberge_link_up", "1 if there is a direct connection to the other node");
    describe_gauge!("auberge_link_forwarded", "1 if the other node is reached only through a third one");
    describe_gauge!("auberge_link_round_trip_seconds", "Last round trip to the other node");
    describe_counter!("auberge_log_records_total", "Records written to the log");
    describe_gauge!("auberge_backup_age_seconds", "Age of the last good backup; infinite if there is none");
    describe_gauge!("auberge_backup_off_site", "1 if backups outlast the loss of the machine");
    describe_gauge!("auberge_log_bytes", "Size of the log");
    describe_gauge!("auberge_log_live_bytes", "Part of the log that is still needed");
    describe_gauge!("auberge_log_failed", "1 while the log refuses writes");
    describe_gauge!("auberge_disk_free_bytes", "Free space on the disk of the data directory");
    describe_gauge!("auberge_disk_size_bytes", "Size of the disk of the data directory");
    describe_gauge!(
        "auberge_clock_offset_seconds",
        "How far the machine's clock is ahead of the time in use"
    );
    describe_gauge!("auberge_clock_uncertain", "1 while an operator has to confirm the machine's clock");
}
