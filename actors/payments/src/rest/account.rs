//! A hotel's own Stripe account, and its webhook.

use api_types::{Body, Scoped, id, scope};
use contracts::payments::{
    AccountEvent, BankAccount, GetAccountSecrets, ListBankAccounts, Refusal, RemoveBankAccount,
};
use contracts::reservations::GetHotel;
use domain::HotelId;
use edge::{ApiError, Caller, Instant, Json, NoContent, SignedIn};
use group::{Call, Failure};
use poem_openapi::param::{Header, Path};
use poem_openapi::{Object, OpenApi};
use use_cases::stripe_account::{self, StripeAccountUpdate};

use super::{Api, Received, Tag, failed, verified_event};
use crate::WEBHOOK_EVENTS;

/// The operations.
pub struct AccountApi(pub(super) Api);

/// The Stripe accounts of a hotel, without their secrets.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct StripeAccounts {
    /// The account that new payments go to. Absent if they go to the server's.
    #[oai(skip_serializing_if_is_none)]
    current_account: Option<StripeAccount>,
    /// Those that were replaced or removed, the latest first. They still refund their payments and charge their saved cards.
    earlier_accounts: Vec<StripeAccount>,
    /// The events that the endpoint of each account should send.
    webhook_events: Vec<String>,
}

/// A Stripe account of a hotel.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct StripeAccount {
    /// Stripe's id of the account.
    id: String,
    /// The key for card forms.
    publishable_key: String,
    /// The address of the endpoint to add at Stripe.
    webhook_url: String,
    /// Whether the signing secret of that endpoint was entered. Until then, its events are refused.
    has_webhook_secret: bool,
    /// When it was replaced or removed.
    #[oai(skip_serializing_if_is_none)]
    ended_at: Option<Instant>,
    /// When its payments were last compared with Stripe.
    #[oai(skip_serializing_if_is_none)]
    reconciled_at: Option<Instant>,
    /// Why the last comparison failed, or `account_refused` if the account cannot charge. After a 401, the account needs new keys.
    #[oai(skip_serializing_if_is_none)]
    error: Option<String>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl AccountApi {
    /// Get a hotel's Stripe account
    ///
    /// With the address of its webhook and the state of its reconciliation. Secrets are never returned.
    #[oai(path = "/hotels/:hotel_id/stripe-account", method = "get", operation_id = "getStripeAccount")]
    async fn get(
        &self,
        #[oai(scope = "scope::BANK_DETAILS_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<Json<StripeAccounts>, ApiError> {
        let hotel = self.existing(&caller.call(), hotel).await?;
        self.accounts(&caller.call(), hotel).await
    }

    /// Set a hotel's Stripe account
    ///
    /// New card payments of the hotel then go to this account in place of the server's. The keys are tried at Stripe, and must be of
    /// the server's mode. New keys of the same account replace the old ones. Then add an endpoint at Stripe with the `webhook_url` of
    /// the response, and send its `webhook_secret` alone.
    #[oai(path = "/hotels/:hotel_id/stripe-account", method = "put", operation_id = "setStripeAccount")]
    async fn set(
        &self,
        #[oai(scope = "scope::BANK_DETAILS_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        update: Body<StripeAccountUpdate>,
    ) -> Result<Json<StripeAccounts>, ApiError> {
        let update = update.0;
        let call = caller.call();
        let hotel = self.existing(&call, hotel).await?;
        let bank = self.0.settings.bank.as_ref().ok_or_else(|| failed(Failure::Refused(Refusal::NoBank)))?;
        stripe_account::set(&self.0.client, &call, bank, hotel, update).await.map_err(failed)?;
        self.accounts(&stripe_account::after_trial(&call), hotel).await
    }

    /// Remove a hotel's Stripe account
    ///
    /// New card payments go to the server's account again. The keys are kept for the refunds and saved cards of earlier payments.
    #[oai(path = "/hotels/:hotel_id/stripe-account", method = "delete", operation_id = "removeStripeAccount")]
    async fn remove(
        &self,
        #[oai(scope = "RemoveBankAccount::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), RemoveBankAccount { hotel }).await?;
        Ok(NoContent)
    }

    /// Receive an event of a hotel's Stripe account
    ///
    /// For the bank only: the signature is over the raw body, with the secret of this account. Events about anything but the account's
    /// own payments are accepted and dropped.
    #[oai(
        path = "/webhooks/stripe/:hotel_id/:stripe_account_id",
        method = "post",
        operation_id = "receiveAccountEvent"
    )]
    async fn webhook(
        &self,
        caller: Caller,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Stripe's id of the account
        #[oai(validator(max_length = 64))]
        stripe_account_id: Path<String>,
        /// `t=SECONDS,v1=HEX`
        #[oai(name = "Stripe-Signature", validator(max_length = 2048))]
        signature: Header<String>,
        body: Vec<u8>,
    ) -> Result<Json<Received>, ApiError> {
        let account: (HotelId, String) = (hotel, stripe_account_id.0);
        let call = Call { token: Some(self.0.own_token().await?), ..caller.call() };
        let secrets =
            self.0.call(&call.preliminary(), GetAccountSecrets { account: account.clone() }).await?;
        let sealed = secrets.and_then(|secrets| secrets.sealed_webhook_secret);
        let secret = sealed.and_then(|sealed| self.0.settings.bank.as_ref()?.open_webhook_secret(&sealed));
        let event = verified_event(secret.as_ref(), &signature.0, &body)?;
        let event = crate::flow::with_payment(&self.0.client, &call, event).await.map_err(failed)?;
        self.0.call(&call, AccountEvent { account, event }).await?;
        Ok(Json(Received { received: true }))
    }
}

impl AccountApi {
    /// Checks that the hotel exists, because a token for all hotels is valid for any id.
    async fn existing(&self, call: &Call, hotel: HotelId) -> Result<HotelId, ApiError> {
        let answer = self.0.client.call(call, GetHotel { hotel }).await;
        let unknown = |refusal| api_types::refused(&edge::problem_types::NOT_FOUND, &refusal);
        answer.map(|_| hotel).map_err(|failure| edge::api_error(failure, unknown))
    }

    async fn accounts(&self, call: &Call, hotel: HotelId) -> Result<Json<StripeAccounts>, ApiError> {
        let shown = |account: BankAccount| StripeAccount {
            webhook_url: format!("{}{}", self.0.settings.public_url, account.webhook_path()),
            id: account.id.1,
            publishable_key: account.publishable_key,
            has_webhook_secret: account.has_webhook_secret,
            ended_at: account.ended_at.map(Instant::from),
            reconciled_at: account.reconciled_at.map(Instant::from),
            error: account.problem,
        };
        let all = self.0.call(call, ListBankAccounts { hotel }).await?;
        let mut all = all.into_iter().map(shown).peekable();
        Ok(Json(StripeAccounts {
            current_account: all.next_if(|account| account.ended_at.is_none()),
            earlier_accounts: all.collect(),
            webhook_events: WEBHOOK_EVENTS.iter().map(|event| (*event).to_owned()).collect(),
        }))
    }
}
