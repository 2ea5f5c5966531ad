//! Price breakdowns.

use domain::{Percent, RoomTypeId, TaxAmount, TaxKind};
use poem_openapi::Object;

use crate::{Id, Schema};

/// The price of one night for all rooms.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
pub struct Nightly {
    /// The date on which the night begins.
    pub date: edge::Date,
    /// The amount, in minor units of the currency.
    pub amount: i64,
    /// The room type of this night, if the guest has moved to another one since.
    #[oai(skip_serializing_if_is_none)]
    pub room_type_id: Option<Id<RoomTypeId>>,
}

/// A tax or fee.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct Tax {
    /// The name, as shown to guests.
    pub name: String,
    /// Its kind.
    pub kind: Schema<TaxKind>,
    /// The amount, in minor units of the currency.
    pub amount: i64,
    /// Whether the amounts of the nights include this tax.
    pub included: bool,
    /// The rate. Absent for a tax with an amount for each person.
    pub percent: Option<f64>,
    /// The amount on which `percent` is due, in minor units: the net price for an included tax.
    pub taxable_amount: Option<i64>,
}

impl From<TaxAmount> for Tax {
    fn from(tax: TaxAmount) -> Self {
        let percent = tax.rate.map(Percent::to_f64);
        let taxable_amount = tax.rate.map(|_| tax.base);
        let kind = tax.kind.into();
        Self { name: tax.name, kind, amount: tax.amount, included: tax.included, percent, taxable_amount }
    }
}
