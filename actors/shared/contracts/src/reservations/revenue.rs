//! Splits a folio's charges into kinds of revenue. The journal, reports and invoices all use this split.

use std::borrow::Cow;

use domain::pricing::{allocate, round};
use domain::{Currency, ExtraId, Percent, PricePart, TaxAmount, TaxBase, TaxKind};
use serde::{Deserialize, Serialize};

use super::{Folio, FolioItem, FolioLine};

/// The maximum rounding difference between a night's tax base and its net price, which are spread over the
/// nights separately.
const SPREAD_ERROR_MAX: i64 = 2;

/// A kind of revenue. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RevenueKind {
    Rooms,
    /// The meals in the price of a night.
    Meals,
    /// An extra or an article of the price list.
    Extra {
        extra: ExtraId,
    },
    /// Incidentals that are not on the price list.
    Other,
    Fees,
    ServiceCharges,
}

/// One part of a charge, net of taxes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Revenue {
    pub kind: RevenueKind,
    /// `None`: not subject to VAT.
    pub vat: Option<Percent>,
    /// In minor units.
    pub net: i64,
}

/// The part of a discount that applies to one line. Its amounts have the same sign as the discount's line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reduction {
    /// The number of an earlier charge that is not itself a discount.
    pub line: u32,
    /// In minor units, with its taxes.
    pub amount: i64,
    /// The amount and the base of each of that line's taxes, in their order.
    pub taxes: Vec<(i64, i64)>,
    /// The change in the number of persons who owe that line's tourist tax.
    pub persons: i64,
}

impl Reduction {
    /// The opposite reduction, for the line that reverses the discount.
    #[must_use]
    pub fn reversed(&self) -> Self {
        let taxes = self.taxes.iter().map(|(amount, base)| (-amount, -base)).collect();
        Self { line: self.line, amount: -self.amount, taxes, persons: -self.persons }
    }
}

impl FolioLine {
    /// The amount without any tax or service charge, in minor units.
    pub fn net(&self) -> i64 {
        self.amount - self.taxes.iter().map(|tax| tax.amount).sum::<i64>()
    }

    /// The revenue in a charge. Revenue plus taxes other than service charges equals the amount, and a
    /// reversal gives the exact opposite. For a discount, call this on each of its [parts](Folio::parts_of).
    pub fn revenue(&self) -> Vec<Revenue> {
        let net = self.net();
        let mut parts = self.net_weights();
        let weights: Vec<_> = parts.iter().map(|part| part.net).collect();
        for (part, share) in parts.iter_mut().zip(allocate(net.abs(), &weights, 1)) {
            part.net = share * net.signum();
        }
        for tax in self.taxes.iter().filter(|tax| tax.kind == TaxKind::ServiceCharge) {
            for (vat, net) in self.shares_by_vat(tax) {
                parts.push(Revenue { kind: RevenueKind::ServiceCharges, vat, net });
            }
        }
        parts.retain(|part| part.net != 0);
        parts
    }

    /// The rate of VAT charged on `tax`; the first, if there are several.
    pub fn vat_on(&self, tax: &TaxAmount) -> Option<Percent> {
        vats_on(&self.taxes, tax).first()?.0.rate
    }

    /// Splits the amount of `tax` by the rate of VAT charged on it. A tax on both room and meals can have
    /// both rates.
    pub fn shares_by_vat(&self, tax: &TaxAmount) -> Vec<(Option<Percent>, i64)> {
        let vats = vats_on(&self.taxes, tax);
        if vats.is_empty() {
            return vec![(None, tax.amount)];
        }
        vats.into_iter().map(|(vat, share)| (vat.rate, share)).collect()
    }

    /// The part of the net price that is subject to `vat`, as a weight. Other taxes are deducted, because the
    /// base of a compound VAT includes them.
    fn net_base(&self, vat: &TaxAmount) -> i64 {
        let others = self.taxes.iter().filter(|tax| tax.kind != TaxKind::Vat);
        let shares = others.flat_map(|tax| self.shares_by_vat(tax));
        vat.base - shares.filter(|(rate, _)| *rate == vat.rate).map(|(_, share)| share).sum::<i64>()
    }

    /// The parts of the net amount, each with its weight.
    fn net_weights(&self) -> Vec<Revenue> {
        let kind = self.revenue_kind.clone().unwrap_or(match &self.item {
            FolioItem::Extra { extra, .. } | FolioItem::Incidental { extra: Some(extra), .. } => {
                RevenueKind::Extra { extra: *extra }
            }
            FolioItem::Incidental { .. } => RevenueKind::Other,
            FolioItem::Fee { .. } => RevenueKind::Fees,
            _ => RevenueKind::Rooms,
        });
        let part = |is_meals: bool, vat, weight: i64| Revenue {
            kind: if is_meals && kind == RevenueKind::Rooms { RevenueKind::Meals } else { kind.clone() },
            vat,
            net: weight.abs(),
        };
        // Prefer the prices if they are net of all tax, since they are exact. A tax base can include a
        // tourist tax that is on a separate line.
        let has_net_prices = self.meals != 0 && self.taxes.iter().all(|tax| !tax.included);
        let vats: Vec<_> = self.taxes.iter().filter(|tax| tax.kind == TaxKind::Vat).collect();
        let has_two = vats.len() == 2;
        let base = |vat: &TaxAmount| match vat.applies_to {
            PricePart::Room if has_net_prices && has_two => self.net() - self.meals,
            PricePart::Meals if has_net_prices && has_two => self.meals,
            _ => self.net_base(vat),
        };
        let taxed = |vat: &TaxAmount| part(vat.applies_to == PricePart::Meals, vat.rate, base(vat));
        let untaxed = |vat: &TaxAmount| self.net().abs() - base(vat).abs();
        match vats[..] {
            [_, _, ..] => vats.into_iter().map(taxed).collect(),
            [vat] if vat.applies_to != PricePart::All && untaxed(vat) > SPREAD_ERROR_MAX => {
                vec![taxed(vat), part(vat.applies_to == PricePart::Room, None, untaxed(vat))]
            }
            _ => {
                let added: i64 = self.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum();
                let rate = vats.first().and_then(|vat| vat.rate);
                let room = self.amount - added - self.meals;
                let meals = (self.meals != 0).then(|| part(true, rate, self.meals));
                std::iter::once(part(false, rate, room)).chain(meals).collect()
            }
        }
    }
}

