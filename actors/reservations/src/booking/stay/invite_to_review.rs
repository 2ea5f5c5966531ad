//! Invites the guest to review a stay, a day after departure. Each stay has at most one invitation. The timer is set when the
//! reservation is confirmed, and again when the stay ends earlier.

use contracts::reservations::{Reservation, Status, StayStatus};
use domain::{ReservationId, StayMail};
use protocol::Timestamp;

use super::arrival;
use crate::booking::{find, has_mail_text, mail_guest};
use crate::frame::{clock, zone};
use crate::records::RESERVATIONS;
use crate::records::timer::Timer;
use crate::rooms::trees::STAYS;
use crate::{Occasion, Turn};

pub(crate) fn schedule(turn: &mut Turn<'_>, reservation: &Reservation) {
    clock::schedule(turn, reservation, due_at(turn, reservation), Timer::InviteToReview);
}

/// The hotel's time of check-out, on the day after departure.
pub(crate) fn due_at(turn: &Turn<'_>, reservation: &Reservation) -> Timestamp {
    let time_zone = zone::in_turn(turn, &reservation.time_zone);
    let time = arrival::times(turn, reservation).check_out;
    time.on(reservation.departure().plus_days(1), &time_zone)
}

/// Whether the hotel has checked anybody in or out around this stay. Not every hotel does.
fn records_arrivals(turn: &Turn<'_>, reservation: &Reservation) -> bool {
    let since = reservation.dates().check_in().plus_days(-30);
    [StayStatus::InHouse, StayStatus::Departed].into_iter().any(|status| {
        let prefix = (reservation.hotel, status as u8);
        !turn.scan_after(&STAYS, &prefix, &(prefix.0, prefix.1, since, ReservationId(0), 0), 1).is_empty()
    })
}

pub(crate) fn invite_to_review(turn: &mut Turn<'_>, id: ReservationId) {
    let Some(mut reservation) = find(turn, id) else { return };
    let has_stayed = match reservation.status() {
        Status::CheckedIn | Status::CheckedOut => true,
        Status::Confirmed => !records_arrivals(turn, &reservation),
        Status::Held | Status::Expired | Status::Cancelled | Status::NoShow => false,
    };
    let has_news = reservation.correspondence.review.is_none()
        || has_mail_text(turn, &reservation, StayMail::AfterDeparture);
    // Guests of other systems get no mail.
    let is_external = reservation.origin.source.external_id().is_some();
    if is_external || !has_stayed || !has_news || reservation.correspondence.invited_to_review {
        return;
    }
    // The stay was extended or moved.
    if clock::now(turn, reservation.hotel) < due_at(turn, &reservation) {
        return schedule(turn, &reservation);
    }
    if reservation.is_in_doubt() {
        return;
    }
    // Not a new version: the flag appears in no response.
    reservation.correspondence.invited_to_review = true;
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    mail_guest(turn, Occasion::ReviewInvited, &mut reservation);
}
