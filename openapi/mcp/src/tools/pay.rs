//! Paying for a reservation: with a test card in a store with the sandbox bank, otherwise on a page. Card data never passes
//! through an assistant.

use rmcp::schemars::{self, JsonSchema};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::reservation::{self, Status};
use super::{Call, Effect};
use crate::endpoint::Visit;
use crate::money::Money;
use crate::problem::Failed;

/// Arguments of `pay_reservation`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PayReservation {
    /// The held reservation: `rsv_…`.
    reservation_id: String,
    /// The test card. `visa` by default.
    #[serde(default)]
    test_card: TestCard,
}

/// Some of the documented test cards of the sandbox bank.
#[derive(Debug, Clone, Copy, Default, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(inline)]
enum TestCard {
    /// The payment succeeds.
    #[default]
    Visa,
    /// The payment succeeds.
    Mastercard,
    /// The bank declines the card.
    Declined,
    /// The card has too little money.
    InsufficientFunds,
    /// The guest has to confirm the payment on a page of the bank.
    ThreeDSecure,
}

impl TestCard {
    fn payment_method(self) -> &'static str {
        match self {
            Self::Visa => "pm_card_visa",
            Self::Mastercard => "pm_card_mastercard",
            Self::Declined => "pm_card_chargeDeclined",
            Self::InsufficientFunds => "pm_card_chargeDeclinedInsufficientFunds",
            Self::ThreeDSecure => "pm_card_authenticationRequired",
        }
    }
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Payment {
    /// `succeeded`, `failed`, `requires_action` or `processing`.
    status: String,
    /// The charged amount.
    #[serde(skip_serializing_if = "Option::is_none")]
    amount: Option<String>,
    /// Why the payment has failed, such as `card_declined`.
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<String>,
    /// With `requires_action`: the page of the bank where the guest confirms the payment. Give them this link.
    #[serde(skip_serializing_if = "Option::is_none")]
    confirm_at: Option<String>,
    /// The next step.
    next_step: &'static str,
}

/// A payment of the REST API.
#[derive(Deserialize)]
struct Stored {
    status: String,
    amount: Option<i64>,
    currency: Option<String>,
    failure: Option<Failure>,
    next_action: Option<NextAction>,
}

#[derive(Deserialize)]
struct Failure {
    code: String,
}

#[derive(Deserialize)]
struct NextAction {
    redirect_url: String,
}

impl Call for PayReservation {
    const NAME: &'static str = "pay_reservation";
    const TITLE: &'static str = "Pay with a test card";
    const DESCRIPTION: &'static str = "Pays what is due for a reservation with a test card, or saves the card as a guarantee. This is a test store: no money \
        moves, and real cards are not accepted. Ask the guest first.";
    const EFFECT: Effect = Effect::Adds;
    type Reply = Payment;

    async fn call(self, visit: &Visit) -> Result<Payment, Failed> {
        let body = json!({
            "reservation_id": self.reservation_id, "payment_method": self.test_card.payment_method(),
        });
        let paid: Stored = visit.api.post(&["v1", "payments"], &body).await?;
        let next_step = match paid.status.as_str() {
            "succeeded" => {
                "Read the reservation. It is `confirmed` and the guest is emailed, unless it names a `next_step`."
            }
            "failed" => {
                "Nothing was charged, and the room is still held. Call the tool again with another card."
            }
            "requires_action" => {
                "Give the guest the link `confirm_at`. Then read the reservation: it is `confirmed` when the payment has succeeded."
            }
            _ => "Read the reservation in a few seconds: it is `confirmed` when the payment has succeeded.",
        };
        Ok(Payment {
            status: paid.status,
            amount: paid
                .amount
                .zip(paid.currency)
                .map(|(amount, currency)| Money { amount, currency }.text()),
            failure: paid.failure.map(|failure| failure.code),
            confirm_at: paid.next_action.map(|action| action.redirect_url),
            next_step,
        })
    }
}

/// Arguments of `get_payment_link`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct GetPaymentLink {
    /// The held reservation: `rsv_…`.
    reservation_id: String,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct PaymentLink {
    /// The page where the guest signs in and pays. Give them this link.
    url: String,
    /// The amount due.
    amount: String,
    /// The room is released at this instant unless it is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pay_before: Option<String>,
}

impl Call for GetPaymentLink {
    const NAME: &'static str = "get_payment_link";
    const TITLE: &'static str = "Get the link to pay";
    const DESCRIPTION: &'static str = "The page where the guest pays for a held reservation. Never ask for card data: the guest enters it \
        there. Afterwards get_reservation shows whether the reservation is `confirmed`.";
    const EFFECT: Effect = Effect::Reads;
    type Reply = PaymentLink;

    async fn call(self, visit: &Visit) -> Result<PaymentLink, Failed> {
        let held = reservation::read(visit, &self.reservation_id).await?;
        let change = held.change.filter(|change| change.status == "awaiting_payment");
        let due = change.map_or(held.payment.due_now, |change| change.payable);
        if held.status != Status::Held && due.amount == 0 {
            return Err(Failed::new(
                format!("There is nothing to pay: the reservation is `{}`.", held.status),
                "Read it with get_reservation.",
            ));
        }
        // The page is for the user who has made the reservation. A partner's client has no user who could sign in there.
        if !visit.caller.as_ref().is_some_and(|caller| caller.effective_subject().starts_with("usr_")) {
            return Err(Failed::new(
                "Guests cannot open the reservations of a partner to pay for them.",
                "Partners pay with POST /v1/payments of the REST API.",
            ));
        }
        let page = if held.status == Status::Held { "/pay" } else { "" };
        Ok(PaymentLink {
            url: format!("{}/bookings/{}{page}", visit.public_url, held.id),
            amount: due.text(),
            pay_before: held.hold_expires_at,
        })
    }
}
