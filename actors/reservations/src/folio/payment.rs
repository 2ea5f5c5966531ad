//! The lines of payments. A payment has one for its payer, and one for each other guest for whom it has a share.

use std::collections::BTreeMap;

use contracts::payments::RefundSums;
use contracts::reservations::{Folio, FolioItem, FolioLine, Payer, ReceivedPayment, Reservation};
use domain::PaymentId;

use super::Posting;

impl Posting {
    /// Enters a payment that is due. It pays for the stay first, and then for the charges that are due at the hotel.
    pub fn payment(self, reservation: &mut Reservation, id: PaymentId, captured: i64, payer: Option<Payer>) {
        let shares = reservation.shares_of_payment(captured, payer);
        let (payer, own_share) = shares[0];
        let for_due_at_hotel = (own_share - reservation.totals_of(payer).due_for_stay).max(0);
        reservation.payments.push(ReceivedPayment {
            id,
            is_accepted: true,
            captured,
            for_due_at_hotel,
            promised: 0,
            refunds: RefundSums::default(),
            method: None,
            invoice: None,
            payer,
        });
        for (payer, share) in shares {
            self.append_money(&mut reservation.folio, FolioItem::Payment(id), -share, payer);
        }
    }

    /// Appends a line of a payment or a refund, unless the amount is 0.
    pub(super) fn append_money(self, folio: &mut Folio, item: FolioItem, amount: i64, payer: Payer) {
        let line = FolioLine { stay: payer.stay(), payer, ..self.line(item, amount, Vec::new()) };
        folio.lines.extend((amount != 0).then_some(line));
    }

    /// Money that the booker has paid for charges that a guest no longer has is the booker's again, who gets any refund.
    pub(super) fn take_back_overpaid_shares(self, reservation: &mut Reservation) {
        for ((id, guest), share) in shares_for_others(reservation) {
            let amount = share.min(reservation.totals_of(guest).overpaid);
            self.take_back(&mut reservation.folio, id, guest, amount);
        }
    }

    /// A payment was `corrected` by an amount, which the guests for whom it has paid owe again first.
    pub(super) fn take_back_shares(
        self,
        reservation: &mut Reservation,
        payment: PaymentId,
        mut corrected: i64,
    ) {
        for ((id, guest), share) in shares_for_others(reservation) {
            let amount = if id == payment { share.min(corrected) } else { 0 };
            self.take_back(&mut reservation.folio, id, guest, amount);
            corrected -= amount;
        }
    }

    fn take_back(self, folio: &mut Folio, id: PaymentId, guest: Payer, amount: i64) {
        self.append_money(folio, FolioItem::Payment(id), amount, guest);
        self.append_money(folio, FolioItem::Payment(id), -amount, Payer::Booker);
    }
}

/// The amounts of the booker's payments that pay for other guests.
fn shares_for_others(reservation: &Reservation) -> BTreeMap<(PaymentId, Payer), i64> {
    let mut shares = BTreeMap::new();
    for line in reservation.folio.lines.iter().filter(|line| line.payer != Payer::Booker) {
        if let FolioItem::Payment(id) = line.item
            && reservation.payments.iter().any(|payment| payment.id == id && payment.payer != line.payer)
        {
            *shares.entry((id, line.payer)).or_default() -= line.amount;
        }
    }
    shares
}

/// Records that a refund has returned `amount` of a payer's money for charges that are due at the hotel. Otherwise later incidentals
/// would count as paid, and the stay as unpaid.
pub(super) fn reduce_paid_at_hotel(reservation: &mut Reservation, payer: Payer, mut amount: i64) {
    for payment in reservation.payments.iter_mut().rev().filter(|payment| payment.payer == payer) {
        let part = amount.min(payment.for_due_at_hotel);
        payment.for_due_at_hotel -= part;
        amount -= part;
    }
}
