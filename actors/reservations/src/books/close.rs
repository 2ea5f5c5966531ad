//! The night audit: seals the days that are over. Each gets its statistics, and a hash that contains the one of the day before.

use contracts::events::{Change, EventObject, EventType};
use contracts::reservations::{ClosedDay, Figures, JournalRow, LedgerAccount, Measure, Room};
use domain::{Date, Hotel, HotelId};

use super::state::{BALANCES, BOOKS, CLOSED_DAYS, JOURNAL, OPEN_DAYS, PAST_DAYS, Sealing};
use super::{Books, cash_book, corrections, days, first_pick_up_day, hotel_of, issued, restart};
use crate::Turn;
use crate::events::publish;
use crate::frame::{clock, zone};
use crate::inventory::calendar::Calendar;

/// The rows that one turn reads, so that holds go on between the turns of a large day.
const ROWS_MAX: usize = 500;
/// The rows that the sealing of a day counts for.
const ROWS_OF_DAY: usize = 10;

/// Does the next part of the work that is due, and returns its size in rows.
pub(crate) fn wake(turn: &mut Turn<'_>, hotel: HotelId) -> usize {
    if !turn.has(&BOOKS, &hotel) {
        return 0;
    }
    let mut books = Books::current(turn, hotel);
    let now = clock::now(turn, hotel);
    // A later timer has replaced this one.
    if books.wakes_at > now {
        return 0;
    }
    let rows = if books.entering.is_some() {
        restart::enter_next(turn, &mut books)
    } else if books.has_days_to_seal() {
        seal(turn, &mut books)
    } else {
        restart::repair_next(turn, &mut books)
    };
    let at = if books.has_work() { now } else { books.closes_at };
    books.wake_at(turn, at);
    books.store(turn);
    rows
}

fn seal(turn: &mut Turn<'_>, books: &mut Books) -> usize {
    let hotel = hotel_of(turn, books.hotel);
    let rooms = crate::records::closed_from(turn, hotel.id, books.sealing.date);
    let mut done = 0;
    let mut closed = Vec::new();
    while books.has_days_to_seal() && done < ROWS_MAX {
        let Sealing { date, last, .. } = books.sealing;
        let rows = turn.scan_after(&JOURNAL, &books.day_key(date), &books.after_row(date, last), ROWS_MAX);
        let with_lines = |(key, mut row): (_, JournalRow)| {
            row.lines = issued::lines(hotel.id, date, &row);
            turn.put(&JOURNAL, &key, &row);
            row
        };
        let rows: Vec<_> = rows.into_iter().map(with_lines).collect();
        books.seal_rows(turn, &rows);
        done += rows.len() + ROWS_OF_DAY;
        if rows.len() < ROWS_MAX {
            let day = books.sealing.closed_day(statistics(turn, books, &hotel, &rooms));
            books.seal_day(turn, &day);
            let object = EventObject::BusinessDay { hotel: hotel.id, series: books.series, seal: day.seal };
            closed.push(Change { kind: EventType::BusinessDayClosed, object });
        }
    }
    if !closed.is_empty() {
        cash_book::transferred::finish(turn, books);
        publish(turn, hotel.id, clock::now(turn, hotel.id), closed);
    }
    done
}

/// The figures of the day that is being sealed, with the rooms that its night has had, and the corrections that were made on it.
fn statistics(turn: &Turn<'_>, books: &Books, hotel: &Hotel, rooms: &[Room]) -> Figures {
    let date = books.sealing.date;
    let mut day = [(date, turn.get(&OPEN_DAYS, &books.day_key(date)).unwrap_or_default())];
    days::add_rooms(&mut day, hotel, rooms, &|room_type| Calendar::in_turn(turn, room_type, date, date));
    let [(_, mut figures)] = day;
    let added = turn.get(&PAST_DAYS, &books.day_key(date)).unwrap_or_default();
    figures.add_all(corrections::made_on(date, added));
    let ended_at = hotel.times.day_end.on(date.plus_days(1), &zone::in_turn(turn, &hotel.time_zone));
    figures.0.retain(
        |measure, _| !matches!(measure, Measure::PickUp { day } if *day < first_pick_up_day(ended_at)),
    );
    figures
}

impl Books {
    /// Adds the next rows of the day that is being sealed to its hash, and to the balances of its month.
    pub fn seal_rows(&mut self, turn: &mut Turn<'_>, rows: &[JournalRow]) {
        let month = first_of_month(self.sealing.date);
        let key = self.day_key(month);
        if rows.is_empty() && turn.has(&BALANCES, &key) {
            return;
        }
        let earlier = || turn.get(&BALANCES, &self.day_key(first_of_month(month.plus_days(-1))));
        let mut balances = turn.get(&BALANCES, &key).or_else(earlier).unwrap_or_default();
        for row in rows {
            self.sealing.add(row);
            add_to_balances(&mut balances, row);
        }
        turn.put(&BALANCES, &key, &balances);
    }

    /// Ends the sealing of a day, after its last [rows](Self::seal_rows). The caller stores the books.
    pub fn seal_day(&mut self, turn: &mut Turn<'_>, day: &ClosedDay) {
        let key = self.day_key(day.seal.date);
        turn.remove(&OPEN_DAYS, &key);
        turn.put(&CLOSED_DAYS, &key, day);
        self.sealing = Sealing::after(day.seal.date.plus_days(1), day.seal.hash);
    }
}

/// Adds the postings of a row to their accounts, and to the ledger of its reservation.
pub(super) fn add_to_balances(balances: &mut Figures, row: &JournalRow) {
    for (measure, amount) in row.posted().0 {
        let Measure::Posting { account, rate, .. } = measure else { continue };
        if let (Some(id), LedgerAccount::Deposits | LedgerAccount::Guests) =
            (row.origin.reservation(), &account)
        {
            balances.add(Measure::Ledger { reservation: id, account: account.clone(), rate }, amount);
        }
        balances.add(Measure::Account { account, rate }, amount);
    }
}

pub(super) fn first_of_month(date: Date) -> Date {
    date.civil().first_of_month().into()
}
