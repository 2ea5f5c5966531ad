//! Accepts the guest's review of a stay, and sends it to search.

use contracts::reservations::{Refusal, Reservation, ReviewStay};
use contracts::search::{AddReview, ReviewText};
use protocol::{Timestamp, codec};

use crate::booking::require_guest;
use crate::frame::access::require_version;
use crate::frame::{access, zone};
use crate::records::{RESERVATIONS, ROOM_TYPES};
use crate::{Turn, frame};

#[group::handler]
fn review_stay(turn: &mut Turn<'_>, request: ReviewStay) -> Result<(), Refusal> {
    let (mut reservation, now) = frame::open_any_version(turn, &request)?;
    let ReviewStay { content, expect, .. } = request;
    // The hotel does not review itself.
    if !access::has_guest_rights(turn.caller(), &reservation) {
        return Err(Refusal::NotTheGuest);
    }
    require_version(reservation.version, expect)?;
    require_guest(&reservation)?;
    content.check().map_err(Refusal::InvalidReview)?;
    let hash = hash(&content);
    match reservation.correspondence.review {
        // A retry, because the first reply was lost.
        Some(known) if known == hash => return Ok(()),
        Some(_) => return Err(Refusal::AlreadyReviewed),
        None => {}
    }
    let time_zone = turn.get(&ROOM_TYPES, &reservation.room_type()).map(|facts| facts.time_zone);
    let today = zone::today(&zone::in_turn(turn, &time_zone.unwrap_or_default()), now);
    if !reservation.is_stay_over(today) {
        return Err(Refusal::StayNotOver { from: reservation.departure() });
    }
    // No writes above this line, no refusals below it. Not a new version: no response shows the review.
    send(turn, &mut reservation, content, turn.now());
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    Ok(())
}

/// Sends a review to `search`, and records its hash on the reservation.
pub(in crate::booking) fn send(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    content: ReviewText,
    at: Timestamp,
) {
    reservation.correspondence.review = Some(hash(&content));
    let id = reservation.id;
    let hotel = reservation.hotel;
    let stayed_until = reservation.departure();
    turn.emit(id.0, AddReview { reservation: id, hotel, stayed_until, content, at });
}

fn hash(content: &ReviewText) -> u128 {
    codec::hash128(&[&codec::encode(content)])
}
