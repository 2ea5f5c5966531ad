//! The guest's details at checkout.

use contracts::reservations::{Guest, GuestDetails};

use super::details;
use super::search::ROOMS_MAX;
use crate::kit::text::invalid;
use crate::kit::{Fields, Locale, text};
use crate::parts::view::Form;

/// The fields for the name of each room's guest, in the order of the rooms.
pub(super) const ROOM_GUESTS: [&str; ROOMS_MAX as usize] =
    ["guest1", "guest2", "guest3", "guest4", "guest5", "guest6", "guest7", "guest8", "guest9"];

/// The longest special requests, in characters.
const REQUESTS_MAX: usize = 1_000;

/// The names of all fields.
pub(super) fn fields() -> Vec<&'static str> {
    [["name", "email", "phone", "requests", "payment_method"].as_slice(), &details::FIELDS, &ROOM_GUESTS]
        .concat()
}

/// Why an address is not accepted.
pub(super) fn email_error(locale: Locale, email: &str) -> Option<String> {
    if email.is_empty() {
        return Some(text!(locale, "checkout-email-missing"));
    }
    contracts::users::check_email(email).err().map(|why| invalid(locale, why))
}

/// The optional name of a room's guest, or why it is not accepted.
pub(super) fn room_guest(locale: Locale, name: &str) -> Result<Option<String>, String> {
    if name.is_empty() {
        return Ok(None);
    }
    contracts::users::check_name(name).map(|_| Some(name.to_owned())).map_err(|why| invalid(locale, why))
}

/// Reads the names of the guests of so many rooms, and reports invalid ones in the form.
pub(super) fn room_guests(locale: Locale, rooms: u32, form: &mut Form) -> Vec<Option<String>> {
    let read = |field| {
        room_guest(locale, &form.values[field]).unwrap_or_else(|why| {
            form.field_error(field, why);
            None
        })
    };
    ROOM_GUESTS.into_iter().take(rooms as usize).map(read).collect()
}

/// Reads and checks the guest's details.
pub(super) fn read(locale: Locale, fields: &Fields) -> (Form, Guest, Option<String>, GuestDetails) {
    let mut form = Form::typed(&self::fields(), fields);
    let (name, email, phone, requests) =
        (fields.get("name"), fields.get("email"), fields.get("phone"), fields.get("requests"));
    if let Err(why) = contracts::users::check_name(name) {
        form.field_error("name", invalid(locale, why));
    }
    if let Some(why) = email_error(locale, email) {
        form.field_error("email", why);
    }
    let number = domain::phone::parse(phone);
    if !phone.is_empty() && number.is_none() {
        form.field_error("phone", text!(locale, "checkout-phone-wrong"));
    }
    if requests.chars().count() > REQUESTS_MAX {
        form.field_error("requests", text!(locale, "checkout-requests-long", max = REQUESTS_MAX));
    }
    let guest = Guest { name: name.to_owned(), email: domain::email::readable(email), phone: number };
    let details = details::read(locale, fields, &mut form);
    (form, guest, (!requests.is_empty()).then(|| requests.to_owned()), details)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_fields_are_reported_and_their_values_kept() {
        let table = [
            ("Ada Lovelace", "ada@inn.example", "", ""),
            ("Ada Lovelace", "ada@inn.example", "+44 20 7946 0000", ""),
            ("", "ada@inn.example", "", "name"),
            ("A\nB", "ada@inn.example", "", "name"),
            ("Ada", "", "", "email"),
            ("Ada", "ada", "", "email"),
            ("Ada", "ada@inn.example", "call me", "phone"),
            ("Ada", "ada@inn.example", "123", "phone"),
        ];
        for (name, email, phone, wrong) in table {
            let pairs = [("name", name), ("email", email), ("phone", phone)];
            let (form, ..) = read(
                Locale::DEFAULT,
                &Fields(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).to_vec()),
            );
            let found: Vec<_> =
                form.errors.iter().filter(|(_, why)| !why.is_empty()).map(|(key, _)| *key).collect();
            assert_eq!(found.join(","), wrong, "{name} {email} {phone}");
            assert_eq!(form.values["email"], email);
        }
    }
}
