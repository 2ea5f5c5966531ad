//! Disputes on the folio. An open one changes nothing: the guest has still paid. A lost one makes its amount due again.

use contracts::payments::DisputeSums;
use contracts::reservations::{FolioItem, Reservation};

use super::Posting;
use crate::hotel::limits::AMOUNT_MAX;

impl Posting {
    /// Records the disputes of the payment with this index. A refund that was ordered and not made is set off against a loss.
    pub fn disputes(self, reservation: &mut Reservation, index: usize, sums: DisputeSums) {
        let before = reservation.billing.payments[index];
        let sums = sums.bounded(before.captured.min(100 * AMOUNT_MAX));
        let lost = sums.lost - before.refunds.disputes.lost;
        reservation.billing.payments[index].refunds.disputes = sums;
        if !before.is_accepted() || lost == 0 {
            return;
        }
        self.take_back_shares(reservation, before.id, lost.max(0));
        let item = FolioItem::Chargeback { payment: before.id };
        self.append_money(&mut reservation.folio, item, lost, before.payer);
        let due = reservation.totals_of(before.payer).due;
        let payment = &mut reservation.billing.payments[index];
        // Later orders have included the loss. If it is reversed, only the part that the guest does not owe is refunded.
        payment.promised -= (-lost).min(due).min(payment.promised - payment.refunds.returned()).max(0);
        payment.for_due_at_hotel = payment.for_due_at_hotel.min(payment.left());
    }
}
