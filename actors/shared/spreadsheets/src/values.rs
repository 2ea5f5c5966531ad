//! Dates, amounts and other values as other programs write them.

use domain::{Currency, Date, Hotel, RoomType};

use crate::{minor_digits, vocabulary};

/// The age of a child of whom a file has only the number.
pub(crate) const CHILD_AGE: u8 = 8;
/// More children than this in one room are a mistake.
pub(crate) const CHILDREN_MAX: usize = 20;

/// The meaning of `01/02/2027`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, input::Input)]
pub enum DateOrder {
    #[input(name = "dmy")]
    DayFirst,
    #[input(name = "mdy")]
    MonthFirst,
}

impl DateOrder {
    pub const fn name(self) -> &'static str {
        match self {
            Self::DayFirst => "dmy",
            Self::MonthFirst => "mdy",
        }
    }
}

impl std::str::FromStr for DateOrder {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::ALL.into_iter().find(|order| order.name() == text).ok_or("expected dmy or mdy")
    }
}

/// The sign before the decimals, which decides the meaning of `1,200`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, input::Input)]
pub enum DecimalMark {
    Point,
    Comma,
}

impl DecimalMark {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Point => "point",
            Self::Comma => "comma",
        }
    }

    /// The digits before and after the mark, if the number can be read with it.
    pub(crate) fn split(self, number: &str) -> Option<(String, &str)> {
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
            _ => !whole.is_empty(),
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
pub(crate) enum Unread {
    Invalid,
    Ambiguous,
    OtherCurrency,
}

/// Without an order, the day comes first between full stops. A time and a weekday are ignored.
pub(crate) fn date(text: &str, order: Option<DateOrder>) -> Result<Date, Unread> {
    let is_dotted = text.split('.').nth(1).is_some_and(|month| month.trim().parse::<u8>().is_ok());
    if let Some(order) = order.or(is_dotted.then_some(DateOrder::DayFirst)) {
        return date_in(text, order).ok_or(Unread::Invalid);
    }
    match DateOrder::ALL.map(|order| date_in(text, order)) {
        [None, None] => Err(Unread::Invalid),
        [Some(one), Some(other)] if one == other => Ok(one),
        _ => Err(Unread::Ambiguous),
    }
}

pub(crate) fn is_date(text: &str) -> bool {
    DateOrder::ALL.into_iter().any(|order| date_in(text, order).is_some())
}

pub(crate) fn date_in(text: &str, order: DateOrder) -> Option<Date> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let text = text.split_once(':').map_or(text, |(before, _)| before.trim_end_matches(is_digit));
    let numbers: Vec<_> =
        text.split(|letter| !is_digit(letter)).filter(|part| !part.is_empty()).take(4).collect();
    let (year, month, day) = match numbers[..] {
        [all] if all.len() == 8 && all == text => (&all[..4], &all[4..6], &all[6..]),
        // Excel counts days from 1900, and shows that number in a cell without a format. These are the years 1982 to 2091.
        [days] if days == text => {
            let days = days.parse().ok().filter(|days| (30_000..70_000).contains(days))?;
            return Some(Date::from(jiff::civil::date(1899, 12, 30)).plus_days(days));
        }
        [one, other] => {
            // The last name counts: `mar` is also a weekday.
            let mut names = text.rsplit(|letter: char| !letter.is_alphabetic());
            let month = names.find_map(|name| vocabulary::meaning("month", name))?;
            if one.len() == 4 { (one, month, other) } else { (other, month, one) }
        }
        [year, month, day] if year.len() == 4 => (year, month, day),
        [day, month, year] if order == DateOrder::DayFirst => (year, month, day),
        [month, day, year] => (year, month, day),
        _ => return None,
    };
    let year = year.parse::<i16>().ok()? + if year.len() == 2 { 2000 } else { 0 };
    let date = jiff::civil::Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()?;
    (1970..2200).contains(&year).then(|| date.into())
}

/// The number in an amount, and the texts before and after it.
pub(crate) fn number(text: &str) -> Option<(&str, [&str; 2])> {
    let text = text.trim();
    let is_digit = |letter: char| letter.is_ascii_digit();
    let start = text.find(is_digit)?;
    let end = text.rfind(is_digit)? + 1;
    let after = text[end..].trim_start_matches(",-").trim_start_matches(".-");
    Some((&text[start..end], [text[..start].trim(), after.trim()]))
}

/// In minor units. `mark` only decides where both marks are possible.
pub(crate) fn amount(text: &str, currency: Currency, mark: Option<DecimalMark>) -> Result<i64, Unread> {
    let (number, units) = number(text).ok_or(Unread::Invalid)?;
    if units.iter().any(|unit| unit.contains(['-', '−', '–', '(', '%']) || matches!(*unit, "." | ",")) {
        return Err(Unread::Invalid);
    }
    if !units.iter().all(|unit| is_unit(unit, currency)) {
        return Err(Unread::OtherCurrency);
    }
    let digits = minor_digits(currency) as usize;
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
    // Portals and formulas calculate with more decimals than money has.
    let (kept, rest) = decimals.split_at(digits.min(decimals.len()));
    if decimals.len() < 3 && rest.bytes().any(|digit| digit != b'0') {
        return Err(Unread::Invalid);
    }
    let minor = format!("{whole}{kept:0<digits$}").parse::<i64>().ok();
    minor.and_then(|minor| minor.checked_add((rest >= "5").into())).ok_or(Unread::Invalid)
}