impl Folio {
    /// Splits a line into the parts that accounting uses, which add up to the line.
    ///
    /// A discount has one part for each line that it reduces, with that line's item, stay and taxes, and the
    /// later of the two dates. For example, a discount of 30 on nights of 200 and 100 becomes two room-night
    /// parts of −20 and −10. Any other line is its own only part.
    pub fn parts_of<'a>(&self, line: &'a FolioLine) -> Vec<(Cow<'a, FolioLine>, Option<&'a Reduction>)> {
        if line.reduces.is_empty() {
            return vec![(Cow::Borrowed(line), None)];
        }
        let mut parts = Vec::new();
        let mut rest = FolioLine { reduces: Vec::new(), ..line.clone() };
        for reduction in &line.reduces {
            let Some(reduced) = self.line(reduction.line) else { continue };
            let share = |(tax, &(amount, base)): (&TaxAmount, _)| TaxAmount { amount, base, ..tax.clone() };
            let meals = i128::from(reduced.meals) * i128::from(reduction.amount);
            let part = FolioLine {
                date: reduced.date.max(line.date),
                amount: reduction.amount,
                taxes: reduced.taxes.iter().zip(&reduction.taxes).map(share).collect(),
                meals: meals.checked_div(reduced.amount.into()).unwrap_or(0) as i64,
                payer: line.payer,
                ..reduced.clone()
            };
            rest.amount -= part.amount;
            part.taxes.iter().for_each(|tax| tax.clone().add_to(&mut rest.taxes, -1));
            parts.push((Cow::Owned(part), Some(reduction)));
        }
        rest.taxes.retain(|tax| (tax.amount, tax.base) != (0, 0));
        if rest.amount != 0 || !rest.taxes.is_empty() {
            parts.push((Cow::Owned(rest), None));
        }
        parts
    }
}

/// For each VAT in `taxes`, the part that is charged on `tax`.
pub fn vat_due_on(taxes: &[TaxAmount], tax: &TaxAmount, currency: Currency) -> Vec<TaxAmount> {
    let due = |(vat, base): (&TaxAmount, i64)| {
        let exact = i128::from(base.abs()) * vat.rate.map_or(0, Percent::millionths);
        TaxAmount { amount: base.signum() * round(exact, Percent::WHOLE, currency), base, ..vat.clone() }
    };
    vats_on(taxes, tax).into_iter().map(due).collect()
}

/// The tourist taxes in `taxes`, and the VAT on them. Fees never include these.
pub fn tourist_taxes_with_vat(taxes: &[TaxAmount], currency: Currency) -> Vec<TaxAmount> {
    let mut with_vat = Vec::new();
    for tax in taxes.iter().filter(|tax| tax.is_tourist_tax()) {
        with_vat.push(tax.clone());
        with_vat.extend(vat_due_on(taxes, tax, currency));
    }
    with_vat
}

/// The VATs in `taxes` that are charged on `tax`, each with its share of that tax's amount.
fn vats_on<'a>(taxes: &'a [TaxAmount], tax: &TaxAmount) -> Vec<(&'a TaxAmount, i64)> {
    let place = taxes.iter().position(|own| own.is_same_tax(tax));
    let is_due = |index: usize, vat: &TaxAmount| match vat.due_on {
        TaxBase::Compound if tax.included == vat.included => {
            tax.due_on != TaxBase::Compound || place < Some(index)
        }
        TaxBase::Compound | TaxBase::Price => tax.included && !vat.included,
        TaxBase::Net => false,
    };
    let overlaps = |part| part == tax.applies_to || [part, tax.applies_to].contains(&PricePart::All);
    let vats = taxes.iter().enumerate().filter(|(index, vat)| {
        vat.kind == TaxKind::Vat && tax.rate.is_some() && overlaps(vat.applies_to) && is_due(*index, vat)
    });
    let (vats, bases): (Vec<&TaxAmount>, Vec<i64>) = vats.map(|(_, vat)| (vat, vat.base.abs())).unzip();
    let shares = allocate(tax.amount.abs(), &bases, 1);
    vats.into_iter().zip(shares).map(|(vat, share)| (vat, share * tax.amount.signum())).collect()
}
