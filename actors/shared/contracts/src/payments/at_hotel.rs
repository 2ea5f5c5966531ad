//! Payments that a hotel takes itself, in cash, with its card terminal or by bank transfer.

use domain::{HotelId, InvoiceId, Money, PaymentId, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::BankMode;

/// How a guest paid at the hotel. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HotelMethod {
    Cash,
    CardTerminal,
    BankTransfer,
}

impl HotelMethod {
    pub const ALL: [Self; 3] = [Self::Cash, Self::CardTerminal, Self::BankTransfer];

    /// The payment method in REST requests and in stored payments. Those of the bank begin with `pm_`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Cash => "cash",
            Self::CardTerminal => "card_terminal",
            Self::BankTransfer => "bank_transfer",
        }
    }

    /// The method with this [`Self::as_str`].
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|method| method.as_str() == name)
    }

    /// The name on receipts.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Cash => "Cash",
            Self::CardTerminal => "Card, at the hotel",
            Self::BankTransfer => "Bank transfer",
        }
    }
}

/// Staff have taken money that is due for a reservation. It succeeds without the bank, gets a receipt, and confirms a reservation
/// that is held. The bank cannot refund it: staff pays the guest, see [`super::SettleRefund`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = PaymentId,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(BILLING_WRITE),
)]
pub struct RecordPayment {
    /// The hotel of the reservation.
    pub hotel: HotelId,
    pub reservation: ReservationId,
    pub method: HotelMethod,
    /// `None`: all that is due. If `reservations` does not accept the amount, nothing is recorded.
    pub amount: Option<Money>,
    /// The mode of the store's bank: receipts of a sandbox are marked as tests.
    pub mode: BankMode,
    /// The invoice that it settles. `None`: see [`Reservation::open_invoices`](crate::reservations::Reservation::open_invoices).
    pub invoice: Option<InvoiceId>,
    /// See [`GetPayable::payer`](crate::reservations::GetPayable::payer).
    pub payer: Option<domain::Payer>,
}

/// Staff have taken the money for a reservation as they made it. It is recorded as by [`RecordPayment`]. Repeating it records nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.taken.reservation.slot()), access = Access::services(&["reservations"]))]
pub struct PaidAtBooking {
    /// The id of the new payment.
    pub payment: PaymentId,
    pub taken: RecordPayment,
    /// The user or client that took it.
    pub by: String,
}
