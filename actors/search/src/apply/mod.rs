//! State transitions.

mod photos;
mod review;
mod update_hotel;
mod update_nights;

use contracts::search::{
    Command, Refusal, ReplaceNights, Reply, TakenRooms, UpdateHotel, UpdateNights, UpdateTakenRooms,
};
use domain::ReviewId;
use protocol::Timestamp;

use crate::state::{AS_OF, replaces};
use crate::{Note, Turn};

/// Applies a command. Values that `reservations` sends and that are older than the stored ones are ignored.
pub(crate) fn apply(turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
    let at = match command {
        Command::UpdateHotel(UpdateHotel { hotel, at }) => {
            update_hotel::update_hotel(turn, hotel, at);
            at
        }
        Command::UpdateNights(UpdateNights { hotel, room_type, nights, at }) => {
            update_nights::update_nights(turn, (hotel, room_type), nights, at);
            at
        }
        Command::ReplaceNights(ReplaceNights { hotel, room_type, nights, at }) => {
            update_nights::replace_nights(turn, (hotel, room_type), nights, at);
            at
        }
        Command::UpdateTakenRooms(UpdateTakenRooms { changes }) => {
            for TakenRooms { hotel, room_type, from, taken, at } in &changes {
                update_nights::update_taken_rooms(turn, (*hotel, *room_type), *from, taken, *at);
            }
            changes.iter().map(|change| change.at).max().unwrap_or_default()
        }
        Command::AddReview(request) => {
            review::add_review(turn, request);
            return Ok(Reply::Done(()));
        }
        Command::EraseReview(request) => {
            review::erase_review(turn, ReviewId::of_stay(request.reservation), request.urgency);
            return Ok(Reply::Done(()));
        }
        Command::HastenVacuum(_) => {
            turn.hasten_vacuum();
            return Ok(Reply::Done(()));
        }
        Command::ModerateReview(request) => return review::moderate_review(turn, request).map(Reply::from),
        Command::AnswerReview(request) => return review::answer_review(turn, request).map(Reply::from),
        Command::AddPhoto(request) => return photos::add_photo(turn, request).map(Reply::from),
        Command::UpdatePhoto(request) => return photos::update_photo(turn, request).map(Reply::from),
        Command::RemovePhoto(request) => return photos::remove_photo(turn, request).map(Reply::from),
    };
    update_as_of(turn, at);
    Ok(Reply::Done(()))
}

fn update_as_of(turn: &mut Turn<'_>, at: Timestamp) {
    if turn.get(&AS_OF, &0).is_none_or(|known| known != at && replaces(at, known, turn.now())) {
        turn.put(&AS_OF, &0, &at);
        turn.note(Note::AsOf(at));
    }
}
