//! Starts payments and refunds, and voids payments.

use contracts::payments::{
    self, AwaitPayment, CheckRefund, GetPayment, HotelMethod, Milestone, NotPayable, RefundStatus,
    Refundable, RequestRefund, RetryRefund, SettleRefund, VoidPayment,
};
use contracts::reservations::{
    AwaitPaymentApplied, BeyondCredit, CashRefusal, GetHotel, GetReservation, MoveCredit, PaymentOpening,
    PrepareRefund, PreparedRefund, RecordPayment, Refusal, ReverseLine, StartPayment,
};
use domain::{PaymentId, RefundId, ReservationId};
use edge::ClientAddress;
use group::{Call, Client, Failure};
use visitor::limits::VisitorLimits;

/// How often a refund begins anew, because a payment of its booking has changed meanwhile.
const REFUND_ATTEMPTS_MAX: u32 = 10;

/// Why a payment, a refund or a void was not made, by the service whose refusal it is.
#[derive(derive_more::From)]
pub enum PaymentError {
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
) -> Result<PaymentId, PaymentError> {
    start.check().map_err(|field| Failure::Refused(payments::Refusal::Invalid(field)))?;
    opened(limits.try_card(call, address, client.call(call, start)).await)
}

/// Records money that staff has taken.
///
/// # Errors
/// Those of [`RecordPayment`].
pub async fn pay_at_hotel(
    client: &Client,
    call: &Call,
    taken: RecordPayment,
) -> Result<PaymentId, PaymentError> {
    opened(client.call(call, taken).await)
}

/// Moves credit to another booking, and waits until both folios show it. Returns the new payment, which may have failed.
///
/// # Errors
/// Those of [`MoveCredit`].
pub async fn move_credit(
    client: &Client,
    call: &Call,
    request: MoveCredit,
) -> Result<PaymentId, PaymentError> {
    let MoveCredit { reservation, payment: source, to, .. } = request;
    let payment = opened(client.call(call, request).await)?;
    // The command has succeeded, so a failure to wait is no error.
    let call = &call.preliminary();
    let _ = client.call(call, AwaitPayment { payment, until: Milestone::Outcome }).await;
    let _ = client.call(call, AwaitPaymentApplied { reservation: to, payment, left: None }).await;
    if let Ok(paid) = client.call(call, GetPayment { payment: source }).await {
        let made = paid.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
        let made: i64 = made.map(|refund| refund.amount.amount).sum();
        let left = paid.amount.map_or(0, |money| money.amount) - made;
        await_folio(client, call, reservation, source, left).await;
    }
    Ok(payment)
}

fn opened(reply: Result<PaymentOpening, Failure<Refusal>>) -> Result<PaymentId, PaymentError> {
    match reply? {
        PaymentOpening::Opened(payment) => Ok(payment),
        PaymentOpening::NotPayable(why) => Err(Failure::Refused(Refusal::NotPayable(why)).into()),
        PaymentOpening::Refused(refusal) => Err(Failure::Refused(refusal).into()),
    }
}

/// The meaning of a refund for the folio: see [`PrepareRefund`].
#[derive(Debug, Clone, Default)]
pub struct RefundChoice {
    pub beyond_credit: Option<BeyondCredit>,
    pub lines: Vec<u32>,
    /// The version of the payment that the choice was made for.
    pub expect: Option<u64>,
    pub allows_overdraft: bool,
}

/// Makes a refund for staff, after the discount for any goodwill, and waits until the folio shows it. Each step is a command under the
/// call's idempotency key, so a retry gets the first refund, or continues where the first attempt ended.
///
/// # Errors
/// Those of [`RequestRefund`] and [`PrepareRefund`], and [`CashRefusal::TurnedOff`].
pub async fn refund(
    client: &Client,
    call: &Call,
    request: RequestRefund,
    choice: RefundChoice,
) -> Result<RefundId, PaymentError> {
    check_method(client, call, request.payment, request.method).await?;
    let mut discounts = Vec::new();
    let mut attempt = 1;
    loop {
        let own = call.part(&format!("attempt {attempt}"));
        match try_refund(client, &own, request.clone(), choice.clone(), &mut discounts).await {
            Err(PaymentError::Payments(Failure::Refused(payments::Refusal::Changed)))
                if choice.expect.is_none() && attempt < REFUND_ATTEMPTS_MAX =>
            {
                attempt += 1;
            }
            // Without an answer the refund may have been made, and a retry continues.
            outcome @ (Ok(_)
            | Err(
                PaymentError::Payments(Failure::Unavailable(_))
                | PaymentError::Reservations(Failure::Unavailable(_)),
            )) => return outcome,
            refused => {
                for (reservation, line) in discounts {
                    take_back_discount(client, call, request.payment, reservation, line).await?;
                }
                return refused;
            }
        }
    }
}

