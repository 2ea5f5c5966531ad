//! Reconciliation of the bank, `payments` and `reservations`.
//!
//! A group that was restored from a backup, or recovered from a lagging replica, lacks data that the others
//! still have. To detect this, each shard of both services stores the time up to which it has been
//! reconciled. That time is rolled back with the rest of the state. For example, if a shard reconciled up to
//! 12:00 is restored from a backup that was reconciled up to 09:00, the next pass starts at 09:00.
//!
//! A rolled-back state also has a new generation, and charges no saved card until a pass has caught up with
//! the bank.

use domain::{HotelId, Money, PaymentId, RefundId, ReservationId};
use protocol::{Access, LostPeriod, Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::{
    BankMode, FROM_RESERVATIONS, FindingOutcome, IntentSnapshot, OWN, Payable, PaymentCursor, RefundReason,
    RefundStatus,
};
use super::{Dispute, EnteredPayment, RefundSums};

/// The maximum number of objects in one page of a pass.
pub const PAGE_MAX: u32 = 100;

/// How far back a shard's first pass looks, in seconds.
const FIRST_PASS_SECS: i64 = 30 * 24 * 3600;

/// The start of the next pass for a shard that is reconciled up to `until`.
pub fn reconcile_from(until: Option<Timestamp>, now: Timestamp) -> Timestamp {
    until.unwrap_or(now.plus_secs(-FIRST_PASS_SECS))
}

/// A shard's reconciliation progress. It is stored with the shard's state, so it reveals a rollback.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reconciled {
    /// Changes before this time have been reconciled; `None` before the first pass.
    pub until: Option<Timestamp>,
    /// The [`Pass::until`] of the pass in progress, which identifies it.
    pub pass: Option<Timestamp>,
    /// The last generation of the state for which a pass has caught up with the bank.
    pub generation: u32,
    /// The generation in which the pass in progress began.
    pub pass_generation: u32,
    /// In `reservations`, from a loss of data until the lost bookings hold their rooms: when online sales resume in any case.
    pub sales_resume_at: Option<Timestamp>,
    /// In `payments`: the period of its last loss of data.
    pub lost: Option<LostPeriod>,
}

impl Reconciled {
    /// Begins a pass. The pass does not count for this shard if `from` is later than its unreconciled period
    /// begins, because that would leave a gap.
    pub fn begin(&mut self, from: Timestamp, until: Timestamp, now: Timestamp, generation: u32) {
        self.pass = (reconcile_from(self.until, now) >= from).then_some(until);
        self.pass_generation = generation;
    }

    /// Whether the state was rolled back, and so may lack charges or cancellations that the bank has.
    /// `generation` is the state's current one.
    pub const fn is_set_back(self, generation: u32) -> bool {
        self.generation != generation
    }

    /// Treats the state as rolled back, until a pass that begins after now has caught up.
    pub const fn set_back(&mut self, generation: u32) {
        (self.generation, self.pass) = (generation.wrapping_sub(1), None);
    }

    /// The reply of a shard with this generation to [`GetReconciledUntil`].
    pub const fn reply(self, generation: u32) -> ReconciledUntil {
        ReconciledUntil {
            until: self.until,
            is_set_back: self.is_set_back(generation),
            lacks_lost_bookings: self.sales_resume_at.is_some(),
            lost: if self.is_set_back(generation) { self.lost } else { None },
        }
    }

    /// Records that the pass has caught up with the bank. This does not cover a generation that began during
    /// the pass.
    pub fn catch_up(&mut self, until: Timestamp) {
        if self.pass == Some(until) {
            self.generation = self.pass_generation;
        }
    }

    /// Completes a pass. Does nothing if the state was rolled back during the pass: changes that the pass had
    /// already compared may be lost, so the next pass must start earlier.
    pub fn complete(&mut self, until: Timestamp) {
        if self.pass == Some(until) {
            (self.until, self.pass) = (Some(until), None);
        }
    }

    /// The progress of two merged shards: the earlier of the two.
    #[must_use]
    pub fn common(self, other: Self) -> Self {
        Self {
            until: self.until.min(other.until),
            pass: self.pass.filter(|pass| other.pass == Some(*pass)),
            generation: self.generation.min(other.generation),
            pass_generation: self.pass_generation.min(other.pass_generation),
            sales_resume_at: self.sales_resume_at.max(other.sales_resume_at),
            lost: self.lost.or(other.lost),
        }
    }
}

/// One comparison of everything that changed in a period at the bank, in `payments` and in `reservations`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pass {
    pub from: Timestamp,
    /// The end of the period. Later changes may still be in progress.
    pub until: Timestamp,
    pub step: PassStep,
    /// Whether something was still in progress and may yet differ. If so, the next pass starts from the same
    /// time as this one.
    pub again: bool,
    /// Whether it ends with [`ResumeCharges`], because a shard was rolled back.
    pub catches_up: bool,
    /// The number of failed attempts at the next page.
    pub attempts: u8,
    /// The abandoned steps, each with its error.
    pub failed: Vec<(PassStep, String)>,
    /// Whether it began before a take-over. The original may still be charging cards, so charges do not resume.
    pub is_before_take_over: bool,
}

