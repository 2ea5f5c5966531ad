//! The invariants of the cash book.

use domain::Date;
use group::View;

use super::{CASH, CASH_ENTRIES, DRAWERS, Drawer};
use crate::books::state::BOOKS;
use crate::books::{Books, balances};

pub(crate) fn all(view: &View<'_>) -> Vec<String> {
    let named = |books: Books| violated(view, &books).map(|text| format!("{}: {text}", books.hotel));
    view.all(&BOOKS).map(|(_, books)| books).filter_map(named).collect()
}

/// Each entry follows the one before, the drawer matches the last one, and the balance is that of the journal's cash account.
fn violated(view: &View<'_>, books: &Books) -> Option<String> {
    let prefix = (books.hotel, books.series);
    // Restored books get their cash book last.
    let stored =
        view.get(&DRAWERS, &prefix).unwrap_or(Drawer { is_moving: books.is_restored, ..Drawer::default() });
    let mut drawer = Drawer { is_moving: stored.is_moving, ..Drawer::default() };
    for (_, entry) in view.scan(&CASH_ENTRIES, &prefix) {
        let other = |number| view.get(&CASH_ENTRIES, &books.cash_key(number));
        let is_marked = |number| other(number).is_some_and(|one| one.reversed_by == Some(entry.number));
        let is_next = entry.number == drawer.last + 1
            && drawer.date <= Some(entry.date)
            && entry.balance == drawer.balance.wrapping_add(entry.amount)
            && entry.reverses.is_none_or(is_marked);
        if !is_next {
            return Some(format!("entry {} of the cash book does not follow the earlier ones", entry.number));
        }
        (drawer.last, drawer.date, drawer.balance) = (entry.number, Some(entry.date), entry.balance);
    }
    if drawer != stored {
        return Some("the drawer of the cash book differs from its entries".to_owned());
    }
    let in_journal = balances::of_accounts(view, books, Date(i32::MAX - 1)).get(&CASH);
    (!drawer.is_moving && in_journal != drawer.balance)
        .then(|| format!("the cash book has {}, and the journal {in_journal}", drawer.balance))
}
