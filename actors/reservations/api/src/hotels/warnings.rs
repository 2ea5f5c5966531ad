//! Warnings about the location of a hotel.

use domain::Hotel;
use gazetteer::{Cities, Whereabouts};
use poem_openapi::Object;

/// A value that was accepted, but is probably wrong.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct HotelWarning {
    /// A JSON pointer to the member: `/city`, `/country` or `/time_zone`.
    pub pointer: String,
    /// Why the value is doubtful.
    pub detail: String,
}

/// `None` if there is no warning.
pub(crate) fn location_warnings(hotel: &Hotel) -> Option<Vec<HotelWarning>> {
    let doubts = Cities::new().doubts(&Whereabouts {
        city: &hotel.city,
        country: &hotel.country,
        position: (hotel.latitude, hotel.longitude),
        time_zone: &hotel.time_zone,
    });
    let warning =
        |doubt: gazetteer::Doubt| HotelWarning { pointer: format!("/{}", doubt.field), detail: doubt.why };
    crate::non_empty(doubts.into_iter().map(warning))
}
