//! Guests.

use edge::ApiError;
use poem_openapi::Object;

/// The guest of a reservation.
#[derive(Clone, PartialEq, Eq, Object)]
pub struct Guest {
    /// The full name, as on the passport.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub name: String,
    /// The email address, to which the confirmation and the receipt are sent.
    #[oai(validator(max_length = 254))]
    pub email: String,
    /// The phone number for the hotel, with country code. It may have an extension: `+1 555 0100 ext. 12`.
    #[oai(skip_serializing_if_is_none, validator(max_length = 32))]
    pub phone: Option<String>,
    /// The language of mails and documents, a tag of BCP 47 such as `ja` or `en-US`. English without one, and for languages that have
    /// no texts. The header `Accept-Language` does not change it.
    #[oai(
        skip_serializing_if_is_none,
        validator(min_length = 2, max_length = 35, pattern = "^[A-Za-z]{2,8}(-[A-Za-z0-9]{1,8})*$")
    )]
    pub language: Option<String>,
}

impl std::fmt::Debug for Guest {
    // Personal data must not be logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Guest")
    }
}

impl From<contracts::reservations::Guest> for Guest {
    fn from(guest: contracts::reservations::Guest) -> Self {
        Self { name: guest.name, email: guest.email.unwrap_or_default(), phone: guest.phone, language: None }
    }
}

impl From<Guest> for contracts::reservations::Guest {
    fn from(guest: Guest) -> Self {
        Self { name: guest.name, email: Some(guest.email), phone: guest.phone }
    }
}

impl Guest {
    /// Trims and validates the fields; `pointer` is the guest's position in the body (`/guest`).
    ///
    /// # Errors
    /// 400 that names the field.
    pub fn checked(self, pointer: &str) -> Result<Self, ApiError> {
        let wrong = |field: &str, detail: &str| Err(ApiError::invalid(format!("{pointer}/{field}"), detail));
        let trimmed = |text: &str| text.trim().to_owned();
        let guest = Self {
            name: trimmed(&self.name),
            email: trimmed(&self.email),
            phone: self.phone.as_deref().map(trimmed).filter(|phone| !phone.is_empty()),
            language: self.language,
        };
        if guest.name.is_empty() {
            return wrong("name", "missing");
        }
        if guest.name.chars().any(char::is_control) {
            return wrong("name", "contains control characters");
        }
        if contracts::users::check_email(&guest.email).is_err() {
            return wrong("email", "not a valid email address");
        }
        match guest.phone.as_deref().map(domain::phone::parse) {
            Some(None) => wrong("phone", "not a valid phone number"),
            phone => Ok(Self { phone: phone.flatten(), ..guest }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_guests_are_refused() {
        let check = |name: &str, email: &str, phone: Option<&str>| {
            let guest = Guest {
                name: name.to_owned(),
                email: email.to_owned(),
                phone: phone.map(str::to_owned),
                language: None,
            };
            guest.checked("/guest").map_err(|error| error.problem().errors()[0].pointer.clone())
        };
        let valid = check(" Łukasz Żółć ", "l.z+x@example.org ", Some("+48 (12) 345-67-89")).unwrap();
        assert_eq!((valid.name.as_str(), valid.email.as_str()), ("Łukasz Żółć", "l.z+x@example.org"));
        assert_eq!(check("A", "a@b.example", Some(" ")).unwrap().phone, None);
        for (name, email, phone, field) in [
            ("  ", "a@b.example", None, "/guest/name"),
            ("A\r\nBcc: x", "a@b.example", None, "/guest/name"),
            ("A", "a", None, "/guest/email"),
            ("A", "a@b", None, "/guest/email"),
            ("A", "a b@c.example", None, "/guest/email"),
            ("A", "a@-b.example", None, "/guest/email"),
            ("A", "a..b@c.example", None, "/guest/email"),
            ("A", "a@b.example\nBcc: c@d.example", None, "/guest/email"),
            ("A", "a@b.example", Some("call me"), "/guest/phone"),
            ("A", "a@b.example", Some("+"), "/guest/phone"),
        ] {
            assert_eq!(check(name, email, phone), Err(field.to_owned()), "{name} {email} {phone:?}");
        }
    }
}
