//! Building the index from the store.

use std::collections::BTreeSet;
use std::panic::resume_unwind;
use std::sync::mpsc::sync_channel;

use contracts::search::Night;
use domain::{Date, Hotel, HotelId, RoomTypeId};
use gazetteer::Cities;
use group::View;

use super::{CityHotels, Index};
use crate::places::Listing;
use crate::reviews::rated;
use crate::state::{AS_OF, HOTELS, NIGHTS, PHOTOS, StoredHotel, date_of, with_photos};

/// Hotels that the reader passes on at a time: waking the other thread for each costs half as much as reading it.
const BATCH_HOTELS: usize = 64;
/// Batches that are read ahead.
const READ_AHEAD: usize = 2;

/// The stored data of a hotel, decoded.
struct HotelRows {
    profile: Hotel,
    nights: Vec<(RoomTypeId, Date, Night)>,
}

impl HotelRows {
    fn read(view: &View<'_>, id: HotelId, stored: &StoredHotel) -> Self {
        let mut nights = Vec::new();
        for ((_, room_type, row), stored) in view.scan(&NIGHTS, &(id,)) {
            nights.extend(stored.into_iter().map(|night| (room_type, date_of(row, night.day), night.night)));
        }
        let profile = rated(stored.profile.clone(), |counter| view.get(counter, &id));
        Self { profile: with_photos(profile, &view.get(&PHOTOS, &id).unwrap_or_default()), nights }
    }
}

impl Index {
    /// Builds the index from the store. Reading the rows takes as long as indexing them, so each has a thread.
    pub fn from_store(view: &View<'_>, cities: &Cities) -> Self {
        let mut index = Self { as_of: view.get(&AS_OF, &0).unwrap_or_default(), ..Self::default() };
        let mut namesakes = BTreeSet::new();
        std::thread::scope(|scope| {
            let (sender, batches) = sync_channel(READ_AHEAD);
            let reader = scope.spawn(move || {
                let mut hotels = view.all(&HOTELS).map(|(id, stored)| HotelRows::read(view, id, &stored));
                loop {
                    let batch: Vec<HotelRows> = hotels.by_ref().take(BATCH_HOTELS).collect();
                    let is_last = batch.len() < BATCH_HOTELS;
                    if sender.send(batch).is_err() || is_last {
                        return;
                    }
                }
            });
            for HotelRows { profile, nights } in batches.into_iter().flatten() {
                let listing = Listing::new(cities, &profile);
                let hotel = index.new_hotel(cities, &profile, &listing, nights);
                let number = index.push(hotel);
                namesakes.extend(index.places.set(number, profile.active.then_some(listing)));
            }
            // With the fault that it found, if the store failed.
            reader.join().unwrap_or_else(|panic| resume_unwind(panic));
        });
        for namesakes in namesakes {
            for (number, location) in index.places.form_towns(cities, namesakes) {
                index.hotels[number as usize].move_to(location);
            }
        }
        let listed = index.active_by_city(|_| true).into_iter();
        index.cities = listed.map(|(city, hotels)| (city, CityHotels::new(&hotels))).collect();
        index
    }

    /// Adds a hotel with its calendar from the store.
    pub fn add_stored(&mut self, view: &View<'_>, cities: &Cities, id: HotelId, stored: &StoredHotel) {
        let hotel = HotelRows::read(view, id, stored);
        self.set_hotel(cities, &hotel.profile, hotel.nights);
    }
}
