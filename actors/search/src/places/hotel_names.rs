//! Hotels by name.
//!
//! Two sorted indexes answer a text: whole names for its beginning, and words for its words in any order. Each reads a bounded
//! number of hotels, so the time does not grow with the index. Of several words, the rarest one selects the hotels to compare.
//! Both are updated in place, which a transducer does not allow.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use domain::HotelId;
use gazetteer::{normalize, town_name};

use super::listing::Listing;

/// The most hotels that are read by the beginning of their names, and by a word.
const BY_BEGINNING_MAX: usize = 200;
const BY_WORD_MAX: usize = 1_500;

/// The most words of a text that are compared.
const WORDS_MAX: usize = 12;

/// The most letters of a word without spaces at which a match can begin. Each stores the rest of the word.
const UNSPACED_LETTERS_MAX: usize = 40;

/// Words that people add to a name, or write as `&`.
const OPTIONAL_WORDS: [&str; 3] = ["hotel", "the", "and"];

/// How a hotel matches a text, the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NameMatch {
    /// The text is the name, optionally followed by the town.
    Exact,
    /// The name begins with the text.
    Prefix,
    /// Each word of the text begins a word of the name.
    Words,
    /// Some words of the text are those of the town.
    WithTown,
}

#[derive(Debug)]
struct Entry {
    id: HotelId,
    merit: u16,
    /// Normalized.
    name: Arc<str>,
    /// Normalized: the town as the hotel writes it, then its English name if that differs.
    town: Box<str>,
}

/// The first bits of a hotel's id, and its number. The ids decide the order, because numbers differ between replicas.
type Posting = (u32, u32);

#[derive(Debug, Default)]
pub(crate) struct HotelNames {
    /// By number.
    entries: Vec<Option<Entry>>,
    names: BTreeMap<(Arc<str>, HotelId), u32>,
    /// For each word of a name or a town, its hotels in order.
    words: BTreeMap<Box<str>, Vec<Posting>>,
}

impl HotelNames {
    pub(super) fn insert(&mut self, listing: &Listing, number: u32) {
        let mut towns = vec![normalize(town_name(&listing.town)), normalize(listing.city_name)];
        towns.dedup();
        let name = normalize(&listing.name).into();
        let town = towns.join(" ").trim_end().into();
        let entry = Entry { id: listing.id, merit: listing.merit, name, town };
        self.names.insert((entry.name.clone(), entry.id), number);
        let posting = entry.posting(number);
        for word in words(&entry.name).chain(words(&entry.town)) {
            let postings = self.words.entry(word.into()).or_default();
            if let Err(at) = postings.binary_search(&posting) {
                postings.insert(at, posting);
            }
        }
        let at = number as usize;
        self.entries.resize_with(self.entries.len().max(at + 1), || None);
        self.entries[at] = Some(entry);
    }

    pub(super) fn remove(&mut self, number: u32) {
        let Some(entry) = self.entries.get_mut(number as usize).and_then(Option::take) else { return };
        self.names.remove(&(entry.name.clone(), entry.id));
        for word in words(&entry.name).chain(words(&entry.town)) {
            let Some(postings) = self.words.get_mut(word) else { continue };
            if let Ok(at) = postings.binary_search(&entry.posting(number)) {
                postings.remove(at);
            }
            if postings.is_empty() {
                self.words.remove(word);
            }
        }
    }

    pub(super) fn contains(&self, number: u32) -> bool {
        self.entry(number)
            .is_some_and(|entry| self.names.get(&(entry.name.clone(), entry.id)) == Some(&number))
    }

    /// The numbers of at most `limit` hotels that match a normalized text, the best match first.
    pub fn find(&self, text: &str, limit: usize) -> Vec<(u32, NameMatch)> {
        if text.is_empty() {
            return Vec::new();
        }
        let mut sought: Vec<&str> = text.split(' ').take(WORDS_MAX).collect();
        if sought.iter().any(|word| !OPTIONAL_WORDS.contains(word)) {
            sought.retain(|word| !OPTIONAL_WORDS.contains(word));
        }
        let by_beginning = self.names.range((Arc::from(text), HotelId(0))..);
        let by_beginning =
            by_beginning.take_while(|((name, _), _)| name.starts_with(text)).take(BY_BEGINNING_MAX);
        let by_word = self.postings(self.rarest(&sought)).flatten().take(BY_WORD_MAX);
        let numbers = by_beginning.map(|(_, number)| *number).chain(by_word.map(|(_, number)| *number));
        let matching = numbers.filter_map(|number| {
            let entry = self.entry(number)?;
            Some((entry.matches(text, &sought)?, Reverse(entry.merit), entry.name.len(), entry.id, number))
        });
        let mut ranked: Vec<_> = matching.collect();
        ranked.sort_unstable();
        ranked.dedup();
        ranked.into_iter().take(limit).map(|(how, .., number)| (number, how)).collect()
    }

    /// The word with which the words of the fewest hotels begin.
    fn rarest<'a>(&self, sought: &[&'a str]) -> &'a str {
        let count = |word: &str| self.postings(word).take(BY_WORD_MAX).map(Vec::len).sum::<usize>();
        match sought {
            [only] => only,
            several => several.iter().copied().min_by_key(|word| count(word)).unwrap_or_default(),
        }
    }

    fn postings(&self, beginning: &str) -> impl Iterator<Item = &Vec<Posting>> {
        let words = self.words.range::<str, _>((Bound::Included(beginning), Bound::Unbounded));
        words.take_while(move |(word, _)| word.starts_with(beginning)).map(|(_, postings)| postings)
    }

    fn entry(&self, number: u32) -> Option<&Entry> {
        self.entries.get(number as usize)?.as_ref()
    }
}

impl Entry {
    fn posting(&self, number: u32) -> Posting {
        ((self.id.0 >> 96) as u32, number)
    }

    fn matches(&self, text: &str, sought: &[&str]) -> Option<NameMatch> {
        let rest = text.strip_prefix(&*self.name);
        let is_town = |rest: &str| format!(" {} ", self.town).contains(&format!("{rest} "));
        if rest.is_some_and(|rest| rest.is_empty() || (rest.starts_with(' ') && is_town(rest))) {
            return Some(NameMatch::Exact);
        }
        if self.name.starts_with(text) {
            return Some(NameMatch::Prefix);
        }
        let has = |text: &str, beginning: &str| words(text).any(|word| word.starts_with(beginning));
        let mut in_name = 0;
        for word in sought {
            if has(&self.name, word) {
                in_name += 1;
            } else if !has(&self.town, word) {
                return None;
            }
        }
        (in_name > 0).then_some(if in_name == sought.len() { NameMatch::Words } else { NameMatch::WithTown })
    }
}

/// The words of a normalized text. In scripts without spaces, a word may begin at any letter.
fn words(text: &str) -> impl Iterator<Item = &str> {
    // Thai, Lao, Burmese, Khmer, Japanese and Chinese.
    let is_unspaced = |letter: char| matches!(letter, '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' | '\u{3040}'..='\u{9fff}');
    text.split(' ').flat_map(move |word| {
        let letters = if word.is_ascii() { 1 } else { UNSPACED_LETTERS_MAX };
        let starts =
            word.char_indices().take(letters).filter(move |(at, letter)| *at == 0 || is_unspaced(*letter));
        starts.map(move |(at, _)| &word[at..])
    })
}
