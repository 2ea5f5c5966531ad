//! Reports from the bank.

use domain::{PaymentId, RefundId};
use protocol::{Access, Personal, Request, Route, Slot, codec};
use serde::{Deserialize, Serialize};

use super::{Dispute, FoundRefund, OWN, RefundStatus};
use crate::scope;

/// The kind of bank that handles a store's payments. It never changes once it is [`Self::Live`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum BankMode {
    /// The sandbox bank: no money moves.
    Sandbox,
    /// A bank with Stripe's API and a test key: no money moves.
    Test,
    /// Real money.
    Live,
    /// No bank: guests pay at the hotel, with real money.
    None,
}

impl BankMode {
    /// Whether pages, mails and documents are marked TEST.
    pub const fn is_test(self) -> bool {
        match self {
            Self::Sandbox | Self::Test => true,
            Self::Live | Self::None => false,
        }
    }
}

/// Sets a shard's bank mode, unless it is already live. Test payments made with the previous bank are then
/// refunded without calling any bank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct SetBankMode {
    /// Any slot of the shard.
    pub slot: Slot,
    pub mode: BankMode,
}

/// Reads the kind of bank; `None` until it is set. Sent to every shard.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Option<BankMode>,
    route = Route::AllShards,
    access = Access::scopes(&[scope::CLUSTER_READ, scope::CLUSTER_MANAGE]).or_services(&["ui", "payments"]),
)]
pub struct GetBankMode;

/// A PaymentIntent as retrieved from the bank, or a SetupIntent, which has no amount. The content of a webhook is never trusted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IntentSnapshot {
    /// The bank's id.
    pub intent: String,
    pub state: IntentState,
    /// The requested amount, in minor units.
    pub amount: i64,
    /// ISO 4217, in capitals.
    pub currency: String,
    /// The received amount, in minor units.
    pub received: i64,
    /// Whether real money moves.
    pub livemode: bool,
    /// The masked card: `Visa •••• 4242`.
    pub method: Option<String>,
    /// Present if the card belongs to a customer of the bank.
    pub card: Option<BankCard>,
}

/// The bank's ids for a saved card. Each booking has its own Stripe customer, with no name or address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct BankCard {
    /// `cus_…`.
    pub customer: String,
    /// `pm_…`.
    pub payment_method: String,
    /// See [`SavedCard::fingerprint`](crate::reservations::SavedCard::fingerprint).
    pub fingerprint: Option<u64>,
}

/// The state of an intent at the bank.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum IntentState {
    /// Created, but not confirmed.
    Unconfirmed,
    /// The guest has to authenticate (3-D Secure).
    RequiresAction {
        /// The card issuer's authentication page.
        redirect_url: Option<String>,
    },
    Processing,
    Succeeded,
    Failed {
        /// The decline code.
        code: String,
    },
    Canceled,
}

/// A result from the bank, obtained by an effect of this service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum BankReport {
    /// An unconfirmed intent was created. Recorded before it is confirmed.
    IntentCreated {
        /// The bank's id.
        intent: String,
        mode: BankMode,
    },
    /// The current state of the intent.
    Intent(IntentSnapshot),
    /// No intent was created, and none will be.
    NoIntent {
        /// A stable code, see [`super::Failure::code`].
        code: String,
    },
    /// The current state of a refund.
    Refund { refund: RefundId, status: RefundStatus },
    /// The bank has refunds of this payment that are not recorded here.
    RefundsFound {
        refunds: Vec<FoundRefund>,
        /// The refund that was about to be created when these were found. It was not sent to the bank.
        instead_of: Option<RefundId>,
    },
    /// The intent was not confirmed, because the bank already made this charge before a data loss.
    ChargedBefore {
        /// The payment of the earlier intent: the same one, or another with the same [key](super::ChargeSavedCard::key).
        payment: PaymentId,
        intent: IntentSnapshot,
    },
    /// The current state of some disputes of the payment.
    Disputes(Vec<Dispute>),
}

/// From this service's own effects: the bank's report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = OWN)]
pub struct BankReported {
    pub payment: PaymentId,
    pub report: BankReport,
}

/// From the API, after it has verified a webhook's signature. The event only triggers retrieval of the intent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = BankEventReply,
    route = match self.payment {
        Some(payment) => Route::Slot(payment.slot()),
        // Without a payment any shard will do, as long as it is the same for every delivery of the event.
        None => Route::Slot(Slot::of(codec::hash128(&[self.event.as_bytes()]))),
    },
    access = OWN,
)]
pub struct BankEvent {
    /// The bank's id of the event.
    pub event: String,
    /// The bank's name for the type of the event.
    pub kind: String,
    /// Whether the event is about a refund rather than the payment itself.
    pub is_of_refund: bool,
    /// The payment in the intent's metadata, if it names one.
    pub payment: Option<PaymentId>,
    /// The bank's id of the intent, if the event is about one.
    pub intent: Option<String>,
}

impl BankEvent {
    pub fn is_of_dispute(&self) -> bool {
        self.kind.contains("dispute")
    }
}

/// The outcome of handling a bank event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BankEventReply {
    /// The event is about a known payment.
    Accepted,
    /// The event's intent is unknown. The event was stored for operators.
    Parked,
}
