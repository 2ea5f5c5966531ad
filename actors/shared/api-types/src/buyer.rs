//! The buyer on an invoice.

use contracts::reservations::{self, PostalAddress};
use edge::ApiError;
use poem_openapi::Object;

/// The company or person that an invoice is addressed to.
#[derive(Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Buyer {
    /// The company or person.
    #[oai(validator(min_length = 1, max_length = 200))]
    pub name: String,
    /// Street and number.
    #[oai(validator(min_length = 1, max_length = 200))]
    pub address: String,
    /// Absent in places that have none.
    #[oai(validator(max_length = 20))]
    pub postcode: Option<String>,
    /// The city, town or village.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub city: String,
    /// ISO 3166-1 alpha-2.
    #[oai(validator(pattern = "^[A-Z]{2}$", max_length = 2))]
    pub country: String,
    /// The VAT id with its country prefix, or another tax number.
    #[oai(validator(min_length = 1, max_length = 40))]
    pub vat_id: Option<String>,
    /// The buyer's order number or cost centre.
    #[oai(validator(min_length = 1, max_length = 100))]
    pub reference: Option<String>,
}

impl Buyer {
    /// The buyer, from the member `buyer` of a request.
    ///
    /// # Errors
    /// If there is no such country.
    pub fn into_contract(self) -> Result<reservations::Buyer, ApiError> {
        let trimmed = |text: String| text.trim().to_owned();
        Ok(reservations::Buyer {
            name: trimmed(self.name),
            address: postal_address(
                [self.address, self.postcode.unwrap_or_default(), self.city, self.country],
                "/buyer",
            )?,
            vat_id: self.vat_id.map(trimmed),
            reference: self.reference.map(trimmed),
        })
    }
}

impl From<reservations::Buyer> for Buyer {
    fn from(reservations::Buyer { name, address, vat_id, reference }: reservations::Buyer) -> Self {
        let PostalAddress { street, postcode, city, country } = address;
        Self {
            name,
            address: street,
            postcode: Some(postcode).filter(|code| !code.is_empty()),
            city,
            country,
            vat_id,
            reference,
        }
    }
}

/// The street, postcode, city and country of the object at a JSON pointer.
pub(crate) fn postal_address(parts: [String; 4], at: &str) -> Result<PostalAddress, ApiError> {
    let [street, postcode, city, country] =
        parts.map(|part| crate::details::with_line_feeds(&part).replace('\n', ", "));
    if gazetteer::country(&country).is_none() {
        return Err(ApiError::invalid(format!("{at}/country"), "a country code of ISO 3166-1, such as DE"));
    }
    Ok(PostalAddress { street, postcode, city, country })
}
