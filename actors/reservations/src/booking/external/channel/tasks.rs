//! Portal messages that are waiting for staff. They are also recorded here, so that the front desk sees the
//! task while `channels` is down.

use contracts::channels::booking_key;
use contracts::reservations::{DismissChannelBooking, RoomNights};
use domain::HotelId;

use crate::Turn;
use crate::booking::external::Recorder;
use crate::booking::trees::{Claim, WAITING_MESSAGES};
use crate::frame::clock;
use crate::inventory::room_nights;

/// Takes the claimed rooms, and returns whether that overbooks a night.
pub(super) fn begin(
    turn: &mut Turn<'_>,
    key: (HotelId, u128),
    claims: Vec<Claim>,
    recorder: &Recorder<'_>,
) -> bool {
    turn.put(&WAITING_MESSAGES, &key, &claims);
    let mut is_overbooked = false;
    for rooms in claims.into_iter().map(rooms) {
        room_nights::replace(turn, key.0, &RoomNights::new(), &rooms, recorder.posting.now);
        is_overbooked |= !room_nights::mark_overbooked(turn, &rooms, recorder.server_date).is_empty();
    }
    is_overbooked
}

/// Releases the claimed rooms, and returns whether a message was waiting.
pub(super) fn end(turn: &mut Turn<'_>, key: (HotelId, u128)) -> bool {
    let Some(claims) = turn.get(&WAITING_MESSAGES, &key) else { return false };
    turn.remove(&WAITING_MESSAGES, &key);
    let now = clock::now(turn, key.0);
    for rooms in claims.into_iter().map(rooms) {
        room_nights::replace(turn, key.0, &rooms, &RoomNights::new(), now);
    }
    true
}

#[group::handler]
fn dismiss(turn: &mut Turn<'_>, request: &DismissChannelBooking) {
    end(turn, (request.hotel, booking_key(&request.channel, &request.id)));
}

fn rooms(claim: Claim) -> RoomNights {
    claim.into_iter().map(|place| (place, 1)).collect()
}
