//! Guests with children, and per-person, per-night taxes, in requests and responses.

use domain::TaxAmount;
use edge::ApiError;
use poem_openapi::Object;
use serde::Serialize;

/// A tax that guests pay at the hotel. It is not part of the total.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson, Serialize)]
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
    let wrong = || {
        ApiError::invalid(
            "/children",
            "out-of-range",
            "ages from 0 to 17, separated by commas, such as `4,9`",
        )
    };
    let age = |part: &str| {
        let age = part.trim().parse().ok().filter(|age| *age <= contracts::reservations::CHILD_AGE_MAX);
        age.ok_or_else(wrong)
    };
    let Some(text) = text else { return Ok(None) };
    text.split(',').filter(|part| !part.trim().is_empty()).map(age).collect::<Result<_, _>>().map(Some)
}

/// The number of all guests, from the query parameter `guests` or `adults`.
///
/// # Errors
/// 400 if both are given and disagree.
pub fn guests<N>(guests: Option<N>, adults: Option<N>, children: &[u8]) -> Result<Option<N>, ApiError>
where
    N: Copy + PartialEq + From<u8> + std::ops::Add<Output = N>,
{
    let Some(adults) = adults else { return Ok(guests) };
    let all = adults + N::from(u8::try_from(children.len()).unwrap_or(u8::MAX));
    if guests.is_some_and(|guests| guests != all) {
        return Err(ApiError::invalid(
            "/adults",
            "not-with",
            "must be `guests` without the `children`; one of the two is enough",
        ));
    }
    Ok(Some(all))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guests_are_the_adults_with_the_children() {
        for (given, adults, expected) in [
            (None, None, Some(None)),
            (Some(3_u16), None, Some(Some(3))),
            (None, Some(2), Some(Some(4))),
            (Some(4), Some(2), Some(Some(4))),
            (Some(2), Some(2), None),
        ] {
            assert_eq!(guests(given, adults, &[4, 9]).ok(), expected, "{given:?} {adults:?}");
        }
    }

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
