//! The list of all bookings of a hotel. Its index contains every filter field, so only the reservations on
//! the page are read.

use contracts::reservations::{
    DateType, LISTED_MAX, ListHotelReservations, Position, Refusal, Reservation, ReservationPage, Source,
};
use contracts::scope;
use domain::text::lower_case;
use domain::{Date, HotelId, ReservationId, StayDates, TimeOfDay};
use group::{Turn, View};
use protocol::Principal;

use crate::booking::queries::reservation;
use crate::hotel::queries::hotel;
use crate::state::{BOOKING_LIST, BookingListRow, short_hash};
use crate::{Reservations, access, zone};

/// The sort orders of [`BOOKING_LIST`].
const BY_CHECK_IN: u8 = 0;
const BY_CREATION: u8 = 1;

/// The maximum number of index rows scanned per page.
const SCANNED_MAX: usize = 20_000;

type Row = ((HotelId, u8, i64, ReservationId), BookingListRow);

pub(crate) fn list(
    view: &View<'_>,
    caller: &Principal,
    request: &ListHotelReservations,
) -> Result<ReservationPage, Refusal> {
    let own = request.hotel;
    let filter = &request.filter;
    access::require(caller, own, scope::RESERVATIONS_READ)?;
    let zone = zone::named(&hotel(view, own)?.hotel.time_zone);
    let (order, days_before) = match filter.date_type {
        DateType::Arrival => (BY_CHECK_IN, 0),
        DateType::Stay => (BY_CHECK_IN, StayDates::NIGHTS_MAX),
        DateType::Booking => (BY_CREATION, 0),
    };
    let start_of = |date: Date| {
        if order == BY_CREATION { TimeOfDay::MIDNIGHT.on(date, &zone).millis() } else { i64::from(date.0) }
    };
    let first = filter.from.map_or(i64::MIN, |from| start_of(from.plus_days(-days_before)));
    let end = filter.to.map_or(i64::MAX, |to| start_of(to.plus_days(1)));
    let start = (own, order, first, ReservationId(0));
    let after =
        request.after.map_or(start, |at| start.max((own, order, at.rank.cast_signed(), at.reservation)));
    let source = filter.source.as_deref().map(source_hash);
    let matches = |rank: i64, row: &BookingListRow| {
        // Guests who leave on the day of their arrival have no night.
        let has_night = |from: Date| row.departure > from || rank >= i64::from(from.0);
        (filter.date_type != DateType::Stay || filter.from.is_none_or(has_night))
            && filter.status.is_none_or(|status| status == row.status)
            && source.is_none_or(|source| row.sources.contains(&source))
            && (filter.company.is_none() || filter.company == row.company)
            && (filter.block.is_none() || filter.block == row.block)
    };
    let prefix = (own, order);
    let limit = request.limit.clamp(1, LISTED_MAX) as usize;
    let rows = view.scan_after(&BOOKING_LIST, &prefix, &after, false).until(&(own, order, end));
    let mut items = Vec::new();
    let mut last = None;
    for (scanned, ((_, _, rank, id), row)) in rows.enumerate() {
        let is_match = matches(rank, &row);
        if scanned == SCANNED_MAX || (is_match && items.len() == limit) {
            return Ok(ReservationPage { items, scanned_to: last });
        }
        let position = Position { rank: rank.cast_unsigned(), reservation: id };
        if is_match {
            items.extend(reservation(view, id).map(|found| (position, found)));
        }
        last = Some(position);
    }
    Ok(ReservationPage { items, scanned_to: None })
}

/// The rows of a reservation in [`BOOKING_LIST`].
pub(crate) fn rows(reservation: &Reservation) -> Vec<Row> {
    if !reservation.was_confirmed() {
        return Vec::new();
    }
    let kind = match &reservation.source {
        Source::Channel { .. } => "channel",
        Source::Import { .. } => "import",
        own @ (Source::Website | Source::FrontDesk | Source::Partner) => own.name(),
    };
    let row = BookingListRow {
        departure: reservation.departure(),
        status: reservation.status(),
        sources: [kind, reservation.source.name()].map(source_hash),
        company: reservation.company,
        block: reservation.block,
    };
    let ranks = [
        (BY_CHECK_IN, i64::from(reservation.dates().check_in().0)),
        (BY_CREATION, reservation.created_at.millis()),
    ];
    ranks.map(|(order, rank)| ((reservation.hotel, order, rank, reservation.id), row)).into()
}

/// Updates [`BOOKING_LIST`] when a reservation is written.
pub(in crate::booking) fn update_index(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let old = before.map(rows).unwrap_or_default();
    let new = rows(after);
    if old != new {
        old.iter().for_each(|(key, _)| turn.remove(&BOOKING_LIST, key));
        new.iter().for_each(|(key, row)| turn.put(&BOOKING_LIST, key, row));
    }
}

fn source_hash(name: &str) -> u64 {
    short_hash(&lower_case(name))
}
