//! Online check-in: the data of the registration form. And the guest's profile.

use domain::{Date, ReservationId, TimeOfDay};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{InvalidField, Note, Reservation, TextField};

/// The most stays in a [`GuestProfile`].
pub const PROFILE_STAYS_MAX: usize = 100;

/// The address of a company or a person.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostalAddress {
    /// Street and number.
    pub street: String,
    /// Empty in places that have none.
    pub postcode: String,
    pub city: String,
    /// ISO 3166-1 alpha-2.
    pub country: String,
}

impl PostalAddress {
    /// Checks the street, the postcode, the city and the country, which have these fields in a request.
    ///
    /// # Errors
    /// The first invalid field.
    pub fn check(&self, [street, postcode, city, country]: [TextField; 4]) -> Result<(), InvalidField> {
        street.check(&self.street, 200)?;
        if !self.postcode.is_empty() {
            postcode.check(&self.postcode, 20)?;
        }
        city.check(&self.city, 120)?;
        country.check_country(&self.country)
    }

    /// The city with its postcode, in the order of its country.
    pub fn town(&self) -> String {
        domain::with_postcode(
            &self.city,
            Some(self.postcode.as_str()).filter(|code| !code.is_empty()),
            &self.country,
        )
    }
}

/// A person who stays.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisteredGuest {
    pub name: String,
    pub born_on: Option<Date>,
    /// ISO 3166-1 alpha-2.
    pub nationality: Option<String>,
}

// Personal data is never logged.
impl std::fmt::Debug for PostalAddress {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("PostalAddress")
    }
}

impl std::fmt::Debug for RegisteredGuest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("RegisteredGuest")
    }
}

/// The data of a registration form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registration {
    /// At least one. The first signs the form.
    pub guests: Vec<RegisteredGuest>,
    /// The home of the first guest.
    pub address: PostalAddress,
    pub submitted_at: Timestamp,
}

/// Stores or replaces the registration, from the confirmation until check-out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = super::hold::OWNER_OR_STAFF)]
pub struct Register {
    pub reservation: ReservationId,
    /// At most as many as are booked.
    pub guests: Vec<RegisteredGuest>,
    pub address: PostalAddress,
    /// `None` leaves [the time](super::GuestDetails::arrival) as it is.
    pub arrival: Option<TimeOfDay>,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// Reads the profile of a reservation's guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = GuestProfile, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(RESERVATIONS_READ))]
pub struct GetGuestProfile {
    pub reservation: ReservationId,
}

/// A guest at one hotel: the reservations with the same email address, or without one, with the same name and phone number. It has no
/// data of its own, so export, erasure and retention of the reservations cover it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct GuestProfile {
    /// The latest check-in first; at most [`PROFILE_STAYS_MAX`].
    pub reservations: Vec<Reservation>,
    /// Whether earlier ones are left out.
    pub has_more: bool,
}

impl GuestProfile {
    /// The notes about the guest, the newest first, each with the reservation that has it.
    pub fn notes(&self) -> Vec<(ReservationId, &Note)> {
        let all = self.reservations.iter().flat_map(|found| found.notes.iter().map(|note| (found.id, note)));
        let mut notes: Vec<_> = all.filter(|(_, note)| note.is_about_guest).collect();
        notes.sort_by_key(|(_, note)| std::cmp::Reverse(note.at));
        notes
    }
}
