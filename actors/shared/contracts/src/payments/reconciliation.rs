//! Reconciliation of the bank, `payments` and `reservations`. A group that was recovered from a replica that lagged, or restored
//! from a backup, lacks data that the others have.
//!
//! Each shard of both services stores the instant up to which its state was compared. A rolled-back state has an earlier
//! instant, so the next pass begins there, whatever caused the rollback.

use domain::{HotelId, Money, PaymentId, RefundId, ReservationId};
use protocol::{Access, Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::RefundSums;
use super::{BankMode, FindingOutcome, IntentSnapshot, Payable, PaymentCursor, RefundReason, RefundStatus};

/// The most objects that one page of a comparison has.
pub const PAGE_MAX: u32 = 100;

/// How far a shard that was never compared looks back, in seconds.
const FIRST_PASS_SECS: i64 = 30 * 24 * 3600;

/// From when on a shard is compared that was last compared until `until`.
pub fn reconcile_from(until: Option<Timestamp>, now: Timestamp) -> Timestamp {
    until.unwrap_or(now.plus_secs(-FIRST_PASS_SECS))
}

/// How far a shard was compared. Each shard stores it with its state, so that a state that was set back tells that it was.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reconciled {
    /// Changes before this instant were compared; `None`: none were.
    pub until: Option<Timestamp>,
    /// The [`Pass::until`] of the pass in progress, which identifies it.
    pub pass: Option<Timestamp>,
}

impl Reconciled {
    /// Begins a pass, unless it leaves out something that this shard was never compared for.
    pub fn begin(&mut self, from: Timestamp, until: Timestamp, now: Timestamp) {
        self.pass = (reconcile_from(self.until, now) >= from).then_some(until);
    }

    /// Completes a pass. Does nothing if the state was set back since the pass began: changes were lost that it may have seen, and
    /// the next pass begins earlier.
    pub fn complete(&mut self, until: Timestamp) {
        if self.pass == Some(until) {
            *self = Self { until: Some(until), pass: None };
        }
    }

    /// How far two shards were compared that become one.
    #[must_use]
    pub fn common(self, other: Self) -> Self {
        Self { until: self.until.min(other.until), pass: self.pass.filter(|pass| other.pass == Some(*pass)) }
    }
}

/// Only the effects of this service send it.
const OWN: Access = Access::services(&["payments"]);

/// A pass over everything that changed in a period, on each of the three sides.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pass {
    pub from: Timestamp,
    /// Later changes may be in progress.
    pub until: Timestamp,
    pub step: PassStep,
    /// Whether something may differ that is in progress: the next pass begins where this one began.
    pub again: bool,
}

/// The next page of a [`Pass`], in the order of the steps. `after` is the last object of the page before it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassStep {
    /// Intents that the bank has and this service lacks.
    Intents { after: Option<String> },
    /// Refunds that the bank has and this service lacks.
    Refunds { after: Option<String> },
    /// Captured payments, compared with their reservations.
    Payments { after: Option<PaymentCursor> },
    /// Paid reservations whose payment this service lacks.
    Reservations { after: Option<(Timestamp, ReservationId)> },
}

/// Begins the reconciliation of this store, unless it has begun. Safe to repeat at any time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = OWN)]
pub struct StartReconciliation;

/// How far the pass has come.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = OWN)]
pub struct PassAdvanced {
    /// Where it continues; `None`: it is complete, and another one follows.
    pub pass: Option<Pass>,
    /// The pause before the next page, in seconds.
    pub pause_secs: u32,
}

/// A pass begins that compares the changes between `from` and `until`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct BeginPass {
    /// Any slot of the shard.
    pub slot: Slot,
    pub from: Timestamp,
    pub until: Timestamp,
}

/// The pass that compares the changes up to `until` is complete. See [`Reconciled::complete`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct MarkReconciled {
    /// Any slot of the shard.
    pub slot: Slot,
    pub until: Timestamp,
}

/// Reads up to which instant each shard was compared; `None`: never.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<Timestamp>, route = Route::AllShards, access = OWN)]
pub struct GetReconciledUntil;

