//! The inputs about payments that REST and the forms of the desk share.

use domain::input::MethodCode;
use input::{Input, Text};

use crate::reservations::{BeyondCredit, REASON_CHARS_MAX, Reason};

/// The reason for a refund, its meaning for the bill, and the way in which it is paid.
#[derive(Clone, Input)]
pub struct RefundTerms {
    /// The reason, which the guest reads.
    #[input(Text<0, REASON_CHARS_MAX>, sparse)]
    pub reason: String,
    /// The meaning of the part that exceeds the payer's credit. It is required if there is such a part, unless there are `line_numbers`.
    pub beyond_credit: Option<BeyondCredit>,
    /// How staff pays out a payment that the hotel has taken itself or has imported: not `card`. By default the payment's own method.
    #[input(Option<MethodCode>)]
    pub payment_method: Option<String>,
    /// Confirms a payout of more cash than the cash book has.
    #[input(sparse)]
    pub allow_overdraft: bool,
}

/// Why a payment is voided.
#[derive(Clone, Input)]
pub struct PaymentVoid {
    /// The reason, for staff.
    #[input(Reason)]
    pub reason: String,
    /// The right method, if only that was wrong: not `card`. A new payment with the same amount, payer, invoice and value date then
    /// takes this one's place, and gets a receipt of its own.
    #[input(Option<MethodCode>)]
    pub payment_method: Option<String>,
}

/// The action that staff took to resolve a difference.
#[derive(Clone, Input)]
pub struct FindingResolve {
    /// For example `Second charge refunded at the bank on 24 November`.
    #[input(Reason)]
    pub note: String,
}
