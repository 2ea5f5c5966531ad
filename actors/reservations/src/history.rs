//! The audit trail of a reservation, stored separately from its timeline.

use contracts::HotelTask;
use contracts::reservations::{GetHistory, History, Refusal, Reservation};
use group::{Turn, View};
use protocol::Principal;

use crate::state::{AUTHORS, NOTES};
use crate::{Reservations, access};

/// Records the caller as the author of the timeline's entries from `first` on. Services and timers are no authors.
pub(crate) fn record_authors(turn: &mut Turn<'_, Reservations>, first: usize, reservation: &Reservation) {
    let author = turn.caller().effective_subject().to_owned();
    // The old rule: version 2 has no authors.
    if turn.version() < 3 || author.is_empty() || author.starts_with("svc:") {
        return;
    }
    for index in first..reservation.timeline.len() {
        turn.put(&AUTHORS, &(reservation.id, index as u32), &author);
    }
}

/// The staff-only data of a reservation.
pub(crate) fn get_history(
    view: &View<'_>,
    caller: &Principal,
    request: &GetHistory,
    reservation: &Reservation,
) -> Result<History, Refusal> {
    access::require(caller, reservation.hotel(), HotelTask::Bookings)?;
    let prefix = (request.reservation,);
    let authors = view.scan(&AUTHORS, &prefix).map(|((_, index), author)| (index, author));
    let notes = view.scan(&NOTES, &prefix).map(|(_, note)| note);
    Ok(History { authors: authors.collect(), notes: notes.collect() })
}
