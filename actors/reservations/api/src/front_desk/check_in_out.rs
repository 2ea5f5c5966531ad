//! Check-in, check-out, no-show, and undoing them: for one stay, or for all stays of a reservation for which it is possible.

use api_types::{OptionalBody, id, scope};
use contracts::reservations::{
    CheckIn, CheckOut, DeskAction, GetReservation, GetRooms, NoShow, Reservation, RoomWarning, Status, Undo,
};
use domain::{Money, ReservationId, StayId};
use edge::{ApiError, Expected, SignedIn, WithETag};
use group::Call;
use input::Input;
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;

use crate::reservation::response::{ReservationResponse, Warning};
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The terms of an early departure.
#[derive(Input)]
struct ReservationCheckOut {
    /// The fee for the nights that are left, up to their price. 0 waives it. By default that of the cancellation policy.
    fee: Option<Money>,
    /// In place of `fee`: the guest pays for all nights, without the tourist taxes of those that are left. After the
    /// booked departure: the nights since cost nothing.
    #[input(default)]
    keep_price: bool,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Check a guest in
    ///
    /// Checks in all rooms whose time has come: from the beginning of their check-in date to 11:00 on their check-out date, the hotel's local time; otherwise 409
    /// `wrong-day` with `from` and `until`. `warnings` says if a room is dirty, still occupied or missing.
    #[oai(path = "/reservations/:reservation_id/check-in", method = "post", operation_id = "checkIn")]
    async fn check_in(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).check_in().await
    }

    /// Check a guest out
    ///
    /// Checks out all rooms that are in house. Before the last night it is an early departure: the nights from `departed_on` on are released and taken off the folio,
    /// with their tourist taxes. They incur the fee of the cancellation policy, unless the body sets another. The rest is refunded
    /// at the end of the hotel's day. After the stay, a confirmed reservation can be checked
    /// out too: its check-in was not recorded. `warnings` has the code `open_balance` if an amount is still due. A guest who is still checked in after
    /// the day of departure gets 409 `overstayed`: extend the stay first, or send `keep_price`.
    #[oai(path = "/reservations/:reservation_id/check-out", method = "post", operation_id = "checkOut")]
    async fn check_out(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// If true, nothing changes: the response shows the reservation as it would be
        #[oai(default)]
        dry_run: Parameter<bool>,
        departure: OptionalBody<ReservationCheckOut>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).check_out(dry_run.0, departure.0).await
    }

    /// Mark a reservation as a no-show
    ///
    /// For all rooms that are still expected, from the time of their check-in date at which check-in begins. Incurs the cancellation fee at that time, and
    /// releases the rooms. The rest is refunded at the end of the day, because until then the no-show can be undone.
    #[oai(path = "/reservations/:reservation_id/no-show", method = "post", operation_id = "noShow")]
    async fn no_show(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).no_show().await
    }

    /// Undo a check-in
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again. Repeating it changes nothing.
    #[oai(path = "/reservations/:reservation_id/check-in", method = "delete", operation_id = "undoCheckIn")]
    async fn undo_check_in(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).undo(DeskAction::CheckIn).await
    }

    /// Undo a check-out
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The guest is checked in again, or expected if there was no check-in. Nights that an early departure released are taken
    /// again if they are free; otherwise 409 `sold-out` with the `night`, and nothing changes.
    #[oai(path = "/reservations/:reservation_id/check-out", method = "delete", operation_id = "undoCheckOut")]
    async fn undo_check_out(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).undo(DeskAction::CheckOut).await
    }

    /// Undo a no-show
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again, and nothing is kept or refunded. Its nights are
    /// taken again if they are free; otherwise 409 `sold-out` with the `night`, and nothing changes.
    #[oai(path = "/reservations/:reservation_id/no-show", method = "delete", operation_id = "undoNoShow")]
    async fn undo_no_show(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).undo(DeskAction::NoShow).await
    }

    /// Check one room in
    ///
    /// Like `checkIn`, and the other rooms stay as they are. 409 `wrong-status` with the `stay_status` if the room is not expected.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/check-in",
        method = "post",
        operation_id = "checkInStay"
    )]
    async fn check_in_stay(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).only(stay_id)?.check_in().await
    }

    /// Check one room out
    ///
    /// Like `checkOut`, and the other rooms stay as they are. An early departure releases the nights of this room, and has the fee of
    /// its own cancellation policy.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/check-out",
        method = "post",
        operation_id = "checkOutStay"
    )]
    async fn check_out_stay(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
        /// If true, nothing changes: the response shows the reservation as it would be
        #[oai(default)]
        dry_run: Parameter<bool>,
        departure: OptionalBody<ReservationCheckOut>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).only(stay_id)?.check_out(dry_run.0, departure.0).await
    }

    /// Mark one room as a no-show
    ///
    /// Like `noShow`, and the other rooms stay as they are. It has the fee of its own cancellation policy.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/no-show",
        method = "post",
        operation_id = "noShowStay"
    )]
    async fn no_show_stay(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).only(stay_id)?.no_show().await
    }

    /// Undo the check-in of one room
    ///
    /// Like `undoCheckIn`: the room is expected again.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/check-in",
        method = "delete",
        operation_id = "undoStayCheckIn"
    )]
    async fn undo_stay_check_in(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).only(stay_id)?.undo(DeskAction::CheckIn).await
    }

    /// Undo the check-out of one room
    ///
    /// Like `undoCheckOut`. Rooms that were checked out together return together if that has changed a charge of the whole booking,
    /// such as a discount.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/check-out",
        method = "delete",
        operation_id = "undoStayCheckOut"
    )]
    async fn undo_stay_check_out(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).only(stay_id)?.undo(DeskAction::CheckOut).await
    }

    /// Undo the no-show of one room
    ///
    /// Like `undoNoShow`. Rooms that were marked together return together if that has changed a charge of the whole booking, such as
    /// a discount.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/no-show",
        method = "delete",
        operation_id = "undoStayNoShow"
    )]
    async fn undo_stay_no_show(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.rooms(&caller, reservation, expect).only(stay_id)?.undo(DeskAction::NoShow).await
    }
}