/// Reverses the discount of a refund that was refused, unless a colleague's refund has paid its credit out meanwhile.
async fn take_back_discount(
    client: &Client,
    call: &Call,
    payment: PaymentId,
    reservation: ReservationId,
    line: u32,
) -> Result<(), Failure<Refusal>> {
    if let Ok(paid) = client.call(&call.preliminary(), GetPayment { payment }).await {
        let left = paid.amount.map_or(0, |money| money.amount) - paid.refunded;
        await_folio(client, call, reservation, payment, left).await;
    }
    // Each round follows another change of the reservation, and the call has a deadline.
    loop {
        let booking = client.call(&call.preliminary(), GetReservation { reservation }).await?;
        if booking
            .folio
            .line(line)
            .is_none_or(|discount| booking.totals_of(discount.payer).credit < -discount.amount)
        {
            return Ok(());
        }
        let reversal = ReverseLine { reservation, line, reason: None, expect: Some(booking.version) };
        match client.call(&call.part(&format!("reversal {line} of {}", booking.version)), reversal).await {
            Err(Failure::Refused(Refusal::Changed)) => {}
            other => return other.map(drop),
        }
    }
}

/// Only `reservations` has the credit, and only `payments` has the latest refunds. Suppose a booking has a credit of 6 and two payments,
/// and staff refunds 6 of each at once. If the first refund is made before the second is checked, `reservations` deducts it from the
/// credit, even without its report. If it is made later, `payments` refuses the second one, which begins anew and finds no credit.
async fn try_refund(
    client: &Client,
    call: &Call,
    request: RequestRefund,
    choice: RefundChoice,
    discounts: &mut Vec<(domain::ReservationId, u32)>,
) -> Result<RefundId, PaymentError> {
    let RequestRefund { payment, amount, method, .. } = request;
    let RefundChoice { beyond_credit, lines, expect, allows_overdraft } = choice;
    let checked = client.call(&call.part("check"), CheckRefund { payment, amount, method, expect }).await?;
    let Refundable { reservation, is_booked, left, others, .. } = checked.clone();
    let request = RequestRefund { expect: Some(checked), ..request };
    if !is_booked {
        return client.call(call, request).await.map_err(PaymentError::Payments);
    }
    let reason = Some(request.reason.clone()).filter(|reason| !reason.trim().is_empty());
    let prepare = PrepareRefund {
        reservation,
        payment,
        amount,
        left,
        others,
        method,
        beyond_credit,
        lines,
        reason,
        allows_overdraft,
    };
    let PreparedRefund { amount, discount } = client.call(call, prepare).await?;
    discounts.extend(discount.map(|line| (reservation, line)));
    let request = RequestRefund { amount: Some(amount), ..request };
    let refund = client.call(call, request).await?;
    await_folio(client, call, reservation, payment, left - amount).await;
    Ok(refund)
}

/// Retries a failed refund, if it is still owed.
///
/// # Errors
/// Those of [`RetryRefund`], and [`payments::Refusal::MoreThanCredit`].
pub async fn retry_refund(
    client: &Client,
    call: &Call,
    request: RetryRefund,
) -> Result<RefundId, PaymentError> {
    let checked = check_owed(client, call, request.payment, request.refund).await?;
    client.call(call, RetryRefund { checked, ..request }).await.map_err(PaymentError::Payments)
}

/// Records that staff has paid a failed refund in another way, if it is still owed.
///
/// # Errors
/// Those of [`SettleRefund`], [`payments::Refusal::MoreThanCredit`] and [`CashRefusal::TurnedOff`].
pub async fn settle_refund(client: &Client, call: &Call, request: SettleRefund) -> Result<(), PaymentError> {
    check_method(client, call, request.payment, request.method).await?;
    let checked = check_owed(client, call, request.payment, request.refund).await?;
    client.call(call, SettleRefund { checked, ..request }).await.map_err(PaymentError::Payments)
}

