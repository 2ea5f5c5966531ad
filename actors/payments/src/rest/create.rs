//! The checks around the creation of a payment.

use contracts::payments::{ListReservationPayments, NotPayable};
use contracts::reservations::{GetPayable, GetReservation, Refusal, Reservation};
use domain::{Money, ReservationId};
use edge::{ApiError, Caller, Problem};
use group::{Call, Failure};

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

    /// The amount of a request. Without a currency, it is in that of the reservation.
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

    /// Refuses a payment that the caller may not make, or that is not due. A request with an idempotency key may be the retry of
    /// one that has paid the amount: then the problem is returned, and applies only if the payment fails.
    pub(super) async fn check_payable(
        &self,
        call: &Call,
        request: GetPayable,
        mut has_key: bool,
    ) -> Result<Option<Problem>, ApiError> {
        let GetPayable { reservation, amount, .. } = request;
        let payable = self.client.call(call, request).await;
        // An amount that is not due and was never paid is no retry, and must not leave a failed payment behind.
        if let (
            Err(Failure::Refused(Refusal::NotPayable(NotPayable::WrongAmount { .. } | NotPayable::Paid))),
            Some(amount),
        ) = (&payable, amount)
        {
            let paid = self.reservation(call, reservation).await?.payments;
            has_key &= paid.iter().any(|payment| payment.captured == amount.amount);
        }
        match payable {
            // Payments knows by itself whether a payment is open; reservations learns a moment later that one has failed.
            Ok(_) | Err(Failure::Refused(Refusal::NotPayable(NotPayable::PaymentOpen))) => Ok(None),
            Err(Failure::Refused(
                refusal @ Refusal::NotPayable(
                    NotPayable::NotHeld | NotPayable::Paid | NotPayable::WrongAmount { .. },
                ),
            )) if has_key => Ok(Some(reservation_problem(refusal))),
            Err(failure) => Err(edge::api_error(failure, reservation_problem)),
        }
    }

    /// Limits the cards that a guest tries.
    pub(super) async fn count_card_attempt(
        &self,
        caller: &Caller,
        request: &poem::Request,
    ) -> Result<(), ApiError> {
        let (limits, address) = (&self.settings.card_limits, edge::ClientAddress::of(request));
        visitor::card_attempts::count(&self.client, &caller.call(), limits, address)
            .await
            .map_err(super::failed)
    }

    /// Adds the id of the reservation's open payment to a problem that says that there is one.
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
