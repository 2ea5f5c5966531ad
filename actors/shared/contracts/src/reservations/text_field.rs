//! Validation of single-line text fields.

use serde::{Deserialize, Serialize};

use super::InvalidField;

/// A field of [`InvalidField::Line`]. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TextField {
    BuyerName,
    BuyerStreet,
    BuyerPostcode,
    BuyerCity,
    BuyerCountry,
    BuyerVatId,
    BuyerReference,
    Guests,
}

impl TextField {
    pub(super) const fn pointer(self) -> &'static str {
        match self {
            Self::BuyerName => "buyer/name",
            Self::BuyerStreet => "buyer/address",
            Self::BuyerPostcode => "buyer/postcode",
            Self::BuyerCity => "buyer/city",
            Self::BuyerCountry => "buyer/country",
            Self::BuyerVatId => "buyer/vat_id",
            Self::BuyerReference => "buyer/reference",
            Self::Guests => "people",
        }
    }

    /// Refuses a text that is blank, too long, or not one line.
    ///
    /// # Errors
    /// [`InvalidField::Line`].
    pub fn check(self, text: &str, chars_max: usize) -> Result<(), InvalidField> {
        let is_valid = domain::text::is_line(text, chars_max);
        is_valid.ok_or(InvalidField::Line { of: self, chars_max: chars_max as u32 })
    }

    /// Refuses a text that is not two capitals.
    ///
    /// # Errors
    /// [`InvalidField::CountryOf`].
    pub fn check_country(self, code: &str) -> Result<(), InvalidField> {
        let is_valid = code.len() == 2 && code.bytes().all(|letter| letter.is_ascii_uppercase());
        is_valid.ok_or(InvalidField::CountryOf { of: self })
    }
}
