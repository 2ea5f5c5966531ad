//! The values in the contract of `reservations` that are parsed or checked.

use contracts::reservations::{BookingLink, BookingNumber, GuestDetails, InvoiceAddress, NotABookingNumber};
use domain::ReservationId;
use protocol::Principal;

const ALPHABET: &[u8; 32] = b"23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

#[test]
fn invalid_details_are_refused_by_field() {
    let invoice = |name: &str, address: &str, vat_id: Option<&str>| GuestDetails {
        invoice: Some(InvoiceAddress {
            name: name.into(),
            address: address.into(),
            vat_id: vat_id.map(Into::into),
        }),
        ..GuestDetails::default()
    };
    let language = |tag: &str| GuestDetails { language: tag.into(), ..GuestDetails::default() };
    for (details, wrong) in [
        (GuestDetails::default(), ""),
        (language("en-US"), ""),
        (language("zh-Hant-TW"), ""),
        (language("en_US"), "guest/language"),
        (language("-"), "guest/language"),
        (language(&"a".repeat(36)), "guest/language"),
        (invoice("Acme GmbH", "Am Markt 1\nLübeck", Some("DE123456789")), ""),
        (invoice(" ", "Am Markt 1", None), "invoice_address/name"),
        (invoice("Acme", "", None), "invoice_address/address"),
        (invoice("Acme", &"a".repeat(501), None), "invoice_address/address"),
        (invoice("Acme", "Am Markt 1", Some("")), "invoice_address/vat_id"),
    ] {
        let found = details.check().map_or_else(|invalid| contracts::Explain::field(&invalid), |()| "");
        assert_eq!(found, wrong, "{:?}", details.language);
    }
}

#[test]
fn a_subject_names_one_link() {
    let link = BookingLink { reservation: ReservationId(0x1234 << 112 | 7), number: 12 };
    let subject = link.subject();
    assert!(protocol::is_actor(&subject), "{subject}");
    assert_eq!(BookingLink::of_subject(&subject), Some(link));
    for wrong in [
        "",
        "lnk_",
        "usr_7",
        &link.reservation.to_string(),
        &subject[..subject.len() - 2],
        &format!("{subject}x"),
        &subject.replace("_12", "_012"),
        &subject.replace("_12", "_+12"),
        &subject.to_uppercase(),
    ] {
        assert_eq!(BookingLink::of_subject(wrong), None, "{wrong}");
    }
}

#[test]
fn only_the_pages_call_for_the_bearer_of_a_link() {
    let link = BookingLink { reservation: ReservationId(7), number: 1 };
    let by = |service: &str| Principal { on_behalf_of: Some(link.subject()), ..Principal::service(service) };
    assert_eq!(BookingLink::of_caller(&by("ui")), Some(link));
    assert_eq!(BookingLink::of_caller(&by("payments")), None);
    assert_eq!(BookingLink::of_caller(&Principal::service("ui")), None);
    let client = Principal { subject: link.subject(), ..Principal::default() };
    assert_eq!(BookingLink::of_caller(&client), None, "a client that has this name");
}

#[test]
fn a_number_can_be_typed_in_several_ways() {
    let number = BookingNumber::from(ReservationId(7));
    let text = number.to_string();
    assert_eq!((text.len(), text.as_bytes()[4]), (9, b'-'));
    assert!(!text.contains(['0', 'O', '1', 'I']));
    for typed in [text.clone(), text.to_lowercase(), text.replace('-', " "), text.replace('-', "")] {
        assert_eq!(typed.parse(), Ok(number), "{typed}");
    }
    for wrong in ["", "K7QM", &text[1..], &format!("{text}2"), &text.replace('-', "é")] {
        assert_eq!(wrong.parse::<BookingNumber>(), Err(NotABookingNumber), "{wrong}");
    }
}

#[test]
fn one_wrong_character_and_two_exchanged_ones_are_noticed() {
    for id in 0..50 {
        let text = BookingNumber::from(ReservationId(id)).to_string().replace('-', "").into_bytes();
        for place in 0..text.len() {
            for letter in ALPHABET.iter().filter(|letter| **letter != text[place]) {
                let mut typed = text.clone();
                typed[place] = *letter;
                assert!(String::from_utf8(typed).unwrap().parse::<BookingNumber>().is_err());
            }
            for other in (0..place).filter(|other| text[*other] != text[place]) {
                let mut typed = text.clone();
                typed.swap(place, other);
                assert!(String::from_utf8(typed).unwrap().parse::<BookingNumber>().is_err());
            }
        }
    }
}
