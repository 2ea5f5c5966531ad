//! Starts payments and refunds.

use contracts::payments::{self, GetPayment, HotelMethod, NotPayable, RequestRefund, StartPayment};
use contracts::reservations::{CashRefusal, GetHotel, GetPayable, GetReservation, Refusal};
use domain::{PaymentId, RefundId};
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

/// Refuses to settle a refund in cash at a hotel that has turned cash off, unless the payment was in cash too.
///
/// # Errors
/// [`CashRefusal::TurnedOff`], and those of [`GetHotel`].
pub async fn check_payout(
    client: &Client,
    call: &Call,
    payment: PaymentId,
    method: Option<HotelMethod>,
) -> Result<(), Failure<Refusal>> {
    if method != Some(HotelMethod::Cash) {
        return Ok(());
    }
    let call = &call.preliminary();
    // The command reports a payment that cannot be read.
    let found = client.call(call, GetPayment { payment }).await.ok();
    let Some(hotel) = found.filter(|found| found.hotel_method != method).and_then(|found| found.hotel) else {
        return Ok(());
    };
    if client.call(call, GetHotel { hotel }).await?.takes_cash() {
        Ok(())
    } else {
        Err(Failure::Refused(CashRefusal::TurnedOff.into()))
    }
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

/// Why [`refund`] has started no refund, by the service that failed.
pub enum RefundFailure {
    Reservations(Failure<Refusal>),
    Payments(Failure<payments::Refusal>),
}

/// Starts a refund by staff. Its lines and its amount are checked against the folio first, which `payments` does not have.
///
/// # Errors
/// Those of [`contracts::reservations::Reservation::refund_for`] and [`RequestRefund`].
pub async fn refund(
    client: &Client,
    call: &Call,
    mut request: RequestRefund,
) -> Result<RefundId, RefundFailure> {
    if !request.lines.is_empty() {
        let first = &call.preliminary();
        let paid = client
            .call(first, GetPayment { payment: request.payment })
            .await
            .map_err(RefundFailure::Payments)?;
        let read = GetReservation { reservation: paid.reservation };
        let found = client.call(first, read).await.map_err(RefundFailure::Reservations)?;
        match found.refund_for(paid.payer.unwrap_or_default(), &request.lines, request.amount) {
            Ok(amount) => request.amount = Some(amount),
            Err(field) => {
                // This may be the retry of the request that has reduced these lines. That gets its first reply, and any other is refused
                // for its amount.
                let replayed = client.call(call, RequestRefund { amount: Some(0), ..request }).await;
                return replayed
                    .map_err(|_| RefundFailure::Reservations(Failure::Refused(Refusal::Invalid(field))));
            }
        }
    }
    client.call(call, request).await.map_err(RefundFailure::Payments)
}
