//! Options and deposits: the reservations that wait for their guests until a date.

use api_types::scope;
use contracts::reservations::{Deadline, ExtendDeadline, ListDeadlines, Position};
use edge::{ApiError, Cursor, IfMatch, Json, Limit, Page, SignedIn, WithETag};
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag, expected_version};

pub(crate) struct Api(pub Shared);

/// Another end of an option, or another due date of a deposit. Send one of the two.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
struct ReservationExtendDeadline {
    /// The last day of an open option, from today to the check-in date.
    option_until: Option<edge::Date>,
    /// The last day to pay the deposit of a confirmed reservation, from today to the check-in date.
    deposit_due_on: Option<edge::Date>,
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
        /// The hotel
        hotel_id: Path<String>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        self.list(&caller, &hotel_id, Deadline::OfOption, false, (limit.0, cursor.0)).await
    }

    /// List unpaid deposits
    ///
    /// Confirmed reservations with a `payment.deposit`, by its due date. Record a transfer with `POST /v1/payments`, its `amount` and
    /// the payment method `bank_transfer`. An overdue deposit cancels nothing.
    #[oai(path = "/hotels/:hotel_id/deposits", method = "get", operation_id = "listDeposits")]
    async fn deposits(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// Only those that were due before the hotel's business date
        overdue: Parameter<Option<bool>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let only_overdue = overdue.0.unwrap_or(false);
        self.list(&caller, &hotel_id, Deadline::OfDeposit, only_overdue, (limit.0, cursor.0)).await
    }

    /// Extend an option or the time to pay a deposit
    ///
    /// Gives an open option another last day, and mails the guest the offer again. The due date of its deposit moves with it.
    /// 409 `wrong-status` once it is accepted, released or expired. Or gives the unpaid deposit of a confirmed reservation another due
    /// date, which sends no mail.
    #[oai(
        path = "/reservations/:reservation_id/extend-deadline",
        method = "post",
        operation_id = "extendDeadline"
    )]
    async fn extend(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        extension: Json<ReservationExtendDeadline>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let reservation = api_types::id_in_path(&reservation_id)?;
        let (deadline, until) = match (extension.0.option_until, extension.0.deposit_due_on) {
            (Some(until), None) => (Deadline::OfOption, until),
            (None, Some(until)) => (Deadline::OfDeposit, until),
            _ => return Err(ApiError::invalid("/option_until", "send either this or `deposit_due_on`")),
        };
        let request =
            ExtendDeadline { reservation, deadline, until: api_types::contract_date(until), expect };
        let found = self.0.call(&caller.call(), request).await?;
        Ok(WithETag::new(found.version.into(), self.0.response(&caller.call(), found).await))
    }
}

impl Api {
    async fn list(
        &self,
        caller: &SignedIn,
        hotel_id: &str,
        deadline: Deadline,
        only_overdue: bool,
        (limit, cursor): (Limit, Option<Cursor>),
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let hotel = api_types::id_in_path::<domain::HotelId>(hotel_id)?;
        let filters = ("listDeadlines", hotel, deadline, only_overdue);
        let cursors = self.0.cursors.of(caller);
        let after = cursors.decode::<Position>(&filters, cursor)?;
        let limit = u32::try_from(limit.get()).unwrap_or(20);
        let request = ListDeadlines { hotel, deadline, only_overdue, after, limit };
        let page = self.0.call(&caller.call(), request).await?;
        let next_cursor = page.scanned_to.map(|next| cursors.encode(&filters, &next));
        let found = page.items.into_iter().map(|(_, one)| one).collect();
        Ok(Json(Page::new(self.0.responses(&caller.call(), found).await, next_cursor)))
    }
}
