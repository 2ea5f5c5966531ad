//! The rows of a confirmation for the [`Dues`] of a reservation. The wording fits both the guest and the hotel.

use contracts::reservations::{FolioItem, Payer, Reservation, Status};
use domain::{Money, PaymentDue};
use guest_texts::{Dues, Locale, text};

use crate::frame::zone;

/// A label and a text.
type Row = (String, String);

/// The rows between the total and the amount that is paid at the hotel. A settlement replaces them once nothing is due.
pub(super) fn rows(dues: &Dues, locale: Locale, reservation: &Reservation, settlement: &str) -> Vec<Row> {
    let totals = reservation.booker_totals();
    let folio = &reservation.folio;
    let is_option = reservation.open_option().is_some();
    let is_due = totals.due_for_stay > 0;
    let is_settled = reservation.is_called_off() || !(is_due || settlement.is_empty());
    if is_settled || !(reservation.was_confirmed() || is_option) {
        return Vec::new();
    }
    let amount = |minor| guest_texts::amount(locale, Money::new(minor, reservation.currency));
    let card = reservation.dues.card.as_ref().map(|card| card.label.as_str());
    let is_deposit = is_due
        && reservation.parts.iter().all(|part| part.payment.due == PaymentDue::Deposit)
        && reservation.accepted_payments().count() == 1;
    let settled =
        totals.charges - folio.net_of(Payer::Booker, FolioItem::is_due_at_hotel) - totals.due_for_stay;
    let paid = settled - totals.written_off();
    let sums = [
        (text!(locale, "fees"), folio.sum_of(Payer::Booker, FolioItem::is_fee)),
        (text!(locale, "folio-discount"), -folio.discount_on_stay()),
        (text!(locale, "folio-write-off"), -totals.written_off()),
        (if is_deposit { text!(locale, "deposit-paid") } else { text!(locale, "paid") }, paid),
        (if is_option { text!(locale, "due-on-acceptance") } else { text!(locale, "due-now") }, dues.owed),
    ];
    let mut rows: Vec<_> =
        sums.into_iter().filter(|(_, sum)| *sum != 0).map(|(label, sum)| (label, amount(sum))).collect();
    rows.extend(guest_texts::deposit_rows(locale, reservation));
    if let Some(card) = card.filter(|_| dues.charging > 0) {
        rows.push((
            text!(locale, "card-charge"),
            text!(locale, "charge-now", amount = amount(dues.charging), card = card),
        ));
    }
    for charge in &dues.scheduled {
        let day = zone::today(&zone::named(&reservation.time_zone), charge.at);
        let amount = amount(charge.amount);
        let date = language::date(locale, day.civil(), language::DateStyle::Short);
        rows.push(match card {
            Some(card) => (
                text!(locale, "card-charge"),
                text!(locale, "charge-on", amount = amount, date = date, card = card),
            ),
            None if is_option || reservation.terms.deposit.is_some() => {
                (text!(locale, "due-later"), text!(locale, "amount-by", amount = amount, date = date))
            }
            None => (text!(locale, "due-later"), text!(locale, "link-on", amount = amount, date = date)),
        });
    }
    let only_guarantees = dues.at_hotel == totals.due_for_stay && reservation.status() == Status::Confirmed;
    if let Some(card) = card.filter(|_| is_due && only_guarantees && reservation.is_on_credit()) {
        rows.push((text!(locale, "guarantee"), text!(locale, "guarantee-card", card = card)));
    }
    rows
}

/// The row for the amount billed to a company.
pub(super) fn company_row(locale: Locale, reservation: &Reservation) -> Option<Row> {
    let amount =
        Some(Money::new(reservation.company_total(), reservation.currency)).filter(|part| part.amount > 0)?;
    Some((text!(locale, "billed-to-company"), guest_texts::amount(locale, amount)))
}
