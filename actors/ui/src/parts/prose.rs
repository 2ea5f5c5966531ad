//! Texts that people have entered, prepared for display.

use contracts::reservations::InvoiceAddress;

/// The address of an invoice on one line.
pub(crate) fn invoice_text(invoice: &InvoiceAddress) -> String {
    let address = invoice.address.lines().map(str::trim);
    let parts = std::iter::once(invoice.name.as_str()).chain(address).chain(invoice.vat_id.as_deref());
    parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}

/// The paragraphs of a text that somebody entered.
pub(crate) fn paragraphs(text: &str) -> Vec<&str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty()).collect()
}
