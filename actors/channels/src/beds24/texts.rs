//! The facts that a booking has only in free text: its currency, the prices of its nights, Airbnb's breakdown, the ages of children and
//! the terms of a virtual card.

use domain::{Currency, Date, Money};
use serde_json::Value;

use super::values::{Scale, items};

/// Beds24 cuts a rate description off at this length.
const DESCRIPTION_CHARS_MAX: usize = 1000;
/// Codes of currencies that are also words in the names of rates.
const WORDS: [&str; 9] = ["ALL", "BOB", "CUP", "GEL", "MAD", "PEN", "SOS", "TOP", "TRY"];

/// A line of a rate description that has an amount.
pub(super) struct RateLine {
    /// The night of `2027-01-01 (38711775 Standard Rate) EUR 120 genius`, or of `2027-01-01 120 rate 2656105,`.
    pub night: Option<Date>,
    /// The text before the amount of `Cleaning fee 28.00 USD`. A night has none.
    pub label: String,
    pub number: f64,
    pub currency: Option<Currency>,
}

pub(super) fn rate_lines(row: &Value) -> Vec<RateLine> {
    let description = row["rateDescription"].as_str().unwrap_or_default();
    let is_cut = description.chars().count() >= DESCRIPTION_CHARS_MAX;
    let whole = description.rsplit_once('\n').filter(|_| is_cut).map_or(description, |(whole, _)| whole);
    whole.lines().filter_map(rate_line).collect()
}

/// The currencies anywhere in a rate description, as in `Total: USD 385`.
pub(super) fn named_currencies(row: &Value) -> Vec<Currency> {
    let words =
        row["rateDescription"].as_str().unwrap_or_default().split(|letter: char| !letter.is_alphabetic());
    words.filter(|word| !WORDS.contains(word)).filter_map(currency).collect()
}

fn rate_line(line: &str) -> Option<RateLine> {
    let words: Vec<_> = line.split_whitespace().map(|word| word.trim_end_matches([',', ':'])).collect();
    let Ok(night) = words.first()?.parse::<Date>() else {
        let [label @ .., amount, code] = words.as_slice() else { return None };
        let currency = Some(currency(code)?);
        return Some(RateLine { night: None, label: label.join(" "), number: number(amount)?, currency });
    };
    // The name and the id of a rate are numbers too, so the amount is the one beside a currency, or else the first word.
    let beside = |amount: usize, code: usize| {
        words.windows(2).rev().find_map(|pair| Some((number(pair[amount])?, Some(currency(pair[code])?))))
    };
    let first = words.iter().rposition(|word| word.ends_with(')')).unwrap_or(0) + 1;
    let bare = [first, 1].into_iter().find_map(|at| Some((number(words.get(at)?)?, None)));
    let (number, currency) = beside(1, 0).or_else(|| beside(0, 1)).or(bare)?;
    Some(RateLine { night: Some(night), label: String::new(), number, currency })
}

/// Empty unless each night has a price.
pub(super) fn nightly(lines: &[RateLine], check_in: Date, check_out: Date, scale: Scale) -> Vec<i64> {
    let price = |day| {
        let line = lines.iter().find(|line| line.night == Some(Date(day)))?;
        Some(scale.minor(line.number)).filter(|amount| *amount > 0)
    };
    (check_in.0..check_out.0).map(price).collect::<Option<_>>().unwrap_or_default()
}

/// Booking.com has a line such as `1 child aged 6` for each child.
pub(super) fn child_ages(row: &Value) -> Vec<u8> {
    let comments = lower(&row["comments"]);
    let lists = comments.lines().flat_map(|line| {
        line.trim_end()
            .split("child")
            .skip(1)
            .filter_map(|rest| rest.trim_start_matches("ren").strip_prefix(" age"))
    });
    let mut ages = Vec::new();
    for list in lists {
        let list = list.trim_start_matches(['d', 's', ':', ' ']);
        // A number that ends the text before the next `child` counts children.
        let list = if list.ends_with(' ') {
            list.trim_end().rsplit_once(' ').map_or(list, |cut| cut.0)
        } else {
            list
        };
        let words = list.split([' ', ',', '.']).filter(|word| !word.is_empty() && *word != "and");
        ages.extend(words.map_while(|word| word.parse::<u8>().ok()));
    }
    ages
}

/// From `You may charge it as of 2027-01-17.`, or from the text of the card's info item.
pub(super) fn chargeable_from(row: &Value) -> Option<Date> {
    let notes = notes(row);
    let stated = notes.split_once("charge it as of ").and_then(|(_, rest)| rest.get(..10)?.parse().ok());
    stated.or_else(|| {
        let of_cards = items(&row["infoItems"]).iter().filter(|item| lower(&item["code"]).contains("virt"));
        let texts = of_cards.filter_map(|item| item["text"].as_str());
        let words =
            texts.flat_map(|text| text.split(|letter: char| !letter.is_ascii_digit() && letter != '-'));
        words.filter(|word| word.len() == 10).find_map(|word| word.parse().ok())
    })
}

/// From `You can charge 58.50 GBP until this expiration date.`
pub(super) fn card_balance(row: &Value) -> Option<Money> {
    notes(row).split("you can charge ").skip(1).find_map(|rest| {
        let mut words = rest.split_whitespace();
        let (amount, currency) = (number(words.next()?)?, currency(&words.next()?.to_ascii_uppercase())?);
        Some(Money::new(Scale::new(Some(currency)).minor(amount), currency)).filter(|money| money.amount > 0)
    })
}

/// The portal's notes, in lower case. Those in `comments` may have been written by the guest.
pub(super) fn notes(row: &Value) -> String {
    format!("{}\n{}", lower(&row["apiMessage"]), lower(&row["comments"]))
}

pub(super) fn lower(value: &Value) -> String {
    value.as_str().unwrap_or_default().chars().flat_map(char::to_lowercase).collect()
}

pub(super) fn currency(code: &str) -> Option<Currency> {
    code.parse().ok().filter(|currency| spreadsheets::is_currency(*currency))
}

/// A comma counts only before a decimal point, where it cannot be one itself.
fn number(word: &str) -> Option<f64> {
    let is_grouped = word.rfind(',') < word.find('.');
    let digits = if is_grouped { word.replace(',', "") } else { word.to_owned() };
    super::values::decimal(&digits.into())
}
