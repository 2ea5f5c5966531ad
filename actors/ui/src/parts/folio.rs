//! A folio on the pages of guests.

use contracts::payments::rooms_text;
use contracts::reservations::{FolioItem, Payer, Reservation};
use domain::Date;
use serde::Serialize;

use crate::kit::{Locale, format, text};

/// The data of the macro `folio_table`.
#[derive(Serialize)]
pub(crate) struct FolioView {
    lines: Vec<FolioRow>,
    label: String,
    balance: String,
}

#[derive(Serialize)]
struct FolioRow {
    date: String,
    text: String,
    amount: String,
}

/// The booker's lines without those that are reversed; `None` if the booker has none. Equal charges of several rooms share a row.
pub(crate) fn view(
    locale: Locale,
    reservation: &Reservation,
    translations: &[domain::Translation],
) -> Option<FolioView> {
    let folio = &reservation.folio;
    let price = |amount| format::amount(locale, amount, reservation.currency);
    let mut rows: Vec<(Date, FolioItem, u32, i64)> = Vec::new();
    for (_, line) in folio.standing().filter(|(_, line)| line.payer == Payer::Booker) {
        let mut item = line.item.clone();
        let count = match &mut item {
            FolioItem::RoomNight { .. } => 1,
            FolioItem::Extra { quantity, .. } => std::mem::replace(quantity, 1),
            _ => 0,
        };
        let is_shared = item.is_of_stay() || (matches!(item, FolioItem::Fee { .. }) && line.amount > 0);
        match rows.iter_mut().find(|(date, own, ..)| is_shared && (*date, own) == (line.date, &item)) {
            Some((_, _, all, amount)) => (*all, *amount) = (*all + count, *amount + line.amount),
            None => rows.push((line.date, item, count, line.amount)),
        }
    }
    let lines = rows.into_iter().map(|(date, mut item, count, amount)| {
        if let FolioItem::RoomNight { room_name: name, .. } | FolioItem::Extra { name, .. } = &mut item {
            *name = domain::translate(translations, locale.language.code(), name).to_owned();
        }
        let text = rooms_text(count.max(1), &guest_texts::folio_text(locale, &item, amount));
        FolioRow { date: format::day(locale, date), text, amount: price(amount) }
    });
    let own = || folio.lines.iter().filter(|line| line.payer == Payer::Booker);
    let balance: i64 = own().map(|line| line.amount).sum();
    let label = match balance {
        1.. => "folio-due",
        0 => "folio-balance",
        _ => "folio-credit",
    };
    own().next().is_some().then(|| FolioView {
        lines: lines.collect(),
        label: text!(locale, label),
        balance: price(balance.abs()),
    })
}
