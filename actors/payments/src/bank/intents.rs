//! Requests for a single intent. A PaymentIntent charges a card; a SetupIntent only saves it.
//!
//! Sources: <https://docs.stripe.com/payments/save-during-payment>,
//! <https://docs.stripe.com/payments/save-and-reuse>.

use contracts::payments::IntentSnapshot;
use contracts::reservations::BookingNumber;
use domain::{Money, PaymentId, ReservationId};

use super::booking::Booking;
use super::client::{Bank, minor_units};
use super::error::BankError;
use super::keys::is_plain;
use super::objects::{Customer, Intent};

/// Some servers with a subset of the API reject these parameters. They can reuse any card without the second, and take only
/// cards without the third.
const OPTIONAL: [&str; 3] = ["description", "setup_future_usage", "allowed_payment_method_types"];

/// The parameters for creating an intent.
pub(crate) struct NewIntent {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    /// 0 for a SetupIntent.
    pub amount: Money,
    /// `pm_…`.
    pub payment_method: String,
    pub card_use: CardUse,
    pub booking: Option<Booking>,
}

/// How an intent uses its card.
pub(crate) enum CardUse {
    Once,
    /// The card is saved for off-session charges.
    Save,
    /// The card was saved earlier, for this Stripe customer.
    Saved {
        customer: String,
        /// See [`contracts::payments::Tender::SavedCard`]. `None` if the guest is present.
        key: Option<u32>,
    },
}

/// The parameters that confirm an intent.
pub(crate) struct Confirmation {
    /// `None` for an off-session charge.
    pub return_url: Option<String>,
    /// The card for a SetupIntent. It is sent on confirmation because some servers reject it on creation.
    pub card_to_set_up: Option<String>,
    /// Whether the card is flagged as taken by phone.
    pub is_moto: bool,
}

impl Bank {
    /// Creates an unconfirmed intent and returns its id. No idempotency key is sent: the sealed metadata
    /// differs on each attempt, so the bank would reject a retry with the same key.
    pub(crate) async fn create(&self, new: NewIntent) -> Result<String, BankError> {
        let NewIntent { payment, reservation, amount, payment_method, card_use, booking } = new;
        let hotel = booking.as_ref().map(|booking| format!(", {}", booking.hotel_name)).unwrap_or_default();
        let mut form = vec![
            ("description", format!("{}{hotel}", BookingNumber::from(reservation))),
            ("allowed_payment_method_types[]", "card".to_owned()),
            ("metadata[payment]", payment.to_string()),
            ("metadata[reservation]", reservation.to_string()),
            ("metadata[installation]", self.installation.to_string()),
        ];
        form.extend(booking.map(|booking| booking.to_metadata(self.guests.as_ref())).unwrap_or_default());
        let (path, usage) = if amount.amount == 0 {
            ("/v1/setup_intents", "usage")
        } else {
            form.push(("payment_method", payment_method));
            form.push(("amount", minor_units(amount)?.to_string()));
            form.push(("currency", amount.currency.code().to_ascii_lowercase()));
            ("/v1/payment_intents", "setup_future_usage")
        };
        match card_use {
            CardUse::Once => {}
            CardUse::Save => {
                let names = vec![("metadata[reservation]", reservation.to_string())];
                let customer: Customer = self.post("/v1/customers", names, None).await?;
                form.extend([("customer", customer.id), (usage, "off_session".to_owned())]);
            }
            CardUse::Saved { customer, key } => {
                form.push(("customer", customer));
                form.extend(key.map(|key| ("metadata[charge_key]", key.to_string())));
            }
        }
        let created: Result<Intent, _> = match self.post(path, form.clone(), None).await {
            Err(error) if OPTIONAL.iter().any(|name| error.rejects(name)) => {
                form.retain(|(name, _)| {
                    !OPTIONAL.iter().any(|one| name.starts_with(one) && error.rejects(one))
                });
                self.post(path, form, None).await
            }
            result => result,
        };
        Ok(created?.id)
    }

    /// Confirms an intent: this charges or saves the card, or requires authentication.
    pub(crate) async fn confirm(
        &self,
        intent: &str,
        confirmation: &Confirmation,
        key: &str,
    ) -> Result<IntentSnapshot, BankError> {
        let path = format!("{}/confirm", path_of(intent)?);
        let mut bare = vec![("expand[]", "payment_method".to_owned())];
        bare.extend(confirmation.card_to_set_up.clone().map(|card| ("payment_method", card)));
        bare.extend(confirmation.is_moto.then(|| ("payment_method_options[card][moto]", "true".to_owned())));
        let (name, value) =
            confirmation.return_url.as_deref().map_or(("off_session", "true"), |url| ("return_url", url));
        let confirmed: Result<Intent, _> = match self
            .post(&path, [bare.clone(), vec![(name, value.to_owned())]].concat(), Some(key))
            .await
        {
            // Some servers with a subset of the API support neither parameter. Cards without 3-D Secure do
            // not need them.
            Err(error) if error.rejects(name) => self.post(&path, bare, Some(&format!("{key}-bare"))).await,
            result => result,
        };
        let confirmed = confirmed?;
        self.signals.set_account_fault(None);
        Ok(confirmed.snapshot())
    }

    pub(crate) async fn retrieve(&self, intent: &str) -> Result<IntentSnapshot, BankError> {
        Ok(self.intent(intent).await?.snapshot())
    }

    /// Also returns the booking in the intent's metadata.
    pub(crate) async fn retrieve_with_booking(
        &self,
        intent: &str,
    ) -> Result<(IntentSnapshot, Option<Booking>), BankError> {
        let intent = self.intent(intent).await?;
        let booking = |metadata| Booking::from_metadata(metadata, self.guests.as_ref());
        Ok((intent.snapshot(), intent.metadata.as_ref().and_then(booking)))
    }

    pub(crate) async fn cancel(&self, intent: &str) -> Result<IntentSnapshot, BankError> {
        let cancelled: Intent = self.post(&format!("{}/cancel", path_of(intent)?), Vec::new(), None).await?;
        Ok(cancelled.snapshot())
    }

    pub(super) async fn intent(&self, id: &str) -> Result<Intent, BankError> {
        self.get(&path_of(id)?, vec![("expand[]", "payment_method".to_owned())]).await
    }
}

/// The path of an intent. The id is validated first, because it becomes part of a URL.
fn path_of(id: &str) -> Result<String, BankError> {
    if !is_plain(id) {
        return Err(BankError::refused("invalid_id"));
    }
    Ok(format!("/v1/{}/{id}", if id.starts_with("seti_") { "setup_intents" } else { "payment_intents" }))
}
