//! The amounts that are paid, due and refundable. Each payer has separate totals: one guest's money never
//! pays for another's charges, unless the payment was [shared](Reservation::shares_of_payment) when it was
//! received.

use std::collections::BTreeMap;

use super::{FolioItem, Payer, Reservation, Status};

/// The totals for one payer, or for all payers except companies. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Totals {
    /// Nights, extras, taxes and fees, less discounts. For a hold, its total.
    pub charges: i64,
    /// Payments, less refunds made or requested.
    pub paid: i64,
    /// The sum of the lines; for a hold, its total. Negative if the guest is owed money that is not yet being
    /// refunded.
    pub balance: i64,
    /// The amount that is still to be paid.
    pub due: i64,
    /// `due` without the charges that [are due at the hotel](FolioItem::is_due_at_hotel). For a whole
    /// reservation it is the booker's amount only, because that is all that schedules, saved cards and
    /// payment links collect.
    pub due_for_stay: i64,
    /// The overpayment for which no refund has been requested yet.
    pub overpaid: i64,
    /// The part of `overpaid` that is not [withheld](super::Folio::withheld).
    pub refundable: i64,
    /// The part of `paid` that is available for a cancellation fee. It excludes earlier fees and taxes paid
    /// at the hotel.
    pub fee_max: i64,
}

/// The sums of one payer's lines and payments.
#[derive(Default)]
struct Sums {
    balance: i64,
    charges: i64,
    at_hotel: i64,
    fees: i64,
    paid_elsewhere: i64,
    /// The payer's shares of all payments.
    received: i64,
    /// The sum of the payer's own payments.
    captured: i64,
    given_back: i64,
    for_due_at_hotel: i64,
    withheld: i64,
}

impl Sums {
    fn totals(&self, has_left: bool) -> Totals {
        let Self { balance, charges, fees, .. } = *self;
        // A discount on other payers' lines can exceed the price of the stay. That must not make a second
        // refund due.
        let at_hotel = self.at_hotel.min(charges.max(0));
        let paid_here = self.received - self.given_back;
        let paid = paid_here + self.paid_elsewhere;
        // A guest's share of the booker's payment is assumed to be for charges at the hotel, such as the
        // minibar.
        let shares = (self.received - self.captured).max(0);
        let paid_at_hotel = (self.for_due_at_hotel + shares).min(at_hotel).min(paid);
        let due = charges - paid;
        let unpaid_stay = (charges - at_hotel) - (paid - paid_at_hotel);
        // Charges due at the hotel are deducted from a refund only after check-out. If the stay is overpaid
        // by 100 and 12 of city tax is unpaid, the overpayment is 100 before check-out and 88 after it.
        let excess = if has_left { -due } else { -unpaid_stay };
        let overpaid = excess.min(paid_here).max(0);
        Totals {
            charges,
            paid,
            balance,
            due: due.max(0),
            due_for_stay: unpaid_stay.min(due).max(0),
            overpaid,
            refundable: (overpaid - self.withheld).max(0),
            fee_max: (paid - paid_at_hotel - fees).max(0),
        }
    }
}

impl Reservation {
    /// The sums for the booker and all guests.
    pub fn totals(&self) -> Totals {
        let mut all = Totals::default();
        for (payer, own) in self.totals_by_payer() {
            all.charges += own.charges;
            all.paid += own.paid;
            all.balance += own.balance;
            all.due += own.due;
            all.due_for_stay += if payer == Payer::Booker { own.due_for_stay } else { 0 };
            all.overpaid += own.overpaid;
            all.refundable += own.refundable;
            all.fee_max += own.fee_max;
        }
        all
    }

    /// The totals for one payer. A company's are 0, because its lines go to its account.
    pub fn totals_of(&self, payer: Payer) -> Totals {
        self.totals_by_payer().remove(&payer).unwrap_or_default()
    }

    /// The booker's totals, as shown on the booker's pages and in emails.
    pub fn booker_totals(&self) -> Totals {
        self.totals_of(Payer::Booker)
    }

    /// The totals for the booker, and for each guest who has a folio line.
    pub fn totals_by_payer(&self) -> BTreeMap<Payer, Totals> {
        let status = self.status();
        if status == Status::Held {
            let total = self.total().amount - self.company_total();
            let totals = Totals {
                charges: total,
                balance: total,
                due: total,
                due_for_stay: total,
                ..Totals::default()
            };
            return BTreeMap::from([(Payer::Booker, totals)]);
        }
        let mut sums = BTreeMap::from([(Payer::Booker, Sums::default())]);
        for line in self.folio.lines.iter().filter(|line| line.payer.company().is_none()) {
            let own = sums.entry(line.payer).or_default();
            let amount = line.amount;
            own.balance += amount;
            own.charges += if line.item.is_charge() { amount } else { 0 };
            match &line.item {
                FolioItem::Payment(_) => own.received -= amount,
                FolioItem::PaidElsewhere => own.paid_elsewhere -= amount,
                _ => {
                    own.fees += self.folio.amount_for(line, |item| matches!(item, FolioItem::Fee(_)));
                    own.at_hotel += self.folio.amount_for(line, FolioItem::is_due_at_hotel);
                }
            }
        }
        for payment in self.accepted_payments() {
            let own = sums.entry(payment.payer).or_default();
            own.captured += payment.captured;
            own.given_back += payment.given_back();
            own.for_due_at_hotel += payment.for_due_at_hotel;
        }
        for &(payer, amount) in &self.folio.withheld {
            sums.entry(payer).or_default().withheld = amount;
        }
        sums.into_iter().map(|(payer, own)| (payer, own.totals(status == Status::CheckedOut))).collect()
    }

    /// Divides a new payment among payers, with its own payer first.
    ///
    /// A payment without a payer is the booker's. Once it has covered the booker's balance, it pays for the
    /// other guests in the order of their stays, and any excess stays with the booker. For example, if the
    /// booker owes 100 and a guest owes 30, a payment of 150 is split into 120 and 30.
    pub fn shares_of_payment(&self, amount: i64, payer: Option<Payer>) -> Vec<(Payer, i64)> {
        if let Some(payer) = payer {
            return vec![(payer, amount)];
        }
        let mut shares = Vec::new();
        let mut left = amount;
        for (payer, totals) in self.totals_by_payer() {
            let share = left.min(totals.due);
            shares.push((payer, share));
            left -= share;
        }
        shares[0].1 += left;
        shares
    }
}
