//! Amounts of money, in minor units of a currency.

use input::{Code, Faults, Input};
use serde::{Deserialize, Serialize};

use crate::input::AMOUNT_MAX;

/// The greatest integer that every JSON parser reads exactly.
const JSON_INTEGER_MAX: i64 = (1 << 53) - 1;

/// An ISO 4217 code of three capital letters. APIs check that the currency exists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "Letters")]
pub struct Currency([u8; 3]);

/// The text is not a currency code.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("a currency is three capital letters, such as EUR")]
pub struct CurrencyError;

impl Currency {
    /// The euro.
    pub const EUR: Self = Self(*b"EUR");

    pub fn code(&self) -> &str {
        std::str::from_utf8(&self.0).expect("capital letters")
    }

    /// The smallest step between two amounts that can be paid, in minor units. Prices, added taxes and cancellation fees are
    /// rounded to it, so that the amount of an offer is the amount that is charged and refunded.
    ///
    /// Some currencies have decimals in ISO 4217 that nobody uses, such as the forint's fillér. The bank needs whole amounts to
    /// charge MGA and to pay out HUF and TWD, and a last digit of 0 in currencies with three decimals:
    /// <https://docs.stripe.com/currencies>. Coins that only cash lacks, as in CHF or CZK, do not count.
    pub const fn rounding_increment(self) -> i64 {
        match &self.0 {
            b"BHD" | b"JOD" | b"KWD" | b"LYD" | b"OMR" | b"TND" => 10,
            b"AFN" | b"ALL" | b"COP" | b"HUF" | b"IDR" | b"IRR" | b"KPW" | b"LAK" | b"LBP" | b"MGA"
            | b"MMK" | b"PKR" | b"SOS" | b"SYP" | b"TWD" | b"YER" => 100,
            b"IQD" => 1_000,
            _ => 1,
        }
    }

    /// The amounts that a card can be charged at once, in minor units. For currencies that are not listed, the bank's minimum
    /// depends on the exchange rate.
    ///
    /// Source: <https://docs.stripe.com/currencies#minimum-and-maximum-charge-amounts>.
    pub const fn charge_limits(self) -> std::ops::RangeInclusive<i64> {
        let min = match &self.0 {
            b"GBP" => 30,
            b"ARS" | b"AUD" | b"BRL" | b"CAD" | b"CHF" | b"EUR" | b"ILS" | b"INR" | b"JPY" | b"KRW"
            | b"NZD" | b"PHP" | b"RUB" | b"SGD" | b"USD" | b"ZAR" => 50,
            b"AED" | b"MYR" | b"PLN" | b"RON" => 200,
            b"DKK" => 250,
            b"NOK" | b"SEK" => 300,
            b"HKD" => 400,
            b"MXN" | b"THB" => 1_000,
            b"CZK" => 1_500,
            b"HUF" => 17_500,
            _ => self.rounding_increment(),
        };
        // Twelve digits at the bank, which counts ISK and UGX in hundredths.
        let max = if matches!(&self.0, b"ISK" | b"UGX") { 9_999_999_999 } else { 999_999_999_999 };
        min..=max - max % self.rounding_increment()
    }
}

/// A [`Currency`] as it is stored, before it is checked.
#[derive(Deserialize)]
struct Letters([u8; 3]);

impl TryFrom<Letters> for Currency {
    type Error = CurrencyError;
    fn try_from(Letters(code): Letters) -> Result<Self, CurrencyError> {
        if code.iter().all(u8::is_ascii_uppercase) { Ok(Self(code)) } else { Err(CurrencyError) }
    }
}

impl std::str::FromStr for Currency {
    type Err = CurrencyError;
    fn from_str(text: &str) -> Result<Self, CurrencyError> {
        Letters(text.as_bytes().try_into().map_err(|_| CurrencyError)?).try_into()
    }
}

impl std::fmt::Display for Currency {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.code())
    }
}

impl std::fmt::Debug for Currency {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.code())
    }
}

/// An amount of money.
///
/// Requests and responses share its schema, so that has room for sums. An input is at most [`AMOUNT_MAX`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, Input)]
#[input(check = Self::check_limit)]
pub struct Money {
    /// The amount in minor units of the currency: `12900` for 129.00 EUR, `129` for 129 JPY.
    ///
    /// Negative amounts are payments in the opposite direction.
    #[input(input::Money<0, JSON_INTEGER_MAX>)]
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    pub currency: Currency,
}

impl Money {
    pub const fn new(amount: i64, currency: Currency) -> Self {
        Self { amount, currency }
    }

    /// Zero, in `currency`.
    pub const fn zero(currency: Currency) -> Self {
        Self { amount: 0, currency }
    }

    fn check_limit(&self, faults: &mut Faults) {
        let range = Code::new("out-of-range").with("min", 0).with("max", AMOUNT_MAX);
        faults.require("amount", self.amount <= AMOUNT_MAX, range);
    }
}
