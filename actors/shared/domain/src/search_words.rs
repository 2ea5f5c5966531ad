//! The words by which names and addresses are found: in lower case, without accents, and in their usual spellings. Müller is found as
//! `muller` and `mueller`.
//!
//! Turns store these words in keys, so the rules never change. Unicode guarantees that the decomposition of existing letters is stable.

use std::collections::BTreeSet;

use unicode_normalization::char::decompose_canonical;

use crate::text::{CYRILLIC_LAST, is_space, lower_case};

/// Longer words are cut, in characters.
const WORD_CHARS_MAX: usize = 24;
/// Further words of a text are ignored.
const WORDS_MAX: usize = 24;
/// The longest [`sort_key`], in characters.
const SORT_KEY_CHARS_MAX: usize = 60;

/// A way to write letters that ASCII lacks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Spelling {
    /// Without their marks.
    Plain,
    /// `ae`, `oe` and `ue`.
    German,
    /// These, and `aa` for `å`.
    Nordic,
}

const SPELLINGS: [Spelling; 3] = [Spelling::Plain, Spelling::German, Spelling::Nordic];

/// The words of a stored text. A search finds it by their beginnings.
pub fn indexed(text: &str) -> BTreeSet<String> {
    let mut all_words = BTreeSet::new();
    for spelling in SPELLINGS.into_iter().take(if text.is_ascii() { 1 } else { SPELLINGS.len() }) {
        let text = spelled(text, spelling);
        all_words.extend(words(&text));
        // O'Brien is also found as Brien.
        all_words.extend(words(&text.replace('\'', " ")));
        // Without spaces, a word can begin with any character.
        let run: Vec<char> =
            text.chars().filter(|letter| is_unspaced(*letter)).take(WORD_CHARS_MAX).collect();
        all_words.extend((0..run.len()).map(|start| run[start..].iter().collect::<String>()));
    }
    all_words
}

/// The words of a search, each in its spellings, which may be equal.
pub fn typed(text: &str) -> Vec<[String; 3]> {
    let [plain, german, nordic] = SPELLINGS.map(|spelling| words(&spelled(text, spelling)));
    plain
        .into_iter()
        .zip(german)
        .zip(nordic)
        .map(|((plain, german), nordic)| [plain, german, nordic])
        .collect()
}

/// The text by which a name is sorted.
pub fn sort_key(name: &str) -> String {
    words(&spelled(name, Spelling::Plain)).join(" ").chars().take(SORT_KEY_CHARS_MAX).collect()
}

/// Whether two names have the same words, in any order.
pub fn is_same_name(one: &str, other: &str) -> bool {
    one == other || SPELLINGS.into_iter().any(|spelling| name_key(one, spelling) == name_key(other, spelling))
}

/// The keys of a name. Two names that [are the same](is_same_name) have a key in common.
pub fn name_keys(name: &str) -> BTreeSet<String> {
    let spellings = SPELLINGS.into_iter().take(if name.is_ascii() { 1 } else { SPELLINGS.len() });
    spellings.map(|spelling| name_key(name, spelling)).collect()
}

fn name_key(name: &str, spelling: Spelling) -> String {
    let mut words = words(&spelled(name, spelling));
    words.sort();
    words.join(" ")
}

fn words(spelled: &str) -> Vec<String> {
    let word =
        |word: &str| word.chars().filter(|letter| *letter != '\'').take(WORD_CHARS_MAX).collect::<String>();
    spelled.split(' ').map(word).filter(|word| !word.is_empty()).take(WORDS_MAX).collect()
}

