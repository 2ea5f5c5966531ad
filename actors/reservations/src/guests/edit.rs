//! Staff create guest records, and edit their details and notes.

use contracts::reservations::{
    AddGuestNote, ContactDetails, CreateGuest, GuestNote, GuestRecord, InvalidField, NOTE_CHARS_MAX,
    NOTES_MAX, Refusal, RemoveGuestNote, UpdateGuest,
};
use contracts::users::NAME_CHARS_MAX;
use domain::text::is_blank;
use domain::{GuestId, HotelId};

use super::{find, new_record, put_and_publish};
use crate::Turn;
use crate::frame::{access, clock};
use crate::records::HOTELS;

#[group::handler]
fn create(turn: &mut Turn<'_>, request: CreateGuest) -> Result<GuestRecord, Refusal> {
    let CreateGuest { hotel, details } = request;
    if !turn.has(&HOTELS, &hotel) {
        return Err(Refusal::NoSuchHotel);
    }
    check_name(&details)?;
    let now = clock::now(turn, hotel);
    let record = new_record(turn, hotel, details, now);
    Ok(save(turn, record))
}

#[group::handler]
fn update(turn: &mut Turn<'_>, request: UpdateGuest) -> Result<GuestRecord, Refusal> {
    let record = find_expected(turn, request.hotel, request.guest, request.expect)?;
    check_name(&request.details)?;
    Ok(save(turn, GuestRecord { details: request.details, ..record }))
}

#[group::handler]
fn add_note(turn: &mut Turn<'_>, request: AddGuestNote) -> Result<GuestRecord, Refusal> {
    let AddGuestNote { hotel, guest, text, expect } = request;
    let mut record = find_expected(turn, hotel, guest, expect)?;
    check_note(&text)?;
    let by = turn.caller().effective_subject().to_owned();
    // A retry, because the first reply was lost.
    if record.notes.last().is_some_and(|last| last.text == text && last.by == by) {
        return Ok(record);
    }
    check_note_count(record.notes.len() + 1)?;
    record.last_note += 1;
    record.notes.push(GuestNote { number: record.last_note, at: clock::now(turn, hotel), by, text });
    Ok(save(turn, record))
}

#[group::handler]
fn remove_note(turn: &mut Turn<'_>, request: &RemoveGuestNote) -> Result<GuestRecord, Refusal> {
    let mut record = find_expected(turn, request.hotel, request.guest, request.expect)?;
    record.notes.retain(|note| note.number != request.number);
    Ok(save(turn, record))
}

/// The record, if it has the expected version.
pub(crate) fn find_expected(
    turn: &Turn<'_>,
    hotel: HotelId,
    guest: GuestId,
    expect: Option<u32>,
) -> Result<GuestRecord, Refusal> {
    let record = find(turn, hotel, guest).ok_or(Refusal::NoSuchGuest)?;
    access::require_version(record.version, expect).map(|()| record)
}

/// Validates the text of a note on a guest or a reservation.
pub(crate) fn check_note(text: &str) -> Result<(), Refusal> {
    let is_valid = !is_blank(text) && text.chars().count() <= NOTE_CHARS_MAX;
    is_valid.ok_or(Refusal::Invalid(InvalidField::Note { chars_max: NOTE_CHARS_MAX as u32 }))
}

pub(crate) fn check_note_count(count: usize) -> Result<(), Refusal> {
    (count <= NOTES_MAX).ok_or(Refusal::Invalid(InvalidField::TooManyNotes { max: NOTES_MAX as u32 }))
}

fn check_name(details: &ContactDetails) -> Result<(), Refusal> {
    let is_valid = !is_blank(&details.name) && details.name.chars().count() <= NAME_CHARS_MAX;
    is_valid.ok_or(Refusal::Invalid(InvalidField::GuestName { chars_max: NAME_CHARS_MAX as u32 }))
}

fn save(turn: &mut Turn<'_>, record: GuestRecord) -> GuestRecord {
    put_and_publish(turn, GuestRecord { is_edited: true, ..record })
}
