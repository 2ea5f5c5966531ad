//! The remedies for a group of which no intact replica is left.

use cluster_model::BackupStatusResponse;

/// The services whose groups can go back to a backup while all others keep their states. No booking depends on them.
const RESTORED_ALONE: [&str; 3] = ["events", "search", "ui"];

/// Whether damage to a group needs no restore of the others.
pub fn is_restored_alone(group: &str) -> bool {
    group.split_once('/').is_some_and(|(service, _)| RESTORED_ALONE.contains(&service))
}

/// The remedy on a single node, and its cost. `backup` is the state of scheduled backups, if it is known.
pub fn damage_advice(group: &str, backup: Option<&BackupStatusResponse>) -> String {
    if is_restored_alone(group) {
        return format!(
            "bookings go on, and the other groups need no restore. With scheduled backups, {group} alone goes back to its last backup \
             by itself; if this stays, run `auberge restore --group {group} --data DIR`"
        );
    }
    restore_advice(backup)
}

/// The same in a cluster.
pub(crate) fn cluster_advice(group: &str, backup: Option<&BackupStatusResponse>) -> String {
    let first = "start a node that has another replica, or try `auberge cluster recover`. If neither helps";
    if is_restored_alone(group) {
        return format!(
            "{first}, run `auberge restore --group {group} --data DIR` on a node with a replica, and recover the group from there. \
             The other groups need no restore"
        );
    }
    format!("{first}: {}", restore_advice(backup))
}

fn restore_advice(backup: Option<&BackupStatusResponse>) -> String {
    match backup.filter(|backup| backup.good_until.is_some()) {
        Some(backup) => format!(
            "the other groups go on, and are still backed up. At a quiet time, stop the server just after a good backup, and run \
             `auberge restore {} --key cluster.key --data NEW_DIR --take-over`. That loses the changes since the last good backup, and \
             those that the check of backups names",
            backup.target
        ),
        None => format!(
            "the other groups go on. A restore loses the changes of all groups since its backup: {}",
            replica::RESTORE_ADVICE
        ),
    }
}
