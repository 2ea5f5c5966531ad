//! When a guest pays how much: now, by a date, from the saved card, or at the hotel.

use contracts::reservations::{
    Deposit, FolioItem, Quote, Reservation, ScheduledCharge, StayChange, TransferTerms,
};
use domain::{Currency, Date, Money, TaxAmount};
use guest_texts::Dues;
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::format::{self, amount, money};
use crate::kit::{Locale, text};
use crate::parts::view::PriceLine;

/// The parts of an unpaid amount, in minor units.
#[derive(Debug, Clone)]
pub(crate) struct Schedule {
    pub now: i64,
    charges: Vec<ScheduledCharge>,
    at_hotel: i64,
    /// The amount outside the total that is paid at the hotel, and the taxes in it. Only [`Self::statement`] has it.
    local: i64,
    local_taxes: Vec<TaxAmount>,
    /// The amount that a company pays, with its fees and discounts. It is in none of the other parts.
    company: i64,
    /// Whether a card is saved, or is going to be.
    has_card: bool,
    /// The agreed date by which `now` is paid.
    due_on: Option<Date>,
    /// Whether the guest was given an account for transfers.
    has_account: bool,
    /// Until one is agreed: the terms of a transfer, and the day of arrival.
    transfer: Option<(TransferTerms, Date)>,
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
    /// The label of the button that chooses a transfer in place of the card.
    pub transfer: Option<String>,
}

impl Schedule {
    pub fn of_offer(quote: &Quote) -> Self {
        let now = quote.due_now();
        let charges = quote.scheduled_charges();
        let local_taxes =
            if quote.routing.others.company().is_some() { Vec::new() } else { quote.taxes_at_hotel.clone() };
        Self {
            now,
            local: local_taxes.iter().map(|tax| tax.amount).sum(),
            local_taxes,
            at_hotel: (quote.total - quote.company_total() - now - sum(&charges)).max(0),
            company: quote.company_total(),
            charges,
            has_card: quote.saves_card() && now < quote.total,
            due_on: None,
            has_account: false,
            transfer: quote.payment.transfer.map(|terms| (terms, quote.stay.check_in())),
            currency: quote.currency,
            time_zone: quote.time_zone.clone(),
        }
    }

    /// That of an offer that a guest is about to book.
    pub fn at_checkout(quote: &Quote, hotel: &domain::Hotel) -> Self {
        Self { has_account: hotel.invoicing.iban.is_some(), ..Self::of_offer(quote) }
    }

    /// The same with a card as a guarantee, if a limit demands one.
    pub fn guaranteed(self, needs_card: bool) -> Self {
        Self { has_card: self.has_card || needs_card, ..self }
    }

    /// Whether a guest can finish such a booking without staff. Unless a card is charged, it takes a code by email.
    pub const fn is_bookable(&self, delivers_codes: bool) -> bool {
        if self.is_deferred() { self.has_account && delivers_codes } else { self.now > 0 || delivers_codes }
    }

    /// That of a hold of which `amount` is paid first.
    pub fn of_hold(hold: &Reservation, amount: i64) -> Self {
        let quote = hold.as_quote();
        let mut terms =
            Self { has_card: hold.needs_card() && amount < quote.total, ..Self::of_offer(&quote) };
        terms.due_on = hold.deposit_due_on().filter(|_| amount == hold.deposit_due());
        terms.has_account = hold.transfer_account().is_some();
        terms.transfer.take_if(|_| hold.terms.deposit.is_some() || hold.terms.unpaid_limit.is_some());
        let rest = quote.total - quote.company_total() - amount;
        Self { now: amount, ..terms.for_rest(rest) }
    }

    /// That of a booking that was confirmed: its [`Dues`], as in its mails.
    pub fn of_booking(booking: &Reservation, now: Timestamp) -> Self {
        let dues = Dues::at(booking, now);
        let adjusts = |item: &FolioItem| item.is_fee() || item.is_discount();
        let local = guest_texts::local_dues(booking);
        let taxes = booking.price().taxes_at_hotel;
        // Otherwise a part is paid, or is for other charges, and only the bill explains the amount.
        let is_all_taxes = taxes.iter().map(|tax| tax.amount).sum::<i64>() == local;
        Self {
            now: dues.charging + dues.owed + dues.deposit,
            local,
            local_taxes: if is_all_taxes { taxes } else { Vec::new() },
            at_hotel: dues.at_hotel,
            company: booking.company_total() + booking.folio.sum(adjusts)
                - booking.folio.sum_of_guests(adjusts),
            has_card: booking.dues.card.is_some(),
            due_on: booking.deposit_due_on().filter(|_| dues.charging + dues.owed == 0),
            charges: dues.scheduled,
            has_account: booking.transfer_account().is_some(),
            transfer: None,
            currency: booking.currency,
            time_zone: booking.time_zone.clone(),
        }
    }

    /// That of a confirmed booking after a change.
    pub fn after(change: &StayChange, booking: &Reservation, now: Timestamp) -> Self {
        let has_card = booking.dues.card.is_some();
        let due_on = booking.deposit_due_on();
        let has_account = booking.transfer_account().is_some();
        let mut terms =
            Self { has_card, due_on, has_account, transfer: None, ..Self::of_offer(&change.quote) };
        terms.charges.retain(|charge| charge.at > now);
        // They may be paid already.
        (terms.local, terms.local_taxes) = (0, Vec::new());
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
        (self.now > 0 && !self.is_deferred()) || self.has_card
    }

