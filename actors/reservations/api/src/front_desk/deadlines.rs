//! Options and deposits: the reservations that wait for their guests until a date.

use api_types::{Body, id, scope};
use contracts::reservations::{Deadline, ExtendDeadline, ListDeadlines, Position};
use domain::{Date, HotelId, ReservationId};
use edge::{ApiError, Cursor, Expected, Json, Limit, Page, SignedIn, WithETag};
use input::Input;
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// Another end of an option.
#[derive(Input)]
struct OptionExtend {
    /// Its last day, from today to the check-in date.
    option_until: Date,
}

/// Another due date of a deposit.
#[derive(Input)]
struct DepositExtend {
    /// The last day to pay it, from today to the check-in date.
    deposit_due_on: Date,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// List open options
    ///
    /// The holds that staff has made with `option_until`, by that date. Confirm one to accept it for the guest, and cancel it to
    /// release its rooms.
    #[oai(path = "/hotels/:hotel_id/options", method = "get", operation_id = "listOptions")]
    async fn options(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        self.list(&caller, hotel, Deadline::OfOption, false, (limit.0, cursor.0)).await
    }

    /// List unpaid deposits
    ///
    /// Confirmed reservations with a `payment.deposit`, by its due date. Record a transfer with `POST /v1/payments`, its `amount` and
    /// the payment method `bank_transfer`. An overdue deposit cancels nothing.
    #[oai(path = "/hotels/:hotel_id/deposits", method = "get", operation_id = "listDeposits")]
    async fn deposits(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only those that were due before the hotel's business date
        overdue: Parameter<Option<bool>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let only_overdue = overdue.0.unwrap_or(false);
        self.list(&caller, hotel, Deadline::OfDeposit, only_overdue, (limit.0, cursor.0)).await
    }

    /// Extend an option
    ///
    /// Gives an open option another last day, and mails the guest the offer again. The due date of its deposit moves with it.
    /// 409 `wrong-status` once it is accepted, released or expired.
    #[oai(
        path = "/reservations/:reservation_id/extend-option",
        method = "post",
        operation_id = "extendOption"
    )]
    async fn extend_option(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        extension: Body<OptionExtend>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let until = extension.0.option_until;
        let request = ExtendDeadline { reservation, deadline: Deadline::OfOption, until, expect };
        self.0.change(&caller.call(), request).await
    }

    /// Extend the time to pay a deposit
    ///
    /// Gives the unpaid deposit of a confirmed reservation another due date. It sends no mail.
    #[oai(
        path = "/reservations/:reservation_id/extend-deposit",
        method = "post",
        operation_id = "extendDeposit"
    )]
    async fn extend_deposit(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        extension: Body<DepositExtend>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let until = extension.0.deposit_due_on;
        let request = ExtendDeadline { reservation, deadline: Deadline::OfDeposit, until, expect };
        self.0.change(&caller.call(), request).await
    }
}

impl Api {
    async fn list(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        deadline: Deadline,
        only_overdue: bool,
        (limit, cursor): (Limit, Option<Cursor>),
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let list = self.0.cursors.list_for(caller, &("listDeadlines", hotel, deadline, only_overdue));
        let after = list.decode::<Position>(cursor)?;
        let request = ListDeadlines { hotel, deadline, only_overdue, after, limit: limit.count() };
        let page = self.0.call(&caller.call(), request).await?;
        Ok(Json(self.0.page(&caller.call(), &list, page).await))
    }
}
