//! Guests with children, and per-person, per-night taxes, in requests and responses.

use domain::TaxAmount;
use edge::ApiError;
use poem_openapi::Object;
use serde::Serialize;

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
