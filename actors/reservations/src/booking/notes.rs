//! Adds a note of staff to a reservation.

use contracts::HotelTask;
use contracts::reservations::{AddNote, InvalidField, NOTE_CHARS_MAX, NOTES_MAX, Note, Refusal};
use domain::text::is_blank;
use group::Turn;

use super::erase::require_guest;
use super::find_visible;
use crate::state::RESERVATIONS;
use crate::{Reservations, access, clock};

pub(crate) fn add_note(turn: &mut Turn<'_, Reservations>, request: AddNote) -> Result<(), Refusal> {
    let AddNote { reservation: id, text } = request;
    let mut reservation = find_visible(turn, id)?;
    let hotel = reservation.hotel;
    access::require(turn.caller(), hotel, HotelTask::Bookings)?;
    require_guest(&reservation)?;
    if is_blank(&text) || text.chars().count() > NOTE_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::Note { chars_max: NOTE_CHARS_MAX as u32 }));
    }
    let by = turn.caller().effective_subject().to_owned();
    let notes = &mut reservation.notes;
    // A retry, because the first reply was lost.
    if notes.last().is_some_and(|last| last.text == text && last.by == by) {
        return Ok(());
    }
    if notes.len() == NOTES_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyNotes { max: NOTES_MAX as u32 }));
    }
    // No writes above this line, no refusals below it.
    notes.push(Note { at: clock::now(turn, hotel), by, text });
    // Not a new version: guests and partners see no change.
    turn.put(&RESERVATIONS, &id, &reservation);
    Ok(())
}
