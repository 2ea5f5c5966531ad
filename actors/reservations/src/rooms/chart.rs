//! Reads a hotel's tape chart, or some of its rows.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    Bar, CHART_NIGHTS_MAX, Deadline, GetChartRows, GetTapeChart, InvalidField, Nights, Payer, Refusal,
    Reservation, RoomStatus, TapeChart,
};
use domain::{HotelId, RoomId};
use group::View;

use super::{closures, queries};
use crate::chart::segments::Row;
use crate::chart::{chart_changes, segments};
use crate::hotel::queries::{business_date, hotel};
use crate::inventory::calendar::check_bounds;
use crate::records::indexes::DEADLINES;
use crate::records::{HotelRow, RESERVATIONS, ROOMS};

/// The maximum number of open options that the tape chart and the search read, earliest deadline first.
pub(crate) const OPTIONS_MAX: usize = 500;

/// The hotel, if its chart can show these nights.
pub(crate) fn open(view: &View<'_>, id: HotelId, nights: Nights) -> Result<HotelRow, Refusal> {
    check_bounds(nights)?;
    if nights.to.0 - nights.from.0 >= CHART_NIGHTS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyNights { max: CHART_NIGHTS_MAX.unsigned_abs() }));
    }
    hotel(view, id)
}

#[group::handler]
fn get(view: &View<'_>, request: &GetTapeChart) -> Result<TapeChart, Refusal> {
    let nights = request.nights;
    let hotel = open(view, request.hotel, nights)?.hotel;
    let mut rows: Vec<_> = queries::rows(view, &hotel, nights.from, nights.to.plus_days(1)).collect();
    rows.extend(options(view, hotel.id, nights));
    Ok(chart(view, queries::statuses(view, &hotel), rows, nights))
}

#[group::handler]
fn get_rows(view: &View<'_>, request: &GetChartRows) -> Result<TapeChart, Refusal> {
    let nights = request.nights;
    let hotel = open(view, request.hotel, nights)?.hotel;
    let today = business_date(view, &hotel);
    let until = nights.to.plus_days(1);
    let find = |id: &RoomId| view.get(&ROOMS, &(hotel.id, *id));
    let mut rooms = Vec::new();
    let mut rows = Vec::new();
    for room in request.rooms.iter().filter_map(find) {
        rows.extend(segments::in_room_of_view(view, &room, nights.from, until));
        rooms.push(queries::status(view, room, today));
    }
    rooms.sort_by_cached_key(|status| status.room.sort_key());
    for room_type in hotel.room_types.iter().map(|one| one.id).filter(|id| request.room_types.contains(id)) {
        // No index has the past stays whose room was removed, so all segments of the type are read.
        let all = segments::in_view(view, room_type, nights.from, until);
        let mut shown: BTreeSet<_> = all.iter().filter_map(|(_, segment)| segment.room).collect();
        shown.retain(|id| find(id).is_some_and(|room| room.room_type == room_type));
        rows.extend(
            all.into_iter().filter(|(_, segment)| segment.room.is_none_or(|id| !shown.contains(&id))),
        );
    }
    if !request.room_types.is_empty() {
        let all = options(view, hotel.id, nights).into_iter();
        rows.extend(all.filter(|((room_type, ..), _)| request.room_types.contains(room_type)));
    }
    Ok(chart(view, rooms, rows, nights))
}

/// The rows of the open options that have one of these nights.
fn options(view: &View<'_>, hotel: HotelId, nights: Nights) -> Vec<Row> {
    let is_shown = |((_, until, ..), segment): &Row| *until > nights.from && segment.from <= nights.to;
    open_options(view, hotel).iter().flat_map(chart_changes::bars).filter(is_shown).collect()
}

fn chart(view: &View<'_>, rooms: Vec<RoomStatus>, rows: Vec<Row>, nights: Nights) -> TapeChart {
    let types: BTreeMap<_, _> = rooms.iter().map(|status| (status.room.id, status.room.room_type)).collect();
    let bar = |((room_type, until, id, number), segment): Row| {
        let mut reservation = view.get(&RESERVATIONS, &id)?;
        let option_until = reservation.open_option();
        let owes =
            [Payer::Booker, Payer::Guest(number)].iter().any(|payer| reservation.totals_of(*payer).due > 0);
        let own_name = reservation
            .stays
            .iter_mut()
            .find(|stay| stay.number == number)
            .and_then(|stay| stay.guest_name.take());
        Some(Bar {
            reservation: id,
            version: reservation.version,
            stay: number,
            status: segment.status,
            has_balance: option_until.is_none() && owes,
            guest_name: own_name.unwrap_or(reservation.booker.guest.name),
            room_type,
            // The room of a past stay may have been removed since, or have another type.
            room: segment.room.filter(|room| types.get(room) == Some(&room_type)),
            nights: Nights { from: segment.from, to: until.plus_days(-1) },
            is_locked: option_until.is_none() && segment.is_locked,
            option_until,
            source: reservation.origin.source,
        })
    };
    let mut bars: Vec<_> = rows.into_iter().filter_map(bar).collect();
    bars.sort_by_key(|bar| bar.nights.from);
    let closures = rooms.iter().flat_map(|status| closures::on_chart(view, &status.room, nights)).collect();
    TapeChart { rooms, bars, closures }
}

/// A hotel's open options. They are in neither the stay index nor the guest index.
fn open_options(view: &View<'_>, hotel: HotelId) -> Vec<Reservation> {
    let prefix = (hotel, Deadline::OfOption as u8);
    let rows = view.scan(&DEADLINES, &prefix).take(OPTIONS_MAX);
    rows.filter_map(|((.., id), ())| view.get(&RESERVATIONS, &id)).collect()
}
