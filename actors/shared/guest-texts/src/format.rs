//! Amounts and instants within texts.

use domain::Money;
use language::Locale;
use render::{DateStyle, format_instant, format_money};

/// An amount with its currency: `€210.00`, `210,00 €`.
pub fn amount(locale: Locale, money: Money) -> String {
    format_money(Some(locale), money.amount, money.currency.code())
        .unwrap_or_else(|| money.amount.to_string())
}

/// An instant in a time zone: `Wednesday, 16 December 2026, 18:00 CET`. `millis` is the time since the Unix epoch.
pub fn instant(locale: Locale, millis: i64, zone: &str) -> String {
    let millis = millis.to_string();
    format_instant(Some(locale), &millis, zone, DateStyle::Long).unwrap_or(millis)
}
