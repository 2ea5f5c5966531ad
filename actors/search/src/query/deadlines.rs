//! When free cancellation ends.

use std::cell::Cell;

use contracts::search::FindHotels;
use domain::{Date, TimeOfDay};
use protocol::Timestamp;

use crate::index::{CheapestOffer, Index, IndexedHotel, Plan};

/// Computes when free cancellation ends. The last beginning of check-in is cached, since the hotels of a city are usually in one
/// time zone, and many have the same time.
pub(super) struct Deadlines<'a> {
    now: Timestamp,
    index: &'a Index,
    check_in: Option<Date>,
    known: Cell<Option<((u16, TimeOfDay), Timestamp)>>,
}

impl<'a> Deadlines<'a> {
    pub fn new(now: Timestamp, index: &'a Index, request: &FindHotels) -> Self {
        let check_in = request.stay.map(|stay| stay.check_in());
        Self { now, index, check_in, known: Cell::new(None) }
    }

    /// The earliest of the rooms of an offer.
    pub fn of_offer(&self, hotel: &IndexedHotel, offer: &CheapestOffer) -> Option<Timestamp> {
        let first = self.of_plan(hotel, hotel.offered(offer).1);
        hotel.others(offer).map(|(_, plan)| self.of_plan(hotel, plan)).fold(first, Ord::min)
    }

    /// None without a stay, and if cancellation is not free any more.
    pub fn of_plan(&self, hotel: &IndexedHotel, plan: &Plan) -> Option<Timestamp> {
        let hours = plan.free_until_hours?;
        let start = match self.known.get() {
            Some((time, start)) if time == (hotel.zone, hotel.check_in) => start,
            _ => {
                let (hour, minute) = hotel.check_in.parts();
                let check_in = self.check_in?.civil().at(hour, minute, 0, 0);
                let start = self.index.zone(hotel).to_timestamp(check_in).ok()?;
                let start = Timestamp(start.as_millisecond());
                self.known.set(Some(((hotel.zone, hotel.check_in), start)));
                start
            }
        };
        Some(start.plus_secs(-3600 * i64::from(hours))).filter(|deadline| *deadline > self.now)
    }
}
