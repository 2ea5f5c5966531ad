//! How an overpayment is divided among the payments that it came from.

use super::{FolioItem, Payer, ReceivedPayment, Reservation, Totals};

/// The part of a refund that goes back to one payment at the bank. Amounts are in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CardRefund {
    /// The position of the payment in [`Billing::payments`](super::Billing::payments).
    pub index: usize,
    pub amount: i64,
    /// The part of `amount` that had paid charges which [are due at the hotel](FolioItem::is_due_at_hotel).
    pub for_due_at_hotel: i64,
}

/// How a payer's credit goes back. Amounts are in minor units. Any rest waits for staff to refund a card, or to settle a failed refund.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CreditReturn {
    /// The bank is told to send it at [`Reservation::refund_due_at`].
    pub to_cards: i64,
    /// It came from payments that are not at the bank, and is no line until staff has paid it out.
    pub by_staff: i64,
}

impl Reservation {
    /// Divides the credit in a payer's `totals`. For example, a guest has paid 100 in cash and then 500 by card, and leaves early with
    /// a credit of 400. The card gets all of it. Had the cash come last, the card would get 300, and staff would pay out 100.
    pub fn credit_return(&self, payer: Payer, totals: &Totals) -> CreditReturn {
        let deferred = self.refund_due_at().map_or(0, |_| totals.refundable);
        let to_cards: i64 = self.card_refunds(payer, deferred).iter().map(|part| part.amount).sum();
        let payments = || self.accepted_payments().filter(move |one| one.payer == payer);
        // An order to the bank replaces the refunds that have failed.
        let failed: i64 = payments().map(|one| one.refunds.failed).sum();
        let by_hand: i64 = payments().filter(|one| !one.is_at_bank()).map(ReceivedPayment::left).sum();
        CreditReturn { to_cards, by_staff: (totals.credit - to_cards.max(failed)).clamp(0, by_hand) }
    }

    /// The sums of [`Self::credit_return`] for all payers.
    pub fn credit_returns(&self) -> CreditReturn {
        let each =
            self.totals_by_payer().into_iter().map(|(payer, totals)| self.credit_return(payer, &totals));
        each.fold(CreditReturn::default(), |sum, one| CreditReturn {
            to_cards: sum.to_cards + one.to_cards,
            by_staff: sum.by_staff + one.by_staff,
        })
    }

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
