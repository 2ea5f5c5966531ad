//! The numbers and names in a line of a statement. Banks break a reference anywhere, and payers add words and leave out dashes.

use std::collections::BTreeSet;

use contracts::reservations::{BANK_TEXT_CHARS_MAX, BankLine, BookingNumber};
use domain::search_words;

/// The characters of a booking number.
const NUMBER_CHARS: usize = 8;
const WORD_CHARS_MIN: usize = 3;
/// These words of names identify nobody.
const COMMON_WORDS: [&str; 22] = [
    "and", "com", "corp", "company", "del", "den", "der", "dhr", "dos", "frau", "gmbh", "herr", "hotel",
    "inc", "lda", "limited", "ltd", "mrs", "sarl", "the", "van", "von",
];

pub(super) struct Clues {
    compact: Vec<u8>,
    /// The runs of letters and digits of the text that have a digit.
    pub codes: BTreeSet<String>,
    /// The [words](name_words) of the payer's name; those of the text if the line has no name.
    pub payer_words: BTreeSet<String>,
    /// These and the words of the text, which has the guest's name if somebody else pays.
    pub all_words: BTreeSet<String>,
}

impl Clues {
    pub fn of(line: &BankLine) -> Self {
        let text: String =
            line.correction.as_ref().unwrap_or(&line.text).chars().take(BANK_TEXT_CHARS_MAX).collect();
        let (payer_words, text_words) = (name_words(&line.name), name_words(&text));
        let text = text.to_ascii_uppercase();
        let codes = text.split(|letter: char| !letter.is_ascii_alphanumeric());
        Self {
            compact: Self::compact(&text).into_bytes(),
            codes: codes.filter(|code| digit_runs(code).next().is_some()).map(str::to_owned).collect(),
            all_words: &payer_words | &text_words,
            payer_words: if line.name.is_empty() { text_words } else { payer_words },
        }
    }

    /// The letters and digits of a text, in capitals.
    pub fn compact(text: &str) -> String {
        text.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_uppercase()).collect()
    }

    /// Those with a right check character. One in 32 other words of that length has one too, but it belongs to no booking.
    pub fn booking_numbers(&self) -> impl Iterator<Item = BookingNumber> {
        self.compact.windows(NUMBER_CHARS).filter_map(|window| str::from_utf8(window).ok()?.parse().ok())
    }

    /// A number with one character that is wrong, missing, added or swapped shares one of these with its [`shortened`] forms.
    pub fn shortened_numbers(&self) -> impl Iterator<Item = Vec<u8>> {
        let whole = self.compact.windows(NUMBER_CHARS - 1).map(<[u8]>::to_vec);
        whole.chain(self.compact.windows(NUMBER_CHARS).flat_map(without_one))
    }
}

/// A booking number without each one of its characters.
pub(super) fn shortened(number: BookingNumber) -> Vec<Vec<u8>> {
    without_one(number.to_string().replace('-', "").as_bytes()).collect()
}

fn without_one(text: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    (0..text.len()).map(|at| [&text[..at], &text[at + 1..]].concat())
}

pub(super) fn digit_runs(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter(|run| !run.is_empty())
}

/// The words that tell a name from others, each in one spelling: Müller, Mueller and Muller are the same.
pub(super) fn name_words(name: &str) -> BTreeSet<String> {
    let words = search_words::typed(name).into_iter().map(|[plain, ..]| plain);
    let words = words.filter(|word| word.len() >= WORD_CHARS_MIN && !COMMON_WORDS.contains(&word.as_str()));
    words
        .map(|word| ["aa", "ae", "oe", "ue"].iter().fold(word, |word, pair| word.replace(pair, &pair[..1])))
        .collect()
}
