//! The two answers that a folio gives: the [balance](Reservation::balance), and the part of it that may be collected or refunded
//! [automatically](Reservation::automatic_at).
//!
//! Each payer has separate totals: one guest's money never pays for another's charges, unless the payment was
//! shared when it was received.

use std::collections::BTreeMap;

use protocol::Timestamp;

use super::{FolioItem, Payer, Reservation, Status};

/// The totals for one payer, or for all payers except companies. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Totals {
    /// Nights, extras, taxes and fees, less discounts. For a hold, its total.
    pub charges: i64,
    /// Payments, less chargebacks and the refunds that are made or on their way.
    pub paid: i64,
    /// The sum of the lines; for a hold, its total.
    pub balance: i64,
    /// A positive balance. A card refund counts from its order, a moment before it is a line.
    pub due: i64,
    /// A negative balance, likewise, as a positive amount.
    pub credit: i64,
    /// `due` without the charges that [are due at the hotel](FolioItem::is_due_at_hotel). For a whole
    /// reservation it is the booker's amount only, because that is all that schedules, saved cards and
    /// payment links collect.
    pub due_for_stay: i64,
    /// The credit that a change or a cancellation returns. Until check-out, charges that are due at the hotel are not deducted from it.
    pub overpaid: i64,
    /// The part of `overpaid` that is not [withheld](super::Folio::withheld).
    pub refundable: i64,
    /// The part of `paid` that is available for a cancellation fee. It excludes earlier fees and taxes paid
    /// at the hotel.
    pub fee_max: i64,
}

impl Totals {
    /// The part of the charges that is neither paid nor due, because it is written off.
    pub fn written_off(&self) -> i64 {
        (self.charges - self.paid - self.due).max(0)
    }
}

/// The money that may move without a decision by staff. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Automatic {
    /// The amount that the booker is asked for: overdue by the payment terms, and neither due at the hotel nor
    /// [left to staff](super::Folio::left_to_staff).
    pub collectable: i64,
    /// The part of `collectable` that the [mandate](super::Mandate) of the saved card covers.
    pub chargeable: i64,
    /// The sum of [`Totals::refundable`]. The bank returns the part that came by card, and the rest is
    /// [paid out](Reservation::credit_return).
    pub refundable: i64,
}

/// The sums of one payer's lines and payments.
#[derive(Default)]
struct Sums {
    balance: i64,
    charges: i64,
    at_hotel: i64,
    fees: i64,
    paid_elsewhere: i64,
    /// The sum of the write-offs, positive for debts.
    written_off: i64,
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
        let Self { balance, charges, at_hotel, fees, .. } = *self;
        let paid_here = self.received - self.given_back;
        let paid = paid_here + self.paid_elsewhere;
        // A guest's share of the booker's payment is assumed to be for charges at the hotel, such as the
        // minibar.
        let shares = (self.received - self.captured).max(0);
        let paid_at_hotel = (self.for_due_at_hotel + shares).min(at_hotel).min(paid);
        // A write-off never becomes credit: the part that is not needed any more is reversed when the folio is saved.
        let written_off = self.written_off.min((charges - paid).max(0));
        let due = charges - paid - written_off;
        let unpaid_stay = (charges - at_hotel) - (paid - paid_at_hotel);
        let unpaid_stay = unpaid_stay - written_off.min(unpaid_stay.max(0));
        // Charges due at the hotel are deducted from a refund only after check-out. If the stay is overpaid
        // by 100 and 12 of city tax is unpaid, the overpayment is 100 before check-out and 88 after it.
        let excess = if has_left { -due } else { -unpaid_stay };
        let overpaid = excess.min(paid_here).max(0);
        Totals {
            charges,
            paid,
            balance,
            due: due.max(0),
            credit: (-due).max(0),
            due_for_stay: unpaid_stay.min(due).max(0),
            overpaid,
            refundable: (overpaid - self.withheld).max(0),
            fee_max: (paid - paid_at_hotel - fees).max(0),
        }
    }
}

impl Reservation {
    /// The sum of the lines that no company pays, in minor units; for a hold, its total. Negative for a credit.
    pub fn balance(&self) -> i64 {
        self.totals().balance
    }

    /// The money that timers, changes and cancellations may move at `now`.
    ///
    /// For example, a stay of 300 is due, with 12 of city tax at the hotel, and staff has added a night of 150. The balance is 462.
    /// The booker is asked for 450, and the card can be charged the 300 that they agreed to.
    pub fn automatic_at(&self, now: Timestamp) -> Automatic {
        let collectable =
            (self.overdue_at(now) - self.folio.left_to_staff - self.due_from_virtual_card()).max(0);
        let chargeable = (collectable - self.charged_back()).min(self.chargeable_for_stay()).max(0);
        Automatic { collectable, chargeable, refundable: self.totals().refundable }
    }

    /// The sums for the booker and all guests.
    pub fn totals(&self) -> Totals {
        let mut all = Totals::default();
        for (payer, own) in self.totals_by_payer() {
            all.charges += own.charges;
            all.paid += own.paid;
            all.balance += own.balance;
            all.due += own.due;
            all.credit += own.credit;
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
                FolioItem::Payment { .. } => own.received -= amount,
                item if item.is_paid_elsewhere() => own.paid_elsewhere -= amount,
                FolioItem::WriteOff { .. } => own.written_off -= amount,
                _ => {
                    own.fees += self.folio.amount_for(line, FolioItem::is_fee);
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
}
