//! The percentage taxes of a hotel.

use poem_openapi::{Enum, Object};
use serde::Deserialize;

/// The amount on which a tax is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Deserialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum TaxBase {
    /// The nightly prices as they are. An included tax is due on the net price.
    Price,
    /// The prices without the included taxes.
    Net,
    /// The price with the other charges: all that are not compound, and the compound ones that are listed before this one.
    Compound,
}

/// A part of the price of a night.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Deserialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum PricePart {
    /// The whole price.
    All,
    /// The price without the meals.
    Room,
    /// The `meal_amount` of the rate plan for each guest.
    Meals,
}

/// A tax or service charge that is a percentage of the price.
#[derive(Debug, Clone, PartialEq, Object)]
pub struct TaxRule {
    /// The name on receipts. Taxes of the same name must be for different nights, or for different parts of the price.
    #[oai(validator(min_length = 1, max_length = 60))]
    pub name: String,
    /// Percent, with at most four decimals.
    #[oai(validator(minimum(value = "0"), maximum(value = "100")))]
    pub percent: f64,
    /// Whether prices include it.
    #[oai(default)]
    pub included: bool,
    /// The amount on which it is due. Absent: `price`.
    #[oai(skip_serializing_if_is_none)]
    pub base: Option<TaxBase>,
    /// The part of the price on which it is due. Absent: `all`.
    #[oai(skip_serializing_if_is_none)]
    pub applies_to: Option<PricePart>,
    /// The first night for which it is due.
    #[oai(skip_serializing_if_is_none)]
    pub valid_from: Option<edge::Date>,
    /// The last night for which it is due.
    #[oai(skip_serializing_if_is_none)]
    pub valid_until: Option<edge::Date>,
    /// Whether it is owed only for nights stayed, and so is never part of a cancellation fee. Absent: no.
    #[oai(skip_serializing_if_is_none)]
    pub tourist_tax: Option<bool>,
}

impl TaxRule {
    /// The rule, with the rate that `percent` was found to be.
    pub fn to_rule(&self, rate: domain::Percent) -> domain::TaxRule {
        domain::TaxRule {
            name: self.name.trim().to_owned(),
            rate,
            included: self.included,
            base: match self.base {
                None | Some(TaxBase::Price) => domain::TaxBase::Price,
                Some(TaxBase::Net) => domain::TaxBase::Net,
                Some(TaxBase::Compound) => domain::TaxBase::Compound,
            },
            applies_to: match self.applies_to {
                None | Some(PricePart::All) => domain::PricePart::All,
                Some(PricePart::Room) => domain::PricePart::Room,
                Some(PricePart::Meals) => domain::PricePart::Meals,
            },
            valid_from: self.valid_from.map(crate::contract_date),
            valid_until: self.valid_until.map(crate::contract_date),
            is_tourist_tax: self.tourist_tax.unwrap_or_default(),
        }
    }
}

impl From<&domain::TaxRule> for TaxRule {
    fn from(rule: &domain::TaxRule) -> Self {
        Self {
            name: rule.name.clone(),
            percent: rule.rate.to_f64(),
            included: rule.included,
            base: match rule.base {
                domain::TaxBase::Price => None,
                domain::TaxBase::Net => Some(TaxBase::Net),
                domain::TaxBase::Compound => Some(TaxBase::Compound),
            },
            applies_to: match rule.applies_to {
                domain::PricePart::All => None,
                domain::PricePart::Room => Some(PricePart::Room),
                domain::PricePart::Meals => Some(PricePart::Meals),
            },
            valid_from: rule.valid_from.map(crate::date),
            valid_until: rule.valid_until.map(crate::date),
            tourist_tax: rule.is_tourist_tax.then_some(true),
        }
    }
}
