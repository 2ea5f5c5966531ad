//! A row of an import: one room of a booking, or several with the same dates.

use contracts::channels::{CHANNEL_NIGHTS_MAX, CHANNEL_STAYS_MAX};
use contracts::reservations::{CHILD_AGE_MAX, ExternalDetails, ExternalStatus, cleaned_requests};
use contracts::users::{check_email, check_name};
use domain::pricing::allocate;
use domain::{Date, RoomTypeId};
use protocol::Timestamp;

use super::cells::{AMOUNT_MAX, Cells};
use super::{SKIP, payment};
use crate::values::{self, CHILD_AGE, CHILDREN_MAX};

const INFANT_AGE: u8 = 1;

/// The content of a row.
pub(super) struct Entry {
    pub line: u64,
    /// In the program that wrote the file, which can have one for each room of a portal's booking.
    pub reference: Option<String>,
    pub status: ExternalStatus,
    pub check_in: Date,
    /// For day use, the next day.
    pub check_out: Date,
    pub rooms: Vec<BookedRoom>,
    /// `None` if the file does not have it.
    pub paid: Option<i64>,
    pub name: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub country: Option<String>,
    pub details: ExternalDetails,
}

pub(super) struct BookedRoom {
    pub room_type: RoomTypeId,
    pub number: Option<String>,
    pub adults: u32,
    pub children: Vec<u8>,
    pub total: i64,
}

pub(super) const fn takes_place(status: ExternalStatus) -> bool {
    !matches!(status, ExternalStatus::Cancelled | ExternalStatus::NoShow)
}

/// Reads all cells even after an error, so that staff gets all questions at once.
pub(super) fn read(cells: &mut Cells<'_>) -> Option<Entry> {
    let layout = cells.layout;
    let currency = cells.to.hotel.currency;
    let is_skipped = |column, value: &str| layout.chosen(column, value) == Some(SKIP);
    let types = room_types(cells);
    if is_skipped("status", &cells.written("status"))
        || types.iter().all(|name| is_skipped("room_type", name))
    {
        cells.note("note-skipped");
        return None;
    }
    if layout.identity(cells.row).1.is_empty() {
        cells.missing::<()>("reference");
    } else if cells.text("reference").or_else(|| cells.text("portal_reference")).is_none() {
        cells.warn("warning-no-number");
    }
    for column in ["reference", "portal_reference", "source", "room"] {
        let text = cells.text(column).unwrap_or_default();
        if text.contains(char::is_control) {
            cells.fail::<()>(column, "several-lines", "");
        } else if text.contains("E+") && text.replace(',', ".").parse::<f64>().is_ok() {
            // Different bookings would become one.
            cells.fail::<()>(column, "rounded-number", &text);
        }
    }
    if let Some(other) = cells.text("currency").filter(|unit| !values::is_unit(unit, currency)) {
        cells.fail::<()>("currency", "other-currency", &other);
    }
    let dates = dates(cells);
    let status = cells.status();
    let is_free = !layout.is_own && status.is_some_and(|status| !takes_place(status));
    let is_nightly = layout.heading("total").is_none() && layout.heading("night_price").is_some();
    let column = if is_nightly { "night_price" } else { "total" };
    let price = match cells.text(column) {
        Some(_) => cells.amount(column).unwrap_or(0),
        // The first row then has the price of the booking.
        None if is_free || (!is_nightly && cells.row.0 != cells.rows[0].0) => 0,
        None => cells.missing(column).unwrap_or(0),
    };
    let mut rooms = rooms(cells, &types, price);
    if is_nightly {
        cells.note("note-night-price");
        let nights = dates.map_or(1, |(from, to)| (to.0 - from.0).max(1));
        for room in rooms.iter_mut().flatten() {
            room.total = (price * i64::from(nights)).min(AMOUNT_MAX);
        }
    }
    let total: i64 = rooms.iter().flatten().map(|room| room.total).sum();
    let name = name(cells);
    let country = cells.country();
    let mut details = details(cells);
    let paid = payment::read(cells, if status.is_some_and(takes_place) { total } else { 0 }, &mut details);
    let email =
        cells.detail("email", |text| check_email(text).is_ok().then(|| domain::email::readable(text)));
    let phone = cells.detail("phone", domain::phone::parse);
    let (check_in, check_out) = dates?;
    let details = ExternalDetails { is_day_use: check_in == check_out, ..details };
    let check_out = check_out.plus_days(details.is_day_use.into());
    Some(Entry {
        line: cells.row.0,
        reference: cells.text("reference"),
        status: status?,
        check_in,
        check_out,
        rooms: rooms?,
        paid,
        name,
        email,
        phone,
        country,
        details,
    })
}

fn dates(cells: &mut Cells<'_>) -> Option<(Date, Date)> {
    let from =
        if cells.text("check_in").is_some() { cells.date("check_in") } else { cells.missing("check_in") };
    let to =
        match ["check_out", "last_night", "nights"].into_iter().find(|column| cells.text(column).is_some()) {
            Some("check_out") => cells.date("check_out")?,
            Some("last_night") => cells.date("last_night")?.plus_days(1),
            Some(nights) => from?.plus_days(cells.count(nights)? as i32),
            None => cells.missing("check_out")?,
        };
    match to.0 - from?.0 {
        0..=CHANNEL_NIGHTS_MAX => Some((from?, to)),
        _ => cells.fail("check_out", "invalid-stay", &CHANNEL_NIGHTS_MAX.to_string()),
    }
}

