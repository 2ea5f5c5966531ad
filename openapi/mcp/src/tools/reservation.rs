//! Reading, listing and cancelling the caller's reservations.

use rmcp::schemars::{self, JsonSchema};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::terms::{Cancellation, PaymentTerms};
use super::{Call, Effect, Page};
use crate::endpoint::Visit;
use crate::money::Money;
use crate::problem::Failed;

/// A reservation of the REST API.
#[derive(Debug, Deserialize)]
pub(super) struct Stored {
    pub id: String,
    pub booking_number: String,
    pub status: Status,
    pub hotel_id: String,
    pub room_type_id: String,
    pub rate_plan_id: String,
    room_type_name: String,
    rate_plan_name: String,
    pub check_in: String,
    pub check_out: String,
    pub rooms: u16,
    pub guests: u16,
    pub guest: Guest,
    pub total: Money,
    paid: Money,
    balance: Money,
    refund_if_cancelled_now: Money,
    fee_if_cancelled_now: Money,
    cancellation: Cancellation,
    pub payment: PaymentTerms,
    stays: Vec<Stay>,
    pub change: Option<Change>,
    pub hold_expires_at: Option<String>,
    refund: Option<Refund>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Guest {
    name: String,
    #[serde(default)]
    pub email: String,
}

#[derive(Debug, Deserialize)]
pub(super) struct Change {
    pub status: String,
    pub payable: Money,
}

/// One room.
#[derive(Debug, Deserialize, Serialize, JsonSchema)]
struct Stay {
    /// The `stay_id` for cancel_room.
    id: String,
    /// `expected`, `in_house`, `departed`, `cancelled` or `no_show`.
    status: String,
    room_type_name: String,
    check_in: String,
    check_out: String,
    adults: u16,
    /// The age of each child.
    children: Vec<u8>,
}

#[derive(Debug, Deserialize)]
struct Refund {
    pub total: Money,
    status: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize, JsonSchema, strum::Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[schemars(inline)]
pub(super) enum Status {
    /// Reserved and not paid yet.
    Held,
    /// Paid, or to be paid at the hotel.
    Confirmed,
    CheckedIn,
    CheckedOut,
    /// Not paid in time.
    Expired,
    Cancelled,
    /// The guest did not arrive.
    NoShow,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Reservation {
    /// For the other tools: `rsv_…`.
    reservation_id: String,
    /// Tell the guest this number: the hotel and its emails use it.
    booking_number: String,
    status: Status,
    /// The name of the hotel.
    #[serde(skip_serializing_if = "Option::is_none")]
    hotel: Option<String>,
    hotel_id: String,
    /// The room type and the rate.
    room: String,
    check_in: String,
    check_out: String,
    rooms: u16,
    guests: u16,
    /// The name of the guest.
    guest: String,
    stays: Vec<Stay>,
    /// When the guest pays.
    payment: String,
    /// What confirms a held reservation.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_step: Option<&'static str>,
    /// The price, taxes included.
    total: String,
    paid: String,
    /// The amount that is left to pay, with any taxes that are due at the hotel. Negative if it is owed to the guest.
    balance: String,
    /// A held room is released at this instant unless it is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    hold_expires_at: Option<String>,
    /// Cancelling is free until this instant. Absent if it never is.
    #[serde(skip_serializing_if = "Option::is_none")]
    free_cancellation_until: Option<String>,
    /// The refund if the guest cancels now. Absent if there is nothing to cancel.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund_if_cancelled_now: Option<String>,
    /// The fee if the guest cancels now. It is owed even if nothing is paid yet. Absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    fee_if_cancelled_now: Option<String>,
    /// After a cancellation: the refund, and whether it is on its way.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund: Option<String>,
}

#[derive(Deserialize)]
struct Named {
    name: String,
}

pub(super) async fn read(visit: &Visit, id: &str) -> Result<Stored, Failed> {
    Ok(visit.api.get(&["v1", "reservations", id], &[]).await?)
}

impl Stored {
    pub fn refund_now(&self) -> String {
        self.refund_if_cancelled_now.text()
    }

    fn can_be_cancelled(&self) -> bool {
        matches!(self.status, Status::Held | Status::Confirmed)
    }

