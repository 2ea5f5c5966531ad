//! The portals' guests in seeded tests, and the reservations that a hotel must have as a result.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde_json::json;

use crate::account::Account;
use crate::http::dates;

/// One room of a portal's booking.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stay {
    pub room: u64,
    pub arrival: Date,
    pub departure: Date,
    pub adults: u64,
    /// In hundredths.
    pub price: i64,
}

impl Account {
    /// A guest books, changes or cancels, within the twelve nights from `first`. `below` draws a number below its argument.
    /// Returns the action and its result, for a trace.
    pub fn act_as_guest(
        &mut self,
        now_ms: i64,
        first: Date,
        below: &mut dyn FnMut(usize) -> usize,
    ) -> String {
        let live: Vec<_> =
            self.bookings.values().rev().filter(|booking| booking.status != "cancelled").collect();
        // Often the newest, so that a booking changes twice in one second.
        let chosen = live.get(below(2) * below(live.len().max(1)));
        let (action, channel, arrival) = (below(12), ["booking", "airbnb", "expedia"][below(3)], below(8));
        let [mut one, two, three] = [(); 3].map(|()| {
            let arrival = arrival + below(2);
            json!({
                "roomId": self.rooms.keys().nth(below(self.rooms.len())),
                "arrival": dates(first).nth(arrival),
                "departure": dates(first).nth(arrival + 1 + below(4)),
                "numAdult": 1 + below(2),
                "price": (5_000 + below(40_000)) as f64 / 100.0,
            })
        });
        let (name, body) = match (chosen, action) {
            (Some(booking), 0) => ("cancel", json!({ "reference": booking.reference })),
            (Some(booking), 1) => ("modify", json!({ "id": booking.id, "status": "cancelled" })),
            (Some(booking), 2) => ("modify", json!({ "id": booking.id, "price": one["price"] })),
            (Some(booking), 3 | 4) => {
                one["id"] = booking.id.into();
                ("modify", one)
            }
            (Some(booking), 5) => (
                "book",
                json!({ "channel": booking.fields["channel"], "reference": booking.reference, "rooms": [one] }),
            ),
            _ => {
                let rooms = &[one, two, three][..1 + below(2) * below(3)];
                let reference = format!("P{}", self.bookings.len());
                (
                    "book",
                    json!({ "channel": channel, "reference": reference, "rooms": rooms, "force": below(10) == 0 }),
                )
            }
        };
        format!("{name} {body}: {:?}", self.control(now_ms, name, &body).map(drop))
    }

    /// The rooms of each booking that is not cancelled, by the portal's number, in order.
    pub fn stays(&self) -> BTreeMap<String, Vec<Stay>> {
        let mut stays = BTreeMap::<_, Vec<_>>::new();
        for booking in self.bookings.values().filter(|booking| booking.status != "cancelled") {
            stays.entry(booking.reference.clone()).or_default().push(Stay {
                room: booking.room,
                arrival: booking.arrival,
                departure: booking.departure,
                adults: booking.fields["numAdult"].as_u64().unwrap_or(0),
                price: (booking.fields["price"].as_f64().unwrap_or(0.0) * 100.0).round() as i64,
            });
        }
        stays.values_mut().for_each(|stays| stays.sort());
        stays
    }

    /// Compares [`Account::stays`] with a hotel's reservations, of which the cancelled ones have no stays.
    ///
    /// # Errors
    /// The first booking that is lost, doubled or different.
    pub fn compare(&self, reservations: Vec<(String, Vec<Stay>)>) -> Result<(), String> {
        let mut found = BTreeMap::new();
        for (reference, mut stays) in reservations {
            stays.sort();
            let is_known = self.bookings.values().any(|booking| booking.reference == reference);
            if found.insert(reference.clone(), stays).is_some() || !is_known {
                return Err(format!("booking {reference} is doubled"));
            }
        }
        let mut booked = self.stays();
        for (reference, stays) in found {
            let expected = booked.remove(&reference).unwrap_or_default();
            if stays != expected {
                return Err(format!("booking {reference} has {stays:?} instead of {expected:?}"));
            }
        }
        booked.keys().next().map_or(Ok(()), |reference| Err(format!("booking {reference} is lost")))
    }
}
