//! The lists in [`BOOKING_LIST`](crate::booking::indexes::BOOKING_LIST). Every confirmed reservation is in [`BY_CHECK_IN`], and
//! in the [`Sublist`] of each filter that it matches. These lists have twins [`by_creation`]. A hold is in none.

use contracts::reservations::{Reservation, Source, Status};
use domain::text::lower_case;
use domain::{BlockId, CompanyId, Date, HotelId, ReservationId};
use serde::{Deserialize, Serialize};

use crate::records::short_hash;

/// The hotel, the list, the rank in that list, and the reservation.
pub(crate) type Key = (HotelId, u64, i64, ReservationId);

/// The list in which the rank is the day number of the check-in.
pub(crate) const BY_CHECK_IN: u64 = 0;

/// The list with the same reservations, in which the rank is the time of creation, in milliseconds.
pub(crate) const fn by_creation(list: u64) -> u64 {
    !list
}

/// A reservation with more nights is in [`Sublist::Long`].
pub(crate) const SHORT_NIGHTS_MAX: i32 = 14;

/// A part of [`BY_CHECK_IN`], with the same ranks.
#[derive(Clone, Copy)]
pub(crate) enum Sublist<'a> {
    Long,
    Status(Status),
    /// A kind of source or its name, in any case.
    Source(&'a str),
    Company(CompanyId),
    Block(BlockId),
    Reference(&'a str),
}

impl Sublist<'_> {
    /// Its number in the key. Readers compare the rows with their filter, so two lists may have the same hash.
    pub fn key(self) -> u64 {
        match self {
            Self::Long => 2,
            Self::Status(status) => 3 + status as u64,
            Self::Source(name) => short_hash(&lower_case(name)),
            Self::Company(company) => short_hash(&company.to_string()),
            Self::Block(block) => short_hash(&block.to_string()),
            Self::Reference(reference) => short_hash(reference),
        }
    }
}

/// The value of each entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct BookingListRow {
    pub departure: Date,
    pub status: Status,
    /// The [keys](Sublist::key) of the source's kind, and of its name.
    pub sources: [u64; 2],
    pub company: Option<CompanyId>,
    pub block: Option<BlockId>,
}

pub(crate) fn entries(reservation: &Reservation) -> Vec<(Key, BookingListRow)> {
    if !reservation.was_confirmed() {
        return Vec::new();
    }
    let kind = match &reservation.origin.source {
        Source::Channel { .. } => "channel",
        Source::Import { .. } => "import",
        own @ (Source::Website | Source::FrontDesk | Source::Partner) => own.name(),
    };
    let row = BookingListRow {
        departure: reservation.departure(),
        status: reservation.status(),
        sources: [kind, reservation.origin.source.name()].map(|name| Sublist::Source(name).key()),
        company: reservation.billing.company,
        block: reservation.origin.block,
    };
    let check_in = reservation.dates().check_in();
    let reference =
        reservation.booker.reference.as_deref().filter(|_| reservation.booker.erased_at.is_none());
    let filters =
        [Some(Sublist::Status(row.status)), row.company.map(Sublist::Company), row.block.map(Sublist::Block)];
    let twinned = filters.into_iter().flatten().map(Sublist::key).chain(row.sources).chain([BY_CHECK_IN]);
    let (day, created) = (i64::from(check_in.0), reservation.created_at().millis());
    let long = (row.departure > check_in.plus_days(SHORT_NIGHTS_MAX)).then_some(Sublist::Long);
    let others = long.into_iter().chain(reference.map(Sublist::Reference)).map(|list| (list.key(), day));
    let ranks = twinned.flat_map(|list| [(list, day), (by_creation(list), created)]).chain(others);
    ranks.map(|(list, rank)| ((reservation.hotel, list, rank, reservation.id), row)).collect()
}
