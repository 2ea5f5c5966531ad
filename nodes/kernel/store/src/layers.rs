//! Layers of rows: of several rows with the same key, the one in the uppermost layer applies.

use std::cmp::Ordering;

use crate::fault::Fault;

/// A key and its value, or `None` if the row is removed.
pub(crate) type Found = Result<(Vec<u8>, Option<Vec<u8>>), Fault>;

/// Merges two layers that are sorted by key, descending if `reverse`. A fault comes first.
pub(crate) fn merge(
    upper: impl Iterator<Item = Found>,
    lower: impl Iterator<Item = Found>,
    reverse: bool,
) -> impl Iterator<Item = Found> {
    let mut upper = upper.peekable();
    let mut lower = lower.peekable();
    std::iter::from_fn(move || {
        let order = match (upper.peek(), lower.peek()) {
            (Some(Ok((one, _))), Some(Ok((other, _)))) if reverse => other.cmp(one),
            (Some(Ok((one, _))), Some(Ok((other, _)))) => one.cmp(other),
            (Some(Err(_)), _) | (_, None) => Ordering::Less,
            (_, Some(Err(_))) | (None, _) => Ordering::Greater,
        };
        if order.is_eq() {
            lower.next();
        }
        if order.is_le() { upper.next() } else { lower.next() }
    })
}

/// The items in their order, or from the last to the first.
pub(crate) fn directed<I: DoubleEndedIterator>(mut items: I, reverse: bool) -> impl Iterator<Item = I::Item> {
    std::iter::from_fn(move || if reverse { items.next_back() } else { items.next() })
}
