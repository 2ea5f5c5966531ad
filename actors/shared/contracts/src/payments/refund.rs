//! Refunds of payments.

use domain::{Money, PaymentId, RefundId, ReservationId};
use protocol::{Access, Personal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{DisputeSums, HotelMethod};

/// Why a payment is refunded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum RefundReason {
    /// The reservation was cancelled, and its policy grants a refund.
    Cancelled,
    /// The payment succeeded after the hold had ended.
    TooLate,
    /// Staff of the hotel or an administrator requested it, with this reason. It is a discount: the amount is not due again.
    Requested(String),
    /// The bank captured another amount, another currency or in another mode than was requested.
    BankMismatch,
    /// The bank had charged the payment, and its reservation does not exist any more.
    BookingLost,
    /// The stay was changed, and costs less.
    Changed,
    /// Staff takes back a payment that was recorded by mistake, or that the guest makes in another way. Its amount is due again.
    Correction,
    /// It was made in the bank's dashboard. Like one that staff requests, it is a discount unless the guest was owed the amount.
    AtBank,
}

/// The status of a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RefundStatus {
    Pending,
    Succeeded,
    /// The bank could not refund the money, possibly days after the refund had succeeded. Staff retries it with
    /// [`RetryRefund`], or pays the guest in another way and records that with [`SettleRefund`].
    Failed,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// Not the bank's id.
    pub id: RefundId,
    pub amount: Money,
    pub reason: RefundReason,
    pub status: RefundStatus,
    pub created_at: Timestamp,
    /// When it succeeded or failed.
    pub settled_at: Option<Timestamp>,
    /// The refund that replaces this one, which failed.
    pub retried_as: Option<RefundId>,
    /// How staff paid the guest, if the bank could not.
    pub settled_otherwise: Option<String>,
    /// See [`SettleRefund::method`].
    pub settled_with: Option<HotelMethod>,
}

/// The refunds and disputes of a payment. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundSums {
    /// The refunds that have succeeded.
    pub refunded: i64,
    pub pending: i64,
    /// Refunds that have failed, and that staff has to resolve.
    pub failed: i64,
    /// The part of `failed` that was never the bank's to pay, because the hotel has taken the payment itself, or has imported it.
    pub at_hotel: i64,
    /// Of all these, the refunds with [`RefundReason::Correction`].
    pub corrections: i64,
    /// The part of `refunded` that did not go back the way the payment came.
    pub settled: SettledRefunds,
    pub disputes: DisputeSums,
}

/// Refunds that staff has paid out, by method. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettledRefunds {
    pub cash: i64,
    pub card_terminal: i64,
    pub bank_transfer: i64,
}

impl SettledRefunds {
    /// Each method with the sum that `of` returns for it.
    pub fn new(of: impl Fn(HotelMethod) -> i64) -> Self {
        let [cash, card_terminal, bank_transfer] = HotelMethod::ALL.map(of);
        Self { cash, card_terminal, bank_transfer }
    }

    pub const fn of(self, method: HotelMethod) -> i64 {
        match method {
            HotelMethod::Cash => self.cash,
            HotelMethod::CardTerminal => self.card_terminal,
            HotelMethod::BankTransfer => self.bank_transfer,
        }
    }

    pub const fn total(self) -> i64 {
        self.cash.saturating_add(self.card_terminal).saturating_add(self.bank_transfer)
    }

    /// Whether they can be a part of refunds with this sum.
    pub fn are_within(self, refunded: i64) -> bool {
        HotelMethod::ALL.into_iter().all(|method| self.of(method) >= 0) && self.total() <= refunded
    }
}

impl RefundSums {
    /// The refunds that have succeeded or are on their way.
    pub const fn sent(self) -> i64 {
        self.refunded.saturating_add(self.pending)
    }

    /// All refunds, with those that staff has to resolve, and the disputes that were lost.
    pub const fn returned(self) -> i64 {
        self.sent().saturating_add(self.failed).saturating_add(self.disputes.lost)
    }
}

/// From `reservations`: refunds a payment that succeeded. The reply is the refund, or `None` if there was nothing to refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Option<RefundId>,
    route = Route::Slot(self.payment.slot()),
    access = Access::services(&["reservations"]),
)]
pub struct RefundPayment {
    pub payment: PaymentId,
    /// The reservation that the payment is for.
    pub reservation: ReservationId,
    /// The total that the guest gets back. Refunds that were made before or are pending count towards it, so that it does not
    /// matter in which order a cancellation and a refund by staff arrive. Never more than was captured. Disputes that were
    /// lost count too. While a chargeback is open nothing is refunded, and `reservations` repeats the order when it is decided.
    pub amount: Money,
    pub reason: RefundReason,
}

/// Staff of the hotel or an administrator refunds a payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = RefundId,
    route = Route::Slot(self.payment.slot()),
    access = crate::any_of!(REFUNDS_WRITE, CLUSTER_MANAGE).sensitive(),
)]
pub struct RequestRefund {
    pub payment: PaymentId,
    /// Minor units of the payment's currency; `None`: all that has not been refunded yet.
    pub amount: Option<i64>,
    /// Free text for the guest and for staff.
    pub reason: String,
    /// In place of `reason`: see [`RefundReason::Correction`].
    pub is_correction: bool,
    /// The lines of the folio that its discount reduces. [`Reservation::refund_for`](crate::reservations::Reservation::refund_for) checks them.
    pub lines: Vec<u32>,
    /// Refused if the payment has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}

/// Staff of the hotel or an administrator makes a refund that failed once more: a new refund with the same amount and reason.
/// Retrying it again returns the same new refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = RefundId,
    route = Route::Slot(self.payment.slot()),
    access = crate::any_of!(REFUNDS_WRITE, CLUSTER_MANAGE).sensitive(),
)]
pub struct RetryRefund {
    pub payment: PaymentId,
    pub refund: RefundId,
    /// Refused if the payment has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}

/// Staff of the hotel or an administrator has paid the guest in another way, for example by bank transfer, because the bank
/// could not refund the card. The refund counts as succeeded from then on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::Slot(self.payment.slot()),
    access = crate::any_of!(REFUNDS_WRITE, CLUSTER_MANAGE).sensitive(),
)]
pub struct SettleRefund {
    pub payment: PaymentId,
    pub refund: RefundId,
    /// How the guest was paid, for staff and for the guest.
    pub note: String,
    /// The way in which the money went out, for the books. `None`: that of a payment at the hotel, or else a bank transfer.
    pub method: Option<HotelMethod>,
    /// Refused if the payment has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}
