//! Recovery records: notes at the bank that a booking was cancelled or changed.
//!
//! A backup can be older than a cancellation. Suppose a guest saves a card for a stay of 300 and then cancels
//! for free. If the store is restored to before the cancellation, the booking is active again and the card
//! would be charged 300. Reconciliation finds the recovery record at the bank and applies the cancellation
//! again.

use domain::{PaymentId, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{FROM_RESERVATIONS, OWN};

/// A record at the bank that a booking with a saved card or a card payment was cancelled or changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoveryRecord {
    pub reservation: ReservationId,
    /// The payment that saved the card, or else the first by card. A finding about the recovery record has this id.
    pub payment: PaymentId,
    pub kind: RecoveryRecordKind,
}

/// The event that a [`RecoveryRecord`] describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecoveryRecordKind {
    Cancelled {
        /// The total fees that the guest owes, including fees for earlier changes, in minor units.
        fee: i64,
    },
    /// The amount due from the saved card has changed: the stay was changed, a no-show was undone, or part
    /// was settled at the front desk.
    Changed {
        /// See [`Dues::changes_at_bank`](crate::reservations::Dues::changes_at_bank).
        number: u16,
    },
    /// Its cancellation was taken back. This counts as a change, and so does any later cancellation.
    Reinstated { number: u16 },
}

/// From `reservations`: writes a recovery record at the bank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.record.reservation.slot()), access = FROM_RESERVATIONS)]
pub struct WriteRecoveryRecord {
    pub record: RecoveryRecord,
}

/// The bank has a recovery record that the reservation is missing. Sends `reservations` the reservation's
/// payments, and then the recovery record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.record.reservation.slot()), access = OWN)]
pub struct EnterRecoveryRecord {
    pub record: RecoveryRecord,
}
