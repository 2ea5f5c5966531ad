//! The REST API.

mod account;
mod applied;
mod card_form;
mod create;
mod disputes;
mod documents;
mod findings;
mod problems;
mod requests;
mod types;
mod void;

use std::sync::Arc;

use api_types::{Body, Scoped, failed, id, scope};
use contracts::payment_input::RefundTerms;
use contracts::payments::{
    self, BankEventReply, CancelPayment, GetPayment, ListChangedPayments, ListPayments,
    ListReservationPayments, PaymentCursor, PaymentPage, RequestRefund, RetryRefund, SettleRefund,
};
use domain::{PaymentId, RefundId, ReservationId};
use edge::{
    ApiError, Caller, Created, Cursor, Cursors, Expected, Json, Limit, Page, Prefer, PreferenceApplied,
    SignedIn, WithETag,
};
use group::{Call, Client, Credentials};
use poem_openapi::param::{Header, Query};
use poem_openapi::{Object, OpenApi, Tags};
use protocol::{Timestamp, Variant};
use use_cases::payments::{PaymentError, RefundChoice, pay_at_hotel, pay_by_card};

use crate::bank::{Bank, Signature, WebhookSecret, read_event};
use crate::flow;
pub use account::AccountApi;
pub use card_form::CardFormApi;
pub use disputes::{Dispute, DisputeStatus};
pub use documents::DocumentsApi;
pub use findings::{Finding, FindingKind, FindingOutcome, FindingsApi};
use problems::payment_failure_problem;
use requests::{DisputeDecision, DisputeOutcome, PaymentCreate, RefundCreate, RefundSettle};
pub use types::{
    Attention, NextAction, Payment, PaymentFailure, PaymentStatus, Refund, RefundReceipt, RefundStatus,
};
pub use void::VoidApi;

/// Each of these scopes gives access to some payments.
const PAYMENT_READERS: edge::AnyScope =
    edge::AnyScope(&[scope::PAYMENTS_READ, scope::PAYMENTS_WRITE, scope::CLUSTER_MANAGE]);

/// The dependencies of the API, in addition to a client.
#[derive(Clone)]
pub struct ApiSettings {
    /// Issues tokens of this service, for documents and bank events.
    pub credentials: Arc<dyn Credentials>,
    /// The secret that webhooks are signed with; `None`: webhooks are refused.
    pub webhook_secret: Option<WebhookSecret>,
    /// The default return URL after 3-D Secure: `https://hotel.example`, without a slash.
    pub public_url: String,
    /// Seals the cursors of lists.
    pub cursors: Cursors,
    /// Limits on the number of cards that a guest may try.
    pub visitor_limits: use_cases::VisitorLimits,
    /// The mode of the bank, for payments that hotels take themselves.
    pub mode: payments::BankMode,
    /// The bank's key for card forms.
    pub publishable_key: String,
    /// Reads the guest details of lost bookings, and verifies and seals hotels' keys. `None` when only the
    /// OpenAPI document is generated.
    pub bank: Option<Bank>,
}

/// The operations.
#[derive(Clone)]
pub struct Api {
    client: Client,
    settings: ApiSettings,
}

/// The API of payments.
pub fn api(
    client: Client,
    settings: ApiSettings,
) -> (Api, DocumentsApi, VoidApi, FindingsApi, CardFormApi, AccountApi) {
    let api = Api { client, settings };
    let documents = DocumentsApi(api.clone());
    let void = VoidApi(api.clone());
    let findings = FindingsApi(api.clone());
    (api.clone(), documents, void, findings, CardFormApi(api.clone()), AccountApi(api))
}

#[derive(Tags)]
enum Tag {
    /// Paying, refunds and receipts
    Payments,
}

