//! The comparison of a hotel's records with those at Beds24.

use beds24_stand_in::{Amounts, Stay};
use contracts::channels::SENT_NIGHTS;
use contracts::reservations::{Ari, GetAri, Nights, Status};
use serde_json::json;

use super::hotel::{Hotel, ROOMS, staff};

impl Hotel {
    /// Each portal booking is one reservation, with its rooms, dates, guests and money. Returns their number.
    pub fn compare_bookings(&self) -> Result<usize, String> {
        let mut found = Vec::new();
        for reservation in self.reservations() {
            let Some((_, reference)) = reservation.origin.source.external_id() else { continue };
            let stays =
                reservation.stays.iter().filter(|_| reservation.status() != Status::Cancelled).map(|stay| {
                    let at = ROOMS
                        .iter()
                        .position(|(name, _)| self.room_type(name) == stay.last_night().room_type);
                    Stay {
                        room: self.rooms[at.unwrap()],
                        arrival: stay.check_in().civil(),
                        departure: stay.check_out().civil(),
                        adults: stay.adults.into(),
                        price: stay.nights.iter().map(|night| night.price).sum(),
                    }
                });
            let totals = reservation.totals();
            let amounts = Amounts {
                charges: totals.charges,
                collected: reservation.folio.collected(),
                due: totals.balance,
            };
            found.push((reference.to_owned(), stays.collect(), amounts));
        }
        let count = found.len();
        self.network.account.lock().compare(found).map(|()| count)
    }

    /// Each booking and request at Beds24 takes its room here, and no room is taken without one or a hold.
    pub fn compare_rooms(&self) -> Result<(), String> {
        for ((name, rooms), room) in ROOMS.into_iter().zip(&self.rooms) {
            for (date, night) in self.sent_nights().each().zip(self.ari(name).nights) {
                let most = i64::from(rooms) - self.network.account.lock().booked(*room, date.civil());
                let held = self.holds.iter().filter(|(_, room_type, nights)| {
                    *room_type == self.room_type(name) && nights.from <= date && date <= nights.to
                });
                let least = if night.restrictions.closed { 0 } else { most - held.count() as i64 };
                if !(least..=most.max(0)).contains(&i64::from(night.available)) {
                    return Err(format!(
                        "{name} has {night:?} on {date}, instead of {least} to {most} rooms"
                    ));
                }
            }
        }
        Ok(())
    }

    /// Beds24 has the hotel's ARI.
    pub fn compare_calendars(&self) -> Result<(), String> {
        let nights = self.sent_nights();
        for ((name, _), room) in ROOMS.into_iter().zip(&self.rooms) {
            let ari = self.ari(name);
            let days = self.network.control(
                "calendar",
                json!({ "roomId": room, "from": nights.from.civil(), "to": nights.to.civil() }),
            );
            for (at, night) in ari.nights.iter().enumerate() {
                let (day, rules) = (&days[at], night.restrictions);
                let rates = [0, 1].map(|plan| &ari.plans[plan].nights[at]);
                let prices = rates.map(|rate| rate.amounts[1].filter(|_| !rate.restrictions.closed));
                let is_closed = prices == [None, None];
                let bars = |action| day["override"].as_str().unwrap().contains(action);
                let available = if is_closed { 0 } else { i64::from(night.available) };
                let agrees = day["numAvail"].as_i64().unwrap().max(0) == available
                    && ["price1", "price2"]
                        .map(|price| day[price].as_f64().map(|price| (price * 100.0).round() as i64))
                        == prices
                    && bars("CheckOut") == rules.closed_to_departure
                    && (is_closed || bars("CheckIn") == rules.closed_to_arrival)
                    && (is_closed || rules.closed_to_arrival || day["minStay"] == rules.min_stay);
                if !agrees {
                    return Err(format!(
                        "the calendars differ: {name} has {night:?} for {prices:?}, and Beds24 {day}"
                    ));
                }
            }
        }
        Ok(())
    }

    /// The last night is left out, because it may have come into range a moment ago.
    fn sent_nights(&self) -> Nights {
        Nights { from: self.today(), to: self.today().plus_days(SENT_NIGHTS - 2) }
    }

    fn ari(&self, name: &str) -> Ari {
        let request = GetAri { hotel: self.id, room_type: self.room_type(name), nights: self.sent_nights() };
        self.network.groups.reservations.call(&staff(), request).unwrap()
    }
}
