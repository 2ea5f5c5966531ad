//! Exports and imports the entries of a cash book, with their numbers.

use contracts::reservations::{
    CashEntry, CashKind, Figures, InvalidField, LedgerAccount, Measure, Origin, Subject, TransferredCashEntry,
};
use domain::HotelId;
use group::View;

use super::by_hand::is_reason;
use super::{CASH, CASH_ENTRIES, DRAWERS, Drawer, post};
use crate::Turn;
use crate::books::close::first_of_month;
use crate::books::state::{ACCOUNT_BALANCES, BOOKS, JOURNAL, OPEN_DAYS};
use crate::books::{Books, Dated, Entering};

/// The number of a hotel's last entry; 0 without any.
pub(crate) fn last_number(view: &View<'_>, hotel: HotelId) -> u32 {
    let drawer = view.get(&BOOKS, &hotel).and_then(|books| view.get(&DRAWERS, &(hotel, books.series)));
    drawer.map_or(0, |drawer| drawer.last)
}

pub(crate) fn read(view: &View<'_>, hotel: HotelId, number: u32) -> Option<TransferredCashEntry> {
    let entry = view.get(&CASH_ENTRIES, &view.get(&BOOKS, &hotel)?.cash_key(number))?;
    Some(TransferredCashEntry { entry, is_last: number == last_number(view, hotel) })
}

/// Returns whether the entry is new. The caller has checked the bounds of its values.
pub(crate) fn insert(turn: &mut Turn<'_>, moved: TransferredCashEntry) -> Result<bool, InvalidField> {
    let entry = CashEntry { reversed_by: None, ..moved.entry };
    let mut books = Books::current(turn, entry.hotel);
    let known = turn.get(&CASH_ENTRIES, &books.cash_key(entry.number));
    let is_new = known.is_none();
    if let Some(known) = known {
        // Staff has handled cash here before the import.
        if (CashEntry { reversed_by: None, ..known }) != entry {
            return Err(InvalidField::RecordConflict);
        }
    } else {
        let drawer = Drawer { is_moving: true, ..Drawer::current(turn, &books) };
        if entry.number != drawer.last + 1 {
            return Err(InvalidField::RecordOutOfOrder);
        }
        if !is_next_in_drawer(turn, &books, drawer, &entry) {
            return Err(InvalidField::RecordChanged);
        }
        post(turn, &mut books, drawer, &entry, Entering::Transferred);
    }
    if moved.is_last {
        finish(turn, &mut books);
    }
    Ok(is_new)
}

fn is_next_in_drawer(turn: &Turn<'_>, books: &Books, drawer: Drawer, entry: &CashEntry) -> bool {
    let is_reversed = |number| {
        let other = turn.get(&CASH_ENTRIES, &books.cash_key(number));
        other.is_some_and(|other| other.is_reversible() && other.amount.wrapping_neg() == entry.amount)
    };
    entry.currency == books.currency
        && drawer.date <= Some(entry.date)
        && entry.balance == drawer.balance.wrapping_add(entry.amount)
        && entry.reason.as_deref().is_none_or(is_reason)
        && entry.reverses.is_some() == (entry.kind == CashKind::Reversal)
        && entry.reverses.is_none_or(is_reversed)
}

/// Ends an import, with its last entry or else when a day closes. If the journal has come without its closed days, or without the
/// entries, an opening entry gives it the balance of the drawer. Entries that come later are set off in the same way.
pub(crate) fn finish(turn: &mut Turn<'_>, books: &mut Books) {
    let drawer = Drawer::current(turn, books);
    let is_awaited = books.is_restored && !turn.has(&DRAWERS, &(books.hotel, books.series));
    if !drawer.is_moving && !is_awaited {
        return;
    }
    Drawer { is_moving: false, ..drawer }.store(turn, books);
    let mut figures = Figures::default();
    let missing = drawer.balance.wrapping_sub(journal_cash(turn, books));
    figures.transfer(Subject::Opening, LedgerAccount::Cash, LedgerAccount::Opening, missing);
    let dated = Dated::from([(books.open_day, figures)]);
    books.enter(turn, Origin::CashBook(0), dated, Entering::Opening);
}

/// The balance of the journal's cash account: that of the sealed rows, and the sums of the days that are not sealed.
pub(super) fn journal_cash(turn: &Turn<'_>, books: &Books) -> i64 {
    journal_balance(turn, books, &CASH)
}

/// The balance of an account, with the days that are open.
pub(super) fn journal_balance(turn: &Turn<'_>, books: &Books, account: &Measure) -> i64 {
    let month = first_of_month(books.sealing.date);
    let stored = [month, first_of_month(month.plus_days(-1))]
        .into_iter()
        .find_map(|month| turn.get(&ACCOUNT_BALANCES, &books.day_key(month)));
    let mut balance = stored.map_or(0, |balances| balances.get(account));
    for (_, day) in turn.scan(&OPEN_DAYS, &(books.hotel, books.series), usize::MAX) {
        balance = balance.wrapping_add(day.get(account));
    }
    // The first rows of a day that is being sealed are in both.
    if let Some(last) = books.sealing.last {
        let rows = turn.scan(&JOURNAL, &books.day_key(books.sealing.date), usize::MAX);
        for (_, row) in rows.into_iter().filter(|(_, row)| row.origin.key() <= last) {
            balance = balance.wrapping_sub(row.posted().by_account().get(account));
        }
    }
    balance
}