/// An object of the bank, or a payment that a reservation names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Recorded {
    Intent {
        payment: PaymentId,
        /// The bank's id.
        intent: String,
        /// Whether the bank has charged it.
        charged: bool,
    },
    Refund {
        payment: PaymentId,
        refund: RefundId,
    },
    Payment(PaymentId),
}

impl Recorded {
    /// The payment, which determines the shard.
    pub const fn payment(&self) -> PaymentId {
        match self {
            Self::Intent { payment, .. } | Self::Refund { payment, .. } | Self::Payment(payment) => *payment,
        }
    }
}

/// Reads whether this service has recorded these objects, in their order. All are of one shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<bool>,
    route = self.objects.first().map_or(Route::SINGLE, |object| Route::Slot(object.payment().slot())),
    access = OWN,
)]
pub struct AreRecorded {
    pub objects: Vec<Recorded>,
}

/// The bank has an intent of a payment that this service lacks, or does not know as charged.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = OWN)]
pub struct EnterIntent {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    /// From the bank's own response.
    pub intent: IntentSnapshot,
    pub mode: BankMode,
    /// From `reservations`; `None` if the reservation does not exist.
    pub payable: Option<Payable>,
    /// When the bank created the intent.
    pub created_at: Timestamp,
    /// The hotel in the intent's metadata.
    pub hotel: Option<HotelId>,
    /// The guest's address there.
    pub address: Option<crate::privacy::AddressHash>,
}

/// A refund that the bank has and this service lacks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundRefund {
    pub refund: RefundId,
    /// Minor units of the payment's currency.
    pub amount: i64,
    pub status: RefundStatus,
    pub reason: RefundReason,
    /// When the bank created it.
    pub created_at: Timestamp,
}

/// A payment whose money was captured, as `reservations` has to know it. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CapturedPayment {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub captured: Money,
    pub refunds: RefundSums,
    /// Whether a refund was made because the reservation was cancelled or the guest did not arrive.
    pub cancelled: bool,
    /// When the payment changed last.
    pub changed_at: Timestamp,
    /// The version that this is.
    pub version: u64,
}

impl CapturedPayment {
    /// The part that the hotel has kept.
    pub const fn left(&self) -> i64 {
        self.captured.amount.saturating_sub(self.refunds.sent()).saturating_sub(self.refunds.failed)
    }
}

/// Lists the captured payments that changed in a period, in the order of their changes: from every shard one page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<CapturedPayment>, route = Route::AllShards, access = OWN)]
pub struct ListCaptured {
    pub from: Timestamp,
    pub until: Timestamp,
    /// The last payment of the page before, with the time of its change.
    pub after: Option<PaymentCursor>,
}

/// A captured payment and its reservation differ: the current state of the payment is sent to `reservations`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = OWN)]
pub struct PaymentDiffers {
    pub payment: PaymentId,
    /// The version that was compared. If the payment has changed since, nothing is done: it is compared again later.
    pub version: u64,
}

/// A reservation is paid by a payment that neither this service nor the bank has. Ignored if the state was set back since the pass
/// began: the bank may have the payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = OWN)]
pub struct PaymentMissing {
    /// The [`Pass::until`] of the pass that has found it.
    pub pass: Timestamp,
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: HotelId,
}

/// From `reservations`: the outcome of [`crate::reservations::ReconcilePayment`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = Access::services(&["reservations"]))]
pub struct PaymentReconciled {
    pub payment: PaymentId,
    pub outcome: FindingOutcome,
}

/// From `reservations`: a captured payment pays for nothing, because its reservation or its change of a stay was lost, or the rooms
/// are gone. Only staff can tell whether the guest still wants to stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = Access::services(&["reservations"]))]
pub struct PaymentUnmatched {
    pub payment: PaymentId,
}

/// This instance of the store takes over from all with an earlier epoch. The reply is its epoch, which never decreases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<Timestamp>, route = Route::SINGLE, access = OWN)]
pub struct RecordEpoch {
    pub epoch: Timestamp,
}

/// Reads the epoch of this instance of the store; `None` if it has never taken over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<Timestamp>, route = Route::SINGLE, access = OWN)]
pub struct GetEpoch;
