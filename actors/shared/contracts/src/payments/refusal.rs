//! Why `payments` refuses a request.

use domain::PaymentId;
use serde::{Deserialize, Serialize};

use super::InvalidField;

/// A refusal: a decision of the service, replicated like a reply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// The payment does not exist, or the caller may not see it.
    #[error("no such payment")]
    NoSuchPayment,
    #[error("another payment for this reservation is open")]
    PaymentOpen(PaymentId),
    #[error("this reservation is already paid")]
    AlreadyPaid(PaymentId),
    /// A field is invalid.
    #[error("`{}`: {_0}", _0.field())]
    Invalid(InvalidField),
    #[error("only a payment that succeeded can be refunded")]
    NotRefundable,
    #[error("exceeds the refundable amount")]
    MoreThanLeft {
        /// The amount that has not been refunded yet, in minor units.
        left: i64,
    },
    /// A receipt exists only once the payment has succeeded.
    #[error("there is no receipt until the payment succeeds")]
    NoReceipt,
    #[error("this payment has no credit note with this number")]
    NoSuchCreditNote,
    #[error("no such refund")]
    NoSuchRefund,
    /// Only a refund that failed can be retried or settled in another way.
    #[error("the refund has not failed")]
    RefundNotFailed,
    /// Too many cards were tried by this guest or from this address.
    #[error("too many cards were tried")]
    TooManyCards { retry_after_secs: u32 },
    /// Too many payments of this reservation have failed.
    #[error("this reservation has reached the limit of {limit} failed payments")]
    TooManyAttempts { limit: u32 },
    /// The payment has no finding, or one that is mended without staff and cannot be resolved.
    #[error("no such finding")]
    NoSuchFinding,
    /// The finding does not affect the guest, is still being mended, or was resolved by staff.
    #[error("there is nothing to mail about this finding")]
    NothingToMail,
}
