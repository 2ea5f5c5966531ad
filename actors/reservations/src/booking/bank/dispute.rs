//! Disputes reported by `payments`: notifies the hotel, and resumes refunds that a dispute had blocked.

use contracts::payments::{DisputeState, DisputeStatus, RefundSums};
use contracts::reservations::Reservation;
use domain::{Money, PaymentId};
use protocol::Timestamp;

use super::payment::refund_reason;
use crate::booking::mail_hotel;
use crate::folio::{Posting, refund};
use crate::{Occasion, Turn};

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
        mail_hotel(turn, Occasion::Dispute { version: reservation.version, state }, reservation);
    }
    let is_decided = !after.blocks_refunds && (before.blocks_refunds || after.lost < before.lost);
    if is_decided && payment.is_at_bank() && payment.promised > sums.sent().saturating_add(after.lost) {
        // The order states the total to refund, so repeating it refunds nothing twice.
        let total = Money::new(payment.promised, reservation.currency);
        refund::order(turn, reservation.id, id, total, refund_reason(reservation, payment.is_rejected()));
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
