//! The HTTP client of the bank.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use contracts::payments::{BankMode, PAGE_MAX, RefundReason};
use domain::{Money, PaymentId, RefundId};
use group::{OpenSpan, SpanKind, TraceContext};
use protocol::Timestamp;
use serde::de::DeserializeOwned;
use token::Seal;

use super::error::{BankError, error_of};
use super::minor::to_bank;
use super::objects::{BankRefund, ErrorBody, Intent, List, Listed, reason_code};

/// The deadline of a request. After it, the outcome is retrieved again.
const TIMEOUT: Duration = Duration::from_secs(25);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The longest response that is read, in bytes.
const RESPONSE_BYTES_MAX: usize = 4 << 20;

/// The version of Stripe's API that requests are written for. Without it, the account's own version would apply.
pub const API_VERSION: &str = "2024-06-20";

/// The address and the key of the bank.
#[derive(Clone)]
pub struct BankSettings {
    /// `https://api.stripe.com`, or any server with the same API; without `/v1`. Empty if there is no bank.
    pub base_url: String,
    /// `sk_…` or `rk_…`.
    pub secret_key: String,
    /// Whether this is the sandbox bank; otherwise the key determines the mode.
    pub sandbox: bool,
    /// The deadline of a request; `None`: 25 seconds.
    pub timeout: Option<Duration>,
}

impl std::fmt::Debug for BankSettings {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("BankSettings").field("base_url", &self.base_url).finish_non_exhaustive()
    }
}

impl BankSettings {
    /// The kind of bank.
    pub fn mode(&self) -> BankMode {
        if self.sandbox {
            BankMode::Sandbox
        } else if self.base_url.is_empty() {
            BankMode::None
        } else if self.secret_key.contains("_live_") {
            BankMode::Live
        } else {
            BankMode::Test
        }
    }
}

/// A client of the bank. Cheap to clone; clones share connections.
#[derive(Clone)]
pub struct Bank {
    http: reqwest::Client,
    settings: BankSettings,
    /// Names this store in the metadata of its intents: several may share one account.
    installation: Arc<str>,
    /// Seals guests' names and addresses in the metadata. Without it they are left out.
    guests: Option<Seal>,
    /// Whether the bank has refused to list objects by the time of their creation.
    lists_all: Arc<AtomicBool>,
    /// The trace that requests belong to.
    trace: Option<TraceContext>,
}

/// One page of a list, newest first.
#[derive(Debug)]
pub(crate) struct Page<T> {
    pub items: Vec<T>,
    /// The last id of the page; `None` on the last page.
    pub next: Option<String>,
}

impl std::fmt::Debug for Bank {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        std::fmt::Debug::fmt(&self.settings, f)
    }
}

