//! The invariant of the guest register.

use group::View;

use super::entries::{key, takes_place};
use crate::booking::trees::{REGISTER, REGISTER_PASSES, RegisterKey, RegisterRow};
use crate::records::RESERVATIONS;

/// Each entry matches the dates and head count of a stay that takes place, and its hotel has an expiry timer.
pub(crate) fn entries_match_their_stays(view: &View<'_>) -> Vec<String> {
    let is_right = |own: &RegisterKey, row: &RegisterRow| {
        let Some(reservation) = view.get(&RESERVATIONS, &own.2) else { return false };
        view.has(&REGISTER_PASSES, &own.0)
            && reservation.stay(own.3).is_some_and(|stay| {
                takes_place(&reservation, stay)
                    && (key(&reservation, stay), reservation.last_day_of(stay)) == (*own, row.check_out)
                    && stay.registered_people as usize == row.registration.people.len()
            })
    };
    let wrong = view.all(&REGISTER).filter(|(own, row)| !is_right(own, row));
    wrong.map(|((_, _, id, stay), _)| format!("{id}: the register does not match stay {stay}")).collect()
}