/// The event was received.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "BankEventReceipt")]
pub struct Received {
    /// Always true.
    pub received: bool,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl Api {
    /// List payments
    ///
    /// Newest first: your own, those of your hotels, or all for an administrator.
    #[oai(path = "/payments", method = "get", operation_id = "listPayments")]
    #[allow(clippy::too_many_arguments)] // One argument for each query parameter.
    async fn list(
        &self,
        #[oai(scope = "PAYMENT_READERS")] caller: SignedIn,
        /// Only payments of this reservation
        #[oai(validator(max_length = 64))]
        reservation_id: Query<Option<String>>,
        /// Only payments to this hotel
        #[oai(validator(max_length = 64))]
        hotel_id: Query<Option<String>>,
        /// Only with this status
        status: Query<Option<PaymentStatus>>,
        /// Only payments on which staff has to act, see `attention`: a refund failed, the bank captured a wrong amount, or a
        /// dispute needs a response
        needs_attention: Query<Option<bool>>,
        /// Only if changed at or after this instant. Without `reservation_id`, the latest change then comes first.
        updated_since: Query<Option<edge::Instant>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<Payment>>, ApiError> {
        let hotel = hotel_id.0.as_deref().map(|id| api_types::id_in_body(id, "/hotel_id")).transpose()?;
        let status = status.0.map(payments::PaymentStatus::from);
        let needs_attention = needs_attention.0.unwrap_or_default();
        let updated_since = updated_since.0.map(Timestamp::from);
        let filters =
            ("listPayments", &reservation_id.0, &hotel_id.0, status, needs_attention, updated_since);
        let cursors = self.settings.cursors.of(&caller);
        let after: Option<PaymentCursor> = cursors.decode(&filters, cursor.0)?;
        let call = caller.call();
        let mut unreachable = Vec::new();
        let mut listed = match &reservation_id.0 {
            Some(id) => {
                let reservation: ReservationId = api_types::id_in_body(id, "/reservation_id")?;
                let mut listed = self.call(&call, ListReservationPayments { reservation }).await?;
                listed.retain(|payment| {
                    hotel.is_none_or(|hotel| payment.hotel == Some(hotel))
                        && status.is_none_or(|status| payment.status == status)
                        && (!needs_attention || !payment.attention.is_empty())
                        && updated_since.is_none_or(|since| payment.changed_at >= since)
                        && after.is_none_or(|after| payment.position() < after)
                });
                listed
            }
            None => {
                let limit = u32::try_from(limit.0.get()).unwrap_or(u32::MAX).saturating_add(1);
                let request = ListPayments { hotel, status, after, limit, needs_attention };
                if let Some(updated_since) = updated_since {
                    let request = ListChangedPayments { list: request, updated_since };
                    let pages = self.client.call_available_shards(&call, request).await.map_err(failed)?;
                    let page = PaymentPage::merge(pages.replies, limit as usize - 1);
                    let next_cursor = page.scanned_to.map(|next| cursors.encode(&filters, &next));
                    let items = page.items.into_iter().map(Payment::from).collect();
                    return Ok(Json(Page { items, next_cursor, unreachable: pages.missing }));
                }
                let pages = self.client.call_available_shards(&call, request).await.map_err(failed)?;
                unreachable = pages.missing;
                pages.replies.into_iter().flatten().collect()
            }
        };
        listed.sort_by_key(|payment| std::cmp::Reverse(payment.position()));
        let page = cursors.page(listed, limit.0, &filters, payments::Payment::position);
        Ok(Json(Page { unreachable, ..page.map(Payment::from) }))
    }

    /// Pay for a reservation
    ///
    /// Waits up to nine seconds for the bank, or as long as `Prefer: wait=SECONDS` allows if that is less. A declined card is
    /// a payment with the status `failed`, returned with 201. A payment with the status `processing` can be read again later.
    /// While a payment of the reservation is open, another one is refused with its id as `payment_id`: complete it, or cancel
    /// it to use another card. The cards that a guest or an address tries in an hour are limited (429), and so are failed
    /// payments in a row (409 `too-many-attempts`). A reservation with a total of 0 is confirmed without a payment; paying for it
    /// is 409 `not-payable`.
    ///
    /// Without an `amount`, a held reservation is charged its `payment.now`: the total or a deposit. A deposit also saves the card for
    /// the rest and for fees. If nothing is due now, the payment is for 0 and only saves the card. The total is always accepted too.
    ///
    /// Once a payment is `succeeded`, every read of its reservation shows it.
    ///
    /// A confirmed reservation can have any number of payments, each by card up to the amount that is due.
    ///
    /// Staff of the hotel records money that it has received with the payment method `cash`, `card_terminal`, `bank_transfer` or the
    /// id of one of the hotel's `payment_methods`: any amount, also after a cancellation. It confirms a held reservation, and an excess
    /// is credit. Cash that settles the balance to the hotel's `cash_step_amount` has its difference written off.
    #[oai(path = "/payments", method = "post", operation_id = "createPayment")]
    async fn create(
        &self,
        #[oai(scope = "scope::PAYMENTS_WRITE", scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "Prefer")] prefer: Header<Prefer>,
        request_head: &poem::Request,
        new: Body<PaymentCreate>,
    ) -> Result<PreferenceApplied<Created<Payment>>, ApiError> {
        let new = new.0;
        let reservation = new.reservation_id;
        let unkeyed = caller.call();
        let call = caller.call().part(&reservation.to_string());
        let client = &self.client;
        let wait = prefer.0.wait.filter(|_| new.is_by_card()).map(|wait| wait.min(flow::WAIT_MAX));
        let opened = if new.is_by_card() {
            let limits = (&self.settings.visitor_limits, edge::ClientAddress::of(request_head));
            pay_by_card(client, &call, limits, self.by_card(&unkeyed, new).await?).await
        } else {
            pay_at_hotel(client, &call, self.taken(&unkeyed, new).await?).await
        };
        let payment = opened.map_err(not_made)?;
        let started = flow::wait_for(client, &call, payment, wait.unwrap_or(flow::WAIT_MAX)).await;
        let payment = self.once_applied(&call, started.map_err(failed)?).await;
        // The reservation may have changed since it was checked.
        if let Some(problem) = payment.failure.as_ref().and_then(payment_failure_problem) {
            return Err(self.with_open_payment(&unkeyed, reservation, problem).await.into());
        }
        let response = Created::new(format!("/v1/payments/{}", payment.id), payment.version, payment.into());
        Ok(PreferenceApplied { wait, response })
    }

    /// Get a payment
    ///
    /// For its owner, staff of the hotel and administrators. Read it again while it is `processing`.
    #[oai(path = "/payments/:payment_id", method = "get", operation_id = "getPayment")]
    async fn get(
        &self,
        #[oai(scope = "PAYMENT_READERS")] caller: SignedIn,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
    ) -> Result<WithETag<Payment>, ApiError> {
        let payment = self.call(&caller.call(), GetPayment { payment }).await?;
        let payment = self.once_applied(&caller.call(), payment).await;
        Ok(WithETag::new(payment.version, payment.into()))
    }

    /// Cancel an open payment
    ///
    /// Abandons a payment that is `processing` or `requires_action`, so that another card can be used at once. Waits up to nine
    /// seconds for the bank. The payment has then `failed` with the code `cancelled`, or has `succeeded` if the card was
    /// charged before. A payment that has failed is returned as it is; one that had succeeded is refused: cancel the
    /// reservation instead.
    #[oai(path = "/payments/:payment_id/cancel", method = "post", operation_id = "cancelPayment")]
    async fn cancel(
        &self,
        #[oai(scope = "scope::PAYMENTS_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
    ) -> Result<WithETag<Payment>, ApiError> {
        let request = CancelPayment { payment, expect };
        let payment = flow::cancel_and_wait(&self.client, &caller.call(), request).await.map_err(failed)?;
        let payment = self.once_applied(&caller.call(), payment).await;
        Ok(WithETag::new(payment.version, payment.into()))
    }

    /// Refund a payment
    ///
    /// For staff of the hotel and administrators. A refund pays out the payer's credit. One that exceeds the credit needs
    /// `beyond_credit` or `line_numbers`, and is refused with 422 without them. A payment that the hotel has taken itself, or has imported,
    /// counts as paid out at once. Card payments are refunded automatically after cancellations and changes.
    #[oai(path = "/payments/:payment_id/refunds", method = "post", operation_id = "createRefund")]
    async fn refund(
        &self,
        #[oai(scope = "RequestRefund::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        new: Body<RefundCreate>,
    ) -> Result<Created<Refund>, ApiError> {
        let call = caller.call();
        let RefundCreate { amount, terms, line_numbers } = new.0;
        let RefundTerms { reason, beyond_credit, payment_method, allow_overdraft } = terms;
        let method = self.hotel_method(&call, payment, payment_method).await?;
        let request = RequestRefund { payment, amount, reason, method, expect: None };
        let choice =
            RefundChoice { beyond_credit, lines: line_numbers, expect, allows_overdraft: allow_overdraft };
        let id = use_cases::payments::refund(&self.client, &call, request, choice).await.map_err(not_made)?;
        let (paid, refund) = flow::refund_settled(&self.client, &call, payment, id).await.map_err(failed)?;
        Ok(Created::new(format!("/v1/payments/{payment}"), paid.version, Refund::new(payment, refund)))
    }

    /// Retry a refund that failed
    ///
    /// For staff of the hotel and administrators. Makes a new refund with the same amount and reason, and names it in
    /// `retry_id` of the one that failed. Retrying that one again returns the same new refund. It is refused with 422 if it exceeds the
    /// payer's present credit: make a new refund of the credit then.
    #[oai(
        path = "/payments/:payment_id/refunds/:refund_id/retry",
        method = "post",
        operation_id = "retryRefund"
    )]
    async fn retry_refund(
        &self,
        #[oai(scope = "RetryRefund::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        /// The refund that failed
        #[oai(name = "refund_id")]
        id::Path(refund): id::Path<RefundId>,
    ) -> Result<Created<Refund>, ApiError> {
        let request = RetryRefund { payment, refund, expect, checked: None };
        let call = caller.call();
        let id = use_cases::payments::retry_refund(&self.client, &call, request).await.map_err(not_made)?;
        let (paid, refund) = flow::refund_settled(&self.client, &call, payment, id).await.map_err(failed)?;
        Ok(Created::new(format!("/v1/payments/{payment}"), paid.version, Refund::new(payment, refund)))
    }

