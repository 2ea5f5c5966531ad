//! Merges two records of one guest.

use contracts::reservations::{GuestAlias, GuestNote, GuestRecord, MERGED_MAX, MergeGuests, Refusal};

use crate::booking::{find, save};
use crate::frame::clock;
use crate::guests::edit;
use crate::guests::trees::GUEST_RESERVATIONS;
use crate::{Turn, events, guests};

#[group::handler]
fn merge_guests(turn: &mut Turn<'_>, request: &MergeGuests) -> Result<GuestRecord, Refusal> {
    let hotel = request.hotel;
    let mut kept = edit::find_expected(turn, hotel, request.guest, request.expect)?;
    if request.duplicate == request.guest {
        return Err(Refusal::SameGuest);
    }
    let duplicate = guests::find(turn, hotel, request.duplicate).ok_or(Refusal::NoSuchGuest)?;
    if duplicate.id == kept.id {
        return Ok(kept);
    }
    let old = duplicate.id;
    let new = kept.id;
    let moved = turn.scan(&GUEST_RESERVATIONS, &(old,), MERGED_MAX + 1);
    if moved.len() > MERGED_MAX || kept.merged.len() + duplicate.merged.len() >= MERGED_MAX {
        return Err(Refusal::TooManyToMerge { max: MERGED_MAX as u32 });
    }
    edit::check_note_count(kept.notes.len() + duplicate.notes.len())?;
    // No writes above this line, no refusals below it.
    let now = clock::now(turn, hotel);
    let mut events = Vec::new();
    guests::delete(turn, &duplicate, Some(new), now, &mut events);
    absorb(&mut kept, duplicate);
    let kept = guests::put(turn, kept, now, &mut events);
    events::publish(turn, hotel, now, events);
    for ((.., id), ()) in moved {
        let Some(mut reservation) = find(turn, id) else { continue };
        let of_rooms = reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays);
        let ids = of_rooms.map(|stay| &mut stay.guest_id).chain([&mut reservation.booker.guest_id]);
        ids.filter(|id| **id == Some(old)).for_each(|id| *id = Some(new));
        save(turn, reservation, now);
    }
    // Saving the reservations may have filled in more of the record's empty fields.
    Ok(guests::find(turn, hotel, new).unwrap_or(kept))
}

fn absorb(kept: &mut GuestRecord, duplicate: GuestRecord) {
    let own = GuestAlias { guest: duplicate.details.guest(), reservation: None };
    kept.details.fill_gaps(duplicate.details);
    duplicate.aliases.into_iter().chain([own]).for_each(|alias| kept.add_alias(alias));
    for note in duplicate.notes {
        kept.last_note += 1;
        kept.notes.push(GuestNote { number: kept.last_note, ..note });
    }
    kept.notes.sort_by_key(|note| note.at);
    kept.merged.extend(duplicate.merged.into_iter().chain([duplicate.id]));
    kept.is_edited = true;
}
