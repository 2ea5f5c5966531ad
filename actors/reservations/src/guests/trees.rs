//! The trees and indexes of `guests`: key, value and meaning.

use contracts::privacy::AddressHash;
use contracts::reservations::{Deadline, GuestRecord};
use domain::{Date, GuestId, HotelId, ReservationId};
use group::{Index, Tree};
use protocol::Timestamp;

use crate::guests::search_terms::Beginnings;
use crate::guests::{matching, search_terms};
use crate::records::{RESERVATIONS, guest_key, period};

group::trees!(
    /// A hotel's guest records.
    pub(crate) const GUESTS: Tree<(HotelId, GuestId), GuestRecord> =
        Tree::new(125, "guests").by_slot(|(hotel, _)| hotel.slot()).finished();

    /// The guests by their [terms](search_terms): the kind of a term, and its text. A word has the beginnings of all words of its guest.
    pub(crate) const GUEST_TERMS: Index<(HotelId, u8, String, GuestId), Beginnings> = Index::new(
        126,
        "guests by term",
        &GUESTS.entries(|&(hotel, id), record| {
            let terms = search_terms::of_record(record);
            let all = Beginnings::of(&terms);
            terms.into_iter().map(move |term| {
                let beginnings = if search_terms::is_word(&term) { all } else { Beginnings::default() };
                ((hotel, term.0, term.1, id), beginnings)
            })
        }),
    )
    .version(2)
    .finished();

    /// The beginnings of the words of each open option, by its last day. Its guests have no records yet.
    pub(crate) const OPTION_TERMS: Index<(HotelId, Date, ReservationId), Beginnings> = Index::new(
        132,
        "terms of options",
        &RESERVATIONS.entries(|id, reservation| {
            let key = (reservation.hotel, reservation.deadline(Deadline::OfOption)?, *id);
            Some((key, Beginnings::of(&search_terms::of_hold(reservation))))
        }),
    );

    /// A hotel's guests by the time of their last change.
    pub(crate) const GUESTS_BY_CHANGE: Index<(HotelId, Timestamp, GuestId)> = Index::new(
        130,
        "guests by change",
        &GUESTS.keys(|&(hotel, id), record| [(hotel, record.updated_at, id)]),
    )
    .finished();

    /// The ids of the guest records that were removed, by the time of that, so that integrators remove their copies. The value is the
    /// record that one was merged into.
    pub(crate) const REMOVED_GUESTS: Tree<(HotelId, Timestamp, GuestId), Option<GuestId>> =
        Tree::new(131, "removed guests").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// Maps the id of a merged record to the record that it was merged into.
    pub(crate) const MERGED_GUESTS: Index<(HotelId, GuestId), GuestId> = Index::new(
        127,
        "merged guests",
        &GUESTS.entries(|&(hotel, id), record| {
            record.merged.iter().map(|merged| ((hotel, *merged), id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Guest records by the key of each email address, and by the [`guest_key`] of their own id and any merged
    /// ids.
    pub(crate) const GUESTS_BY_PERSON: Index<(u64, HotelId, GuestId)> = Index::new(
        171,
        "guests by person",
        &GUESTS.keys(|&(hotel, id), record| {
            let addresses = record.contacts().filter_map(|guest| guest.address()).map(AddressHash::key);
            let ids = record.merged.iter().copied().chain([id]).map(guest_key);
            addresses.chain(ids).map(|key| (key, hotel, id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// The guest records that have a retention period ([`period::GUEST`]), by the day on which it starts.
    pub(crate) const GUEST_RETENTION: Index<contracts::reservations::RetentionPosition, HotelId> =
        Index::new(
            173,
            "guests by retention",
            &GUESTS.entries(|&(hotel, id), record| {
                record.is_edited.then_some(((period::GUEST, period::day(record.updated_at), id.0), hotel))
            }),
        )
        .finished();

    /// The reservations that a guest has booked or has a room in, by booked check-out date, from confirmation until erasure.
    pub(crate) const GUEST_RESERVATIONS: Index<(GuestId, Date, ReservationId)> = Index::new(
        128,
        "reservations of guests",
        &RESERVATIONS.keys(|id, reservation| {
            let key = |guest| (guest, reservation.dates().check_out(), *id);
            matching::linked_guests(reservation).into_iter().map(key).collect::<Vec<_>>()
        }),
    )
    .finished();
);
