//! Starts payments.

use contracts::payments::{self, NotPayable, StartPayment};
use contracts::reservations::{GetPayable, GetReservation, Refusal};
use domain::PaymentId;
use edge::ClientAddress;
use edge::rate_limit::CardLimits;
use group::{Call, Client, Failure};

/// Refuses a payment that the caller may not make, or that is not due. If the request may be the retry of one that has paid the
/// amount, the refusal is returned instead, and applies only if the payment fails.
///
/// # Errors
/// Those of [`GetPayable`].
pub async fn check_payable(
    client: &Client,
    call: &Call,
    request: GetPayable,
    may_be_retry: bool,
) -> Result<Option<Refusal>, Failure<Refusal>> {
    let (reservation, amount, call) = (request.reservation, request.amount, &call.preliminary());
    let why = match client.call(call, request).await {
        Ok(_) => return Ok(None),
        Err(Failure::Refused(Refusal::NotPayable(why))) => why,
        Err(failure) => return Err(failure),
    };
    let is_retry = match (&why, amount) {
        // `payments` decides whether a payment is open: the event that one has failed may be on its way to `reservations`.
        (NotPayable::PaymentOpen, _) => return Ok(None),
        _ if !may_be_retry => false,
        // An amount that is not due and was never paid is no retry, and must not leave a failed payment behind.
        (NotPayable::WrongAmount { .. } | NotPayable::Paid, Some(amount)) => {
            let paid = client.call(call, GetReservation { reservation }).await?.payments;
            paid.iter().any(|payment| payment.captured == amount.amount)
        }
        _ => matches!(why, NotPayable::NotHeld | NotPayable::Paid | NotPayable::WrongAmount { .. }),
    };
    let refusal = Refusal::NotPayable(why);
    if is_retry { Ok(Some(refusal)) } else { Err(Failure::Refused(refusal)) }
}

/// Why [`pay_by_card`] has started no payment, by the service that failed.
pub enum CardFailure {
    Reservations(Failure<Refusal>),
    Payments(Failure<payments::Refusal>),
}

/// Starts a payment by card, if it is due and the payer has not tried too many cards. Also returns the reply of [`check_payable`].
///
/// # Errors
/// Those of [`check_payable`], [`visitor::card_attempts::count`] and [`StartPayment`].
pub async fn pay_by_card(
    client: &Client,
    call: &Call,
    (limits, address): (&CardLimits, ClientAddress),
    start: StartPayment,
    may_be_retry: bool,
) -> Result<(PaymentId, Option<Refusal>), CardFailure> {
    let StartPayment { reservation, amount, payer, .. } = start;
    let payable = GetPayable { reservation, amount, at_hotel: false, payer };
    let not_payable =
        check_payable(client, call, payable, may_be_retry).await.map_err(CardFailure::Reservations)?;
    visitor::card_attempts::count(client, call, limits, address).await.map_err(CardFailure::Payments)?;
    Ok((client.call(call, start).await.map_err(CardFailure::Payments)?, not_payable))
}
