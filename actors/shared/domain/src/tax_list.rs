//! A hotel's list of taxes, which has those of its nights and those of other charges.

use std::collections::BTreeSet;

use crate::{Hotel, Percent, TaxKind, TaxRule};

impl Hotel {
    /// The most percentage taxes on nights.
    pub const NIGHT_TAXES_MAX: usize = 10;
    /// Leaves room for a different tax on each extra.
    pub const TAXES_MAX: usize = 30;

    /// The percentage taxes that are due on nights.
    pub fn night_taxes(&self) -> impl Iterator<Item = &TaxRule> {
        self.taxes.iter().filter(|tax| tax.is_for_nights())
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
