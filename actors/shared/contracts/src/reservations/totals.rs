//! The amounts that are paid, due and refundable. Each payer has their own: one guest's money never pays for another's charges,
//! unless a payment was [shared](Reservation::shares_of_payment) when it came in.

use std::collections::BTreeMap;

use super::{FolioItem, Payer, Reservation, Status};

/// The money of a payer, or of all payers who are no company. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Totals {
    /// Nights, extras, taxes and fees, less discounts. For a hold, its total.
    pub charges: i64,
    /// Payments, less the refunds that were made or ordered.
    pub paid: i64,
    /// The sum of the lines; for a hold, its total. Negative if the guest is owed money that is not on its way.
    pub balance: i64,
    /// The amount that is still to be paid.
    pub due: i64,
    /// The part of `due` that is not for charges which [are due at the hotel](FolioItem::is_due_at_hotel). Of a whole reservation it
    /// is the booker's, because schedules, saved cards and payment links collect it.
    pub due_for_stay: i64,
    /// The overpayment for which no refund is ordered yet.
    pub overpaid: i64,
    /// The part of `overpaid` that is not [withheld](super::Folio::withheld).
    pub refundable: i64,
    /// The part of `paid` from which a cancellation fee can be kept: neither earlier fees nor taxes paid at the hotel.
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
    /// Of the payer's own payments.
    captured: i64,
    given_back: i64,
    for_due_at_hotel: i64,
    withheld: i64,
}

impl Sums {
    fn totals(&self, has_left: bool) -> Totals {
        let Self { balance, charges, fees, .. } = *self;
        // A discount on the lines of other payers can exceed the price of the stay. It makes no second refund due.
        let at_hotel = self.at_hotel.min(charges.max(0));
        let paid_here = self.received - self.given_back;
        let paid = paid_here + self.paid_elsewhere;
        // A share of the booker's payment is usually for the minibar.
        let shares = (self.received - self.captured).max(0);
        let paid_at_hotel = (self.for_due_at_hotel + shares).min(at_hotel).min(paid);
        let (due, unpaid_stay) = (charges - paid, (charges - at_hotel) - (paid - paid_at_hotel));
        // Charges that are due at the hotel are not taken out of a refund, unless the guest has left without paying them.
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

    /// Those of one payer. A company's are 0, because its lines go to its account.
    pub fn totals_of(&self, payer: Payer) -> Totals {
        self.totals_by_payer().remove(&payer).unwrap_or_default()
    }

    /// The booker's, which the booker's pages and mails state.
    pub fn booker_totals(&self) -> Totals {
        self.totals_of(Payer::Booker)
    }

    /// Those of the booker, and then of each guest who has a line.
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
            let (own, amount) = (sums.entry(line.payer).or_default(), line.amount);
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

    /// Divides a new payment among payers, with its own payer first. A payment that names none is the booker's: beyond what the booker
    /// owes, it pays for the other guests, in the order of their stays.
    pub fn shares_of_payment(&self, amount: i64, payer: Option<Payer>) -> Vec<(Payer, i64)> {
        if let Some(payer) = payer {
            return vec![(payer, amount)];
        }
        let (mut shares, mut left) = (Vec::new(), amount);
        for (payer, totals) in self.totals_by_payer() {
            let share = left.min(totals.due);
            shares.push((payer, share));
            left -= share;
        }
        shares[0].1 += left;
        shares
    }
}
