//! The address that a guest gives for invoices. Reservations store it, and receipts show it.

use input::{Input, Lines, Text};
use protocol::Personal;
use serde::{Deserialize, Serialize};

use crate::reservations::{INVOICE_ADDRESS_CHARS_MAX, INVOICE_NAME_CHARS_MAX, VAT_ID_CHARS_MAX};

/// Who receives the invoice. Receipts show it too.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("InvoiceAddress")]
pub struct InvoiceAddress {
    /// The company or person.
    #[input(Text<1, INVOICE_NAME_CHARS_MAX>)]
    pub name: String,
    /// Street, city and country, on one line or several.
    #[input(Lines<1, INVOICE_ADDRESS_CHARS_MAX>)]
    #[serde(serialize_with = "protocol::disclosure::postal_address")]
    pub address: String,
    /// The VAT identification number.
    #[input(Option<Text<1, VAT_ID_CHARS_MAX>>)]
    pub vat_id: Option<String>,
}
