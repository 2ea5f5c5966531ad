//! The invoices of the hotel.

use contracts::reservations::{InvoiceForm, InvoiceStatus, InvoiceSubject, ListInvoices};
use contracts::scope;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::companies;
use super::frame::{Desk, Section};
use crate::kit::format::{self, amount};
use crate::kit::{Fields, PageContext, PageError, text};

/// The documents of a page.
const PAGE: usize = 50;

#[handler]
pub(super) async fn list(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::INVOICES_READ).await?;
    let only_open = !fields.get("open").is_empty();
    let request = ListInvoices {
        hotel: desk.hotel.id,
        before: fields.get("before").parse().ok(),
        only_open,
        limit: PAGE as u32 + 1,
        filter: Default::default(),
        before_updated_at: None,
    };
    let found = context.client().call(&desk.call, request).await?;
    let view = json!({
        "invoices": found.iter().take(PAGE).map(|status| row(&context, &desk, status)).collect::<Vec<_>>(), "only_open": only_open,
        "is_disabled": desk.hotel.invoicing.disabled,
        "older": (found.len() > PAGE).then(|| found[PAGE - 1].invoice.content.sequence),
    });
    desk.page(&mut context, "desk/invoices.html", Section::Invoices, "desk-invoices", view)
}

/// An invoice or a credit note in a list.
pub(super) fn row(context: &PageContext, desk: &Desk, status: &InvoiceStatus) -> Value {
    let content = &status.invoice.content;
    let price = |minor| amount(context.locale, minor, content.currency);
    let (word, pill) = match (&content.cancels, &status.credit_note) {
        (Some(invoice), _) => (text!(context.locale, "desk-cancels-number", number = &invoice.number), ""),
        (_, Some(note)) => (text!(context.locale, "desk-cancelled-by-number", number = &note.number), ""),
        _ if status.open == 0 => (text!(context.locale, "desk-paid"), "good"),
        _ if content.due_on < desk.today => {
            (text!(context.locale, "desk-amount-overdue", amount = price(status.open)), "bad")
        }
        _ => (
            text!(
                context.locale,
                "desk-amount-due-by-date",
                amount = price(status.open),
                date = format::day_month(context.locale, content.due_on)
            ),
            "heed",
        ),
    };
    let buyer = match content.form {
        InvoiceForm::Simplified => Some(text!(context.locale, "desk-invoice-simplified")),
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
    json!({
        "id": content.id.to_string(), "number": content.number, "date": format::day(context.locale, content.issued_on),
        "buyer": buyer, "word": word, "pill": pill,
        "total": price(if content.cancels.is_some() { -content.total } else { content.total }),
        "file": file, "source": source,
        "can_cancel": content.cancels.is_none() && status.credit_note.is_none() && buyer.is_some(),
    })
}
