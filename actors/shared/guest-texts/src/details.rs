//! The guest's details in documents: their language, and the address of the invoice.

use contracts::reservations::{
    GetGuestDetails, GetMealPlan, GetParty, GetStayDetails, GuestDetails, StayDetails,
};
use domain::ReservationId;
use group::{Call, Client, Failure, Unavailable, Why};
use serde_json::{Value, json};

/// Reads the details of a reservation. There are none if the caller may not see it, or if it does not exist any more.
///
/// # Errors
/// When `reservations` is unavailable. During an upgrade from a version without details, there are none.
pub async fn guest_details(
    client: &Client,
    call: &Call,
    reservation: ReservationId,
) -> Result<GuestDetails, Unavailable> {
    unless_unavailable(client.call(call, GetGuestDetails { reservation }).await)
}

/// Reads the stay details that responses, pages and documents add to a reservation. There is nothing if the caller may not see
/// it.
///
/// # Errors
/// When `reservations` is unavailable. While an upgrade from a version without [`GetStayDetails`] is in progress, each part is read by
/// itself.
pub async fn stay_details(
    client: &Client,
    call: &Call,
    reservation: ReservationId,
) -> Result<StayDetails, Unavailable> {
    match client.call(call, GetStayDetails { reservation }).await {
        Err(Failure::Unavailable(unavailable)) if unavailable.why == Why::Upgrading => {}
        found => return unless_unavailable(found),
    }
    let (guest, party, meal_plan) = futures::join!(
        client.call(call, GetGuestDetails { reservation }),
        client.call(call, GetParty { reservation }),
        client.call(call, GetMealPlan { reservation }),
    );
    Ok(StayDetails {
        guest: unless_unavailable(guest)?,
        party: unless_unavailable(party)?,
        meal_plan: unless_unavailable(meal_plan)?,
    })
}

/// The result of a read, or the default if the service refuses it, or does not know the request yet.
///
/// # Errors
/// When the service is unavailable.
pub fn unless_unavailable<T: Default, R>(result: Result<T, Failure<R>>) -> Result<T, Unavailable> {
    match result {
        Err(Failure::Unavailable(unavailable)) if unavailable.why != Why::Upgrading => Err(unavailable),
        found => Ok(found.unwrap_or_default()),
    }
}

/// [`add_details`] to data that is JSON text.
pub fn with_details(data_json: &str, details: &GuestDetails) -> String {
    let Ok(mut data) = serde_json::from_str::<Value>(data_json) else { return data_json.to_owned() };
    add_details(&mut data, details);
    data.to_string()
}

/// Adds the details to the data of a receipt or a credit note.
pub fn add_details(data: &mut Value, details: &GuestDetails) {
    data["language"] = crate::locale(&details.language).tag().into();
    data["invoice"] = details.invoice.as_ref().map_or(Value::Null, |invoice| {
        let address = invoice.address.split('\n').map(str::trim).filter(|line| !line.is_empty());
        json!({
            "name": invoice.name, "address": address.collect::<Vec<_>>().join(", "),
            "vat_id": invoice.vat_id.as_deref().unwrap_or_default(),
        })
    });
}
