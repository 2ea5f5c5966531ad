//! Notices a surge of visitors' bookings with neither a payment nor a card, and lets staff cancel them together.
//!
//! A visitor with many networks passes the [limits](super::unpaid) of each, and only staff can tell such bookings from a busy day. A surge
//! begins when the bookings of 24 hours reach a threshold: at a hotel of 12 rooms, 12 bookings or 100 room nights. Later ones join it, until
//! staff have cancelled or kept all of them. The hotel gets one mail.

use contracts::reservations::{CancelledBy, Refusal, Reservation, ReviewSurge, SURGE_REVIEW_MAX, Status};
use domain::{Date, HotelId, ReservationId};
use group::View;
use protocol::Timestamp;

use super::unpaid;
use super::unpaid::HOTEL_NIGHTS_MAX;
use crate::booking::indexes::UNPAID;
use crate::booking::trees::{SURGES, UnpaidRow};
use crate::booking::{cancel, find, save};
use crate::folio::Posting;
use crate::frame::{clock, zone};
use crate::{Effect, Turn, frame};

const WINDOW_SECS: i64 = 24 * 3600;

/// The thresholds of a small hotel. One guest cannot reach them within the default limits.
const BOOKINGS_MIN: u64 = 10;
const ROOM_NIGHTS_MIN: u64 = 100;

/// Only a visitor's booking with neither a payment nor a card still has its network.
fn belongs(row: &UnpaidRow, since: Timestamp) -> bool {
    row.network.is_some() && row.created_at >= since
}

/// Begins a surge if this write has added the room nights that reach the threshold.
pub(in crate::booking) fn watch(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &Reservation,
    now: Timestamp,
) {
    let unsecured_nights = |one: &Reservation| {
        one.booker.network.filter(|_| one.status() == Status::Confirmed)?;
        unpaid::row(one, 0).map(|(_, row)| row.room_nights)
    };
    if after.booker.network.is_none() || unsecured_nights(after) <= before.and_then(unsecured_nights) {
        return;
    }
    let hotel = after.hotel;
    let rows = unpaid::upcoming(turn, hotel, Posting::at(turn, after, now).today);
    if let Some(since) = turn.get(&SURGES, &hotel) {
        if rows.iter().any(|((.., id), row)| *id != after.id && belongs(row, since)) {
            return;
        }
        // Its bookings have been cancelled or paid one by one.
        turn.remove(&SURGES, &hotel);
    }
    let since = now.plus_secs(-WINDOW_SECS);
    let recent = rows.iter().filter(|(_, row)| belongs(row, since));
    let nights: Vec<u64> = recent.map(|(_, row)| u64::from(row.room_nights)).collect();
    let rooms = frame::hotel(turn, hotel).map_or(0, |hotel| hotel.rooms_on_sale());
    if nights.len() as u64 >= rooms.max(BOOKINGS_MIN)
        || nights.iter().sum::<u64>() >= (rooms * HOTEL_NIGHTS_MAX).max(ROOM_NIGHTS_MIN)
    {
        turn.put(&SURGES, &hotel, &since);
        turn.effect(hotel.0, &Effect::MailSurge { hotel, since });
    }
}

/// The bookings of a hotel's surge, the oldest first.
pub(crate) fn bookings(view: &View<'_>, hotel: HotelId, today: Date) -> Vec<ReservationId> {
    let Some(since) = view.get(&SURGES, &hotel) else { return Vec::new() };
    let after = (hotel, today, ReservationId(u128::MAX));
    let rows = view.scan_after(&UNPAID, &(hotel,), &after, false).filter(|(_, row)| belongs(row, since));
    let mut bookings: Vec<_> = rows.map(|((.., id), row)| (row.created_at, id)).collect();
    bookings.sort_unstable();
    bookings.into_iter().map(|(_, id)| id).collect()
}

#[group::handler]
fn review(turn: &mut Turn<'_>, request: &ReviewSurge) -> Result<(), Refusal> {
    let hotel = request.hotel;
    let details = frame::hotel(turn, hotel)?;
    // No writes above this line, no refusals below it.
    let Some(since) = turn.get(&SURGES, &hotel) else { return Ok(()) };
    let now = clock::now(turn, hotel);
    let today = zone::business_date(turn, &details, now);
    let rows = unpaid::upcoming(turn, hotel, today).into_iter();
    let mut open: Vec<_> = rows.filter(|(_, row)| belongs(row, since)).map(|((.., id), _)| id).collect();
    for (ids, cancels) in [(&request.review.cancelled, true), (&request.review.kept, false)] {
        for id in ids.iter().take(SURGE_REVIEW_MAX) {
            let Some(place) = open.iter().position(|one| one == id) else { continue };
            let Some(mut reservation) = find(turn, open.swap_remove(place)) else { continue };
            if cancels {
                cancel::carry_out(turn, reservation, CancelledBy::Hotel, 0, now, false);
            } else {
                reservation.booker.network = None;
                save(turn, reservation, now);
            }
        }
    }
    if open.is_empty() {
        turn.remove(&SURGES, &hotel);
    }
    Ok(())
}
