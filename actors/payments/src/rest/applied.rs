//! Read your writes: a payment is `succeeded` for callers only when its reservation shows it.

use std::time::Duration;

use contracts::payments::{Payment, PaymentStatus};
use contracts::reservations::AwaitPaymentApplied;
use group::Call;
use protocol::Timestamp;
use tokio::time::Instant;

use super::Api;

/// The longest wait for reservations, which usually takes some milliseconds.
const WAIT_MAX: Duration = Duration::from_secs(5);
/// Time reserved for the reply before the call's deadline.
const MARGIN: Duration = Duration::from_millis(200);
/// Older payments are not checked, so that they can be read while reservations is unavailable.
const RECENT_SECS: i64 = 10 * 60;

impl Api {
    /// Waits until `reservations` has applied a payment that has just succeeded. On timeout, returns the
    /// payment in its previous state, `processing`. A recent failure is awaited too, so that the next card is
    /// not blocked by an open payment.
    pub(super) async fn once_applied(&self, call: &Call, payment: Payment) -> Payment {
        let is_recent = |at: Timestamp| at.plus_secs(RECENT_SECS) > Timestamp::wall_clock();
        let has_succeeded =
            payment.status == PaymentStatus::Succeeded && payment.succeeded_at.is_some_and(is_recent);
        let has_failed = payment.failure.is_some() && is_recent(payment.changed_at);
        if !has_succeeded && !has_failed {
            return payment;
        }
        let deadline =
            (Instant::now() + WAIT_MAX).min(call.deadline.checked_sub(MARGIN).unwrap_or(call.deadline));
        let own = Call { token: self.own_token().await.ok(), key: None, deadline, ..call.clone() };
        let request =
            AwaitPaymentApplied { reservation: payment.reservation, payment: payment.id, left: None };
        match self.client.call(&own, request).await {
            Ok(false) | Err(_) if has_succeeded => before_success(payment),
            Ok(_) | Err(_) => payment,
        }
    }
}

fn before_success(mut payment: Payment) -> Payment {
    payment.timeline.pop();
    let version = payment.version - 1;
    Payment {
        status: PaymentStatus::Processing,
        receipt_number: None,
        succeeded_at: None,
        version,
        ..payment
    }
}
