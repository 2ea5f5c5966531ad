//! Discounts, and the amounts of a folio's charges after them.

use std::collections::{BTreeMap, BTreeSet};

use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{Folio, FolioItem, FolioLine, InvalidField, NAMED_LINES_MAX, Payer, Reservation};

/// The longest reason of a waiver, in characters.
pub const WAIVER_REASON_CHARS_MAX: usize = 200;

/// How a discount's lines were chosen. Stored: variants are only appended.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum DiscountKind {
    /// It applies to the whole booking, and shrinks if the booking becomes cheaper.
    #[default]
    Spread,
    /// Staff chose its lines. It lapses only if they do.
    Named,
    /// Some guests of a stay owe no tourist tax. An erasure empties the reason.
    Waiver { reason: String },
}

impl DiscountKind {
    pub const fn is_waiver(&self) -> bool {
        matches!(self, Self::Waiver { .. })
    }
}

impl FolioLine {
    /// Whether a discount can apply to this line, provided that it has not been reversed.
    pub const fn is_reducible(&self) -> bool {
        self.item.is_charge() && !self.item.is_discount() && self.amount > 0 && self.reverses.is_none()
    }

    /// Whether it is a discount or waives a fee, or reverses such a line.
    pub fn is_reducing(&self) -> bool {
        self.item.is_discount() || !self.reduces.is_empty()
    }

    /// Whether this is a tourist tax charged as a percentage of a night's price, which therefore falls with
    /// that price.
    pub fn follows_night_price(&self) -> bool {
        matches!(self.item, FolioItem::Tax { at_hotel: false, .. })
            && self.taxes.iter().any(|tax| tax.is_tourist_tax() && tax.rate.is_some())
    }

    /// For a discount: whether its share of the line `reduced` is tied to that line. Such a share lapses with
    /// the line, and never moves to other charges.
    pub fn is_bound_to(&self, reduced: &Self) -> bool {
        self.discount != DiscountKind::Spread
            || (matches!(reduced.item, FolioItem::Tax { .. } | FolioItem::Incidental { .. })
                && !reduced.follows_night_price())
    }
}

impl Folio {
    /// The amount of each unreversed charge after discounts, by line number.
    pub fn remainders(&self) -> BTreeMap<u32, i64> {
        let mut remainders = BTreeMap::new();
        for (number, line) in self.standing() {
            if line.is_reducible() {
                remainders.insert(number, line.amount);
            }
            for reduction in &line.reduces {
                remainders.entry(reduction.line).and_modify(|rest| *rest += reduction.amount);
            }
        }
        remainders
    }

    /// The part of `line` that relates to `wanted` items. For a discount, this is the sum of its shares that
    /// [are bound](FolioLine::is_bound_to) to such charges of the same payer.
    pub fn amount_for(&self, line: &FolioLine, wanted: fn(&FolioItem) -> bool) -> i64 {
        if wanted(&line.item) {
            return line.amount;
        }
        let counts = |reduced: &FolioLine| {
            wanted(&reduced.item) && reduced.payer == line.payer && line.is_bound_to(reduced)
        };
        let shares = line.reduces.iter().filter(|share| self.line(share.line).is_some_and(counts));
        shares.map(|share| share.amount).sum()
    }

    /// [`Self::sum_of`], less the [discounts on these lines](Self::amount_for).
    pub fn net_of(&self, payer: Payer, wanted: fn(&FolioItem) -> bool) -> i64 {
        self.lines.iter().filter(|line| line.payer == payer).map(|line| self.amount_for(line, wanted)).sum()
    }

    /// [`Self::net_of`] all payers except companies.
    pub fn net_of_guests(&self, wanted: fn(&FolioItem) -> bool) -> i64 {
        let lines = self.lines.iter().filter(|line| line.payer.company().is_none());
        lines.map(|line| self.amount_for(line, wanted)).sum()
    }

    /// [`Self::discount`] without the part for charges that [are due at the hotel](FolioItem::is_due_at_hotel).
    pub fn discount_on_stay(&self) -> i64 {
        let discounts = self.lines.iter().filter(|line| line.item.is_discount());
        discounts.map(|line| self.amount_for(line, FolioItem::is_due_at_hotel) - line.amount).sum()
    }
}

impl Reservation {
    /// Validates the amount of a refund to `payer` for these lines.
    ///
    /// It defaults to the lines' amount after discounts, and may exceed that by any overpayment. For example,
    /// if a night of 100 has a discount of 20 and the payer has overpaid by 5, the default is 80 and the
    /// maximum 85. The booker may also be refunded for other guests' lines.
    ///
    /// # Errors
    /// If a line is not an unreversed charge of the payer, or the amount is too high.
    pub fn refund_for(&self, payer: Payer, lines: &[u32], amount: Option<i64>) -> Result<i64, InvalidField> {
        let remainders = self.folio.remainders();
        let mut left = 0_i64;
        let is_own = |line: &FolioLine| {
            line.payer == payer || (payer == Payer::Booker && line.payer.company().is_none())
        };
        for (index, number) in lines.iter().copied().collect::<BTreeSet<u32>>().into_iter().enumerate() {
            let is_valid = index < NAMED_LINES_MAX && self.folio.line(number).is_some_and(is_own);
            left += remainders
                .get(&number)
                .copied()
                .filter(|_| is_valid)
                .ok_or(InvalidField::DiscountLine { number })?;
        }
        let increment = self.currency.rounding_increment();
        let max = left + self.totals_of(payer).overpaid;
        let amount = amount.unwrap_or(left);
        (1..=max).contains(&amount).then_some(amount).ok_or(InvalidField::Amount {
            min: increment,
            max,
            increment,
        })
    }
}