impl Pass {
    /// A pass before its first page.
    pub const fn new(from: Timestamp, until: Timestamp, catches_up: bool) -> Self {
        Self {
            from,
            until,
            step: PassStep::Intents { after: None },
            again: false,
            catches_up,
            attempts: 0,
            failed: Vec::new(),
            is_before_take_over: false,
        }
    }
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
    /// After a loss of data in `reservations`: lost bookings hold their rooms, and online sales resume.
    LostBookings,
}

/// Starts periodic reconciliation for this store, unless it is already running. Safe to repeat. `reservations`
/// sends it after a loss of data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["payments", "reservations"]))]
pub struct StartReconciliation;

/// Reports the progress of the pass.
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

/// Begins a pass over the changes between `from` and `until`.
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

/// Reads each shard's reconciliation progress.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReconciledUntil, route = Route::AllShards, access = OWN)]
pub struct GetReconciledUntil;

/// See [`Reconciled`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReconciledUntil {
    pub until: Option<Timestamp>,
    pub is_set_back: bool,
    /// See [`Reconciled::sales_resume_at`].
    pub lacks_lost_bookings: bool,
    /// [`Reconciled::lost`], while the shard is set back.
    pub lost: Option<LostPeriod>,
}

/// An object at the bank, or a payment that a reservation refers to.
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

/// Reads whether each object is recorded here, in the order given. All must belong to the same shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<bool>,
    route = self.objects.first().map_or(Route::SINGLE, |object| Route::Slot(object.payment().slot())),
    access = OWN,
)]
pub struct AreRecorded {
    pub objects: Vec<Recorded>,
}

/// Restores a payment from an intent at the bank that is missing here, or is not recorded as charged.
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
    /// The hash of the guest's email address in that metadata.
    pub address: Option<crate::privacy::AddressHash>,
    /// The account that has the intent; `None`: the server's.
    pub account: Option<super::BankAccountId>,
    /// The rooms in the intent's metadata.
    pub booked: Vec<super::BookedRooms>,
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
    /// Whether this is a failed dashboard refund. It moved no money, so it is ignored unless already
    /// recorded.
    pub fn is_void(&self) -> bool {
        self.reason == RefundReason::AtBank && self.status == RefundStatus::Failed
    }
}

/// The state of a captured payment that `reservations` must agree with. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CapturedPayment {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub captured: Money,
    pub refunds: RefundSums,
    pub paid_out: Vec<super::PaidOut>,
    /// Whether a refund was made because the reservation was cancelled or the guest did not arrive.
    pub cancelled: bool,
    /// `None` for a payment by card.
    pub entered: Option<EnteredPayment>,
    /// When the payment last changed.
    pub changed_at: Timestamp,
    /// The payment's version.
    pub version: u64,
    pub paid_at: Timestamp,
    /// The time and the amount of each refund that has not failed, except moved credit.
    pub refunded_at: Vec<(Timestamp, i64)>,
}

impl CapturedPayment {
    pub fn is_voided(&self) -> bool {
        self.entered.as_ref().is_some_and(|entered| entered.is_voided)
    }

    /// The captured amount less refunds and lost disputes; 0 if it was voided.
    pub fn left(&self) -> i64 {
        if self.is_voided() { 0 } else { self.captured.amount.saturating_sub(self.refunds.returned()).max(0) }
    }
}

/// Lists the captured payments that changed in a period, ordered by time of change. Every shard returns one
/// page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<CapturedPayment>, route = Route::AllShards, access = OWN)]
pub struct ListCaptured {
    pub from: Timestamp,
    pub until: Timestamp,
    /// The last payment of the previous page, with its time of change.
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

/// A reservation refers to a payment that neither this service nor the bank has. Ignored if the state was
/// rolled back during the pass, because the bank may then have the payment after all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = OWN)]
pub struct PaymentMissing {
    /// The [`Pass::until`] of the pass that found it.
    pub pass: Timestamp,
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: HotelId,
}

/// From `reservations`: the outcome of [`crate::reservations::ReconcilePayment`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct PaymentReconciled {
    pub payment: PaymentId,
    pub outcome: FindingOutcome,
}

/// From `reservations`: a captured payment matches no booking, because the reservation or the change of stay
/// was lost, or the rooms are no longer available. Staff have to find out whether the guest still wants to
/// stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct PaymentUnmatched {
    pub payment: PaymentId,
}

/// Makes this instance of the store take over from all instances with an earlier epoch. The reply is its
/// epoch, which never decreases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<Timestamp>, route = Route::SINGLE, access = OWN)]
pub struct RecordEpoch {
    pub epoch: Timestamp,
}

/// Reads the epoch of this instance of the store; `None` if it has never taken over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<Timestamp>, route = Route::SINGLE, access = OWN)]
pub struct GetEpoch;
