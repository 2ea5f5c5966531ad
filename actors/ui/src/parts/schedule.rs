//! When a guest pays how much: now, from the saved card, or at the hotel.

use contracts::reservations::{Quote, Reservation, ScheduledCharge, Status, StayChange};
use domain::Currency;
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::format::{self, amount};
use crate::kit::{Locale, text};
use crate::parts::view::PriceLine;

/// The parts of an unpaid amount, in minor units. Taxes that are paid at the hotel are not among them.
#[derive(Debug, Clone)]
pub(crate) struct Schedule {
    pub now: i64,
    charges: Vec<ScheduledCharge>,
    at_hotel: i64,
    /// Whether a card is saved, or is going to be.
    has_card: bool,
    currency: Currency,
    time_zone: String,
}

/// The payment terms of an offer in a list.
#[derive(Debug, Serialize)]
pub(crate) struct PaymentSummary {
    name: String,
    parts: Vec<String>,
}

/// The data of the macro `payment_terms` and of the button, for a form that books.
#[derive(Serialize)]
pub(crate) struct PaymentTerms {
    lines: Vec<PriceLine>,
    pub agreement: Option<String>,
    pub button: String,
    takes_card: bool,
}

impl Schedule {
    pub fn of_offer(quote: &Quote) -> Self {
        let (now, charges) = (quote.due_now(), quote.scheduled_charges());
        Self {
            now,
            at_hotel: quote.total - now - sum(&charges),
            charges,
            has_card: quote.saves_card() && now < quote.total,
            currency: quote.currency,
            time_zone: quote.time_zone.clone(),
        }
    }

    /// That of a hold that is confirmed with a payment of `amount`.
    pub fn of_hold(hold: &Reservation, amount: i64) -> Self {
        let quote = hold.as_quote();
        let terms = Self { has_card: hold.needs_card() && amount < quote.total, ..Self::of_offer(&quote) };
        Self { now: amount, ..terms.for_rest(quote.total - amount) }
    }

    /// That of a booking that was confirmed.
    pub fn of_booking(booking: &Reservation, now: Timestamp) -> Self {
        let due = booking.totals().due_for_stay;
        let is_collected =
            booking.is_on_credit() || !matches!(booking.status(), Status::Confirmed | Status::CheckedIn);
        let overdue = if is_collected { booking.overdue_at(now) } else { 0 };
        let requested = booking.payment_request().map_or(0, |request| request.amount.min(due));
        let charges = booking.scheduled_charges(now);
        let terms = Self {
            now: 0,
            at_hotel: due - overdue - sum(&charges),
            charges,
            has_card: booking.card.is_some(),
            currency: booking.currency,
            time_zone: booking.time_zone.clone(),
        };
        let now = overdue.max(requested);
        Self { now, ..terms.for_rest(due - now) }
    }

    /// That of a confirmed booking after a change.
    pub fn after(change: &StayChange, booking: &Reservation, now: Timestamp) -> Self {
        let mut terms = Self { has_card: booking.card.is_some(), ..Self::of_offer(&change.quote) };
        terms.charges.retain(|charge| charge.at > now);
        if !booking.is_on_credit() && !change.quote.saves_card() {
            terms.at_hotel = change.due_at_hotel;
        }
        let rest = terms.for_rest(change.due_at_hotel);
        Self { now: rest.now + change.payable, ..rest }
    }

    /// Divides an amount as late as these terms allow. Payments cover the earliest parts first.
    fn for_rest(mut self, mut rest: i64) -> Self {
        let charges = self.charges.iter_mut().rev().map(|charge| &mut charge.amount);
        for part in std::iter::once(&mut self.at_hotel).chain(charges) {
            *part = rest.min(*part).max(0);
            rest -= *part;
        }
        self.charges.retain(|charge| charge.amount > 0);
        Self { now: rest, ..self }
    }

    /// Whether the booking needs a card, to charge or to save it.
    pub const fn takes_card(&self) -> bool {
        self.now > 0 || self.has_card
    }

    /// Whether nothing is left for later.
    pub const fn is_all_now(&self) -> bool {
        self.charges.is_empty() && self.at_hotel == 0
    }

