//! Invoices and credit notes. They are issued in the same turn that marks their charges on the reservation,
//! so no charge is on two valid invoices.
//!
//! [`lines`] turns charges into net amounts and VAT, [`chain`] numbers and links the documents, and [`issued`]
//! writes their bytes with [`xml`] and [`document`]. [`issue`] has the commands for staff, and [`automatic`] the
//! automatic documents.

pub(crate) mod account;
pub(crate) mod addressee;
pub(crate) mod automatic;
pub(crate) mod bill;
mod chain;
pub(crate) mod document;
pub(crate) mod import;
pub(crate) mod import_entry;
pub(crate) mod invariants;
pub(crate) mod issue;
mod issued;
mod lines;
mod paid_part;
pub(crate) mod queries;
mod rounding;
pub(crate) mod trees;
pub(crate) mod xml;

use contracts::reservations::{Invoice, InvoiceContent, InvoiceStatus, Invoiced, Reservation};

pub(crate) fn status(invoice: Invoice, reservation: &Reservation) -> InvoiceStatus {
    let id = invoice.content.id;
    let original = invoice.content.cancels.as_ref().map_or(id, |cancelled| cancelled.id);
    let invoiced = reservation.billing.invoices.iter().find(|invoiced| invoiced.invoice.id == original);
    let open = reservation.open_invoices().into_iter().find(|(invoiced, _)| invoiced.invoice.id == id);
    InvoiceStatus {
        payer: invoiced.map(|invoiced| reservation.payer_of_invoice(invoiced)).unwrap_or_default(),
        updated_at: invoiced.map_or(invoice.content.issued_at, |invoiced| invoiced.updated_at),
        invoice,
        folio_lines: invoiced.map(|invoiced| invoiced.lines.clone()).unwrap_or_default(),
        open: open.map_or(0, |(_, open)| open),
        credit_note: invoiced.filter(|_| original == id).and_then(|invoiced| invoiced.credit_note.clone()),
    }
}

/// A reservation's record of an invoice, as far as the document determines it.
fn invoiced(content: &InvoiceContent) -> Invoiced {
    Invoiced {
        invoice: content.reference(),
        lines: Vec::new(),
        total: content.total,
        due: 0,
        is_on_account: false,
        paid_by: Vec::new(),
        payments_before: 0,
        credit_note: None,
        form: content.form,
        is_anonymised: false,
        is_imported: false,
        updated_at: Default::default(),
        mailed_at: None,
        credit_note_mailed_at: None,
        is_bill: content.is_bill,
    }
}
