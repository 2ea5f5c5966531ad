//! The trees of the books: key, value and meaning. Most keys begin with the hotel and the [series](Books::series) of its books.

use contracts::payments::BankMode;
use contracts::reservations::{CashEntry, ClosedDay, Figures, JournalRow, Sale};
use domain::{Currency, Date, HotelId, ReservationId, RoomTypeId};
use group::{Index, Tree};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::balances::{self, LedgerKey, LedgerPart};
use super::cash_book::Drawer;
use super::losses::{HotelLosses, Losses};
use super::posted::PostedFigures;

group::trees!(
    /// The present books of each hotel that has had a posting.
    pub(crate) const BOOKS: Tree<HotelId, Books> = Tree::new(180, "books").by_slot(|hotel| hotel.slot());

    /// Under key 0: the periods whose changes this shard may have lost.
    pub(crate) const LOSSES: Tree<u8, Losses> = Tree::new(72, "lost periods").in_every_shard(Losses::merged);

    /// Under key 0: when this shard last ran, from its first pulse on. See [`contracts::gap`].
    pub(crate) const RAN_AT: Tree<u8, protocol::Timestamp> =
        Tree::new(74, "last run").in_every_shard(Ord::min);

    /// The reservations whose collection or refund waits for the end of a gap.
    /// Not an index, because that depends on the gap, not on the reservation.
    pub(crate) const HELD_CHARGES: Tree<(HotelId, domain::ReservationId), ()> =
        Tree::new(76, "held charges").by_slot(|(hotel, _)| hotel.slot());

    /// How far each hotel has dealt with the [`LOSSES`]. An absent row means not at all.
    pub(crate) const HOTEL_LOSSES: Tree<HotelId, HotelLosses> =
        Tree::new(73, "lost periods of hotels").by_slot(|hotel| hotel.slot());

    /// The journal. The rows of the open day and of later ones are drafts.
    pub(crate) const JOURNAL: Tree<JournalKey, JournalRow> =
        Tree::new(181, "journal").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// For each day that is not sealed: the sums of its rows by account, and the rooms and guests that are booked for its night.
    /// Not an index, because the rooms and guests are not in the journal, and a day's row is removed when it is sealed.
    pub(crate) const OPEN_DAYS: Tree<DayKey, Figures> =
        Tree::new(182, "open days").by_slot(|(hotel, ..)| hotel.slot());

    /// The days that are sealed: one for each date from the first day on.
    pub(crate) const CLOSED_DAYS: Tree<DayKey, ClosedDay> =
        Tree::new(183, "closed days").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The figures that reports add to a day: the statistics that imports have brought after it was over, which are in no entry and in
    /// no hash, and the [corrections](super::corrections) that were made for it or on it.
    pub(crate) const PAST_DAYS: Tree<DayKey, Figures> =
        Tree::new(184, "past days").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The balances of the accounts and of the ledgers after the sealed rows of a month, by its first day.
    /// Not an index, because each balance includes all earlier months.
    pub(crate) const BALANCES: Tree<DayKey, Figures> =
        Tree::new(185, "balances").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The accounts of [`BALANCES`], without the ledgers.
    pub(crate) const ACCOUNT_BALANCES: Index<DayKey, Figures> = Index::new(
        187,
        "balances of accounts",
        &BALANCES.entries(|month, all| [(*month, balances::only_accounts(all))]),
    )
    .finished();

    /// The ledgers of [`BALANCES`].
    pub(crate) const LEDGER_BALANCES: Index<LedgerKey, LedgerPart> = Index::new(
        188,
        "balances of ledgers",
        &BALANCES.entries(|month, all| balances::ledger_parts(*month, all)),
    )
    .finished();

    /// The amounts by which each reservation changes a ledger on a day.
    pub(crate) const LEDGER_POSTINGS: Index<LedgerKey, LedgerPart> = Index::new(
        189,
        "postings to ledgers",
        &JOURNAL
            .entries(|&(hotel, series, date, ..), row| balances::ledger_postings((hotel, series, date), row)),
    )
    .finished();

    /// The figures that have been posted for each reservation, by the hotel, the series and the key of the origin. During the import of
    /// an export, any origin has the sum of its rows on the closed days here, until the origin itself arrives.
    /// Not an index, because an earlier release may have derived them.
    pub(crate) const POSTED: Tree<(HotelId, u32, u128, u32), PostedFigures> =
        Tree::new(186, "posted figures").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The entries of the cash book, by the hotel, the series of its books, and their numbers.
    pub(crate) const CASH_ENTRIES: Tree<(HotelId, u32, u32), CashEntry> =
        Tree::new(190, "cash entries").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The entries of the cash book, by the hotel, the series, their dates and their numbers.
    pub(crate) const CASH_DAYS: Index<(HotelId, u32, Date, u32)> = Index::new(
        191,
        "cash days",
        &CASH_ENTRIES.keys(|&(hotel, series, number), entry| [(hotel, series, entry.date, number)]),
    )
    .finished();

    /// The end of each cash book, by the hotel and the series.
    /// Not an index, because it depends on the order of the entries, and records the progress of an import.
    pub(crate) const DRAWERS: Tree<(HotelId, u32), Drawer> =
        Tree::new(192, "cash drawers").by_slot(|(hotel, _)| hotel.slot());

    /// The sales without a booking, by the hotel, the series of its books, and their numbers.
    pub(crate) const SALES: Tree<(HotelId, u32, u32), Sale> =
        Tree::new(194, "sales").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The sales by the hotel, the series, the time of their last change, and their numbers.
    pub(crate) const SALES_BY_CHANGE: Index<(HotelId, u32, Timestamp, u32)> = Index::new(
        243,
        "sales by change",
        &SALES.keys(|&(hotel, series, number), sale| Some((hotel, series, sale.updated_at(), number))),
    )
    .finished();

    /// The sales that were reversed, by the hotel, the series, the date of the reversal, and their numbers.
    pub(crate) const REVERSED_SALES: Index<(HotelId, u32, Date, u32)> = Index::new(
        239,
        "reversed sales",
        &SALES.keys(|&(hotel, series, number), sale| {
            sale.reversal.as_ref().map(|reversal| (hotel, series, reversal.date, number))
        }),
    )
    .finished();
);