    pub const fn is_all_at_hotel(&self) -> bool {
        self.charges.is_empty() && self.now == 0
    }

    /// A line for each part that is not 0.
    pub fn lines(&self, locale: Locale, now: Timestamp) -> Vec<PriceLine> {
        let charges = self.charges.iter().map(|charge| {
            let date = format::near_day(locale, format::today_in(charge.at, &self.time_zone), now);
            let key = if self.has_card { "schedule-card" } else { "schedule-due" };
            (text!(locale, key, date = date), charge.amount)
        });
        let parts = std::iter::once((text!(locale, "change-pay-now"), self.now))
            .chain(charges)
            .chain([(text!(locale, "schedule-hotel"), self.at_hotel)]);
        let line =
            |(text, part)| PriceLine { text, amount: amount(locale, part, self.currency), included: false };
        parts.filter(|(_, part)| *part > 0).map(line).collect()
    }

    /// [`Self::lines`] as texts: `To pay now: €90.00`.
    pub fn texts(&self, locale: Locale, now: Timestamp) -> Vec<String> {
        let text = |line: PriceLine| text!(locale, "schedule-line", label = line.text, amount = line.amount);
        self.lines(locale, now).into_iter().map(text).collect()
    }

    /// The name of the terms, and the parts if the name leaves them open. `None` if there is nothing to pay.
    pub fn summary(&self, locale: Locale, now: Timestamp) -> Option<PaymentSummary> {
        let (name, is_plain) = match (self.now > 0, self.is_all_now()) {
            (false, true) => return None,
            (true, true) => ("schedule-name-now", true),
            (true, false) => ("schedule-name-deposit", false),
            (false, false) if self.has_card => ("schedule-name-guarantee", false),
            (false, false) => ("schedule-name-hotel", true),
        };
        let parts = if is_plain { Vec::new() } else { self.texts(locale, now) };
        Some(PaymentSummary { name: text!(locale, name), parts })
    }

    pub fn form(&self, hotel: &str, locale: Locale, now: Timestamp) -> PaymentTerms {
        let price = |part| amount(locale, part, self.currency);
        let mut lines = if self.is_all_now() { Vec::new() } else { self.lines(locale, now) };
        if self.now == 0 && !lines.is_empty() {
            lines.insert(
                0,
                PriceLine { text: text!(locale, "change-pay-now"), amount: price(0), included: false },
            );
        }
        let button = match (self.now > 0, self.is_all_now()) {
            (false, true) => text!(locale, "checkout-book"),
            (true, true) => text!(locale, "checkout-book-and-pay", amount = price(self.now)),
            (true, false) => text!(locale, "checkout-book-deposit", amount = price(self.now)),
            (false, false) if self.has_card => text!(locale, "checkout-book-guarantee"),
            (false, false) => text!(locale, "checkout-book-at-hotel"),
        };
        let agreement = match self.has_card {
            true => Some(text!(locale, "checkout-mandate", hotel = hotel)),
            false => (!self.is_all_now()).then(|| text!(locale, "checkout-fee-by-link")),
        };
        PaymentTerms { lines, agreement, button, takes_card: self.takes_card() }
    }
}

fn sum(charges: &[ScheduledCharge]) -> i64 {
    charges.iter().map(|charge| charge.amount).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn payments_cover_the_earliest_parts_first() {
        let charge = |at, amount| ScheduledCharge { at: Timestamp(at), amount };
        let terms = Schedule {
            now: 90,
            charges: vec![charge(1, 100), charge(2, 60)],
            at_hotel: 50,
            has_card: true,
            currency: "EUR".parse().unwrap(),
            time_zone: "UTC".into(),
        };
        for (rest, expected) in [
            (320, (110, vec![100, 60], 50)),
            (210, (0, vec![100, 60], 50)),
            (80, (0, vec![30], 50)),
            (20, (0, vec![], 20)),
        ] {
            let Schedule { now, charges, at_hotel, .. } = terms.clone().for_rest(rest);
            assert_eq!((now, charges.iter().map(|charge| charge.amount).collect(), at_hotel), expected);
        }
    }
}
