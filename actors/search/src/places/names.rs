//! The names that hotels give to towns and regions.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use contracts::search::CityMatchKind;
use gazetteer::{Misspelling, Rank, spellings, town_name};

use super::listing::Listing;
use super::regions;

/// The most names that are read for a beginning, and for a text with typing errors. They bound the time of a query.
const BEGINNINGS_MAX: usize = 100;
const SIMILAR_MAX: usize = 2_000;

/// The most later words by which a name is found. Each stores the rest of the name, so memory would grow with its square.
const LATER_WORDS_MAX: usize = 12;

/// The places that have a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Named {
    /// A city of the gazetteer, under an unusual name.
    City(Rank),
    /// The towns with these [`Listing::namesakes`].
    Towns(u64),
    /// The id of a region.
    Region(u64),
}

/// A normalized name, whether it lacks its first words, and its places.
type Key = (String, bool, Named);

/// The number of hotels that use each name.
#[derive(Debug, Default)]
pub(crate) struct PlaceNames(BTreeMap<Key, u32>);

impl PlaceNames {
    pub(super) fn insert(&mut self, listing: &Listing) {
        keys(listing).into_iter().for_each(|key| *self.0.entry(key).or_default() += 1);
    }

    pub(super) fn remove(&mut self, listing: &Listing) {
        for key in keys(listing) {
            if let Entry::Occupied(mut uses) = self.0.entry(key) {
                *uses.get_mut() -= 1;
                if *uses.get() == 0 {
                    uses.remove();
                }
            }
        }
    }

    pub(super) fn contains(&self, listing: &Listing) -> bool {
        keys(listing).iter().all(|key| self.0.contains_key(key))
    }

    /// The places with exactly this normalized name.
    pub fn exact(&self, name: &str) -> impl Iterator<Item = Named> {
        self.below(name).take_while(move |(known, is_part, _)| known == name && !is_part).map(|key| key.2)
    }

    /// The places of which a name or a later word begins with a normalized text; if there are none, those with similar names.
    pub fn inexact(&self, text: &str) -> Vec<(Named, CityMatchKind)> {
        let kind = |is_part: bool| if is_part { CityMatchKind::Word } else { CityMatchKind::Prefix };
        let mut places: Vec<_> =
            self.below(text).take(BEGINNINGS_MAX).map(|key| (key.2, kind(key.1))).collect();
        if let Some(misspelling) = Misspelling::new(text).filter(|_| places.is_empty()) {
            for beginning in misspelling.beginnings() {
                let similar =
                    self.below(&beginning).take(SIMILAR_MAX).filter(|key| misspelling.resembles(&key.0));
                places.extend(similar.map(|key| (key.2, CityMatchKind::Spelling)));
            }
        }
        // The gazetteer completes the names of its cities.
        places.retain(|(named, _)| !matches!(named, Named::City(_)));
        places
    }

    fn below(&self, text: &str) -> impl Iterator<Item = &Key> {
        let from = (text.to_owned(), false, Named::City(Rank(0)));
        self.0.range(from..).map(|(key, _)| key).take_while(move |key| key.0.starts_with(text))
    }
}

fn keys(listing: &Listing) -> Vec<Key> {
    let mut keys = Vec::new();
    let mut add = |name: &str, named: Named, with_parts: bool| {
        for spelling in spellings(name) {
            let parts = spelling.match_indices(' ').take(if with_parts { LATER_WORDS_MAX } else { 0 });
            keys.extend(parts.map(|(at, _)| (spelling[at + 1..].to_owned(), true, named)));
            keys.push((spelling, false, named));
        }
    };
    if let Some(namesakes) = listing.namesakes() {
        add(town_name(&listing.town), Named::Towns(namesakes), true);
        add(&listing.town, Named::Towns(namesakes), false);
    }
    if let Some(rank) = listing.city.filter(|_| !listing.is_usual_name) {
        add(&listing.town, Named::City(rank), false);
    }
    if let Some((name, id)) = listing.own_region.as_deref().zip(regions::own_id(listing)) {
        add(name, Named::Region(id), true);
    }
    keys
}