    /// With the name of the hotel, which is absent if it is not on sale any more.
    pub async fn shown(self, visit: &Visit) -> Reservation {
        let hotel: Option<Named> = visit.api.get(&["v1", "search", "hotels", &self.hotel_id], &[]).await.ok();
        let can_be_cancelled = self.can_be_cancelled();
        Reservation {
            refund_if_cancelled_now: can_be_cancelled.then(|| self.refund_now()),
            free_cancellation_until: self.cancellation.free_until.filter(|_| can_be_cancelled),
            fee_if_cancelled_now: (self.fee_if_cancelled_now.amount > 0)
                .then(|| self.fee_if_cancelled_now.text()),
            payment: self.payment.text(),
            next_step: self.payment.next_step(),
            stays: self.stays,
            reservation_id: self.id,
            booking_number: self.booking_number,
            status: self.status,
            hotel: hotel.map(|hotel| hotel.name),
            hotel_id: self.hotel_id,
            room: format!("{}, {}", self.room_type_name, self.rate_plan_name),
            check_in: self.check_in,
            check_out: self.check_out,
            rooms: self.rooms,
            guests: self.guests,
            guest: self.guest.name,
            total: self.total.text(),
            paid: self.paid.text(),
            balance: self.balance.text(),
            hold_expires_at: self.hold_expires_at,
            refund: self.refund.map(|refund| format!("{} ({})", refund.total.text(), refund.status)),
        }
    }
}

/// Arguments of `get_reservation`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct GetReservation {
    /// The reservation: `rsv_…`.
    reservation_id: String,
}

impl Call for GetReservation {
    const NAME: &'static str = "get_reservation";
    const TITLE: &'static str = "Get a reservation";
    const DESCRIPTION: &'static str =
        "One reservation of the guest: its status, price, and the refund if it were cancelled now.";
    const EFFECT: Effect = Effect::Reads;
    type Reply = Reservation;

    async fn call(self, visit: &Visit) -> Result<Reservation, Failed> {
        Ok(read(visit, &self.reservation_id).await?.shown(visit).await)
    }
}

/// Arguments of `list_reservations`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ListReservations {
    /// Only reservations with this status.
    status: Option<Status>,
    /// Only with a check-in on or after this date, `YYYY-MM-DD`.
    #[schemars(extend("format" = "date"))]
    check_in_from: Option<String>,
    /// Only with a check-in on or before this date, `YYYY-MM-DD`.
    #[schemars(extend("format" = "date"))]
    check_in_to: Option<String>,
    /// The `next_cursor` of the previous result, with otherwise equal arguments.
    cursor: Option<String>,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Reservations {
    /// The newest first.
    reservations: Vec<Reservation>,
    /// For the next call, if there are more.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_cursor: Option<String>,
}

impl Call for ListReservations {
    const NAME: &'static str = "list_reservations";
    const TITLE: &'static str = "List reservations";
    const DESCRIPTION: &'static str = "The reservations of the guest who has signed in, ten at a time.";
    const EFFECT: Effect = Effect::Reads;
    type Reply = Reservations;

    async fn call(self, visit: &Visit) -> Result<Reservations, Failed> {
        let parameters = [
            ("status", self.status.map(|status| status.to_string())),
            ("check_in_from", self.check_in_from),
            ("check_in_to", self.check_in_to),
            ("cursor", self.cursor),
            ("limit", Some("10".to_owned())),
        ];
        let query: Vec<_> = parameters.into_iter().filter_map(|(name, value)| Some((name, value?))).collect();
        let page: Page<Stored> = visit.api.get(&["v1", "reservations"], &query).await?;
        let mut reservations = Vec::new();
        for stored in page.items {
            reservations.push(stored.shown(visit).await);
        }
        Ok(Reservations { reservations, next_cursor: page.next_cursor })
    }
}

/// Arguments of `cancel_reservation`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CancelReservation {
    /// The reservation: `rsv_…`.
    reservation_id: String,
    /// The refund that the guest was told, as in `refund_if_cancelled_now` of get_reservation.
    #[schemars(example = &"258.00 EUR")]
    refund: String,
    /// The fee that the guest was told, as in `fee_if_cancelled_now`. Required if it exceeds the amount paid.
    fee: Option<String>,
}

impl Call for CancelReservation {
    const NAME: &'static str = "cancel_reservation";
    const TITLE: &'static str = "Cancel a reservation";
    const DESCRIPTION: &'static str = "Cancels a reservation for good. First read `refund_if_cancelled_now` with get_reservation, tell \
        the guest what they get back, and ask whether to cancel. If the refund has changed since, nothing is cancelled.";
    const EFFECT: Effect = Effect::Ends;
    type Reply = Reservation;

    async fn call(self, visit: &Visit) -> Result<Reservation, Failed> {
        let stored = read(visit, &self.reservation_id).await?;
        if stored.can_be_cancelled() && stored.refund_now() != self.refund.trim() {
            let paid = stored.paid.text();
            let refund = stored.refund_now();
            return Err(Failed::new(
                format!("Nothing was cancelled. The guest has paid {paid} and would get back {refund}."),
                "Tell the guest this amount. If they still want to cancel, call the tool again with it as `refund`.",
            ));
        }
        let fee = stored.fee_if_cancelled_now.text();
        if stored.fee_if_cancelled_now.amount > stored.paid.amount
            && self.fee.as_deref().map(str::trim) != Some(&fee)
        {
            return Err(Failed::new(
                format!("Nothing was cancelled. The guest would owe a fee of {fee}."),
                "Tell the guest this amount. If they still want to cancel, call the tool again with it as `fee`.",
            ));
        }
        let path = ["v1", "reservations", &self.reservation_id, "cancel"];
        let cancelled: Stored = visit.api.post(&path, &json!({})).await?;
        Ok(cancelled.shown(visit).await)
    }
}
