//! Numbers as people write them, in a form or in a cell of a spreadsheet.
//!
//! Not for turns: the results depend on the tables of Unicode.

use input::Input;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use crate::Currency;

/// The longest whole part of an amount.
const DIGITS_MAX: usize = 15;

/// Signs and names that ISO 4217 lacks, [folded](fold).
const ALIASES: [(&str, &str); 8] = [
    ("fr", "CHF"),
    ("sfr", "CHF"),
    ("franken", "CHF"),
    ("lei", "RON"),
    ("rs", "INR"),
    ("円", "JPY"),
    ("元", "CNY"),
    ("元", "TWD"),
];

/// The sign before the decimals, which decides the meaning of `1,200`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
pub enum DecimalMark {
    Point,
    Comma,
}

impl DecimalMark {
    pub const fn name(self) -> &'static str {
        self.as_str()
    }

    /// The digits before and after the mark, if the number can be read with it.
    pub fn split(self, number: &str) -> Option<(String, &str)> {
        let (mark, separator) = if self == Self::Point { ('.', ',') } else { (',', '.') };
        let (whole, decimals) = number.split_once(mark).unwrap_or((number, ""));
        let groups: Vec<_> = whole
            .split(|sign: char| sign == separator || "'’".contains(sign) || sign.is_whitespace())
            .collect();
        let is_grouped = match groups[..] {
            // India has groups of two, but for the last.
            [first, ref middle @ .., last] => {
                (1..=3).contains(&first.len())
                    && !first.starts_with('0')
                    && middle.iter().all(|group| matches!(group.len(), 2 | 3))
                    && last.len() == 3
            }
            _ => !whole.is_empty() || !decimals.is_empty(),
        };
        let whole = groups.concat();
        let are_digits = whole.bytes().chain(decimals.bytes()).all(|byte| byte.is_ascii_digit());
        (is_grouped && are_digits).then_some((whole, decimals))
    }
}

impl std::str::FromStr for DecimalMark {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::ALL.into_iter().find(|mark| mark.name() == text).ok_or("expected point or comma")
    }
}

/// Why a text has no value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unread {
    Invalid,
    Ambiguous,
    OtherCurrency,
}

/// An amount in minor units. The bounds differ if it was written with more decimals than its currency has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Amount {
    pub floor: i64,
    pub ceiling: i64,
    /// Portals and formulas calculate with three decimals or more. `None` for fewer that the currency lacks, which are a mistake.
    pub rounded: Option<i64>,
}

impl Amount {
    pub fn exact(self) -> Option<i64> {
        (self.floor == self.ceiling).then_some(self.floor)
    }
}

/// The number in a text, and the texts before and after it. A mark without decimals, as in `12,-`, is left out.
pub fn number(text: &str) -> Option<(&str, [&str; 2])> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let (start, end) = (text.find(is_digit)?, text.rfind(is_digit)? + 1);
    // `.50` has decimals, and `Fr.50` has none.
    let before_mark =
        text[..start].strip_suffix(['.', ',']).filter(|rest| !rest.ends_with(char::is_alphabetic));
    let start = before_mark.map_or(start, str::len);
    let after = &text[end..];
    let after =
        after.strip_prefix(['.', ',']).map_or(after, |rest| rest.trim_start_matches(['-', '−', '–', '—']));
    Some((&text[start..end], [text[..start].trim(), after.trim()]))
}

