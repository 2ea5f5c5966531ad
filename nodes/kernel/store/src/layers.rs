//! Layers of rows: of several rows with the same key, the one in the uppermost layer applies.

use std::cmp::Ordering;
use std::iter::Peekable;

/// A keyed item: a row, or a change to one.
pub(crate) trait Keyed {
    /// `None` for an error, which comes first.
    fn key(&self) -> Option<&[u8]>;
}

impl<R: Keyed, E> Keyed for Result<R, E> {
    fn key(&self) -> Option<&[u8]> {
        self.as_ref().ok()?.key()
    }
}

/// Merges two layers that are sorted by key, descending if `reverse`.
pub(crate) struct Layers<I: Iterator, J: Iterator> {
    upper: Peekable<I>,
    lower: Peekable<J>,
    reverse: bool,
}

impl<I: Iterator, J: Iterator> Layers<I, J> {
    pub(crate) fn new(upper: I, lower: J, reverse: bool) -> Self {
        Self { upper: upper.peekable(), lower: lower.peekable(), reverse }
    }
}

impl<T: Keyed, I: Iterator<Item = T>, J: Iterator<Item = T>> Iterator for Layers<I, J> {
    type Item = T;

    fn next(&mut self) -> Option<T> {
        let (Some(upper), Some(lower)) = (self.upper.peek(), self.lower.peek()) else {
            return self.upper.next().or_else(|| self.lower.next());
        };
        match order(upper, lower, self.reverse) {
            Ordering::Less => self.upper.next(),
            Ordering::Greater => self.lower.next(),
            Ordering::Equal => {
                self.lower.next();
                self.upper.next()
            }
        }
    }
}

/// Merges sorted sources of which no two have the same key.
pub(crate) struct Union<I: Iterator> {
    sources: Vec<I>,
    /// The next item of each source that has one, with the position of the source. The last comes first.
    heads: Vec<(I::Item, usize)>,
    reverse: bool,
}

impl<I: Iterator<Item: Keyed>> Union<I> {
    /// The sources are in ascending order, or descending if `reverse`.
    pub(crate) fn new(sources: impl Iterator<Item = I>, reverse: bool) -> Self {
        let mut union = Self { sources: sources.collect(), heads: Vec::new(), reverse };
        (0..union.sources.len()).for_each(|source| union.advance(source));
        union
    }

    fn advance(&mut self, source: usize) {
        if let Some(item) = self.sources[source].next() {
            let at = self.heads.partition_point(|(head, _)| order(&item, head, self.reverse).is_lt());
            self.heads.insert(at, (item, source));
        }
    }
}

impl<I: Iterator<Item: Keyed>> Iterator for Union<I> {
    type Item = I::Item;

    fn next(&mut self) -> Option<I::Item> {
        let (item, source) = self.heads.pop()?;
        self.advance(source);
        Some(item)
    }
}

/// Which of two comes first.
fn order(one: &impl Keyed, other: &impl Keyed, reverse: bool) -> Ordering {
    match (one.key(), other.key()) {
        (None, _) => Ordering::Less,
        (_, None) => Ordering::Greater,
        (Some(one), Some(other)) if reverse => other.cmp(one),
        (Some(one), Some(other)) => one.cmp(other),
    }
}
