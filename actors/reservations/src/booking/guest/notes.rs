//! Notes of staff about a reservation or its guest.

use contracts::reservations::{AddNote, InvalidField, NOTE_CHARS_MAX, NOTES_MAX, Note, Refusal, RemoveNote};
use contracts::scope;
use domain::text::is_blank;
use group::Turn;

use super::erase::require_guest;
use crate::access::require_version;
use crate::booking::find_visible;
use crate::state::RESERVATIONS;
use crate::{Reservations, access, clock};

pub(crate) fn add_note(turn: &mut Turn<'_, Reservations>, request: AddNote) -> Result<(), Refusal> {
    let AddNote { reservation: id, text, is_about_guest, expect } = request;
    let mut reservation = find_visible(turn, id)?;
    let hotel = reservation.hotel;
    access::require(turn.caller(), hotel, scope::DESK_WRITE)?;
    require_version(reservation.version, expect)?;
    require_guest(&reservation)?;
    if is_blank(&text) || text.chars().count() > NOTE_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::Note { chars_max: NOTE_CHARS_MAX as u32 }));
    }
    let by = turn.caller().effective_subject().to_owned();
    let notes = &mut reservation.notes;
    // A retry, because the first reply was lost.
    if notes
        .last()
        .is_some_and(|last| last.text == text && last.by == by && last.is_about_guest == is_about_guest)
    {
        return Ok(());
    }
    if notes.len() == NOTES_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyNotes { max: NOTES_MAX as u32 }));
    }
    // No writes above this line, no refusals below it.
    // Its time identifies it.
    let now = clock::now(turn, hotel);
    let at =
        notes.last().filter(|_| is_about_guest).map_or(now, |last| now.max(clock::plus_millis(last.at, 1)));
    notes.push(Note { at, by, text, is_override: false, is_about_guest });
    // Not a new version: guests and partners see no change.
    turn.put(&RESERVATIONS, &id, &reservation);
    Ok(())
}

pub(crate) fn remove_note(turn: &mut Turn<'_, Reservations>, request: &RemoveNote) -> Result<(), Refusal> {
    let mut reservation = find_visible(turn, request.reservation)?;
    access::require(turn.caller(), reservation.hotel, scope::DESK_WRITE)?;
    require_version(reservation.version, request.expect)?;
    reservation.notes.retain(|note| !note.is_about_guest || note.at != request.at);
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    Ok(())
}
