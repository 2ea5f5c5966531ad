//! State transitions. Values that `reservations` sends and that are older than the stored ones are ignored.

mod photos;
mod review;
mod update_hotel;
mod update_nights;

use protocol::Timestamp;

use crate::state::{AS_OF, replaces};
use crate::{Note, Turn};

fn update_as_of(turn: &mut Turn<'_>, at: Timestamp) {
    if turn.get(&AS_OF, &0).is_none_or(|known| known != at && replaces(at, known, turn.now())) {
        turn.put(&AS_OF, &0, &at);
        turn.note(Note::AsOf(at));
    }
}
