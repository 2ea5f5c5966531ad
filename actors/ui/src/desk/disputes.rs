//! The words for a dispute, on the booking and in the lists of tasks.

use contracts::payments::{DisputeState, DisputeStatus};

use crate::kit::{PageContext, format, text};

/// `Chargeback: respond by Wed 25 Nov, 15:00`
pub(super) fn describe(context: &PageContext, state: DisputeState, zone: &str) -> String {
    let locale = context.locale;
    let kind = if state.is_inquiry { "desk-dispute-inquiry" } else { "desk-dispute-chargeback" };
    let status = match state.status {
        DisputeStatus::NeedsResponse => "desk-dispute-needs-response",
        DisputeStatus::UnderReview => "desk-dispute-under-review",
        DisputeStatus::Won => "desk-dispute-won",
        DisputeStatus::Lost => "desk-dispute-lost",
        DisputeStatus::Closed => "desk-dispute-closed",
    };
    let status = match state.respond_by.map(|at| format::deadline(locale, at, zone, context.hotel_now)) {
        Some(deadline) => text!(locale, "desk-dispute-respond-by", deadline = deadline),
        None => text!(locale, status),
    };
    format!("{}: {status}", text!(locale, kind))
}
