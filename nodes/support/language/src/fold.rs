//! Comparing names as people type them.

use unicode_normalization::UnicodeNormalization;

/// The text in lower case and without accents, so that `Nguyen` finds `Nguyễn`. Not for stored keys: the result can change with
/// the version of Unicode.
pub fn folded(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let mut plain = String::with_capacity(text.len());
    for letter in text.nfkd().flat_map(char::to_lowercase) {
        match letter {
            // Accents, the vowel signs of Hebrew and Arabic, and invisible marks. In other scripts, marks are part of the spelling.
            '\u{300}'..='\u{36f}'
            | '\u{591}'..='\u{5bd}'
            | '\u{5bf}'..='\u{5c7}'
            | '\u{640}'
            | '\u{64b}'..='\u{65f}' => {}
            '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{feff}' => {}
            // Letters that Unicode does not decompose.
            'đ' | 'ð' => plain.push('d'),
            'ə' => plain.push('e'),
            'ħ' => plain.push('h'),
            'ı' => plain.push('i'),
            'ł' => plain.push('l'),
            'ø' => plain.push('o'),
            'ς' => plain.push('σ'),
            'ß' => plain.push_str("ss"),
            'æ' => plain.push_str("ae"),
            'œ' => plain.push_str("oe"),
            'þ' => plain.push_str("th"),
            '’' | 'ʼ' | 'ʻ' => plain.push('\''),
            _ => plain.push(letter),
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_equal_without_their_accents() {
        for (name, typed) in [
            ("Nguyễn Thị Đào", "nguyen thi dao"),
            ("Żółć", "ZOLC"),
            ("İpek Işık", "ipek isik"),
            ("O’Neil-Strauß", "o'neil-strauss"),
            ("Þórður", "thordur"),
            ("Σωκράτης", "ΣΩΚΡΑΤΗΣ"),
            ("Пётр", "петр"),
            ("أَحْمَد", "احمد"),
            ("ﾔﾏﾀﾞ", "ヤマダ"),
        ] {
            assert_eq!(folded(name), folded(typed), "{name}");
        }
        assert_ne!(folded("राम"), folded("रमा"));
    }
}
