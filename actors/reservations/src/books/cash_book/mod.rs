//! The cash book of the present books. Payments and refunds follow the journal's cash account, and the entries of staff go into the
//! journal. So both have the same balance.
//!
//! An import brings the journal's postings first and the entries afterwards. Until the last entry is here or a day closes, the two can
//! differ.

pub(crate) mod by_hand;
pub(crate) mod invariants;
pub(crate) mod queries;
pub(crate) mod transferred;

use std::collections::BTreeMap;

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::{
    CashEntry, CashKind, Figures, FolioItem, LedgerAccount, Measure, Origin, Reservation, Subject,
};
use domain::{Date, HotelId, Liability, Money};
use serde::{Deserialize, Serialize};

use super::state::{CASH_ENTRIES, DRAWERS};
use super::{Books, Dated, Entering, hotel_of, losses};
use crate::Turn;
use crate::frame::{clock, zone};

/// The balance of the journal's cash account, in balances and in the figures of a day.
const CASH: Measure = Measure::Account { account: LedgerAccount::Cash, rate: None };

/// A count that misses more than this percentage of the balance needs a recent sign-in.
const SHORT_PERCENT_MAX: i64 = 5;

/// See [`DRAWERS`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Drawer {
    /// The number and the date of the last entry.
    last: u32,
    date: Option<Date>,
    balance: i64,
    /// Whether an import has brought postings whose entries are still to come.
    is_moving: bool,
}

impl Drawer {
    fn current(turn: &Turn<'_>, books: &Books) -> Self {
        turn.get(&DRAWERS, &(books.hotel, books.series)).unwrap_or_else(|| Self {
            is_moving: books.is_restored && transferred::journal_cash(turn, books) != 0,
            ..Self::default()
        })
    }

    fn store(self, turn: &mut Turn<'_>, books: &Books) {
        turn.put(&DRAWERS, &(books.hotel, books.series), &self);
    }

    /// The next entry, by nobody.
    fn next(self, turn: &Turn<'_>, books: &Books, kind: CashKind, amount: i64) -> CashEntry {
        let at = clock::now(turn, books.hotel);
        let mut today = books.open_day;
        // On the day of an import, the open day is still that of the export, and after a loss that of the backup.
        if books.is_restored || losses::days_open_until(turn, books.hotel).is_some() {
            let hotel = hotel_of(turn, books.hotel);
            today = today.max(hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), at));
        }
        CashEntry {
            hotel: books.hotel,
            number: self.last + 1,
            at,
            date: self.date.map_or(today, |date| date.max(today)),
            kind,
            amount,
            balance: self.balance.wrapping_add(amount),
            currency: books.currency,
            by: None,
            reason: None,
            origin: None,
            reverses: None,
            reversed_by: None,
        }
    }

    /// Writes the next entry, and marks the one that it reverses. Returns the kind of that one, or else its own.
    fn append(
        mut self,
        turn: &mut Turn<'_>,
        books: &Books,
        entry: &CashEntry,
        entering: Entering,
    ) -> CashKind {
        // Imports and new books repeat entries of the past.
        if entry.amount < 0 && entering == Entering::Posted {
            log_outflow(turn, entry, self.balance);
        }
        turn.put(&CASH_ENTRIES, &books.cash_key(entry.number), entry);
        (self.last, self.date, self.balance) = (entry.number, Some(entry.date), entry.balance);
        self.store(turn, books);
        let reversed = entry.reverses.and_then(|number| turn.get(&CASH_ENTRIES, &books.cash_key(number)));
        let Some(mut reversed) = reversed else { return entry.kind };
        reversed.reversed_by = Some(entry.number);
        turn.put(&CASH_ENTRIES, &books.cash_key(reversed.number), &reversed);
        reversed.kind
    }
}

/// Logs cash that leaves a drawer with this `balance`. Every entry passes here, so no operation can take cash out unlogged, or for a
/// person whose sign-in is not recent.
///
/// Counts are often a little short, and end every shift. With 1,000.00 in the book, one of 950.00 is logged and asks for nothing, and
/// one of 949.00 is treated like a payout. Otherwise a count would be a way around the rule.
fn log_outflow(turn: &mut Turn<'_>, entry: &CashEntry, balance: i64) {
    let amount = entry.amount.saturating_neg();
    let is_count = entry.kind == CashKind::Count;
    let kind = if is_count { SecurityKind::CashShort } else { SecurityKind::CashPaidOut };
    let reservation = entry.origin.and_then(|origin| origin.reservation());
    let mut logged = RecordSecurityEntry::new(kind, turn.caller(), turn.now());
    // For a guest's refund the caller is `payments`, which has checked the cashier's sign-in.
    logged.actor = entry.by.clone().or(logged.actor);
    let logged = logged.of_money(entry.hotel, reservation, Money::new(amount, entry.currency));
    if is_count && amount.saturating_mul(100) <= balance.saturating_mul(SHORT_PERCENT_MAX) {
        turn.emit(entry.hotel.0, logged);
    } else {
        turn.audit(entry.hotel.0, logged);
    }
}

