//! Refunds: orders to payments, and its reports. A refund is on the folio from when payments has sent the money.

use contracts::payments::{RefundPayment, RefundReason, RefundSums, SettledRefunds};
use contracts::reservations::{FolioItem, Payer, ReceivedPayment, Reservation, Status};
use domain::{Money, PaymentId, ReservationId};
use group::Turn;

use super::Posting;
use super::payment::reduce_paid_at_hotel;
use crate::hotel::limits::AMOUNT_MAX;
use crate::{Reservations, clock};

/// Orders the refund of each payer's overpayment, and returns their sum.
pub(crate) fn refund_overpayment(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation) -> i64 {
    Posting::at(turn, reservation, clock::now(turn, reservation.hotel))
        .take_back_overpaid_shares(reservation);
    let overpaid = reservation.totals_by_payer().into_iter().filter(|(_, totals)| totals.refundable > 0);
    overpaid.map(|(payer, totals)| refund_payer(turn, reservation, payer, totals.refundable)).sum()
}

/// Orders the refund of `amount` from a payer's payments, the latest first, and returns it.
fn refund_payer(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    payer: Payer,
    amount: i64,
) -> i64 {
    // Taxes and incidentals go back the way they came, which is often in cash.
    let mut tax_left = (-unpaid_at_hotel(reservation, payer)).clamp(0, amount);
    let stay_amount = amount - tax_left;
    let has_ended = matches!(reservation.status(), Status::Cancelled | Status::NoShow);
    let reason = if has_ended { RefundReason::Cancelled } else { RefundReason::Changed };
    let id = reservation.id;
    let currency = reservation.currency;
    let mut stay_left = stay_amount;
    let accepted = reservation.payments.iter_mut().rev().filter(|payment| payment.is_accepted);
    let mut payments: Vec<_> = accepted.filter(|payment| payment.payer == payer).collect();
    let mut parts = Vec::new();
    for payment in &mut payments {
        let left = payment.left();
        let tax = tax_left.min(payment.for_due_at_hotel).min(left);
        payment.for_due_at_hotel -= tax;
        let stay = stay_left.min((left - tax - payment.for_due_at_hotel).max(0));
        (tax_left, stay_left) = (tax_left - tax, stay_left - stay);
        parts.push((tax, stay));
    }
    // Staff may have refunded a payment that would have covered it.
    let mut uncovered = tax_left + stay_left;
    for (payment, (tax, stay)) in payments.into_iter().zip(parts) {
        let other = uncovered.min(payment.left() - tax - stay);
        uncovered -= other;
        if tax + stay + other > 0 {
            payment.promised = payment.given_back() + tax + stay + other;
            // The order is for the total, so it includes the refunds that have failed.
            payment.refunds.failed = 0;
            let reason = reason.clone();
            let amount = Money::new(payment.promised, currency);
            turn.emit(id.0, RefundPayment { payment: payment.id, reservation: id, amount, reason });
        }
    }
    amount
}

/// The part of a payer's charges that are due at the hotel for which no payment was made; negative if they have lapsed since.
fn unpaid_at_hotel(reservation: &Reservation, payer: Payer) -> i64 {
    let payments = reservation.accepted_payments().filter(|payment| payment.payer == payer);
    let paid: i64 = payments.map(|payment| payment.for_due_at_hotel).sum();
    reservation.folio.net_of(payer, FolioItem::is_due_at_hotel) - paid
}

/// Orders a refund, so that `amount` of a payment is refunded in total.
pub(crate) fn order(
    turn: &mut Turn<'_, Reservations>,
    reservation: ReservationId,
    payment: PaymentId,
    amount: Money,
    reason: RefundReason,
) {
    turn.emit(reservation.0, RefundPayment { payment, reservation, amount, reason });
}

/// Refunds a payment that is not due in full.
pub(crate) fn reject(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    id: PaymentId,
    amount: Money,
) {
    let captured = amount.amount;
    let refunds = RefundSums::default();
    reservation.payments.push(ReceivedPayment {
        id,
        is_accepted: false,
        captured,
        for_due_at_hotel: 0,
        promised: captured,
        refunds,
        method: None,
        invoice: None,
        payer: Payer::Booker,
    });
    order(turn, reservation.id, id, amount, RefundReason::TooLate);
}

/// No sum of a payment's refunds is negative or exceeds it, whatever a report says. So the totals of a folio cannot overflow. Payouts
/// by staff come on top, because the bank does not count them, and allows the same refund in its dashboard.
fn bounded(sums: RefundSums, captured: i64) -> RefundSums {
    let bound = |sum: i64| sum.clamp(0, captured.clamp(0, 1_000 * AMOUNT_MAX));
    let paid_out = bound(sums.settled.total()).min(bound(sums.refunded));
    RefundSums {
        refunded: bound(sums.refunded - paid_out) + paid_out,
        pending: bound(sums.pending),
        failed: bound(sums.failed),
        at_hotel: bound(sums.at_hotel),
        corrections: bound(sums.corrections),
        settled: SettledRefunds::new(|method| bound(sums.settled.of(method))),
        disputes: sums.disputes.bounded(captured.min(100 * AMOUNT_MAX)),
    }
}

impl Posting {
    /// Records the totals of a payment's refunds. A staff refund beyond the amount owed to the guest is a discount, unless it
    /// corrects the payment. `named` has the amounts and the lines of staff refunds, the oldest first.
    pub fn refunds(
        self,
        reservation: &mut Reservation,
        id: PaymentId,
        sums: RefundSums,
        named: &[(i64, Vec<u32>)],
    ) {
        let Some(index) = reservation.payments.iter().position(|payment| payment.id == id) else { return };
        let before = reservation.payments[index];
        let sums = bounded(sums, before.captured);
        if !before.is_accepted {
            reservation.payments[index].refunds = sums;
            return;
        }
        self.take_back_overpaid_shares(reservation);
        let payer = before.payer;
        let corrected = (sums.corrections - before.refunds.corrections).max(0);
        let owed = reservation.totals_of(payer).overpaid;
        self.take_back_shares(reservation, id, corrected);
        let payment = &mut reservation.payments[index];
        payment.refunds = sums;
        payment.for_due_at_hotel = (payment.for_due_at_hotel - corrected).max(0);
        // More than the payment is a mistake and no discount: the guest owes it.
        let excess = |sums: RefundSums| (sums.sent() - before.captured).max(0);
        let mistaken = excess(sums) - excess(before.refunds);
        let returned = payment.given_back() - before.given_back() - corrected - mistaken;
        let goodwill = returned - owed;
        if goodwill > 0 {
            // If `payments` loses the refund in a recovery, reconciliation orders it again.
            payment.promised = payment.given_back().min(payment.captured);
            self.goodwill(reservation, goodwill, payer, named);
        }
        let lapsed = -unpaid_at_hotel(reservation, payer);
        reduce_paid_at_hotel(reservation, payer, lapsed.min(returned).min(owed).max(0));
        self.append_money(
            &mut reservation.folio,
            FolioItem::Refund(id),
            sums.sent() - before.refunds.sent(),
            payer,
        );
        let left = reservation.totals_of(payer).overpaid;
        for (_, withheld) in reservation.folio.withheld.iter_mut().filter(|(own, _)| *own == payer) {
            *withheld = left.min(*withheld);
        }
    }
}
