//! Lists of reservations: one shard's part of a page. `contracts::reservations::merge_pages` joins the parts.

use contracts::reservations::{
    ListBy, ListReservations, Position, Refusal, Reservation, ReservationPage, Status,
};
use contracts::scope;
use domain::{Date, HotelId, ReservationId};
use group::{View, merged};
use protocol::{Principal, Timestamp};

use super::booking_index::{BY_CHECK_IN, Sublist};
use crate::booking::indexes::{BOOKING_LIST, BY_OWNER, BY_REFERENCE, CHANGED};
use crate::booking::visible::find_in_view;
use crate::frame::access;
use crate::records::indexes::BY_CHANGE;
use crate::records::short_hash;

#[group::handler]
fn list_reservations(
    view: &View<'_>,
    caller: &Principal,
    request: &ListReservations,
) -> Result<ReservationPage, Refusal> {
    match request.by {
        ListBy::Owner | ListBy::OwnerAt(_) => Ok(by_owner(view, caller, request)),
        ListBy::Hotel(hotel) => {
            access::require(caller, hotel, scope::RESERVATIONS_READ)?;
            Ok(match request.updated_since {
                Some(since) => {
                    let positions = by_change(view, hotel, request.status, since, request.after);
                    page(view, positions, request, |_, _| true)
                }
                None => by_hotel(view, hotel, request),
            })
        }
    }
}

fn by_owner(view: &View<'_>, caller: &Principal, request: &ListReservations) -> ReservationPage {
    let owner = caller.effective_subject();
    if owner.is_empty() {
        return ReservationPage { items: Vec::new(), scanned_to: None };
    }
    let owner_hash = short_hash(owner);
    let is_owned = |reservation: &Reservation| {
        reservation.booker.owner.is(owner)
            && [ListBy::Owner, ListBy::OwnerAt(reservation.hotel)].contains(&request.by)
    };
    let after = request.after.unwrap_or(Position { rank: 0, reservation: ReservationId(0) });
    let position = |rank, reservation| Position { rank, reservation };
    if let Some(reference) = &request.reference {
        let prefix = (owner_hash, short_hash(reference));
        let after = (prefix.0, prefix.1, after.rank, after.reservation);
        let rows = view.scan_after(&BY_REFERENCE, &prefix, &after, false);
        let positions = rows.map(|((_, _, rank, id), ())| position(rank, id));
        return page(view, positions, request, |_, reservation| is_owned(reservation));
    }
    // With `updated_since`, the latest change comes first. A reservation that was made at 10:00 and never changed is found at 10:00
    // under its status, so a new hold needs no second entry. If it changed at 11:00, it is found there under `CHANGED`, and skipped at
    // 10:00.
    let since = request.updated_since;
    let statuses = Status::ALL.into_iter().filter(|status| request.status.is_none_or(|one| one == *status));
    let ranges = statuses.map(|status| status as u8).chain(since.map(|_| CHANGED));
    let last = since.map_or(u64::MAX, |since| crate::records::rank(since.max(Timestamp(0))));
    let positions = merged(ranges.map(|range| {
        let after = (owner_hash, range, after.rank, after.reservation);
        view.scan_after(&BY_OWNER, &(owner_hash, range), &after, false)
            .through(&(owner_hash, range, last))
            .filter(move |(_, check_in)| matches_dates(*check_in, request))
            .map(|((_, _, rank, reservation), _)| Position { rank, reservation })
    }));
    page(view, positions, request, |at, reservation| {
        is_owned(reservation) && (since.is_none() || at.rank == crate::records::rank(reservation.updated_at))
    })
}

