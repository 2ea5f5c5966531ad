//! The number of a row, and the rows of each booking.

use std::collections::BTreeMap;
use std::sync::Arc;

use contracts::channels::booking_key;
use contracts::reservations::Source;
use domain::Date;
use protocol::codec;

use super::{Layout, ROWS_MAX};
use crate::values::{self, date_in};
use crate::words::words;
use crate::{DateOrder, Row, vocabulary};

/// The most days between the stays of relatives in one booking.
const RELATIVES_DAYS_MAX: i32 = 7;

/// Rows that are one booking.
struct Party {
    rows: Vec<usize>,
    /// The words of each name.
    names: Vec<Vec<String>>,
    arrival: Date,
    departure: Date,
}

impl Party {
    /// Whether a row that arrives no earlier belongs to it. The rooms of one booking can have their own guests.
    fn takes(&self, name: &[String], arrival: Date) -> bool {
        let gap = arrival.0 - self.departure.0;
        let agrees = |known: &Vec<String>| {
            let shared = name.iter().filter(|word| known.contains(word)).count();
            shared >= name.len().min(known.len()) || (shared > 0 && gap <= RELATIVES_DAYS_MAX)
        };
        gap <= 0 || self.names.is_empty() || self.names.iter().any(agrees)
    }
}

impl Layout {
    /// The source of a row and its number there. The portal's own number is preferred: later revisions come with it.
    pub(super) fn identity(&self, row: &Row) -> (Option<String>, String) {
        let [source, own, at_portal] =
            ["source", "reference", "portal_reference"].map(|column| self.text(row, column));
        let portal = self.portal.or_else(|| vocabulary::portal(&source));
        let id = if own.is_empty() || (portal.is_some() && !matches!(&*at_portal, "" | "0")) {
            at_portal
        } else {
            own
        };
        let id = if id.is_empty() && !self.is_own { self.derived_id(row) } else { id };
        let source = portal.filter(|_| !self.is_own).map_or(source, str::to_owned);
        // Our export has `import` for a reservation that came without a source.
        (Some(source).filter(|source| !matches!(&**source, "" | "import" | super::SKIP)), id)
    }

    /// A number for a row without one, which is the same in a later version of the file. It outlasts an erasure, so its checksum of the
    /// name is too short to identify anybody.
    fn derived_id(&self, row: &Row) -> String {
        let hash = |text: &str| codec::hash128(&[text.as_bytes()]);
        let name = ["first_name", "name", "last_name"].map(|column| self.written(row, column)).concat();
        let dates = ["check_in", "check_out", "last_night", "nights"].map(|column| {
            let text = self.written(row, column);
            let date = DateOrder::ALL.into_iter().find_map(|order| date_in(&text, order));
            date.map_or(text, |date| date.to_string())
        });
        let stay = if name.is_empty() { row.1.join("|") } else { dates.join("|") };
        format!("auto-{:08x}{:04x}", hash(&stay) as u32, hash(&vocabulary::plain(&name)) as u16)
    }

    pub(super) fn find_bookings(&mut self) {
        let mut by_key = BTreeMap::<u128, usize>::new();
        let mut by_id = BTreeMap::new();
        let (sheet, deadline) = (Arc::clone(&self.sheet), self.deadline.clone());
        for (at, row) in sheet.rows.iter().enumerate().take_while(|_| !deadline.has_passed()) {
            let (source, id) = self.identity(row);
            let next = self.bookings.len();
            let unnamed = booking_key("", &id);
            let index = match source {
                _ if id.is_empty() => next,
                // One row of a booking is enough to give its source.
                Some(source) => {
                    let without_source = by_key.get(&unnamed).copied();
                    *by_key.entry(booking_key(&source, &id)).or_insert(without_source.unwrap_or(next))
                }
                None => by_id.get(&id).copied().unwrap_or_else(|| *by_key.entry(unnamed).or_insert(next)),
            };
            by_id.insert(id, index);
            match self.bookings.get_mut(index) {
                Some(rows) => rows.push(at),
                None => self.bookings.push(vec![at]),
            }
        }
    }

