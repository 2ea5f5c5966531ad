//! Normalization of names. It is applied to names when the index is built, and to queries.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::{canonical_combining_class, is_combining_mark};

/// Abbreviated first parts of names, and their expansions.
const ABBREVIATIONS: [(&str, &str); 5] =
    [("st", "saint"), ("ste", "sainte"), ("mt", "mount"), ("ft", "fort"), ("sta", "santa")];

/// Converts to lower case, removes accents, apostrophes and punctuation, and separates words by one space. Latin letters become ASCII
/// (`Łódź` → `lodz`, `Großenhain` → `grossenhain`); other scripts are kept (`Мюнхен` → `мюнхен`). Abbreviations that another
/// word follows are written out (`St. Louis` → `saint louis`).
pub fn normalize(text: &str) -> String {
    let mut normalized = String::with_capacity(text.len());
    let mut gap = false;
    for letter in text.nfkd() {
        // Accents have a combining class. The vowel signs of Indic scripts have none and are kept.
        if canonical_combining_class(letter) != 0 || is_apostrophe(letter) {
            continue;
        }
        if !letter.is_alphanumeric() && !is_combining_mark(letter) {
            gap = !normalized.is_empty();
            continue;
        }
        if gap {
            write_out(&mut normalized);
            normalized.push(' ');
            gap = false;
        }
        if is_latin_beyond_ascii(letter) {
            let ascii = deunicode::deunicode_char(letter).unwrap_or_default();
            normalized.extend(
                ascii.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()),
            );
        } else {
            normalized.extend(letter.to_lowercase().map(common_form));
        }
    }
    normalized
}

/// Replaces an abbreviation at the end with its expansion.
fn write_out(normalized: &mut String) {
    let start = normalized.rfind(' ').map_or(0, |space| space + 1);
    if let Some((_, full)) = ABBREVIATIONS.iter().find(|(short, _)| *short == &normalized[start..]) {
        normalized.truncate(start);
        normalized.push_str(full);
    }
}

/// One of several letters that writers do not distinguish: Persian and Arabic forms, and the final sigma.
fn common_form(letter: char) -> char {
    match letter {
        'ی' | 'ى' => 'ي',
        'ک' => 'ك',
        'ة' => 'ه',
        'ς' => 'σ',
        other => other,
    }
}

/// Whether this is a mark of transliterations, which are spelled inconsistently.
fn is_apostrophe(letter: char) -> bool {
    matches!(letter, '\'' | '`' | '\u{2018}' | '\u{2019}' | '\u{2032}' | '\u{2b0}'..='\u{2ff}')
}

fn is_latin_beyond_ascii(letter: char) -> bool {
    matches!(letter, '\u{80}'..='\u{24f}' | '\u{1e00}'..='\u{1eff}')
}

#[cfg(test)]
mod tests {
    use super::normalize;

    #[test]
    fn spellings_of_a_name_are_normalized() {
        let table = [
            ("München", "munchen"),
            ("  Saint-Denis ", "saint denis"),
            ("St. Louis", "saint louis"),
            ("st", "st"),
            ("Mt Isa", "mount isa"),
            ("L’Aquila", "laquila"),
            ("Łódź", "lodz"),
            ("Tromsø", "tromso"),
            ("İzmir", "izmir"),
            ("Diyarbakır", "diyarbakir"),
            ("Gießen", "giessen"),
            ("МЮНХЕН", "мюнхен"),
            ("Ｔｏｋｙｏ", "tokyo"),
            ("東京", "東京"),
            ("Đà Nẵng", "da nang"),
            ("Πάτρας", "πατρασ"),
            ("…", ""),
            ("🏨🗼", ""),
            ("Mary'in", "maryin"),
        ];
        for (text, expected) in table {
            assert_eq!(normalize(text), expected, "{text}");
            assert_eq!(normalize(expected), expected, "normalization is idempotent");
        }
    }
}
