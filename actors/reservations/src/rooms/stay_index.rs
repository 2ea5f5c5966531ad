//! Reads [`STAYS`], the index of stays by status.

use std::ops::RangeInclusive;

use contracts::reservations::StayStatus;
use domain::{Date, HotelId, ReservationId, StayDates};
use group::View;

use crate::rooms::trees::{STAYS, StayKey, StayRow};

/// A row of [`STAYS`].
pub(crate) type Row = (StayKey, StayRow);

/// All dates, for [`with_status`].
pub(crate) const ANY_DATE: RangeInclusive<Date> = Date(i32::MIN)..=Date(i32::MAX);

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
