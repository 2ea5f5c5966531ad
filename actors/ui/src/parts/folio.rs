//! A folio on the pages of guests.

use contracts::reservations::{Payer, Reservation};
use domain::{Date, Money};
use serde::Serialize;

use crate::kit::Locale;

/// The data of the macro `folio_table`.
#[derive(Serialize)]
pub(crate) struct FolioView {
    lines: Vec<FolioRow>,
    /// Each with the key of its label.
    sums: Vec<(&'static str, Money)>,
}

#[derive(Serialize)]
struct FolioRow {
    date: Date,
    text: String,
    amount: Money,
}

/// The booker's lines; `None` if the booker has none.
pub(crate) fn view(
    locale: Locale,
    reservation: &Reservation,
    translations: &[domain::Translation],
) -> Option<FolioView> {
    let folio = &reservation.folio;
    let price = |amount| Money::new(amount, reservation.currency);
    let rows = guest_texts::folio_rows(locale, folio, Payer::Booker, translations).into_iter();
    let lines = rows.map(|row| FolioRow { date: row.date, text: row.text, amount: price(row.amount) });
    let own = || folio.lines.iter().filter(|line| line.payer == Payer::Booker);
    let balance: i64 = own().map(|line| line.amount).sum();
    let local = guest_texts::local_dues(reservation);
    let sums = match balance {
        _ if local > balance.max(0) => {
            vec![("folio-credit", price(local - balance)), ("schedule-hotel", price(local))]
        }
        1.. => vec![("folio-due", price(balance))],
        0 => vec![("folio-balance", price(0))],
        _ => vec![("folio-credit", price(-balance))],
    };
    own().next().is_some().then(|| FolioView { lines: lines.collect(), sums })
}