pub(super) type Form = Vec<(&'static str, String)>;

impl Bank {
    /// Creates a client.
    ///
    /// # Errors
    /// If the address is invalid or not `https`, or TLS is not available.
    pub fn new(settings: BankSettings) -> Result<Self, String> {
        let local = settings.mode() == BankMode::None || is_local(&settings.base_url)?;
        let builder = reqwest::Client::builder()
            .timeout(settings.timeout.unwrap_or(TIMEOUT))
            .connect_timeout(CONNECT_TIMEOUT)
            .redirect(reqwest::redirect::Policy::none());
        let builder = if local { builder.no_proxy() } else { builder };
        let http = builder.build().map_err(|error| format!("the bank's client: {error}"))?;
        Ok(Self {
            http,
            settings,
            installation: Arc::default(),
            guests: None,
            lists_all: Arc::default(),
            trace: None,
        })
    }

    /// Names this store in the metadata of its intents. The reconciliation ignores the intents of others. Only a store with
    /// the seal `guests` can read who has paid.
    #[must_use]
    pub fn of_installation(mut self, name: &str, guests: Seal) -> Self {
        self.installation = name.into();
        self.guests = Some(guests);
        self
    }

    /// The same client, whose requests name the trace that they belong to.
    #[must_use]
    pub(crate) fn within(&self, trace: &TraceContext) -> Self {
        Self { trace: Some(trace.clone()), ..self.clone() }
    }

    /// See [`Bank::of_installation`].
    pub(crate) fn installation(&self) -> &str {
        &self.installation
    }

    pub(super) fn guests(&self) -> Option<&Seal> {
        self.guests.as_ref()
    }

    /// The kind of bank.
    pub fn mode(&self) -> BankMode {
        self.settings.mode()
    }

    /// Checks that the bank responds and accepts the secret key, by listing one intent and reading the epoch.
    ///
    /// # Errors
    /// The reason.
    pub async fn check(&self) -> Result<(), String> {
        if self.mode() == BankMode::None {
            return Ok(());
        }
        let listed =
            self.get::<serde::de::IgnoredAny>("/v1/payment_intents", vec![("limit", "1".to_owned())]).await;
        listed.map_err(|error| error.to_string())?;
        self.epoch().await.map(drop).map_err(|why| format!("listing customers: {why}"))
    }

    /// As [`Bank::check`], for an operator who has just entered the keys: the error has the bank's own words.
    ///
    /// # Errors
    /// The key that the bank refuses, if it refuses one (`secret_key` or `publishable_key`), and the reason.
    pub async fn try_keys(&self, publishable_key: &str) -> Result<(), (Option<&'static str>, String)> {
        if self.mode() == BankMode::None {
            return Ok(());
        }
        let url = |path| self.url(path).map_err(|error| (None, error.to_string()));
        let listed =
            self.http.get(url("/v1/payment_intents?limit=1")?).bearer_auth(&self.settings.secret_key);
        let (status, answer) = answer_to(listed).await?;
        if !status.is_success() {
            return Err((matches!(status.as_u16(), 401 | 403).then_some("secret_key"), answer));
        }
        // Incomplete on purpose: they create nothing, and the key is checked first. Not every server takes it for both.
        let method = self
            .http
            .post(url("/v1/payment_methods")?)
            .bearer_auth(publishable_key)
            .form(&[("type", "card")]);
        let token = self.http.post(url("/v1/tokens")?).form(&[("key", publishable_key)]);
        let (status, answer) = answer_to(method).await?;
        if status == 401 && matches!(answer_to(token).await?.0.as_u16(), 401 | 404) {
            return Err((Some("publishable_key"), answer));
        }
        self.check().await.map_err(|why| (None, why))
    }

    /// All refunds of an intent, newest first. One page holds the most refunds that a payment can have.
    pub(crate) async fn refunds(&self, intent: &str) -> Result<Vec<BankRefund>, BankError> {
        let query = vec![("payment_intent", intent.to_owned()), ("limit", "100".to_owned())];
        let list: List<BankRefund> = self.get("/v1/refunds", query).await?;
        Ok(list.data)
    }

    /// One page of the intents that were created since `from`, after the intent with the id `after`.
    pub(crate) async fn list_intents(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<Intent>, BankError> {
        self.list("/v1/payment_intents", from, after).await
    }

    /// One page of the refunds that were created since `from`, after the refund with the id `after`.
    pub(crate) async fn list_refunds(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<BankRefund>, BankError> {
        self.list("/v1/refunds", from, after).await
    }

    async fn list<T: Listed + DeserializeOwned>(
        &self,
        path: &str,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<T>, BankError> {
        if self.mode() == BankMode::None {
            return Ok(Page { items: Vec::new(), next: None });
        }
        let from = from.seconds().max(0);
        let mut query = vec![("limit", PAGE_MAX.to_string())];
        query.extend(after.map(|after| ("starting_after", after.to_owned())));
        let since = ("created[gte]", from.to_string());
        let found: Result<List<T>, _> = if self.lists_all.load(Ordering::Relaxed) {
            self.get(path, query).await
        } else {
            match self.get(path, query.iter().cloned().chain([since]).collect()).await {
                // Some servers with a subset of the API do not know `created`.
                Err(BankError::Refused { status: 400, message, .. }) if message.contains("created") => {
                    self.lists_all.store(true, Ordering::Relaxed);
                    self.get(path, query).await
                }
                found => found,
            }
        };
        let List { mut data, has_more } = found?;
        let next = data.last().filter(|_| has_more).map(|last| last.id().to_owned());
        data.retain(|item| item.created() >= from);
        Ok(Page { items: data, next })
    }

    /// Creates a refund; without an amount, of all that was captured.
    #[allow(clippy::too_many_arguments, reason = "the parameters of one request")]
    pub(crate) async fn refund(
        &self,
        payment: PaymentId,
        refund: RefundId,
        intent: &str,
        amount: Option<Money>,
        reason: &RefundReason,
        key: &str,
    ) -> Result<BankRefund, BankError> {
        let mut form = vec![
            ("payment_intent", intent.to_owned()),
            ("metadata[refund]", refund.to_string()),
            ("metadata[payment]", payment.to_string()),
            ("metadata[reason]", reason_code(reason).to_owned()),
        ];
        if let Some(amount) = amount {
            form.push(("amount", minor_units(amount)?.to_string()));
        }
        self.post("/v1/refunds", form, Some(key)).await
    }

    pub(super) async fn get<T: DeserializeOwned>(&self, path: &str, query: Form) -> Result<T, BankError> {
        let mut url = self.url(path)?;
        url.query_pairs_mut().extend_pairs(query);
        self.send(self.http.get(url)).await
    }

    pub(super) async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        form: Form,
        key: Option<&str>,
    ) -> Result<T, BankError> {
        let request = self.http.post(self.url(path)?).form(&form);
        let request = key.into_iter().fold(request, |request, key| request.header("Idempotency-Key", key));
        self.send(request).await
    }

    fn url(&self, path: &str) -> Result<reqwest::Url, BankError> {
        if self.mode() == BankMode::None {
            return Err(BankError::Refused {
                status: 0,
                code: "bank_refused".to_owned(),
                message: "there is no bank".to_owned(),
            });
        }
        let url = format!("{}{path}", self.settings.base_url.trim_end_matches('/'));
        reqwest::Url::parse(&url).map_err(|_| BankError::Unavailable("its address is invalid".into()))
    }

    async fn send<T: DeserializeOwned>(&self, request: reqwest::RequestBuilder) -> Result<T, BankError> {
        let begun = Instant::now();
        let trace = self.trace.as_ref().map(TraceContext::child);
        let span = trace.as_ref().and_then(|trace| OpenSpan::begin(trace, SpanKind::Client));
        let answered = self.exchange(request, trace.as_ref()).await;
        let result = match &answered {
            Ok(_) => "ok",
            Err(BankError::Declined { .. }) => "declined",
            Err(BankError::Refused { .. }) => "refused",
            Err(BankError::Unavailable(_)) => "unavailable",
        };
        metrics::counter!("auberge_bank_requests_total", "result" => result).increment(1);
        metrics::histogram!("auberge_bank_request_seconds").record(begun.elapsed().as_secs_f64());
        if let Some(span) = span {
            span.end("bank".to_owned(), result == "unavailable", vec![("result", result.to_owned())]);
        }
        answered
    }

    async fn exchange<T: DeserializeOwned>(
        &self,
        request: reqwest::RequestBuilder,
        trace: Option<&TraceContext>,
    ) -> Result<T, BankError> {
        // The URL is removed from errors, because it contains the bank's ids, which are not logged.
        let unavailable = |error: reqwest::Error| BankError::Unavailable(error.without_url().to_string());
        let request = match trace {
            None => request,
            Some(trace) => {
                let request = request.header("traceparent", trace.parent());
                trace.state().into_iter().fold(request, |request, state| request.header("tracestate", state))
            }
        };
        let request = request.header("Stripe-Version", API_VERSION);
        let response = request.bearer_auth(&self.settings.secret_key).send().await.map_err(unavailable)?;
        let status = response.status();
        let body = response.bytes().await.map_err(unavailable)?;
        if body.len() > RESPONSE_BYTES_MAX {
            return Err(BankError::Unavailable("the response is too long".into()));
        }
        if status.is_success() {
            let unreadable = |error: serde_json::Error| {
                BankError::Unavailable(format!("the response is invalid: {error}"))
            };
            return serde_json::from_slice(&body).map_err(unreadable);
        }
        let error = serde_json::from_slice::<ErrorBody>(&body).map(|body| body.error).unwrap_or_default();
        Err(error_of(status.as_u16(), error))
    }
}

/// The status of a response, and a sentence with the bank's message.
async fn answer_to(
    request: reqwest::RequestBuilder,
) -> Result<(reqwest::StatusCode, String), (Option<&'static str>, String)> {
    let response = request.header("Stripe-Version", API_VERSION).send().await.map_err(|error| {
        let cause =
            std::iter::successors(Some(&error as &dyn std::error::Error), |error| error.source()).last();
        (None, format!("the bank cannot be reached: {}", cause.map(ToString::to_string).unwrap_or_default()))
    })?;
    let status = response.status();
    let message =
        response.json::<ErrorBody>().await.ok().and_then(|body| body.error.message).unwrap_or_default();
    Ok((status, format!("the bank answered {status}. {message}")))
}

/// Whether the bank is on this machine. Any other needs TLS.
fn is_local(base_url: &str) -> Result<bool, String> {
    let url = reqwest::Url::parse(base_url).map_err(|error| format!("the bank's base_url: {error}"))?;
    let local = url.host_str().is_some_and(|host| ["127.0.0.1", "localhost", "[::1]"].contains(&host));
    if url.scheme() != "https" && !local {
        return Err("the bank's base_url must be https, except on loopback".to_owned());
    }
    Ok(local)
}

/// The amount in the bank's minor units.
pub(super) fn minor_units(amount: Money) -> Result<i64, BankError> {
    let refused = || {
        let (status, code) = (0, "amount_not_supported".to_owned());
        BankError::Refused { status, code, message: String::new() }
    };
    to_bank(amount).ok_or_else(refused)
}
