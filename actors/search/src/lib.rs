//! Search for hotels: the places of the world, and their hotels with available rooms and prices.
//!
//! `reservations` owns the data and sends it here. Prices match its quotes exactly, since both use
//! `domain::pricing`; availability is current as of `as_of`. Each replica has an index in memory, which it builds from the
//! store when it is opened and updates after each turn.
//!
//! Invariants (see [`Search`]'s `violations` and `memory_violations`):
//! - the index matches the store exactly;
//! - every hotel belongs to one city, and every active hotel appears once in each sort order of its city;
//! - the towns that the gazetteer lacks are exactly those that active hotels name;
//! - an update never overwrites a later one, in whatever order they arrive;
//! - the rating of a hotel is computed from exactly its published reviews;
//! - each photo has its files.
//!
//! Deliberately absent: search in descriptions; exchange rates (prices are compared within a currency); editing hotels.

mod apply;
mod index;
mod invariants;
mod places;
mod query;
pub mod rest;
mod reviews;
mod state;

use std::sync::{PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use contracts::search::{Answer, Command, Night, Query, Refusal, Reply};
use domain::{Date, Hotel, HotelId, RoomTypeId};
use group::{Cost, Service, View};
use protocol::{Principal, Timestamp};
use serde::{Deserialize, Serialize};

use crate::index::Index;
use gazetteer::Cities;

/// The service of each [`group::handler`] in this crate.
type ThisService = Search;
type Turn<'a> = group::Turn<'a, Search>;

/// The service.
#[derive(Debug, Default)]
pub struct Search {
    cities: Cities,
    index: RwLock<Index>,
}

impl Search {
    /// A service with an empty index, until it is opened.
    pub fn new() -> Self {
        Self::default()
    }

    // A panic while the lock is held stops the replica, and `opened` rebuilds the index before it is read again.
    fn read(&self) -> RwLockReadGuard<'_, Index> {
        self.index.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Index> {
        self.index.write().unwrap_or_else(PoisonError::into_inner)
    }
}

/// There are no effects.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {}

/// There are no timers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Timer {}

/// A change of the index after a turn.
#[derive(Debug)]
pub enum Note {
    /// A hotel and its calendar.
    Hotel { profile: Box<Hotel>, nights: Vec<(RoomTypeId, Date, Night)> },
    /// Some nights of a room type.
    Nights { hotel: HotelId, room_type: RoomTypeId, nights: Vec<(Date, Night)> },
    /// Past nights of a room type were removed.
    Forgotten {
        hotel: HotelId,
        room_type: RoomTypeId,
        /// Nights before this one were removed.
        before: Date,
    },
    /// Changes of reservations are reflected up to this time.
    AsOf(Timestamp),
}

impl Service for Search {
    type Contract = contracts::search::Search;
    type Effect = Effect;
    type Timer = Timer;
    type Note = Note;

    const TREES: &[&[group::Declaration]] = &[state::TREES, reviews::TREES];
    const RULES: u32 = 2;

    fn apply(&self, turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
        command.dispatch(self, turn)
    }

    fn fire(&self, _turn: &mut Turn<'_>, timer: Timer) {
        match timer {}
    }

    fn redact(&self, turn: &Turn<'_>, reply: &mut Reply) {
        if let Reply::Review(review) = reply
            && !turn.has(&reviews::REVIEWS, &review.id)
        {
            review.erase();
        }
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query::query(view, self, caller, query)
    }

    fn try_query(
        &self,
        view: &View<'_>,
        caller: &Principal,
        query: &Query,
    ) -> Option<Result<Answer, Refusal>> {
        query::try_query(view, self, caller, query)
    }

    fn opened(&self, view: &View<'_>) {
        let index = Index::from_store(view, &self.cities);
        *self.write() = index;
    }

    fn committed(&self, notes: Vec<Note>) {
        let mut index = self.write();
        for note in notes {
            match note {
                Note::Hotel { profile, nights } => {
                    index.set_hotel(&self.cities, &profile, nights);
                }
                Note::Nights { hotel, room_type, nights } => index.set_nights(hotel, room_type, &nights),
                Note::Forgotten { hotel, room_type, before } => index.forget(hotel, room_type, before),
                Note::AsOf(at) => index.as_of = at,
            }
        }
    }

    /// Most queries of the index take microseconds. Only the profile of a hotel and reviews are read from the store.
    fn cost(query: &Query) -> Cost {
        match query {
            Query::GetHotel(_)
            | Query::ListReviews(_)
            | Query::ListPendingReviews(_)
            | Query::GetReviewOfStay(_)
            | Query::ListPhotos(_)
            | Query::CheckUpload(_)
            | Query::GetBrand(_)
            | Query::ListFewHotels(_)
            | Query::GetPhotoFile(_) => Cost::Disk,
            Query::ListSiteMap(_) => Cost::Heavy,
            Query::FindHotels(_)
            | Query::ListHotels(_)
            | Query::SuggestCities(_)
            | Query::SuggestDestinations(_)
            | Query::GetCity(_)
            | Query::ListTopCities(_)
            | Query::CountHotels(_)
            | Query::GetNightPrices(_) => Cost::Memory,
        }
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::violations(view, |hotel| self.read().hotel(hotel).is_some())
    }

    fn memory_violations(&self, view: &View<'_>, part: usize) -> Option<Vec<String>> {
        invariants::index_violations(view, &self.read(), &self.cities, part)
    }
}
