//! A folio on the pages of guests.

use contracts::reservations::{FolioItem, Reservation};
use domain::Money;
use serde::Serialize;

use crate::kit::format::{self, money};
use crate::kit::{Locale, text};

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

/// `None` if the reservation has no folio. Reversed lines are left out.
pub(crate) fn view(
    locale: Locale,
    reservation: &Reservation,
    translations: &[domain::Translation],
) -> Option<FolioView> {
    let folio = &reservation.folio;
    let price = |amount| money(locale, Money::new(amount, reservation.currency));
    let lines = folio.standing().map(|(_, line)| {
        let mut item = line.item.clone();
        if let FolioItem::RoomNight { room_name: name, .. } | FolioItem::Extra { name, .. } = &mut item {
            *name = domain::translate(translations, locale.language.code(), name).to_owned();
        }
        let text = guest_texts::folio_text(locale, &item, line.amount);
        FolioRow { date: format::day(locale, line.date), text, amount: price(line.amount) }
    });
    let balance = folio.balance();
    let label = match balance {
        1.. => "folio-due",
        0 => "folio-balance",
        _ => "folio-credit",
    };
    (!folio.lines.is_empty()).then(|| FolioView {
        lines: lines.collect(),
        label: text!(locale, label),
        balance: price(balance.abs()),
    })
}
