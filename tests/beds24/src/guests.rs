//! The portals' guests in seeded tests, and the reservations that a hotel must have as a result.
//!
//! A booking's [`Terms`] decide both the items of its rows and the amounts that the hotel must have. No amount is read from the items.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde_json::{Value, json};

use crate::account::Account;
use crate::bookings::Booking;
use crate::calendar::number;
use crate::http::{dates, merged};

/// For each room, in hundredths. Every price is higher than both.
const DEPOSIT: i64 = 3_000;
const FEE: i64 = 4_000;
/// Subtypes of payments.
const CHANNEL_COLLECT: u32 = 202;
const STRIPE: u32 = 203;
const OFFERS: [(&str, Payment); 9] = [
    ("airbnb", Payment::AtPortal),
    ("airbnb", Payment::AtPortal),
    ("booking", Payment::AtHotel),
    ("booking", Payment::AtPortal),
    ("booking", Payment::DepositAtPortal),
    ("booking", Payment::DepositAtBeds24),
    ("booking", Payment::VirtualCard),
    ("expedia", Payment::DepositAtBeds24),
    ("expedia", Payment::VirtualCard),
];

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

/// The money of a portal's booking, in hundredths.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Amounts {
    /// The rooms and the fees.
    pub charges: i64,
    /// By the portal.
    pub collected: i64,
    /// From the guest or a virtual card.
    pub due: i64,
}

/// How a guest has booked.
#[derive(Clone, Copy)]
pub(crate) struct Terms {
    channel: &'static str,
    payment: Payment,
    began_as_request: bool,
}

#[derive(Clone, Copy)]
enum Payment {
    AtHotel,
    AtPortal,
    DepositAtPortal,
    DepositAtBeds24,
    VirtualCard,
}

impl Terms {
    /// The parts of a room's price, or of its fee, that the portal collects and that are paid at Beds24.
    fn prepaid(self, price: i64) -> (i64, i64) {
        match self.payment {
            Payment::AtHotel | Payment::VirtualCard => (0, 0),
            Payment::AtPortal => (price, 0),
            Payment::DepositAtPortal => (price.min(DEPOSIT), 0),
            Payment::DepositAtBeds24 => (0, price.min(DEPOSIT)),
        }
    }

    /// Gives `row` a price, and the items that go with it.
    fn priced(self, row: Value, price: i64) -> Value {
        let amount = |hundredths: i64| number(hundredths as f64 / 100.0);
        let (collected, paid) = self.prepaid(price);
        // Many accounts do not import Airbnb's payments.
        let payments: Vec<_> = [(CHANNEL_COLLECT, collected), (STRIPE, paid)]
            .into_iter()
            .filter(|(_, part)| *part > 0 && self.channel != "airbnb")
            .map(|(subtype, part)| json!({ "type": "payment", "subType": subtype, "amount": amount(part) }))
            .collect();
        let codes: &[&str] = match (self.channel, self.payment) {
            ("booking", Payment::AtPortal) => &["BOOKINGCOMBANKTRANS"],
            ("booking", Payment::VirtualCard) => &["BOOKINGCOMVIRTCARD"],
            ("expedia", Payment::VirtualCard) => &["EXPEDIACOLLECT", "VIRTUALCARD"],
            _ => &[],
        };
        let codes: Vec<_> = codes.iter().map(|code| json!({ "code": code })).collect();
        merged(row, &json!({ "price": amount(price), "invoiceItems": payments, "infoItems": codes }))
    }
}

impl Account {
    /// A guest books, changes or cancels within the twelve nights from `first`, or a host answers a request or cancels. `below` draws a
    /// number below its argument. Returns the actions and their results, for a trace.
    pub fn act_as_guest(
        &mut self,
        now_ms: i64,
        first: Date,
        below: &mut dyn FnMut(usize) -> usize,
    ) -> String {
        let action = below(14);
        let [one, two, three] = {
            let arrival = below(8);
            [(); 3].map(|()| {
                let arrival = arrival + below(2);
                let room = json!({
                    "roomId": self.rooms.keys().nth(below(self.rooms.len())),
                    "arrival": dates(first).nth(arrival),
                    "departure": dates(first).nth(arrival + 1 + below(4)),
                    "numAdult": 1 + below(2),
                });
                (room, 5_000 + below(40_000) as i64)
            })
        };
        let live = self.bookings.values().rev().filter(|booking| booking.status != "cancelled");
        let live: Vec<_> = live.filter(|booking| action != 6 || booking.status == "request").collect();
        // Often the newest, so that a booking changes twice in one second.
        let chosen = live.get(below(2) * below(live.len().max(1))).filter(|_| action < 7);
        let chosen = chosen.and_then(|booking| Some((*booking, *self.terms.get(&booking.reference)?)));
        let orders = if let Some((booking, terms)) = chosen {
            self.change(booking, terms, action, one, below(3))
        } else {
            let (channel, payment) = OFFERS[below(OFFERS.len())];
            let terms = Terms { channel, payment, began_as_request: channel == "airbnb" && below(3) > 0 };
            let status = json!({ "status": if terms.began_as_request { "request" } else { "new" } });
            let rooms = [one, two, three].map(|(room, price)| terms.priced(merged(room, &status), price));
            let rooms = &rooms[..1 + below(2) * below(3)];
            let (reference, force) = (format!("P{}", self.bookings.len()), below(10) == 0);
            let order = json!({ "channel": channel, "reference": reference, "rooms": rooms, "force": force });
            self.terms.insert(reference, terms);
            vec![("book", order)]
        };
        let perform = |(name, body): (&str, Value)| {
            format!("{name} {body}: {:?}", self.control(now_ms, name, &body).map(drop))
        };
        orders.into_iter().map(perform).collect::<Vec<_>>().join("; ")
    }

