//! The stays of a hotel: by status and room, and the lists of a day.

use api_types::{Balance, Id, Scoped, id, scope};
use contracts::reservations::{
    DayList, FoundStays, GetDayList, ListPaymentRequests, ListStays, ListedStay, Occupant, Reservation,
};
use domain::{GuestId, HotelId, ReservationId, RoomId, RoomTypeId, StayId};
use edge::{ApiError, Json, OptionalLimit, Page, Paging, SignedIn};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};

use crate::reservation::response::ReservationResponse;
use crate::reservation::stays::StayStatus;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// One room of a reservation, in a list of the hotel. The members after `guest_name` need `reservations:read`.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct HotelStay {
    /// `sty_…`
    id: Id<StayId>,
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// Its own status.
    status: StayStatus,
    /// The number on the door, on the date of the list. Absent if the stay has no room.
    room_number: Option<String>,
    /// Who sleeps there, or else the guest who has booked.
    guest_name: String,
    /// The record of that guest.
    guest_id: Option<Id<GuestId>>,
    /// The numbered room.
    room_id: Option<Id<RoomId>>,
    /// The type of the room.
    room_type_id: Option<Id<RoomTypeId>>,
    /// The date of its first night.
    check_in: Option<edge::Date>,
    /// The day on which its guests leave, or have left.
    check_out: Option<edge::Date>,
    /// The number of guests, with the children.
    guests: Option<u32>,
    /// The balance of the whole reservation.
    balance: Option<Balance>,
}

impl From<Occupant> for HotelStay {
    fn from(occupant: Occupant) -> Self {
        Self {
            id: Id(StayId::new(occupant.reservation, occupant.stay)),
            reservation_id: Id(occupant.reservation),
            status: occupant.status.into(),
            room_number: occupant.room_number,
            guest_name: occupant.guest_name,
            guest_id: None,
            room_id: None,
            room_type_id: None,
            check_in: None,
            check_out: None,
            guests: None,
            balance: None,
        }
    }
}

impl From<ListedStay> for HotelStay {
    fn from(stay: ListedStay) -> Self {
        Self {
            guest_id: stay.guest_id.map(Id),
            room_id: stay.room.map(Id),
            room_type_id: Some(Id(stay.room_type)),
            check_in: Some(api_types::date(stay.check_in)),
            check_out: Some(api_types::date(stay.last_day)),
            guests: Some(stay.guests),
            balance: Some(Balance::new(stay.booking.balance, stay.booking.currency)),
            ..Self::from(stay.occupant)
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// List stays by status and room
    ///
    /// One item for each room. A [till](/docs/guides/tills) finds the guest of a room with it, and charges the stay by its `id` and
    /// `reservation_id`. With `folio:write` alone, only stays that are in house can be listed, without their dates and amounts.
    #[oai(path = "/hotels/:hotel_id/stays", method = "get", operation_id = "listStays")]
    #[allow(clippy::too_many_arguments, reason = "each is a parameter of the operation")]
    async fn stays(
        &self,
        #[oai(scope = "ListStays::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The status; by default `in_house`
        status: Parameter<Option<StayStatus>>,
        /// Only in the room with this number on its door. Case is ignored.
        #[oai(validator(min_length = 1, max_length = 20))]
        room_number: Parameter<Option<String>>,
        /// Only with this date of departure, for the statuses `in_house` and `departed`. By default all that are in house are listed, or
        /// those that have departed on the hotel's business date.
        check_out: Parameter<Option<edge::Date>>,
        /// Only with this check-in date, for the other statuses. By default the hotel's business date.
        check_in: Parameter<Option<edge::Date>>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        let status = status.0.unwrap_or(StayStatus::InHouse);
        let has_arrived = matches!(status, StayStatus::InHouse | StayStatus::Departed);
        let (date, other, pointer) = if has_arrived {
            (check_out.0, check_in.0, "/check_in")
        } else {
            (check_in.0, check_out.0, "/check_out")
        };
        if other.is_some() {
            return Err(ApiError::invalid(pointer, "not-with", "not with this `status`"));
        }
        let request = ListStays {
            hotel,
            status: status.into(),
            date: date.map(api_types::contract_date),
            room_number: room_number.0,
        };
        let stays = match self.0.call(&caller.call(), request).await? {
            FoundStays::ForTill(stays) => stays.into_iter().map(HotelStay::from).collect(),
            FoundStays::ForDesk(stays) => stays.into_iter().map(HotelStay::from).collect(),
        };
        self.page(stays, (limit.0, paging))
    }

    /// List the arrivals of a date
    ///
    /// The stays with this check-in date, one for each room. Those whose guests have arrived, or have left again, are included.
    #[oai(path = "/hotels/:hotel_id/arrivals", method = "get", operation_id = "listArrivals")]
    async fn arrivals(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        self.day_list(&caller, hotel, date.0, DayList::Arrivals, (limit.0, paging)).await
    }

    /// List the departures of a date
    ///
    /// The stays with this date of departure, one for each room. Early departures are included.
    #[oai(path = "/hotels/:hotel_id/departures", method = "get", operation_id = "listDepartures")]
    async fn departures(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        self.day_list(&caller, hotel, date.0, DayList::Departures, (limit.0, paging)).await
    }

    /// List the in-house guests of a date
    ///
    /// For today, the stays that are checked in now: with those who leave today or stay past their departure, and without those who
    /// have not arrived. For another date, the stays that include its night.
    #[oai(path = "/hotels/:hotel_id/in-house", method = "get", operation_id = "listInHouse")]
    async fn in_house(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        self.day_list(&caller, hotel, date.0, DayList::InHouse, (limit.0, paging)).await
    }

    /// List overdue arrivals
    ///
    /// For the night audit: the stays with a check-in in the 60 days before the date that are still expected. They stay so until
    /// staff checks them in or, after their last night, out, marks them as no-shows, or cancels them.
    #[oai(path = "/hotels/:hotel_id/overdue-arrivals", method = "get", operation_id = "listOverdueArrivals")]
    async fn overdue_arrivals(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        self.day_list(&caller, hotel, date.0, DayList::Overdue, (limit.0, paging)).await
    }

    /// List unpaid payment links
    ///
    /// Reservations with a `payment.open_request`, by check-in date: a charge has failed or needs the guest, or staff has sent a link.
    #[oai(path = "/hotels/:hotel_id/payment-requests", method = "get", operation_id = "listPaymentRequests")]
    async fn payment_requests(
        &self,
        #[oai(scope = "ListPaymentRequests::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let call = caller.call();
        let listed = self.0.call(&call, ListPaymentRequests { hotel }).await?.items;
        let reservations = listed.into_iter().map(|(_, reservation)| reservation).collect();
        let page = paging.page(&self.0.cursors, limit.0, reservations, |one: &Reservation| one.id)?;
        Ok(Json(Page::new(self.0.responses(&call, page.items).await, page.next_cursor)))
    }
}

impl Api {
    async fn day_list(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        date: edge::Date,
        list: DayList,
        paging: (OptionalLimit, Paging),
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        let request = GetDayList { hotel, date: api_types::contract_date(date), list };
        let stays = self.0.call(&caller.call(), request).await?;
        self.page(stays.into_iter().map(HotelStay::from).collect(), paging)
    }

    fn page(
        &self,
        stays: Vec<HotelStay>,
        (limit, paging): (OptionalLimit, Paging),
    ) -> Result<Json<Page<HotelStay>>, ApiError> {
        let key = |stay: &HotelStay| stay.id.0.to_string();
        Ok(Json(paging.page(&self.0.cursors, limit, stays, key)?))
    }
}
