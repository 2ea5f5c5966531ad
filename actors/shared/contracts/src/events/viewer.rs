//! Who may see which event.

use std::collections::BTreeMap;

use domain::HotelId;
use protocol::{Principal, codec};
use serde::{Deserialize, Serialize};

use super::EventObject;
use crate::{hotels_of, may_at_all_hotels, scope};

/// A caller's view of the feed, derived from the caller's token.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Viewer {
    /// The user or OAuth client.
    pub subject: String,
    /// Own reservations.
    pub reservations: bool,
    /// Own payments.
    pub payments: bool,
    /// The own account.
    pub profile: bool,
    /// The subjects that the caller reads at all hotels.
    pub all_hotels: Subjects,
    /// Those at single hotels.
    pub hotels: BTreeMap<HotelId, Subjects>,
}

/// The scopes by which a hotel's events are read. Stored by position: only appended.
const READING: [&str; 6] = [
    scope::RESERVATIONS_READ,
    scope::PAYMENTS_READ,
    scope::HOTEL_READ,
    scope::RATES_READ,
    scope::ROOMS_READ,
    scope::INVOICES_READ,
];

/// A set of the scopes by which a hotel's events are read: one bit for each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Subjects(u32);

impl Viewer {
    /// The view of `caller`.
    pub fn of(caller: &Principal) -> Self {
        let mut viewer = Self {
            subject: caller.effective_subject().to_owned(),
            reservations: caller.has_scope(scope::RESERVATIONS_READ),
            payments: caller.has_scope(scope::PAYMENTS_READ),
            profile: caller.has_scope(scope::PROFILE),
            ..Self::default()
        };
        for (bit, scope) in READING.into_iter().enumerate() {
            viewer.all_hotels.0 |= u32::from(may_at_all_hotels(caller, scope)) << bit;
            for hotel in hotels_of(caller, scope) {
                viewer.hotels.entry(hotel).or_default().0 |= 1 << bit;
            }
        }
        viewer
    }

    /// The view of what both may see.
    #[must_use]
    pub fn within(&self, other: &Self) -> Self {
        let common = |hotel: &HotelId| (*hotel, Subjects(self.at(*hotel) & other.at(*hotel)));
        let hotels = self.hotels.keys().chain(other.hotels.keys()).map(common);
        Self {
            subject: self.subject.clone(),
            reservations: self.reservations && other.reservations,
            payments: self.payments && other.payments,
            profile: self.profile && other.profile,
            all_hotels: Subjects(self.all_hotels.0 & other.all_hotels.0),
            hotels: hotels.filter(|(_, subjects)| subjects.0 != 0).collect(),
        }
    }

    /// Whether the viewer has this reading scope at the hotel.
    pub fn reads(&self, hotel: HotelId, scope: &str) -> bool {
        READING.iter().position(|known| *known == scope).is_some_and(|bit| self.at(hotel) & 1 << bit != 0)
    }

    fn at(&self, hotel: HotelId) -> u32 {
        self.all_hotels.0 | self.hotels.get(&hotel).map_or(0, |subjects| subjects.0)
    }

    /// Whether the viewer may see events of this object. The same rules as for reading the object itself.
    pub fn may_see(&self, object: &EventObject) -> bool {
        let owns = |owner: &String| !self.subject.is_empty() && *owner == self.subject;
        let as_owner = match object {
            EventObject::Reservation(reservation) => self.reservations && owns(&reservation.owner),
            EventObject::Payment(payment) => self.payments && payment.owners.iter().any(owns),
            EventObject::Refund(refund) => self.payments && refund.owners.iter().any(owns),
            EventObject::User(user) => self.profile && owns(&user.to_string()),
            EventObject::Availability(_)
            | EventObject::Rates(_)
            | EventObject::Hotel { .. }
            | EventObject::Endpoint(_) => false,
            EventObject::Gap { .. } => true,
        };
        let scope = match object {
            EventObject::Reservation(_) => scope::RESERVATIONS_READ,
            EventObject::Payment(_) | EventObject::Refund(_) => scope::PAYMENTS_READ,
            EventObject::Availability(_) | EventObject::Rates(_) => scope::RATES_READ,
            EventObject::Hotel { .. } => scope::HOTEL_READ,
            EventObject::User(_) | EventObject::Endpoint(_) | EventObject::Gap { .. } => return as_owner,
        };
        as_owner || object.hotel().is_some_and(|hotel| self.reads(hotel, scope))
    }

    /// The hashes by which the viewer is found for an event: those of an event that it may see contain one of them.
    pub fn audiences(&self) -> Vec<u64> {
        let mut found = vec![subject(&self.subject)];
        found.extend(self.hotels.keys().map(|hotel| hotel_audience(*hotel)));
        if self.all_hotels.0 != 0 {
            found.push(ALL_HOTELS);
        }
        found
    }
}

/// The audience of events of any hotel.
const ALL_HOTELS: u64 = 0;

/// The hashes that identify the permitted viewers of this object's events. A gap is for all viewers, and has none.
pub fn audiences(object: &EventObject) -> Vec<u64> {
    let mut found = match object {
        EventObject::Reservation(reservation) => vec![subject(&reservation.owner)],
        EventObject::Payment(payment) => payment.owners.iter().map(|owner| subject(owner)).collect(),
        EventObject::Refund(refund) => refund.owners.iter().map(|owner| subject(owner)).collect(),
        EventObject::User(user) => vec![subject(&user.to_string())],
        EventObject::Availability(_)
        | EventObject::Rates(_)
        | EventObject::Hotel { .. }
        | EventObject::Endpoint(_)
        | EventObject::Gap { .. } => Vec::new(),
    };
    if let Some(hotel) = object.hotel() {
        found.extend([hotel_audience(hotel), ALL_HOTELS]);
    }
    found
}

fn subject(subject: &str) -> u64 {
    short_hash(&[b"subject", subject.as_bytes()])
}

fn hotel_audience(hotel: HotelId) -> u64 {
    short_hash(&[b"hotel", &hotel.0.to_be_bytes()])
}

/// Stored in keys: never changes. A collision discloses nothing, because [`Viewer::may_see`] decides.
fn short_hash(parts: &[&[u8]]) -> u64 {
    (codec::hash128(parts) >> 64) as u64
}
