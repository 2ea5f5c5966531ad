//! The tables that explain the journal, which has neither the numbers of invoices nor texts: the invoices, and the cash book.

use contracts::reservations::{BookingNumber, CashEntry, Invoice, Origin};

use super::Files;
use crate::formula::harmless;
use crate::report::decimal;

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
            &["amount", "cash-balance", "currency"],
        ])
    }

    /// Cash that left the drawer is negative.
    pub fn cash_row(&self, entry: &CashEntry) -> Vec<u8> {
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
        ])
    }
}
