//! Phone numbers as people type and paste them. Only their form is checked: numbering plans change too often.

use crate::text::{is_space, lower_case};

/// The longest number that is stored, in characters.
pub const CHARS_MAX: usize = 32;
/// The digits of a number without its extension: E.164 has at most 15, and a prefix such as `00` or `(0)` adds some.
const DIGITS: std::ops::RangeInclusive<usize> = 4..=20;
/// How an extension is stored.
const EXTENSION: &str = " ext. ";
/// The words and signs before an extension, in lower case and without punctuation.
const EXTENSION_WORDS: [&str; 18] = [
    "",
    "x",
    "ext",
    "extn",
    "extension",
    "extensión",
    "anexo",
    "int",
    "interno",
    "poste",
    "ramal",
    "dw",
    "durchwahl",
    "app",
    "доб",
    "内線",
    "تحويلة",
    "داخلي",
];

/// The number in ASCII, with the guest's own grouping: `+1 555-0100 ext. 12`. `None` if the text is not a phone number.
pub fn parse(text: &str) -> Option<String> {
    let plain: String = lower_case(text).chars().filter_map(plain).collect();
    let plain = plain.trim_matches(' ');
    let label = ["tel:", "tel.:", "tel."].iter().find_map(|label| plain.strip_prefix(label));
    let plain = label.unwrap_or(plain);
    let end = plain.find(|letter: char| !letter.is_ascii_digit() && !"+ ()-./".contains(letter));
    let (number, rest) = plain.split_at(end.unwrap_or(plain.len()));
    let groups = number.trim_end_matches([' ', '(', '-', '/']).split(' ').filter(|group| !group.is_empty());
    let mut number = groups.collect::<Vec<_>>().join(" ");
    let has_inner_plus = number.trim_start_matches('(').rfind('+').is_some_and(|at| at > 0);
    if has_inner_plus || !DIGITS.contains(&number.bytes().filter(u8::is_ascii_digit).count()) {
        return None;
    }
    if !rest.is_empty() {
        let (word, digits) = rest.split_at(rest.find(|letter: char| letter.is_ascii_digit())?);
        let digits = digits.trim_end_matches([')', '#']);
        let word = word.trim_matches([' ', '.', ',', ';', ':', '=', '#', '(']);
        if !EXTENSION_WORDS.contains(&word)
            || digits.len() > 6
            || !digits.bytes().all(|byte| byte.is_ascii_digit())
        {
            return None;
        }
        number = format!("{number}{EXTENSION}{digits}");
    }
    (number.len() <= CHARS_MAX).then_some(number)
}

/// A stored number for a `tel:` link (RFC 3966).
pub fn dialled(phone: &str) -> String {
    let (number, extension) = phone.split_once(EXTENSION).unwrap_or((phone, ""));
    // `+44 (0)20`: the 0 is dialled only without the country code.
    let number = if number.starts_with('+') { number.replace("(0)", "") } else { number.to_owned() };
    let number: String = number.chars().filter(|letter| letter.is_ascii_digit() || *letter == '+').collect();
    if extension.is_empty() { number } else { format!("{number};ext={extension}") }
}

/// The digits of a stored number after its country code and leading zeros: `6641234567` for `+43 664 1234567` and `0664 1234567`.
pub fn national(phone: &str) -> String {
    let dialled = dialled(phone);
    let number = dialled.split(';').next().unwrap_or_default();
    let Some(abroad) = number.strip_prefix('+').or_else(|| number.strip_prefix("00")) else {
        return number.trim_start_matches('0').to_owned();
    };
    // The first two digits decide the length of a country code (E.164).
    let length = match abroad.get(..2).and_then(|start| start.parse::<u8>().ok()) {
        Some(10..=19 | 70..=79) => 1,
        Some(
            20 | 27 | 30..=34 | 36 | 39..=41 | 43..=49 | 51..=58 | 60..=66 | 81 | 82 | 84 | 86 | 90..=95 | 98,
        ) => 2,
        _ => 3,
    };
    abroad.get(length..).unwrap_or_default().trim_start_matches('0').to_owned()
}

