//! Recovery records at the bank. After a loss of data, only they show that a guest no longer owes what the restored booking would charge.

use domain::{PaymentId, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

/// A record at the bank of an event in a booking that has a saved card or a card payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoveryRecord {
    pub reservation: ReservationId,
    /// The payment that saved the card, or else the first by card. A finding about the recovery record has this id.
    pub payment: PaymentId,
    pub kind: RecoveryRecordKind,
}

/// The event of a [`RecoveryRecord`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecoveryRecordKind {
    Cancelled {
        /// All fees that the guest owes, those of earlier changes included, in minor units.
        fee: i64,
    },
    /// The saved card owes another amount: the stay has changed, a no-show was undone, or the desk has settled a part.
    Changed {
        /// See [`Reservation::changes_at_bank`](crate::reservations::Reservation::changes_at_bank).
        number: u16,
    },
}

/// From `reservations`: writes a recovery record at the bank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.record.reservation.slot()), access = Access::services(&["reservations"]))]
pub struct WriteRecoveryRecord {
    pub record: RecoveryRecord,
}

/// The bank has a recovery record that its reservation lacks. `reservations` gets the payments of the reservation, and then the recovery record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.record.reservation.slot()), access = Access::services(&["payments"]))]
pub struct EnterRecoveryRecord {
    pub record: RecoveryRecord,
}
