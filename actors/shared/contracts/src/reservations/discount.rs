//! Discounts, and the amounts of a folio's charges after them.

use std::collections::BTreeMap;

use domain::Percent;
use serde::{Deserialize, Serialize};

use super::{Folio, FolioItem, FolioLine, Payer};

/// The size of a discount.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DiscountSize {
    /// In minor units, with taxes.
    Amount { amount: i64 },
    /// Of its lines, after earlier discounts.
    Percent { percent: Percent },
}

impl FolioLine {
    /// Whether a discount can apply to this line, provided that it has not been reversed.
    pub const fn is_reducible(&self) -> bool {
        self.item.is_charge()
            && !self.item.is_discount()
            && !self.item.is_share()
            && self.amount > 0
            && self.reverses.is_none()
            && self.liability.is_none()
    }

    /// Whether it is a discount or a share, or waives a fee, or reverses such a line.
    pub fn is_reducing(&self) -> bool {
        !self.reduces.is_empty()
    }
}

impl Folio {
    /// The amount of each unreversed charge after discounts and the shares of other payers, by line number.
    pub fn remainders(&self) -> BTreeMap<u32, i64> {
        let mut remainders = BTreeMap::new();
        for (number, line) in self.standing().filter(|(_, line)| !line.is_taken_over()) {
            if line.is_reducible() {
                remainders.insert(number, line.amount);
            }
            for reduction in &line.reduces {
                remainders.entry(reduction.line).and_modify(|rest| *rest += reduction.amount);
            }
        }
        remainders
    }

    /// The part of `line` that relates to `wanted` items. For a discount, this is the sum of its shares of such charges.
    pub fn amount_for(&self, line: &FolioLine, wanted: fn(&FolioItem) -> bool) -> i64 {
        if wanted(&line.item) {
            return line.amount;
        }
        let counts = |reduced: &FolioLine| wanted(&reduced.item);
        let shares = line.reduces.iter().filter(|share| self.line(share.line).is_some_and(counts));
        shares.map(|share| share.amount).sum()
    }

    /// Whether a line is a share of a room night. The payers of such nights share their fee too.
    pub fn splits_night(&self, line: &FolioLine) -> bool {
        line.item.is_share() && self.amount_for(line, FolioItem::is_room_night) != 0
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
