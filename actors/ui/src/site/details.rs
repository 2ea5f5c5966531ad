//! The details that guests can add to a booking: when they arrive, and who receives the invoice.

use contracts::reservations::GuestDetails;
use domain::TimeOfDay;
use serde_json::{Value, json};

use crate::kit::form::Choice;
use crate::kit::{Locale, format};
use crate::parts::prose::invoice_text;

/// The latest arrival that can be selected, in hours after midnight of the next day.
const NIGHT_HOUR_LAST: i8 = 3;

/// The hours of arrival to select, from the hotel's check-in time on.
pub(super) fn arrival_choices(locale: Locale, check_in: TimeOfDay) -> impl Iterator<Item = Choice> {
    let hours =
        (check_in.parts().0..24).chain(0..=NIGHT_HOUR_LAST).filter_map(|hour| u8::try_from(hour).ok());
    hours.map(move |hour| {
        let (begin, end) = (TimeOfDay::hour(hour), TimeOfDay::hour((hour + 1) % 24));
        Choice::new(begin, format!("{} – {}", format::time(locale, begin), format::time(locale, end)))
    })
}

/// The same for a form that is not on the kit.
pub(super) fn arrival_times(locale: Locale, check_in: TimeOfDay, chosen: &str) -> Vec<Value> {
    let time =
        |time: Choice| json!({ "selected": time.value == chosen, "value": time.value, "text": time.label });
    arrival_choices(locale, check_in).map(time).collect()
}

/// The details on the page of a booking.
pub(super) fn shown(locale: Locale, details: &GuestDetails) -> Value {
    json!({
        "arrival": details.arrival.map(|time| format::time(locale, time)),
        "invoice": details.invoice.as_ref().map(invoice_text),
    })
}
