//! A folio on the pages of guests.

use contracts::reservations::{FolioItem, Reservation};
use domain::Money;
use serde_json::{Value, json};

use crate::kit::format::{self, money};
use crate::kit::{Locale, text};

/// The data of the macro `folio`; `None` if the reservation has no folio. Reversed lines are left out.
pub(crate) fn view(
    locale: Locale,
    reservation: &Reservation,
    translations: &[domain::Translation],
) -> Option<Value> {
    let folio = &reservation.folio;
    let price = |amount| money(locale, Money::new(amount, reservation.currency));
    let lines = folio.standing().map(|(_, line)| {
        let mut item = line.item.clone();
        if let FolioItem::RoomNight { room_name: name, .. } | FolioItem::Extra { name, .. } = &mut item {
            *name = domain::translate(translations, locale.language.code(), name).to_owned();
        }
        json!({
            "date": format::day(locale, line.date), "text": guest_texts::folio_text(locale, &item, line.amount), "amount": price(line.amount),
        })
    });
    let balance = folio.balance();
    let label = match balance {
        1.. => "folio-due",
        0 => "folio-balance",
        _ => "folio-credit",
    };
    (!folio.lines.is_empty())
        .then(|| json!({ "lines": lines.collect::<Vec<_>>(), "label": text!(locale, label), "balance": price(balance.abs()) }))
}
