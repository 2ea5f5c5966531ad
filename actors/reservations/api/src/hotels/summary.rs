//! A hotel in the list of the caller's hotels.

use api_types::Id;
use contracts::reservations::HotelSummary;
use domain::HotelId;
use poem_openapi::Object;

/// A hotel without its settings.
#[derive(Object, edge::WriteJson)]
#[oai(rename = "HotelSummary")]
pub(super) struct HotelSummaryResponse {
    /// `htl_…`
    id: Id<HotelId>,
    /// Its key in imports.
    reference: String,
    /// Its name.
    name: String,
    /// The city, town or village.
    city: String,
    /// ISO 3166-1 alpha-2.
    country: String,
    /// The IANA time zone of its dates.
    time_zone: String,
    /// The currency of its prices (ISO 4217).
    currency: String,
    /// Whether it can be booked.
    active: bool,
    /// When it or one of its room types, rate plans, extras or promotion codes was last changed.
    updated_at: edge::Instant,
}

impl From<HotelSummary> for HotelSummaryResponse {
    fn from(hotel: HotelSummary) -> Self {
        let HotelSummary { id, reference, name, city, country, time_zone, currency, active, updated_at } =
            hotel;
        Self {
            id: Id(id),
            reference,
            name,
            city,
            country,
            time_zone,
            currency: currency.to_string(),
            active,
            updated_at: updated_at.into(),
        }
    }
}
