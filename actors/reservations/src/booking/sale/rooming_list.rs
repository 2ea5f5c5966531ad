//! Books all lines of a rooming list, or none.

use contracts::reservations::{BookRoomingList, BookedRoomingList, InvalidField, ROOMING_LINES_MAX, Refusal};

use super::book_for_guest::book_for_guest;
use crate::Turn;

#[group::handler]
fn book(turn: &mut Turn<'_>, request: BookRoomingList) -> Result<BookedRoomingList, Refusal> {
    let BookRoomingList { hotel, block, bookings } = request;
    if !(1..=ROOMING_LINES_MAX).contains(&bookings.len()) {
        return Err(Refusal::Invalid(InvalidField::RoomingLines { max: ROOMING_LINES_MAX as u32 }));
    }
    let mut reservations = Vec::new();
    for (index, booking) in (0..).zip(bookings) {
        // If a later line is refused, the whole turn is rolled back.
        let booked = if (booking.quote.hotel, booking.quote.block) == (hotel, Some(block)) {
            book_for_guest(turn, booking)
        } else {
            Err(Refusal::Invalid(InvalidField::OfferOfOtherBlock))
        };
        reservations.push(booked.map_err(|why| Refusal::InLine { index, why: Box::new(why) })?.id);
    }
    Ok(BookedRoomingList { reservations })
}
