//! The bank reported disputes of a payment. They are recorded, and move no money here.

use contracts::payments::{DISPUTES_MAX, Dispute, DisputeStatus, RefundStatus};
use domain::{Money, RefundId};

use super::{refund, save};
use crate::Turn;
use crate::state::{Record, TimelineEvent};

pub(super) fn disputes_found(turn: &mut Turn<'_>, mut record: Record, disputes: Vec<Dispute>) {
    // If the capture is not recorded yet, the next pass of the reconciliation reports them again.
    let Some(Money { currency, .. }) = record.captured_amount() else { return };
    let version = record.version;
    let now = turn.now();
    for dispute in disputes {
        let amount = dispute.state.amount;
        let status = dispute.state.status;
        let index = record.disputes.iter().position(|known| known.reference == dispute.reference);
        match index {
            _ if amount.currency != currency || amount.amount <= 0 => continue,
            Some(index) if is_newer(&dispute, &record.disputes[index]) => record.disputes[index] = dispute,
            None if record.disputes.len() < DISPUTES_MAX => record.disputes.push(dispute),
            Some(_) | None => continue,
        }
        record.record(now, TimelineEvent::DisputeChanged { status });
    }
    if record.version != version {
        save(turn, &record);
        let id = RefundId(record.id.0);
        let nothing = Money::zero(currency);
        turn.emit(record.reservation.0, refund::changed(&record, id, nothing, RefundStatus::Pending));
    }
}

/// Whether `report` is newer than `known`. A result from a list can be older than a webhook that has already
/// been applied.
fn is_newer(report: &Dispute, known: &Dispute) -> bool {
    let stage = |dispute: &Dispute| match dispute.state.status {
        _ if dispute.state.is_inquiry => 0,
        DisputeStatus::NeedsResponse | DisputeStatus::UnderReview => 1,
        DisputeStatus::Lost => 2,
        DisputeStatus::Won | DisputeStatus::Closed => 3,
    };
    report != known && stage(report) >= stage(known)
}
