//! Postal addresses.

use domain::input::Country;
use input::{Input, Text};
use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{InvalidField, TextField};

/// The address of a company or a person.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("PostalAddress")]
pub struct PostalAddress {
    /// Street and number.
    #[input(Text<1, 200>, name = "address")]
    #[serde(serialize_with = "protocol::disclosure::postal_address")]
    pub street: String,
    /// The postcode, in places that have one.
    #[input(Text<0, 20>, sparse)]
    pub postcode: String,
    /// The city, town or village.
    #[input(Text<1, 120>)]
    pub city: String,
    /// ISO 3166-1 alpha-2.
    #[input(Country)]
    pub country: String,
}

impl PostalAddress {
    /// Checks the street, postcode, city and country. The argument gives the request field to report for
    /// each.
    ///
    /// # Errors
    /// The first invalid field.
    pub fn check(&self, [street, postcode, city, country]: [TextField; 4]) -> Result<(), InvalidField> {
        street.check(&self.street, 200)?;
        if !self.postcode.is_empty() {
            postcode.check(&self.postcode, 20)?;
        }
        city.check(&self.city, 120)?;
        country.check_country(&self.country)
    }

    /// The city and postcode, in the order that is usual in the country.
    pub fn town(&self) -> String {
        domain::with_postcode(
            &self.city,
            Some(self.postcode.as_str()).filter(|code| !code.is_empty()),
            &self.country,
        )
    }
}
