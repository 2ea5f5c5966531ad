//! A hotel's books: the journal, the figures of each day, and the night audit that closes it.
//!
//! No transition writes an entry itself. [`reservation`] derives the figures that a reservation has on each date, and each write
//! [enters](Books::enter) the difference to those that were [`posted`] for it. A difference for a closed day counts on the open one.
//! So a closed day has no writer, a night that is reversed before its date leaves nothing, and the books always add up to the folios.
//!
//! A day is closed in two steps: the open day moves on at once, and [`close`] then hashes the rows in batches.

pub(crate) mod adjustments;
mod balances;
pub(crate) mod cash_book;
pub(crate) mod close;
pub(crate) mod corrections;
pub(crate) mod days;
pub(crate) mod debtors;
mod deposits;
pub(crate) mod hashes;
pub(crate) mod invariants;
pub(crate) mod issued;
pub(crate) mod losses;
pub(crate) mod posted;
pub(crate) mod queries;
mod reservation;
pub(crate) mod restart;
pub(crate) mod sales;
pub(crate) mod state;
pub(crate) mod trees;
mod vat;

use std::collections::BTreeMap;

use contracts::payments::BankMode;
use contracts::reservations::{
    AccountEntry, AccountItem, EntryKind, Figures, JournalRow, LedgerAccount, Measure, Origin, PICK_UP_DAYS,
    PaymentKind, Reservation, Subject,
};
use domain::{Date, Hotel, HotelId, ReservationId};
use protocol::Timestamp;

use self::posted::PostedFigures;
pub(crate) use self::state::Books;
use self::state::{BOOKS, JOURNAL, OPEN_DAYS, PAST_DAYS, POSTED, Sealing};
use crate::Turn;
use crate::frame::clock::HotelClock;
use crate::frame::zone;
use crate::records::timer::Timer;
use crate::records::{BANK, HOTELS, period};

/// The number of the rules by which [`reservation`] derives figures. A release that changes them raises it. The books of each hotel then
/// [repair](restart::repair_next) their reservations, from their next posting or the end of their open day.
const DERIVATION: u32 = 2;

/// Figures by the date on which they are due.
pub(crate) type Dated = BTreeMap<Date, Figures>;

/// The date of a figure that has none of its own, and so is due at once.
pub(crate) const AT_ONCE: Date = Date(i32::MIN);

/// How a record comes into the books.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Entering {
    /// It is made or changed here.
    Posted,
    /// It is unchanged, and this release derives other figures from it.
    Repaired,
    /// It has a past in another system, or in earlier books. That becomes an opening entry, and statistics outside the hashes.
    Opening,
    /// It comes from the export of another server, whose closed days may be here already.
    Transferred,
    /// The same for a record that the other server had as [`Self::Opening`].
    TransferredOpening,
}

/// Enters the change of a reservation. `is_transferred`: it comes from another server.
pub(crate) fn update(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &Reservation,
    is_transferred: bool,
) {
    if after.folio.lines.is_empty() && after.billing.payments.is_empty() {
        return;
    }
    let mut books = Books::current(turn, after.hotel);
    let figures = reservation::derive(&books, after);
    let entering = match (before.is_none() && after.was_imported(), is_transferred) {
        (false, false) => Entering::Posted,
        (true, false) => Entering::Opening,
        (false, true) => Entering::Transferred,
        (true, true) => Entering::TransferredOpening,
    };
    let by = |subject| cash_book::cashier(after, subject);
    books.enter_by(turn, Origin::Reservation(after.id), figures, entering, &by);
}

impl Books {
    /// The books as they are now: of the present bank, and with the right day open. A hotel's first posting opens them.
    pub fn current(turn: &mut Turn<'_>, hotel: HotelId) -> Self {
        let stored = turn.get(&BOOKS, &hotel);
        let bank = turn.get(&BANK, &0);
        let now = HotelClock::new(turn, hotel).now;
        let mut books = match stored {
            Some(books) if books.bank == bank && now < books.closes_at && books.derivation == DERIVATION => {
                return books;
            }
            // The import of a journal was given up. It can begin again in the new books.
            Some(books) if books.restoring.is_some() && now >= books.closes_at => {
                return restart::begin(turn, &hotel_of(turn, hotel), Some(&books));
            }
            Some(books) if books.bank == bank => books,
            Some(books) if books.has_tests => {
                return restart::begin(turn, &hotel_of(turn, hotel), Some(&books));
            }
            Some(books) => Self { bank, ..books },
            None => return restart::begin(turn, &hotel_of(turn, hotel), None),
        };
        if books.derivation != DERIVATION {
            books.derivation = DERIVATION;
            books.repairing = Some(ReservationId(hotel.slot().prefix(0)));
            books.wake_at(turn, now);
        }
        if now >= books.closes_at {
            books.open_business_date(turn, &hotel_of(turn, hotel));
        }
        books.store(turn);
        books
    }

