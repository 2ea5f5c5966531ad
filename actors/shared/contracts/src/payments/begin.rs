//! The payments that `reservations` has opened. No other caller begins one, so none can name an amount.

use domain::{InvoiceId, Payer, PaymentId, ReservationId};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{BankMode, HotelMethod, Payable};

/// Takes the money of a payment that is open at its reservation. An event reports how it has ended. Repeating it takes nothing.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = Access::services(&["reservations"]))]
pub struct BeginPayment {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub payable: Payable,
    /// See [`GetPayable::payer`](crate::reservations::GetPayable::payer).
    pub payer: Option<Payer>,
    pub tender: Tender,
    /// By the server's clock. No card is charged if the event arrives after the time limit of a payment.
    pub opened_at: Timestamp,
}

/// How a payment is made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tender {
    /// See [`StartPayment`](crate::reservations::StartPayment).
    Card {
        payment_method: String,
        return_url: String,
        /// The user, client or guest session that pays.
        by: String,
    },
    /// A saved card, while its holder is away.
    SavedCard {
        /// [`SavedCard::payment`](crate::reservations::SavedCard::payment).
        card: PaymentId,
        /// The number of card payments that the reservation has received. A restored reservation that orders the charge again gives it
        /// another id and the same key. The bank keeps the key in the intent's metadata, because its idempotency keys expire in a day.
        key: u32,
    },
    /// See [`RecordPayment`](crate::reservations::RecordPayment).
    AtHotel {
        method: HotelMethod,
        mode: BankMode,
        invoice: Option<InvoiceId>,
        /// The user or client that took the money.
        by: String,
    },
}

/// An open payment is in the way of another one. If it was lost, or has ended without money, the answer is
/// [`PaymentFailed`](crate::reservations::PaymentFailed): a loss of data must not leave a reservation unpayable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = Access::services(&["reservations"]))]
pub struct CheckOpenPayment {
    pub payment: PaymentId,
    pub reservation: ReservationId,
}