    /// Settle a refund that failed
    ///
    /// For staff of the hotel and administrators, who have paid the guest in another way, for example by bank transfer. The
    /// refund counts as succeeded from then on. It is refused with 422 if it exceeds the payer's present credit.
    #[oai(
        path = "/payments/:payment_id/refunds/:refund_id/settle",
        method = "post",
        operation_id = "settleRefund"
    )]
    async fn settle_refund(
        &self,
        #[oai(scope = "SettleRefund::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        /// The refund that failed
        #[oai(name = "refund_id")]
        id::Path(refund): id::Path<RefundId>,
        settlement: Body<RefundSettle>,
    ) -> Result<WithETag<Payment>, ApiError> {
        let request = SettleRefund {
            payment,
            refund,
            method: self.hotel_method(&caller.call(), payment, settlement.0.payment_method).await?,
            note: settlement.0.note,
            expect,
            checked: None,
        };
        let call = caller.call();
        use_cases::payments::settle_refund(&self.client, &call, request).await.map_err(not_made)?;
        self.payment(&call, payment).await
    }

    /// Decide an imported dispute
    ///
    /// For staff of the hotel and administrators. The bank does not report to this server about a payment that was imported, so
    /// record its decision here. It is for the most urgent open dispute, or else for the latest: one that was lost can still be
    /// won. The books, the folio and the refunds that have waited then follow as after a report of the bank.
    #[oai(path = "/payments/:payment_id/decide-dispute", method = "post", operation_id = "decideDispute")]
    async fn decide_dispute(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        decision: Body<DisputeDecision>,
    ) -> Result<WithETag<Payment>, ApiError> {
        let call = caller.call();
        let is_won = decision.0.outcome == DisputeOutcome::Won;
        // Checked first, so that nobody is asked to sign in again for a request that cannot succeed.
        if self.call(&call, GetPayment { payment }).await?.disputes.is_empty() {
            return Err(ApiError::not_found("The payment has no dispute."));
        }
        self.call(&call, payments::DecideDispute { payment, is_won, expect }).await?;
        self.payment(&call, payment).await
    }

    /// Receive a bank event
    ///
    /// For the bank only: the signature is over the raw body. Returns 200 once the event is durable, also for unknown events.
    #[oai(path = "/webhooks/stripe", method = "post", operation_id = "receiveBankEvent")]
    async fn webhook(
        &self,
        caller: Caller,
        /// `t=SECONDS,v1=HEX`
        #[oai(name = "Stripe-Signature", validator(max_length = 2048))]
        signature: Header<String>,
        body: Vec<u8>,
    ) -> Result<Json<Received>, ApiError> {
        let event = verified_event(self.settings.webhook_secret.as_ref(), &signature.0, &body)?;
        let call = Call { token: Some(self.own_token().await?), ..caller.call() };
        let event = flow::with_payment(&self.client, &call, event).await.map_err(failed)?;
        let kind = event.kind.clone();
        let reply = self.call(&call, event).await?;
        tracing::debug!(%kind, parked = reply == BankEventReply::Parked, "bank event");
        Ok(Json(Received { received: true }))
    }
}

