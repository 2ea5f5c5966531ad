//! The stored nights of a portal's calendar feed.

use contracts::channels::booking_key;
use contracts::reservations::{NightSet, Source};
use domain::{FeedId, RoomId};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FeedState {
    pub id: FeedId,
    pub room: RoomId,
    pub channel: String,
    /// By the server's clock.
    pub stale_at: Timestamp,
    pub nights: FeedNights,
}

/// Its times are by the hotel's clock.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FeedNights {
    /// The closures, with past ones.
    pub closed: NightSet,
    /// The closed nights that could not be sold here when the portal closed them, and so may be echoes.
    pub doubtful: NightSet,
    /// The nights that the portal last read from our feed.
    pub published: NightSet,
    /// The nights in the feed that the portal had read from ours first. They are not closed.
    pub echoes: NightSet,
    /// When the portal last read that an echo is free.
    pub withdrawn_at: Timestamp,
    /// Closed nights that the feed has dropped, and the milliseconds for which its fetches have agreed on that.
    pub reopening: Vec<(NightSet, i64)>,
    /// `None` after a failed fetch.
    pub read_at: Option<Timestamp>,
    /// The number of unreadable events, and how many of them staff has seen.
    pub unreadable: u32,
    pub unreadable_seen: u32,
    /// For the tasks: the nights that were reopened after a wait, and those that were dropped under a stay of the portal.
    pub reopened: NightSet,
    pub dropped: NightSet,
    /// The possible double bookings that staff has checked.
    pub checked: NightSet,
}

impl FeedState {
    /// Whether a reservation was made at this portal.
    pub fn is_source(&self, source: &Source) -> bool {
        source.external_id().is_some_and(|(name, _)| booking_key(name, "") == booking_key(&self.channel, ""))
    }
}

impl FeedNights {
    /// All nights of [`Self::reopening`].
    pub fn waiting(&self) -> NightSet {
        self.reopening.iter().flat_map(|(nights, _)| nights.periods()).copied().collect()
    }
}
