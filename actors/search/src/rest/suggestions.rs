//! Pages of suggestions. Their order depends on how many are asked for, so a cursor holds those that were shown.

use edge::{ApiError, Cursor, Cursors, Limit, ListCursors, Page};
use protocol::codec;
use serde::Serialize;

/// The request for one page. The list ends after [`Limit::MAX`] suggestions.
pub(super) struct Suggestions<'a> {
    cursors: ListCursors<'a>,
    /// Hashes of the ids on earlier pages.
    shown: Vec<u32>,
    limit: usize,
}

impl<'a> Suggestions<'a> {
    /// `list` is the operation with its filters.
    pub fn new(
        cursors: &'a Cursors,
        list: &impl Serialize,
        limit: Limit,
        cursor: Option<Cursor>,
    ) -> Result<Self, ApiError> {
        let cursors = cursors.list(list);
        Ok(Self { shown: cursors.decode(cursor)?.unwrap_or_default(), cursors, limit: limit.get() })
    }

    /// How many to ask for. One more than is shown tells whether there is a next page.
    pub fn wanted(&self) -> u8 {
        (self.shown.len() + self.limit + 1).min(Limit::MAX.into()) as u8
    }

    pub fn into_page<T>(mut self, suggestions: impl Iterator<Item = T>, id: fn(&T) -> &String) -> Page<T> {
        let hash = |item: &T| codec::hash128(&[id(item).as_bytes()]) as u32;
        let mut items: Vec<T> = suggestions.filter(|item| !self.shown.contains(&hash(item))).collect();
        let has_more = items.len() > self.limit;
        items.truncate(self.limit);
        self.shown.extend(items.iter().map(hash));
        Page::new(items, has_more.then(|| self.cursors.encode(&self.shown)))
    }
}
