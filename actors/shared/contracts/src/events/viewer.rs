//! Who may see which event.

use domain::HotelId;
use protocol::{Principal, codec};
use serde::{Deserialize, Serialize};

use super::EventObject;
use crate::{HotelTask, hotels_of, manages_all_hotels, scope};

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
    pub all_hotels: bool,
    /// The hotels whose bookings the caller may see, sorted: those of managers and receptionists.
    pub hotels: Vec<HotelId>,
}

impl Viewer {
    /// The view of `caller`.
    pub fn of(caller: &Principal) -> Self {
        Self {
            subject: caller.effective_subject().to_owned(),
            reservations: caller.has_scope(scope::RESERVATIONS_READ),
            payments: caller.has_scope(scope::PAYMENTS_READ),
            profile: caller.has_scope(scope::PROFILE),
            all_hotels: manages_all_hotels(caller),
            hotels: hotels_of(caller, HotelTask::Bookings),
        }
    }

    /// The view of what both may see.
    #[must_use]
    pub fn within(&self, other: &Self) -> Self {
        let mut hotels = if self.all_hotels { other.hotels.clone() } else { self.hotels.clone() };
        hotels.retain(|hotel| other.all_hotels || other.hotels.contains(hotel));
        Self {
            subject: self.subject.clone(),
            reservations: self.reservations && other.reservations,
            payments: self.payments && other.payments,
            profile: self.profile && other.profile,
            all_hotels: self.all_hotels && other.all_hotels,
            hotels,
        }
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
        let manages = |hotel| self.all_hotels || self.hotels.binary_search(&hotel).is_ok();
        as_owner || object.hotel().is_some_and(manages)
    }

    /// The hashes by which the viewer is found for an event: those of an event that it may see contain one of them.
    pub fn audiences(&self) -> Vec<u64> {
        let mut found = vec![subject(&self.subject)];
        found.extend(self.hotels.iter().map(|hotel| hotel_audience(*hotel)));
        if self.all_hotels {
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
