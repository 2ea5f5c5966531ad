//! Guests.

use contracts::reservations::{self, GuestName};
use contracts::users::LanguageTag;
use domain::input::{Email, Phone};
use input::Input;
use poem_openapi::Object;

/// The guest of a new reservation.
#[derive(Clone, Input)]
pub struct Guest {
    /// The full name, as on the passport.
    #[input(GuestName)]
    pub name: String,
    /// The email address, to which the confirmation and the receipt are sent.
    #[input(Email)]
    pub email: String,
    /// The phone number for the hotel, with country code. It may have an extension: `+1 555 0100 ext. 12`.
    #[input(Option<Phone>)]
    pub phone: Option<String>,
    /// The language of mails and documents, a tag of BCP 47 such as `ja` or `en-US`. English without one, and for languages that have
    /// no texts. The header `Accept-Language` does not change it.
    #[input(Option<LanguageTag>)]
    pub language: Option<String>,
}

/// The guest of a reservation.
#[derive(Clone, Object, edge::WriteJson, derive_more::Debug)]
#[oai(skip_serializing_if_is_none)]
// Personal data must not be logged.
#[debug("ReservationGuest")]
pub struct ReservationGuest {
    /// The full name.
    pub name: String,
    /// The email address. Absent if staff booked for a guest without one, and after an erasure.
    pub email: Option<String>,
    /// The phone number, with country code.
    pub phone: Option<String>,
    /// The language of mails and documents, a tag of BCP 47.
    pub language: Option<String>,
    /// The country of residence, if it is known.
    pub country: Option<String>,
}

impl From<reservations::Guest> for ReservationGuest {
    fn from(guest: reservations::Guest) -> Self {
        Self { name: guest.name, email: guest.email, phone: guest.phone, language: None, country: None }
    }
}

#[cfg(test)]
mod tests {
    use input::Value;

    use super::*;

    #[test]
    fn invalid_guests_are_refused() {
        let check = |name: &str, email: &str, phone: Option<&str>| {
            let members = [("name", Some(name)), ("email", Some(email)), ("phone", phone)];
            input::read::<Guest>(&members.into_iter().collect::<Value>())
                .map_err(|faults| faults[0].path.clone())
        };
        let valid = check(" Łukasz Żółć ", "l.z+x@example.org ", Some("+48 (12) 345-67-89")).unwrap();
        assert_eq!((valid.name.as_str(), valid.email.as_str()), ("Łukasz Żółć", "l.z+x@example.org"));
        assert_eq!(check("A", "a@b.example", Some(" ")).unwrap().phone, None);
        for (name, email, phone, field) in [
            ("  ", "a@b.example", None, "/name"),
            ("A\r\nBcc: x", "a@b.example", None, "/name"),
            ("A", "a", None, "/email"),
            ("A", "a@b", None, "/email"),
            ("A", "a b@c.example", None, "/email"),
            ("A", "a@-b.example", None, "/email"),
            ("A", "a..b@c.example", None, "/email"),
            ("A", "a@b.example\nBcc: c@d.example", None, "/email"),
            ("A", "a@b.example", Some("call me"), "/phone"),
            ("A", "a@b.example", Some("+"), "/phone"),
        ] {
            assert_eq!(check(name, email, phone).err().as_deref(), Some(field), "{name} {email} {phone:?}");
        }
    }
}
