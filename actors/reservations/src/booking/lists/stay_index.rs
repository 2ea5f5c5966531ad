//! The indices of stays by status: [`STAYS`] and [`NO_SHOWS`].

use std::ops::RangeInclusive;

use contracts::reservations::{Reservation, Stay, StayStatus, TimelineEvent};
use domain::{Date, HotelId, ReservationId, StayDates};
use group::{Turn, View};
use protocol::Timestamp;

use crate::Reservations;
use crate::state::{NO_SHOWS, STAYS, StayKey, StayRow};

/// A row of [`STAYS`].
pub(crate) type Row = (StayKey, StayRow);

/// All dates, for [`with_status`].
pub(crate) const ANY_DATE: RangeInclusive<Date> = Date(i32::MIN)..=Date(i32::MAX);

/// The rows of a reservation. A hold has none.
pub(super) fn of_reservation(found: &Reservation) -> Vec<Row> {
    let row = |(stay, status): (&Stay, StayStatus)| {
        let check_in = stay.check_in();
        let last_day = found.last_day_of(stay);
        let date =
            if matches!(status, StayStatus::InHouse | StayStatus::Departed) { last_day } else { check_in };
        ((found.hotel, status as u8, date, found.id, stay.number), StayRow { status, check_in, last_day })
    };
    if found.was_confirmed() { found.all_stays().map(row).collect() } else { Vec::new() }
}

/// A reservation's keys in [`NO_SHOWS`]. An imported no-show has none.
pub(super) fn no_shows(found: &Reservation) -> Vec<(HotelId, Timestamp, ReservationId, u16)> {
    let absent = found.stays.iter().filter(|stay| stay.state.status() == StayStatus::NoShow);
    let key = |stay: &Stay| {
        Some((found.hotel, found.time_for(stay.number, TimelineEvent::NoShow)?, found.id, stay.number))
    };
    absent.filter_map(key).collect()
}

/// Updates both indices when a reservation is written.
pub(in crate::booking) fn update(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let old = before.map(of_reservation).unwrap_or_default();
    let new = of_reservation(after);
    old.iter().filter(|row| !new.contains(row)).for_each(|(key, _)| turn.remove(&STAYS, key));
    new.iter().filter(|row| !old.contains(row)).for_each(|(key, row)| turn.put(&STAYS, key, row));
    let old = before.map(no_shows).unwrap_or_default();
    let new = no_shows(after);
    old.iter().filter(|key| !new.contains(key)).for_each(|key| turn.remove(&NO_SHOWS, key));
    new.iter().filter(|key| !old.contains(key)).for_each(|key| turn.put(&NO_SHOWS, key, &()));
}

/// A hotel's stays with this status whose index date is within `dates`.
pub(crate) fn with_status(
    view: &View<'_>,
    hotel: HotelId,
    status: StayStatus,
    dates: RangeInclusive<Date>,
) -> Vec<Row> {
    let prefix = (hotel, status as u8);
    let first = (hotel, status as u8, *dates.start(), ReservationId(0), 0);
    let rows = view.scan_after(&STAYS, &prefix, &first, false);
    rows.through(&(hotel, status as u8, *dates.end())).collect()
}

/// The latest departure of the stays that begin on or before `date`. It is at least the next day, because a
/// day use occupies its room for one night.
pub(crate) fn last_departure(view: &View<'_>, hotel: HotelId, date: Date) -> Date {
    use StayStatus::{Departed, Expected, InHouse};
    let earliest = date.plus_days(-StayDates::NIGHTS_MAX);
    let latest = date.plus_days(StayDates::NIGHTS_MAX);
    let ranges = [(Expected, earliest..=date), (InHouse, date..=latest), (Departed, date..=latest)];
    let rows = ranges.into_iter().flat_map(|(status, dates)| with_status(view, hotel, status, dates));
    let begun = rows.filter(|(_, row)| row.check_in <= date);
    begun.map(|(_, row)| row.last_day).fold(date.plus_days(1), Date::max)
}
