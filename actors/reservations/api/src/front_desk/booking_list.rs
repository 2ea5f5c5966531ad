//! The reservations of a hotel: a new one by staff, and the list of all, as pages or as one file.

use api_types::{Body, Scoped, id, scope};
use contracts::reservations::{BookingFilter, DateType, ListHotelReservations, Position, Status};
use domain::HotelId;
use edge::{ApiError, Created, Csv, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Enum, OpenApi};

use super::staff_bookings::{DeskReservationCreate, book};
use crate::reservation::response::ReservationResponse;
use crate::{ReservationStatus, Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The dates of a reservation that a filter applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "DateType")]
enum BookingDateType {
    Arrival,
    Stay,
    Booking,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Book for a guest
    ///
    /// For staff, by phone or at the desk. The reservation belongs to the hotel, and has the deposit and the fees of its rate plan
    /// unless the request names others. Record a payment with `POST /v1/payments` and the payment method `cash`, `card_terminal` or `bank_transfer`. Refused like other
    /// reservations: 409 `sold-out`, `stop-sell`, `stay-restricted` or `inactive`, 410 `offer-expired`.
    ///
    /// Staff also gets offers for a stay that began up to seven days ago, and may be over. Its past nights need no free room, and the
    /// calendar's restrictions do not apply. It can be cancelled for at least seven days, unless it is checked in or out.
    #[oai(path = "/hotels/:hotel_id/reservations", method = "post", operation_id = "bookForGuest")]
    async fn book(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<DeskReservationCreate>,
    ) -> Result<Created<ReservationResponse>, ApiError> {
        let booked = book(&self.0, &caller, hotel, new.0).await?;
        Ok(self.0.created(&caller.call(), booked).await)
    }

    /// List the reservations of a hotel
    ///
    /// All that were confirmed: by check-in date, or with `date_type=booking` in the order of their creation.
    #[oai(path = "/hotels/:hotel_id/reservations", method = "get", operation_id = "listHotelReservations")]
    #[allow(clippy::too_many_arguments, reason = "each is a parameter of the operation")]
    async fn list(
        &self,
        #[oai(scope = "ListHotelReservations::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the booking
        date_type: Parameter<Option<BookingDateType>>,
        /// The first date
        from: Parameter<Option<edge::Date>>,
        /// The last date, included
        to: Parameter<Option<edge::Date>>,
        /// Only with this status
        status: Parameter<Option<ReservationStatus>>,
        /// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
        #[oai(validator(min_length = 1, max_length = 100))]
        source: Parameter<Option<String>>,
        /// Only of this company
        #[oai(validator(max_length = 64))]
        company_id: Parameter<Option<String>>,
        /// Only pick-ups of this block
        #[oai(validator(max_length = 64))]
        block_id: Parameter<Option<String>>,
        /// Only if changed at or after this instant, in the order of the changes
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let filter = filter((date_type.0, from.0, to.0), status.0, source.0, company_id.0, block_id.0)?;
        let filter = BookingFilter { updated_since: updated_since.0.map(Into::into), ..filter };
        let call = caller.call();
        let list = self.0.cursors.list_for(&caller, &("listHotelReservations", hotel, &filter));
        let after = list.decode::<Position>(cursor.0)?;
        let request = ListHotelReservations { hotel, filter, after, limit: limit.0.count() };
        let page = self.0.call(&call, request).await?;
        Ok(Json(self.0.page(&call, &list, page).await))
    }

    /// Get the reservations of a hotel as CSV
    ///
    /// One file with all items of `listHotelReservations`, and a row for each.
    #[oai(
        path = "/hotels/:hotel_id/reservations.csv",
        method = "get",
        operation_id = "getHotelReservationsCsv"
    )]
    #[allow(clippy::too_many_arguments, reason = "each is a parameter of the operation")]
    async fn file(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the booking
        date_type: Parameter<Option<BookingDateType>>,
        /// The first date
        from: Parameter<Option<edge::Date>>,
        /// The last date, included
        to: Parameter<Option<edge::Date>>,
        /// Only with this status
        status: Parameter<Option<ReservationStatus>>,
        /// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
        #[oai(validator(min_length = 1, max_length = 100))]
        source: Parameter<Option<String>>,
        /// Only of this company
        #[oai(validator(max_length = 64))]
        company_id: Parameter<Option<String>>,
        /// Only pick-ups of this block
        #[oai(validator(max_length = 64))]
        block_id: Parameter<Option<String>>,
    ) -> Result<Csv, ApiError> {
        let filter = filter((date_type.0, from.0, to.0), status.0, source.0, company_id.0, block_id.0)?;
        let file = spreadsheets::bookings::csv(&self.0.client, &caller.call(), hotel, &filter, None).await;
        let (name, text) = file.map_err(api_types::failed)?;
        Ok(Csv { name, bytes: text.into() })
    }
}

fn filter(
    (date_type, from, to): (Option<BookingDateType>, Option<edge::Date>, Option<edge::Date>),
    status: Option<ReservationStatus>,
    source: Option<String>,
    company_id: Option<String>,
    block_id: Option<String>,
) -> Result<BookingFilter, ApiError> {
    let filter = BookingFilter {
        updated_since: None,
        date_type: date_type.map(Into::into).unwrap_or_default(),
        from: from.map(api_types::contract_date),
        to: to.map(api_types::contract_date),
        status: status.map(Into::into),
        source,
        company: company_id.map(|id| api_types::id_in_body(&id, "/company_id")).transpose()?,
        block: block_id.map(|id| api_types::id_in_body(&id, "/block_id")).transpose()?,
    };
    api_types::check_period(from, to)?;
    if matches!(filter.status, Some(Status::Held | Status::Expired)) {
        return Err(ApiError::invalid(
            "/status",
            "not-a-choice",
            "only reservations that were confirmed are listed",
        ));
    }
    Ok(filter)
}
