//! The revenue in the charges of a folio. The journal, reports and invoices share this division.

use std::borrow::Cow;

use domain::pricing::{allocate, round};
use domain::{Currency, Percent, PricePart, TaxAmount, TaxBase, TaxKind};
use serde::{Deserialize, Serialize};

use super::{Folio, FolioItem, FolioLine};

/// The most by which the base of a night's tax misses its net price, because each is spread over the nights separately.
const SPREAD_ERROR_MAX: i64 = 2;

/// A kind of revenue. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RevenueKind {
    Rooms,
    /// The meals in the price of a night.
    Meals,
    /// An item of the price list, by its name.
    Extra(String),
    /// Incidentals that are not on the price list.
    Other,
    Fees,
    ServiceCharges,
}

/// A part of a charge without its taxes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Revenue {
    pub kind: RevenueKind,
    /// `None`: not subject to VAT.
    pub vat: Option<Percent>,
    /// In minor units.
    pub net: i64,
}

/// The share of one line in a discount. Its amounts have the sign of the discount's line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reduction {
    /// The number of an earlier charge, which is no discount.
    pub line: u32,
    /// In minor units, with its taxes.
    pub amount: i64,
    /// The amount and the base of each of that line's taxes, in their order.
    pub taxes: Vec<(i64, i64)>,
    /// The change in the number of persons who owe that line's tourist tax.
    pub persons: i64,
}

impl Reduction {
    /// Its share in the line that reverses its discount.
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

    /// The revenue of a charge. With the taxes other than service charges, it adds up to the amount. That of a reversal is the exact
    /// opposite. Ask it of the [parts](Folio::parts_of) of a discount.
    pub fn revenue(&self) -> Vec<Revenue> {
        let (net, mut parts) = (self.net(), self.net_weights());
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

    /// The rate of the VAT that is due on another of its taxes; of several, the first.
    pub fn vat_on(&self, tax: &TaxAmount) -> Option<Percent> {
        vats_on(&self.taxes, tax).first()?.0.rate
    }

    /// The amount of another tax, by the rate of the VAT that is due on it. A tax on room and meals can have the rates of both.
    pub fn shares_by_vat(&self, tax: &TaxAmount) -> Vec<(Option<Percent>, i64)> {
        let vats = vats_on(&self.taxes, tax);
        if vats.is_empty() {
            return vec![(None, tax.amount)];
        }
        vats.into_iter().map(|(vat, share)| (vat.rate, share)).collect()
    }

    /// The part of the net price on which one of its VATs is due, as a weight. The base of a compound one contains other taxes too.
    fn net_base(&self, vat: &TaxAmount) -> i64 {
        let others = self.taxes.iter().filter(|tax| tax.kind != TaxKind::Vat);
        let shares = others.flat_map(|tax| self.shares_by_vat(tax));
        vat.base - shares.filter(|(rate, _)| *rate == vat.rate).map(|(_, share)| share).sum::<i64>()
    }

    /// The parts of the net amount, each with its weight.
    fn net_weights(&self) -> Vec<Revenue> {
        let kind = self.revenue_kind.clone().unwrap_or_else(|| match &self.item {
            FolioItem::Extra { name, .. } => RevenueKind::Extra(name.clone()),
            FolioItem::Incidental { .. } => RevenueKind::Other,
            FolioItem::Fee(_) => RevenueKind::Fees,
            _ => RevenueKind::Rooms,
        });
        let part = |is_meals: bool, vat, weight: i64| Revenue {
            kind: if is_meals && kind == RevenueKind::Rooms { RevenueKind::Meals } else { kind.clone() },
            vat,
            net: weight.abs(),
        };
        // Prices without any tax in them are exact, while a base can contain a tourist tax that has a line of its own.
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
                let (rate, room) = (vats.first().and_then(|vat| vat.rate), self.amount - added - self.meals);
                let meals = (self.meals != 0).then(|| part(true, rate, self.meals));
                std::iter::once(part(false, rate, room)).chain(meals).collect()
            }
        }
    }
}

impl Folio {
    /// A line as it counts. A discount has a part for each line that it reduces, with the item, the stay and the taxes of that line, and
    /// with the later of their dates. The parts add up to the line.
    pub fn parts_of<'a>(&self, line: &'a FolioLine) -> Vec<(Cow<'a, FolioLine>, Option<&'a Reduction>)> {
        if line.reduces.is_empty() {
            return vec![(Cow::Borrowed(line), None)];
        }
        let (mut parts, mut rest) = (Vec::new(), FolioLine { reduces: Vec::new(), ..line.clone() });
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

/// The part of each VAT among the `taxes` of a charge or a stay that is due on another of them.
pub fn vat_due_on(taxes: &[TaxAmount], tax: &TaxAmount, currency: Currency) -> Vec<TaxAmount> {
    let due = |(vat, base): (&TaxAmount, i64)| {
        let exact = i128::from(base.abs()) * vat.rate.map_or(0, Percent::millionths);
        TaxAmount { amount: base.signum() * round(exact, Percent::WHOLE, currency), base, ..vat.clone() }
    };
    vats_on(taxes, tax).into_iter().map(due).collect()
}

/// The tourist taxes among some `taxes`, and the VAT on them. No fee contains these.
pub fn tourist_taxes_with_vat(taxes: &[TaxAmount], currency: Currency) -> Vec<TaxAmount> {
    let mut found = Vec::new();
    for tax in taxes.iter().filter(|tax| tax.is_tourist_tax()) {
        found.push(tax.clone());
        found.extend(vat_due_on(taxes, tax, currency));
    }
    found
}

/// The VATs among `taxes` that are due on another of them, each with its share of that tax.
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