fn by_hotel(view: &View<'_>, hotel: HotelId, request: &ListReservations) -> ReservationPage {
    let sublist =
        request.reference.as_deref().map(Sublist::Reference).or(request.status.map(Sublist::Status));
    let list = sublist.map_or(BY_CHECK_IN, Sublist::key);
    let key = |date: Date, id| (hotel, list, i64::from(date.0), id);
    let first = key(request.check_in_from.unwrap_or(Date(i32::MIN)), ReservationId(0));
    let after = request.after.map_or(first, |at| first.max(key(check_in_of(at), at.reservation)));
    let last = request.check_in_to.map_or(i64::MAX, |to| i64::from(to.0));
    let rows = view.scan_after(&BOOKING_LIST, &(hotel, list), &after, false).through(&(hotel, list, last));
    let positions = rows.map(|((_, _, day, id), _)| position_by_check_in(Date(day as i32), id));
    page(view, positions, request, |_, _| true)
}

/// A reservation that changes between two pages moves to the end, so none is skipped.
pub(super) fn by_change(
    view: &View<'_>,
    hotel: HotelId,
    status: Option<Status>,
    since: Timestamp,
    after: Option<Position>,
) -> impl Iterator<Item = Position> {
    let after =
        after.map_or((since.millis(), ReservationId(0)), |at| (at.rank.cast_signed(), at.reservation));
    let rows = changed_after(view, hotel, status, after);
    rows.map(|(millis, reservation)| Position { rank: millis.cast_unsigned(), reservation })
}

/// A hotel's reservations with this status or any, by the millisecond of their last change.
pub(super) fn changed_after(
    view: &View<'_>,
    hotel: HotelId,
    status: Option<Status>,
    (millis, id): (i64, ReservationId),
) -> impl Iterator<Item = (i64, ReservationId)> {
    let statuses = Status::ALL.into_iter().filter(move |one| status.is_none_or(|status| status == *one));
    merged(statuses.map(move |status| {
        let after = (hotel, status as u8, Timestamp(millis), id);
        let rows = view.scan_after(&BY_CHANGE, &(hotel, status as u8), &after, false);
        rows.map(|((_, _, at, id), ())| (at.millis(), id))
    }))
}

fn page(
    view: &View<'_>,
    positions: impl Iterator<Item = Position>,
    request: &ListReservations,
    is_listed: impl Fn(Position, &Reservation) -> bool,
) -> ReservationPage {
    let limit = request.limit.clamp(1, 100) as usize;
    filtered_page(view, positions, limit, |at, reservation| {
        is_listed(at, reservation) && matches_filters(reservation, request)
    })
}

/// The first `limit` reservations that are listed. A full page may be the last, because the rest is not read.
pub(super) fn filtered_page(
    view: &View<'_>,
    positions: impl Iterator<Item = Position>,
    limit: usize,
    is_listed: impl Fn(Position, &Reservation) -> bool,
) -> ReservationPage {
    let items: Vec<_> = positions
        .filter_map(|position| Some((position, find_in_view(view, position.reservation)?)))
        .filter(|(position, reservation)| is_listed(*position, reservation))
        .take(limit)
        .collect();
    let scanned_to = items.get(limit - 1).map(|(position, _)| *position);
    ReservationPage { items, scanned_to }
}

fn matches_filters(reservation: &Reservation, request: &ListReservations) -> bool {
    request.status.is_none_or(|status| reservation.status() == status)
        && matches_dates(reservation.dates().check_in(), request)
        && request.updated_since.is_none_or(|since| reservation.updated_at >= since)
        && (request.reference.is_none() || request.reference == reservation.booker.reference)
}

fn matches_dates(check_in: Date, request: &ListReservations) -> bool {
    request.check_in_from.is_none_or(|from| check_in >= from)
        && request.check_in_to.is_none_or(|to| check_in <= to)
}

/// The position of a reservation in a hotel's list.
pub(crate) fn position_by_check_in(date: Date, reservation: ReservationId) -> Position {
    Position { rank: (i64::from(date.0) - i64::from(i32::MIN)).unsigned_abs(), reservation }
}

pub(super) fn check_in_of(position: Position) -> Date {
    let days = i64::try_from(position.rank).unwrap_or(i64::MAX).saturating_add(i64::from(i32::MIN));
    Date(i32::try_from(days).unwrap_or(i32::MAX))
}
