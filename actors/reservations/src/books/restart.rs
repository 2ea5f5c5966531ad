//! Starts books: a hotel's first, or new ones after tests. The records that still count are entered in them with opening entries.
//! After an upgrade, the reservations are entered again in the same books.

use contracts::payments::BankMode;
use contracts::reservations::{CurrencyUse, Origin, Refusal, Reservation};
use domain::{Hotel, HotelId, ReservationId};

use super::state::BOOKS;
use super::{Books, Entering, reservation};
use crate::Turn;
use crate::frame::{clock, zone};
use crate::records::timer::Timer;
use crate::records::{ACCOUNT_ENTRIES, BANK, COMPANY_PAYMENTS, RESERVATIONS, TEST_CLOCKS};

/// The rows that one turn reads.
const BATCH: usize = 100;

/// Stores and returns the books that follow the `earlier` ones.
pub(crate) fn begin(turn: &mut Turn<'_>, hotel: &Hotel, earlier: Option<&Books>) -> Books {
    let today = hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), clock::now(turn, hotel.id));
    let series = earlier.map_or(0, |earlier| earlier.series + 1);
    let mut books = Books::empty(hotel, series, turn.get(&BANK, &0), today);
    books.has_tests = turn.has(&TEST_CLOCKS, &hotel.id);
    if earlier.is_some_and(|earlier| earlier.has_rows || earlier.entering.is_some()) {
        books.entering = Some(ReservationId(hotel.id.slot().prefix(0)));
        for ((_, date, company, number), ()) in turn.scan(&COMPANY_PAYMENTS, &(hotel.id,), usize::MAX) {
            if let Some(entry) = turn.get(&ACCOUNT_ENTRIES, &(company, number)) {
                books.enter_company_payment(turn, &entry, date, Entering::Opening);
            }
        }
    }
    books.open_business_date(turn, hotel);
    books.store(turn);
    books
}

/// Enters the next reservations in new books, and returns how many it has read. The caller stores the books.
pub(super) fn enter_next(turn: &mut Turn<'_>, books: &mut Books) -> usize {
    let Some(after) = books.entering else { return 0 };
    let (batch, next) = batch_after(turn, books.hotel, after);
    books.entering = next;
    let hotel = books.hotel;
    for (id, reservation) in batch.iter().filter(|(_, reservation)| reservation.hotel == hotel) {
        let figures = reservation::derive(books, reservation);
        books.has_tests |= reservation.origin.test_bank.is_some() && !figures.is_empty();
        let by = |subject| super::cash_book::cashier(reservation, subject);
        books.enter_by(turn, Origin::Reservation(*id), figures, Entering::Opening, &by);
    }
    batch.len()
}

/// Posts what the next reservations lack by the present derivation, and returns how many it has read. The caller stores the books.
pub(super) fn repair_next(turn: &mut Turn<'_>, books: &mut Books) -> usize {
    let Some(after) = books.repairing else { return 0 };
    let (batch, next) = batch_after(turn, books.hotel, after);
    books.repairing = next;
    let hotel = books.hotel;
    for (id, reservation) in batch.iter().filter(|(_, reservation)| reservation.hotel == hotel) {
        let figures = reservation::derive(books, reservation);
        books.enter(turn, Origin::Reservation(*id), figures, Entering::Repaired);
    }
    batch.len()
}

/// The next reservations in a hotel's slot, and the last of them if more may follow.
fn batch_after(
    turn: &Turn<'_>,
    hotel: HotelId,
    after: ReservationId,
) -> (Vec<(ReservationId, Reservation)>, Option<ReservationId>) {
    let batch = turn.scan_after(&RESERVATIONS, &hotel.slot().number(), &after, BATCH);
    let next = batch.last().filter(|_| batch.len() == BATCH).map(|(id, _)| *id);
    (batch, next)
}

/// The bank has changed: brings the books of the next hotels, those after this one, up to date with it.
pub(crate) fn restart_for_bank(turn: &mut Turn<'_>, after: HotelId) {
    let batch = turn.scan_after(&BOOKS, &(), &after, BATCH);
    if let Some((last, _)) = batch.last() {
        turn.schedule(turn.now(), Timer::FollowBank(*last));
    }
    for (hotel, _) in batch {
        Books::current(turn, hotel);
    }
}

/// Refuses another currency for books that are not tests, once closed days have entries.
pub(crate) fn check_currency(turn: &Turn<'_>, hotel: HotelId) -> Result<(), Refusal> {
    let Some(books) = turn.get(&BOOKS, &hotel) else { return Ok(()) };
    let first = turn.scan(&super::state::JOURNAL, &(hotel, books.series), 1).pop();
    if first.is_some_and(|((_, _, date, ..), _)| date < books.open_day)
        && !books.bank.is_some_and(BankMode::is_test)
    {
        return Err(Refusal::CurrencyInUse { currency: books.currency, used: CurrencyUse::Books });
    }
    Ok(())
}

/// The hotel is about to be written as `after`. The days that are over close by its settings so far.
pub(crate) fn before_hotel_changes(turn: &mut Turn<'_>, before: &Hotel, after: &Hotel) {
    if !turn.has(&BOOKS, &after.id) {
        return;
    }
    super::close::wake(turn, after.id);
    let mut books = Books::current(turn, after.id);
    if books.currency != after.currency {
        begin(turn, after, Some(&books));
    } else if (before.times.day_end, &before.time_zone) != (after.times.day_end, &after.time_zone) {
        books.open_business_date(turn, after);
        books.store(turn);
    }
}
