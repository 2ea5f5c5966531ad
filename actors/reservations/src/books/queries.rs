//! Reads the journal and the closed days.

use contracts::payments::BankMode;
use contracts::reservations::{
    BooksStatus, ClosedDays, DayChainPage, GetDayChain, GetJournal, JOURNAL_PAGE_MAX, JournalEntry,
    JournalPage, ListClosedDays, Refusal,
};
use domain::{Date, Hotel, HotelId};
use group::View;

use super::Books;
use super::state::{BOOKS, CLOSED_DAYS, JOURNAL};
use crate::frame::{clock, zone};
use crate::inventory::calendar::check_bounds;
use crate::records::{BANK, HOTELS};

/// A page of the chain of days ends once it has this many bytes.
const CHAIN_PAGE_BYTES: usize = 512 << 10;

impl Books {
    /// The stored books, or empty ones that begin today.
    pub fn in_view(view: &View<'_>, hotel: &Hotel) -> Self {
        let today =
            || hotel.times.business_date(&zone::named(&hotel.time_zone), clock::now_in(view, hotel.id));
        let empty = || Self::empty(hotel, 0, view.get(&BANK, &0), today());
        view.get(&BOOKS, &hotel.id).unwrap_or_else(empty)
    }

    /// Readers are told that a day is closed once it is sealed.
    pub fn status(&self) -> BooksStatus {
        BooksStatus {
            currency: self.currency,
            first_day: self.first_day,
            open_day: self.sealing.date,
            is_test: self.bank.is_some_and(BankMode::is_test),
        }
    }
}

pub(super) fn books(view: &View<'_>, id: HotelId) -> Result<Books, Refusal> {
    match view.get(&BOOKS, &id) {
        Some(books) => Ok(books),
        None => Ok(Books::in_view(view, &view.get(&HOTELS, &id).ok_or(Refusal::NoSuchHotel)?.hotel)),
    }
}

#[group::handler]
fn get_journal(view: &View<'_>, request: &GetJournal) -> Result<JournalPage, Refusal> {
    let books = books(view, request.hotel)?;
    let last = if request.with_open_day { books.open_day } else { books.sealing.date.plus_days(-1) };
    let last = last.min(request.days.to);
    let mut start = books.before_day(request.days.from);
    if let Some(after) = request.after {
        // The row of that entry can have further ones.
        let (id, number) = after.origin;
        let before = match (number.checked_sub(1), id.checked_sub(1)) {
            (Some(number), _) => books.row_key(after.date, (id, number)),
            (None, Some(id)) => books.row_key(after.date, (id, u32::MAX)),
            (None, None) => books.before_day(after.date),
        };
        start = start.max(before);
    }
    let prefix = (books.hotel, books.series);
    let limit = (request.limit as usize).clamp(1, JOURNAL_PAGE_MAX);
    let rows = view.scan_after(&JOURNAL, &prefix, &start, false).through(&books.day_key(last));
    let entries = rows.flat_map(|(key, row)| row.entries(key.2));
    let mut items: Vec<_> =
        entries.filter(|entry| Some(entry.position()) > request.after).take(limit + 1).collect();
    let has_more = items.len() > limit;
    items.truncate(limit);
    let next = items.last().filter(|_| has_more).map(JournalEntry::position);
    Ok(JournalPage { books: books.status(), items, next })
}

#[group::handler]
fn list_closed_days(view: &View<'_>, request: &ListClosedDays) -> Result<ClosedDays, Refusal> {
    let books = books(view, request.hotel)?;
    check_bounds(request.days)?;
    let items =
        request.days.each().filter_map(|date| Some(view.get(&CLOSED_DAYS, &books.day_key(date))?.seal));
    Ok(ClosedDays { books: books.status(), items: items.collect() })
}

#[group::handler]
fn get_day_chain(view: &View<'_>, request: &GetDayChain) -> Result<DayChainPage, Refusal> {
    let books = books(view, request.hotel)?;
    let mut page = DayChainPage::default();
    let mut after = request.after;
    let mut bytes = 0;
    for date in (request.days.from.max(books.first_day).0..=request.days.to.0).map(Date) {
        let key = books.day_key(date);
        let Some(day) = view.get(&CLOSED_DAYS, &key) else { break };
        if bytes >= CHAIN_PAGE_BYTES {
            return Ok(DayChainPage { next: Some((date, None)), ..page });
        }
        for (_, row) in view.scan_after(&JOURNAL, &key, &books.after_row(date, after.take()), false) {
            page.lines.push_str(&row.lines);
            bytes += row.lines.len();
            if bytes >= CHAIN_PAGE_BYTES {
                return Ok(DayChainPage { next: Some((date, Some(row.origin.key()))), ..page });
            }
        }
        bytes += day.link.len();
        page.links.push((day.seal.hash, day.link));
    }
    Ok(page)
}
