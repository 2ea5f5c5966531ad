//! Test clocks: staff creates, advances and deletes them at random.

use contracts::reservations::{AdvanceTestClock, CreateTestClock, DeleteTestClock, GetHotelTime};
use domain::{Date, HotelId};
use protocol::{Principal, Timestamp};
use reservations::{Reservations, zone};

use crate::Violation;
use crate::workload::fixtures::{PLACES, hotel_id, staff};
use crate::world::World;

impl World {
    /// Staff of a hotel creates, advances or deletes its test clock.
    pub fn turn_test_clock(&mut self) -> Result<(), Violation> {
        let hotel = hotel_id(self.rng.below(PLACES.len()));
        if !self.rng.chance(70) {
            return self.call::<Reservations, _>(&staff(hotel), DeleteTestClock { hotel }).map(|_| ());
        }
        // Minutes, so that some holds expire; or hours and days, so that guests arrive.
        let secs =
            if self.rng.chance(60) { self.rng.between(1, 1_500) } else { self.rng.between(1_500, 200_000) };
        let to = self.hotel_time(hotel)?.plus_secs(secs);
        if self.call::<Reservations, _>(&staff(hotel), AdvanceTestClock { hotel, to })?.is_err() {
            self.call::<Reservations, _>(&staff(hotel), CreateTestClock { hotel, to: Some(to) })?.ok();
        }
        Ok(())
    }

    /// The date at a hotel, by its test clock if it has one.
    pub fn hotel_date(&mut self, place: usize) -> Result<Date, Violation> {
        let now = self.hotel_time(hotel_id(place))?;
        Ok(zone::today(&zone::named(PLACES[place].2), now))
    }

    /// The time at a hotel.
    pub fn hotel_time(&mut self, hotel: HotelId) -> Result<Timestamp, Violation> {
        let time = self.call::<Reservations, _>(&Principal::anonymous(), GetHotelTime { hotel })?;
        time.map_err(|refused| format!("the time at {hotel}: {refused:?}"))
    }
}
