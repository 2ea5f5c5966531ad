//! Why `payments` refuses a request.

use domain::PaymentId;
use serde::{Deserialize, Serialize};

use super::InvalidField;

/// A refusal: a decision of the service, replicated like a reply. `Display` is for logs: the crate `wording` has the words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{self:?}")]
pub enum Refusal {
    /// The payment does not exist, or the caller may not see it.
    NoSuchPayment,
    PaymentOpen(PaymentId),
    AlreadyPaid(PaymentId),
    /// A field is invalid.
    Invalid(InvalidField),
    NotRefundable,
    MoreThanLeft {
        /// The amount that has not been refunded yet, in minor units.
        left: i64,
    },
    /// A receipt exists only once the payment has succeeded.
    NoReceipt,
    NoSuchCreditNote,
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
    /// The payment has no finding, or one that is mended without staff and cannot be resolved.
    NoSuchFinding,
    /// The finding does not affect the guest, is still being mended, or was resolved by staff.
    NothingToMail,
    /// The caller's token does not name the hotel.
    NotYourHotel,
    /// The payment has another version than the caller expects.
    Changed,
    /// The hotel has no account of its own at the bank.
    NoBankAccount,
    TooManyBankAccounts {
        limit: u32,
    },
    /// The server has no bank.
    NoBank,
    /// Keys could not be tried.
    BankUnreachable,
    /// A restricted key lacks this permission of the bank.
    KeyLacks {
        scope: String,
    },
    /// A dispute of the payment is open.
    Disputed,
    /// The payment was not imported with a dispute, or that has been won.
    NoDisputeToDecide,
}
