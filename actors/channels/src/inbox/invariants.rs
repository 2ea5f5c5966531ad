//! The indices have exactly the rows of the messages, a message needs staff for a reason, and only an open one has personal data.

use contracts::channels::{ChannelMessage, MessageStatus};
use group::View;

use super::privacy::is_erased;
use crate::state::{MESSAGE_KEYS, MESSAGES, MESSAGES_BY_STATUS, OPEN_MESSAGES, StoredMessage};

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    let mut all = 0;
    let mut open = 0;
    for (key, StoredMessage { message, .. }) in view.all(&MESSAGES) {
        let ChannelMessage { id, hotel, status, .. } = message;
        all += 1;
        open += usize::from(status.is_open());
        let is_listed = key == super::key(hotel, &message.booking)
            && view.get(&MESSAGE_KEYS, &(hotel, id)) == Some(key.1)
            && view.get(&MESSAGES_BY_STATUS, &(hotel, status as u8, id)) == Some(key.1)
            && view.get(&OPEN_MESSAGES, &id) == status.is_open().then_some(key);
        let faults = [
            (!is_listed, "is missing in an index"),
            (
                status == MessageStatus::NeedsStaff && message.outcome.problems.is_empty(),
                "waits without a problem",
            ),
            (!status.is_open() && !is_erased(&message), "is closed, and has personal text"),
        ];
        violations
            .extend(faults.iter().filter(|(applies, _)| *applies).map(|(_, fault)| format!("{id} {fault}")));
    }
    let rows = [
        view.all(&MESSAGE_KEYS).count(),
        view.all(&MESSAGES_BY_STATUS).count(),
        view.all(&OPEN_MESSAGES).count(),
    ];
    if rows != [all, all, open] {
        violations.push(format!("the indices of {all} messages, {open} of them open, have {rows:?} rows"));
    }
    violations
}
