//! A lost booking that the bank or `payments` knows holds its rooms, even if they were sold meanwhile: the night is then overbooked.
//! After a loss of data, online sales wait until these bookings have arrived.

use contracts::payments::{
    BookedAgain, BookedRooms, HoldLostRooms, Reconciled, SALES_WAIT_SECS, StartReconciliation,
};
use contracts::reservations::{
    CALENDAR_NIGHTS_MAX, Nights, ROOMS_MAX, Reservation, ResumeSales, RoomNights, Status,
};
use domain::{Date, HotelId, ReservationId};

use super::{amend, find};
use crate::booking::bank::reconciliation::update_reconciled;
use crate::booking::trees::{LOST_BOOKINGS, LostBooking, RECONCILED};
use crate::folio::receipt;
use crate::frame::{clock, zone};
use crate::inventory::room_nights;
use crate::records::ROOM_TYPES;
use crate::records::timer::Timer;
use crate::{Turn, frame};

/// The delay of a replacement's confirmation. Its payments usually arrive within a second.
pub(crate) const PAYMENTS_WAIT_SECS: i64 = 30;

/// Called after a loss of data.
pub(crate) fn pause_sales(turn: &mut Turn<'_>) {
    let resume_at = turn.now().plus_secs(SALES_WAIT_SECS);
    update_reconciled(turn, |compared| compared.sales_resume_at = Some(resume_at));
    turn.emit(0, StartReconciliation);
}

/// A pass that began before the loss does not count.
#[group::handler]
fn resume_sales(turn: &mut Turn<'_>, request: ResumeSales) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    if compared.pass == Some(request.until) && compared.pass_generation == turn.generation() {
        compared.sales_resume_at = None;
        turn.put(&RECONCILED, &0, &compared);
    }
}

/// Whether lost bookings may not hold their rooms yet.
pub(super) fn are_sales_paused_in_turn(turn: &Turn<'_>) -> bool {
    turn.generation() > 0 && is_pending(turn.get(&RECONCILED, &0), turn.now())
}

pub(super) fn are_sales_paused(view: &group::View<'_>) -> bool {
    is_pending(view.get(&RECONCILED, &0), view.now())
}

fn is_pending(compared: Option<Reconciled>, now: protocol::Timestamp) -> bool {
    let resume_at = compared.and_then(|compared| compared.sales_resume_at);
    // A later time comes from a clock that ran ahead.
    resume_at.is_some_and(|at| now < at && at <= now.plus_secs(SALES_WAIT_SECS))
}

#[group::handler]
fn hold_rooms(turn: &mut Turn<'_>, request: HoldLostRooms) {
    let HoldLostRooms { hotel, reservation, mut booked, is_suspected } = request;
    if is_suspected && find(turn, reservation).is_some() {
        booked.clear();
    }
    set(turn, hotel, reservation, booked);
}

/// Called after a hold has expired. If its confirmation was lost, its rooms stay taken.
pub(super) fn recount(turn: &mut Turn<'_>, hotel: HotelId, id: ReservationId) {
    if let Some(lost) = turn.get(&LOST_BOOKINGS, &(hotel, id)) {
        set(turn, hotel, id, lost.booked);
    }
}

/// The rooms that a lost booking takes; `None` if there is no such booking.
pub(super) fn taken(turn: &Turn<'_>, hotel: HotelId, id: ReservationId) -> Option<RoomNights> {
    turn.get(&LOST_BOOKINGS, &(hotel, id)).map(|lost| lost.taken)
}

pub(super) fn release(turn: &mut Turn<'_>, hotel: HotelId, id: ReservationId) {
    set(turn, hotel, id, Vec::new());
}

/// Asks `payments` for the money of the booking that `new` replaces. `new` has taken its rooms.
pub(super) fn replace(turn: &mut Turn<'_>, lost: ReservationId, new: &Reservation) {
    room_nights::mark_overbooked(turn, &room_nights::of_reservation(new).taken, Date(0));
    let payable = receipt::of_folio(new, 0, None, &frame::booked_hotel(turn, new));
    turn.emit(lost.0, BookedAgain { lost, reservation: new.id, payable });
}

/// A confirmation that left before the payments arrive would tell a guest who has paid that the total is due.
pub(super) fn postpone_confirmation(turn: &mut Turn<'_>, id: ReservationId) {
    turn.schedule(turn.now().plus_secs(PAYMENTS_WAIT_SECS), Timer::MailConfirmation(id));
}

/// See [`Timer::MailConfirmation`].
pub(crate) fn mail_confirmation(turn: &mut Turn<'_>, id: ReservationId) {
    amend(turn, id, |turn, reservation, _| {
        if reservation.status().takes_rooms() {
            super::mail_confirmation(turn, reservation);
        }
    });
}

fn set(turn: &mut Turn<'_>, hotel: HotelId, id: ReservationId, booked: Vec<BookedRooms>) {
    let before = taken(turn, hotel, id).unwrap_or_default();
    let wanted = coming_nights(turn, hotel, &booked);
    let after = match find(turn, id) {
        Some(reservation) if reservation.status() == Status::Cancelled => RoomNights::new(),
        // Only a confirmation or a change was lost.
        Some(reservation) if reservation.status() != Status::Expired => {
            room_nights::without(wanted, &coming_nights(turn, hotel, &receipt::booked_rooms(&reservation)))
        }
        Some(_) | None => wanted,
    };
    let now = clock::now(turn, hotel);
    room_nights::replace(turn, hotel, &before, &after, now);
    room_nights::mark_overbooked(turn, &after, Date(0));
    if booked.is_empty() {
        turn.remove(&LOST_BOOKINGS, &(hotel, id));
    } else {
        turn.put(&LOST_BOOKINGS, &(hotel, id), &LostBooking { booked, taken: after });
    }
}

/// The rooms from tonight on. They can be edited in the bank's dashboard, so they are bounded.
fn coming_nights(turn: &Turn<'_>, hotel: HotelId, booked: &[BookedRooms]) -> RoomNights {
    let mut nights = RoomNights::new();
    for one in booked.iter().filter(|one| one.rooms > 0) {
        let facts = turn.get(&ROOM_TYPES, &one.room_type).filter(|facts| facts.hotel == hotel);
        let Some(facts) = facts else { continue };
        let today =
            facts.times.business_date(&zone::in_turn(turn, &facts.time_zone), clock::now(turn, hotel));
        let nights_sold = Nights { from: today, to: today.plus_days(CALENDAR_NIGHTS_MAX) };
        for night in nights_sold.each().filter(|night| (one.check_in..one.check_out).contains(night)) {
            *nights.entry((one.room_type, night)).or_default() += one.rooms.min(ROOMS_MAX);
        }
    }
    nights
}
