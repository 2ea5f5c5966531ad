//! Amounts of money as text.

use serde::Deserialize;

/// An amount as in the REST API, in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(crate) struct Money {
    pub amount: i64,
    pub currency: String,
}

impl Money {
    /// `129.00 EUR`
    pub fn text(&self) -> String {
        let digits = render::minor_digits(&self.currency).unwrap_or(0);
        let unit = 10u64.pow(digits);
        let sign = if self.amount < 0 { "-" } else { "" };
        let amount = self.amount.unsigned_abs();
        let whole = amount / unit;
        let minor = amount % unit;
        let minor =
            if digits == 0 { String::new() } else { format!(".{minor:0width$}", width = digits as usize) };
        format!("{sign}{whole}{minor} {}", self.currency)
    }
}

/// An amount in minor units of the currency, rounded down; 0 if it is negative.
pub(crate) fn minor_units(amount: f64, currency: &str) -> i64 {
    let digits = render::minor_digits(currency).unwrap_or(0);
    // 16.10 is less than 1610 cents in binary.
    (amount * 10f64.powi(digits as i32) + 1e-6).floor().max(0.0) as i64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_the_decimals_of_their_currency() {
        for (amount, currency, text) in [
            (12900, "EUR", "129.00 EUR"),
            (5, "EUR", "0.05 EUR"),
            (0, "EUR", "0.00 EUR"),
            (-1250, "USD", "-12.50 USD"),
            (129, "JPY", "129 JPY"),
            (94763, "KWD", "94.763 KWD"),
        ] {
            assert_eq!(Money { amount, currency: currency.to_owned() }.text(), text);
        }
    }

    #[test]
    fn typed_amounts_become_minor_units() {
        for (amount, currency, minor) in [
            (16.1, "EUR", 1610),
            (200.0, "EUR", 20000),
            (0.29, "EUR", 29),
            (200.0, "JPY", 200),
            (1.5, "KWD", 1500),
            (-3.0, "EUR", 0),
            (f64::NAN, "EUR", 0),
        ] {
            assert_eq!(minor_units(amount, currency), minor, "{amount} {currency}");
        }
    }
}
