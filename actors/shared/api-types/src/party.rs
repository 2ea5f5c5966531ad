//! Guests with children, and per-person, per-night taxes, in requests and responses.

use domain::TaxAmount;
use domain::TaxDue;
use edge::ApiError;
use poem_openapi::{Enum, Object};
use serde::Serialize;

/// When a tourist tax is paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename = "TouristTaxDue", rename_all = "snake_case")]
pub enum Due {
    /// With the stay: it is part of the total.
    Online,
    /// At the hotel: it is not part of the total.
    AtHotel,
}

/// A tax with an amount for each person and night, such as a city tax or a Kurtaxe.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct TouristTax {
    /// The name, as shown to guests.
    #[oai(validator(min_length = 1, max_length = 60))]
    pub name: String,
    /// The amount for one person and night, in minor units of the hotel's currency.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000000000")))]
    pub amount: i64,
    /// Children below this age are exempt. Absent: nobody is.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "18")))]
    pub exempt_below_age: Option<u8>,
    /// The tax is due for this number of nights of a stay at most. Absent: for all.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "365")))]
    pub max_nights: Option<u16>,
    /// When it is paid.
    pub due: Due,
}

impl From<domain::TouristTax> for TouristTax {
    fn from(tax: domain::TouristTax) -> Self {
        let due = match tax.due {
            TaxDue::Online => Due::Online,
            TaxDue::AtHotel => Due::AtHotel,
        };
        Self {
            name: tax.name,
            amount: tax.amount,
            exempt_below_age: tax.exempt_below_age,
            max_nights: tax.nights_max,
            due,
        }
    }
}

impl From<TouristTax> for domain::TouristTax {
    fn from(tax: TouristTax) -> Self {
        let due = match tax.due {
            Due::Online => TaxDue::Online,
            Due::AtHotel => TaxDue::AtHotel,
        };
        Self {
            name: tax.name.trim().to_owned(),
            amount: tax.amount,
            exempt_below_age: tax.exempt_below_age,
            nights_max: tax.max_nights,
            due,
        }
    }
}

/// A tax that guests pay at the hotel. It is not part of the total.
#[derive(Debug, Clone, PartialEq, Eq, Object, Serialize)]
pub struct TaxAtHotel {
    /// The name, as shown to guests.
    pub name: String,
    /// The amount, in minor units of the currency of the total.
    pub amount: i64,
}

impl From<TaxAmount> for TaxAtHotel {
    fn from(tax: TaxAmount) -> Self {
        Self { name: tax.name, amount: tax.amount }
    }
}

/// The ages of children in a query parameter: `4,9`.
///
/// # Errors
/// 400 if it contains anything else than ages from 0 to 17.
pub fn children(text: Option<&str>) -> Result<Option<Vec<u8>>, ApiError> {
    let wrong = || ApiError::invalid("/children", "ages from 0 to 17, separated by commas, such as `4,9`");
    let age = |part: &str| {
        let age = part.trim().parse().ok().filter(|age| *age <= contracts::reservations::CHILD_AGE_MAX);
        age.ok_or_else(wrong)
    };
    let Some(text) = text else { return Ok(None) };
    text.split(',').filter(|part| !part.trim().is_empty()).map(age).collect::<Result<_, _>>().map(Some)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ages_are_parsed_or_refused() {
        for (text, expected) in [
            (None, Some(None)),
            (Some(""), Some(Some(vec![]))),
            (Some("4, 17"), Some(Some(vec![4, 17]))),
            (Some("0"), Some(Some(vec![0]))),
            (Some("18"), None),
            (Some("-1"), None),
            (Some("four"), None),
        ] {
            assert_eq!(children(text).ok(), expected, "{text:?}");
        }
    }
}
