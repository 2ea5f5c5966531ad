//! Lists the books at the start of an export.

use contracts::reservations::{
    BooksHeader, JournalRow, RecordOriginal, RecordPage, RecordPosition, TransferredBooks, TransferredRecord,
};
use domain::{Date, HotelId};
use group::View;

use super::ROWS_MAX;
use crate::books::Books;
use crate::books::state::{BOOKS, CLOSED_DAYS, JOURNAL, PAST_DAYS};

/// The list numbers in the books' positions. They are above those of all other records.
const OF_PAST_DAYS: u8 = 100;
const OF_ROWS: u8 = 101;
const OF_DAYS: u8 = 102;

/// A page ends once its records have this many sums.
const PAGE_SUMS: usize = 50_000;

/// Whether a position is in the books.
pub(crate) const fn has(position: RecordPosition) -> bool {
    position.0 >= OF_PAST_DAYS
}

/// The books' records after a position. `limit` must not be 0. A page without `next` has fewer than `limit`
/// records.
pub(crate) fn page(
    view: &View<'_>,
    hotel: HotelId,
    mut after: Option<RecordPosition>,
    limit: usize,
) -> RecordPage {
    let mut items = Vec::new();
    let mut sums = 0;
    let is_used = |books: &Books| books.has_rows || books.first_day < books.sealing.date;
    let Some(books) = view.get(&BOOKS, &hotel).filter(is_used) else {
        return RecordPage { items, next: None };
    };
    while items.len() < limit && sums < PAGE_SUMS {
        let Some((position, part)) = next(view, &books, after) else {
            return RecordPage { items, next: None };
        };
        sums += match &part {
            TransferredBooks::Header(_) => 0,
            TransferredBooks::PastDay(_, figures) => figures.0.len(),
            TransferredBooks::Rows(_, rows) => {
                rows.iter().map(|row| row.figures.0.len() + row.opening.0.len()).sum()
            }
            TransferredBooks::Day(day) => day.figures.0.len(),
        };
        items.push(RecordOriginal { record: TransferredRecord::Books(Box::new(part)), names: Vec::new() });
        after = Some(position);
    }
    RecordPage { items, next: after }
}

fn next(
    view: &View<'_>,
    books: &Books,
    after: Option<RecordPosition>,
) -> Option<(RecordPosition, TransferredBooks)> {
    let Some((list, date, id, number)) = after else {
        let header = BooksHeader {
            currency: books.currency,
            first_day: books.first_day,
            open_day: books.sealing.date,
            rooms_before: books.rooms_before.clone(),
        };
        return Some(((OF_PAST_DAYS, Date(i32::MIN), 0, 0), TransferredBooks::Header(header)));
    };
    match list {
        OF_PAST_DAYS => {
            let prefix = (books.hotel, books.series);
            let start = books.day_key(date);
            match view.scan_after(&PAST_DAYS, &prefix, &start, false).next() {
                Some(((_, _, date), figures)) => {
                    Some(((list, date, 0, 0), TransferredBooks::PastDay(date, figures)))
                }
                None => of_day(view, books, books.first_day, None),
            }
        }
        OF_ROWS => of_day(view, books, date, Some((id, number))),
        OF_DAYS => of_day(view, books, date.plus_days(1), None),
        _ => None,
    }
}

/// A closed day's next rows after the origin `last` or, if none remain, the day itself.
fn of_day(
    view: &View<'_>,
    books: &Books,
    date: Date,
    last: Option<(u128, u32)>,
) -> Option<(RecordPosition, TransferredBooks)> {
    let key = books.day_key(date);
    let day = view.get(&CLOSED_DAYS, &key)?;
    let start = books.after_row(date, last);
    let rows: Vec<JournalRow> =
        view.scan_after(&JOURNAL, &key, &start, false).take(ROWS_MAX).map(|(_, row)| row).collect();
    let end = rows.last().map(|row| row.origin.key());
    Some(match end {
        Some((id, number)) => ((OF_ROWS, date, id, number), TransferredBooks::Rows(date, rows)),
        None => ((OF_DAYS, date, 0, 0), TransferredBooks::Day(day)),
    })
}
