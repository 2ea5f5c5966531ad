//! Restores exported books into books that have no rows. A refusal discards the turn's writes.
//!
//! The export's open day stays open until the end of today, so that the records imported after the books are
//! posted on their own dates. The night audit then closes the days since the export.

use contracts::payments::BankMode;
use contracts::reservations::InvalidField::{
    BooksInUse, BooksOutOfDate, RecordChanged, RecordConflict, RecordOutOfOrder,
};
use contracts::reservations::{
    BooksHeader, ClosedDay, Figures, InvalidField, JournalRow, TEST_CLOCK_DAYS_MAX, TransferredBooks,
};
use domain::{Date, Hotel, HotelId};

use super::{ROWS_MAX, check};
use crate::Turn;
use crate::books::posted::PostedFigures;
use crate::books::state::{BALANCES, BOOKS, CLOSED_DAYS, JOURNAL, OPEN_DAYS, PAST_DAYS, POSTED};
use crate::books::{AT_ONCE, Books, corrections};
use crate::frame::{clock, zone};
use crate::records::RESERVATIONS;
use crate::transfer::check::is_date;
use crate::transfer::import::require;

/// The maximum age of an export, in days. The night audit must close each of them.
const AGE_DAYS_MAX: i32 = 366;

/// Returns whether the record is new.
pub(crate) fn insert(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    part: TransferredBooks,
) -> Result<bool, InvalidField> {
    let today = hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), clock::now(turn, hotel.id));
    let books = Books::current(turn, hotel.id);
    match part {
        TransferredBooks::Header(header) => begin(turn, hotel, books, header, today),
        TransferredBooks::PastDay(date, figures) => add_past_day(turn, &books, date, &figures, today),
        TransferredBooks::Rows(date, rows) => add_rows(turn, books, date, rows),
        TransferredBooks::Day(day) => add_day(turn, books, day),
    }
}

/// Whether some of the export's closed days have yet to be imported.
pub(crate) fn is_incomplete(turn: &Turn<'_>, hotel: HotelId) -> bool {
    turn.get(&BOOKS, &hotel).is_some_and(|books| books.restoring.is_some())
}

fn begin(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    known: Books,
    header: BooksHeader,
    today: Date,
) -> Result<bool, InvalidField> {
    require(check::is_header(&header) && header.currency == hotel.currency, RecordChanged)?;
    let BooksHeader { first_day, open_day, rooms_before, .. } = header;
    let is_same = (known.has_rows || known.is_restored)
        && known.first_day == first_day
        && known.rooms_before == rooms_before;
    if is_same && open_day <= known.restoring.unwrap_or(known.sealing.date) {
        return Ok(false);
    }
    let is_continued = is_same && known.restoring.is_some();
    require(is_continued || (!known.has_rows && known.entering.is_none()), BooksInUse)?;
    // Two servers' clocks can differ, so allow one day. Later days are closed only by a test clock, and going
    // live ends such books.
    let is_ahead = open_day > today.plus_days(1);
    let allows_tests = known.bank.is_some_and(BankMode::is_test);
    let days_ahead_max = if allows_tests { TEST_CLOCK_DAYS_MAX.cast_signed() + 1 } else { 1 };
    require((-AGE_DAYS_MAX..=days_ahead_max).contains(&(open_day.0 - today.0)), BooksOutOfDate)?;
    let mut books = if is_continued {
        known
    } else {
        let empty = Books::empty(hotel, known.series + 1, known.bank, first_day);
        Books { rooms_before, has_tests: known.has_tests, is_restored: true, ..empty }
    };
    books.has_tests |= is_ahead;
    books.restoring = Some(open_day);
    books.open_business_date(turn, hotel);
    store(turn, books);
    Ok(!is_continued)
}

fn add_past_day(
    turn: &mut Turn<'_>,
    books: &Books,
    date: Date,
    figures: &Figures,
    today: Date,
) -> Result<bool, InvalidField> {
    let key = books.day_key(date);
    if turn.has(&PAST_DAYS, &key) {
        return Ok(false);
    }
    require(books.is_restored, mismatch(books))?;
    let is_past = is_date(date) && date <= books.restoring.unwrap_or(books.open_day).max(today);
    require(is_past && check::is_day(figures, books.hotel.slot()), RecordChanged)?;
    let is_sealed = turn.has(&CLOSED_DAYS, &key);
    require(!is_sealed || corrections::made_on(date, figures.clone()).is_empty(), RecordChanged)?;
    turn.put(&PAST_DAYS, &key, figures);
    Ok(true)
}

