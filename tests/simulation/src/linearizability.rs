//! Whether the holds of one night could have happened one after the other, each at some moment between its call and its reply.
//!
//! Source: Wing, Gong: Testing and verifying concurrent objects (1993), with the memory of failed states by Lowe (2017).

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// An operation with its result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Operation {
    Held,
    SoldOut,
    Cancelled,
    Read { taken: u32 },
}

#[derive(Debug, Clone)]
pub struct Completed {
    pub operation: Operation,
    pub during: RangeInclusive<i64>,
}

impl Operation {
    /// The rooms that are taken after it; `None` if it would have had another result.
    fn apply(self, taken: u32, rooms: u32) -> Option<u32> {
        match self {
            Self::Held => (taken < rooms).then_some(taken + 1),
            Self::SoldOut => (taken >= rooms).then_some(taken),
            Self::Cancelled => taken.checked_sub(1),
            Self::Read { taken: seen } => (seen == taken).then_some(taken),
        }
    }
}

/// For a night with `rooms` rooms, none of which is taken at first.
pub fn is_linearizable(history: &[Completed], rooms: u32) -> bool {
    // The operations that are left decide how many rooms are taken.
    let (mut seen, mut states) = (BTreeSet::new(), vec![(Vec::from_iter(0..history.len()), 0)]);
    while let Some((left, taken)) = states.pop() {
        let Some(first_reply) = left.iter().map(|at| *history[*at].during.end()).min() else { return true };
        for next in left.iter().filter(|at| *history[**at].during.start() <= first_reply) {
            let rest: Vec<_> = left.iter().copied().filter(|at| at != next).collect();
            if let Some(taken) = history[*next].operation.apply(taken, rooms)
                && seen.insert(rest.clone())
            {
                states.push((rest, taken));
            }
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::Operation::{Cancelled, Held, Read, SoldOut};
    use super::*;

    #[test]
    fn only_operations_that_overlap_may_be_reordered() {
        for (history, expected) in [
            (vec![(Held, 0..=5), (Read { taken: 0 }, 3..=9)], true),
            (vec![(Held, 0..=5), (Read { taken: 0 }, 6..=9)], false),
            (vec![(Held, 0..=5), (Held, 0..=5)], false),
            (vec![(Held, 0..=1), (Held, 2..=5), (Cancelled, 4..=9), (SoldOut, 10..=11)], true),
            (vec![(Held, 0..=1), (Cancelled, 2..=3), (SoldOut, 4..=5)], false),
        ] {
            let history: Vec<_> =
                history.into_iter().map(|(operation, during)| Completed { operation, during }).collect();
            assert_eq!(is_linearizable(&history, 1), expected, "{history:?}");
        }
    }
}
