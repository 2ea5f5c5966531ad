//! Finds the booking that a row of a file may be although their keys differ: by its reference whatever the source, by its guest and
//! nights, and by the [rules for portals](super::matching).

use std::collections::BTreeMap;

use contracts::reservations::{NameMatch, Reservation, Source};
use domain::{Date, HotelId, ReservationId};
use group::View;

use super::matching::{CANDIDATES_MAX, Likeness, NUMBER_BYTES_MIN, Profile, likeness};
use crate::booking::indexes::{BOOKING_LIST, BY_LIKENESS, BY_NAME};
use crate::booking::lists::booking_index::Sublist;
use crate::records::RESERVATIONS;

/// The first arrival and the last departure.
pub(crate) type Span = (Date, Date);

/// The entries of a reservation in [`BY_NAME`].
pub(crate) fn by_name(reservation: &Reservation) -> Vec<((HotelId, u64, ReservationId), Span)> {
    if !reservation.was_confirmed() {
        return Vec::new();
    }
    let profile = Profile::of(reservation);
    let keys = profile.name_keys(is_of_portal(reservation)).into_iter();
    keys.map(|key| ((reservation.hotel, key, reservation.id), profile.span)).collect()
}

fn is_of_portal(reservation: &Reservation) -> bool {
    Profile::is_listed(reservation) && matches!(reservation.origin.source, Source::Channel { .. })
}

/// Whether an import with the row's number is another guest's, as when a running number restarts. On the same nights, one word in common
/// shows a name that was corrected.
pub(super) fn is_stranger(row: &Profile, known: &Reservation) -> bool {
    let other = Profile::of(known);
    let enough = if row.shares_night(&other) { NameMatch::OneWord } else { NameMatch::Within };
    matches!(known.origin.source, Source::Import { .. })
        && (NameMatch::Different..enough).contains(&row.compare_guests(&other))
}

struct Candidate {
    id: ReservationId,
    reference: Option<String>,
    is_of_portal: bool,
    was_imported: bool,
    profile: Profile,
}

impl Candidate {
    fn new(known: Reservation) -> Self {
        Self {
            id: known.id,
            is_of_portal: is_of_portal(&known),
            was_imported: known.was_imported(),
            profile: Profile::of(&known),
            reference: known.booker.reference,
        }
    }

    /// Two systems can have the same number, so a reference alone is never certain.
    fn likeness(&self, row: &Profile, reference: &str) -> Option<Likeness> {
        let other = &self.profile;
        let (guests, shares_night) = (row.compare_guests(other), row.shares_night(other));
        let (has_reference, has_dates) =
            (self.reference.as_deref() == Some(reference), row.span == other.span);
        let is_named = guests >= NameMatch::Within;
        if has_reference && ((is_named && shares_night) || (guests == NameMatch::Unknown && has_dates)) {
            return Some(Likeness::Number);
        }
        let is_long = reference.len() >= NUMBER_BYTES_MIN;
        let by_reference =
            has_reference && (is_named || row.span.0 == other.span.0 || (is_long && shares_night));
        // A guest who has cancelled often books again.
        let by_guest = row.is_cancelled == other.is_cancelled
            && ((guests == NameMatch::Same && shares_night) || (is_named && has_dates));
        let at_portal = if self.is_of_portal { likeness(row, other) } else { None };
        at_portal.or((by_reference || by_guest).then_some(Likeness::Doubtful))
    }
}

/// The searches of one request.
pub(super) struct Search<'a, 'b> {
    view: &'a View<'b>,
    hotel: HotelId,
    /// By their key in [`BY_NAME`]. These and the candidates are kept, so that each is read once.
    namesakes: BTreeMap<u64, Vec<(ReservationId, Span)>>,
    candidates: BTreeMap<ReservationId, Option<Candidate>>,
}

impl<'a, 'b> Search<'a, 'b> {
    pub fn new(view: &'a View<'b>, hotel: HotelId) -> Self {
        Self { view, hotel, namesakes: BTreeMap::new(), candidates: BTreeMap::new() }
    }

    /// The likeliest booking, and whether a number, a name or a day has more than [`CANDIDATES_MAX`], so that some were not compared.
    pub fn likeliest(&mut self, row: &Profile, id: &str) -> (Option<(Likeness, ReservationId)>, bool) {
        let (view, hotel) = (self.view, self.hotel);
        // An earlier import may have joined the rows that are now renumbered.
        let reference = id.split_once('~').map_or(id, |(number, _)| number);
        let by_reference = view.scan(&BOOKING_LIST, &(hotel, Sublist::Reference(reference).key()));
        let by_number = row.number_keys(false).flat_map(|key| view.scan(&BY_LIKENESS, &(hotel, key)));
        let numbered = by_reference.map(|(key, _)| key.3).chain(by_number.map(|(key, ())| key.2));
        let numbered: Vec<_> = numbered.take(CANDIDATES_MAX + 1).collect();
        // A row without a name may be any portal's booking with the same stay.
        let days = row.arrival_keys(false).filter(|_| row.is_nameless());
        let arrivals = days.flat_map(|key| view.scan(&BY_LIKENESS, &(hotel, key)));
        let mut others: Vec<_> = arrivals.map(|(key, ())| key.2).take(CANDIDATES_MAX + 1).collect();
        let mut is_cut_short = numbered.len().max(others.len()) > CANDIDATES_MAX;
        let (arrival, departure) = row.span;
        for key in row.namesake_keys() {
            let namesakes = self.namesakes.entry(key).or_insert_with(|| {
                let entries = view.scan(&BY_NAME, &(hotel, key)).take(CANDIDATES_MAX + 1);
                entries.map(|(key, span)| (key.2, span)).collect()
            });
            is_cut_short |= namesakes.len() > CANDIDATES_MAX;
            let in_house = namesakes.iter().filter(|(_, span)| span.0 < departure && arrival < span.1);
            others.extend(in_house.map(|(id, _)| *id));
        }
        for id in others.iter().chain(&numbered) {
            self.candidates.entry(*id).or_insert_with(|| view.get(&RESERVATIONS, id).map(Candidate::new));
        }
        let candidate = |id: &ReservationId| self.candidates[id].as_ref();
        let in_house = others.iter().filter_map(candidate).filter(|other| row.shares_night(&other.profile));
        let all = in_house.chain(numbered.iter().filter_map(candidate));
        let judged = all.filter_map(|other| Some((other.likeness(row, reference)?, other)));
        // Imports come last, and the oldest first: the others may be rows of the same file.
        let best = judged.min_by_key(|(likeness, Candidate { id, was_imported, profile, .. })| {
            let differences =
                [profile.span.0 != arrival, profile.span.1 != departure, profile.total != row.total];
            (*likeness, *was_imported, differences, *id)
        });
        (best.map(|(likeness, other)| (likeness, other.id)), is_cut_short)
    }
}
