//! Why `payments` refuses a request.

use domain::PaymentId;
use serde::{Deserialize, Serialize};

use super::InvalidField;

/// A refusal: a decision of the service, replicated like a reply. `Display` is for logs; the text for users
/// is in the crate `wording`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{self:?}")]
pub enum Refusal {
    /// The payment does not exist, or the caller may not see it.
    NoSuchPayment,
    PaymentOpen(PaymentId),
    AlreadyPaid(PaymentId),
    Invalid(InvalidField),
    NotRefundable,
    MoreThanLeft {
        /// The amount that has not been refunded yet, in minor units.
        left: i64,
    },
    /// A receipt exists only once the payment has succeeded.
    NoReceipt,
    NoSuchRefundReceipt,
    NoSuchRefund,
    /// Only a refund that failed can be retried or settled in another way.
    RefundNotFailed,
    /// Too many cards were tried by this guest or from this address.
    TooManyCards {
        retry_after_secs: u32,
    },
    /// Too many payments of this reservation have failed.
    TooManyAttempts {
        limit: u32,
    },
    /// The payment has no finding, or its finding is repaired automatically and staff cannot resolve it.
    NoSuchFinding,
    /// The finding does not affect the guest, is still being repaired, or was resolved by staff.
    NothingToMail,
    /// The caller's token does not name the hotel.
    NotYourHotel,
    /// The payment's version is not the expected one.
    Changed,
    /// The hotel has no account of its own at the bank.
    NoBankAccount,
    TooManyBankAccounts {
        limit: u32,
    },
    /// The server has no bank.
    NoBank,
    /// The bank could not be reached to verify the keys.
    BankUnreachable,
    /// A restricted key lacks this permission of the bank.
    KeyLacks {
        scope: String,
    },
    /// A dispute of the payment is open.
    Disputed,
    /// The payment has no imported dispute, or the dispute has already been won.
    NoDisputeToDecide,
    /// Only a payment that staff has entered for a booking, and that has no refund, can be voided.
    NotVoidable,
    /// Credit of the payment has moved to another booking. That move has to be taken back before a void.
    CreditMovedOn,
    /// A voided payment cannot get another method.
    AlreadyVoided,
    /// A failed refund exceeds its payer's present credit.
    MoreThanCredit {
        credit: domain::Money,
    },
}
