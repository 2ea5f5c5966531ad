//! The list of all bookings of a hotel. One filter selects a list of the index, and the others are compared with
//! its entries, so only the reservations on the page are read.

use contracts::reservations::{
    DateType, LISTED_MAX, ListHotelReservations, Position, Refusal, Reservation, ReservationPage,
};
use domain::{Date, ReservationId, StayDates, TimeOfDay};
use group::{View, merged};

use super::booking_index;
use super::booking_index::{BY_CHECK_IN, BookingListRow, SHORT_NIGHTS_MAX, Sublist, by_creation};
use super::pages::{by_change, filtered_page};
use crate::booking::indexes::BOOKING_LIST;
use crate::frame::zone;
use crate::hotel::queries::hotel;
use crate::records::reservation_page;

#[group::handler]
fn list(view: &View<'_>, request: &ListHotelReservations) -> Result<ReservationPage, Refusal> {
    let own = request.hotel;
    let filter = &request.filter;
    let zone = zone::named(&hotel(view, own)?.hotel.time_zone);
    let source = filter.source.as_deref().map(Sublist::Source);
    // Usually the shortest comes first.
    let sublists = [
        filter.block.map(Sublist::Block),
        filter.company.map(Sublist::Company),
        filter.status.map(Sublist::Status),
        source,
    ];
    let list = sublists.into_iter().flatten().next().map_or(BY_CHECK_IN, Sublist::key);
    // The lists to read, each with the days before `from` at which it begins. A stay with the night of 20 June began on 6 June or
    // later, unless it is one of the few long ones.
    let lists = match filter.date_type {
        DateType::Arrival => vec![(list, 0)],
        DateType::Stay => vec![(list, SHORT_NIGHTS_MAX), (Sublist::Long.key(), StayDates::NIGHTS_MAX)],
        DateType::Booking => vec![(by_creation(list), 0)],
    };
    let start_of = |date: Date| match filter.date_type {
        DateType::Booking => TimeOfDay::MIDNIGHT.on(date, &zone).millis(),
        DateType::Arrival | DateType::Stay => i64::from(date.0),
    };
    let end = filter.to.map_or(i64::MAX, |to| start_of(to.plus_days(1)));
    let ranges: Vec<_> = lists
        .into_iter()
        .map(|(list, days_before)| {
            (list, filter.from.map_or(i64::MIN, |from| start_of(from.plus_days(-days_before))))
        })
        .collect();
    let source = source.map(Sublist::key);
    let matches = |rank: i64, row: &BookingListRow| {
        // Guests who leave on the day of their arrival have no night.
        let has_night = |from: Date| row.departure > from || rank >= i64::from(from.0);
        (filter.date_type != DateType::Stay || filter.from.is_none_or(has_night))
            && filter.status.is_none_or(|status| status == row.status)
            && source.is_none_or(|source| row.sources.contains(&source))
            && (filter.company.is_none() || filter.company == row.company)
            && (filter.block.is_none() || filter.block == row.block)
    };
    let limit = request.limit.clamp(1, LISTED_MAX) as usize;
    if let Some(since) = filter.updated_since {
        // The index of changes leads, and a reservation is listed if the scan below would find one of its entries.
        let is_listed = |_: Position, reservation: &Reservation| {
            booking_index::entries(reservation).iter().any(|((_, list, rank, _), row)| {
                ranges.iter().any(|(one, first)| one == list && (*first..end).contains(rank))
                    && matches(*rank, row)
            })
        };
        let positions = by_change(view, own, filter.status, since, request.after);
        return Ok(filtered_page(view, positions, limit, is_listed));
    }
    let rows = merged(ranges.into_iter().map(|(list, first)| {
        let start = (own, list, first, ReservationId(0));
        let after =
            request.after.map_or(start, |at| start.max((own, list, at.rank.cast_signed(), at.reservation)));
        let rows = view.scan_after(&BOOKING_LIST, &(own, list), &after, false).until(&(own, list, end));
        rows.map(|((_, _, rank, id), row)| (rank, id, row))
    }));
    let positions = rows
        .filter(|(rank, _, row)| matches(*rank, row))
        .map(|(rank, reservation, _)| Position { rank: rank.cast_unsigned(), reservation });
    Ok(reservation_page(view, positions, limit))
}
