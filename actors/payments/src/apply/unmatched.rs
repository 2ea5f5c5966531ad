//! Captured payments that match no booking after a data loss. The guest may have a confirmation and plan to
//! arrive, so staff decide: they book the stay again, refund the payment, or resolve the finding.

use contracts::payments::{FindingKind, FindingOutcome, IntentSnapshot, PaymentUnmatched};
use domain::{Currency, Money, ReservationId};

use super::{fail, finding, lost_booking, records_of, save};
use crate::Turn;
use crate::state::{FINDINGS, PAYMENTS, Record, Stage, TimelineEvent};

/// From reservations.
#[group::handler]
fn payment_unmatched(turn: &mut Turn<'_>, request: PaymentUnmatched) {
    // Only once per payment, because staff may have resolved the finding since.
    if let Some(record) =
        turn.get(&PAYMENTS, &request.payment).filter(|record| record.to_captured().is_some())
    {
        leave_to_staff(turn, record);
    }
}

/// The intent of `record` succeeded, and no reservation expects its amount. Without the details of a stay there is no receipt.
pub(super) fn captured(turn: &mut Turn<'_>, mut record: Record, intent: &IntentSnapshot) {
    let Some(currency) = intent.currency.parse::<Currency>().ok().filter(|_| intent.received > 0) else {
        return save(turn, &record);
    };
    record.stage = Stage::Mismatched;
    record.failure = None;
    record.method = intent.method.clone().or(record.method);
    record.captured = intent.received;
    record.mismatch = Some(Money::new(intent.received, currency));
    // If a reservation is still waiting for this payment, let it be paid again.
    fail::report(turn, record.reservation, record.id);
    leave_to_staff(turn, record);
}

/// Whether the guest has made a payment that the reservation does not include. Charging the saved card could
/// then collect the amount twice.
pub(super) fn has_money(turn: &Turn<'_>, reservation: ReservationId) -> bool {
    records_of(turn, reservation).any(|record| record.unmatched && record.left() > 0)
}

/// Closes the finding of an unmatched payment once refunds cover all of it. A failed refund is listed for
/// staff separately.
pub(super) fn end_if_refunded(turn: &mut Turn<'_>, record: &Record) {
    if record.unmatched
        && record.left() <= record.unresolved()
        && turn.get(&FINDINGS, &record.id).is_some_and(|finding| finding.kind == FindingKind::BookingLost)
    {
        finding::end(turn, record.id, FindingOutcome::Refunded, None);
    }
}

fn leave_to_staff(turn: &mut Turn<'_>, mut record: Record) {
    let Some(amount) = record.captured_amount() else { return };
    record.unmatched = true;
    record.record(turn.now(), TimelineEvent::BookingLost { amount });
    finding::raise(turn, &record, FindingKind::BookingLost);
    save(turn, &record);
    lost_booking::hold_rooms(turn, record.reservation);
}
