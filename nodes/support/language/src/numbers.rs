//! Formatting of numbers and amounts, and names of countries.

use std::collections::HashMap;
use std::sync::{LazyLock, PoisonError, RwLock};

use icu_decimal::input::Decimal;
use icu_decimal::{DecimalFormatter, DecimalFormatterPreferences};
use icu_experimental::dimension::currency::formatter::{CurrencyFormatter, CurrencyFormatterPreferences};
use icu_experimental::displaynames::multi::RegionDisplayNames;
use icu_experimental::displaynames::{DisplayNamesOptions, DisplayNamesPreferences};
use icu_locale_core::extensions::unicode;
use icu_locale_core::preferences::extensions::unicode::keywords::CurrencyType;

use crate::Locale;

struct Formatters {
    locale: icu_locale_core::Locale,
    decimal: DecimalFormatter,
    countries: RegionDisplayNames,
}

impl Formatters {
    fn new(tag: &str) -> Self {
        let locale: icu_locale_core::Locale = tag.parse().expect("a valid tag");
        let found = "CLDR has this language";
        Self {
            decimal: DecimalFormatter::try_new(
                DecimalFormatterPreferences::from(&locale),
                Default::default(),
            )
            .expect(found),
            countries: RegionDisplayNames::try_new(
                DisplayNamesPreferences::from(&locale),
                DisplayNamesOptions::default(),
            )
            .expect(found),
            locale,
        }
    }
}

static FORMATTERS: LazyLock<[Formatters; Locale::TAGS.len()]> =
    LazyLock::new(|| Locale::TAGS.map(Formatters::new));

/// Formats a decimal number, for example 84 with one decimal: `8.4`, `8,4`.
pub fn number(locale: Locale, value: i64, decimals: u32) -> String {
    FORMATTERS[locale.index()].decimal.format(&decimal(value, decimals)).to_string()
}

/// Formats a percentage without its sign, with the decimals that it has, up to four: `7`, `9,975`.
pub fn percentage(locale: Locale, percent: f64) -> String {
    let mut number = decimal((percent * 10_000.0).round() as i64, 4);
    number.trim_end();
    FORMATTERS[locale.index()].decimal.format(&number).to_string()
}

fn decimal(value: i64, decimals: u32) -> Decimal {
    let mut number = Decimal::from(value);
    number.multiply_pow10(-i16::try_from(decimals).unwrap_or(i16::MAX));
    number
}

/// The character before the decimals.
pub fn decimal_separator(locale: Locale) -> char {
    number(locale, 11, 1).chars().find(|letter| !letter.is_ascii_digit()).unwrap_or('.')
}

/// Formats an amount in minor units with its currency (ISO 4217): `€1,234.50`, `1.234,50 €`. `digits` is the number of decimals
/// of the currency.
pub fn money(locale: Locale, amount: i64, currency: &str, digits: u32) -> String {
    let code =
        unicode::Value::try_from_str(currency).ok().and_then(|code| CurrencyType::try_from(&code).ok());
    match code.and_then(|code| affixes(locale, code, amount.signum())) {
        Some(Affixes { before, after }) => {
            format!("{before}{}{after}", number(locale, amount.saturating_abs(), digits))
        }
        None => format!("{currency}\u{a0}{}", number(locale, amount, digits)),
    }
}

/// The prefix and suffix of an amount: the currency symbol and the sign.
#[derive(Debug, Clone)]
struct Affixes {
    before: String,
    after: String,
}

