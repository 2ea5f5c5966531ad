//! Operations of the front desk: the lists of a day, check-in, check-out, no-show, and undoing them.

use api_types::scope;
use contracts::reservations::{
    CheckIn, CheckOut, DayList, DeskAction, GetDayList, GetReservation, ListRooms, NoShow, PreviewCheckOut,
    Reservation, Reservations, RoomWarning, Status, Undo,
};
use domain::{HotelId, ReservationId};
use edge::{ApiError, IfMatch, Json, OptionalJson, OptionalLimit, Page, Paging, SignedIn, WithETag};
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};
use protocol::Variant;

use crate::rest::reservation::response::{ReservationResponse, Warning};
use crate::rest::{Shared, Tag, expected_version};

pub(in crate::rest) struct Api(pub Shared);

/// The terms of an early departure.
#[derive(Debug, Default, Object)]
#[oai(deny_unknown_fields)]
struct ReservationCheckOut {
    /// The fee for the nights that are left, up to their price. 0 waives it. By default that of the cancellation policy.
    penalty: Option<api_types::Money>,
    /// In place of `penalty`: the guest pays for all nights, without the tourist taxes of those that are left. After the
    /// booked departure: the nights since cost nothing.
    #[oai(default)]
    keep_price: bool,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// List the arrivals of a date
    ///
    /// Reservations with this check-in date that are held, confirmed, or checked in already.
    #[oai(path = "/properties/:hotel_id/arrivals", method = "get", operation_id = "listArrivals")]
    async fn arrivals(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        self.day_list(&caller, &hotel_id, date.0, DayList::Arrivals, (limit.0, paging)).await
    }

    /// List the departures of a date
    ///
    /// Reservations with this date of departure, early departures included.
    #[oai(path = "/properties/:hotel_id/departures", method = "get", operation_id = "listDepartures")]
    async fn departures(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        self.day_list(&caller, &hotel_id, date.0, DayList::Departures, (limit.0, paging)).await
    }

    /// List the in-house guests of a date
    ///
    /// For today, the guests who are checked in now: with those who leave today or stay past their departure, and without those who
    /// have not arrived. For another date, the reservations whose stay includes its night.
    #[oai(path = "/properties/:hotel_id/in-house", method = "get", operation_id = "listInHouse")]
    async fn in_house(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        self.day_list(&caller, &hotel_id, date.0, DayList::InHouse, (limit.0, paging)).await
    }