impl Books {
    const fn cash_key(&self, number: u32) -> (HotelId, u32, u32) {
        (self.hotel, self.series, number)
    }
}

/// Writes the next entry. Unless it is a payment or a refund, which have postings of their own, it goes into the journal too.
fn post(turn: &mut Turn<'_>, books: &mut Books, drawer: Drawer, entry: &CashEntry, entering: Entering) {
    let other = match drawer.append(turn, books, entry, entering) {
        CashKind::CashIn | CashKind::CashOut => LedgerAccount::CashInTransit,
        CashKind::Payout => LedgerAccount::PaidOuts,
        CashKind::TipPayout => LedgerAccount::Liability { kind: Liability::Tips },
        CashKind::Count => LedgerAccount::CashDifferences,
        CashKind::Reversal | CashKind::Payment | CashKind::Refund => return,
    };
    let mut figures = Figures::default();
    figures.transfer(Subject::CashBook, LedgerAccount::Cash, other, entry.amount);
    books.enter(turn, Origin::CashBook(entry.number), Dated::from([(entry.date, figures)]), entering);
}

/// The changes of the cash account by one write of a record.
#[derive(Default)]
pub(super) struct Takings {
    amounts: BTreeMap<Subject, i64>,
    has_refund: bool,
    /// The latest open day on which each subject has cash of its own. It is in the past for a payment that returns after a loss.
    days: BTreeMap<Subject, Date>,
}

impl Takings {
    /// Adds the figures of a row of the journal.
    pub fn add(&mut self, figures: &Figures) {
        for (measure, amount) in &figures.0 {
            if let Measure::Posting { subject, account: LedgerAccount::Cash, .. } = measure {
                let sum = self.amounts.entry(*subject).or_default();
                *sum = sum.wrapping_add(*amount);
            }
            self.has_refund |= matches!(measure, Measure::Refunded { .. });
        }
    }

    /// Notes the figures of an open day. Days are noted in order.
    pub fn note_day(&mut self, date: Date, figures: &Figures) {
        for (measure, amount) in &figures.0 {
            if let Measure::Posting { subject, account: LedgerAccount::Cash, .. } = measure
                && *amount != 0
            {
                self.days.insert(*subject, date);
            }
        }
    }

    /// Makes an entry for each payment and refund, unless the record is moved: an export has those entries. Call it before the rows are
    /// written.
    pub fn enter(
        self,
        turn: &mut Turn<'_>,
        books: &Books,
        origin: Origin,
        entering: Entering,
        by: &dyn Fn(Subject) -> Option<String>,
    ) {
        if matches!(origin, Origin::CashBook(_)) {
            return;
        }
        for (subject, amount) in self.amounts.into_iter().filter(|(_, amount)| *amount != 0) {
            let drawer = Drawer::current(turn, books);
            if matches!(entering, Entering::Transferred | Entering::TransferredOpening) {
                return Drawer { is_moving: true, ..drawer }.store(turn, books);
            }
            let is_refund = match subject {
                Subject::Payment { .. } | Subject::Sale | Subject::SaleReversal => false,
                Subject::CompanyPayment => self.has_refund,
                _ => true,
            };
            let kind = if is_refund { CashKind::Refund } else { CashKind::Payment };
            let next = drawer.next(turn, books, kind, amount);
            // The entries stay in the order of their dates.
            let own = self.days.get(&subject).map_or(next.date, |day| next.date.min(*day));
            let date = drawer.date.map_or(own, |last| last.max(own));
            let entry = CashEntry { date, by: by(subject), origin: Some(origin), ..next };
            drawer.append(turn, books, &entry, entering);
        }
    }
}

/// The person who has just taken, voided or refunded a payment. The turn's caller is usually `payments`.
pub(super) fn cashier(reservation: &Reservation, subject: Subject) -> Option<String> {
    let item = match subject {
        Subject::Payment { payment: id } => FolioItem::Payment { payment: id },
        Subject::Refund { payment: id } => FolioItem::Refund { payment: id, is_move: false },
        Subject::PaidElsewhere => FolioItem::PaidBack { method: contracts::payments::HotelMethod::Cash },
        _ => return None,
    };
    match reservation.folio.lines.iter().rfind(|line| line.item == item) {
        Some(line) => line.by.clone(),
        // A payment that came too late has no line.
        None => reservation.timeline.last()?.by.clone(),
    }
}
