//! The checks around the creation of a payment.

use api_types::PaymentMethodCode;
use contracts::payments::{GetPayment, ListReservationPayments};
use contracts::reservations::{GetHotel, GetReservation, Reservation};
use domain::{Hotel, HotelId, HotelMethod, Money, PaymentId, ReservationId};
use edge::{ApiError, Problem};
use group::Call;

use super::problems::{PAYMENT_OPEN, reservation_problem};
use super::{Api, PartAmount};

impl Api {
    pub(super) async fn reservation(
        &self,
        call: &Call,
        reservation: ReservationId,
    ) -> Result<Reservation, ApiError> {
        let found = self.client.call(call, GetReservation { reservation }).await;
        found.map_err(|failure| edge::api_error(failure, reservation_problem))
    }

    async fn hotel(&self, call: &Call, hotel: HotelId) -> Result<Hotel, ApiError> {
        let found = self.client.call(&call.preliminary(), GetHotel { hotel }).await;
        found.map_err(|failure| edge::api_error(failure, reservation_problem))
    }

    /// The method of a new payment; `None` for a card, and for anything that cannot be the id of a method.
    pub(super) async fn entered_method(
        &self,
        call: &Call,
        reservation: ReservationId,
        code: &str,
    ) -> Result<Option<HotelMethod>, ApiError> {
        let code = PaymentMethodCode(code.to_owned());
        let is_id =
            code.0.starts_with(|first: char| first.is_ascii_lowercase()) && !code.0.starts_with("pm_");
        if !is_id || code.built_in().is_some() {
            return Ok(code.built_in());
        }
        let hotel = self.hotel(call, self.reservation(call, reservation).await?.hotel).await?;
        code.of(&hotel, "/payment_method").map(Some)
    }

    /// A method of a payment's hotel, in the member of a body at `pointer`.
    pub(super) async fn hotel_method(
        &self,
        call: &Call,
        payment: PaymentId,
        code: Option<PaymentMethodCode>,
        pointer: &'static str,
    ) -> Result<Option<HotelMethod>, ApiError> {
        let Some(code) = code else { return Ok(None) };
        if let Some(method) = code.built_in() {
            return Ok(Some(method));
        }
        let hotel = self.call(&call.preliminary(), GetPayment { payment }).await?.hotel;
        let hotel = hotel.ok_or_else(|| ApiError::unprocessable(pointer, "the payment has no hotel"))?;
        code.of(&self.hotel(call, hotel).await?, pointer).map(Some)
    }

    /// The amount in a request. The currency defaults to the reservation's.
    pub(super) async fn amount(
        &self,
        call: &Call,
        reservation: ReservationId,
        amount: Option<PartAmount>,
    ) -> Result<Option<Money>, ApiError> {
        let Some(PartAmount { amount, currency }) = amount else { return Ok(None) };
        let currency = match currency {
            Some(code) => api_types::currency(&code, "/amount/currency")?,
            None => self.reservation(call, reservation).await?.currency,
        };
        Ok(Some(Money::new(amount, currency)))
    }

    /// Adds the open payment's id to a `payment-open` problem.
    pub(super) async fn with_open_payment(
        &self,
        call: &Call,
        reservation: ReservationId,
        problem: Problem,
    ) -> Problem {
        if !std::ptr::eq(problem.kind(), &PAYMENT_OPEN) {
            return problem;
        }
        let found = self.client.call(call, ListReservationPayments { reservation }).await.unwrap_or_default();
        match found.into_iter().find(|payment| payment.is_open()) {
            Some(open) => problem.with("payment_id", &open.id.to_string()),
            None => problem,
        }
    }
}
