//! The list of changed and removed guests, from which an integrator keeps a copy.

use contracts::reservations::{ChangedGuest, ListChangedGuests, Refusal};
use group::View;

use crate::guests::trees::{GUESTS, GUESTS_BY_CHANGE, REMOVED_GUESTS};
use crate::records::HOTELS;

/// A guest who changes between two pages moves to the end, so none is skipped.
#[group::handler]
fn list(view: &View<'_>, request: &ListChangedGuests) -> Result<Vec<ChangedGuest>, Refusal> {
    let hotel = request.hotel;
    if !view.has(&HOTELS, &hotel) {
        return Err(Refusal::NoSuchHotel);
    }
    let limit = request.limit.clamp(1, 101) as usize;
    let prefix = (hotel,);
    let start = (hotel, request.after.0, request.after.1);
    let changed = view.scan_after(&GUESTS_BY_CHANGE, &prefix, &start, false).map(|(key, ())| (key, None));
    // An import can bring a removed record back.
    let removed = view
        .scan_after(&REMOVED_GUESTS, &prefix, &start, false)
        .filter(|((.., id), _)| !view.has(&GUESTS, &(hotel, *id)));
    let mut rows: Vec<_> = changed.take(limit).chain(removed.take(limit)).collect();
    rows.sort_unstable();
    let read = |((_, at, id), merged_into)| ChangedGuest {
        at,
        id,
        record: view.get(&GUESTS, &(hotel, id)),
        merged_into,
    };
    Ok(rows.into_iter().take(limit).map(read).collect())
}
