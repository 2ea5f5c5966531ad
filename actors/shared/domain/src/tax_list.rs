//! A hotel's list of taxes, which has those of its nights and those of other charges.

use std::collections::BTreeSet;
use std::iter::successors;

use crate::{Extra, ExtraTax, Hotel, Percent, TaxKind, TaxRule};

impl Hotel {
    /// The most percentage taxes on nights.
    pub const NIGHT_TAXES_MAX: usize = 10;
    /// Leaves room for a different tax on each extra.
    pub const TAXES_MAX: usize = 30;

    /// The percentage taxes that are due on nights.
    pub fn night_taxes(&self) -> impl Iterator<Item = &TaxRule> {
        self.taxes.iter().filter(|tax| tax.is_for_nights())
    }

    /// One of its taxes as that of an extra or an article, with the rates before and after it.
    pub fn item_tax(&self, rule: &TaxRule) -> ExtraTax {
        let all = || self.taxes.iter();
        let earlier = successors(Some(rule), |next| all().find(|tax| tax.is_followed_by(next)));
        // Invalid dates can form a circle.
        let first = earlier.take(self.taxes.len()).last();
        let rules = successors(first, |last| all().find(|tax| last.is_followed_by(tax)));
        let rates: Vec<_> = rules.take(self.taxes.len()).map(|tax| (tax.valid_from, tax.rate)).collect();
        ExtraTax { rates: if rates.len() > 1 { rates } else { Vec::new() }, ..ExtraTax::from(rule) }
    }

    /// The present tax of an extra that was booked earlier. It keeps its own if neither that nor the extra is still listed.
    pub fn tax_of_booked(&self, booked: &Extra) -> Option<ExtraTax> {
        if let Some(listed) = self.extras.iter().find(|listed| listed.id == booked.id) {
            return listed.tax.clone();
        }
        let own = booked.tax.as_ref()?;
        let rule = self.taxes.iter().find(|rule| !own.id.is_empty() && rule.id == own.id);
        Some(rule.map_or_else(|| own.clone(), |rule| self.item_tax(rule)))
    }

    /// Whether bookings that were made with the `earlier` settings can have other taxes with these.
    pub fn changes_taxes_of(&self, earlier: &Self) -> bool {
        (&self.taxes, &self.tourist_taxes) != (&earlier.taxes, &earlier.tourist_taxes)
            || earlier.extras.iter().any(|extra| self.tax_of_booked(extra) != extra.tax)
    }

    /// The tax of a charge that is posted with this rate: a VAT, or else a sales tax. Those for other charges come before those of nights.
    pub fn tax_of_charge(&self, rate: Percent) -> Option<&TaxRule> {
        let fits = |tax: &&TaxRule| tax.rate == rate && matches!(tax.kind, TaxKind::Vat | TaxKind::Sales);
        self.taxes.iter().filter(fits).min_by_key(|tax| (tax.kind, tax.is_for_nights()))
    }

    /// The rates above 0 that have a [tax of a charge](Self::tax_of_charge), in ascending order.
    pub fn rates_of_charges(&self) -> Vec<Percent> {
        let rates: BTreeSet<_> = self.taxes.iter().map(|tax| tax.rate).collect();
        rates
            .into_iter()
            .filter(|rate| rate.millionths() > 0 && self.tax_of_charge(*rate).is_some())
            .collect()
    }
}
