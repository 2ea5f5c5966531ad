//! A pseudo-language, by which tests tell translated text from text that is written in code or templates.

use std::borrow::Cow;
use std::sync::OnceLock;

use crate::Language;

static REPLACED: OnceLock<Language> = OnceLock::new();

/// Replaces each ASCII letter in the messages of a language by an accented one. Inserted values and English fallbacks keep theirs.
///
/// It affects all catalogues that the process creates afterwards. Only the first call has an effect.
pub fn use_pseudo_language(instead_of: Language) {
    REPLACED.get_or_init(|| instead_of);
}

pub(crate) fn replaces(language: Language) -> bool {
    REPLACED.get() == Some(&language)
}

pub(crate) fn accented(text: &str) -> Cow<'_, str> {
    let pairs = ('a'..='z').zip("áƀçđéƒĝĥíĵķĺṁñóþǫŕšţúṽŵẋýž".chars());
    let accent = |letter: char| {
        pairs.clone().find(|(plain, _)| plain.eq_ignore_ascii_case(&letter)).map_or(letter, |pair| pair.1)
    };
    text.chars().map(accent).collect()
}
