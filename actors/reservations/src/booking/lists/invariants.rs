//! The indices of stays have exactly the rows of the reservations.

use contracts::reservations::Reservation;
use group::View;

use super::stay_index;
use crate::state::{NO_SHOWS, OCCUPIED_ROOMS, OccupiedKey, STAYS};

/// The expected number of rows in each index, for the reservations added so far.
#[derive(Default)]
pub(crate) struct StayIndices([usize; 3]);

impl StayIndices {
    /// Reports a reservation's missing rows. `occupied` has its keys in [`OCCUPIED_ROOMS`].
    pub fn add(&mut self, view: &View<'_>, found: &Reservation, occupied: &[OccupiedKey]) -> Option<String> {
        let stays = stay_index::of_reservation(found);
        let no_shows = stay_index::no_shows(found);
        for (sum, rows) in self.0.iter_mut().zip([stays.len(), no_shows.len(), occupied.len()]) {
            *sum += rows;
        }
        let is_complete = stays.iter().all(|(key, row)| view.get(&STAYS, key) == Some(*row))
            && no_shows.iter().all(|key| view.has(&NO_SHOWS, key))
            && occupied.iter().all(|key| view.has(&OCCUPIED_ROOMS, key));
        (!is_complete).then(|| format!("a stay of {} is missing in an index", found.id))
    }

    /// Reports surplus rows. Call it after adding all reservations.
    pub fn finish(self, view: &View<'_>) -> Option<String> {
        let rows = [view.all(&STAYS).count(), view.all(&NO_SHOWS).count(), view.all(&OCCUPIED_ROOMS).count()];
        (rows != self.0).then(|| format!("the indices of stays have {rows:?} rows instead of {:?}", self.0))
    }
}
