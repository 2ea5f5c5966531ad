//! Starting a payment or a refund, and waiting for its outcome.

use std::time::Duration;

use contracts::payments::{
    AwaitPayment, BankEvent, CancelPayment, FindIntentPayments, Milestone, Payment, Refund, Refusal,
};
use domain::{PaymentId, RefundId};
use group::{Call, Client, Failure, Unavailable, Why};
use tokio::time::Instant;

/// The longest wait for the bank. After it, the payment is returned in its current state.
pub const WAIT_MAX: Duration = Duration::from_secs(9);
/// Time reserved for the reply before the call's deadline.
const MARGIN: Duration = Duration::from_millis(400);

/// Waits until a payment leaves `PaymentStatus::Processing`, for at most `wait` or until shortly before the
/// call's deadline, and returns its current state.
///
/// # Errors
/// Those of [`AwaitPayment`]; unavailable if the payment has not arrived from `reservations`.
pub async fn wait_for(
    client: &Client,
    call: &Call,
    payment: PaymentId,
    wait: Duration,
) -> Result<Payment, Failure<Refusal>> {
    let (until, wait) =
        if wait.is_zero() { (Milestone::Begun, WAIT_MAX) } else { (Milestone::Outcome, wait) };
    settled(client, call, AwaitPayment { payment, until }, wait).await
}

/// Waits until a refund has succeeded or failed, or the wait is over.
///
/// # Errors
/// If the payment cannot be read.
pub async fn refund_settled(
    client: &Client,
    call: &Call,
    payment: PaymentId,
    id: RefundId,
) -> Result<(Payment, Refund), Failure<Refusal>> {
    let payment =
        settled(client, call, AwaitPayment { payment, until: Milestone::Refund(id) }, WAIT_MAX).await?;
    let refund = payment.refunds.iter().find(|refund| refund.id == id).cloned();
    // Refunds are never removed, so a missing one means that a stale replica answered.
    let refund = refund.ok_or_else(|| Unavailable::new(Why::NoService("payments".to_owned())))?;
    Ok((payment, refund))
}

/// Cancels an open payment and waits until the bank has answered, like [`wait_for`].
///
/// # Errors
/// The refusals of [`CancelPayment`], and the other cases of [`Failure`].
pub async fn cancel_and_wait(
    client: &Client,
    call: &Call,
    request: CancelPayment,
) -> Result<Payment, Failure<Refusal>> {
    let payment = request.payment;
    client.call(call, request).await?;
    settled(client, call, AwaitPayment { payment, until: Milestone::Outcome }, WAIT_MAX).await
}

async fn settled(
    client: &Client,
    call: &Call,
    request: AwaitPayment,
    wait: Duration,
) -> Result<Payment, Failure<Refusal>> {
    let deadline = (Instant::now() + wait).min(call.deadline.checked_sub(MARGIN).unwrap_or(call.deadline));
    // The idempotency key belongs to the command, not to the query.
    let payment = client.call(&Call { key: None, deadline, ..call.clone() }, request).await?;
    payment.ok_or_else(|| Unavailable::new(Why::Unknown).into())
}

/// Looks up the payment for an event about a dispute or a dashboard refund, which refer only to an intent.
///
/// # Errors
/// If a shard is unavailable.
pub(crate) async fn with_payment(
    client: &Client,
    call: &Call,
    mut event: BankEvent,
) -> Result<BankEvent, Failure<Refusal>> {
    let lacks_payment = event.payment.is_none() && (event.is_of_refund || event.is_of_dispute());
    if let Some(intent) = event.intent.clone().filter(|_| lacks_payment) {
        let call = Call { key: None, ..call.clone() };
        let replies = client.call_every_shard(&call, FindIntentPayments { intents: vec![intent] }).await?;
        event.payment = replies.iter().flatten().next().map(|one| one.payment);
    }
    Ok(event)
}
