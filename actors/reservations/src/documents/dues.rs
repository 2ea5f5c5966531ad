//! How the unpaid part of a reservation is settled: as a deposit by a date, by the saved card, by a payment link, or at the hotel. The wording fits both the
//! guest and the hotel.

use contracts::reservations::{Collection, FolioItem, Payer, Reservation, ScheduledCharge, Status};
use domain::{Money, PaymentDue};
use guest_texts::{Locale, text};
use protocol::Timestamp;

use crate::frame::zone;

/// The parts of [`Totals::due_for_stay`](contracts::reservations::Totals::due_for_stay), in minor units.
#[derive(Default)]
pub(crate) struct Dues {
    /// The amount being charged to the saved card, now or after a delay.
    charging: i64,
    /// The amount requested by a payment link, or owed after the booking has ended.
    owed: i64,
    /// [`Reservation::deposit_due`].
    deposit: i64,
    scheduled: Vec<ScheduledCharge>,
    pub at_hotel: i64,
}

impl Dues {
    pub fn at(reservation: &Reservation, now: Timestamp) -> Self {
        let mut dues = Self::default();
        if !reservation.was_confirmed() {
            let is_option = reservation.open_option().is_some();
            return if is_option { Self::of_option(reservation, now) } else { dues };
        }
        let due = reservation.totals().due_for_stay;
        let overdue = reservation.automatic_at(now).collectable;
        let is_delayed = has_ended(reservation)
            || reservation.dues.open_payment.is_some()
            || reservation.pending_change().is_some();
        let is_chargeable = reservation.is_on_credit()
            && reservation.dues.card.is_some()
            && reservation.status() != Status::CheckedOut
            && reservation.currency.charge_limits().contains(&overdue);
        match reservation.dues.collection {
            Some(Collection::Charging { amount, .. }) => dues.charging = amount.min(due),
            Some(Collection::Requested(request)) => dues.owed = request.amount.min(due),
            None if is_delayed && is_chargeable => dues.charging = overdue,
            None => {}
        }
        dues.deposit = reservation.deposit_due().min(due - dues.charging);
        // The payment link's amount includes the deposit.
        dues.owed = (dues.owed - dues.deposit).max(0);
        let mut rest = due - dues.charging - dues.owed - dues.deposit;
        if has_ended(reservation) {
            dues.owed += rest;
            return dues;
        }
        // A scheduled charge also collects anything overdue, and is reduced by any payment made through a
        // link.
        let mut carried = overdue - dues.charging - dues.owed - dues.deposit;
        for charge in reservation.scheduled_charges(now) {
            let amount = (charge.amount + carried).min(rest);
            carried = amount.min(0);
            if amount > 0 {
                dues.scheduled.push(ScheduledCharge { amount, ..charge });
                rest -= amount;
            }
        }
        Self { at_hotel: rest, ..dues }
    }

    /// The amounts that will be due once an option is accepted. `owed` is the payment that accepts it.
    fn of_option(option: &Reservation, now: Timestamp) -> Self {
        let owed = option.due_now();
        let deposit = option.deposit_due();
        let scheduled = option.scheduled_charges(now);
        let rest = option.booked_total()
            - owed
            - deposit
            - scheduled.iter().map(|charge| charge.amount).sum::<i64>();
        let at_hotel = (rest - option.company_total()).max(0);
        Self { charging: 0, owed, deposit, scheduled, at_hotel }
    }

    /// The rows between the total and the amount that is paid at the hotel, each a label and a text. There are none if nothing is due.
    pub fn rows(&self, locale: Locale, reservation: &Reservation) -> Vec<(String, String)> {
        let totals = reservation.booker_totals();
        let folio = &reservation.folio;
        let is_option = reservation.open_option().is_some();
        if !(reservation.was_confirmed() || is_option) || has_ended(reservation) || totals.due_for_stay == 0 {
            return Vec::new();
        }
        let amount = |minor| guest_texts::amount(locale, Money::new(minor, reservation.currency));
        let card = reservation.dues.card.as_ref().map(|card| card.label.as_str());
        let is_deposit = reservation.parts.iter().all(|part| part.payment.due == PaymentDue::Deposit)
            && reservation.accepted_payments().count() == 1;
        let settled =
            totals.charges - folio.net_of(Payer::Booker, FolioItem::is_due_at_hotel) - totals.due_for_stay;
        let paid = settled - totals.written_off();
        let sums = [
            (text!(locale, "fees"), folio.sum_of(Payer::Booker, FolioItem::is_fee)),
            (text!(locale, "folio-discount"), -folio.discount_on_stay()),
            (text!(locale, "folio-write-off"), -totals.written_off()),
            (if is_deposit { text!(locale, "deposit-paid") } else { text!(locale, "paid") }, paid),
            (
                if is_option { text!(locale, "due-on-acceptance") } else { text!(locale, "due-now") },
                self.owed,
            ),
        ];
        let mut rows: Vec<_> =
            sums.into_iter().filter(|(_, sum)| *sum != 0).map(|(label, sum)| (label, amount(sum))).collect();
        rows.extend(guest_texts::deposit_rows(locale, reservation));
        if let Some(card) = card.filter(|_| self.charging > 0) {
            rows.push((
                text!(locale, "card-charge"),
                text!(locale, "charge-now", amount = amount(self.charging), card = card),
            ));
        }
        for charge in &self.scheduled {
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
        let only_guarantees =
            self.at_hotel == totals.due_for_stay && reservation.status() == Status::Confirmed;
        if let Some(card) = card.filter(|_| only_guarantees && reservation.is_on_credit()) {
            rows.push((text!(locale, "guarantee"), text!(locale, "guarantee-card", card = card)));
        }
        rows
    }

    /// How the fees of a cancellation or no-show are settled. Empty if they were deducted from a prepayment.
    pub fn fee_sentences(&self, locale: Locale, reservation: &Reservation) -> Vec<String> {
        let mut sentences = Vec::new();
        if !has_ended(reservation) {
            return sentences;
        }
        let amount = |minor| guest_texts::amount(locale, Money::new(minor, reservation.currency));
        let is_open = self.charging + self.owed > 0;
        if reservation.paid() > 0
            && (is_open || (reservation.is_on_credit() && reservation.refund().is_none()))
        {
            sentences.push(text!(locale, "fee-paid", amount = amount(reservation.paid())));
        }
        if let Some(card) = reservation.dues.card.as_ref().filter(|_| self.charging > 0) {
            sentences.push(text!(locale, "fee-charging", amount = amount(self.charging), card = &card.label));
        }
        if self.owed > 0 {
            sentences.push(text!(locale, "fee-owed", amount = amount(self.owed)));
        }
        sentences
    }
}

/// A row, in the format of [`Dues::rows`], for the amount billed to a company.
pub(super) fn company_row(locale: Locale, reservation: &Reservation) -> Option<(String, String)> {
    let amount =
        Some(Money::new(reservation.company_total(), reservation.currency)).filter(|part| part.amount > 0)?;
    Some((text!(locale, "billed-to-company"), guest_texts::amount(locale, amount)))
}

fn has_ended(reservation: &Reservation) -> bool {
    matches!(reservation.status(), Status::Cancelled | Status::NoShow)
}
