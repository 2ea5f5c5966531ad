//! Stores a reservation from another server unchanged. `transfer` has validated it.

use contracts::reservations::{InvalidField, TransferredReservation};
use domain::Date;

use crate::booking::dues::collect;
use crate::booking::stay::{accept_review, invite_to_review};
use crate::booking::{register, tax_change, write_linked};
use crate::events::versions;
use crate::frame::clock::HotelClock;
use crate::frame::zone;
use crate::hotel::limits::QUANTITY_MAX;
use crate::inventory::room_nights;
use crate::inventory::room_nights::Rooms;
use crate::records::timer::Timer;
use crate::{Turn, guests};

/// `server_date` is the business date by the server's clock. A refusal discards the turn's writes.
pub(crate) fn insert(
    turn: &mut Turn<'_>,
    moved: TransferredReservation,
    server_date: Date,
) -> Result<(), InvalidField> {
    let TransferredReservation { mut reservation, register: entries, review } = moved;
    let id = reservation.id;
    let clock = HotelClock::new(turn, reservation.hotel);
    let now = clock.now;
    let today = zone::date_at(turn, &reservation.time_zone, now);
    for (stay, registration) in entries {
        // A lenient check: since the registration, the party may have shrunk or the hotel may require other
        // details.
        register::check(&registration, QUANTITY_MAX, today)?;
        register::entries::put(turn, &mut reservation, stay, registration);
    }
    if let Some((content, written_at)) = review {
        content.check().map_err(|_| InvalidField::RecordChanged)?;
        accept_review::send(turn, &mut reservation, content, written_at.min(now));
    }
    if let Some(expires_at) = reservation.hold_expires_at() {
        clock.schedule(turn, expires_at, id, Timer::ExpireOption(id));
    }
    if reservation.origin.source.external_id().is_none() && reservation.was_confirmed() {
        // Only future timers: the other server has fired the earlier ones.
        collect::schedule(turn, &reservation, now);
        register::schedule(turn, &reservation);
        if invite_to_review::due_at(turn, &reservation) > now {
            invite_to_review::schedule(turn, &reservation);
        }
    }
    for at in reservation.refunds_due_at() {
        clock.schedule(turn, at, id, Timer::SendRefund(id));
    }
    let rooms = room_nights::of_reservation(&reservation);
    room_nights::exchange(turn, &reservation, &Rooms::default(), &rooms, now);
    room_nights::mark_overbooked(turn, &rooms.taken, server_date);
    tax_change::expect_former_taxes(turn, reservation.hotel, now);
    // `save` would make the importer the author of the timeline, and would relink the guests.
    reservation.version = 0;
    versions::next_version(&mut reservation, now);
    collect::limit_request(&mut reservation);
    let mut events = Vec::new();
    guests::import::keep_links(turn, &mut reservation, now, &mut events);
    write_linked(turn, None, reservation, events, now, true);
    Ok(())
}
