//! The erasure of an invoice or credit note, which those of guests and of companies share.

use contracts::reservations::{InvoiceForm, IssuedInvoice};
use domain::InvoiceId;
use protocol::Personal;

use crate::Turn;
use crate::records::{INVOICES, ISSUED_INVOICES};

/// Removes the personal data of a document. Its link stays, and so do the files of a simplified invoice without a personal text.
pub(crate) fn anonymise(turn: &mut Turn<'_>, id: InvoiceId) {
    let Some(mut invoice) = turn.get(&INVOICES, &id).filter(|invoice| invoice.recipient.is_some()) else {
        return;
    };
    let content = invoice.content.clone();
    invoice.erase();
    turn.put(&INVOICES, &id, &invoice);
    let is_personal = content.form != InvoiceForm::Simplified || content != invoice.content;
    if is_personal && let Some(issued) = turn.get(&ISSUED_INVOICES, &id) {
        turn.put(&ISSUED_INVOICES, &id, &IssuedInvoice { files: None, ..issued });
    }
}
