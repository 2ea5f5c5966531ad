//! Starts payments and refunds.

use contracts::payments::{self, GetPayment, HotelMethod, RequestRefund};
use contracts::reservations::{
    CashRefusal, GetHotel, GetReservation, PaymentOpening, RecordPayment, Refusal, StartPayment,
};
use domain::{PaymentId, RefundId};
use edge::ClientAddress;
use group::{Call, Client, Failure};
use visitor::limits::VisitorLimits;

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

/// Why no payment was started, by the service whose refusal it is.
pub enum StartFailure {
    Reservations(Failure<Refusal>),
    Payments(Failure<payments::Refusal>),
}

/// Starts a payment by card, if it is due and the payer has not tried too many cards.
///
/// # Errors
/// Those of [`VisitorLimits::try_card`] and [`StartPayment`].
pub async fn pay_by_card(
    client: &Client,
    call: &Call,
    (limits, address): (&VisitorLimits, ClientAddress),
    start: StartPayment,
) -> Result<PaymentId, StartFailure> {
    start
        .check()
        .map_err(|field| StartFailure::Payments(Failure::Refused(payments::Refusal::Invalid(field))))?;
    opened(limits.try_card(call, address, client.call(call, start)).await)
}

/// Records money that staff has taken, if it is due.
///
/// # Errors
/// Those of [`RecordPayment`].
pub async fn pay_at_hotel(
    client: &Client,
    call: &Call,
    taken: RecordPayment,
) -> Result<PaymentId, StartFailure> {
    opened(client.call(call, taken).await)
}

fn opened(reply: Result<PaymentOpening, Failure<Refusal>>) -> Result<PaymentId, StartFailure> {
    match reply.map_err(StartFailure::Reservations)? {
        PaymentOpening::Opened(payment) => Ok(payment),
        PaymentOpening::NotPayable(why) => {
            Err(StartFailure::Reservations(Failure::Refused(Refusal::NotPayable(why))))
        }
        PaymentOpening::Refused(refusal) => Err(StartFailure::Payments(Failure::Refused(refusal))),
    }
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
