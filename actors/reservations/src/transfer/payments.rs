//! A reservation's payments are transferred with it. The bank's records are not, so the hotel pays out any
//! later refunds itself.

use contracts::payments::{ImportPayment, RefundReason, RefundSums};
use contracts::reservations::{FolioItem, Payer, ReceivedPayment, Reservation};
use domain::Hotel;
use group::Turn;

use crate::Reservations;
use crate::folio::receipt;

/// A payment as exported. A refund in progress counts as completed. Any other outstanding refund becomes due
/// at the hotel, unless a dispute blocks it: that one is ordered again when the dispute is decided.
pub(super) fn exported(payment: ReceivedPayment) -> ReceivedPayment {
    let given_back = payment.given_back();
    let refunded = payment.refunds.sent();
    let settled = payment.refunds.settled;
    let disputes = payment.refunds.disputes;
    let owed =
        if disputes.blocks_refunds { payment.refunds.failed } else { given_back - refunded - disputes.lost };
    let refunds =
        RefundSums { refunded, failed: owed, at_hotel: owed, settled, disputes, ..RefundSums::default() };
    ReceivedPayment { promised: given_back.min(payment.captured), refunds, ..payment }
}

/// Whether a payment's amounts are consistent, and it is in the form that [`exported`] produces.
pub(super) fn is_valid(payment: &ReceivedPayment) -> bool {
    let ReceivedPayment { captured, for_due_at_hotel, promised, refunds, .. } = *payment;
    let RefundSums { refunded, failed, settled, disputes, .. } = refunds;
    captured > 0
        && [for_due_at_hotel, promised].iter().all(|amount| (0..=captured).contains(amount))
        && settled.are_within(refunded.min(captured))
        && refunded - settled.total() <= promised
        && (0..=(promised - refunded).max(0)).contains(&failed)
        && disputes.bounded(captured) == disputes
        && exported(*payment) == *payment
        && payment.payer.company().is_none()
}

/// Sends an imported reservation's payments to `payments`. Its folio lines still have the other server's
/// timestamps.
pub(super) fn send(turn: &mut Turn<'_, Reservations>, reservation: &Reservation, hotel: &Hotel) {
    let times = |item: FolioItem| {
        reservation.folio.lines.iter().filter(move |line| line.item == item).map(|line| line.posted_at)
    };
    for received in &reservation.payments {
        let ReceivedPayment { id, refunds, payer, .. } = *received;
        let paid_at = times(FolioItem::Payment(id)).min().unwrap_or(reservation.created_at);
        let reason = match reservation.status() {
            _ if !received.is_accepted => RefundReason::TooLate,
            status if status.takes_rooms() => RefundReason::Changed,
            _ => RefundReason::Cancelled,
        };
        let request = ImportPayment {
            payment: id,
            reservation: reservation.id,
            payable: receipt::of_imported(reservation, received, hotel),
            method: received.method,
            invoice: received.invoice,
            payer: Some(payer).filter(|payer| *payer != Payer::Booker),
            is_test: reservation.test_bank.is_some(),
            paid_at,
            refunded: refunds.refunded,
            refunded_at: times(FolioItem::Refund(id)).max().unwrap_or(paid_at),
            owed: refunds.failed,
            reason,
            settled: refunds.settled,
            disputes: refunds.disputes,
        };
        turn.emit(reservation.id.0, request);
    }
}