fn list(text: &str) -> Vec<String> {
    text.split([',', ';']).map(|item| item.trim().to_owned()).take(CHANNEL_STAYS_MAX + 1).collect()
}

/// The names of the row's room types, or the numbers of its rooms. A comma can also be part of a name.
fn room_types(cells: &Cells<'_>) -> Vec<String> {
    let mut written = cells.written("room_type");
    if written.is_empty() && cells.layout.chosen("room_type", "").is_none() {
        written = cells.written("room");
    }
    let is_known = |name: &String| {
        cells.layout.chosen("room_type", name).is_some()
            || values::room_type(cells.to.hotel, name).is_some()
            || cells.to.rooms.iter().any(|room| room.number == *name)
    };
    let names = list(&written);
    let count = cells.text("rooms").and_then(|text| values::count(&text));
    let is_list = names.len() > 1
        && !is_known(&written)
        && count.map_or_else(|| names.iter().all(is_known), |count| count as usize == names.len());
    if is_list { names } else { vec![written] }
}

/// Several rooms share the guests and the price equally.
fn rooms(cells: &mut Cells<'_>, types: &[String], total: i64) -> Option<Vec<BookedRoom>> {
    let types: Vec<_> = types.iter().map(|name| cells.room_type(name)).collect();
    let numbers = cells.text("room").map(|text| list(&text)).unwrap_or_default();
    // Each row of a booking can repeat the number of its rooms.
    let stated = cells.count("rooms").map(|count| count as usize).filter(|count| *count != cells.rows.len());
    let count = stated.unwrap_or(1).max(types.len());
    if count > CHANNEL_STAYS_MAX {
        return cells.fail("rooms", "many-rooms", &CHANNEL_STAYS_MAX.to_string());
    }
    let children = children(cells, count);
    let adults = match (cells.written("adults").is_empty(), cells.text("guests"), cells.text("adults")) {
        (true, Some(_), _) => cells.count("guests")?.saturating_sub(children.as_ref()?.len() as u32).max(1),
        (.., Some(_)) => cells.count("adults")?,
        _ => cells.missing("adults")?,
    };
    if count > 1 {
        cells.note("note-shared");
    }
    let equal = vec![1; count];
    let children = children?;
    let totals = allocate(total, &equal, cells.to.hotel.currency.rounding_increment());
    let adults = allocate(adults.into(), &equal, 1);
    let room = |nth: usize| {
        Some(BookedRoom {
            room_type: types[nth % types.len()]?,
            number: numbers.get(nth).cloned(),
            adults: (adults[nth] as u32).max((count > 1).into()),
            children: children.iter().copied().skip(nth).step_by(count).collect(),
            total: totals[nth],
        })
    };
    (0..count).map(room).collect()
}

/// The age of each.
fn children(cells: &mut Cells<'_>, rooms: usize) -> Option<Vec<u8>> {
    let ages = list(&cells.text("child_ages").unwrap_or_default());
    let mut ages: Vec<u8> =
        ages.iter().filter_map(|age| age.parse().ok()).filter(|age| *age <= CHILD_AGE_MAX).collect();
    let children = cells.count("children").map_or(ages.len(), |count| count as usize);
    let all = children + cells.count("infants").unwrap_or(0) as usize;
    if all > CHILDREN_MAX * rooms {
        return cells.fail("children", "many-children", "");
    }
    ages.resize(children, CHILD_AGE);
    ages.resize(all, INFANT_AGE);
    Some(ages)
}

fn name(cells: &mut Cells<'_>) -> Option<String> {
    let name = match ["first_name", "name", "last_name"].map(|column| cells.text(column)) {
        [Some(first), _, Some(last)] => format!("{first} {last}"),
        // Beside one part of the name, `Name` is often the other.
        [Some(first), Some(last), None] if !last.split([' ', ',']).any(|part| part == first) => {
            format!("{first} {last}")
        }
        [None, Some(first), Some(last)] if !first.contains(&last) => format!("{first} {last}"),
        [first, name, last] => name.or(last).or(first)?,
    };
    // A portal lists all guests of a group.
    let first = list(&name).into_iter().take((!cells.layout.is_own).into());
    let is_valid = |name: &String| check_name(name).is_ok() && !name.contains(char::is_control);
    [name].into_iter().chain(first).find(is_valid).or_else(|| cells.fail("name", "invalid-name", ""))
}

fn details(cells: &mut Cells<'_>) -> ExternalDetails {
    let to = cells.to;
    let layout = cells.layout;
    let booked_at = cells.detail("booked_on", |text| {
        let noon = values::date(text, layout.date_order).ok()?.civil().at(12, 0, 0, 0);
        Some(Timestamp(to.zone.to_timestamp(noon).ok()?.as_millisecond()))
    });
    let commission =
        cells.detail("commission", |text| values::amount(text, to.hotel.currency, layout.decimal_mark).ok());
    ExternalDetails {
        booked_at,
        company: cells.company(),
        requests: cells.text("requests").as_deref().and_then(cleaned_requests),
        commission: commission.unwrap_or(0).min(AMOUNT_MAX),
        ..ExternalDetails::default()
    }
}
