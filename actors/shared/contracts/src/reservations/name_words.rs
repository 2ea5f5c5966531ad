//! Compares the names that two files or systems give for a guest.

use domain::search_words::sort_key;
use domain::text::is_space;

use super::IMPORTED_NAME;

/// The words of a guest's name, without initials.
#[derive(Debug, Clone)]
pub struct NameWords(Vec<String>);

/// How far two names agree, the weakest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NameMatch {
    /// One of them is missing.
    Unknown,
    Different,
    OneWord,
    LastWord,
    /// One has all words of the other, as when a given name is missing.
    Within,
    Same,
}

impl NameWords {
    pub fn of(name: &str) -> Self {
        let name = if name == IMPORTED_NAME { "" } else { name };
        let words = name.split(|letter: char| is_space(letter) || letter.is_ascii_punctuation());
        // Müller, Mueller and Muller are one name.
        let folded =
            |word: String| word.replace("ae", "a").replace("oe", "o").replace("ue", "u").replace("aa", "a");
        Self(words.map(sort_key).filter(|word| word.len() > 1).map(folded).collect())
    }

    pub fn words(&self) -> &[String] {
        &self.0
    }

    pub fn compare(&self, Self(theirs): &Self) -> NameMatch {
        let ours = &self.0;
        let is_within = |one: &[String], other: &[String]| one.iter().all(|word| other.contains(word));
        match (is_within(ours, theirs), is_within(theirs, ours)) {
            _ if ours.is_empty() || theirs.is_empty() => NameMatch::Unknown,
            (true, true) => NameMatch::Same,
            (true, _) | (_, true) => NameMatch::Within,
            _ if ours.last() == theirs.last() => NameMatch::LastWord,
            _ if ours.iter().any(|word| theirs.contains(word)) => NameMatch::OneWord,
            _ => NameMatch::Different,
        }
    }
}
