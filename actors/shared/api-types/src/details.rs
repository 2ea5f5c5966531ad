//! Guest details other than name and special requests, in requests and responses.

use contracts::reservations;
use domain::{TimeOfDay, TimeOfDayError};
use edge::ApiError;
use poem_openapi::Object;

/// Who receives the invoice. Receipts show it too.
#[derive(Clone, Object)]
pub struct InvoiceAddress {
    /// The company or person.
    #[oai(validator(min_length = 1, max_length = 200))]
    pub name: String,
    /// Street, city and country, on one line or several.
    #[oai(validator(min_length = 1, max_length = 500))]
    pub address: String,
    /// The VAT identification number.
    #[oai(skip_serializing_if_is_none, validator(min_length = 1, max_length = 40))]
    pub vat_id: Option<String>,
}

impl std::fmt::Debug for InvoiceAddress {
    // Personal data must not be logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("InvoiceAddress")
    }
}

impl From<reservations::InvoiceAddress> for InvoiceAddress {
    fn from(invoice: reservations::InvoiceAddress) -> Self {
        Self { name: invoice.name, address: invoice.address, vat_id: invoice.vat_id }
    }
}

impl InvoiceAddress {
    /// Trims and validates the fields.
    ///
    /// # Errors
    /// 400 that names the field.
    pub fn checked(self) -> Result<reservations::InvoiceAddress, ApiError> {
        let line = |text: String, field: &str| match text.trim() {
            text if text.contains(char::is_control) || text.is_empty() => {
                Err(ApiError::invalid(format!("/invoice_address/{field}"), "one line of text"))
            }
            text => Ok(text.to_owned()),
        };
        let address = with_line_feeds(&self.address);
        if address.is_empty() || address.contains(|letter: char| letter.is_control() && letter != '\n') {
            let detail = "street, city and country, without control characters except line breaks";
            return Err(ApiError::invalid("/invoice_address/address", detail));
        }
        Ok(reservations::InvoiceAddress {
            name: line(self.name, "name")?,
            address,
            vat_id: self.vat_id.map(|id| line(id, "vat_id")).transpose()?,
        })
    }
}

/// Text of several lines, trimmed, with the line breaks of any system as line feeds.
pub fn with_line_feeds(text: &str) -> String {
    text.trim().replace("\r\n", "\n").replace('\r', "\n")
}

/// The time of arrival in a request.
///
/// # Errors
/// 400 if it is not a time of day.
pub fn arrival_time(text: &str) -> Result<TimeOfDay, ApiError> {
    text.parse().map_err(|error: TimeOfDayError| ApiError::invalid("/arrival_time", error.to_string()))
}