/// Reads `200.50`, `1.200,50 €` or `CHF 1'200.–`. Without `currency`, it can be in any, and has two decimals. `mark` only decides
/// where both marks are possible.
///
/// # Errors
/// Also if it is negative, or if anything but a currency stands beside the number: `10%` is not 10.00.
pub fn amount(text: &str, currency: Option<Currency>, mark: Option<DecimalMark>) -> Result<Amount, Unread> {
    let text = with_ascii_digits(text);
    let (number, units) = number(&text).ok_or(Unread::Invalid)?;
    let is_own = |unit: &str| match currency {
        Some(currency) => is_unit(unit, currency),
        None => fold(unit).is_empty() || is_any_unit(unit),
    };
    if let Some(other) = units.into_iter().find(|unit| !is_own(unit)) {
        return Err(if is_any_unit(other) { Unread::OtherCurrency } else { Unread::Invalid });
    }
    let digits = currency.and_then(listed).map_or(2, |known| known.exponent().unwrap_or(0).into());
    let (whole, decimals) = match (DecimalMark::ALL.map(|mark| mark.split(number)), mark) {
        ([None, None], _) => return Err(Unread::Invalid),
        ([Some(only), None] | [None, Some(only)], _)
        | ([Some(only), _], Some(DecimalMark::Point))
        | ([_, Some(only)], Some(DecimalMark::Comma)) => only,
        ([Some(one), Some(other)], None) if one == other => one,
        // Yen have no decimals, and dinars have three.
        (both, None) => both
            .into_iter()
            .flatten()
            .find(|(_, decimals)| decimals.len() == digits)
            .ok_or(Unread::Ambiguous)?,
    };
    let (kept, rest) = decimals.split_at(digits.min(decimals.len()));
    let floor = format!("0{whole}{kept:0<digits$}").parse::<i64>().ok();
    let floor = floor.filter(|_| whole.len() <= DIGITS_MAX).ok_or(Unread::Invalid)?;
    let has_more = rest.bytes().any(|digit| digit != b'0');
    let rounded = (!has_more || decimals.len() >= 3).then(|| floor.saturating_add((rest >= "5").into()));
    Ok(Amount { floor, ceiling: floor.saturating_add(has_more.into()), rounded })
}

/// A number without groups, such as `-8,61`, or a percentage such as `12.5 %`.
pub fn decimal(text: &str) -> Option<f64> {
    let text = with_ascii_digits(text).replace(',', ".");
    let number = text.trim().trim_end_matches(['%', '％', '٪']).trim_end();
    number.parse().ok().filter(|number: &f64| number.is_finite())
}

/// A whole number, which some programs write as `2.0`.
pub fn whole(text: &str) -> Option<i64> {
    let text = with_ascii_digits(text.trim());
    let (whole, decimals) = text.split_once(['.', ',']).unwrap_or((&text, "0"));
    whole.parse().ok().filter(|_| matches!(decimals, "0" | "00"))
}

/// Whether a text is empty, or a code, name or sign of the currency.
pub fn is_unit(text: &str, currency: Currency) -> bool {
    let (text, code) = (fold(text), fold(currency.code()));
    if text.is_empty() || text == code || ALIASES.contains(&(&text, currency.code())) {
        return true;
    }
    let Some(known) = listed(currency) else { return false };
    let sign = fold(&known.symbol().symbol);
    // `US$` and `$US`.
    let beside = text.split_once(if sign.contains('$') { "$" } else { &sign });
    let mut names = known.name().split([' ', '/']).chain([known.name()]).map(fold);
    text == sign
        || beside.is_some_and(|(before, after)| code.starts_with(&format!("{before}{after}")))
        || names.any(|name| text == name || text == name + "s")
}

/// Whether a text is a code, a sign or a common name of some currency.
pub fn is_any_unit(text: &str) -> bool {
    const WORDS: [&str; 10] = ["euro", "dollar", "pound", "ft", "kr", "kc", "r", "rm", "rp", "zl"];
    let text = fold(text);
    let is_sign = |letter: char| matches!(letter, '$' | '£' | '¥' | '฿' | '\u{20a0}'..='\u{20c0}');
    let is_country = |name: &str| name.len() <= 2 && name.bytes().all(|byte| byte.is_ascii_lowercase());
    text.strip_suffix(is_sign).or_else(|| text.strip_prefix(is_sign)).is_some_and(is_country)
        || WORDS.contains(&text.strip_suffix('s').unwrap_or(&text))
        || ALIASES.iter().any(|(alias, _)| *alias == text)
        || iso_currency::Currency::from_code(&text.to_ascii_uppercase()).is_some()
}

fn listed(currency: Currency) -> Option<iso_currency::Currency> {
    iso_currency::Currency::from_code(currency.code())
}

/// Without case, accents, spaces and full stops. Formatted Arabic amounts also have marks for the direction of writing.
fn fold(unit: &str) -> String {
    let is_ignored = |letter: char| {
        letter.is_whitespace() || is_combining_mark(letter) || ".\u{200e}\u{200f}\u{61c}".contains(letter)
    };
    unit.nfkd().filter(|letter| !is_ignored(*letter)).collect::<String>().to_lowercase().replace('ł', "l")
}

