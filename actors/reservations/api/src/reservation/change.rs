//! Changes of a stay: other dates, rooms, guests or another rate.

use api_types::{Body, Money, OptionalBody, Schema, Scoped, id};
use contracts::reservations::{
    AddStays, CHANGE_OFFER_CHARS_MAX, CancelRoom, ChangeStatus, ChangeStay, ChangedReservation,
    GetReservation, Quote, Reservation, StayChange, WithdrawChange,
};
use domain::{ReservationId, StayId};
use edge::{ApiError, ClientAddress, Created, Expected, SignedIn, WithETag};
use group::Call;
use input::{Input, Text};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use use_cases::changes;

use super::response::ReservationResponse;
use super::stays::ChosenOffers;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// How to change a stay.
#[derive(Input)]
struct ReservationChange {
    /// The sealed offer of the new stay, from `GET /v1/hotels/{hotel_id}/offers` with this `reservation_id`.
    #[input(Text<10, CHANGE_OFFER_CHARS_MAX>)]
    offer: String,
    /// The part of the difference that the hotel keeps if the new stay costs less. Only for the hotel, which by default keeps
    /// nothing.
    fee: Option<domain::Money>,
    /// Only for the hotel, in place of `fee`: the guest pays the old price, and a fee or a discount makes up for the
    /// difference. Tourist taxes follow the new stay. It needs `refunds:write`.
    #[input(default)]
    keep_price: bool,
}

/// How to cancel one room.
#[derive(Input)]
struct StayCancel {
    /// The cancellation fee that the hotel keeps. Only for the hotel, which by default keeps nothing; guests and partners pay the fee
    /// that the room's policy sets.
    fee: Option<domain::Money>,
    /// As for `cancelReservation`.
    #[input(sparse)]
    refund_at_day_end: bool,
}

/// A change of the stay, and its cost.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "StayChange", skip_serializing_if_is_none)]
pub struct StayChangeResponse {
    /// `preview` for a dry run; `awaiting_payment` while the rooms of both stays are held; `done` when the reservation has the new
    /// stay.
    pub status: Schema<ChangeStatus>,
    /// The check-in date of the new stay.
    pub check_in: edge::Date,
    /// The check-out date of the new stay.
    pub check_out: edge::Date,
    /// The number of rooms.
    pub rooms: u32,
    /// The number of guests.
    pub guests: u32,
    /// The name of the room type.
    pub room_type_name: String,
    /// The name of the rate plan.
    pub rate_plan_name: String,
    /// The total of the stay before the change.
    pub total_before: Money,
    /// The total of the new stay.
    pub total: Money,
    /// The amount due for the change to take effect: `POST /v1/payments` with the reservation. 0 for a hold, of which the new
    /// total has to be paid.
    pub payable: Money,
    /// The amount refunded to the guest.
    pub refundable: Money,
    /// The part of the difference that the hotel keeps: the fee of the rate plan for the released nights.
    pub fee: Option<Money>,
    /// The discounts that lapse with the nights that are given up. They are deducted from the refund.
    pub discount_used: Option<Money>,
    /// The amount that is still due afterwards, without `taxes_at_hotel`. The reservation's `payment` tells when.
    pub due_at_hotel: Option<Money>,
    /// Until when it has to be paid. Then the reservation stays as it was.
    pub hold_expires_at: Option<edge::Instant>,
}