/// Voids a payment, and waits until the folio shows that and any payment that replaces it.
///
/// # Errors
/// Those of [`VoidPayment`], and [`CashRefusal::TurnedOff`].
pub async fn void(client: &Client, call: &Call, request: VoidPayment) -> Result<(), PaymentError> {
    let payment = request.payment;
    check_method(client, call, payment, request.replace_with).await?;
    client.call(call, request).await?;
    if let Ok(paid) = client.call(&call.preliminary(), GetPayment { payment }).await {
        await_folio(client, call, paid.reservation, payment, 0).await;
    }
    Ok(())
}

/// Refuses a method that staff cannot choose, such as cash at a hotel that has turned it off, unless it is the payment's own.
async fn check_method(
    client: &Client,
    call: &Call,
    payment: PaymentId,
    method: Option<HotelMethod>,
) -> Result<(), PaymentError> {
    let Some(method) =
        method.filter(|one| !matches!(one, HotelMethod::CardTerminal | HotelMethod::BankTransfer))
    else {
        return Ok(());
    };
    let call = &call.preliminary();
    // The command reports a payment that cannot be read.
    let paid = client.call(call, GetPayment { payment }).await.ok();
    let is_other = |own: Option<HotelMethod>| own != Some(method) || method == HotelMethod::MovedCredit;
    let Some(hotel) = paid.filter(|paid| is_other(paid.hotel_method)).and_then(|paid| paid.hotel) else {
        return Ok(());
    };
    let hotel = client.call(call, GetHotel { hotel }).await?;
    NotPayable::check_method(&hotel, method).map_err(|why| {
        let is_cash = why == NotPayable::CashTurnedOff;
        let refusal = if is_cash { CashRefusal::TurnedOff.into() } else { Refusal::NotPayable(why) };
        PaymentError::Reservations(Failure::Refused(refusal))
    })
}

/// Refuses a failed refund that exceeds the payer's credit. For example, a refund of 107 has failed and the guest has dined for 50
/// since: staff makes a new refund of 57 instead. Returns the state that was checked, which is the same for each retry of the call.
async fn check_owed(
    client: &Client,
    call: &Call,
    payment: PaymentId,
    refund: RefundId,
) -> Result<Option<Refundable>, PaymentError> {
    let check = CheckRefund { payment, amount: None, method: None, expect: None };
    // In the cases without a check, the command replies to a retry or has its own refusal.
    let checked = match client.call(&call.part("check"), check).await {
        Ok(checked) if checked.is_booked => checked,
        Ok(_) | Err(Failure::Refused(_)) => return Ok(None),
        Err(failure) => return Err(PaymentError::Payments(failure)),
    };
    let call = &call.preliminary();
    let paid = client.call(call, GetPayment { payment }).await?;
    let Some(failed) = paid.refunds.iter().find(|one| one.id == refund && one.is_unresolved()) else {
        return Ok(Some(checked));
    };
    let Refundable { reservation, left, others, .. } = checked.clone();
    let amount = Some(failed.amount.amount.min(left));
    let prepare = PrepareRefund {
        reservation,
        payment,
        amount,
        left,
        others,
        method: None,
        beyond_credit: None,
        lines: Vec::new(),
        reason: None,
        allows_overdraft: false,
    };
    match client.call(call, prepare).await {
        Ok(_) => Ok(Some(checked)),
        Err(Failure::Refused(Refusal::BeyondCredit { credit })) => {
            Err(PaymentError::Payments(Failure::Refused(payments::Refusal::MoreThanCredit { credit })))
        }
        Err(failure) => Err(PaymentError::Reservations(failure)),
    }
}

/// Waits until the reservation has at most `left` of a payment. The command has succeeded, so a failure to wait is no error.
async fn await_folio(
    client: &Client,
    call: &Call,
    reservation: ReservationId,
    payment: PaymentId,
    left: i64,
) {
    let request = AwaitPaymentApplied { reservation, payment, left: Some(left) };
    let _ = client.call(&call.preliminary(), request).await;
}
