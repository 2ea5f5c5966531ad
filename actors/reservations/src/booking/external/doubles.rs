//! Finds the booking that a row of a file may be although their keys differ: by its reference whatever the source, and by guest and dates.
//! Portals' bookings have [further rules](super::matching).

use std::collections::BTreeMap;

use contracts::reservations::{ExternalReservation, ExternalStatus, Reservation, Source, Status};
use domain::{Date, HotelId, ReservationId};
use group::View;

use super::matching::{CANDIDATES_MAX, NUMBER_BYTES_MIN, is_within, name_words};
use crate::booking::indexes::BOOKING_LIST;
use crate::booking::lists::booking_index::{BY_CHECK_IN, Sublist};
use crate::records::RESERVATIONS;

/// Who stays when.
pub(super) struct Visit {
    /// Empty if the name is unknown.
    words: Vec<String>,
    pub check_in: Date,
    check_out: Date,
    is_cancelled: bool,
}

impl Visit {
    pub fn of_row(row: &ExternalReservation) -> Option<Self> {
        Some(Self {
            words: name_words(&row.guest.name),
            check_in: row.stays.iter().map(|stay| stay.dates.check_in()).min()?,
            check_out: row.stays.iter().map(|stay| stay.dates.check_out()).max()?,
            is_cancelled: row.status == ExternalStatus::Cancelled,
        })
    }

    fn of(known: &Reservation) -> Self {
        let is_erased = known.booker.erased_at.is_some();
        Self {
            words: if is_erased { Vec::new() } else { name_words(&known.booker.guest.name) },
            check_in: known.dates().check_in(),
            check_out: known.dates().check_out(),
            is_cancelled: known.status() == Status::Cancelled,
        }
    }

    /// Whether an import with the row's number is another guest's, as when a running number restarts. On the same nights, one word in
    /// common shows a name that was corrected.
    pub fn is_stranger_to(&self, known: &Reservation) -> bool {
        let other = Self::of(known);
        let is_corrected =
            self.shares_night(&other) && self.words.iter().any(|word| other.words.contains(word));
        let is_apart = self.has_name_of(&other) == Some(false) && !is_corrected;
        is_apart && matches!(known.origin.source, Source::Import { .. })
    }

    /// `None` if a name is unknown. A given name may be missing.
    fn has_name_of(&self, other: &Self) -> Option<bool> {
        let (ours, theirs) = (&self.words, &other.words);
        (!ours.is_empty() && !theirs.is_empty()).then(|| is_within(ours, theirs) || is_within(theirs, ours))
    }

    fn shares_night(&self, other: &Self) -> bool {
        self.check_in < other.check_out && other.check_in < self.check_out
    }

    fn has_dates_of(&self, other: &Self) -> bool {
        (self.check_in, self.check_out) == (other.check_in, other.check_out)
    }
}

/// The searches of one request.
pub(super) struct Search<'a, 'b> {
    view: &'a View<'b>,
    hotel: HotelId,
    /// The arrivals of each day are read once.
    arrivals: BTreeMap<Date, Vec<(ReservationId, Visit)>>,
}

impl<'a, 'b> Search<'a, 'b> {
    pub fn new(view: &'a View<'b>, hotel: HotelId) -> Self {
        Self { view, hotel, arrivals: BTreeMap::new() }
    }

    /// The likeliest booking with this reference, and whether it is certainly the row. Two systems can have the same number.
    pub fn by_reference(&self, row: &Visit, id: &str) -> Option<(bool, Reservation)> {
        let entries = self.view.scan(&BOOKING_LIST, &(self.hotel, Sublist::Reference(id).key()));
        let found = entries.take(CANDIDATES_MAX).filter_map(|(key, _)| self.view.get(&RESERVATIONS, &key.3));
        let judged =
            found.filter(|known| known.booker.reference.as_deref() == Some(id)).filter_map(|known| {
                let other = Visit::of(&known);
                let is_certain = match row.has_name_of(&other) {
                    Some(true) => row.shares_night(&other),
                    None if row.has_dates_of(&other) => true,
                    _ if row.check_in == other.check_in => false,
                    _ if id.len() >= NUMBER_BYTES_MIN && row.shares_night(&other) => false,
                    _ => return None,
                };
                Some((is_certain, known))
            });
        judged.max_by_key(|(is_certain, _)| *is_certain)
    }

    /// A booking with the row's guest and arrival. A guest who has cancelled often books again.
    pub fn by_guest(&mut self, row: &Visit) -> Option<ReservationId> {
        if row.words.is_empty() {
            return None;
        }
        let (view, hotel) = (self.view, self.hotel);
        let arrivals = self.arrivals.entry(row.check_in).or_insert_with(|| {
            let entries = view.scan(&BOOKING_LIST, &(hotel, BY_CHECK_IN, i64::from(row.check_in.0)));
            let found = entries.take(CANDIDATES_MAX).filter_map(|(key, _)| view.get(&RESERVATIONS, &key.3));
            let mut all: Vec<_> = found.collect();
            // Imports come last, and the oldest first: the others may be rows of the same file.
            all.sort_by_key(|known| (known.was_imported(), known.id));
            all.iter().map(|known| (known.id, Visit::of(known))).collect()
        });
        let is_alike = |other: &Visit| {
            row.is_cancelled == other.is_cancelled
                && row.has_name_of(other) == Some(true)
                && (row.check_out == other.check_out || row.words.len() == other.words.len())
        };
        arrivals.iter().find(|(_, other)| is_alike(other)).map(|(id, _)| *id)
    }
}
