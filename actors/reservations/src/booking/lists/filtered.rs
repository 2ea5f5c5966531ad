//! The list of all bookings of a hotel. Its index contains every filter field, so only the reservations on
//! the page are read.

use contracts::reservations::{
    DateType, LISTED_MAX, ListHotelReservations, Position, Refusal, ReservationPage,
};
use contracts::scope;
use domain::{Date, ReservationId, StayDates, TimeOfDay};
use group::View;
use protocol::Principal;

use crate::booking::queries::reservation;
use crate::hotel::queries::hotel;
use crate::indexes::{BOOKING_LIST, BY_CHECK_IN, BY_CREATION, BookingListRow, source_hash};
use crate::{access, zone};

/// The maximum number of index rows scanned per page.
const SCANNED_MAX: usize = 20_000;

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