/// With Arabic, Persian and full-width digits and the minus sign as those of ASCII.
fn with_ascii_digits(text: &str) -> String {
    let in_ascii = |letter: char| {
        let digit = ['\u{660}', '\u{6f0}', '\u{ff10}']
            .into_iter()
            .find_map(|zero| char::from_digit((letter as u32).checked_sub(zero as u32)?, 10));
        digit.unwrap_or(if letter == '−' { '-' } else { letter })
    };
    text.chars().map(in_ascii).collect()
}

#[cfg(test)]
mod tests {
    use super::Unread::{Ambiguous, Invalid, OtherCurrency};
    use super::*;

    fn read(text: &str, code: &str, mark: Option<DecimalMark>) -> Result<i64, Unread> {
        amount(text, code.parse().ok(), mark)?.rounded.ok_or(Invalid)
    }

    #[test]
    fn amounts_that_could_mean_two_things_are_refused() {
        for (text, code, expected) in [
            ("240.50", "EUR", Ok(24_050)),
            ("240,5 EUR", "EUR", Ok(24_050)),
            ("240,- €", "EUR", Ok(24_000)),
            ("12.–", "CHF", Ok(1_200)),
            ("12,--", "EUR", Ok(1_200)),
            ("12 Euros", "EUR", Ok(1_200)),
            ("€1,596.88", "EUR", Ok(159_688)),
            ("€.50", "EUR", Ok(50)),
            ("1\u{202f}596,88\u{a0}€", "EUR", Ok(159_688)),
            ("Fr. 1'596.85", "CHF", Ok(159_685)),
            ("Fr.50", "CHF", Ok(5_000)),
            ("₹1,23,456", "INR", Ok(12_345_600)),
            ("US$90", "USD", Ok(9_000)),
            ("90\u{a0}$US", "USD", Ok(9_000)),
            ("R$ 10", "BRL", Ok(1_000)),
            ("10 zl", "PLN", Ok(1_000)),
            ("10 Kč", "CZK", Ok(1_000)),
            ("10 kr.", "DKK", Ok(1_000)),
            ("36.0750", "EUR", Ok(3_608)),
            ("36.074999999999996", "EUR", Ok(3_607)),
            ("12000.00", "JPY", Ok(12_000)),
            ("￥12,000", "JPY", Ok(12_000)),
            ("１０００円", "JPY", Ok(1_000)),
            ("1.250", "KWD", Ok(1_250)),
            ("1.240,50", "EUR", Ok(124_050)),
            ("£90", "any", Ok(9_000)),
            ("1,200", "EUR", Err(Ambiguous)),
            ("£90", "EUR", Err(OtherCurrency)),
            ("50 usd", "EUR", Err(OtherCurrency)),
            ("50 dollars", "EUR", Err(OtherCurrency)),
            ("€50 USD", "EUR", Err(OtherCurrency)),
            ("CA$90", "USD", Err(OtherCurrency)),
            ("R$90", "USD", Err(OtherCurrency)),
            ("12 50", "EUR", Err(Invalid)),
            ("12-", "EUR", Err(Invalid)),
            ("1.24,50", "EUR", Err(Invalid)),
            ("-5", "EUR", Err(Invalid)),
            ("-€5", "EUR", Err(Invalid)),
            ("€-5", "any", Err(Invalid)),
            ("(5.00)", "EUR", Err(Invalid)),
            ("5%", "EUR", Err(Invalid)),
            ("0.5", "JPY", Err(Invalid)),
            ("99999999999999999999", "EUR", Err(Invalid)),
        ] {
            assert_eq!(read(text, code, None), expected, "{text}");
        }
        assert_eq!(DecimalMark::ALL.map(|mark| read("1,200", "EUR", Some(mark))), [Ok(120_000), Ok(120)]);
    }

    #[test]
    fn percentages_and_counts_can_have_any_space_and_either_mark() {
        for text in ["12.5", "12,5%", "12,5\u{a0}%", " 12.5\u{202f}% ", "１２.５％"] {
            assert_eq!(decimal(text), Some(12.5), "{text}");
        }
        assert_eq!(["−8,5", "12 5", "inf", "%"].map(decimal), [Some(-8.5), None, None, None]);
        assert_eq!(["2", "2,0", "−2", "2.5", "2.000"].map(whole), [Some(2), Some(2), Some(-2), None, None]);
    }
}