impl Api {
    async fn call<M>(&self, call: &Call, request: M) -> Result<M::Reply, ApiError>
    where
        M: Variant<Contract = payments::Payments>,
    {
        self.client.call(call, request).await.map_err(failed)
    }

    async fn payment(&self, call: &Call, payment: PaymentId) -> Result<WithETag<Payment>, ApiError> {
        let payment = self.call(call, GetPayment { payment }).await?;
        Ok(WithETag::new(payment.version, payment.into()))
    }

    async fn own_token(&self) -> Result<Arc<str>, ApiError> {
        let token = self.settings.credentials.service_token("payments", None).await;
        token.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))
    }
}

/// The event in the body of a webhook, if it is signed with `secret`.
fn verified_event(
    secret: Option<&WebhookSecret>,
    signature: &str,
    body: &[u8],
) -> Result<payments::BankEvent, ApiError> {
    let secret = secret.ok_or_else(|| ApiError::not_found("Webhooks are not configured."))?;
    match Signature::check(secret, signature, body, Timestamp::wall_clock()) {
        Signature::Good => read_event(body).ok_or_else(|| ApiError::bad_request("The body is not an event.")),
        Signature::Stale => Err(ApiError::new(&contracts::payments::problems::STALE_SIGNATURE)),
        Signature::Wrong => Err(ApiError::new(&contracts::payments::problems::BAD_SIGNATURE)),
    }
}

fn not_made(failure: PaymentError) -> ApiError {
    match failure {
        PaymentError::Reservations(failure) => edge::api_error(failure, problems::reservation_problem),
        PaymentError::Payments(failure) => failed(failure),
    }
}
