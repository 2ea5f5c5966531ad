//! Reconciliation with `payments`, which directs it. See [`crate::payments::Pass`].

use domain::{HotelId, PaymentId, ReservationId};
use protocol::{Access, Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::Status;
use crate::payments::{CapturedPayment, Payable, ReconciledUntil, RecoveryRecord, RecoveryRecordKind};

/// Only `payments` sends it.
const BILLING: Access = Access::services(&["payments"]);

/// The current state of a captured payment whose reservation differs. The reservation is confirmed, cancelled again or updated; if
/// the payment can pay for no reservation, it is refunded. Answered by the event [`crate::payments::PaymentReconciled`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.reservation.slot()), access = BILLING)]
pub struct ReconcilePayment {
    pub payment: CapturedPayment,
}

/// A pass begins that compares the changes between `from` and `until`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = BILLING)]
pub struct BeginPass {
    /// Any slot of the shard.
    pub slot: Slot,
    pub from: Timestamp,
    pub until: Timestamp,
}

/// The pass that compares the changes up to `until` is complete. See [`crate::payments::Reconciled::complete`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = BILLING)]
pub struct MarkReconciled {
    /// Any slot of the shard.
    pub slot: Slot,
    pub until: Timestamp,
}

/// The pass that compares the changes up to `until` has caught up with the bank: the amounts that became due meanwhile are collected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = BILLING)]
pub struct ResumeCharges {
    /// Any slot of the shard.
    pub slot: Slot,
    pub until: Timestamp,
}

/// The charge of a saved card was not made, because data was lost. Unlike after a failure, the guest is not asked to pay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = BILLING)]
pub struct ChargePostponed {
    pub reservation: ReservationId,
    pub payment: PaymentId,
}

/// The bank has a recovery record that its reservation may lack. If it does, the answer is the event [`crate::payments::ReportFinding`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.record.reservation.slot()), access = BILLING)]
pub struct ReconcileRecoveryRecord {
    pub record: RecoveryRecord,
}

/// Reads the states of the reservations of payments, in their order; `None` for one that does not exist. All are of one shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<Option<BookingState>>,
    route = self.payments.first().map_or(Route::SINGLE, |(reservation, _)| Route::Slot(reservation.slot())),
    access = BILLING,
)]
pub struct GetBookingStates {
    pub payments: Vec<(ReservationId, PaymentId)>,
}

/// The facts of a reservation that are compared with the saved cards and the recovery records at the bank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingState {
    pub status: Status,
    pub was_confirmed: bool,
    /// Also if a portal has reinstated it since, or its lost cancellation was left to staff.
    pub was_cancelled: bool,
    /// Whether the payment saves a card, and the shard has lost nothing since it was opened.
    pub is_card_since_loss: bool,
    /// The number of the latest change that was made, or found to be lost.
    pub change: u16,
    pub updated_at: Timestamp,
}

impl BookingState {
    /// Whether the event of a recovery record is missing.
    pub const fn lacks(&self, kind: RecoveryRecordKind) -> bool {
        match kind {
            RecoveryRecordKind::Cancelled { .. } => !self.was_cancelled,
            RecoveryRecordKind::Changed { number } => !self.was_cancelled && self.change < number,
        }
    }
}

/// Reads how far each shard was compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReconciledUntil, route = Route::AllShards, access = BILLING)]
pub struct GetReconciledUntil;

/// Reads which of these payments their reservations do not agree with. All reservations are of one shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Compared,
    route = self.payments.first().map_or(Route::SINGLE, |payment| Route::Slot(payment.reservation.slot())),
    access = BILLING,
)]
pub struct CompareCaptured {
    pub payments: Vec<CapturedPayment>,
    /// A reservation that changed later may be in progress: it cannot differ yet.
    pub until: Timestamp,
}

/// The reply to [`CompareCaptured`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compared {
    /// The payments that their reservations do not agree with.
    pub differing: Vec<PaymentId>,
    /// Whether there are others that may differ, and have to be compared again later.
    pub in_progress: bool,
}

/// A reservation and its accepted payments.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaidReservation {
    pub reservation: ReservationId,
    pub hotel: HotelId,
    pub payments: Vec<PaymentId>,
    /// When the reservation changed last.
    pub changed_at: Timestamp,
}

/// Lists the paid reservations that changed in a period, in the order of their changes: from every shard one page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<PaidReservation>, route = Route::AllShards, access = BILLING)]
pub struct ListPaid {
    pub from: Timestamp,
    pub until: Timestamp,
    /// The last reservation of the page before, with the time of its change.
    pub after: Option<(Timestamp, ReservationId)>,
}

/// Reads the receipt data of a reservation, whatever its status. For a payment that has to be entered again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Payable, route = Route::Slot(self.reservation.slot()), access = BILLING)]
pub struct GetReceiptDetails {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    /// The amount of its intent at the bank, in minor units.
    pub amount: i64,
}
