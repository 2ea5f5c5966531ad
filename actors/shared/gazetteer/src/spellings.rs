//! Spellings of names that are not in the gazetteer.

use super::normalize::normalize;
use super::typos::{Pattern, errors_allowed};

/// The normalized forms in which people type a name: `Mürren` is `murren` and `muerren`, `Οία` is also `oia`.
pub fn spellings(name: &str) -> Vec<String> {
    let mut all = vec![normalize(name)];
    if !name.is_ascii() {
        let umlauts = [('ä', "ae"), ('ö', "oe"), ('ü', "ue"), ('ø', "oe"), ('å', "aa")];
        let written_out =
            umlauts.iter().fold(name.to_lowercase(), |name, (from, to)| name.replace(*from, to));
        all.extend([normalize(&written_out), normalize(&deunicode::deunicode(&all[0]))]);
    }
    all.retain(|spelling| !spelling.is_empty());
    all.sort_unstable();
    all.dedup();
    all
}

/// A normalized text that may have typing errors.
#[derive(derive_more::Debug)]
#[debug("Misspelling")]
pub struct Misspelling(Pattern);

impl Misspelling {
    /// `None` if the text is too short or too long to be corrected.
    pub fn new(text: &str) -> Option<Self> {
        let errors = errors_allowed(text.chars().count());
        (errors > 0).then(|| Pattern::new(text, errors)).flatten().map(Self)
    }

    /// Every name that it resembles begins with one of these.
    pub fn beginnings(&self) -> Vec<String> {
        self.0.beginnings()
    }

    /// Whether it resembles a normalized name.
    pub fn resembles(&self, name: &str) -> bool {
        let reading = name.bytes().try_fold(self.0.start(), |reading, byte| self.0.read(reading, byte));
        reading.is_some_and(|reading| self.0.matches(&reading))
    }
}