/// Whether a text is empty, or a code, name or sign of the currency.
pub(crate) fn is_unit(text: &str, currency: Currency) -> bool {
    let plain = |text: &str| language::folded(text).replace(['.', ' '], "");
    let text = plain(text);
    let code = plain(currency.code());
    if text.is_empty() || text == code {
        return true;
    }
    let Some(known) = iso_currency::Currency::from_code(currency.code()) else { return false };
    let sign = plain(&known.symbol().symbol);
    match text.strip_suffix('$') {
        Some(country) if sign.contains('$') => code.starts_with(country) || text == sign,
        _ => {
            text == sign
                || text == plain(known.name())
                || matches!((&*code, &*text), ("chf", "fr") | ("jpy", "円"))
        }
    }
}

/// A whole number, which some programs write as `2.0` or `2 adults`.
pub(crate) fn count(text: &str) -> Option<u32> {
    let (number, ["", noun]) = number(text)? else { return None };
    let (whole, decimals) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let is_noun = noun.is_empty() || !vocabulary::columns(noun).is_empty();
    whole.parse::<u16>().ok().filter(|_| is_noun && matches!(decimals, "" | "0" | "00")).map(u32::from)
}

/// Whether a value speaks for a column. Under `Check-in` there can be times, under `Rooms` names, and under `State` Texas.
pub(crate) fn can_be(column: &str, text: &str) -> bool {
    match column {
        "check_in" | "check_out" | "last_night" | "booked_on" => is_date(text),
        "adults" | "children" | "infants" | "guests" | "nights" => count(text).is_some(),
        "rooms" => count(text).is_some_and(|rooms| rooms < 10),
        "total" | "night_price" | "balance" | "commission" => number(text).is_some() && !text.contains('%'),
        "payment_method" => vocabulary::meaning("payment", text).is_some(),
        "status" => vocabulary::status(text).is_some(),
        _ => true,
    }
}

/// The room type with this name, reference or id; or the only one whose name differs by no more than spelling and the word "room".
pub(crate) fn room_type<'a>(hotel: &'a Hotel, wanted: &str) -> Option<&'a RoomType> {
    let name = wanted.to_lowercase();
    let exact = hotel.room_types.iter().find(|known| {
        known.name.to_lowercase() == name
            || known.reference.as_deref() == Some(wanted)
            || wanted.parse() == Ok(known.id)
    });
    exact.or_else(|| {
        let words = |name: &str| {
            let mut words = vocabulary::split(name);
            words.retain(|word| vocabulary::meaning("word", word) != Some("room"));
            words.sort();
            words
        };
        let wanted = words(wanted);
        let mut similar =
            hotel.room_types.iter().filter(|known| !wanted.is_empty() && words(&known.name) == wanted);
        similar.next().filter(|_| similar.next().is_none())
    })
}

#[cfg(test)]
mod tests {
    use super::Unread::{Ambiguous, Invalid, OtherCurrency};
    use super::*;

    #[test]
    fn amounts_that_could_mean_two_things_are_refused() {
        for (text, code, expected) in [
            ("240.50", "EUR", Ok(24_050)),
            ("240,5 EUR", "EUR", Ok(24_050)),
            ("240,- €", "EUR", Ok(24_000)),
            ("€1,596.88", "EUR", Ok(159_688)),
            ("1\u{202f}596,88\u{a0}€", "EUR", Ok(159_688)),
            ("Fr. 1'596.85", "CHF", Ok(159_685)),
            ("₹1,23,456", "INR", Ok(12_345_600)),
            ("US$90", "USD", Ok(9_000)),
            ("36.0750", "EUR", Ok(3_608)),
            ("12000.00", "JPY", Ok(12_000)),
            ("¥12,000", "JPY", Ok(12_000)),
            ("1.250", "KWD", Ok(1_250)),
            ("1.240,50", "EUR", Ok(124_050)),
            ("1,200", "EUR", Err(Ambiguous)),
            ("£90", "EUR", Err(OtherCurrency)),
            ("CA$90", "USD", Err(OtherCurrency)),
            ("1.24,50", "EUR", Err(Invalid)),
            ("-5", "EUR", Err(Invalid)),
            ("(5.00)", "EUR", Err(Invalid)),
            ("0.5", "JPY", Err(Invalid)),
            ("99999999999999999999", "EUR", Err(Invalid)),
        ] {
            assert_eq!(amount(text, code.parse().unwrap(), None), expected, "{text}");
        }
        assert_eq!(
            DecimalMark::ALL.map(|mark| amount("1,200", Currency::EUR, Some(mark))),
            [Ok(120_000), Ok(120)]
        );
    }

    #[test]
    fn dates_are_read_in_any_form_that_has_one_meaning() {
        for text in [
            "2027-06-01T15:00:00+02:00",
            "2027/6/1",
            "20270601",
            "2027年6月1日",
            "01.06.2027 15:00",
            "1. 6. 27",
            "Jun 1st, 2027, 3:00 PM",
            "01-JUN-27",
            "mar., 1 de junio de 2027",
            "46539",
        ] {
            assert_eq!(date(text, None), Ok("2027-06-01".parse().unwrap()), "{text}");
        }
        assert_eq!(date("01/02/2027", None), Err(Ambiguous));
        for text in ["31.06.2027", "15:00", "1 June", "12", "2027-13-01", "1.1.32767"] {
            assert_eq!(date(text, None), Err(Invalid), "{text}");
        }
    }
}
