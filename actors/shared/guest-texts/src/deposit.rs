//! A deposit that is due by a date, worded alike on pages, in mails and in documents. Each row has a label and a text.

use contracts::reservations::{BookingNumber, Reservation};
use domain::Money;
use language::{DateStyle, Locale};

use crate::text;

/// The amount and the due date, followed by the [`transfer_rows`]. There are none if it is paid.
pub fn deposit_rows(locale: Locale, reservation: &Reservation) -> Vec<(String, String)> {
    let Some(due_on) = reservation.deposit_due_on() else { return Vec::new() };
    let amount = crate::amount(locale, Money::new(reservation.deposit_due(), reservation.currency));
    let date = language::date(locale, due_on.civil(), DateStyle::Short);
    let text = if reservation.transfer_account().is_some() {
        text!(locale, "transfer-by", amount = amount, date = date)
    } else {
        text!(locale, "amount-by", amount = amount, date = date)
    };
    let first = (text!(locale, "due-in-advance"), text);
    std::iter::once(first).chain(transfer_rows(locale, reservation)).collect()
}

/// The account and the reference for transfers, if the guest was given one.
pub fn transfer_rows(locale: Locale, reservation: &Reservation) -> Vec<(String, String)> {
    let Some(account) = reservation.transfer_account() else { return Vec::new() };
    let mut rows = vec![
        (text!(locale, "transfer-holder"), account.holder.clone()),
        ("IBAN".to_owned(), domain::iban_in_groups(&account.iban)),
    ];
    rows.extend(account.bic.clone().map(|bic| ("BIC".to_owned(), bic)));
    rows.push((text!(locale, "transfer-reference"), BookingNumber::from(reservation.id).to_string()));
    rows
}
