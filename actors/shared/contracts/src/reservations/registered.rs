//! The people in the guest register, one by one. Most companions have no guest record, because a record would outlive the register.

use domain::text::lower_case;
use domain::{Date, GuestId, HotelId, ReservationId};
use protocol::{Request, codec};
use serde::{Deserialize, Serialize};

use super::{RegisteredPerson, Registration};

impl RegisteredPerson {
    /// The given and the family names.
    pub fn name(&self) -> String {
        let second = self.second_family_name.as_deref().unwrap_or_default();
        let parts = [self.given_name.as_str(), self.family_name.as_str(), second];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }

    /// The id by which requests for personal data name the person. It is derived, so that nothing but the register is stored.
    /// With a date of birth it is the same for all stays at a hotel. A name alone identifies a person only within one reservation.
    pub fn id(&self, hotel: HotelId, reservation: ReservationId) -> GuestId {
        let distinction = self.born_on.map_or_else(|| reservation.to_string(), |date| date.to_string());
        let text = format!("{hotel} {distinction} {}", lower_case(&self.name()));
        GuestId(hotel.slot().prefix(codec::hash128(&[b"registered person", text.as_bytes()])))
    }
}

impl Registration {
    /// Keeps some of the people. If the first goes, those who share that person's home get the address as their own.
    pub fn retain(&mut self, is_kept: impl Fn(&RegisteredPerson) -> bool) {
        let home = self.people.first().filter(|first| !is_kept(first)).and_then(|first| first.home.clone());
        self.people.retain(is_kept);
        for person in self.people.iter_mut().filter(|person| person.home.is_none()) {
            person.home.clone_from(&home);
        }
    }
}

/// Finds people in a hotel's guest register by name, in the order of their ids. If each word begins thousands of names, only
/// some of them are found.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = RegisteredPage, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
// Personal data is never logged.
#[debug("FindRegistered")]
pub struct FindRegistered {
    pub hotel: HotelId,
    /// The beginnings of words of the name.
    pub text: String,
    /// The `next` of the previous page.
    pub after: Option<GuestId>,
    /// 1 to 100.
    pub limit: u32,
}

/// The reply to [`FindRegistered`]. A page may be short and still have a next one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisteredPage {
    pub items: Vec<FoundPerson>,
    pub next: Option<GuestId>,
}

/// A person in the register, with their latest stay.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("FoundPerson")]
pub struct FoundPerson {
    /// See [`RegisteredPerson::id`].
    pub id: GuestId,
    pub name: String,
    pub born_on: Option<Date>,
    pub reservation: ReservationId,
    pub check_in: Date,
}