    /// The rooms of each booking that is a sale, by the portal's number, in order.
    pub fn stays(&self) -> BTreeMap<String, Vec<Stay>> {
        let mut stays = BTreeMap::<_, Vec<_>>::new();
        for booking in self.bookings.values().filter(|booking| booking.is_sale()) {
            stays.entry(booking.number()).or_default().push(Stay {
                room: booking.room,
                arrival: booking.arrival,
                departure: booking.departure,
                adults: booking.fields["numAdult"].as_u64().unwrap_or(0),
                price: price(booking),
            });
        }
        stays.values_mut().for_each(|stays| stays.sort());
        stays
    }

    /// The rooms that bookings and requests take on a night.
    pub fn booked(&self, room: u64, night: Date) -> i64 {
        self.rooms[&room].days.get(&night).map_or(0, |day| day.booked)
    }

    /// Compares the bookings with a hotel's reservations, of which the cancelled ones have no stays. Amounts are compared for those of
    /// [`Account::act_as_guest`].
    ///
    /// # Errors
    /// The first booking that is lost, doubled or different.
    pub fn compare(&self, reservations: Vec<(String, Vec<Stay>, Amounts)>) -> Result<(), String> {
        let mut found = BTreeMap::new();
        for (reference, mut stays, amounts) in reservations {
            stays.sort();
            let is_known = self.bookings.values().any(|booking| booking.number() == reference);
            if found.insert(reference.clone(), (stays, amounts)).is_some() || !is_known {
                return Err(format!("booking {reference} is doubled"));
            }
        }
        let mut booked = self.stays();
        for (reference, (stays, _)) in &found {
            let expected = booked.remove(reference).unwrap_or_default();
            if *stays != expected {
                return Err(format!("booking {reference} has {stays:?} instead of {expected:?}"));
            }
        }
        if let Some(reference) = booked.keys().next() {
            return Err(format!("booking {reference} is lost"));
        }
        for (reference, terms) in &self.terms {
            let amounts = found.get(reference).map(|(_, amounts)| *amounts).unwrap_or_default();
            let expected = self.amounts(reference, *terms);
            if amounts != expected {
                return Err(format!(
                    "the money differs: booking {reference} has {amounts:?} instead of {expected:?}"
                ));
            }
        }
        Ok(())
    }

    /// The control actions that change `booking`, or all rooms with its number. `variant` is below 3.
    fn change(
        &self,
        booking: &Booking,
        terms: Terms,
        action: usize,
        (room, price): (Value, i64),
        variant: usize,
    ) -> Vec<(&'static str, Value)> {
        let own = json!({ "id": booking.id });
        let all = self
            .bookings
            .values()
            .filter(|row| row.reference == booking.reference && row.status != "cancelled");
        let cancel = |row: &Booking, by: &str, fee: i64| {
            ("modify", terms.priced(json!({ "id": row.id, "status": "cancelled", "subStatus": by }), fee))
        };
        match (action, variant) {
            (0 | 6, 0) => all.map(|row| cancel(row, "cancelledByHost", 0)).collect(),
            (0, _) => {
                // If a request is confirmed and cancelled between two polls, the hotel never sees the sale.
                let fee = if terms.began_as_request { 0 } else { FEE };
                all.map(|row| cancel(row, "cancelledByGuest", if row.id == booking.id { fee } else { 0 }))
                    .collect()
            }
            (1, _) => vec![cancel(booking, "cancelledByGuest", 0)],
            (2, _) => vec![("modify", terms.priced(own, price))],
            (3 | 4, _) => vec![("modify", terms.priced(merged(room, &own), price))],
            (5, _) => {
                let room = terms.priced(merged(room, &json!({ "status": booking.status })), price);
                vec![(
                    "book",
                    json!({ "channel": terms.channel, "reference": booking.reference, "rooms": [room] }),
                )]
            }
            _ => all.map(|row| ("modify", json!({ "id": row.id, "status": "confirmed" }))).collect(),
        }
    }

    /// A request has no money, and the price of a cancelled room is its fee.
    fn amounts(&self, reference: &str, terms: Terms) -> Amounts {
        let mut amounts = Amounts::default();
        for row in self.bookings.values().filter(|row| row.reference == reference && row.status != "request")
        {
            let (collected, paid) = terms.prepaid(price(row));
            amounts.charges += price(row);
            amounts.collected += collected;
            amounts.due += price(row) - collected - paid;
        }
        amounts
    }
}

/// In hundredths.
fn price(booking: &Booking) -> i64 {
    (booking.fields["price"].as_f64().unwrap_or(0.0) * 100.0).round() as i64
}
