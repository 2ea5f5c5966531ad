//! The tables that explain the journal, which has neither the numbers of invoices nor texts: the invoices, the cash book and the
//! adjustments.

use contracts::reservations::{BookingNumber, CashEntry, Invoice, ListedAdjustment, Origin};

use super::Files;
use crate::formula::harmless;
use render::decimal;

impl Files {
    /// The first line of the list of invoices.
    pub fn invoices_head(&self) -> Vec<u8> {
        self.head(&[
            &["date", "invoice", "cancels", "booking", "recipient"],
            &["net", "vat", "total", "currency"],
        ])
    }

    /// The amounts of a credit note are negative, so that each column adds up.
    pub fn invoice_row(&self, invoice: &Invoice) -> Vec<u8> {
        let content = &invoice.content;
        let of_company = content.bookings.iter().map(|booking| booking.reservation);
        let bookings = content.subject.reservation().into_iter().chain(of_company);
        let bookings: Vec<_> = bookings.map(|id| BookingNumber::from(id).to_string()).collect();
        let sign = if content.cancels.is_some() { -1 } else { 1 };
        let amount = |amount: i64| self.local(decimal(sign * amount, crate::minor_digits(content.currency)));
        self.line(&[
            content.issued_on.to_string(),
            harmless(&content.number),
            content.cancels.as_ref().map(|cancelled| harmless(&cancelled.number)).unwrap_or_default(),
            bookings.join(" "),
            invoice.buyer().map(|buyer| harmless(&buyer.name)).unwrap_or_default(),
            amount(content.net()),
            amount(content.vat_total()),
            amount(content.total),
            content.currency.to_string(),
        ])
    }

    /// The first line of the cash book.
    pub fn cash_head(&self) -> Vec<u8> {
        self.head(&[
            &["date", "cash-number", "kind", "reason", "booking", "party", "cancels"],
            &["amount", "cash-balance", "currency", "person"],
        ])
    }

    /// Cash that left the drawer is negative.
    pub fn cash_row(&self, entry: &CashEntry, person: Option<&str>) -> Vec<u8> {
        let booking = entry.origin.and_then(Origin::reservation);
        let company = match entry.origin {
            Some(Origin::CompanyPayment(company, _)) => self.companies.get(&company),
            _ => None,
        };
        self.line(&[
            entry.date.to_string(),
            entry.number.to_string(),
            super::kind_title(self.locale, entry.kind.as_str()),
            entry.reason.as_deref().map(harmless).unwrap_or_default(),
            booking.map(|id| BookingNumber::from(id).to_string()).unwrap_or_default(),
            company.map(|name| harmless(name)).unwrap_or_default(),
            entry.reverses.map(|number| number.to_string()).unwrap_or_default(),
            self.amount(entry.amount),
            self.amount(entry.balance),
            entry.currency.to_string(),
            person.or(entry.by.as_deref()).map(harmless).unwrap_or_default(),
        ])
    }

    /// The first line of the list of adjustments.
    pub fn adjustments_head(&self) -> Vec<u8> {
        self.head(&[
            &["date", "person", "person-id", "kind", "booking", "party", "reason"],
            &["list-price", "amount", "currency"],
        ])
    }

    pub fn adjustment_row(&self, listed: &ListedAdjustment, person: Option<&str>) -> Vec<u8> {
        let own = &listed.adjustment;
        let company = match listed.origin {
            Origin::CompanyPayment(company, _) => self.companies.get(&company),
            _ => None,
        };
        self.line(&[
            listed.position.date.to_string(),
            person.map(harmless).unwrap_or_default(),
            harmless(&own.by),
            super::kind_title(self.locale, own.kind.into_str()),
            listed.origin.reservation().map(|id| BookingNumber::from(id).to_string()).unwrap_or_default(),
            company.map(|name| harmless(name)).unwrap_or_default(),
            own.reason.as_deref().map(harmless).unwrap_or_default(),
            own.list_total.map(|total| self.amount(total)).unwrap_or_default(),
            self.amount(own.amount),
            self.books.currency.to_string(),
        ])
    }
}
