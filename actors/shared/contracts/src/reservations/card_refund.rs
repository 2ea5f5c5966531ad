//! How an overpayment is divided among the payments that it came from.

use super::{FolioItem, Payer, Reservation};

/// The part of a refund that goes back to one payment at the bank. Amounts are in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CardRefund {
    /// The position of the payment in [`Billing::payments`](super::Billing::payments).
    pub index: usize,
    pub amount: i64,
    /// The part of `amount` that had paid charges which [are due at the hotel](FolioItem::is_due_at_hotel).
    pub for_due_at_hotel: i64,
}

impl Reservation {
    /// Divides a refund of `amount` among a payer's payments, the latest first, and returns the parts that the bank sends. Staff pays out
    /// the others.
    ///
    /// Refunds that staff is making meanwhile come first. Suppose staff has just prepared to pay out a credit of 6 in cash, and a
    /// cancellation raises that credit to 106: the card gets 100. If the payout never follows, the 6 remain a task. On a card, staff's
    /// refund is part of the ordered total, so it is made once in either order.
    pub fn card_refunds(&self, payer: Payer, amount: i64) -> Vec<CardRefund> {
        let payments = self.billing.payments.iter().enumerate().rev();
        let payments: Vec<_> = payments.filter(|(_, one)| one.is_accepted() && one.payer == payer).collect();
        // Taxes and incidentals go back the way they came, which is often in cash.
        let paid_at_hotel: i64 = payments.iter().map(|(_, payment)| payment.for_due_at_hotel).sum();
        let lapsed = paid_at_hotel - self.folio.net_of(payer, FolioItem::is_due_at_hotel);
        let mut tax_left = lapsed.clamp(0, amount);
        let mut stay_left = amount - tax_left;
        let mut by_staff = Vec::new();
        for (_, payment) in &payments {
            let own = (payment.prepared - payment.given_back()).clamp(0, stay_left + tax_left);
            (tax_left, stay_left) = (tax_left - (own - stay_left).max(0), (stay_left - own).max(0));
            by_staff.push(own);
        }
        let mut parts = Vec::new();
        for (&(index, payment), by_staff) in payments.iter().zip(by_staff) {
            let left = payment.left() - by_staff;
            let tax = tax_left.min(payment.for_due_at_hotel).min(left);
            let stay = stay_left.min((left - payment.for_due_at_hotel).max(0));
            (tax_left, stay_left) = (tax_left - tax, stay_left - stay);
            parts.push(CardRefund { index, amount: tax + stay + by_staff, for_due_at_hotel: tax });
        }
        // Staff may have refunded a payment that would have covered it.
        let mut uncovered = tax_left + stay_left;
        for part in &mut parts {
            let other = uncovered.min(self.billing.payments[part.index].left() - part.amount);
            uncovered -= other;
            part.amount += other;
        }
        parts.retain(|part| part.amount > 0 && self.billing.payments[part.index].is_at_bank());
        parts
    }
}
