//! The format of a number in a workbook, as far as it is part of the value: a percentage, a currency, or leading zeros.

use domain::written::is_any_unit;

use crate::vocabulary;

/// The number as a CSV file would have it, whatever `format` says about decimals and thousands.
pub(super) fn shown(number: f64, format: &str) -> String {
    // Excel allows 255 characters.
    let format = format[..format.floor_char_boundary(255)].split(';').next().unwrap_or_default();
    // Every second piece is in quotation marks.
    let codes: String = format.split('"').step_by(2).collect();
    if codes.contains('%') {
        return format!("{}%", digits((number * 1e6).round() / 1e4));
    }
    if number.fract() == 0.0 && format.len() < 20 && format.bytes().all(|code| code == b'0') {
        return format!("{number:0width$}", width = format.len());
    }
    // `[$€-407]` has a currency and a language, and `[$-407]` only the latter.
    let (before, marked) = codes.split_once("[$").unwrap_or((codes.as_str(), ""));
    let marked = marked.split(['-', ']']).next().filter(|unit| !unit.is_empty());
    let quoted: String = format.split('"').skip(1).step_by(2).collect();
    // `_€` is a space as wide as the sign.
    let mut pieces = before.rsplit(']').next().unwrap_or_default().split('_');
    let first = pieces.next().unwrap_or_default().chars();
    let bare = first
        .chain(pieces.flat_map(|piece| piece.chars().skip(1)))
        .filter(|code| !"#0?.,*()-\\ ".contains(*code))
        .collect::<String>();
    let is_unit = |text: &&str| {
        let is_rate = || vocabulary::rate(text).is_some_and(|(name, _)| name.is_empty());
        !matches!(*text, "" | "General") && (*text == "%" || is_any_unit(text) || is_rate())
    };
    // `"R"0000` is a booking number, and no amount in rand.
    let is_numbering = format.ends_with("00") && !format.contains(['.', ',']);
    match marked
        .or_else(|| [quoted.trim(), bare.as_str()].into_iter().filter(|_| !is_numbering).find(is_unit))
    {
        Some(unit) => format!("{} {unit}", digits(number)),
        None => digits(number),
    }
}

fn digits(number: f64) -> String {
    let text = number.to_string();
    // Three decimals would look like thousands.
    if text.split('.').nth(1).is_some_and(|rest| rest.len() > 2) { format!("{number:.4}") } else { text }
}
