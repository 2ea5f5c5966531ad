//! Prepayments. Money is a deposit from its date until that of the charge which it pays for, at that charge's rates of VAT.
//!
//! The guests' money covers their stay first and the charges that are due at the hotel last, each in the order of their dates. For
//! example, 150 are paid in May for two nights in June at 100 each. The deposit is 150 until the first night, 50 until the second, and
//! then 0. A tourist tax that is due at the hotel stays owed meanwhile. A refund uncovers the charges in the opposite order. Money beyond
//! all charges is no deposit: it is the guests' credit.
//!
//! Only the present charges count. When a night is dropped or gets another rate, the difference to what was posted moves its deposit.

use std::collections::BTreeMap;

use contracts::reservations::{FolioLine, LedgerAccount, Measure, Subject};
use domain::{Date, Percent};

use super::reservation::{ByRate, divide};
use super::{AT_ONCE, Dated};

/// The charges and the money of a reservation's guests.
#[derive(Default)]
pub(super) struct Deposits {
    /// By whether they are due at the hotel, and by their date.
    charges: BTreeMap<(bool, Date), ByRate>,
    /// In the order of the folio. A refund is negative.
    money: Vec<(Date, Subject, i64)>,
    /// The amount that a portal collects. It covers the first charges, and is no deposit.
    pub transferred: i64,
}

impl Deposits {
    /// Adds amounts with their VAT to the charge of a line.
    pub fn charge(&mut self, line: &FolioLine, gross: &[(Option<Percent>, i64)]) {
        // A fee or an incidental is posted when it arises, so nobody pays it in advance.
        let date = if line.item.is_of_stay() || line.is_day_price() { line.date } else { AT_ONCE };
        let rates = self.charges.entry((line.item.is_due_at_hotel(), date)).or_default();
        for &(rate, amount) in gross {
            let sum = rates.entry(rate).or_default();
            *sum = sum.saturating_add(amount);
        }
    }

    /// Adds money that has been credited to the guests.
    pub fn receive(&mut self, date: Date, subject: Subject, amount: i64) {
        self.money.push((date, subject, amount));
    }

    /// Moves each prepayment from the guests' account to the deposits, and back on the dates of its charges.
    pub fn post(self, dated: &mut Dated) {
        let mut paid = self.transferred;
        for (date, subject, amount) in self.money {
            let paid_before = paid;
            paid = paid.saturating_add(amount);
            let mut earlier_charges = 0_i64;
            for (&(_, due), rates) in &self.charges {
                let total = rates.values().copied().fold(0, i64::saturating_add).max(0);
                let [before, after] =
                    [paid_before, paid].map(|sum| sum.saturating_sub(earlier_charges).clamp(0, total));
                earlier_charges = earlier_charges.saturating_add(total);
                if due <= date || before == after {
                    continue;
                }
                for (covered, sign) in [(before, -1), (after, 1)].into_iter().filter(|one| one.0 != 0) {
                    for (rate, share) in divide(covered, rates) {
                        deposit(dated, date, subject, rate, share * sign);
                        deposit(dated, due, subject, rate, -share * sign);
                    }
                }
            }
        }
    }
}

fn deposit(dated: &mut Dated, date: Date, subject: Subject, rate: Option<Percent>, amount: i64) {
    let figures = dated.entry(date).or_default();
    figures.add(Measure::Posting { subject, account: LedgerAccount::Guests, rate: None }, amount);
    figures.add(Measure::Posting { subject, account: LedgerAccount::Deposits, rate }, -amount);
}
