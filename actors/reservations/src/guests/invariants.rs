//! The invariants of guest records.

use contracts::reservations::Reservation;
use group::View;

use super::{matching, search_terms};
use crate::state::{GUEST_RESERVATIONS, GUEST_TERMS, GUESTS, MERGED_GUESTS};

/// From confirmation until erasure, a reservation and each of its named rooms refer to a guest record of the
/// same hotel, and are indexed under it.
pub(crate) fn a_reservation_has_its_guests(view: &View<'_>, found: &Reservation) -> Option<String> {
    let is_right = matching::has_its_links(found)
        && matching::rows(found)
            .iter()
            .all(|key| view.has(&GUEST_RESERVATIONS, key) && view.has(&GUESTS, &(found.hotel, key.0)));
    (!is_right).then(|| format!("{} lacks the record of a guest, or has one too many", found.id))
}

/// The indices match the records exactly. `linked` is the expected number of rows for all reservations.
pub(crate) fn records_are_indexed(view: &View<'_>, linked: usize) -> Vec<String> {
    let mut violations = Vec::new();
    let mut with_terms = 0;
    let mut merged = 0;
    for ((hotel, id), record) in view.all(&GUESTS) {
        let own = search_terms::of_record(&record);
        with_terms += own.len();
        merged += record.merged.len();
        let is_right = own.into_iter().all(|(kind, text)| view.has(&GUEST_TERMS, &(hotel, kind, text, id)))
            && record.merged.iter().all(|old| view.get(&MERGED_GUESTS, &(hotel, *old)) == Some(id));
        if !is_right {
            violations.push(format!("{id} is missing in an index"));
        }
    }
    let rows = [
        view.all(&GUEST_TERMS).count(),
        view.all(&MERGED_GUESTS).count(),
        view.all(&GUEST_RESERVATIONS).count(),
    ];
    let expected = [with_terms, merged, linked];
    if rows != expected {
        violations.push(format!("the indices of guests have {rows:?} rows instead of {expected:?}"));
    }
    violations
}
