//! Amounts of money in JSON.

use edge::ApiError;
use poem_openapi::Object;
use serde::Serialize;

/// The greatest amount that a request can put on a folio, in minor units. Sums of such amounts do not overflow.
const AMOUNT_MAX: i64 = 1_000_000_000_000;

/// An amount of money.
#[derive(Debug, Clone, PartialEq, Eq, Object, Serialize)]
pub struct Money {
    /// The amount in minor units of the currency: `12900` for 129.00 EUR, `129` for 129 JPY.
    // The greatest integer that every JSON parser reads exactly.
    #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    #[oai(validator(pattern = "^[A-Z]{3}$", max_length = 3))]
    pub currency: String,
}

/// An amount of money that can be negative.
#[derive(Debug, Clone, Object)]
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

    /// Converts the amount of a request.
    ///
    /// # Errors
    /// 400 that names `pointer/currency` when the currency does not exist.
    pub fn into_contract(self, pointer: &str) -> Result<domain::Money, ApiError> {
        Ok(domain::Money::new(self.amount, currency(&self.currency, &format!("{pointer}/currency"))?))
    }

    /// The minor units of an amount of a request, which has to be in the currency of the hotel.
    ///
    /// # Errors
    /// 400 for an unknown currency or an amount above the limit of prices; 422 for another currency.
    pub fn amount_in(self, currency: domain::Currency, pointer: &str) -> Result<i64, ApiError> {
        let money = self.into_contract(pointer)?;
        if money.amount > AMOUNT_MAX {
            return Err(ApiError::invalid(
                format!("{pointer}/amount"),
                format!("must be at most {AMOUNT_MAX}"),
            ));
        }
        if money.currency != currency {
            let why = format!("the hotel's prices are in {currency}");
            return Err(ApiError::unprocessable(format!("{pointer}/currency"), why));
        }
        Ok(money.amount)
    }
}

/// Parses a currency code.
///
/// # Errors
/// 400 that names the field.
pub fn currency(code: &str, pointer: &str) -> Result<domain::Currency, ApiError> {
    let known = iso_currency::Currency::from_code(code).is_some();
    let currency = if known { code.parse().ok() } else { None };
    currency.ok_or_else(|| ApiError::invalid(pointer, "not an ISO 4217 currency code, such as EUR"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_existing_currencies_are_accepted() {
        for (code, known) in
            [("EUR", true), ("JPY", true), ("XQQ", false), ("eur", false), ("EURO", false), ("", false)]
        {
            let money = Money { amount: 1, currency: code.to_owned() }.into_contract("/amount");
            assert_eq!(money.is_ok(), known, "{code}");
            if let Err(error) = money {
                assert_eq!(error.problem().errors()[0].pointer, "/amount/currency");
            }
        }
    }
}
