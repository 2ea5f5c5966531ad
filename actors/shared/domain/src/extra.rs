//! Extras: services that a hotel sells with a stay, such as breakfast, parking or a dog.

use input::{Input, Int};
use serde::{Deserialize, Serialize};

use crate::input::{Amount, Name, TaxName};
use crate::pricing::round;
use crate::{Currency, Date, ExtraId, Percent, TaxAmount, TaxRule, tax};

/// A service that guests can add to a stay, such as breakfast or parking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct Extra {
    /// Its id. It changes with the name.
    #[input(read_only)]
    pub id: ExtraId,
    /// The name that guests see; unique within the property.
    #[input(Name)]
    pub name: String,
    /// The price of one, in minor units.
    #[input(Amount)]
    pub amount: i64,
    /// The unit.
    pub per: ExtraUnit,
    /// The most items or persons in one reservation. Absent: 9 items, or all guests.
    #[input(Option<Int<1, 1_000>>, name = "max_quantity")]
    pub quantity_max: Option<u32>,
    /// Its tax. The hotel's taxes on rooms do not apply.
    pub tax: Option<ExtraTax>,
}

/// The unit that the price of an extra is for.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum ExtraUnit {
    Stay,
    Night,
    Person,
    PersonNight,
}

impl ExtraUnit {
    pub const fn is_nightly(self) -> bool {
        matches!(self, Self::Night | Self::PersonNight)
    }

    pub const fn is_per_person(self) -> bool {
        matches!(self, Self::Person | Self::PersonNight)
    }
}

/// The tax on an extra.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct ExtraTax {
    /// The name on receipts.
    #[input(TaxName)]
    pub name: String,
    /// Percent, with at most four decimals.
    #[input(name = "percent")]
    pub rate: Percent,
    /// Whether the price includes it.
    #[input(default)]
    pub included: bool,
}

impl Extra {
    /// The limit of an extra that is not per person and has none of its own.
    pub const USUAL_QUANTITY_MAX: u32 = 9;

    /// The most that a reservation for so many guests can have.
    pub fn most_for(&self, guests: u32) -> u32 {
        match (self.per.is_per_person(), self.quantity_max) {
            (true, most) => most.map_or(guests, |most| most.min(guests)),
            (false, most) => most.unwrap_or(Self::USUAL_QUANTITY_MAX),
        }
    }
}

/// An extra of a reservation, which is charged on consecutive dates: on each night, or once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedExtra {
    /// As it was on the price list.
    pub extra: Extra,
    /// The number of items or persons.
    pub quantity: u32,
    /// The date of the first charge.
    pub from: Date,
    /// The number of charges; at least 1.
    pub charges: u8,
}

impl BookedExtra {
    /// The day after the last charge.
    pub const fn end(&self) -> Date {
        self.from.plus_days(self.charges as i32)
    }

    /// The charges before a date; `None` if there are none.
    pub fn before(&self, date: Date) -> Option<Self> {
        let charges = date.0.saturating_sub(self.from.0).min(self.charges.into());
        (charges > 0).then(|| Self { charges: charges as u8, ..self.clone() })
    }

    /// The price of all charges without a tax that is added, in minor units.
    pub fn price(&self, currency: Currency) -> i64 {
        self.price_of(self.charges, currency)
    }

    /// The tax of all charges, rounded once.
    pub fn tax(&self, currency: Currency) -> Option<TaxAmount> {
        self.tax_of(self.charges, currency)
    }

    /// The price of all charges with their tax, in minor units.
    pub fn total(&self, currency: Currency) -> i64 {
        self.total_of(self.charges, currency)
    }

    /// The date of each charge, its amount with the tax, and the tax. They add up to [`Self::total`] and [`Self::tax`], and none
    /// depends on those after it, so a shorter stay leaves the earlier ones as they are.
    pub fn each_charge(&self, currency: Currency) -> impl Iterator<Item = (Date, i64, Option<TaxAmount>)> {
        (0..self.charges).map(move |before| {
            let amount = self.total_of(before + 1, currency) - self.total_of(before, currency);
            let taxes = self.tax_of(before + 1, currency).zip(self.tax_of(before, currency));
            let tax = taxes.map(|(with, without)| TaxAmount {
                amount: with.amount - without.amount,
                base: with.base - without.base,
                ..with
            });
            (self.from.plus_days(before.into()), amount, tax)
        })
    }

    fn price_of(&self, charges: u8, currency: Currency) -> i64 {
        let one = round(self.extra.amount.into(), 1, currency);
        one.saturating_mul(self.quantity.into()).saturating_mul(charges.into())
    }

    fn tax_of(&self, charges: u8, currency: Currency) -> Option<TaxAmount> {
        let ExtraTax { name, rate, included } = self.extra.tax.as_ref()?;
        let price = [(self.from, self.price_of(charges, currency))];
        tax::taxes(&[TaxRule::new(name, *rate, *included)], &price, 0, currency).pop()
    }

    fn total_of(&self, charges: u8, currency: Currency) -> i64 {
        let added = self.tax_of(charges, currency).filter(|tax| !tax.included);
        self.price_of(charges, currency).saturating_add(added.map_or(0, |tax| tax.amount))
    }
}
