//! The registration form of a stay.

use contracts::reservations::{self, PostalAddress};
use edge::ApiError;
use poem_openapi::Object;

use crate::buyer::postal_address;

/// The data of a registration form.
#[derive(Clone, Object)]
#[oai(rename = "RegistrationForm", skip_serializing_if_is_none)]
pub struct Registration {
    /// The people who stay; at most as many as are booked. The first signs the form.
    #[oai(rename = "people", validator(min_items = 1, max_items = 1000))]
    pub guests: Vec<RegisteredGuest>,
    /// Street and number of the first guest's home.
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
}

/// A person who stays.
#[derive(Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct RegisteredGuest {
    /// The full name.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub name: String,
    /// The date of birth.
    pub born_on: Option<edge::Date>,
    /// ISO 3166-1 alpha-2.
    #[oai(validator(pattern = "^[A-Z]{2}$", max_length = 2))]
    pub nationality: Option<String>,
}

impl Registration {
    /// The guests and the address. `at` is the JSON pointer of the object.
    ///
    /// # Errors
    /// If there is no such country.
    pub fn into_contract(
        self,
        at: &str,
    ) -> Result<(Vec<reservations::RegisteredGuest>, PostalAddress), ApiError> {
        let guest = |RegisteredGuest { name, born_on, nationality }| reservations::RegisteredGuest {
            name: name.trim().to_owned(),
            born_on: born_on.map(crate::contract_date),
            nationality,
        };
        let address =
            postal_address([self.address, self.postcode.unwrap_or_default(), self.city, self.country], at)?;
        Ok((self.guests.into_iter().map(guest).collect(), address))
    }
}

impl From<reservations::Registration> for Registration {
    fn from(registration: reservations::Registration) -> Self {
        let guest = |reservations::RegisteredGuest { name, born_on, nationality }| RegisteredGuest {
            name,
            born_on: born_on.map(crate::date),
            nationality,
        };
        let PostalAddress { street, postcode, city, country } = registration.address;
        let guests = registration.guests.into_iter().map(guest).collect();
        Self {
            guests,
            address: street,
            postcode: Some(postcode).filter(|code| !code.is_empty()),
            city,
            country,
        }
    }
}
