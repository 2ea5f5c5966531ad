//! The objects in the bank's responses, with the fields that are read. Unknown fields are ignored.

use contracts::payments::{BankCard, FoundRefund, IntentSnapshot, IntentState, RefundReason, RefundStatus};
use domain::{PaymentId, RefundId, ReservationId};
use protocol::{Timestamp, codec};
use serde::Deserialize;
use std::collections::BTreeMap;

use super::minor::from_bank;
use super::refunds::ListedRefund;

/// A PaymentIntent or a SetupIntent.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct Intent {
    pub id: String,
    #[serde(default)]
    pub status: String,
    #[serde(default)]
    pub amount: i64,
    pub amount_received: Option<i64>,
    #[serde(default)]
    pub currency: String,
    pub livemode: Option<bool>,
    pub next_action: Option<NextAction>,
    #[serde(alias = "last_setup_error")]
    pub last_payment_error: Option<PaymentError>,
    /// An id, or the object if the request expanded it.
    pub payment_method: Option<serde_json::Value>,
    /// An id.
    pub customer: Option<serde_json::Value>,
    /// Seconds since 1970.
    #[serde(default)]
    pub created: i64,
    pub metadata: Option<BTreeMap<String, String>>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct NextAction {
    pub redirect_to_url: Option<RedirectToUrl>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct RedirectToUrl {
    pub url: Option<String>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct PaymentMethod {
    pub card: Card,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct Card {
    pub brand: Option<String>,
    pub last4: Option<String>,
}

/// Why the last attempt failed.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct PaymentError {
    pub code: Option<String>,
    pub decline_code: Option<String>,
}

/// A Refund.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct BankRefund {
    pub id: String,
    pub amount: i64,
    pub currency: String,
    /// Seconds since 1970.
    pub created: i64,
    pub metadata: Option<BTreeMap<String, String>>,
    pub status: Option<String>,
    /// An id.
    pub payment_intent: Option<serde_json::Value>,
}

/// A Customer. Recovery records and epochs are customers too.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct Customer {
    pub id: String,
    /// Seconds since 1970.
    #[serde(default)]
    pub created: i64,
    pub metadata: Option<BTreeMap<String, String>>,
}

/// One page of a list.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct List<T> {
    pub data: Vec<T>,
    #[serde(default)]
    pub has_more: bool,
}

/// An object of a list that the bank pages by id.
pub(super) trait Listed {
    /// The bank's id, and the time of its creation in seconds since 1970.
    fn position(&self) -> (&str, i64);
}

impl Listed for Intent {
    fn position(&self) -> (&str, i64) {
        (&self.id, self.created)
    }
}

impl Listed for BankRefund {
    fn position(&self) -> (&str, i64) {
        (&self.id, self.created)
    }
}

impl Listed for Customer {
    fn position(&self) -> (&str, i64) {
        (&self.id, self.created)
    }
}

/// The body of an error response.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct ErrorBody {
    pub error: ErrorObject,
}

#[derive(Debug, Clone, Default, Deserialize)]
pub(super) struct ErrorObject {
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub code: Option<String>,
    pub decline_code: Option<String>,
    pub message: Option<String>,
    #[serde(alias = "setup_intent")]
    pub payment_intent: Option<Box<Intent>>,
}

impl Intent {
    /// Converts the intent for the state machine.
    pub fn snapshot(&self) -> IntentSnapshot {
        let currency = self.currency.to_ascii_uppercase();
        let amount = |minor: i64| from_bank(minor, &currency).unwrap_or(-1);
        let state = self.state();
        // If a server omits `amount_received`, assume that a successful intent received the full amount.
        let received =
            self.amount_received.unwrap_or(if state == IntentState::Succeeded { self.amount } else { 0 });
        IntentSnapshot {
            intent: self.id.clone(),
            state,
            amount: amount(self.amount),
            received: amount(received),
            livemode: self.livemode.unwrap_or_default(),
            method: self.method(),
            card: self.card(),
            currency,
        }
    }

    /// The payment and reservation ids in its metadata; `None` if another store or program created the
    /// intent.
    pub fn names(&self, installation: &str) -> Option<(PaymentId, ReservationId)> {
        let metadata = self.metadata.as_ref()?;
        let is_own = metadata.get("installation").is_some_and(|name| name == installation);
        is_own.then_some((metadata.get("payment")?.parse().ok()?, metadata.get("reservation")?.parse().ok()?))
    }

