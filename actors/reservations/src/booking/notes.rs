//! Staff notes on a reservation.

use contracts::reservations::{AddNote, Note, Refusal};

use crate::booking::require_guest;
use crate::guests::edit::{check_note, check_note_count};
use crate::records::RESERVATIONS;
use crate::{Turn, frame};

#[group::handler]
fn add_note(turn: &mut Turn<'_>, request: AddNote) -> Result<u32, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    let text = request.text;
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
    notes.push(Note { at: now, by, text, is_override: false });
    // Not a new version: guests and partners see no change.
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    Ok(count)
}
