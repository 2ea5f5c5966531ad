//! A closed day that was seen once keeps its hash, whichever replica answers.

use std::collections::BTreeMap;

use contracts::reservations::{DaySeal, ListClosedDays, Nights};
use domain::{Date, HotelId};
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::{PLACES, administrator, hotel_id};
use crate::world::World;

/// The closed days that were seen, by their hotel and date.
pub type Seals = BTreeMap<(HotelId, Date), DaySeal>;

/// The days that are read.
const DAYS: i32 = 120;

impl World {
    /// Reads the first closed days of each hotel, and compares them with those that were seen before.
    pub(crate) fn check_closed_days(&mut self) -> Result<(), Violation> {
        for hotel in (0..PLACES.len()).map(hotel_id) {
            let any = ListClosedDays { hotel, days: Nights { from: Date(0), to: Date(0) } };
            // The hotel may not be imported yet.
            let Ok(found) = self.call::<Reservations, _>(&administrator(), any)? else { continue };
            let from = found.books.first_day;
            let request = ListClosedDays { hotel, days: Nights { from, to: from.plus_days(DAYS) } };
            let found = self.call::<Reservations, _>(&administrator(), request)?;
            for seal in found.map_err(|refused| format!("{hotel}: {refused:?}"))?.items {
                let seen = *self.seals.entry((hotel, seal.date)).or_insert(seal);
                if seen != seal {
                    return Err(format!("{hotel}: a closed day has changed from {seen:?} to {seal:?}"));
                }
            }
        }
        Ok(())
    }
}
