//! Parsing of ids.

use std::str::FromStr;

use contracts::reservations::GetHotel;
use domain::{HotelId, ReservationId, StayId};
use edge::{ApiError, Problem, problem_types};
use group::{Call, Client};

/// Parses an id in a path. A malformed id is answered like an unknown one.
///
/// # Errors
/// 404.
pub fn id_in_path<I: FromStr>(text: &str) -> Result<I, ApiError> {
    text.parse().map_err(|_| ApiError::not_found("There is no resource with this id."))
}

/// The hotel in a path, for services that store something for a hotel but have no list of hotels.
///
/// # Errors
/// 404 if it does not exist.
pub async fn hotel_in_path(client: &Client, call: &Call, text: &str) -> Result<HotelId, ApiError> {
    let hotel = id_in_path(text)?;
    let missing = |_| Problem::new(&problem_types::NOT_FOUND).detail("The hotel does not exist.");
    let found = client.call(call, GetHotel { hotel }).await;
    found.map(|_| hotel).map_err(|failure| edge::api_error(failure, missing))
}

/// Parses an id in a body or query; `pointer` names the field.
///
/// # Errors
/// 400 that names the field.
pub fn id_in_body<I: FromStr<Err = domain::IdError>>(text: &str, pointer: &str) -> Result<I, ApiError> {
    text.parse().map_err(|error: domain::IdError| ApiError::invalid(pointer, "not-an-id", error.to_string()))
}

/// The number of the stay in a path.
///
/// # Errors
/// 404, also for a stay of another reservation.
pub fn stay_in_path(reservation: ReservationId, text: &str) -> Result<u16, ApiError> {
    let stay: StayId = id_in_path(text)?;
    if stay.reservation != reservation {
        return Err(ApiError::not_found("The reservation has no stay with this id."));
    }
    Ok(stay.number)
}

/// The number of a stay in a body or query; `pointer` names the field.
///
/// # Errors
/// 422 for a stay of another reservation.
pub fn stay_in_body(reservation: ReservationId, stay: StayId, pointer: &str) -> Result<u16, ApiError> {
    if stay.reservation != reservation {
        return Err(ApiError::unprocessable(pointer, "unknown-stay", "not a stay of this reservation"));
    }
    Ok(stay.number)
}

/// The version in `If-Match`, for records that count their versions in 32 bits. A larger number never matches.
///
/// # Errors
/// 412 when the tag is not that of a version.
pub fn expected_version(if_match: Option<&edge::IfMatch>) -> Result<Option<u32>, ApiError> {
    Ok(edge::expected_version(if_match)?.map(|version| u32::try_from(version).unwrap_or(u32::MAX)))
}
