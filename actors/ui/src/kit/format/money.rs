//! Formatting of amounts with their currency.

use domain::{Currency, Money};

use super::Locale;

/// Formats an amount: `€1,234.50`, `1.234,50 €`.
pub(crate) fn money(locale: Locale, money: Money) -> String {
    language::money(locale, money.amount, money.currency.code(), minor_digits(money.currency))
}

/// Formats an amount in whole units, rounded up: `€1,235`.
pub(crate) fn money_rounded(locale: Locale, money: Money) -> String {
    language::money(locale, units(money), money.currency.code(), 0)
}

/// The same without the currency: `1,235`.
pub(crate) fn amount_rounded(locale: Locale, money: Money) -> String {
    language::number(locale, units(money), 0)
}

/// An amount in whole units, rounded up.
fn units(money: Money) -> i64 {
    let unit = 10i64.pow(minor_digits(money.currency));
    money.amount / unit + i64::from(money.amount % unit > 0)
}

/// An amount in minor units that was entered with any number of decimals: prices of at least and of at most this amount.
/// The two differ if the currency has fewer decimals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Bounds {
    pub at_least: i64,
    pub at_most: i64,
}

/// The longest number that is parsed, in digits.
const DIGITS_MAX: usize = 15;

/// Parses an amount as a guest enters it, with or without currency and thousands separators: `200.50`, `1.200,50 €`,
/// `CHF 1'200`. Where a single separator can be read in two ways (`1.200`), the locale decides. `digits` is the number of
/// decimals of the currency. A percentage is no amount.
pub(crate) fn parse_amount(locale: Locale, text: &str, digits: u32) -> Option<Bounds> {
    let compact: String = text
        .chars()
        .filter(|letter| !letter.is_whitespace() && !"'’".contains(*letter))
        .map(ascii_digit)
        .collect();
    let symbol = |letter: char| !letter.is_ascii_digit() && !"+-−.,".contains(letter);
    let number = compact.trim_matches(symbol);
    let (before, after) = compact.split_once(number)?;
    // Anything else changes the meaning: `10%` is not 10.00.
    if !is_currency(before) || !is_currency(after) {
        return None;
    }
    let (whole, decimals) = match decimal_separator(locale, number, digits) {
        Some(at) => (&number[..at], &number[at + 1..]),
        None => (number, ""),
    };
    let whole = ungrouped(whole)?;
    let digits_only = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let is_empty = whole.is_empty() && decimals.is_empty();
    if is_empty || !digits_only(decimals) || whole.len() + decimals.len() > DIGITS_MAX {
        return None;
    }
    // Probably thousands in another language, so it is not read as 1.20.
    if digits == 2 && decimals.ends_with('0') && looks_grouped(number) {
        return None;
    }
    let kept = decimals.len().min(digits as usize);
    let minor = format!("{whole}{:0<width$}", &decimals[..kept], width = digits as usize);
    let at_most: i64 = if minor.is_empty() { 0 } else { minor.parse().ok()? };
    let more = decimals[kept..].bytes().any(|digit| digit != b'0');
    Some(Bounds { at_least: at_most + i64::from(more), at_most })
}

/// Whether the text beside a number is empty or names a currency: `EUR`, `€`, `R$`, `zł`.
fn is_currency(text: &str) -> bool {
    const WORDS: [&str; 14] =
        ["", "euro", "euros", "fr", "ft", "kr", "kč", "lei", "r", "rm", "rp", "zł", "円", "元"];
    // Formatted Arabic amounts have marks for the direction of writing.
    let text = text.trim_matches(['\u{200e}', '\u{200f}', '\u{61c}']);
    let is_sign = |letter| matches!(letter, '$' | '£' | '¥' | '฿' | '＄' | '￥' | '\u{20a0}'..='\u{20c0}');
    let is_country = |prefix: &str| prefix.len() <= 2 && prefix.bytes().all(|byte| byte.is_ascii_uppercase());
    text.strip_suffix(is_sign).is_some_and(is_country)
        || WORDS.contains(&text.to_lowercase().as_str())
        || render::minor_digits(&text.to_ascii_uppercase()).is_some()
}

/// Arabic, Persian and full-width digits as those of ASCII.
fn ascii_digit(letter: char) -> char {
    let zeros = ['\u{660}', '\u{6f0}', '\u{ff10}'];
    let digit = zeros
        .into_iter()
        .find_map(|zero| (letter as u32).checked_sub(zero as u32).filter(|digit| *digit < 10));
    digit.and_then(|digit| char::from_digit(digit, 10)).unwrap_or(letter)
}

/// Where the decimals of a number begin.
fn decimal_separator(locale: Locale, number: &str, digits: u32) -> Option<usize> {
    let last = number.rfind(['.', ','])?;
    let separator = number[last..].chars().next()?;
    let count = number.matches(['.', ',']).count();
    let same = number.matches(separator).count();
    let point = language::decimal_separator(locale);
    let is_decimal = match (count, same) {
        (1, _) => (separator == point && digits > 0) || !looks_grouped(number),
        // `1,200.50`: the last separator occurs once. `1.200.000`: it groups.
        (_, same) => same == 1,
    };
    is_decimal.then_some(last)
}

/// Whether a number has one separator, which could be that of thousands.
fn looks_grouped(number: &str) -> bool {
    let groups: Vec<_> = number.split(['.', ',']).map(str::len).collect();
    matches!(groups[..], [1..=3, 3]) && !number.starts_with('0')
}

