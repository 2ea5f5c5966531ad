//! A message is stored under the key of its booking and needs staff for a reason, and only an open one has personal data.

use contracts::channels::{ChannelMessage, MessageStatus};
use group::View;

use super::privacy::is_erased;
use crate::state::{MESSAGES, StoredMessage};

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for (key, StoredMessage { message, .. }) in view.all(&MESSAGES) {
        let ChannelMessage { id, hotel, status, .. } = message;
        let faults = [
            (key != super::key(hotel, &message.booking), "is stored under the key of another booking"),
            (
                status == MessageStatus::NeedsStaff && message.outcome.problems.is_empty(),
                "waits without a problem",
            ),
            (!status.is_open() && !is_erased(&message), "is closed, and has personal text"),
        ];
        violations
            .extend(faults.iter().filter(|(applies, _)| *applies).map(|(_, fault)| format!("{id} {fault}")));
    }
    violations
}
