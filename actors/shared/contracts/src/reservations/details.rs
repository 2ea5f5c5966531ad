//! Guest details other than name and special requests: the language of mails and documents, the time of arrival, and the address
//! of the invoice.

use domain::TimeOfDay;
use domain::text::{is_blank, is_language_tag};
use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::InvalidField;
pub use crate::invoice_address::InvoiceAddress;

/// The longest name on an invoice, in characters.
pub const INVOICE_NAME_CHARS_MAX: usize = 200;
/// The longest address on an invoice, in characters.
pub const INVOICE_ADDRESS_CHARS_MAX: usize = 500;
/// The longest VAT id, in characters.
pub const VAT_ID_CHARS_MAX: usize = 40;

/// Details of a stay that guests may give.
#[derive(Clone, PartialEq, Eq, Default, Serialize, Deserialize, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("GuestDetails({language:?})")]
pub struct GuestDetails {
    /// The language of mails and documents, as a tag of BCP 47: `ja`, `en-US`. Empty if it is not known: then they are in English.
    #[personal(kept)]
    pub language: String,
    /// The expected time of arrival. A time before noon means the day after check-in.
    #[personal(erased = None)]
    pub arrival: Option<TimeOfDay>,
    /// Who receives the invoice. Receipts show it.
    #[personal(erased = None)]
    pub invoice: Option<InvoiceAddress>,
    /// The country of residence (ISO 3166-1 alpha-2), for statistics.
    pub country: Option<String>,
}

impl GuestDetails {
    /// Whether the details can be stored.
    ///
    /// # Errors
    /// The first invalid field.
    pub fn check(&self) -> Result<(), InvalidField> {
        if !self.language.is_empty() && !is_language_tag(&self.language) {
            return Err(InvalidField::Language);
        }
        let is_code = |code: &str| code.len() == 2 && code.bytes().all(|letter| letter.is_ascii_uppercase());
        if !self.country.as_deref().is_none_or(is_code) {
            return Err(InvalidField::Country);
        }
        let Some(InvoiceAddress { name, address, vat_id }) = &self.invoice else { return Ok(()) };
        let fits = |text: &str, max: usize| !is_blank(text) && text.chars().count() <= max;
        if !fits(name, INVOICE_NAME_CHARS_MAX) {
            return Err(InvalidField::InvoiceName { chars_max: INVOICE_NAME_CHARS_MAX as u32 });
        }
        if !fits(address, INVOICE_ADDRESS_CHARS_MAX) {
            return Err(InvalidField::InvoiceAddress { chars_max: INVOICE_ADDRESS_CHARS_MAX as u32 });
        }
        if vat_id.as_deref().is_some_and(|id| !fits(id, VAT_ID_CHARS_MAX)) {
            return Err(InvalidField::VatId { chars_max: VAT_ID_CHARS_MAX as u32 });
        }
        Ok(())
    }
}

/// Changes to [`GuestDetails`]. `None` leaves a field unchanged; `Some(None)` removes its value.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, Personal)]
pub struct DetailsChange {
    pub language: Option<String>,
    pub arrival: Option<Option<TimeOfDay>>,
    /// Once a payment has started, an address can be added but not changed. It can also be added after the
    /// stay.
    pub invoice: Option<Option<InvoiceAddress>>,
    pub country: Option<Option<String>>,
}

impl DetailsChange {
    /// The details after the change.
    pub fn apply(self, details: GuestDetails) -> GuestDetails {
        GuestDetails {
            language: self.language.unwrap_or(details.language),
            arrival: self.arrival.unwrap_or(details.arrival),
            invoice: self.invoice.unwrap_or(details.invoice),
            country: self.country.unwrap_or(details.country),
        }
    }
}