/// The rooms of a reservation that an operation is about.
struct Rooms<'a> {
    shared: &'a Shared,
    call: Call,
    reservation: ReservationId,
    /// `None` for all rooms.
    stay: Option<u16>,
    expect: Option<u32>,
}

impl Api {
    fn rooms(&self, caller: &SignedIn, reservation: ReservationId, expect: Option<u32>) -> Rooms<'_> {
        Rooms { shared: &self.0, call: caller.call(), reservation, stay: None, expect }
    }
}

impl Rooms<'_> {
    fn only(self, stay: StayId) -> Result<Self, ApiError> {
        Ok(Self { stay: Some(api_types::stay_in_path(self.reservation, stay)?), ..self })
    }

    async fn check_in(self) -> Result<WithETag<ReservationResponse>, ApiError> {
        let Self { shared, call, reservation, stay, expect } = self;
        let before = shared.call(&call, GetReservation { reservation }).await?;
        let rooms = shared.call(&call, GetRooms::of_stays(before.hotel, &before.stays)).await?;
        let warnings = match stay {
            Some(number) => {
                before.stay(number).and_then(|stay| stay.room_warning(&rooms)).into_iter().collect()
            }
            None => before.room_warnings(&rooms),
        };
        let warnings = warnings.into_iter().map(|warning| match warning {
            RoomWarning::NoRoom => Warning::NoRoom,
            RoomWarning::Occupied(_) => Warning::RoomOccupied,
            RoomWarning::Dirty(_) => Warning::RoomDirty,
        });
        // After the check-in, the guests occupy their own rooms.
        let warnings: Vec<_> = warnings.collect();
        let warnings = api_types::first_value(&shared.client, &call, before.hotel.slot(), warnings).await?;
        let done = shared.call(&call, CheckIn { reservation, stay, expect }).await?;
        Ok(shared.with_warnings(&call, done, warnings).await)
    }

    async fn check_out(
        self,
        dry_run: bool,
        terms: ReservationCheckOut,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let Self { shared, call, reservation, stay, expect } = self;
        let check_out =
            CheckOut { reservation, stay, penalty: terms.fee, keep_price: terms.keep_price, expect };
        let done = if dry_run {
            // The `ETag` is that of the version that was previewed, for the check-out's `If-Match`.
            let after = shared.preview(&call, check_out).await?;
            Reservation { version: after.version - 1, ..after }
        } else {
            shared.call(&call, check_out).await?
        };
        let is_open = done.status() == Status::CheckedOut && done.due_from_guest() > 0;
        Ok(shared.with_warnings(&call, done, Vec::from_iter(is_open.then_some(Warning::OpenBalance))).await)
    }

    async fn no_show(self) -> Result<WithETag<ReservationResponse>, ApiError> {
        let Self { shared, call, reservation, stay, expect } = self;
        shared.change(&call, NoShow { reservation, stay, expect }).await
    }

    async fn undo(self, action: DeskAction) -> Result<WithETag<ReservationResponse>, ApiError> {
        let Self { shared, call, reservation, stay, expect } = self;
        shared.change(&call, Undo { reservation, stay, expect, action }).await
    }
}
