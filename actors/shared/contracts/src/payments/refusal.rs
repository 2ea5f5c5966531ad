//! Why `payments` refuses a request.

use domain::PaymentId;
use serde::{Deserialize, Serialize};

use super::InvalidField;
use crate::Explain;
use crate::payments::problems;

/// A refusal: a decision of the service, replicated like a reply. `Display` is for logs; the text for users
/// is in the crate `wording`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error, Explain)]
#[error("{self:?}")]
pub enum Refusal {
    /// The payment does not exist, or the caller may not see it.
    #[refusal("refused-no-such-payment", problem = NOT_FOUND)]
    NoSuchPayment,
    #[refusal("refused-payment-open", problem = problems::PAYMENT_OPEN, pub payment_id = value.to_string())]
    PaymentOpen(PaymentId),
    #[refusal("refused-already-paid", problem = problems::ALREADY_PAID, pub payment_id = value.to_string())]
    AlreadyPaid(PaymentId),
    #[refusal(value, problem = INVALID)]
    Invalid(InvalidField),
    #[refusal("refused-not-refundable", problem = problems::NOT_REFUNDABLE)]
    NotRefundable,
    #[refusal(if *left == 0, "refused-all-refunded", field = "amount", problem = problems::REFUND_TOO_LARGE)]
    #[refusal("refused-refund-too-large", max = left, field = "amount", problem = problems::REFUND_TOO_LARGE)]
    MoreThanLeft {
        /// The amount that has not been refunded yet, in minor units.
        left: i64,
    },
    /// A receipt exists only once the payment has succeeded.
    #[refusal("refused-no-receipt", problem = problems::NO_RECEIPT)]
    NoReceipt,
    #[refusal("refused-no-such-refund-receipt", problem = NOT_FOUND)]
    NoSuchRefundReceipt,
    #[refusal("refused-no-such-refund", problem = NOT_FOUND)]
    NoSuchRefund,
    /// Only a refund that failed can be retried or settled in another way.
    #[refusal("refused-refund-not-failed", problem = problems::REFUND_NOT_FAILED)]
    RefundNotFailed,
    /// Too many cards were tried by this guest or from this address.
    #[refusal("refused-too-many-cards", problem = RATE_LIMITED, retry_after = *retry_after_secs)]
    TooManyCards { retry_after_secs: u32 },
    /// Too many payments of this reservation have failed.
    #[refusal("refused-too-many-payments", limit, problem = problems::TOO_MANY_ATTEMPTS)]
    TooManyAttempts { limit: u32 },
    /// The payment has no finding, or its finding is repaired automatically and staff cannot resolve it.
    #[refusal("refused-no-such-finding", problem = NOT_FOUND)]
    NoSuchFinding,
    /// The finding does not affect the guest, is still being repaired, or was resolved by staff.
    #[refusal("refused-nothing-to-mail", problem = CONFLICT)]
    NothingToMail,
    /// The caller's token does not name the hotel.
    #[refusal("refused-not-your-hotel", problem = FORBIDDEN)]
    NotYourHotel,
    /// The payment's version is not the expected one.
    #[refusal("refused-changed", problem = PRECONDITION_FAILED)]
    Changed,
    /// The hotel has no account of its own at the bank.
    #[refusal("refused-no-stripe-account", problem = NOT_FOUND)]
    NoBankAccount,
    #[refusal("refused-too-many-stripe-accounts", limit, problem = CONFLICT)]
    TooManyBankAccounts { limit: u32 },
    /// The server has no bank.
    #[refusal("refused-server-without-bank", problem = CONFLICT)]
    NoBank,
    /// The bank could not be reached to verify the keys.
    #[refusal("refused-stripe-unreachable", problem = UNAVAILABLE, retry_after = 30)]
    BankUnreachable,
    /// A restricted key lacks this permission of the bank.
    #[refusal("refused-key-lacks", permission = scope.as_str(), field = "secret_key", problem = INVALID)]
    KeyLacks { scope: String },
    /// A dispute of the payment is open.
    #[refusal("refused-payment-disputed", problem = problems::PAYMENT_DISPUTED)]
    Disputed,
    /// The payment has no imported dispute, or the dispute has already been won.
    #[refusal("refused-no-dispute-to-decide", problem = CONFLICT)]
    NoDisputeToDecide,
    /// Only a payment that staff has entered for a booking, and that has no refund, can be voided.
    #[refusal("refused-not-voidable", problem = problems::NOT_VOIDABLE)]
    NotVoidable,
    /// Credit of the payment has moved to another booking. That move has to be taken back before a void.
    #[refusal("refused-credit-moved-on", problem = problems::NOT_VOIDABLE)]
    CreditMovedOn,
    /// A voided payment cannot get another method.
    #[refusal("refused-already-voided", problem = problems::NOT_VOIDABLE)]
    AlreadyVoided,
    /// A failed refund exceeds its payer's present credit.
    #[refusal("refused-more-than-credit", credit)]
    MoreThanCredit { credit: domain::Money },
}
