//! Discounts, and the amounts that they leave of the charges of a folio.

use std::collections::{BTreeMap, BTreeSet};

use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{Folio, FolioItem, FolioLine, InvalidField, NAMED_LINES_MAX, Payer, Reservation};

/// The longest reason of a waiver, in characters.
pub const WAIVER_REASON_CHARS_MAX: usize = 200;

/// How a discount has come by its lines. Stored: variants are only appended.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum DiscountKind {
    /// It is for the booking, and shrinks when that becomes cheaper.
    #[default]
    Spread,
    /// Staff has chosen its lines. It lapses only with these.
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
    /// Whether a discount can name it while it stands.
    pub const fn is_reducible(&self) -> bool {
        self.item.is_charge() && !self.item.is_discount() && self.amount > 0 && self.reverses.is_none()
    }

    /// Whether it is a discount or waives a fee, or reverses such a line.
    pub fn is_reducing(&self) -> bool {
        self.item.is_discount() || !self.reduces.is_empty()
    }

    /// Whether it is the line of a tourist tax that is a percentage of a night's price, and so falls with that.
    pub fn follows_night_price(&self) -> bool {
        matches!(self.item, FolioItem::Tax { at_hotel: false, .. })
            && self.taxes.iter().any(|tax| tax.is_tourist_tax() && tax.rate.is_some())
    }

    /// Of a discount: whether its share of a line stays and lapses with that line, and never passes to other charges.
    pub fn is_bound_to(&self, reduced: &Self) -> bool {
        self.discount != DiscountKind::Spread
            || (matches!(reduced.item, FolioItem::Tax { .. } | FolioItem::Incidental { .. })
                && !reduced.follows_night_price())
    }
}

impl Folio {
    /// The amount that discounts have left of each standing charge, by its number.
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

    /// The part of a line that is for charges whose item is `wanted`. Of a discount, these are the shares that
    /// [are bound](FolioLine::is_bound_to) to such charges of its own payer.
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

    /// [`Self::net_of`] all payers who are no company.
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
    /// The amount of a refund to `payer` that names these lines: by default all that is left of them. It can exceed that by the money
    /// that the payer is owed anyway. The booker may have paid for the other guests.
    ///
    /// # Errors
    /// If a line is no standing charge of the payer, or the amount is too high.
    pub fn refund_for(&self, payer: Payer, lines: &[u32], amount: Option<i64>) -> Result<i64, InvalidField> {
        let (remainders, mut left) = (self.folio.remainders(), 0_i64);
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
        let (increment, max) = (self.currency.rounding_increment(), left + self.totals_of(payer).overpaid);
        let amount = amount.unwrap_or(left);
        (1..=max).contains(&amount).then_some(amount).ok_or(InvalidField::Amount {
            min: increment,
            max,
            increment,
        })
    }
}