    /// Empty books whose first day is `today`.
    pub fn empty(hotel: &Hotel, series: u32, bank: Option<BankMode>, today: Date) -> Self {
        let on_sale = hotel.room_types.iter().filter(|room_type| room_type.active);
        Self {
            derivation: DERIVATION,
            hotel: hotel.id,
            series,
            bank,
            currency: hotel.currency,
            first_day: today,
            open_day: today,
            closes_at: Timestamp::default(),
            wakes_at: Timestamp::default(),
            sealing: Sealing::after(today, [0; 32]),
            rooms_before: on_sale.map(|room_type| (room_type.id, room_type.rooms)).collect(),
            entering: None,
            repairing: None,
            has_tests: false,
            has_rows: false,
            last_sale: 0,
            is_restored: false,
            restoring: None,
        }
    }

    /// Opens the hotel's business date, unless a later day is open already or days stay open after a loss, and sets the timer for its
    /// end. The caller stores the books.
    pub fn open_business_date(&mut self, turn: &mut Turn<'_>, hotel: &Hotel) {
        let zone = zone::in_turn(turn, &hotel.time_zone);
        let now = HotelClock::new(turn, hotel.id).now;
        let open_until = losses::days_open_until(turn, hotel.id);
        if open_until.is_none() {
            losses::expire(turn, hotel.id);
        }
        let open_until = open_until.filter(|_| self.restoring.is_none());
        let mut day = self.restoring.unwrap_or(self.open_day);
        if open_until.is_none() {
            day = day.max(hotel.times.business_date(&zone, now));
        }
        if self.restoring.is_none() {
            self.open_day = day;
        }
        self.closes_at = hotel.times.day_end.on(day.plus_days(1), &zone).max(open_until.unwrap_or_default());
        let at = if self.has_work() { now } else { self.closes_at };
        self.wake_at(turn, at);
    }

    /// Whether a timer has more to do before the open day ends.
    pub fn has_work(&self) -> bool {
        self.has_days_to_seal() || self.entering.is_some() || self.repairing.is_some()
    }

    fn has_days_to_seal(&self) -> bool {
        self.sealing.date < self.open_day && self.restoring.is_none()
    }

    /// Sets a timer, by the hotel's clock. The timers that were set before then do nothing.
    pub fn wake_at(&mut self, turn: &mut Turn<'_>, at: Timestamp) {
        self.wakes_at = at;
        let clock = HotelClock::new(turn, self.hotel);
        clock.schedule(turn, at, ReservationId(self.hotel.0), Timer::CloseDay(self.hotel));
    }

    pub fn store(&self, turn: &mut Turn<'_>) {
        turn.put(&BOOKS, &self.hotel, self);
    }

    /// Whether a record with this currency, made with this bank for tests, belongs into these books.
    pub fn includes(&self, currency: domain::Currency, test_bank: Option<BankMode>) -> bool {
        currency == self.currency && (test_bank.is_none() || test_bank == self.bank)
    }

    /// Enters all figures of an origin, less those that were posted for it. Its postings balance for each subject and date.
    pub fn enter(&mut self, turn: &mut Turn<'_>, origin: Origin, figures: Dated, entering: Entering) {
        self.enter_by(turn, origin, figures, entering, &|_| None);
    }

    /// [`Self::enter`], with the person who has handled the cash of each subject.
    fn enter_by(
        &mut self,
        turn: &mut Turn<'_>,
        origin: Origin,
        mut figures: Dated,
        entering: Entering,
        by: &dyn Fn(Subject) -> Option<String>,
    ) {
        let (id, number) = origin.key();
        let is_transferred = matches!(entering, Entering::Transferred | Entering::TransferredOpening);
        // Only a reservation is entered more than once. The reversal of a sale has a subject of its own.
        let is_kept = origin.reservation().is_some();
        let posted_key = (self.hotel, self.series, id, number);
        let posted = if is_kept || is_transferred { turn.get(&POSTED, &posted_key) } else { None };
        let is_opening = posted.is_none()
            && match entering {
                Entering::Posted | Entering::Repaired => false,
                Entering::Opening | Entering::TransferredOpening => true,
                Entering::Transferred => !self.is_restored || self.begin_after(&figures),
            };
        if is_kept {
            let due = PostedFigures::new(&figures);
            if *posted.as_ref().unwrap_or(&PostedFigures::default()) == due {
                return;
            }
            turn.put(&POSTED, &posted_key, &due);
        } else if posted.is_some() {
            turn.remove(&POSTED, &posted_key);
        }
        if let Some(posted) = posted {
            posted.add_to(&mut figures, -1);
        }
        let recent = first_pick_up_day(HotelClock::new(turn, self.hotel).now);
        let mut changes: BTreeMap<Date, (JournalRow, Figures)> = BTreeMap::new();
        let empty = || (JournalRow::new(origin), Figures::default());
        let mut takings = cash_book::Takings::default();
        for (date, mut figures) in figures.into_iter().filter(|(_, figures)| !figures.is_empty()) {
            let is_past = date < self.open_day;
            if !is_past {
                takings.note_day(date, &figures);
            }
            figures
                .0
                .retain(|measure, _| !matches!(measure, Measure::PickUp { day } if is_past || *day < recent));
            // An export has the statistics of the past.
            if is_past && is_opening && date != AT_ONCE && !(is_transferred && self.is_restored) {
                let key = self.day_key(date);
                let mut past = turn.get(&PAST_DAYS, &key).unwrap_or_default();
                past.add_all(figures.by_account());
                turn.put(&PAST_DAYS, &key, &past);
            }
            if is_past && !is_opening && !is_transferred {
                corrections::enter(turn, self, date, &figures);
            }
            let (row, night) = changes.entry(date.max(self.open_day)).or_insert_with(empty);
            for (measure, amount) in figures.0 {
                match (measure.is_of_night(), is_past) {
                    (true, true) => {}
                    (true, false) => night.add(measure, amount),
                    (false, true) if is_opening => row.opening.add(measure, amount),
                    (false, _) => row.figures.add(measure, amount),
                }
            }
        }
        let is_test = entering == Entering::Posted && self.bank.is_some_and(BankMode::is_test);
        if !changes.is_empty() && (!self.has_rows || (is_test && !self.has_tests)) {
            (self.has_rows, self.has_tests) = (true, self.has_tests || is_test);
            self.store(turn);
        }
        for (row, _) in changes.values() {
            takings.add(&row.figures);
        }
        takings.enter(turn, self, origin, entering, by);
        for (date, (row, night)) in changes {
            self.add_to_day(turn, date, row, night, recent);
        }
    }