/// The form in which numbers are compared: their last nine digits, which no prefix for long distances reaches.
pub fn key(phone: &str) -> String {
    let mut digits = national(phone);
    digits.split_off(digits.len().saturating_sub(9))
}

/// The ASCII form of a digit, sign or space. `None` for the invisible marks that address books put around numbers.
fn plain(letter: char) -> Option<char> {
    let from =
        |first: char, ascii: char| char::from_u32(u32::from(letter) - u32::from(first) + u32::from(ascii));
    match letter {
        '\u{ad}'
        | '\u{61c}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}'
        | '\u{feff}' => None,
        // Dashes, and the vowel mark that Japanese keyboards type for one.
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{30fc}' => Some('-'),
        // Full-width forms, then Arabic, Persian, Devanagari, Bengali and Thai digits.
        '\u{ff01}'..='\u{ff5e}' => from('\u{ff01}', '!'),
        '\u{660}'..='\u{669}' => from('\u{660}', '0'),
        '\u{6f0}'..='\u{6f9}' => from('\u{6f0}', '0'),
        '\u{966}'..='\u{96f}' => from('\u{966}', '0'),
        '\u{9e6}'..='\u{9ef}' => from('\u{9e6}', '0'),
        '\u{e50}'..='\u{e59}' => from('\u{e50}', '0'),
        _ if is_space(letter) => Some(' '),
        _ => Some(letter),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pasted_numbers_are_stored_in_ascii() {
        for (pasted, stored, link) in [
            ("+48 (12) 345-67-89", "+48 (12) 345-67-89", "+48123456789"),
            ("\u{202a}+1 (555) 010\u{2011}0199\u{202c}", "+1 (555) 010-0199", "+15550100199"),
            ("+33\u{a0}4\u{202f}50  12 34 56", "+33 4 50 12 34 56", "+33450123456"),
            ("+44 (0)20 7946 0000 Ext. 12", "+44 (0)20 7946 0000 ext. 12", "+442079460000;ext=12"),
            ("555-0100x7", "555-0100 ext. 7", "5550100;ext=7"),
            ("555-0100, #7", "555-0100 ext. 7", "5550100;ext=7"),
            ("tel:+1-555-0100;ext=7", "+1-555-0100 ext. 7", "+15550100;ext=7"),
            ("(+55) 11 5555-0100 (ramal 21)", "(+55) 11 5555-0100 ext. 21", "+551155550100;ext=21"),
            ("０３ー１２３４－５６７８ 内線９", "03-1234-5678 ext. 9", "0312345678;ext=9"),
            ("٠٥٠ ١٢٣ ٤٥٦٧", "050 123 4567", "0501234567"),
        ] {
            assert_eq!(parse(pasted).as_deref(), Some(stored), "{pasted}");
            assert_eq!(parse(stored).as_deref(), Some(stored));
            assert_eq!(dialled(stored), link);
        }
    }

    #[test]
    fn the_national_and_the_international_form_have_one_key() {
        for (one, other) in [
            ("+43 664 1234567", "0664/123 45 67"),
            ("0043 (0)664 1234567 ext. 2", "43 664 1234567"),
            ("+352 621 123", "621123"),
            ("+7 916 123-45-67", "8 916 1234567"),
        ] {
            assert_eq!(key(one), key(other), "{one}");
        }
        assert_eq!(["+43 664 12", "0664 12", "+1 555 0100"].map(national), ["66412", "66412", "5550100"]);
    }

    #[test]
    fn other_texts_are_refused() {
        let long = "1 ".repeat(18);
        for text in
            ["", "+", "123", "call me", "555 0100 or 555", "555 0100 ext", "555+0100", "555 0100 x1y", &long]
        {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
