//! Disputes: a cardholder has asked their card issuer to reverse a payment. Staff respond in the bank's
//! dashboard.

use domain::{Money, PaymentId};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{OWN, REFUNDERS};

/// The maximum number of disputes recorded per payment.
pub const DISPUTES_MAX: usize = 8;

/// The status of a dispute. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::Display, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum DisputeStatus {
    NeedsResponse,
    UnderReview,
    Won,
    /// The cardholder keeps the money. The issuer can still decide for the hotel later.
    Lost,
    /// Ended without a decision, and no money moved.
    Closed,
}

impl DisputeStatus {
    pub const fn is_open(self) -> bool {
        matches!(self, Self::NeedsResponse | Self::UnderReview)
    }
}

/// A dispute as reported by the bank.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    /// The bank's id.
    pub reference: String,
    /// The bank's code for the cardholder's claim: `fraudulent`, `product_not_received`, …
    pub reason: String,
    pub state: DisputeState,
    /// Whether the bank has taken the amount from the hotel's balance.
    pub is_withdrawn: bool,
    pub created_at: Timestamp,
}

/// The part of a [`Dispute`] that a reservation shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DisputeState {
    pub amount: Money,
    pub status: DisputeStatus,
    /// An inquiry only asks for information, and moves no money. It can become a chargeback.
    pub is_inquiry: bool,
    /// The deadline for evidence, while a response is needed.
    pub respond_by: Option<Timestamp>,
}

impl DisputeState {
    /// Whether the bank refuses to refund the payment.
    pub const fn blocks_refunds(self) -> bool {
        self.status.is_open() && !self.is_inquiry
    }

    /// A sort key, most urgent first: open disputes come first, ordered by deadline.
    pub fn urgency(&self) -> (bool, Timestamp) {
        (!self.status.is_open(), self.respond_by.unwrap_or(Timestamp(i64::MAX)))
    }
}

/// The disputes of a payment. Amounts are in minor units. A cardholder can also dispute an amount that was refunded.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DisputeSums {
    /// The amount that the bank withholds until the disputes are decided.
    pub withheld: i64,
    /// The amount returned to the cardholder.
    pub lost: i64,
    /// Whether any of them [blocks refunds](DisputeState::blocks_refunds).
    pub blocks_refunds: bool,
    /// The most urgent one, or else the latest.
    pub current: Option<DisputeState>,
}

impl DisputeSums {
    /// Clamps the sums to the range that is possible for a payment of `captured`.
    #[must_use]
    pub fn bounded(self, captured: i64) -> Self {
        let bound = |sum: i64| sum.clamp(0, captured.max(0).saturating_mul(DISPUTES_MAX as i64));
        Self { withheld: bound(self.withheld), lost: bound(self.lost), ..self }
    }
}

/// Records the outcome of a dispute on an imported payment, which this server cannot track at the bank. Sent
/// by hotel staff or an administrator.
///
/// It applies to the most urgent open dispute. If none is open it applies to the latest, because a lost
/// dispute can still be won later.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = REFUNDERS)]
pub struct DecideDispute {
    pub payment: PaymentId,
    pub is_won: bool,
    /// Refused if the payment has another version.
    pub expect: Option<u64>,
}

/// Finds the payments for the given intents. Disputes and dashboard refunds refer only to an intent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<IntentPayment>, route = Route::AllShards, access = OWN)]
pub struct FindIntentPayments {
    /// At most [`super::PAGE_MAX`].
    pub intents: Vec<String>,
}

/// An intent and the payment that it belongs to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IntentPayment {
    pub intent: String,
    pub payment: PaymentId,
}
