//! Reads the journal, the closed days and the balances.

use std::collections::BTreeSet;

use contracts::payments::BankMode;
use contracts::reservations::{
    Balances, BooksStatus, ClosedDays, DayChainPage, Figures, GetBalances, GetDayChain, GetJournal,
    JOURNAL_PAGE_MAX, JournalEntry, JournalPage, JournalPosting, LEDGER_PAGE_MAX, LedgerAccount,
    ListClosedDays, Measure, Refusal,
};
use domain::{Date, Hotel, HotelId, ReservationId};
use group::View;

use super::Books;
use super::close::{add_to_balances, first_of_month};
use super::state::{BALANCES, BOOKS, CLOSED_DAYS, JOURNAL};
use crate::frame::{clock, zone};
use crate::inventory::calendar::check_bounds;
use crate::records::{BANK, COMPANIES, HOTELS};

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

fn books(view: &View<'_>, id: HotelId) -> Result<Books, Refusal> {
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

#[group::handler]
fn get_balances(view: &View<'_>, request: &GetBalances) -> Result<Balances, Refusal> {
    let books = books(view, request.hotel)?;
    let limit = (request.limit as usize).clamp(1, LEDGER_PAGE_MAX);
    let mut accounts = Vec::new();
    let mut ledger = Vec::<(ReservationId, Vec<_>)>::new();
    let mut next = None;
    for (measure, amount) in balances_after(view, &books, request.date.min(books.open_day)).0 {
        match measure {
            Measure::Account { account, rate } => accounts.push(JournalPosting { account, rate, amount }),
            Measure::Ledger { reservation: id, account, rate }
                if Some(&account) == request.ledger.as_ref() && Some(id) > request.after =>
            {
                let posting = JournalPosting { account, rate, amount };
                let last = ledger.last().map(|row| row.0);
                match ledger.len() {
                    rows if last == Some(id) => ledger[rows - 1].1.push(posting),
                    rows if rows < limit => ledger.push((id, vec![posting])),
                    _ => next = last,
                }
            }
            _ => {}
        }
    }
    let company = |balance: &JournalPosting| match balance.account {
        LedgerAccount::Company { company: id } => Some(id),
        _ => None,
    };
    let ids: BTreeSet<_> = accounts.iter().filter_map(company).collect();
    let named = |id| Some((id, view.get(&COMPANIES, &(books.hotel, id))?.details.name));
    let companies = ids.into_iter().filter_map(named).collect();
    Ok(Balances { books: books.status(), accounts, companies, ledger, next })
}

/// The balances at the end of a day: the latest that are stored, and the rows since, which are those of a month at most.
pub(super) fn balances_after(view: &View<'_>, books: &Books, date: Date) -> Figures {
    let date = date.max(books.first_day.plus_days(-1));
    let unsealed = books.sealing.date;
    let end = date.plus_days(1).min(unsealed);
    let from = if end == unsealed && books.sealing.last.is_none() { end } else { first_of_month(end) };
    let stored = view.get(&BALANCES, &books.day_key(first_of_month(from.plus_days(-1))));
    let mut balances = stored.unwrap_or_default();
    let prefix = (books.hotel, books.series);
    let start = books.before_day(from);
    for (_, row) in view.scan_after(&JOURNAL, &prefix, &start, false).through(&books.day_key(date)) {
        add_to_balances(&mut balances, &row);
    }
    balances
}
