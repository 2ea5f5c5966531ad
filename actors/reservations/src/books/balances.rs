//! The balances at the end of a day: those that were stored last, and the days since, which are a month at most.
//!
//! The accounts need one row of sums for each day. A ledger is sorted by reservation in the stored balances and on each day, so a page
//! merges those lists and stops when it is full. Neither reads more in a larger hotel.

use std::collections::BTreeSet;

use contracts::reservations::{
    Balances, Figures, GetBalances, JournalPosting, JournalRow, LEDGER_PAGE_MAX, LedgerAccount, Measure,
    Refusal,
};
use domain::{Date, HotelId, Percent, ReservationId};
use group::View;

use super::Books;
use super::close::{add_to_balances, first_of_month};
use super::queries::books;
use super::state::{ACCOUNT_BALANCES, CLOSED_DAYS, DayKey, LEDGER_BALANCES, LEDGER_POSTINGS, OPEN_DAYS};
use crate::records::COMPANIES;

/// The accounts that are divided by reservation. A key has the position in this list.
const LEDGERS: [LedgerAccount; 2] = [LedgerAccount::Deposits, LedgerAccount::Guests];
/// The most reservations in a [`LedgerPart`].
const PART_ROWS_MAX: usize = 64;

/// The hotel, the series, the month or the day, the position in [`LEDGERS`], and the last reservation of the part.
pub(crate) type LedgerKey = (HotelId, u32, Date, u8, ReservationId);

/// Consecutive reservations of a ledger, each with its amounts by rate.
pub(crate) type LedgerPart = Vec<(ReservationId, Vec<(Option<Percent>, i64)>)>;

#[group::handler]
fn get_balances(view: &View<'_>, request: &GetBalances) -> Result<Balances, Refusal> {
    let books = books(view, request.hotel)?;
    let date = request.date.min(books.open_day);
    let accounts = postings(of_accounts(view, &books, date));
    let limit = (request.limit as usize).clamp(1, LEDGER_PAGE_MAX);
    let mut ledger = Vec::new();
    if let Some(nth) = LEDGERS.iter().position(|account| Some(account) == request.ledger.as_ref()) {
        let after = request.after.unwrap_or(ReservationId(0));
        ledger.extend(of_ledger(view, &books, date, nth, after).take(limit + 1));
    }
    let next = (ledger.len() > limit).then(|| ledger[limit - 1].0);
    ledger.truncate(limit);
    let company = |balance: &JournalPosting| match balance.account {
        LedgerAccount::Company { company: id } => Some(id),
        _ => None,
    };
    let ids: BTreeSet<_> = accounts.iter().filter_map(company).collect();
    let named = |id| Some((id, view.get(&COMPANIES, &(books.hotel, id))?.details.name));
    let companies = ids.into_iter().filter_map(named).collect();
    Ok(Balances { books: books.status(), accounts, companies, ledger, next })
}

/// The balances of the accounts at the end of a day.
pub(super) fn of_accounts(view: &View<'_>, books: &Books, date: Date) -> Figures {
    let (month, from) = start(books, date);
    let prefix = (books.hotel, books.series);
    let (first, last) = (books.day_key(from), books.day_key(date));
    let sealed = view.scan(&CLOSED_DAYS, &prefix).starting_at(&first).through(&last);
    let unsealed = view.scan(&OPEN_DAYS, &prefix).starting_at(&first).through(&last);
    let mut balances = view.get(&ACCOUNT_BALANCES, &books.day_key(month)).unwrap_or_default();
    for figures in sealed.map(|(_, day)| day.figures).chain(unsealed.map(|(_, figures)| figures)) {
        balances.add_all(only_accounts(&figures));
    }
    balances
}

/// The reservations after `after` that have a balance in one of the [`LEDGERS`] at the end of a day.
fn of_ledger(
    view: &View<'_>,
    books: &Books,
    date: Date,
    nth: usize,
    after: ReservationId,
) -> impl Iterator<Item = (ReservationId, Vec<JournalPosting>)> {
    let (month, from) = start(books, date);
    let days = (from.0..=date.0).map(|day| (LEDGER_POSTINGS, Date(day)));
    let lists = days.chain([(LEDGER_BALANCES, month)]).enumerate().map(|(list, (index, date))| {
        let key = (books.hotel, books.series, date, nth as u8, after);
        let parts = view.scan_after(&index, &(key.0, key.1, key.2, key.3), &key, false);
        let rows = parts.flat_map(|(_, part)| part).filter(move |(id, _)| *id > after);
        // With the number of the list, equal amounts of two days both count.
        rows.map(move |(id, amounts)| (id, list, amounts))
    });
    let mut rows = group::merged(lists.collect::<Vec<_>>()).peekable();
    let sums = std::iter::from_fn(move || {
        let id = rows.peek()?.0;
        let mut sums = Figures::default();
        while let Some((.., amounts)) = rows.next_if(|row| row.0 == id) {
            for (rate, amount) in amounts {
                sums.add(Measure::Account { account: LEDGERS[nth].clone(), rate }, amount);
            }
        }
        Some((id, postings(sums)))
    });
    sums.filter(|(_, postings)| !postings.is_empty())
}

/// The month of the latest stored balances that have nothing after `date`, and the first day that they lack.
fn start(books: &Books, date: Date) -> (Date, Date) {
    let unsealed = books.sealing.date;
    let end = date.plus_days(1).max(books.first_day).min(unsealed);
    let from = if end == unsealed && books.sealing.last.is_none() { end } else { first_of_month(end) };
    (first_of_month(from.plus_days(-1)), from)
}

fn postings(sums: Figures) -> Vec<JournalPosting> {
    let posting = |(measure, amount)| match measure {
        Measure::Account { account, rate } => Some(JournalPosting { account, rate, amount }),
        _ => None,
    };
    sums.0.into_iter().filter_map(posting).collect()
}

pub(super) fn only_accounts(figures: &Figures) -> Figures {
    let accounts = figures.0.iter().filter(|(measure, _)| matches!(measure, Measure::Account { .. }));
    Figures(accounts.map(|(measure, amount)| (measure.clone(), *amount)).collect())
}

/// The ledgers of a month's balances, in parts.
pub(super) fn ledger_parts(
    (hotel, series, date): DayKey,
    balances: &Figures,
) -> Vec<(LedgerKey, LedgerPart)> {
    let mut parts: Vec<(LedgerKey, LedgerPart)> = Vec::new();
    for (nth, ledger) in (0..).zip(&LEDGERS) {
        let mut rows = LedgerPart::new();
        for (measure, amount) in &balances.0 {
            let Measure::Ledger { reservation, account, rate } = measure else { continue };
            match rows.last_mut() {
                _ if account != ledger => {}
                Some((id, amounts)) if id == reservation => amounts.push((*rate, *amount)),
                _ => rows.push((*reservation, vec![(*rate, *amount)])),
            }
        }
        for part in rows.chunks(PART_ROWS_MAX) {
            parts.push(((hotel, series, date, nth, part[part.len() - 1].0), part.to_vec()));
        }
    }
    parts
}

/// The changes that a row of the journal makes to the ledgers.
pub(super) fn ledger_postings(day: DayKey, row: &JournalRow) -> Vec<(LedgerKey, LedgerPart)> {
    let mut changes = Figures::default();
    add_to_balances(&mut changes, row);
    ledger_parts(day, &changes)
}