fn add_rows(
    turn: &mut Turn<'_>,
    mut books: Books,
    date: Date,
    mut rows: Vec<JournalRow>,
) -> Result<bool, InvalidField> {
    let is_valid = rows.len() <= ROWS_MAX
        && rows.is_sorted_by(|one, next| one.origin.key() < next.origin.key())
        && rows.iter().all(|row| check::is_row(row, books.hotel.slot()));
    require(is_valid, RecordChanged)?;
    let sealed = (books.sealing.date, books.sealing.last);
    let new = rows.split_off(rows.partition_point(|row| (date, Some(row.origin.key())) <= sealed));
    let is_known =
        |row: &JournalRow| turn.get(&JOURNAL, &books.row_key(date, row.origin.key())).as_ref() == Some(row);
    require(rows.iter().all(is_known), mismatch(&books))?;
    if new.is_empty() || !enter_day(turn, &mut books, date)? {
        return Ok(false);
    }
    let mut sums = turn.get(&OPEN_DAYS, &books.day_key(date)).unwrap_or_default();
    for row in &new {
        // The hotel's own reservations are imported later, so an existing one would belong to another hotel.
        require(row.origin.reservation().is_none_or(|id| !turn.has(&RESERVATIONS, &id)), RecordConflict)?;
        let (id, number) = row.origin.key();
        let key = (books.hotel, books.series, id, number);
        let mut posted = turn.get(&POSTED, &key).unwrap_or_default().dated();
        let past = posted.entry(AT_ONCE).or_default();
        past.add_all(row.figures.clone());
        past.add_all(row.opening.clone());
        require(check::is_bounded(past), RecordChanged)?;
        turn.put(&POSTED, &key, &PostedFigures::new(&posted));
        turn.put(&JOURNAL, &books.row_key(date, row.origin.key()), row);
        sums.add_all(row.posted().by_account());
    }
    turn.put(&OPEN_DAYS, &books.day_key(date), &sums);
    books.seal_rows(turn, &new);
    let balances =
        turn.get(&BALANCES, &books.day_key(date.civil().first_of_month().into())).unwrap_or_default();
    require(check::is_bounded(&sums) && check::are_balances(&balances), RecordChanged)?;
    books.has_rows = true;
    store(turn, books);
    Ok(true)
}

fn add_day(turn: &mut Turn<'_>, mut books: Books, day: ClosedDay) -> Result<bool, InvalidField> {
    let key = books.day_key(day.seal.date);
    if let Some(known) = turn.get(&CLOSED_DAYS, &key) {
        return require(known == day, BooksInUse).map(|()| false);
    }
    if !enter_day(turn, &mut books, day.seal.date)? {
        return Ok(false);
    }
    require(check::is_day(&day.figures, books.hotel.slot()), RecordChanged)?;
    let sums = turn.get(&OPEN_DAYS, &key).unwrap_or_default();
    require(day.figures.0.iter().filter(|(measure, _)| !measure.is_of_night()).eq(&sums.0), RecordChanged)?;
    let [sealed, known] = [day.figures.clone(), turn.get(&PAST_DAYS, &key).unwrap_or_default()]
        .map(|figures| corrections::made_on(day.seal.date, figures));
    require(sealed == known, RecordChanged)?;
    books.seal_rows(turn, &[]);
    require(books.sealing.ends_with(&day), RecordChanged)?;
    books.seal_day(turn, &day);
    store(turn, books);
    Ok(true)
}

/// Blocks postings to the export's next day while its rows are imported, as the night audit does while
/// sealing a day. Returns `false` for a day that closed during the export: its entries are derived from the
/// other records.
fn enter_day(turn: &Turn<'_>, books: &mut Books, date: Date) -> Result<bool, InvalidField> {
    if books.restoring.is_none() {
        return require(books.is_restored, mismatch(books)).map(|()| false);
    }
    require(date == books.sealing.date, RecordOutOfOrder)?;
    if books.open_day == date {
        let key = books.day_key(date);
        require(!turn.has(&OPEN_DAYS, &key) && turn.scan(&JOURNAL, &key, 1).is_empty(), BooksInUse)?;
        books.open_day = date.plus_days(1);
    }
    Ok(true)
}

/// The refusal for a record that does not belong to these books. If they have no rows, the header has simply
/// not been imported yet.
const fn mismatch(books: &Books) -> InvalidField {
    if books.has_rows { BooksInUse } else { RecordOutOfOrder }
}

fn store(turn: &mut Turn<'_>, mut books: Books) {
    books.restoring = books.restoring.filter(|open_day| books.sealing.date < *open_day);
    books.store(turn);
}
