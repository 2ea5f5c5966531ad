//! The guest's details in documents: their language, and the address of the invoice.

use contracts::reservations::GuestDetails;
use serde_json::{Value, json};

/// [`add_details`] to data that is JSON text.
pub fn with_details(data_json: &str, details: &GuestDetails) -> String {
    let Ok(mut data) = serde_json::from_str::<Value>(data_json) else { return data_json.to_owned() };
    add_details(&mut data, details);
    data.to_string()
}

/// Adds the details to the data of the receipt of a payment or a refund.
pub fn add_details(data: &mut Value, details: &GuestDetails) {
    data["language"] = crate::locale(&details.language).tag().into();
    // The address is the booker's.
    let invoice = details.invoice.as_ref().filter(|_| data["of_other_guest"] != true);
    data["invoice"] = invoice.map_or(Value::Null, |invoice| {
        let address = invoice.address.split('\n').map(str::trim).filter(|line| !line.is_empty());
        json!({
            "name": invoice.name, "address": address.collect::<Vec<_>>().join(", "),
            "vat_id": invoice.vat_id.as_deref().unwrap_or_default(),
            "is_vat_id": invoice.vat_id.as_deref().is_some_and(crate::is_vat_id),
        })
    });
}
