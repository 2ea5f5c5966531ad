//! Refunds: orders to payments, and its reports. A refund is a line from when the money is sent, and changes nothing but the
//! balance.

use contracts::payments::{PaidOut, RefundPayment, RefundReason, RefundSums, WithdrawRefunds};
use contracts::reservations::{FolioItem, Payer, PaymentOutcome, ReceivedPayment, Reservation, Status};
use domain::{HotelMethod, Money, PaymentId, ReservationId};

use super::Posting;
use super::payment::{leave_to_staff, reduce_paid_at_hotel};
use crate::Turn;
use crate::frame::clock;
use crate::hotel::limits::AMOUNT_MAX;

/// Returns the overpayment of all payers, and orders the refund of the part that came by card. The rest stays credit until staff pays it
/// out.
pub(crate) fn refund_overpayment(turn: &mut Turn<'_>, reservation: &mut Reservation) -> i64 {
    Posting::at(turn, reservation, clock::now(turn, reservation.hotel))
        .take_back_overpaid_shares(reservation);
    let overpaid = reservation.totals_by_payer().into_iter().filter(|(_, totals)| totals.refundable > 0);
    overpaid.map(|(payer, totals)| refund_payer(turn, reservation, payer, totals.refundable)).sum()
}

/// Orders the refund of `amount` from a payer's payments, the latest first and as far as they are at the bank, and returns it.
fn refund_payer(turn: &mut Turn<'_>, reservation: &mut Reservation, payer: Payer, amount: i64) -> i64 {
    let has_ended = matches!(reservation.status(), Status::Cancelled | Status::NoShow);
    let reason = if has_ended { RefundReason::Cancelled } else { RefundReason::Changed };
    let id = reservation.id;
    for part in reservation.card_refunds(payer, amount) {
        let payment = &mut reservation.billing.payments[part.index];
        payment.for_due_at_hotel -= part.for_due_at_hotel;
        payment.promised = payment.given_back() + part.amount;
        // The order is for the total, so it replaces the refunds that have failed.
        payment.refunds.failed = 0;
        order(turn, id, payment.id, Money::new(payment.promised, reservation.currency), reason.clone());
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
    turn: &mut Turn<'_>,
    reservation: ReservationId,
    payment: PaymentId,
    amount: Money,
    reason: RefundReason,
) {
    turn.emit(reservation.0, RefundPayment { payment, reservation, amount, reason });
}

/// Refunds a payment that is not due in full.
pub(crate) fn reject(turn: &mut Turn<'_>, reservation: &mut Reservation, id: PaymentId, amount: Money) {
    let captured = amount.amount;
    let outcome = PaymentOutcome::Rejected;
    reservation.billing.payments.push(ReceivedPayment {
        outcome,
        promised: captured,
        ..ReceivedPayment::new(id, captured)
    });
    order(turn, reservation.id, id, amount, RefundReason::TooLate);
}

/// No sum of a payment's refunds is negative or exceeds it, whatever a report says. So the totals of a folio cannot overflow. Payouts
/// by staff come on top, because the bank does not count them, and allows the same refund in its dashboard.
fn bounded(sums: RefundSums, paid_out: &[PaidOut], captured: i64) -> (RefundSums, Vec<PaidOut>) {
    let bound = |sum: i64| sum.clamp(0, captured.clamp(0, 1_000 * AMOUNT_MAX));
    let by_hand = bound(PaidOut::total(paid_out)).min(bound(sums.refunded));
    let sums = RefundSums {
        refunded: bound(sums.refunded - by_hand) + by_hand,
        pending: bound(sums.pending),
        failed: bound(sums.failed),
        disputes: sums.disputes.bounded(captured.min(100 * AMOUNT_MAX)),
    };
    (sums, paid_out.iter().map(|one| PaidOut { amount: bound(one.amount), ..*one }).collect())
}

/// The part of a payment's refunds that has moved to other bookings. `paid_out` omits the payment's own method.
fn moved_away(payment: &ReceivedPayment, sums: RefundSums, paid_out: &[PaidOut]) -> i64 {
    if payment.method == Some(HotelMethod::MovedCredit) {
        return (sums.refunded - PaidOut::total(paid_out)).max(0);
    }
    paid_out.iter().find(|one| one.method == HotelMethod::MovedCredit).map_or(0, |one| one.amount)
}

/// Keeps the amounts that wait for staff within the balances, before a reservation is saved.
///
/// For example, a refund of 107 has failed, and the guest then dines for 150. The credit is used up, so the refund is not owed any more.
pub(crate) fn drop_used_up_refunds(turn: &mut Turn<'_>, reservation: &mut Reservation) {
    let waits = |payment: &ReceivedPayment| payment.unexplained > 0 || payment.refunds.failed > 0;
    if reservation.folio.left_to_staff == 0 && !reservation.accepted_payments().any(waits) {
        return;
    }
    let mut totals = reservation.totals_by_payer();
    let due = totals.get(&Payer::Booker).map_or(0, |own| own.due_for_stay);
    reservation.folio.left_to_staff = reservation.folio.left_to_staff.min(due);
    let id = reservation.id;
    for payment in reservation.billing.payments.iter_mut().filter(|payment| payment.is_accepted()) {
        let own = totals.entry(payment.payer).or_default();
        payment.unexplained = payment.unexplained.min(own.due);
        own.due -= payment.unexplained;
        if payment.refunds.failed > 0 && own.credit == 0 && own.overpaid == 0 {
            payment.promised = payment.given_back().min(payment.captured);
            payment.refunds.failed = 0;
            turn.emit(id.0, WithdrawRefunds { payment: payment.id, reservation: id });
        }
    }
}

impl Posting {
    /// Records the totals of a payment's refunds. The part beyond the payer's credit is due again, and only staff collects it. Unless
    /// staff has [prepared](contracts::reservations::PrepareRefund) the refund, that part waits for an explanation.
    pub fn refunds(
        self,
        reservation: &mut Reservation,
        id: PaymentId,
        sums: RefundSums,
        paid_out: &[PaidOut],
        is_prepared: bool,
    ) {
        let Some(index) = reservation.billing.payments.iter().position(|payment| payment.id == id) else {
            return;
        };
        let before = reservation.billing.payments[index];
        let (sums, paid_out) = bounded(sums, paid_out, before.captured);
        let known = reservation.billing.paid_out_of(id);
        let taken_back = PaidOut::taken_back(&known, &paid_out);
        let moved = moved_away(&before, sums, &paid_out) - moved_away(&before, before.refunds, &known);
        if known != paid_out {
            reservation.billing.paid_out.retain(|(payment, _)| *payment != id);
            reservation.billing.paid_out.extend(paid_out.into_iter().map(|one| (id, one)));
        }
        if !before.is_accepted() {
            reservation.billing.payments[index].refunds = sums;
            return;
        }
        self.take_back_overpaid_shares(reservation);
        let payer = before.payer;
        let owed = reservation.totals_of(payer).overpaid;
        let due = reservation.booker_totals().due_for_stay;
        let payment = &mut reservation.billing.payments[index];
        payment.refunds = sums;
        payment.promised = (payment.promised - taken_back).max(0);
        if payment.given_back() >= payment.prepared {
            payment.prepared = 0;
        }
        let returned = payment.given_back() - before.given_back();
        if returned > 0 && payment.is_at_bank() {
            // If `payments` loses the refund in a recovery, reconciliation orders it again.
            payment.promised = payment.promised.max(payment.given_back()).min(payment.captured);
        }
        let beyond = (returned - owed).max(0);
        payment.for_due_at_hotel = (payment.for_due_at_hotel - beyond).max(0);
        payment.unexplained += if is_prepared { 0 } else { beyond };
        self.take_back_shares(reservation, id, beyond);
        let lapsed = -unpaid_at_hotel(reservation, payer);
        reduce_paid_at_hotel(reservation, payer, lapsed.min(returned).min(owed).max(0));
        let sent = sums.sent() - before.refunds.sent();
        for (is_move, amount) in [(false, sent - moved), (true, moved)] {
            let item = FolioItem::Refund { payment: id, is_move };
            self.append_money(&mut reservation.folio, item, amount, payer);
        }
        leave_to_staff(reservation, due);
        let left = reservation.totals_of(payer).overpaid;
        for (_, withheld) in reservation.folio.withheld.iter_mut().filter(|(own, _)| *own == payer) {
            *withheld = left.min(*withheld);
        }
    }
}
