//! Staff notes about a reservation.

use domain::ReservationId;
use protocol::{Personal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

/// The longest note, in characters.
pub const NOTE_CHARS_MAX: usize = 1_000;
/// The most notes of a reservation, and of a guest.
pub const NOTES_MAX: usize = 100;

/// The text of a note.
pub type NoteText = input::Lines<1, NOTE_CHARS_MAX>;

/// Adds a note for colleagues. The guest does not see it. Repeating the last note adds nothing. The reply is its position in
/// [`ListNotes`], which never changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = u32, on = self.reservation, access = crate::any_of!(DESK_WRITE))]
pub struct AddNote {
    pub reservation: ReservationId,
    /// 1 to [`NOTE_CHARS_MAX`] characters.
    pub text: String,
    /// Refused if the reservation has another version.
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

/// A staff note about a reservation.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Personal, derive_more::Debug)]
// Notes can contain personal data, which is never logged.
#[debug("Note")]
pub struct Note {
    pub at: Timestamp,
    /// The user or client that wrote it.
    #[impersonal]
    pub by: String,
    pub text: String,
    /// Whether it is the reason why restrictions were overridden.
    pub is_override: bool,
}