/// The letters and digits of a text, with its apostrophes, and spaces for all other signs.
fn spelled(text: &str, spelling: Spelling) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in lower_case(&decomposed(text)).chars() {
        match letter {
            '\u{308}' if spelling != Spelling::Plain && out.ends_with(['a', 'o', 'u']) => out.push('e'),
            '\u{30a}' if spelling == Spelling::Nordic && out.ends_with('a') => out.push('a'),
            'ø' => out.push_str(if spelling == Spelling::Plain { "o" } else { "oe" }),
            // Accents, the vowel signs of Hebrew and Arabic, and invisible marks.
            '\u{ad}' | '\u{300}'..='\u{36f}' | '\u{591}'..='\u{5bd}' | '\u{5bf}'..='\u{5c7}' | '\u{640}' => {}
            '\u{64b}'..='\u{65f}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{feff}' => {}
            // Letters that Unicode does not decompose.
            'đ' | 'ð' => out.push('d'),
            'ə' => out.push('e'),
            'ħ' => out.push('h'),
            'ı' => out.push('i'),
            'ł' => out.push('l'),
            'ß' => out.push_str("ss"),
            'æ' => out.push_str("ae"),
            'œ' => out.push_str("oe"),
            'þ' => out.push_str("th"),
            // The forms of alef.
            '\u{622}' | '\u{623}' | '\u{625}' => out.push('\u{627}'),
            '\'' | '`' | '\u{b4}' | '\u{2bb}' | '\u{2bc}' | '\u{2018}' | '\u{2019}' => out.push('\''),
            _ if is_separator(letter) => out.push(' '),
            _ => out.push(letter),
        }
    }
    out
}

/// With accents apart from their letters, ASCII for its full-width forms, and katakana for hiragana.
fn decomposed(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '\u{1e9e}' => out.push('ß'),
            '\u{80}'..=CYRILLIC_LAST | '\u{1e00}'..='\u{1eff}' => {
                decompose_canonical(letter, |part| out.push(part));
            }
            '\u{3041}'..='\u{3096}' => out.extend(char::from_u32(u32::from(letter) + 0x60)),
            '\u{ff01}'..='\u{ff5e}' => out.extend(char::from_u32(u32::from(letter) - 0xfee0)),
            _ => out.push(letter),
        }
    }
    out
}

fn is_separator(letter: char) -> bool {
    let is_sign = matches!(
        letter,
        '\0'..='\u{bf}' | '\u{5be}' | '\u{60c}' | '\u{2010}'..='\u{205e}' | '\u{3001}'..='\u{3004}' | '\u{3008}'..='\u{3020}' | '\u{30fb}'
    );
    (is_sign && !letter.is_ascii_alphanumeric()) || is_space(letter)
}

/// Thai, kana, Chinese characters and Hangul.
const fn is_unspaced(letter: char) -> bool {
    matches!(
        letter,
        '\u{e00}'..='\u{e7f}'
            | '\u{3005}'
            | '\u{3040}'..='\u{30ff}'
            | '\u{3400}'..='\u{9fff}'
            | '\u{ac00}'..='\u{d7a3}'
            | '\u{f900}'..='\u{faff}'
            | '\u{20000}'..='\u{3ffff}'
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(search: &str, name: &str) -> bool {
        let stored = indexed(name);
        let begins = |start: &String| stored.iter().any(|word| word.starts_with(start.as_str()));
        typed(search).iter().all(|spellings| spellings.iter().any(begins))
    }

    #[test]
    fn a_name_is_found_by_the_beginnings_of_its_words_in_their_usual_spellings() {
        for (name, found, missed) in [
            ("Jörg Müller", &["muller", "MUELLER", "Mül joerg", "mu\u{308}ller"][..], "ller"),
            ("Mueller", &["Müller"], "muller"),
            ("Anders Ångström", &["angstrom", "aangstroem", "Angstroem"], "engstrom"),
            ("Łukasz Żółć-Nowak", &["lukasz", "zolc", "nowak luk"], "novak"),
            ("Søren Weiß", &["soeren", "soren weiss", "WEIẞ"], "weib"),
            ("Nguyễn Thị Ánh", &["nguyen anh"], "ngyuen"),
            ("Seán O’Brien", &["o'brien", "obrien", "brien"], "rien"),
            ("山田太郎", &["山田", "太郎", "山田 太郎"], "田中"),
            ("ヤマダ タロウ", &["やまだたろう"], "タナカ"),
            ("김민수", &["김", "민수"], "박"),
            ("Пётр Ильин", &["петр", "ИЛЬ"], "иван"),
        ] {
            for search in found {
                assert!(finds(search, name), "{search}");
            }
            assert!(!finds(missed, name), "{missed}");
        }
    }

    #[test]
    fn names_are_compared_by_their_words() {
        assert!(is_same_name("Müller, Jörg", "Joerg MUELLER") && is_same_name("Müller", "Muller"));
        assert!(!is_same_name("Jörg Müller", "Müller"));
    }
}
