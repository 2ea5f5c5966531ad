//! A hotel's list of taxes, which has those of its nights and those of other charges.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::iter::successors;

use crate::{Date, Extra, ExtraTax, Hotel, Percent, PricePart, TaxKind, TaxRule};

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

    /// Whether the hotel has said which tax is due on a night: a VAT, a sales tax where it has no VAT at all, or none.
    pub fn has_tax_decision(&self, night: Date) -> bool {
        let has_vat = self.night_taxes().any(|tax| tax.kind == TaxKind::Vat);
        let kind = if has_vat { TaxKind::Vat } else { TaxKind::Sales };
        let decides =
            |tax: &TaxRule| tax.kind == kind && tax.applies_to != PricePart::Meals && tax.is_valid(night);
        self.without_vat || self.night_taxes().any(decides)
    }

    /// The first night from `today` on without a [decision](Self::has_tax_decision), or after the last VAT of meals or other charges.
    pub fn untaxed_from(&self, today: Date) -> Option<Date> {
        let ends = self.night_taxes().filter_map(|tax| Some(tax.valid_until?.plus_days(1)));
        let of_nights = ends.chain([today]).filter(|night| *night >= today && !self.has_tax_decision(*night));
        let vat = || self.taxes.iter().filter(|tax| tax.kind == TaxKind::Vat && !self.without_vat);
        let ends_alone = |tax: &TaxRule| {
            let next = tax.valid_until?.plus_days(1).max(today);
            let covers = |other: &TaxRule| {
                other.applies_to == tax.applies_to
                    || (tax.is_for_nights() && other.applies_to == PricePart::All)
            };
            (!vat().any(|other| covers(other) && other.is_valid(next))).then_some(next)
        };
        let others = vat().filter(|tax| matches!(tax.applies_to, PricePart::Meals | PricePart::Other));
        of_nights.chain(others.filter_map(ends_alone)).min()
    }

    /// The hotel for a reservation that continues a stay: the earlier `nights` count towards the limits of its tourist taxes.
    pub fn after_nights(&self, nights: u16) -> Cow<'_, Self> {
        let mut hotel = Cow::Borrowed(self);
        if nights > 0 {
            for max in hotel.to_mut().tourist_taxes.iter_mut().filter_map(|tax| tax.nights_max.as_mut()) {
                *max = max.saturating_sub(nights);
            }
        }
        hotel
    }

    /// The tax of a charge that is posted on `date` with this rate: a VAT, or else a sales tax. Those for other charges come before those
    /// of nights.
    pub fn tax_of_charge(&self, rate: Percent, date: Date) -> Option<&TaxRule> {
        let fits = |tax: &&TaxRule| {
            tax.rate == rate && tax.is_valid(date) && matches!(tax.kind, TaxKind::Vat | TaxKind::Sales)
        };
        self.taxes.iter().filter(fits).min_by_key(|tax| (tax.kind, tax.is_for_nights()))
    }

    /// The rates above 0 that have a [tax of a charge](Self::tax_of_charge), in ascending order.
    pub fn rates_of_charges(&self, date: Date) -> Vec<Percent> {
        let rates: BTreeSet<_> = self.taxes.iter().map(|tax| tax.rate).collect();
        rates
            .into_iter()
            .filter(|rate| rate.millionths() > 0 && self.tax_of_charge(*rate, date).is_some())
            .collect()
    }
}
