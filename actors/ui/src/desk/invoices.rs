//! The invoices of the hotel.

use contracts::reservations::{InvoiceForm, InvoiceStatus, InvoiceSubject, ListInvoices};
use contracts::scope;
use input::{Input, Int};
use poem::{Response, handler};
use serde::Serialize;

use super::companies;
use super::frame::{Desk, Section};
use crate::kit::format::{self, amount};
use crate::kit::{Fields, PageContext, PageError, template, text};

/// The documents of a page.
const PAGE: usize = 50;

#[derive(Clone, Input)]
struct InvoiceFilter {
    #[input(default)]
    open: bool,
    #[input(Option<Int<1, 4_000_000_000>>)]
    before: Option<u32>,
}

#[derive(Serialize)]
struct InvoicesPage {
    rows: Vec<InvoiceRow>,
    only_open: bool,
    is_disabled: bool,
    /// The `before` of the next page.
    next: Option<u64>,
}
template!(InvoicesPage, "desk/invoices.html");

/// An invoice or a credit note in a list.
#[derive(Serialize)]
pub(super) struct InvoiceRow {
    id: String,
    number: String,
    date: String,
    buyer: Option<String>,
    /// The payer of a simplified invoice, which itself names nobody.
    guest: Option<String>,
    /// The status, and its colour.
    word: String,
    pill: &'static str,
    total: String,
    file: String,
    /// The page of its booking or company.
    source: String,
    can_cancel: bool,
}

#[handler]
pub(super) async fn list(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::INVOICES_READ).await?;
    let (InvoiceFilter { open: only_open, before }, _) = fields.read();
    let request = ListInvoices {
        hotel: desk.hotel.id,
        before: before.map(u64::from),
        only_open,
        limit: PAGE as u32 + 1,
        filter: Default::default(),
        before_updated_at: None,
    };
    let invoices = context.client().call(&desk.call.masked(), request).await?;
    let unnamed = |status: &InvoiceStatus| {
        let content = &status.invoice.content;
        content.subject.reservation().filter(|_| content.form == InvoiceForm::Simplified)
    };
    let ids: Vec<_> = invoices.iter().take(PAGE).filter_map(unnamed).collect();
    let booked = super::named_bookings::read(&context, &desk, &ids).await;
    let named = |status: &InvoiceStatus| InvoiceRow {
        guest: unnamed(status)
            .and_then(|id| booked.get(&id))
            .map(|one| one.name_of_payer(status.payer).to_owned()),
        ..row(&context, &desk, status)
    };
    let page = InvoicesPage {
        rows: invoices.iter().take(PAGE).map(named).collect(),
        only_open,
        is_disabled: desk.hotel.invoicing.disabled,
        next: (invoices.len() > PAGE).then(|| invoices[PAGE - 1].invoice.content.sequence),
    };
    let title = text!(context.locale, "desk-invoices");
    desk.show(&mut context, Section::Invoices, &title, &page)
}

pub(super) fn row(context: &PageContext, desk: &Desk, status: &InvoiceStatus) -> InvoiceRow {
    let locale = context.locale;
    let content = &status.invoice.content;
    let price = |minor| amount(locale, minor, content.currency);
    let (word, pill) = match (&content.cancels, &status.credit_note) {
        (Some(invoice), _) => (text!(locale, "desk-cancels-number", number = &invoice.number), ""),
        (_, Some(note)) => (text!(locale, "desk-cancelled-by-number", number = &note.number), ""),
        _ if status.open == 0 => (text!(locale, "desk-invoice-paid"), "good"),
        _ if content.due_on < desk.today => {
            (text!(locale, "desk-amount-overdue", amount = price(status.open)), "bad")
        }
        _ => {
            let date = format::day_month(locale, content.due_on);
            (text!(locale, "desk-amount-due-by-date", amount = price(status.open), date = date), "heed")
        }
    };
    let buyer = match content.form {
        InvoiceForm::Simplified if content.cancels.is_some() => {
            Some(text!(locale, "desk-invoice-credit-note"))
        }
        InvoiceForm::Simplified => Some(text!(locale, "desk-invoice-simplified")),
        InvoiceForm::Written | InvoiceForm::Automatic => {
            status.invoice.buyer().map(|buyer| buyer.name.clone())
        }
    };
    let (file, source) = match content.subject {
        InvoiceSubject::Reservation(id) => {
            let tab = desk.href(&format!("/bookings/{id}?payer={}#invoices", status.payer));
            (format!("/bookings/{id}/invoices/{}.pdf", content.id), tab)
        }
        InvoiceSubject::Company(id) => {
            (desk.href(&format!("/invoices/{}.pdf", content.id)), companies::href(desk, id))
        }
    };
    InvoiceRow {
        id: content.id.to_string(),
        number: content.number.clone(),
        date: format::day(locale, content.issued_on),
        can_cancel: content.cancels.is_none() && status.credit_note.is_none() && buyer.is_some(),
        buyer,
        guest: None,
        word,
        pill,
        total: price(if content.cancels.is_some() { -content.total } else { content.total }),
        file,
        source,
    }
}
