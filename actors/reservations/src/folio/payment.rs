//! The lines of payments. A payment has one for its payer, and one for each other guest for whom it has a share.

use std::collections::BTreeMap;

use contracts::reservations::{
    Folio, FolioItem, FolioLine, Payer, PaymentOutcome, ReceivedPayment, Reservation, WriteOffKind,
};
use domain::PaymentId;

use super::Posting;

impl Posting {
    /// Accepts a payment. It pays for the stay first, and then for the charges that are due at the hotel. Any excess is credit.
    pub fn payment(self, reservation: &mut Reservation, id: PaymentId, captured: i64, payer: Option<Payer>) {
        let shares = shares_of_payment(reservation, captured, payer);
        let (payer, own_share) = shares[0];
        let owed = reservation.totals_of(payer);
        let for_due_at_hotel = (own_share.min(owed.due) - owed.due_for_stay).max(0);
        reservation.billing.payments.push(ReceivedPayment {
            for_due_at_hotel,
            payer,
            ..ReceivedPayment::new(id, captured)
        });
        for (payer, share) in shares {
            self.append_money(&mut reservation.folio, FolioItem::Payment { payment: id }, -share, payer);
        }
    }

    /// Reverses the lines of a payment that was entered by mistake, and its rounding. Its amount is due again. The charges of the saved card that are still to
    /// come take their part of it, and only staff collects the rest.
    pub fn void(self, reservation: &mut Reservation, id: PaymentId) {
        let due = reservation.booker_totals().due_for_stay;
        let scheduled = |reservation: &Reservation| {
            reservation.scheduled_charges(self.now).iter().map(|charge| charge.amount).sum::<i64>()
        };
        let (rounding, scheduled_before) = (rounding_of(reservation, id), scheduled(reservation));
        let mut accepted = reservation.billing.payments.iter_mut().filter(|payment| payment.is_accepted());
        let Some(payment) = accepted.find(|payment| payment.id == id) else { return };
        (payment.outcome, payment.for_due_at_hotel) = (PaymentOutcome::Voided, 0);
        if let Some(mandate) = &mut reservation.dues.mandate {
            mandate.unpaid += std::mem::take(&mut payment.of_mandate);
        }
        self.reverse(&mut reservation.folio, |number, line| {
            line.item == FolioItem::Payment { payment: id } || rounding.contains(&number)
        });
        // The payment may have confirmed the reservation.
        reservation.terms.was_on_credit = true;
        leave_to_staff(reservation, due + (scheduled(reservation) - scheduled_before).max(0));
    }

    /// Appends a line of a payment, a refund or a write-off, unless the amount is 0.
    pub(super) fn append_money(self, folio: &mut Folio, item: FolioItem, amount: i64, payer: Payer) {
        let line = FolioLine { stay: payer.stay(), payer, ..self.line(item, amount, Vec::new()) };
        folio.lines.extend((amount != 0).then_some(line));
    }

    /// Money that the booker has paid for charges that a guest no longer has is the booker's again, who gets any refund.
    pub fn take_back_overpaid_shares(self, reservation: &mut Reservation) {
        for ((id, guest), share) in shares_for_others(reservation) {
            let amount = share.min(reservation.totals_of(guest).overpaid);
            self.take_back(&mut reservation.folio, id, guest, amount);
        }
    }

    /// An amount of a payment is due again. The guests for whom it has paid owe it first.
    pub(super) fn take_back_shares(
        self,
        reservation: &mut Reservation,
        payment: PaymentId,
        mut returned: i64,
    ) {
        for ((id, guest), share) in shares_for_others(reservation) {
            let amount = if id == payment { share.min(returned) } else { 0 };
            self.take_back(&mut reservation.folio, id, guest, amount);
            returned -= amount;
        }
    }

    fn take_back(self, folio: &mut Folio, id: PaymentId, guest: Payer, amount: i64) {
        self.append_money(folio, FolioItem::Payment { payment: id }, amount, guest);
        self.append_money(folio, FolioItem::Payment { payment: id }, -amount, Payer::Booker);
    }
}

/// Divides a new payment among payers, with its own payer first.
///
/// A payment without a payer is the booker's. Once it has covered the booker's balance, it pays for the
/// other guests in the order of their stays, and then their written-off debts. Any excess stays with the booker. For example, if the
/// booker owes 100 and a guest owes 30, a payment of 150 is split into 120 and 30.
fn shares_of_payment(reservation: &Reservation, amount: i64, payer: Option<Payer>) -> Vec<(Payer, i64)> {
    if let Some(payer) = payer {
        return vec![(payer, amount)];
    }
    let mut shares = Vec::new();
    let mut left = amount;
    for (payer, totals) in reservation.totals_by_payer() {
        let share = left.min(totals.due);
        shares.push((payer, share));
        left -= share;
    }
    for (payer, share) in &mut shares {
        let recovered = left.min(-reservation.folio.sum_of(*payer, FolioItem::is_write_off)).max(0);
        *share += recovered;
        left -= recovered;
    }
    shares[0].1 += left;
    shares
}

/// The numbers of a payment's rounding write-offs: those that were posted, by staff or for cash, while it was their payer's latest.
fn rounding_of(reservation: &Reservation, id: PaymentId) -> Vec<u32> {
    let mut latest = BTreeMap::new();
    let mut numbers = Vec::new();
    for (number, line) in (1..).zip(&reservation.folio.lines) {
        let is_first = line.reverses.or(line.replaces).is_none();
        match line.item {
            FolioItem::Payment { payment }
                if reservation.accepted_payments().any(|one| one.id == payment) =>
            {
                latest.insert(line.payer, payment);
            }
            FolioItem::WriteOff { kind: WriteOffKind::Rounding }
                if is_first && latest.get(&line.payer) == Some(&id) =>
            {
                numbers.push(reservation.folio.latest_copy(number));
            }
            _ => {}
        }
    }
    numbers
}

/// Leaves to staff whatever the booker owes for the stay beyond the amount from `before`.
pub(crate) fn leave_to_staff(reservation: &mut Reservation, before: i64) {
    reservation.folio.left_to_staff += (reservation.booker_totals().due_for_stay - before).max(0);
}

/// The amounts of the booker's payments that pay for other guests.
fn shares_for_others(reservation: &Reservation) -> BTreeMap<(PaymentId, Payer), i64> {
    let mut shares = BTreeMap::new();
    for line in reservation.folio.lines.iter().filter(|line| line.payer != Payer::Booker) {
        if let FolioItem::Payment { payment: id } = line.item
            && reservation
                .billing
                .payments
                .iter()
                .any(|payment| payment.id == id && payment.payer != line.payer)
        {
            *shares.entry((id, line.payer)).or_default() -= line.amount;
        }
    }
    shares
}

/// Records that a refund has returned `amount` of a payer's money for charges that are due at the hotel. Otherwise later incidentals
/// would count as paid, and the stay as unpaid.
pub(super) fn reduce_paid_at_hotel(reservation: &mut Reservation, payer: Payer, mut amount: i64) {
    for payment in reservation.billing.payments.iter_mut().rev().filter(|payment| payment.payer == payer) {
        let part = amount.min(payment.for_due_at_hotel);
        payment.for_due_at_hotel -= part;
        amount -= part;
    }
}
