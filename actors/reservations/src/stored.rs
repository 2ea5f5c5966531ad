//! Stores reservations, and the replies to holds.
//!
//! The reply to a hold is the new reservation, so only a reference to it is stored. Most holds simply expire,
//! and the original reply can be rebuilt from an expired hold. Before any other change the reply is copied,
//! so a retry always gets the first reply.

use contracts::reservations::{Reservation, State, Status};
use domain::ReservationId;
use group::Turn;
use protocol::codec;

use crate::Reservations;
use crate::state::RESERVATIONS;

/// Writes a reservation.
pub(crate) fn put(turn: &mut Turn<'_, Reservations>, reservation: &Reservation) {
    if let Some(command) = reservation.hold_command {
        turn.copy_reply(command);
    }
    turn.put(&RESERVATIONS, &reservation.id, reservation);
}

/// [`put`], for callers that have the stored version.
pub(crate) fn replace(turn: &mut Turn<'_, Reservations>, before: Option<&Reservation>, after: &Reservation) {
    let has_only_expired = |before: &Reservation| {
        after.state == State::Expired && as_held(after.clone(), before.state) == *before
    };
    if let Some(command) =
        before.filter(|before| !has_only_expired(before)).and_then(|before| before.hold_command)
    {
        turn.copy_reply(command);
    }
    turn.put(&RESERVATIONS, &after.id, after);
}

/// Stores this turn's reply as a reference to the new reservation.
pub(crate) fn refer_to(turn: &mut Turn<'_, Reservations>, new: &Reservation) {
    if new.status() == Status::Held
        && (new.version, new.updated_at, new.timeline.len()) == (1, new.created_at, 1)
    {
        turn.store_reply_as(new.id.slot(), &(new.id, new.state));
    }
}

/// The reservation as it was passed to [`refer_to`].
pub(crate) fn resolve(turn: &Turn<'_, Reservations>, reference: &[u8]) -> Reservation {
    let (id, state): (ReservationId, State) = codec::decode(reference).expect("the reference of a hold");
    as_held(turn.get(&RESERVATIONS, &id).expect("a reservation is never removed"), state)
}

/// Rebuilds the first version of a hold that may have expired since.
fn as_held(mut reservation: Reservation, state: State) -> Reservation {
    reservation.timeline.truncate(1);
    Reservation { state, version: 1, updated_at: reservation.created_at, ..reservation }
}