/// CLDR rounds amounts of some currencies, but the bank charges the exact amount. So only the symbol, the sign and their places are
/// taken from it. Looking them up takes longer than formatting, so they are kept.
fn affixes(locale: Locale, code: CurrencyType, sign: i64) -> Option<Affixes> {
    /// More than all currencies in all languages. Codes that are no currency would fill the memory.
    const KNOWN_MAX: usize = 5_000;
    type Known = HashMap<(usize, CurrencyType, i64), Option<Affixes>>;
    static KNOWN: LazyLock<RwLock<Known>> = LazyLock::new(RwLock::default);

    let key = (locale.index(), code, sign);
    if let Some(found) = KNOWN.read().unwrap_or_else(PoisonError::into_inner).get(&key) {
        return found.clone();
    }
    let preferences = CurrencyFormatterPreferences::from(&FORMATTERS[locale.index()].locale);
    let formatter = CurrencyFormatter::try_new_symbol(preferences, code, Default::default()).ok();
    let found = formatter.and_then(|formatter| {
        let sample = formatter.format_fixed_decimal(&Decimal::from(sign)).to_string();
        let is_digit = |letter: char| letter.is_ascii_digit();
        let first = sample.find(is_digit)?;
        let last = sample.rfind(is_digit)?;
        Some(Affixes { before: sample[..first].to_owned(), after: sample[last + 1..].to_owned() })
    });
    let mut known = KNOWN.write().unwrap_or_else(PoisonError::into_inner);
    if known.len() < KNOWN_MAX {
        known.insert(key, found.clone());
    }
    found
}

/// The name of a country by its code (ISO 3166-1 alpha-2).
pub fn country(locale: Locale, code: &str) -> Option<&'static str> {
    let region = code.parse().ok()?;
    let formatters: &'static [Formatters; Locale::TAGS.len()] = &FORMATTERS;
    formatters[locale.index()].countries.of(region)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_exact_in_each_language() {
        let table = [
            ("en-GB", 123_450, "EUR", 2, "€1,234.50"),
            ("en-GB", 5, "USD", 2, "US$0.05"),
            ("en-US", -5, "USD", 2, "-$0.05"),
            ("en-GB", 123_450, "CHF", 2, "CHF\u{a0}1,234.50"),
            ("de", 123_450, "EUR", 2, "1.234,50\u{a0}€"),
            ("de", -123_450, "EUR", 2, "-1.234,50\u{a0}€"),
            ("fr", 123_450, "EUR", 2, "1\u{202f}234,50\u{a0}€"),
            ("es", 12_345_600, "EUR", 2, "123.456,00\u{a0}€"),
            ("pt", 123_450, "BRL", 2, "R$\u{a0}1.234,50"),
            ("ja", 15_000, "JPY", 0, "￥15,000"),
            ("en-GB", 1_234_567, "KWD", 3, "KWD\u{a0}1,234.567"),
            // CLDR shows no decimals of this currency.
            ("en-GB", 1_234_567, "RSD", 2, "RSD\u{a0}12,345.67"),
            ("en-GB", 0, "EUR", 2, "€0.00"),
            ("en-GB", i64::MIN, "EUR", 2, "-€92,233,720,368,547,758.07"),
        ];
        for (tag, amount, currency, digits, expected) in table {
            assert_eq!(money(Locale::accepted(tag), amount, currency, digits), expected, "{tag} {amount}");
        }
        let arabic = money(Locale::accepted("ar"), 123_450, "EUR", 2);
        assert!(arabic.contains("1,234.50") && arabic.contains('€'), "{arabic}");
    }

    #[test]
    fn numbers_and_countries_are_formatted_in_each_language() {
        assert_eq!(number(Locale::accepted("de"), 84, 1), "8,4");
        assert_eq!(number(Locale::accepted("en"), 1_234, 0), "1,234");
        assert_eq!(decimal_separator(Locale::accepted("fr")), ',');
        assert_eq!(decimal_separator(Locale::accepted("ar")), '.');
        for (tag, expected) in [("en", "Germany"), ("de", "Deutschland"), ("ja", "ドイツ"), ("ar", "ألمانيا")]
        {
            assert_eq!(country(Locale::accepted(tag), "DE"), Some(expected));
        }
        assert_eq!(country(Locale::DEFAULT, "Nowhere"), None);
    }
}