    fn state(&self) -> IntentState {
        match (self.status.as_str(), &self.last_payment_error) {
            ("succeeded", _) => IntentState::Succeeded,
            ("canceled", _) => IntentState::Canceled,
            ("requires_action" | "requires_source_action", _) => {
                let redirect = self.next_action.as_ref().and_then(|action| action.redirect_to_url.as_ref());
                IntentState::RequiresAction {
                    redirect_url: redirect.and_then(|redirect| redirect.url.clone()),
                }
            }
            ("requires_confirmation", _) => IntentState::Unconfirmed,
            ("requires_payment_method" | "requires_source", Some(error)) => IntentState::Failed {
                code: decline_code_of(error.code.as_deref(), error.decline_code.as_deref()),
            },
            ("requires_payment_method" | "requires_source", None) => IntentState::Unconfirmed,
            // `processing`, `requires_capture` and unknown statuses: wait for the bank to report an outcome.
            (_, _) => IntentState::Processing,
        }
    }

    fn card(&self) -> Option<BankCard> {
        let method = self.payment_method.as_ref()?;
        let hash = |fingerprint: &str| codec::hash128(&[fingerprint.as_bytes()]) as u64;
        Some(BankCard {
            customer: self.customer.as_ref()?.as_str()?.to_owned(),
            payment_method: method.as_str().or(method["id"].as_str())?.to_owned(),
            fingerprint: method["card"]["fingerprint"].as_str().map(hash),
        })
    }

    fn method(&self) -> Option<String> {
        let PaymentMethod { card } = PaymentMethod::deserialize(self.payment_method.as_ref()?).ok()?;
        let brand = card.brand?;
        let last4 = card.last4?;
        let digits = last4.len() == 4 && last4.bytes().all(|byte| byte.is_ascii_digit());
        digits.then(|| format!("{} •••• {last4}", brand_name(&brand)))
    }
}

impl BankRefund {
    pub fn status(&self) -> RefundStatus {
        match self.status.as_deref() {
            Some("succeeded") | None => RefundStatus::Succeeded,
            Some("failed" | "canceled") => RefundStatus::Failed,
            // `pending`, `requires_action` and unknown statuses.
            Some(_) => RefundStatus::Pending,
        }
    }

    /// The refund with the payment id from its metadata or, failing that, its intent.
    pub fn listed(&self) -> Option<ListedRefund> {
        let value = |key: &str| Some(self.metadata.as_ref()?.get(key)?.as_str());
        let listed = |refund, reason| FoundRefund {
            refund,
            // The refund of a mismatched capture may have an amount that is invalid in its currency.
            amount: from_bank(self.amount, &self.currency.to_ascii_uppercase()).unwrap_or(self.amount),
            status: self.status(),
            reason,
            created_at: Timestamp(self.created.saturating_mul(1000)),
        };
        let payment = value("payment").and_then(|id| id.parse::<PaymentId>().ok());
        if let Some((payment, refund)) =
            payment.zip(value("refund").and_then(|id| id.parse::<RefundId>().ok()))
        {
            let reason = reason_of(value("reason").unwrap_or_default());
            return Some(ListedRefund::Own(payment, listed(refund, reason)));
        }
        let intent = self.payment_intent.as_ref()?.as_str()?.to_owned();
        // The id is derived from the bank's, so that the refund is recorded only once.
        let id = RefundId(codec::hash128(&[self.id.as_bytes()]));
        Some(ListedRefund::AtBank(intent, listed(id, RefundReason::AtBank)))
    }
}

/// The reason with the code in a refund's metadata.
fn reason_of(code: &str) -> RefundReason {
    let known = [
        RefundReason::Cancelled,
        RefundReason::TooLate,
        RefundReason::BankMismatch,
        RefundReason::BookingLost,
        RefundReason::Changed,
    ];
    known
        .into_iter()
        .find(|reason| reason.into_str() == code)
        .unwrap_or(RefundReason::Requested(String::new()))
}

/// The most specific code: the issuer's decline code if there is one, otherwise the bank's code.
pub(super) fn decline_code_of(code: Option<&str>, decline_code: Option<&str>) -> String {
    let specific = decline_code.filter(|code| !code.is_empty() && *code != "generic_decline");
    let code = specific.or(code).unwrap_or("card_declined");
    let plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
    // Anything but a plain code is replaced.
    if code.len() <= 64 && code.bytes().all(plain) { code.to_owned() } else { "card_declined".to_owned() }
}

fn brand_name(brand: &str) -> &str {
    match brand {
        "visa" => "Visa",
        "mastercard" => "Mastercard",
        "amex" | "american_express" => "American Express",
        "discover" => "Discover",
        "diners" | "diners_club" => "Diners Club",
        "jcb" => "JCB",
        "unionpay" => "UnionPay",
        _ => "Card",
    }
}
