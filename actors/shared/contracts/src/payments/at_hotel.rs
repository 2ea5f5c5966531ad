//! Payments that a hotel takes itself, for example in cash, with its card terminal or by bank transfer.

use domain::{Date, HotelMethod, InvoiceId, Payer, PaymentId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{FROM_RESERVATIONS, REFUNDERS};

/// The details of a payment that staff has entered. Only this server has them, so reconciliation passes them on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EnteredPayment {
    pub method: HotelMethod,
    /// The user or client that recorded it; `None` if it was imported.
    pub by: Option<String>,
    pub invoice: Option<InvoiceId>,
    pub payer: Option<Payer>,
    pub value_date: Option<Date>,
    pub is_voided: bool,
}

/// Takes back a payment that staff has entered by mistake and that has no refund. No money moves: its amount is due again, its receipt is
/// marked void, and no refund receipt is made. Repeating it changes nothing.
///
/// Voiding [moved credit](crate::reservations::MoveCredit) returns it to the booking that it came from, in the same turn.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = REFUNDERS)]
pub struct VoidPayment {
    pub payment: PaymentId,
    /// For staff. It must not be empty.
    pub reason: String,
    /// The right method, if only that was wrong. A new payment then takes this one's place.
    pub replace_with: Option<HotelMethod>,
    /// Refused if the payment has another version.
    pub expect: Option<u64>,
}

/// From `reservations`: the payment was voided, and this service has lost that in a recovery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct RestoreVoid {
    pub payment: PaymentId,
}
