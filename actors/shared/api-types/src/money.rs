//! Amounts of money in JSON.

use edge::ApiError;
use poem_openapi::Object;
use serde::Serialize;

// A request takes `domain::Money`, which has the same schema.
/// An amount of money.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson, Serialize)]
pub struct Money {
    /// The amount in minor units of the currency: `12900` for 129.00 EUR, `129` for 129 JPY.
    // The greatest integer that every JSON parser reads exactly.
    #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    #[oai(validator(pattern = "^[A-Z]{3}$", min_length = 3, max_length = 3))]
    pub currency: String,
}

/// An amount of money that can be negative.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct Balance {
    /// In minor units of the currency. Positive if the guest owes it, and negative if it is owed to the guest.
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    pub currency: String,
}

impl Balance {
    /// An amount in minor units of a currency.
    pub fn new(amount: i64, currency: domain::Currency) -> Self {
        Self { amount, currency: currency.to_string() }
    }
}

impl From<domain::Money> for Money {
    fn from(money: domain::Money) -> Self {
        Self { amount: money.amount, currency: money.currency.to_string() }
    }
}

impl Money {
    /// An amount in minor units of a currency.
    pub fn new(amount: i64, currency: domain::Currency) -> Self {
        domain::Money::new(amount, currency).into()
    }
}

/// The minor units of the money at `pointer` in a request, which has to be in the currency of the hotel.
///
/// # Errors
/// 422 for another currency.
pub fn amount_in(money: domain::Money, currency: domain::Currency, pointer: &str) -> Result<i64, ApiError> {
    if money.currency != currency {
        let why = format!("the hotel's prices are in {currency}");
        return Err(ApiError::unprocessable(format!("{pointer}/currency"), "other-currency", why));
    }
    Ok(money.amount)
}

#[cfg(test)]
mod tests {
    use poem_openapi::registry::{MetaSchema, Registry};
    use poem_openapi::types::Type;
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn only_existing_currencies_and_limited_amounts_are_accepted() {
        let faults = |amount: i64, currency: &str| {
            let read = input::read::<domain::Money>(&json!({"amount": amount, "currency": currency}));
            read.err().unwrap_or_default().iter().map(|fault| fault.path.clone()).collect::<Vec<_>>()
        };
        assert!(faults(0, "EUR").is_empty() && faults(1_000_000_000_000, "JPY").is_empty());
        for code in ["XQQ", "eur", "EURO", ""] {
            assert_eq!(faults(1, code), ["/currency"], "{code}");
        }
        for amount in [-1, 1_000_000_000_001] {
            assert_eq!(faults(amount, "EUR"), ["/amount"], "{amount}");
        }
    }

    #[test]
    fn requests_and_responses_have_the_same_schema() {
        fn schema<T: Type>() -> Value {
            let mut registry = Registry::new();
            T::register(&mut registry);
            // poem-openapi gives its own objects their name as a title.
            json!(MetaSchema { title: None, ..registry.schemas["Money"].clone() })
        }
        assert_eq!(schema::<Money>(), schema::<crate::Schema<domain::Money>>());
    }
}