/// The hotel, the series, the date, and the [key of the origin](contracts::reservations::Origin::key).
pub(crate) type JournalKey = (HotelId, u32, Date, u128, u32);

/// The hotel, the series and the date.
pub(crate) type DayKey = (HotelId, u32, Date);

/// See [`BOOKS`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Books {
    /// The [`DERIVATION`](super::DERIVATION) that their reservations have been posted by, or are being repaired by.
    pub derivation: u32,
    pub hotel: HotelId,
    /// It grows when new books start. The rows of earlier ones, which were tests, are not read any more.
    pub series: u32,
    /// Only the tests of this bank count.
    pub bank: Option<BankMode>,
    pub currency: Currency,
    pub first_day: Date,
    /// The rows of earlier days never change. It never moves back, even if the hotel's clock does.
    pub open_day: Date,
    /// The end of the open day by the hotel's clock, or later after a [loss](super::losses).
    pub closes_at: Timestamp,
    /// The time of the timer that counts.
    pub wakes_at: Timestamp,
    pub sealing: Sealing,
    /// The rooms of each type on the days before the first.
    pub rooms_before: Vec<(RoomTypeId, u32)>,
    /// In new books: the reservations after this one are still to be entered, and their changes are not.
    pub entering: Option<ReservationId>,
    /// After an upgrade: the reservations after this one may still have the figures of an earlier derivation.
    pub repairing: Option<ReservationId>,
    /// Whether something was posted with a bank for tests. Another bank then starts new books.
    pub has_tests: bool,
    /// Whether anything was ever entered.
    pub has_rows: bool,
    /// The number of the last sale without a booking; 0 before the first.
    pub last_sale: u32,
    /// Whether their closed days come from an export.
    pub is_restored: bool,
    /// The open day of that export, until all days before it have arrived. The night audit closes no day meanwhile.
    pub restoring: Option<Date>,
}

/// The progress of the hash of the first day that is not sealed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Sealing {
    pub date: Date,
    /// The origin of the last row that is in `entries_hash`.
    pub last: Option<(u128, u32)>,
    pub entries: u32,
    pub entries_hash: [u8; 32],
    /// The hash of the day before.
    pub previous_hash: [u8; 32],
}

impl Sealing {
    /// At the start of a day.
    pub const fn after(date: Date, previous_hash: [u8; 32]) -> Self {
        Self { date, last: None, entries: 0, entries_hash: [0; 32], previous_hash }
    }
}

impl Books {
    pub const fn day_key(&self, date: Date) -> DayKey {
        (self.hotel, self.series, date)
    }

    /// The key of a row of the journal, by its date and the key of its origin.
    pub const fn row_key(&self, date: Date, (id, number): (u128, u32)) -> JournalKey {
        (self.hotel, self.series, date, id, number)
    }

    /// The key after which the rows of a day go on, if `last` is the origin of the last one that was read.
    pub fn after_row(&self, date: Date, last: Option<(u128, u32)>) -> JournalKey {
        last.map_or(self.before_day(date), |origin| self.row_key(date, origin))
    }

    /// The key after which the rows of a day begin.
    pub const fn before_day(&self, date: Date) -> JournalKey {
        (self.hotel, self.series, date.plus_days(-1), u128::MAX, u32::MAX)
    }
}
