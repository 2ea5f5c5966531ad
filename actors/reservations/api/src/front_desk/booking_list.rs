//! The list of all reservations of a hotel, as pages or as one file.

use contracts::reservations::{BookingFilter, DateType, ListHotelReservations, Position, Status};
use domain::HotelId;
use edge::{ApiError, Csv, Cursor, JsonOrCsv, Limit, Page, SignedIn};
use poem_openapi::Enum;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, problem};

/// The dates of a reservation that a filter applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "DateType")]
pub(super) enum BookingDateType {
    Arrival,
    Stay,
    Booking,
}

pub(super) async fn list(
    shared: &Shared,
    caller: &SignedIn,
    request: &poem::Request,
    hotel: HotelId,
    filter: BookingFilter,
    (limit, cursor): (Limit, Option<Cursor>),
) -> Result<JsonOrCsv<Page<ReservationResponse>>, ApiError> {
    if !filter.is_period() {
        return Err(ApiError::invalid("/to", "before `from`"));
    }
    if matches!(filter.status, Some(Status::Held | Status::Expired)) {
        return Err(ApiError::invalid("/status", "only reservations that were confirmed are listed"));
    }
    let call = caller.call();
    let empty = || Csv { name: String::new(), bytes: String::new().into() };
    if matches!(JsonOrCsv::negotiate(request, || (), empty), JsonOrCsv::Csv(_)) {
        let file = spreadsheets::bookings::csv(&shared.client, &call, hotel, &filter, None).await;
        let (name, text) = file.map_err(|failure| edge::api_error(failure, problem))?;
        return Ok(JsonOrCsv::Csv(Csv { name, bytes: text.into() }));
    }
    let cursors = shared.cursors.of(caller);
    let list = ("listHotelReservations", hotel, filter.clone());
    let after = cursors.decode::<Position>(&list, cursor)?;
    let page =
        shared.call(&call, ListHotelReservations { hotel, filter, after, limit: limit.get() as u32 }).await?;
    let next = page.scanned_to.map(|next| cursors.encode(&list, &next));
    let found = page.items.into_iter().map(|(_, one)| one).collect();
    Ok(JsonOrCsv::Json(Page::new(shared.responses(&call, found).await, next)))
}
