//! Hotel details that are not part of the profile, in queries and documents.

use contracts::reservations::{GetHotelInfo, HOTEL_INFO_MAX, HotelInfo, ListHotelInfo};
use domain::HotelId;
use group::{Call, Client, Unavailable, View, Why};
use serde_json::{Value, json};

use crate::state::HOTEL_INFO;

/// The stored values of a hotel, or the defaults.
pub(crate) fn of(view: &View<'_>, hotel: HotelId) -> HotelInfo {
    view.get(&HOTEL_INFO, &hotel).unwrap_or_default()
}

pub(crate) fn list(view: &View<'_>, request: &ListHotelInfo) -> Vec<(HotelId, HotelInfo)> {
    let hotels = request.hotels.iter().take(HOTEL_INFO_MAX);
    hotels.filter_map(|hotel| Some((*hotel, view.get(&HOTEL_INFO, hotel)?))).collect()
}

/// Reads the values of a hotel for a document.
///
/// # Errors
/// When the service is unavailable. During the upgrade that introduces the values, no hotel has any.
pub async fn read(client: &Client, call: &Call, hotel: HotelId) -> Result<HotelInfo, Unavailable> {
    match client.call(call, GetHotelInfo { hotel }).await {
        Err(group::Failure::Unavailable(unavailable)) if unavailable.why != Why::Upgrading => {
            Err(unavailable)
        }
        found => Ok(found.unwrap_or_default()),
    }
}

/// Adds the values to the data of a document, where templates find them: `hotel.phone`.
pub(crate) fn add_to(data: &mut Value, info: &HotelInfo) {
    // Empty strings rather than null, because stored templates concatenate them.
    data["hotel"]["phone"] = json!(info.phone.as_deref().unwrap_or_default());
    data["hotel"]["vat_id"] = json!(info.vat_id.as_deref().unwrap_or_default());
    data["hotel"]["check_in"] = json!(info.check_in.to_string());
    data["hotel"]["check_out"] = json!(info.check_out.to_string());
}
