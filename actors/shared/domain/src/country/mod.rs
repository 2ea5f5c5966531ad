//! The customs and rules of each country, with which a hotel's set-up begins. They are no legal advice. `docs/reference/countries.md`
//! is generated from the table.
//!
//! Tourist taxes are set by towns, and the rate of meals often depends on how they are sold, so neither is here.

mod certification;
mod table;

pub use certification::FiscalFeature;
pub use table::COUNTRIES;

use crate::{Currency, Hotel, Percent, PricePart, RegisterSettings, TaxBase, TaxKind, TaxRule};

/// An entry of the table. Without a source, it is unverified.
#[derive(Debug, Clone, Copy)]
pub struct Fact<T> {
    pub value: T,
    pub source: Option<Source>,
}

/// The page on which a fact was read.
#[derive(Debug, Clone, Copy)]
pub struct Source {
    pub url: &'static str,
    pub read_on: &'static str,
}

/// A row of the table.
#[derive(Debug, Clone, Copy)]
pub struct Country {
    /// ISO 3166-1 alpha-2.
    pub code: &'static str,
    /// The currency of its amounts. They do not apply to a hotel with another one.
    pub currency: &'static str,
    /// The tags of those of its languages that Auberge has, the most common first.
    pub languages: Fact<&'static [&'static str]>,
    pub taxes: Fact<Taxes>,
    /// The step to which cash is rounded, in minor units.
    pub cash_step: Fact<Option<i64>>,
    /// The highest total of an invoice without a recipient, in minor units.
    pub simplified_invoice_max: Fact<Option<i64>>,
    /// Whether its accountants take DATEV batches. All get CSV and beancount.
    pub has_datev: Fact<bool>,
    pub cash: Fact<Certification>,
    pub invoices: Fact<Certification>,
    pub guest_report: Option<Fact<GuestReport>>,
    /// Further limits, for the documentation.
    pub remarks: &'static [Fact<&'static str>],
}

/// The usual taxes. Rates are in hundredths of a percent.
#[derive(Debug, Clone, Copy)]
pub enum Taxes {
    /// Prices include VAT: its name, its rate for lodging, and its standard rate.
    Included(&'static str, u16, u16),
    /// Each is added to the price and to those before it. The hotel has to enter a rate that is 0.
    Added(&'static [(&'static str, TaxKind, u16)]),
}

/// Whether the law asks for a system that is certified by the tax authority, or connected to it. Auberge is neither.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Certification {
    NotExamined,
    NoneKnown,
    /// With the local name of the rule or the system.
    Required(&'static str),
}

/// The report of a hotel's guests to the authorities, which Auberge does not send.
#[derive(Debug, Clone, Copy)]
pub struct GuestReport {
    pub portal: &'static str,
    /// Turns on the details that the portal asks for.
    pub details: fn(RegisterSettings) -> RegisterSettings,
}

impl Country {
    pub fn of_code(code: &str) -> Option<&'static Self> {
        COUNTRIES.iter().find(|country| country.code == code)
    }

    /// The same, if its amounts are in this currency.
    pub fn with_currency(code: &str, currency: Currency) -> Option<&'static Self> {
        Self::of_code(code).filter(|country| country.currency == currency.code())
    }

    /// The language of a new hotel whose owner reads `preferred`.
    pub fn language<'a>(&self, preferred: &'a str) -> &'a str {
        match self.languages.value {
            all @ [first, ..] if !all.contains(&preferred) => first,
            _ => preferred,
        }
    }

    /// The usual taxes, named in a language of the country.
    pub fn usual_taxes(&self, language: &str) -> Vec<TaxRule> {
        let local = table::TAX_NAMES.into_iter().find(|one| one.0 == self.code && one.1 == language);
        let tax = |name: &'static str, points, included| {
            TaxRule::new(local.map_or(name, |one| one.2), Percent::from_basis_points(points), included)
        };
        match self.taxes.value {
            Taxes::Included(name, lodging, standard) if lodging == standard => vec![tax(name, lodging, true)],
            Taxes::Included(name, lodging, standard) => {
                let other = TaxRule { applies_to: PricePart::Other, ..tax(name, standard, true) };
                vec![tax(name, lodging, true), other]
            }
            Taxes::Added(all) => {
                let mut taxes: Vec<_> =
                    all.iter().map(|&(name, kind, points)| tax(name, points, false).of_kind(kind)).collect();
                taxes.iter_mut().skip(1).for_each(|later| later.base = TaxBase::Compound);
                taxes
            }
        }
    }
}

impl Hotel {
    /// Whether its pages and its archive of the books offer DATEV: by its country, or because it has chosen one of DATEV's charts.
    pub fn uses_datev(&self) -> bool {
        self.accounting.chart.is_some()
            || Country::of_code(&self.country).is_some_and(|one| one.has_datev.value)
    }
}
