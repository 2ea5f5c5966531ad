//! A reservation's payments are transferred with it. The bank's records are not, so the hotel pays out any
//! later refunds itself.

use contracts::payments::{ImportPayment, PaidOut, RefundReason, RefundSums};
use contracts::reservations::{FolioItem, Payer, PaymentOutcome, ReceivedPayment, Reservation};
use domain::Hotel;

use crate::Turn;
use crate::folio::receipt;

/// A payment as exported. A refund in progress counts as completed. One that has failed or was only ordered is credit again, which
/// staff pays out. A rejected payment is on no folio, so its outstanding refund counts as failed instead, unless a dispute blocks it.
pub(super) fn exported(payment: &ReceivedPayment) -> ReceivedPayment {
    let disputes = payment.refunds.disputes;
    let refunded = payment.refunds.sent();
    let promised = if payment.is_rejected() { payment.captured } else { 0 };
    let failed = if payment.is_rejected() && disputes.blocks_refunds {
        payment.refunds.failed
    } else {
        (promised - refunded - disputes.lost).max(0)
    };
    let refunds = RefundSums { refunded, pending: 0, failed, disputes };
    ReceivedPayment { promised, prepared: 0, refunds, ..*payment }
}

/// Whether a payment's amounts are consistent, and it is in the form that [`exported`] produces.
pub(super) fn is_valid(payment: &ReceivedPayment, paid_out: &[PaidOut]) -> bool {
    let ReceivedPayment { captured, for_due_at_hotel, unexplained, refunds, .. } = *payment;
    let RefundSums { refunded, pending, failed, disputes } = refunds;
    let can_be_void = payment.method.is_some() && refunds == RefundSums::default();
    captured > 0
        && (0..=captured).contains(&for_due_at_hotel)
        && pending == 0
        && PaidOut::are_within(paid_out, refunded.min(captured))
        && refunded - PaidOut::total(paid_out) <= captured
        && (0..=(captured - refunded).max(0)).contains(&failed)
        && unexplained >= 0
        && disputes.bounded(captured) == disputes
        && exported(payment) == *payment
        && (payment.outcome != PaymentOutcome::Voided || can_be_void)
        && payment.value_date.is_none_or(super::check::is_date)
        && payment.payer.company().is_none()
}

/// Sends an imported reservation's payments to `payments`. Its folio lines still have the other server's
/// timestamps.
pub(super) fn send(turn: &mut Turn<'_>, reservation: &Reservation, hotel: &Hotel) {
    let times = |item: FolioItem| {
        reservation.folio.lines.iter().filter(move |line| line.item == item).map(|line| line.posted_at)
    };
    for received in &reservation.billing.payments {
        let ReceivedPayment { id, refunds, payer, .. } = *received;
        let paid_at = times(FolioItem::Payment { payment: id }).min().unwrap_or(reservation.created_at());
        let reason = match reservation.status() {
            _ if received.is_rejected() => RefundReason::TooLate,
            status if status.takes_rooms() => RefundReason::Changed,
            _ => RefundReason::Cancelled,
        };
        let void_reason = (received.outcome == PaymentOutcome::Voided).then(|| {
            let mut own =
                reservation.folio.lines.iter().filter(|line| line.item == FolioItem::Payment { payment: id });
            own.find_map(|line| line.reason.clone()).unwrap_or_default()
        });
        let refund_lines = reservation.folio.lines.iter().filter(|line| line.item.is_refund_of(id));
        let refunded_at = refund_lines.map(|line| line.posted_at).max();
        let request = ImportPayment {
            payment: id,
            reservation: reservation.id,
            payable: receipt::of_imported(reservation, received, hotel),
            method: received.method,
            invoice: received.invoice,
            payer: Some(payer).filter(|payer| *payer != Payer::Booker),
            is_test: reservation.origin.test_bank.is_some(),
            paid_at,
            refunded: refunds.refunded,
            refunded_at: refunded_at.unwrap_or(paid_at),
            owed: refunds.failed,
            reason,
            paid_out: reservation.billing.paid_out_of(id),
            disputes: refunds.disputes,
            value_date: received.value_date,
            void_reason,
        };
        turn.emit(reservation.id.0, request);
    }
}
