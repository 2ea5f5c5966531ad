//! The checks around the creation of a payment.

use contracts::payments::ListReservationPayments;
use contracts::reservations::{GetReservation, Reservation};
use domain::{Money, ReservationId};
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