/// The digits of a whole number, with or without separators between groups of three.
fn ungrouped(text: &str) -> Option<String> {
    let mut groups = text.split(['.', ',']);
    let mut digits = groups.next()?.to_owned();
    let first = digits.len();
    for group in groups {
        if group.len() != 3 || !(1..=3).contains(&first) {
            return None;
        }
        digits.push_str(group);
    }
    digits.bytes().all(|byte| byte.is_ascii_digit()).then_some(digits)
}

/// The number of decimals of a currency.
pub(crate) fn minor_digits(currency: Currency) -> u32 {
    render::minor_digits(currency.code()).unwrap_or(2)
}

/// An amount for an input field, without currency and separators of thousands: `1234.50`, `1234,50`.
pub(crate) fn amount_field(locale: Locale, amount: i64, currency: Currency) -> String {
    let digits = minor_digits(currency) as usize;
    let unit = 10i64.pow(digits as u32);
    match (digits, amount % unit) {
        (0, _) | (_, 0) => (amount / unit).to_string(),
        (_, rest) => format!("{}{}{rest:0digits$}", amount / unit, language::decimal_separator(locale)),
    }
}

/// An amount for a table with one currency: `1,234`, `1,234.50`.
pub(crate) fn amount_short(locale: Locale, amount: i64, currency: Currency) -> String {
    let digits = minor_digits(currency) as usize;
    let unit = 10i64.pow(digits as u32);
    match amount % unit {
        0 => language::number(locale, amount / unit, 0),
        _ => language::number(locale, amount, digits as u32),
    }
}

/// An amount as it can be entered: `200.50`.
pub(crate) fn amount_example(locale: Locale, digits: u32) -> String {
    let decimals = format!("{:0<width$}", "5", width = digits as usize);
    if digits == 0 {
        "200".to_owned()
    } else {
        format!("200{}{decimals}", language::decimal_separator(locale))
    }
}

/// Formats an amount in minor units, like [`money`].
pub(crate) fn amount(locale: Locale, amount: i64, currency: Currency) -> String {
    money(locale, Money::new(amount, currency))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_parsed_as_they_are_entered_in_each_language() {
        let table = [
            ("en", "200.50", 2, Some(20_050)),
            ("en", "200,50", 2, Some(20_050)),
            ("de", "200,50", 2, Some(20_050)),
            ("de", "200.50", 2, Some(20_050)),
            ("en", "200", 2, Some(20_000)),
            ("en", "200.", 2, Some(20_000)),
            ("en", ".5", 2, Some(50)),
            ("en", "0.5", 2, Some(50)),
            ("en", "1,200.50", 2, Some(120_050)),
            ("en", "1.200,50", 2, Some(120_050)),
            ("de", "1.200,50 €", 2, Some(120_050)),
            ("fr", "1\u{202f}200,50\u{a0}€", 2, Some(120_050)),
            ("de", "CHF 1’200.50", 2, Some(120_050)),
            ("en", "$1,234,567", 2, Some(123_456_700)),
            // One separator before three digits: the locale decides.
            ("en", "1,200", 2, Some(120_000)),
            ("en", "94.760", 3, Some(94_760)),
            ("de", "1.200", 2, Some(120_000)),
            ("de", "94,760", 3, Some(94_760)),
            ("de", "0.500", 2, Some(50)),
            // Unless the currency has no decimals. With two, `1.200` is more likely a mistake than 1.20.
            ("en", "100.000", 0, Some(100_000)),
            ("en", "1.200", 2, None),
            ("en", "10000", 0, Some(10_000)),
            ("ja", "１５０００", 0, Some(15_000)),
            ("ar", "٢٠٠", 2, Some(20_000)),
            ("en", "200.00", 0, Some(200)),
            ("en", "1200.500", 2, Some(120_050)),
            ("en", "", 2, None),
            ("en", "€", 2, None),
            ("en", ".", 2, None),
            ("en", "cheap", 2, None),
            ("en", "-5", 2, None),
            ("en", "1,20,000.5", 2, None),
            ("en", "1.2.3", 2, None),
            ("en", "12 EUR 50", 2, None),
            ("en", "1e3", 2, None),
            // Only a currency may stand beside the number.
            ("en", "10%", 2, None),
            ("de", "10 %", 2, None),
            ("en", "%10", 2, None),
            ("ja", "１０％", 0, None),
            ("ar", "١٠٪", 2, None),
            ("en", "10 percent", 2, None),
            ("en", "10 pct", 2, None),
            ("en", "€10%", 2, None),
            ("en", "2k", 2, None),
            ("en", "$2k", 2, None),
            ("en", "(10)", 2, None),
            ("en", "10 eur", 2, Some(1_000)),
            ("pt", "R$ 10", 2, Some(1_000)),
            ("en", "10 zł", 2, Some(1_000)),
            ("ja", "1000円", 0, Some(1_000)),
            ("en", "9999999999999999", 2, None),
        ];
        for (tag, text, digits, expected) in table {
            let found = parse_amount(Locale::accepted(tag), text, digits);
            let exact = expected.map(|amount| Bounds { at_least: amount, at_most: amount });
            assert_eq!(found, exact, "{tag} {text}");
        }
        // More decimals than the currency has: no price lies in between.
        let found = parse_amount(Locale::DEFAULT, "200.505", 2);
        assert_eq!(found, Some(Bounds { at_least: 20_051, at_most: 20_050 }));
        assert_eq!(amount_example(Locale::accepted("de"), 3), "200,500");
        assert_eq!(amount_example(Locale::DEFAULT, 0), "200");
    }
}
