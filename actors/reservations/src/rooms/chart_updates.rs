//! Tells an open chart which of its rows and counts have [changed](crate::chart::chart_changes) since its revision.
//!
//! Each hold changes the counts of free rooms, and recording that would slow down holds. So a revision has a hash of each room
//! type's counts instead. In `41.9f3c.07aa.c1d2`, `41` is the last change, and `07aa` and `c1d2` are the counts of two room
//! types. `9f3c` is a hash of the business date, the hotel's version and the time of change 41. If that differs, there is a
//! new day, other settings or a restored past, and the whole chart is read again.

use std::collections::BTreeSet;

use contracts::reservations::{ChartChanges, GetChartChanges, GetChartRows, Nights, Refusal};
use domain::RoomType;
use group::View;

use super::chart;
use crate::chart::chart_changes::{CHANGES_KEPT, PARTS_MAX, key_of};
use crate::chart::trees::{CHART_CHANGES, CHART_REVISIONS, ChartPart};
use crate::hotel::queries::business_date;
use crate::inventory::calendar::Calendar;
use crate::records::{ROOMS, short_hash};

#[group::handler]
fn get(view: &View<'_>, request: &GetChartChanges) -> Result<ChartChanges, Refusal> {
    let nights = request.nights;
    let row = chart::open(view, request.hotel, nights)?;
    let hotel = &row.hotel;
    let today = business_date(view, hotel);
    let last = view.get(&CHART_REVISIONS, &hotel.id).unwrap_or_default().number;
    let base = |number: u64| {
        let at = view.get(&CHART_CHANGES, &key_of(hotel.id, number)).map(|change| change.at.millis());
        hash(&[today.0.into(), row.version.into(), at.unwrap_or(0)])
    };
    let mut free: Vec<_> = hotel
        .room_types
        .iter()
        .map(|room_type| (room_type.id, free_rooms(view, room_type, nights)))
        .collect();
    let counts: Vec<_> = free.iter().map(|(_, rooms)| hash(rooms)).collect();
    let revision = format!("{last}.{}.{}", base(last), counts.join("."));
    let mut known = request.since.split('.');
    let since = known.next().and_then(|number| number.parse::<u64>().ok());
    let since = since.filter(|since| *since <= last && last - *since < CHANGES_KEPT);
    let since = since.filter(|since| known.next() == Some(base(*since).as_str()));
    let rows = since.and_then(|since| changed_rows(view, request, since + 1..=last));
    if rows.is_some() {
        free.retain(|(_, rooms)| known.next() != Some(hash(rooms).as_str()));
    }
    Ok(ChartChanges { revision, today, free, rows })
}

/// The rows that the changes with these numbers affect. `None` for the whole chart.
fn changed_rows(
    view: &View<'_>,
    request: &GetChartChanges,
    numbers: std::ops::RangeInclusive<u64>,
) -> Option<GetChartRows> {
    let GetChartChanges { hotel, nights, .. } = *request;
    let mut parts = BTreeSet::new();
    for number in numbers {
        let changed = view.get(&CHART_CHANGES, &key_of(hotel, number))?.parts.into_iter();
        let shown = changed.filter(|(_, own)| own.from <= nights.to && nights.from <= own.to);
        parts.extend(shown.map(|(part, _)| part));
    }
    if parts.len() > PARTS_MAX {
        return None;
    }
    let mut rooms = Vec::new();
    let mut room_types = BTreeSet::new();
    for part in parts {
        match part {
            ChartPart::Room(room_type, id)
                if view.get(&ROOMS, &(hotel, id)).is_some_and(|room| room.room_type == room_type) =>
            {
                rooms.push(id);
            }
            // A past stay is shown without a room if its room was removed, or has another type.
            ChartPart::Room(room_type, _) | ChartPart::Lanes(room_type) => {
                room_types.insert(room_type);
            }
            ChartPart::All => return None,
        }
    }
    Some(GetChartRows { hotel, nights, rooms, room_types: room_types.into_iter().collect() })
}

fn free_rooms(view: &View<'_>, room_type: &RoomType, nights: Nights) -> Vec<i64> {
    let calendar = Calendar::in_view(view, room_type.id, nights.from, nights.to);
    let free = |night| {
        let (chunk, index) = calendar.at(night);
        i64::from(chunk.rooms(index).unwrap_or(room_type.rooms)) - i64::from(chunk.taken(index))
    };
    nights.each().map(free).collect()
}

/// Eight hexadecimal digits.
fn hash(numbers: &[i64]) -> String {
    format!("{:08x}", short_hash(&format!("{numbers:?}")) >> 32)
}