impl From<StayChange> for StayChangeResponse {
    fn from(change: StayChange) -> Self {
        let quote = change.quote;
        let money = |amount| Money::new(amount, quote.currency);
        let unless_zero = |amount| Some(amount).filter(|amount| *amount > 0).map(money);
        Self {
            status: change.status.into(),
            check_in: api_types::date(quote.stay.check_in()),
            check_out: api_types::date(quote.stay.check_out()),
            rooms: quote.rooms,
            guests: quote.guests,
            total_before: money(change.total_before.saturating_sub(change.released_before)),
            total: money(quote.total.saturating_sub(change.released)),
            payable: money(change.payable),
            refundable: money(change.refund),
            fee: unless_zero(change.penalty),
            discount_used: unless_zero(change.discount_used),
            due_at_hotel: unless_zero(change.due_at_hotel),
            hold_expires_at: change.expires_at.map(Into::into),
            room_type_name: quote.room_name,
            rate_plan_name: quote.plan_name,
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reservations")]
impl Api {
    /// Change the stay
    ///
    /// To other dates, rooms, guests, extras or another rate of the same hotel. `change` in the response shows the cost; with `dry_run`
    /// nothing else happens. A hold gets the new stay and total. If a paid stay gets cheaper, the difference is refunded. If it
    /// gets dearer, guests and partners pay the difference first: the rooms of both stays are held for 15 minutes, and without the
    /// payment the reservation stays as it was. When the hotel changes the stay, the difference is due at the hotel; it can also
    /// change the stay of a guest who is there. Guests and partners change anything while cancellation is free. After that they can
    /// make the stay longer or shorter, and the part given up incurs the cancellation fee. 409 `change-closed` if the dates
    /// cannot change any more, `sold-out`, `stop-sell` or `stay-restricted` if the new stay is not available, 410
    /// `offer-expired`.
    #[oai(path = "/reservations/:reservation_id/change", method = "post", operation_id = "changeReservation")]
    async fn change(
        &self,
        #[oai(scope = "ChangeStay::SCOPE")] caller: SignedIn,
        request: &poem::Request,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// If true, nothing changes: the response shows the cost of the change
        #[oai(default)]
        dry_run: Parameter<bool>,
        change: Body<ReservationChange>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let ReservationChange { offer, fee, keep_price } = change.0;
        let quote = self.0.open_change_offer(reservation, &offer)?;
        let change = ChangeStay { expect, penalty: fee, keep_price, ..ChangeStay::new(reservation, quote) };
        let call = caller.call();
        if dry_run.0 {
            return self.0.previewed(&call, self.0.preview(&call, change).await?).await;
        }
        let address = (&self.0.visitor_limits, ClientAddress::of(request));
        let changed = changes::change_stay(&self.0.client, &call, address, change).await;
        let changed = changed.map_err(api_types::failed)?;
        Ok(self.0.with_change(&call, changed.reservation, changed.change).await)
    }

    /// Add rooms
    ///
    /// For staff: adds rooms of any type and dates to a reservation that is confirmed or checked in. They have the price and the terms
    /// of their offer, and are the last of `stays`; the other rooms stay as they are. No payment is awaited. A reservation has up to 50
    /// rooms within 60 nights (422). 409 `sold-out`, `stop-sell` or `stay-restricted`, 410 `offer-expired`. Repeating it adds nothing,
    /// unless `If-Match` has the present version.
    #[oai(path = "/reservations/:reservation_id/stays", method = "post", operation_id = "addStays")]
    async fn add_stays(
        &self,
        #[oai(scope = "AddStays::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<ChosenOffers>,
    ) -> Result<Created<ReservationResponse>, ApiError> {
        let (quote, guest_names) = self.0.open_offers(new.0)?;
        let added = self.0.call(&caller.call(), AddStays { reservation, quote, guest_names, expect }).await?;
        Ok(self.0.created(&caller.call(), added).await)
    }

    /// Cancel one room
    ///
    /// The other rooms stay as they are, and extras for each person follow the guests who are left. `change` in the response shows
    /// the fee and the refund; with `dry_run` nothing else happens. The last room cannot be cancelled alone (422): cancel the
    /// reservation. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/cancel",
        method = "post",
        operation_id = "cancelStay"
    )]
    async fn cancel_stay(
        &self,
        #[oai(scope = "CancelRoom::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The room, from `stays`
        id::Path(stay_id): id::Path<StayId>,
        /// If true, nothing changes: the response shows the cost
        #[oai(default)]
        dry_run: Parameter<bool>,
        cancellation: OptionalBody<StayCancel>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay_id)?;
        let call = caller.call();
        let StayCancel { fee: penalty, refund_at_day_end: refunds_at_day_end } = cancellation.0;
        let cancel = CancelRoom { reservation, expect, stay, penalty, refunds_at_day_end };
        if dry_run.0 {
            return self.0.previewed(&call, self.0.preview(&call, cancel).await?).await;
        }
        let changed = self.0.call(&call, cancel).await?;
        Ok(self.0.with_change(&call, changed.reservation, changed.change).await)
    }

    /// Give up a change that is not paid
    ///
    /// The rooms of the new stay are released, and the reservation stays as it was. Does nothing if no change waits for a payment.
    #[oai(
        path = "/reservations/:reservation_id/change",
        method = "delete",
        operation_id = "withdrawReservationChange"
    )]
    async fn withdraw(
        &self,
        #[oai(scope = "WithdrawChange::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.0.change(&caller.call(), WithdrawChange { reservation, expect }).await
    }
}

impl Shared {
    /// The quote of an offer: for a change of this reservation, or for a new one.
    pub(super) fn open_change_offer(
        &self,
        reservation: ReservationId,
        offer: &str,
    ) -> Result<Quote, ApiError> {
        let quote = match self.offers.unpack(&use_cases::offers::CHANGE, offer) {
            Some(change) => (change.change_of == reservation).then_some(change.new_stay),
            None => self.offers.unpack(&use_cases::offers::NEW, offer),
        };
        quote.ok_or_else(|| {
            ApiError::invalid("/offer", "not-an-offer", "not a valid offer for this reservation")
        })
    }

    /// A dry run shows the change beside the reservation as it is.
    async fn previewed(
        &self,
        call: &Call,
        changed: ChangedReservation,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let stored = self.call(call, GetReservation { reservation: changed.reservation.id }).await?;
        let change = StayChange { status: ChangeStatus::Preview, expires_at: None, ..changed.change };
        Ok(self.with_change(call, stored, change).await)
    }

    pub(super) async fn with_change(
        &self,
        call: &Call,
        reservation: Reservation,
        change: StayChange,
    ) -> WithETag<ReservationResponse> {
        let mut response = self.with_etag(call, reservation).await;
        response.value.change = Some(change.into());
        response
    }
}
