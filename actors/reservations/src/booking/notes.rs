//! Staff notes on a reservation.

use contracts::reservations::{AddNote, Note, Refusal};
use contracts::scope;
use group::Turn;

use crate::access::require_version;
use crate::booking::{find_visible, require_guest};
use crate::guests::edit::{check_note, check_note_count};
use crate::state::RESERVATIONS;
use crate::{Reservations, access, clock};

pub(crate) fn add_note(turn: &mut Turn<'_, Reservations>, request: AddNote) -> Result<u32, Refusal> {
    let AddNote { reservation: id, text, expect } = request;
    let mut reservation = find_visible(turn, id)?;
    let hotel = reservation.hotel;
    access::require(turn.caller(), hotel, scope::DESK_WRITE)?;
    require_version(reservation.version, expect)?;
    require_guest(&reservation)?;
    check_note(&text)?;
    let by = turn.caller().effective_subject().to_owned();
    let notes = &mut reservation.correspondence.notes;
    let count = notes.len() as u32;
    // A retry, because the first reply was lost.
    if notes.last().is_some_and(|last| last.text == text && last.by == by) {
        return Ok(count - 1);
    }
    check_note_count(notes.len() + 1)?;
    // No writes above this line, no refusals below it.
    notes.push(Note { at: clock::now(turn, hotel), by, text, is_override: false });
    // Not a new version: guests and partners see no change.
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    Ok(count)
}
