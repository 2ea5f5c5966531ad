//! The templates of documents that are issued once: invoices and receipts. The issuing turn stores their text, so a change to a
//! template or a message applies only to later documents.

use render::{Format, Limits, render_untrusted_with};
use serde_json::Value;

/// The template of an invoice, and of the credit note that cancels one.
pub const INVOICE: &str = include_str!("../templates/tax-invoice.md");
/// The template of a payment's receipt.
pub const RECEIPT: &str = include_str!("../templates/receipt.md");
/// The template of a refund's receipt.
pub const REFUND_RECEIPT: &str = include_str!("../templates/refund-receipt.md");

/// Enough for the invoice of a company, which has up to 6,000 lines with 600 kB of text.
pub const LIMITS: Limits = Limits {
    source_bytes_max: contracts::pdf::SOURCE_BYTES_MAX,
    output_bytes_max: 8 << 20,
    fuel: 8_000_000,
    work_bytes_max: 64 << 20,
};

/// The text of a document, as Markdown with all labels, dates and amounts in words. The result depends only on the arguments and
/// the program, which contains its messages, formats and time zones.
///
/// It is empty if the data does not fit the template. That is a defect, which must not stop a payment or the night audit: the
/// invariants report it.
pub fn text(template: &str, data: &Value) -> String {
    render_untrusted_with(Format::Markdown, template, data, LIMITS, Some(crate::messages()))
        .unwrap_or_default()
}