    /// List overdue arrivals
    ///
    /// For the night audit: confirmed reservations with a check-in in the 60 days before the date whose guests are neither
    /// checked in nor marked as no-shows. They stay confirmed until staff checks them in or, after the stay, out, marks them as
    /// no-shows, or cancels them.
    #[oai(
        path = "/properties/:hotel_id/overdue-arrivals",
        method = "get",
        operation_id = "listOverdueArrivals"
    )]
    async fn overdue_arrivals(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The hotel's local date
        date: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        self.day_list(&caller, &hotel_id, date.0, DayList::Overdue, (limit.0, paging)).await
    }

    /// List unpaid payment links
    ///
    /// Reservations with a `payment.request`, by check-in date: a charge has failed or needs the guest, or staff has sent a link.
    #[oai(
        path = "/properties/:hotel_id/payment-requests",
        method = "get",
        operation_id = "listPaymentRequests"
    )]
    async fn payment_requests(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        // This list is the same on every date.
        self.day_list(
            &caller,
            &hotel_id,
            api_types::date(domain::Date(0)),
            DayList::PaymentRequested,
            (limit.0, paging),
        )
        .await
    }

    /// Check a guest in
    ///
    /// Allowed from the beginning of the check-in date to 11:00 on the check-out date, the hotel's local time; otherwise 409
    /// `wrong-day` with `from` and `until`. `warnings` says if a room is dirty, still occupied or missing.
    #[oai(path = "/reservations/:reservation_id/check-in", method = "post", operation_id = "checkIn")]
    async fn check_in(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let (reservation, call) = (api_types::id_in_path(&reservation_id)?, caller.call());
        let found = self.0.call(&call, GetReservation { reservation }).await?;
        let rooms = self.0.call(&call, ListRooms { hotel: found.hotel }).await?;
        let warnings = found.room_warnings(&rooms).into_iter().map(|warning| match warning {
            RoomWarning::NoRoom => Warning::NoRoom,
            RoomWarning::Occupied(_) => Warning::RoomOccupied,
            RoomWarning::Dirty(_) => Warning::RoomDirty,
        });
        // After the check-in, the guests occupy their own rooms.
        let warnings: Vec<_> = warnings.collect();
        let warnings = api_types::first_value(&self.0.client, &call, found.hotel.slot(), warnings).await?;
        let done = self
            .set_status(&caller, &reservation_id, |reservation| CheckIn { reservation, stay: None, expect })
            .await?;
        Ok(WithETag { value: done.value.with_warnings(warnings), ..done })
    }

    /// Check a guest out
    ///
    /// Before the last night it is an early departure: the nights from `departed_on` on are released and taken off the folio,
    /// with their tourist taxes. They incur the fee of the cancellation policy, unless the body sets another. The rest is refunded
    /// at the end of the hotel's day. After the stay, a confirmed reservation can be checked
    /// out too: its check-in was not recorded. `warnings` has `open_balance` if an amount is still due. A guest who is still checked in after
    /// the day of departure gets 409 `overstayed`: extend the stay first, or send `keep_price`.
    #[oai(path = "/reservations/:reservation_id/check-out", method = "post", operation_id = "checkOut")]
    async fn check_out(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        /// If true, nothing changes: the response shows the reservation as it would be
        #[oai(default)]
        dry_run: Parameter<bool>,
        departure: OptionalJson<ReservationCheckOut>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let ReservationCheckOut { penalty, keep_price } = departure.0.unwrap_or_default();
        let penalty = penalty.map(|penalty| penalty.into_contract("/penalty")).transpose()?;
        let check_out = |reservation| CheckOut { reservation, stay: None, penalty, keep_price, expect };
        if dry_run.0 {
            return self
                .set_status(&caller, &reservation_id, |id| PreviewCheckOut { check_out: check_out(id) })
                .await;
        }
        self.set_status(&caller, &reservation_id, check_out).await
    }

    /// Mark a reservation as a no-show
    ///
    /// Allowed from the time of the check-in date at which check-in begins. Incurs the cancellation fee at that time, and
    /// releases the rooms. The rest is refunded at the end of the day, because until then the no-show can be undone.
    #[oai(path = "/reservations/:reservation_id/no-show", method = "post", operation_id = "noShow")]
    async fn no_show(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        self.set_status(&caller, &reservation_id, |reservation| NoShow { reservation, stay: None, expect })
            .await
    }

    /// Undo a check-in
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again. Repeating it changes nothing.
    #[oai(path = "/reservations/:reservation_id/check-in", method = "delete", operation_id = "undoCheckIn")]
    async fn undo_check_in(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.undo(&caller, &reservation_id, if_match.0.as_ref(), DeskAction::CheckIn).await
    }

    /// Undo a check-out
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The guest is checked in again. Nights that an early departure released are taken
    /// again if they are free; otherwise 409 `sold-out` with the `night`, and nothing changes.
    #[oai(path = "/reservations/:reservation_id/check-out", method = "delete", operation_id = "undoCheckOut")]
    async fn undo_check_out(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.undo(&caller, &reservation_id, if_match.0.as_ref(), DeskAction::CheckOut).await
    }

    /// Undo a no-show
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again, and nothing is kept or refunded. Its nights are
    /// taken again if they are free; otherwise 409 `sold-out` with the `night`, and nothing changes.
    #[oai(path = "/reservations/:reservation_id/no-show", method = "delete", operation_id = "undoNoShow")]
    async fn undo_no_show(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.undo(&caller, &reservation_id, if_match.0.as_ref(), DeskAction::NoShow).await
    }
}

impl Api {
    async fn day_list(
        &self,
        caller: &SignedIn,
        property: &str,
        date: edge::Date,
        list: DayList,
        (limit, paging): (OptionalLimit, Paging),
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let hotel = api_types::id_in_path::<HotelId>(property)?;
        let request = GetDayList { hotel, date: api_types::contract_date(date), list };
        let page = self.0.call(&caller.call(), request).await?;
        let found = page.items.into_iter().map(|(_, found)| found).collect();
        let page = paging.page(&self.0.cursors, limit, found, |found: &Reservation| found.id)?;
        Ok(Json(Page::new(self.0.responses(&caller.call(), page.items).await, page.next_cursor)))
    }

    async fn set_status<M>(
        &self,
        caller: &SignedIn,
        reservation: &str,
        request: impl Fn(ReservationId) -> M,
    ) -> Result<WithETag<ReservationResponse>, ApiError>
    where
        M: Variant<Contract = Reservations, Reply = Reservation>,
    {
        let id = api_types::id_in_path::<ReservationId>(reservation)?;
        let changed = self.0.call(&caller.call(), request(id)).await?;
        let warning = (changed.status() == Status::CheckedOut && changed.due_from_guest() > 0)
            .then_some(Warning::OpenBalance);
        Ok(WithETag::new(
            changed.version.into(),
            self.0.response(&caller.call(), changed).await.with_warnings(warning),
        ))
    }

    async fn undo(
        &self,
        caller: &SignedIn,
        reservation: &str,
        if_match: Option<&IfMatch>,
        action: DeskAction,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let reservation = api_types::id_in_path::<ReservationId>(reservation)?;
        let expect = expected_version(if_match)?;
        let undone = self.0.call(&caller.call(), Undo { reservation, stay: None, expect, action }).await?;
        Ok(WithETag::new(undone.version.into(), self.0.response(&caller.call(), undone).await))
    }
}
