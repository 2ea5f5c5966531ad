//! The details that guests can add to a booking: when they arrive, and who receives the invoice. Optional, and folded away until
//! there is something in them.

use contracts::reservations::{
    GuestDetails, INVOICE_ADDRESS_CHARS_MAX, INVOICE_NAME_CHARS_MAX, InvoiceAddress, VAT_ID_CHARS_MAX,
};
use domain::TimeOfDay;
use serde_json::{Value, json};

use crate::kit::{Fields, Locale, format, text};
use crate::parts::prose::invoice_text;
use crate::parts::view::Form;

/// The fields of the form.
pub(super) const FIELDS: [&str; 4] = ["arrival", "invoice_name", "invoice_address", "vat_id"];

/// The latest arrival that can be selected, in hours after midnight of the next day.
const NIGHT_HOUR_LAST: i8 = 3;

/// Reads the details, and reports invalid ones in the form. The language is that of the page.
pub(super) fn read(locale: Locale, fields: &Fields, form: &mut Form) -> GuestDetails {
    let [arrival, name, address, vat_id] = FIELDS.map(|field| fields.get(field).to_owned());
    for (field, text, max) in [
        ("invoice_name", &name, INVOICE_NAME_CHARS_MAX),
        ("invoice_address", &address, INVOICE_ADDRESS_CHARS_MAX),
        ("vat_id", &vat_id, VAT_ID_CHARS_MAX),
    ] {
        if text.chars().count() > max {
            form.field_error(field, text!(locale, "checkout-requests-long", max = max));
        }
    }
    let has_invoice = !(name.is_empty() && address.is_empty() && vat_id.is_empty());
    if has_invoice && name.is_empty() {
        form.field_error("invoice_name", text!(locale, "details-name-missing"));
    }
    if has_invoice && address.is_empty() {
        form.field_error("invoice_address", text!(locale, "details-address-missing"));
    }
    let vat_id = Some(vat_id).filter(|id| !id.is_empty());
    GuestDetails {
        language: locale.tag().to_owned(),
        arrival: arrival.parse().ok(),
        invoice: has_invoice.then_some(InvoiceAddress { name, address, vat_id }),
        country: None,
    }
}

/// The data of the form: the times to select, and whether it is unfolded.
pub(super) fn view(locale: Locale, check_in: TimeOfDay, form: &Form) -> Value {
    let is_filled = |field: &&str| !form.values[*field].is_empty() || !form.errors[*field].is_empty();
    json!({ "times": arrival_times(locale, check_in, &form.values["arrival"]), "open": FIELDS.iter().any(is_filled) })
}

/// The hours of arrival to select, from the hotel's check-in time on.
pub(super) fn arrival_times(locale: Locale, check_in: TimeOfDay, chosen: &str) -> Vec<Value> {
    let hours =
        (check_in.parts().0..24).chain(0..=NIGHT_HOUR_LAST).filter_map(|hour| u8::try_from(hour).ok());
    let times = hours.map(|hour| {
        let (begin, end) = (TimeOfDay::hour(hour), TimeOfDay::hour((hour + 1) % 24));
        let value = begin.to_string();
        let between = format!("{} – {}", format::time(locale, begin), format::time(locale, end));
        json!({ "value": value, "text": between, "selected": value == chosen })
    });
    times.collect()
}

/// The details on the page of a booking.
pub(super) fn shown(locale: Locale, details: &GuestDetails) -> Value {
    json!({
        "arrival": details.arrival.map(|time| format::time(locale, time)),
        "invoice": details.invoice.as_ref().map(invoice_text),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_form(pairs: &[(&str, &str)]) -> (GuestDetails, String) {
        let fields = Fields(pairs.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect());
        let mut form = Form::typed(&FIELDS, &fields);
        let details = read(Locale::accepted("ja"), &fields, &mut form);
        let wrong: Vec<_> =
            form.errors.iter().filter(|(_, why)| !why.is_empty()).map(|(key, _)| *key).collect();
        (details, wrong.join(","))
    }

    #[test]
    fn details_are_optional() {
        let (details, wrong) = read_form(&[]);
        assert_eq!(details, GuestDetails { language: "ja".into(), ..GuestDetails::default() });
        assert_eq!(wrong, "");
    }

    #[test]
    fn an_invoice_has_a_name_and_an_address() {
        let address = ("invoice_address", "Am Markt 1\nLübeck");
        let (details, wrong) = read_form(&[("arrival", "22:00"), ("invoice_name", "Acme"), address]);
        assert_eq!((details.arrival, wrong.as_str()), (Some(TimeOfDay::hour(22)), ""));
        assert_eq!(invoice_text(&details.invoice.unwrap()), "Acme, Am Markt 1, Lübeck");
        assert_eq!(read_form(&[address]).1, "invoice_name");
        assert_eq!(read_form(&[("vat_id", "DE1")]).1, "invoice_address,invoice_name");
        let long = "a".repeat(41);
        assert_eq!(read_form(&[("invoice_name", "Acme"), address, ("vat_id", &long)]).1, "vat_id");
    }
}
