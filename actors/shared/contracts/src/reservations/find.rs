//! Reservation search for staff, and their notes.

use domain::{HotelId, ReservationId};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::ReservationPage;

/// The longest note, in characters.
pub const NOTE_CHARS_MAX: usize = 1_000;
/// The most notes of a reservation.
pub const NOTES_MAX: usize = 100;

/// Finds reservations of a hotel by a search term: a part of the name, the phone number, the mail address, the
/// booking number or the reference. The latest check-in comes first. A reservation is found once it was confirmed.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = ReservationPage,
    route = Route::Slot(self.hotel.slot()),
    access = crate::any_of!(RESERVATIONS_READ),
)]
pub struct FindReservations {
    pub hotel: HotelId,
    pub text: String,
    /// The most reservations in the reply, 1 to 100.
    pub limit: u32,
    /// The `scanned_to` of the previous page. A page ends at `limit`, or after many reservations that do not match.
    pub after: Option<super::Position>,
}

impl std::fmt::Debug for FindReservations {
    // Personal data is never logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("FindReservations").field("hotel", &self.hotel).finish_non_exhaustive()
    }
}

/// Adds a note for colleagues. The guest does not see it. Repeating the last note adds nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct AddNote {
    pub reservation: ReservationId,
    /// 1 to [`NOTE_CHARS_MAX`] characters.
    pub text: String,
    /// [`Note::is_about_guest`].
    pub is_about_guest: bool,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// Removes the notes about the guest that were written at this time. Other notes are history, and stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct RemoveNote {
    pub reservation: ReservationId,
    pub at: Timestamp,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// Reads the notes of a reservation, the oldest first. For staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<Note>,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(RESERVATIONS_READ),
)]
pub struct ListNotes {
    pub reservation: ReservationId,
}

/// A note of staff about a reservation.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Note {
    pub at: Timestamp,
    /// The user or client that wrote it.
    pub by: String,
    pub text: String,
    /// Whether it is the reason why restrictions were overridden.
    pub is_override: bool,
    /// Whether it belongs to the [profile](super::GuestProfile), and is shown with all of the guest's reservations.
    pub is_about_guest: bool,
}

impl std::fmt::Debug for Note {
    // Notes can contain personal data, which is never logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Note")
    }
}