    /// Separates the rows with one number that have other guests at other times, as when a running number restarts. The earliest keep
    /// the number. The others get theirs in the sheet, so that a part of the file has it too.
    pub(super) fn part_guests(&mut self) {
        let is_export = self.portal.is_some() || (self.is_own && self.heading("portal_collected").is_some());
        let Some(&position) = self.positions.get("reference").filter(|_| !is_export) else { return };
        for nth in 0..self.bookings.len() {
            let rows = &self.bookings[nth];
            let first = &self.sheet.rows[rows[0]];
            let id = self.text(first, "reference");
            if rows.len() == 1 || id != self.identity(first).1 {
                continue;
            }
            for (index, mut party) in self.parties(rows).unwrap_or_default().into_iter().enumerate() {
                party.rows.sort_unstable();
                if index == 0 {
                    self.bookings[nth] = party.rows;
                    continue;
                }
                let lines = self.notes.entry(words(self.locale, "note-renumbered", &[])).or_default();
                for at in &party.rows {
                    let (line, cells) = &mut Arc::make_mut(&mut self.sheet).rows[*at];
                    lines.push(*line);
                    if let Some(cell) = cells.get_mut(position) {
                        *cell = Source::renumbered(&id, party.arrival);
                    }
                }
                self.bookings.push(party.rows);
            }
        }
        self.bookings.sort_unstable();
        self.notes.values_mut().for_each(|lines| lines.sort_unstable());
    }

    /// By arrival. `None` if the first row has no date.
    fn parties(&self, rows: &[usize]) -> Option<Vec<Party>> {
        let mut stays = Vec::<((Date, Date), usize)>::new();
        for at in rows {
            let dates = self.dates(&self.sheet.rows[*at]).or_else(|| Some(stays.last()?.0))?;
            stays.push((dates, *at));
        }
        stays.sort_unstable();
        let mut parties = Vec::<Party>::new();
        for ((arrival, departure), at) in stays {
            let name = ["first_name", "name", "last_name"].map(|part| self.text(&self.sheet.rows[at], part));
            let name = vocabulary::split(&name.join(" "));
            if !parties.last().is_some_and(|party| party.takes(&name, arrival)) {
                parties.push(Party { rows: Vec::new(), names: Vec::new(), arrival, departure });
            }
            let party = parties.last_mut()?;
            party.rows.push(at);
            party.names.extend(Some(name).filter(|name| !name.is_empty()));
            party.departure = party.departure.max(departure);
        }
        Some(parties)
    }

    /// The arrival and the departure, as far as they can be read without a hotel.
    fn dates(&self, row: &Row) -> Option<(Date, Date)> {
        let date = |column| values::date(&self.text(row, column), self.date_order).ok();
        let arrival = date("check_in")?;
        let after_nights = || arrival.plus_days(values::count(&self.text(row, "nights")).unwrap_or(0) as i32);
        let departure = date("check_out").or_else(|| Some(date("last_night")?.plus_days(1)));
        Some((arrival, departure.unwrap_or_else(after_nights)))
    }

    /// The rows of each request of the command line. A part takes further days of arrival until it has so many rows or bytes. Only
    /// bookings with one arrival can resemble each other, and within one request they are known to be two.
    pub fn parts(&self, rows_max: usize, bytes_max: usize) -> Vec<Vec<&Row>> {
        let arrival = |rows: &[&Row]| rows.iter().filter_map(|row| Some(self.dates(row)?.0)).min();
        let mut bookings: Vec<_> = self.bookings().map(|rows| (arrival(&rows), rows)).collect();
        bookings.sort_by_key(|(day, _)| *day);
        let mut parts = Vec::<Vec<&Row>>::new();
        let (mut bytes, mut last_day) = (0, None);
        for (day, rows) in bookings {
            let (rows_max, bytes_max) = match day == last_day {
                true => ((ROWS_MAX + 1).saturating_sub(rows.len()), 2 * bytes_max),
                false => (rows_max, bytes_max),
            };
            match parts.last_mut().filter(|part| part.len() < rows_max && bytes < bytes_max) {
                Some(part) => part.extend(&rows),
                None => {
                    parts.push(rows.clone());
                    bytes = 0;
                }
            }
            bytes += rows.iter().flat_map(|(_, values)| values).map(|value| value.len() + 1).sum::<usize>();
            last_day = day;
        }
        parts.iter_mut().for_each(|part| part.sort_by_key(|row| row.0));
        parts
    }
}
