//! Disputes reported by `payments`: notifies the hotel, and resumes refunds that a dispute had blocked.

use contracts::payments::{DisputeState, DisputeStatus, RefundReason, RefundSums};
use contracts::reservations::{ReceivedPayment, Reservation};
use domain::{Money, PaymentId};
use protocol::Timestamp;

use crate::folio::{Posting, refund};
use crate::{Effect, Occasion, Recipient, Turn};

/// Records the disputes in a payment's report. Call this before posting its refunds. The caller saves the
/// reservation.
pub(super) fn record_reported(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    id: PaymentId,
    sums: RefundSums,
    now: Timestamp,
) {
    let Some(index) = reservation.billing.payments.iter().position(|payment| payment.id == id) else {
        return;
    };
    let before = reservation.billing.payments[index].refunds.disputes;
    if before == sums.disputes {
        return;
    }
    Posting::at(turn, reservation, now).disputes(reservation, index, sums.disputes);
    let payment = reservation.billing.payments[index];
    let after = payment.refunds.disputes;
    if let Some(state) = after.current.filter(|state| is_news(before.current, *state)) {
        let occasion = Occasion::Dispute { version: reservation.version, state };
        let mail = Effect::Mail { reservation: reservation.id, occasion, to: Recipient::Hotel };
        turn.effect(reservation.id.0 ^ 1, &mail);
    }
    let is_decided = !after.blocks_refunds && (before.blocks_refunds || after.lost < before.lost);
    if is_decided && payment.is_at_bank() && payment.promised > sums.sent().saturating_add(after.lost) {
        order_again(turn, reservation, &payment);
    }
}

/// Whether to notify the hotel. The move to "under review" needs no mail: staff submitted the evidence
/// themselves.
fn is_news(before: Option<DisputeState>, after: DisputeState) -> bool {
    before.is_none_or(|before| {
        let is_answered =
            (before.status, after.status) == (DisputeStatus::NeedsResponse, DisputeStatus::UnderReview);
        before.is_inquiry != after.is_inquiry || (before.status != after.status && !is_answered)
    })
}

/// Repeats a payment's refund order. The order states the total to refund, so nothing is refunded twice.
fn order_again(turn: &mut Turn<'_>, reservation: &Reservation, payment: &ReceivedPayment) {
    let reason = match reservation.status() {
        _ if payment.is_rejected() => RefundReason::TooLate,
        status if status.takes_rooms() => RefundReason::Changed,
        _ => RefundReason::Cancelled,
    };
    let total = Money::new(payment.promised, reservation.currency);
    refund::order(turn, reservation.id, payment.id, total, reason);
}