    /// Whether a record is older than the books, so that the exported ones had it as an opening entry. The date of a commission is not
    /// that of its posting.
    fn begin_after(&self, figures: &Dated) -> bool {
        let earlier = figures.range(..self.first_day).filter(|(date, _)| **date != AT_ONCE);
        earlier.flat_map(|(_, figures)| figures.0.keys()).any(
            |measure| matches!(measure, Measure::Posting { subject, .. } if *subject != Subject::Commission),
        )
    }

    fn add_to_day(&self, turn: &mut Turn<'_>, date: Date, added: JournalRow, night: Figures, recent: Date) {
        let day_key = self.day_key(date);
        let mut day = turn.get(&OPEN_DAYS, &day_key).unwrap_or_default();
        day.0.retain(|measure, _| !matches!(measure, Measure::PickUp { day } if *day < recent));
        day.add_all(night);
        day.add_all(added.posted().by_account());
        if day.is_empty() {
            turn.remove(&OPEN_DAYS, &day_key);
        } else {
            turn.put(&OPEN_DAYS, &day_key, &day);
        }
        if added.figures.is_empty() && added.opening.is_empty() {
            return;
        }
        let key = self.row_key(date, added.origin.key());
        let mut row = turn.get(&JOURNAL, &key).unwrap_or_else(|| JournalRow::new(added.origin));
        row.figures.add_all(added.figures);
        row.opening.add_all(added.opening);
        if row.figures.is_empty() && row.opening.is_empty() {
            turn.remove(&JOURNAL, &key);
        } else {
            turn.put(&JOURNAL, &key, &row);
        }
    }

    /// Enters a new payment of a company, a refund, a write-off, or the reversal of one. `date` is the business date of its posting.
    pub fn enter_company_payment(
        &mut self,
        turn: &mut Turn<'_>,
        entry: &AccountEntry,
        date: Date,
        entering: Entering,
    ) {
        if !self.includes(entry.currency, entry.test_bank) {
            return;
        }
        let mut figures = Figures::default();
        let company = LedgerAccount::Company { company: entry.company };
        match &entry.item {
            AccountItem::Document { .. } | AccountItem::Settlement { .. } => return,
            AccountItem::Payment { method, .. } => {
                let kind = PaymentKind::AtHotel(*method);
                let money = LedgerAccount::of_method(Some(*method));
                figures.transfer(Subject::CompanyPayment, company, money, entry.amount);
                // A reversal corrects a mistake, so it is no refund.
                if matches!(entry.kind(), EntryKind::Refund | EntryKind::RefundReversal) {
                    figures.add(Measure::Refunded { kind }, entry.amount);
                } else {
                    figures.add(Measure::Received { kind }, -entry.amount);
                }
            }
            AccountItem::WriteOff { kind, parts } => {
                let posting = |account, rate| Measure::Posting { subject: Subject::WriteOff, account, rate };
                figures.add(posting(company, None), entry.amount);
                for (rate, part) in parts {
                    let expense = posting(LedgerAccount::WriteOff { kind: *kind }, *rate);
                    figures.add(expense, -entry.amount.signum() * part);
                }
            }
        }
        let origin = Origin::CompanyPayment(entry.company, entry.number);
        self.enter_by(turn, origin, Dated::from([(date, figures)]), entering, &|_| Some(entry.by.clone()));
    }
}

/// The first day whose bookings count as [pick-up](Measure::PickUp).
const fn first_pick_up_day(now: Timestamp) -> Date {
    period::day(now).plus_days(1 - PICK_UP_DAYS as i32)
}

fn hotel_of(turn: &Turn<'_>, hotel: HotelId) -> Hotel {
    turn.get(&HOTELS, &hotel).expect("a hotel is never removed").hotel
}