    /// Whether `now` is due by a date.
    const fn is_deferred(&self) -> bool {
        let is_required = matches!(self.transfer, Some((TransferTerms { is_required: true, .. }, _)));
        self.now > 0 && (self.due_on.is_some() || is_required)
    }

    /// The date by which `now` is or could be transferred.
    fn due_date(&self, locale: Locale, now: Timestamp) -> Option<String> {
        let offered = |(terms, check_in): (TransferTerms, Date)| {
            Deposit::due_after(format::today_in(now, &self.time_zone), terms.days, check_in)
        };
        let date = self.due_on.or_else(|| self.transfer.map(offered)).filter(|_| self.now > 0)?;
        Some(format::near_day(locale, date, now))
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
        let first = match self.due_date(locale, now).filter(|_| self.is_deferred()) {
            Some(date) => text!(locale, "schedule-by", date = date),
            None => text!(locale, "change-pay-now"),
        };
        let parts = std::iter::once((first, self.now)).chain(charges).chain([
            (text!(locale, "schedule-hotel"), self.at_hotel),
            (text!(locale, "schedule-company"), self.company),
        ]);
        parts.filter(|(_, part)| *part > 0).map(|(text, part)| self.line(text, part)).collect()
    }

    fn line(&self, text: String, amount: i64) -> PriceLine {
        PriceLine::new(text, Money::new(amount, self.currency))
    }

    /// [`Self::lines`] with the whole amount that the hotel will ask for, and the taxes in it.
    pub fn statement(&self, locale: Locale, now: Timestamp) -> Vec<PriceLine> {
        let is_only_taxes = self.at_hotel == 0 && !self.local_taxes.is_empty();
        let at_hotel = if is_only_taxes { 0 } else { self.at_hotel + self.local };
        let mut lines = Self { at_hotel, ..self.clone() }.lines(locale, now);
        let key = if is_only_taxes { "price-at-hotel" } else { "price-of-which" };
        let taxes = self.local_taxes.iter().filter(|tax| tax.amount > 0).map(|tax| PriceLine {
            included: !is_only_taxes,
            ..self.line(text!(locale, key, tax = &tax.name), tax.amount)
        });
        let before_company = lines.len() - usize::from(self.company > 0);
        lines.splice(before_company..before_company, taxes);
        lines
    }

    /// [`Self::lines`] as texts: `To pay now: €90.00`.
    pub fn texts(&self, locale: Locale, now: Timestamp) -> Vec<String> {
        let text = |line: PriceLine| {
            text!(locale, "schedule-line", label = line.text, amount = money(locale, line.amount))
        };
        self.lines(locale, now).into_iter().map(text).collect()
    }

    /// The name of the terms, and the parts if the name leaves them open. `None` if there is nothing to pay.
    pub fn summary(&self, locale: Locale, now: Timestamp) -> Option<PaymentSummary> {
        let (name, is_plain) = match (self.now > 0, self.is_all_now()) {
            _ if self.company > 0 => ("schedule-company", self.now == 0 && self.is_all_now()),
            (false, true) => return None,
            (_, true) if self.is_deferred() => ("schedule-name-advance", false),
            (_, false) if self.is_deferred() => ("schedule-name-deposit-no-card", false),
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
        let is_all_now = self.is_all_now() && !self.is_deferred() && self.company == 0;
        let mut lines = if is_all_now { Vec::new() } else { self.statement(locale, now) };
        if self.now == 0 && !lines.is_empty() {
            lines.insert(0, self.line(text!(locale, "change-pay-now"), 0));
        }
        let button = match (self.now > 0, self.is_all_now()) {
            (false, true) => text!(locale, "checkout-book"),
            _ if self.is_deferred() => text!(locale, "checkout-book-guarantee"),
            (true, true) => text!(locale, "checkout-book-and-pay", amount = price(self.now)),
            (true, false) => text!(locale, "checkout-book-deposit", amount = price(self.now)),
            (false, false) if self.has_card => text!(locale, "checkout-book-guarantee"),
            (false, false) => text!(locale, "checkout-book-at-hotel"),
        };
        let agreement = match self.has_card {
            true => Some(text!(locale, "checkout-mandate", hotel = hotel)),
            false if self.is_deferred() && self.has_account => {
                Some(text!(locale, "checkout-transfer-follows"))
            }
            false if self.is_deferred() => Some(text!(locale, "checkout-deposit-follows")),
            false => (!is_all_now && self.company == 0).then(|| text!(locale, "checkout-fee-by-link")),
        };
        let transfer = self.due_date(locale, now).filter(|_| !self.is_deferred());
        let transfer = transfer
            .map(|date| text!(locale, "checkout-book-transfer", amount = price(self.now), date = date));
        PaymentTerms { lines, agreement, button, takes_card: self.takes_card(), transfer }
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
            local: 0,
            local_taxes: Vec::new(),
            company: 0,
            has_card: true,
            due_on: None,
            has_account: false,
            transfer: None,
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
