//! Turns a closure into a stay. The closure remains, and counts again if the stay is cancelled or moved.

use contracts::reservations::{
    BookClosure, ClosureStay, ExternalDetails, ExternalReservation, ExternalStatus, ExternalStay, Guest,
    InvalidField, Nights, RecordReservations, Refusal, Reservation, Source,
};
use domain::StayDates;

use crate::Turn;
use crate::booking::{external, find};
use crate::inventory::calendar::check_bounds;
use crate::records::{FEEDS, ROOMS};

#[group::handler]
fn book(turn: &mut Turn<'_>, request: BookClosure) -> Result<Reservation, Refusal> {
    let BookClosure { hotel, feed, stay: ClosureStay { from, to, adults, amount } } = request;
    let feed = turn.get(&FEEDS, &(hotel, feed)).ok_or(Refusal::NoSuchFeed)?;
    let room = turn.get(&ROOMS, &(hotel, feed.room)).ok_or(Refusal::NoSuchFeed)?;
    check_bounds(Nights { from, to })?;
    let too_long =
        Refusal::Invalid(InvalidField::TooManyNights { max: StayDates::NIGHTS_MAX.unsigned_abs() });
    let dates = StayDates::new(from, to.plus_days(1)).map_err(|_| too_long)?;
    if !dates.nights().all(|night| feed.nights.closed.contains(night)) {
        return Err(Refusal::Invalid(InvalidField::NotClosed));
    }
    if let Some(night) = dates.nights().find(|night| !room.closed.contains(*night)) {
        return Err(Refusal::RoomTaken { night });
    }
    let stay = ExternalStay {
        room_type: room.room_type,
        rate_plan: None,
        dates,
        adults,
        children: Vec::new(),
        total: amount,
        room: Some(room.number),
        nightly: Vec::new(),
        guest_name: None,
    };
    let id = external::provisional::next_id(turn, hotel, &feed.channel, from);
    let reservation = ExternalReservation {
        source: Source::Channel { name: feed.channel.clone(), id, revision: 1, commission: 0 },
        status: ExternalStatus::Confirmed,
        guest: Guest { name: feed.channel, email: None, phone: None },
        country: None,
        stays: vec![stay],
        paid: 0,
        details: ExternalDetails::default(),
    };
    match external::record_all(turn, RecordReservations { hotel, reservations: vec![reservation] }) {
        Ok(recorded) => Ok(find(turn, recorded[0].reservation).expect("this turn has stored it")),
        Err(Refusal::InvalidItem { why, .. }) => Err(Refusal::Invalid(why)),
        Err(refusal) => Err(refusal),
    }
}
