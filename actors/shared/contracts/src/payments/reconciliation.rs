//! Reconciliation of the bank, `payments` and `reservations`. A group that was recovered from a replica that lagged, or restored
//! from a backup, lacks data that the others have.
//!
//! Each shard of both services stores the instant up to which its state was compared. A rolled-back state has an earlier
//! instant, so the next pass begins there, whatever caused the rollback. It also has a new generation, and charges no saved
//! card until a pass has caught up with the bank.

use domain::{HotelId, Money, PaymentId, RefundId, ReservationId};
use protocol::{Access, Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::{BankMode, FindingOutcome, IntentSnapshot, Payable, PaymentCursor, RefundReason, RefundStatus};
use super::{Dispute, RefundSums};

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
    /// The last generation of the state for which a pass has caught up with the bank.
    pub generation: u32,
    /// The generation in which the pass in progress began.
    pub pass_generation: u32,
}

impl Reconciled {
    /// Begins a pass, unless it leaves out something that this shard was never compared for.
    pub fn begin(&mut self, from: Timestamp, until: Timestamp, now: Timestamp, generation: u32) {
        self.pass = (reconcile_from(self.until, now) >= from).then_some(until);
        self.pass_generation = generation;
    }

    /// Whether the state, which has this generation, may lack charges or cancellations that the bank has.
    pub const fn is_set_back(self, generation: u32) -> bool {
        self.generation != generation
    }

    /// The reply of a shard with this generation to [`GetReconciledUntil`].
    pub const fn reply(self, generation: u32) -> ReconciledUntil {
        ReconciledUntil { until: self.until, is_set_back: self.is_set_back(generation) }
    }

    /// The pass has caught up with the bank. That does not count for a generation that began during the pass.
    pub fn catch_up(&mut self, until: Timestamp) {
        if self.pass == Some(until) {
            self.generation = self.pass_generation;
        }
    }

    /// Completes a pass. Does nothing if the state was set back since the pass began: changes were lost that it may have seen, and
    /// the next pass begins earlier.
    pub fn complete(&mut self, until: Timestamp) {
        if self.pass == Some(until) {
            (self.until, self.pass) = (Some(until), None);
        }
    }

    /// How far two shards were compared that become one.
    #[must_use]
    pub fn common(self, other: Self) -> Self {
        Self {
            until: self.until.min(other.until),
            pass: self.pass.filter(|pass| other.pass == Some(*pass)),
            generation: self.generation.min(other.generation),
            pass_generation: self.pass_generation.min(other.pass_generation),
        }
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
    /// Whether it ends with [`ResumeCharges`], because a shard was set back.
    pub catches_up: bool,
    /// How often the next page has failed.
    pub attempts: u8,
    /// The steps that were given up, each with the reason.
    pub failed: Vec<(PassStep, String)>,
}

/// The next page of a [`Pass`]. `after` is the last object of the page before it.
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
    /// Cards that the bank has saved without a charge, and whose payments or bookings were lost.
    SavedCards { after: Option<String> },
    /// [Recovery records](super::RecoveryRecord) that their reservations lack.
    RecoveryRecords { after: Option<String> },
    /// Disputes that are new or have changed.
    Disputes { after: Option<String> },
}

/// Begins the reconciliation of this store, unless it has begun. Safe to repeat at any time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = OWN)]
pub struct StartReconciliation;

/// How far the pass has come.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = OWN)]
pub struct PassAdvanced {
    /// Where it continues; `None` between two passes.
    pub pass: Option<Pass>,
    /// The pause before the next page, in seconds.
    pub pause_secs: u32,
    /// Present if a pass has just ended.
    pub end: Option<PassEnd>,
}

/// How a pass ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassEnd {
    Succeeded,
    /// With the steps that failed, and why.
    Failed(String),
}

/// The outcome of the latest passes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReconciliationHealth {
    /// When the last pass succeeded, or else when the reconciliation was started.
    pub succeeded_at: Timestamp,
    /// When the last pass ended.
    pub ended_at: Option<Timestamp>,
    /// The passes that have failed since the last success.
    pub failures: u32,
    /// Why the last of them failed.
    pub why: String,
}

/// Reads the outcome of the latest passes; `None` until the reconciliation is started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<ReconciliationHealth>, route = Route::SINGLE, access = OWN)]
pub struct GetReconciliationHealth;

/// A pass begins that compares the changes between `from` and `until`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct BeginPass {
    /// Any slot of the shard.
    pub slot: Slot,
    pub from: Timestamp,
    pub until: Timestamp,
    /// See [`Pass::catches_up`]. The hotels' own accounts are then read from `from` too.
    pub catches_up: bool,
}

/// The pass that compares the changes up to `until` is complete. See [`Reconciled::complete`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct MarkReconciled {
    /// Any slot of the shard.
    pub slot: Slot,
    pub until: Timestamp,
}

/// The pass that compares the changes up to `until` has caught up with the bank. See [`Reconciled::catch_up`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct ResumeCharges {
    /// Any slot of the shard.
    pub slot: Slot,
    pub until: Timestamp,
}

/// Reads how far each shard was compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReconciledUntil, route = Route::AllShards, access = OWN)]
pub struct GetReconciledUntil;

/// See [`Reconciled`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReconciledUntil {
    pub until: Option<Timestamp>,
    pub is_set_back: bool,
}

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
    /// An intent that has saved a card without a charge.
    SavedCard {
        payment: PaymentId,
        /// The bank's id.
        intent: String,
    },
    /// A dispute in this state.
    Dispute {
        payment: PaymentId,
        dispute: Dispute,
    },
}

impl Recorded {
    /// The payment, which determines the shard.
    pub const fn payment(&self) -> PaymentId {
        match self {
            Self::Intent { payment, .. }
            | Self::Refund { payment, .. }
            | Self::Payment(payment)
            | Self::Dispute { payment, .. }
            | Self::SavedCard { payment, .. } => *payment,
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
    /// The account that has the intent; `None`: the server's.
    pub account: Option<super::BankAccountId>,
}

/// The bank has saved a card without a charge, and its payment or its booking was lost.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.found.payment.slot()), access = OWN)]
pub struct EnterSavedCard {
    pub found: EnterIntent,
    pub is_booking_lost: bool,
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

impl FoundRefund {
    /// Whether it was made in the bank's dashboard and has failed. If it is not recorded yet, it never is: it has moved no money.
    pub fn is_void(&self) -> bool {
        self.reason == RefundReason::AtBank && self.status == RefundStatus::Failed
    }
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
    /// If a refund names [lines](super::RequestRefund::lines): the amount and the lines of each that staff has requested, the oldest first.
    pub named: Vec<(i64, Vec<u32>)>,
    /// When the payment changed last.
    pub changed_at: Timestamp,
    /// The version that this is.
    pub version: u64,
}

impl CapturedPayment {
    /// The part that the hotel has kept.
    pub fn left(&self) -> i64 {
        self.captured.amount.saturating_sub(self.refunds.returned()).max(0)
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
