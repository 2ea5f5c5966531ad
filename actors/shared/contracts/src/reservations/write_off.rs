//! Write-offs: amounts that the hotel gives up without lowering a price. Revenue, VAT and invoices stay as they are.

use domain::{CompanyId, HotelId, Money, ReservationId};
use protocol::{Personal, Request};
use serde::{Deserialize, Serialize};

use super::{AccountEntry, Payer, PostedLine};

/// The expense of a write-off. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, input::Input)]
pub enum WriteOffKind {
    /// The payer will not pay.
    BadDebt,
    /// A bank has deducted its fee from a transfer.
    BankFee,
    /// A small difference. It can also remove a credit.
    Rounding,
}

/// Writes off a part of a guest's balance, also after a cancellation or an erasure. It needs a recent sign-in, and
/// [`ReverseLine`](super::ReverseLine) takes it back.
///
/// A write-off never becomes credit. If 100 is written off and 40 arrives after all, the write-off is replaced by one of 60.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = PostedLine, on = self.reservation, access = crate::any_of!(REFUNDS_WRITE), preview)]
pub struct WriteOff {
    pub reservation: ReservationId,
    /// Positive, and at most the amount that the payer owes. For [`WriteOffKind::Rounding`] it can be a part of their credit instead.
    pub amount: Money,
    #[impersonal]
    pub kind: WriteOffKind,
    /// At most [`REASON_CHARS_MAX`](super::REASON_CHARS_MAX) characters.
    pub reason: Option<String>,
    /// The booker or a guest. `None`: the only one with a balance, or else the booker.
    pub payer: Option<Payer>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// Writes off a part of an open item of a company's account. It needs a recent sign-in, and
/// [`ReverseCompanyPayment`](super::ReverseCompanyPayment) takes it back.
///
/// Cancelling the item reverses its write-offs. A payment that exceeds the open items reverses write-offs as far as it covers them: those
/// of the invoices that it names, or else the company's bad debts. So a prepayment does not undo last year's bank fees.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntry, at = self.hotel, access = crate::any_of!(REFUNDS_WRITE))]
pub struct WriteOffCompanyItem {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// The number of the open item. A payment's credit can only be written off as [`WriteOffKind::Rounding`].
    pub entry: u32,
    /// Positive, and at most the item's open amount.
    pub amount: Money,
    pub kind: WriteOffKind,
    /// One line of at most [`REASON_CHARS_MAX`](super::REASON_CHARS_MAX) characters.
    pub reason: Option<String>,
}
