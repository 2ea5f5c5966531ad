//! Bounds how long a search locks the index. A change of the index waits for all searches, and later searches wait for that change.
//!
//! Most searches end within their allowance. A wider one notes the hotels that it could not price. These are priced one by one, each
//! under a lock of its own, and the search is repeated with their prices.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::sync::Arc;

use protocol::Timestamp;

use crate::index::{CheapestOffer, Index, IndexedHotel};

/// The allowance of a round, in units of [`IndexedHotel::effort`]: about two milliseconds.
pub(super) const EFFORT_MAX: usize = 60_000;
/// The hotels that are priced after the first round, which is enough for most pages. The number doubles with each round.
const FIRST_BATCH: usize = 24;

/// The price of a hotel and its cheapest offer; none if it does not match.
pub(super) type Priced = Option<(i64, Option<CheapestOffer>)>;

/// The progress of one search.
#[derive(Default)]
pub(super) struct Rounds {
    as_of: OnceCell<Timestamp>,
    /// Of this round.
    effort: Cell<usize>,
    /// The hotels that this round has skipped, in the order in which it needed them.
    skipped: RefCell<Vec<u32>>,
    /// By the number of the hotel. An offer refers to room types by position, so it is valid only for the same profile. Each profile has its
    /// own allocation of [`IndexedHotel::text`].
    known: BTreeMap<u32, (Arc<str>, Priced)>,
}

impl Rounds {
    /// The result of `price`, from now or from an earlier round. A hotel that is skipped counts as not matching.
    pub fn price(
        &self,
        number: u32,
        hotel: &IndexedHotel,
        effort: usize,
        price: impl FnOnce() -> Priced,
    ) -> Priced {
        match self.known.get(&number) {
            Some((profile, priced)) if Arc::ptr_eq(profile, &hotel.text) => return *priced,
            // Without an allowance, so that constant changes cannot keep the search from ending.
            Some(_) => return price(),
            None => self.effort.set(self.effort.get().saturating_add(effort)),
        }
        if self.effort.get() <= EFFORT_MAX {
            return price();
        }
        self.skipped.borrow_mut().push(number);
        None
    }

    /// [`Index::as_of`] in the first round. No price is older.
    pub fn as_of(&self, index: &Index) -> Timestamp {
        *self.as_of.get_or_init(|| index.as_of)
    }

    /// Whether this round has skipped no hotel. Otherwise its result is void.
    pub fn is_complete(&self) -> bool {
        self.skipped.borrow().is_empty()
    }

    /// Prices some of the skipped hotels, and begins the next round. `price` also returns the hotel's [`IndexedHotel::text`].
    pub fn advance(&mut self, price: impl Fn(u32) -> (Arc<str>, Priced)) {
        for number in self.skipped.take().into_iter().take(self.known.len().max(FIRST_BATCH)) {
            self.known.entry(number).or_insert_with(|| price(number));
        }
        self.effort.set(0);
    }
}
