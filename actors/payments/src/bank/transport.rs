//! How requests reach the bank.

use std::time::Duration;

use futures::future::BoxFuture;
use group::TraceContext;

/// The version of Stripe's API that requests are written for. Without it, the account's own version would apply.
pub const API_VERSION: &str = "2026-12-16.endive";

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The longest response that is read, in bytes.
const RESPONSE_BYTES_MAX: usize = 4 << 20;

/// A request to Stripe's API.
pub struct BankRequest {
    /// `POST` rather than `GET`.
    pub is_post: bool,
    /// `/v1/…`.
    pub path: String,
    /// The body or the query.
    pub form: Vec<(&'static str, String)>,
    pub api_key: Option<String>,
    pub idempotency_key: Option<String>,
    pub trace: Option<TraceContext>,
}

/// The status and the body of a response, or why there is none.
pub type BankResponse = Result<(u16, Vec<u8>), String>;

/// Carries requests to a bank.
pub trait Transport: Send + Sync {
    fn send(&self, request: BankRequest) -> BoxFuture<'_, BankResponse>;
}

pub(super) struct Http {
    client: reqwest::Client,
    base_url: String,
}

impl Http {
    /// An empty `base_url` means that there is no bank.
    pub fn new(base_url: &str, timeout: Duration) -> Result<Self, String> {
        let builder = reqwest::Client::builder()
            .timeout(timeout)
            .connect_timeout(CONNECT_TIMEOUT)
            .redirect(reqwest::redirect::Policy::none());
        let builder = if base_url.is_empty() || is_local(base_url)? { builder.no_proxy() } else { builder };
        let client = builder.build().map_err(|error| format!("the bank's client: {error}"))?;
        Ok(Self { client, base_url: base_url.trim_end_matches('/').to_owned() })
    }

    async fn exchange(&self, request: BankRequest) -> BankResponse {
        let BankRequest { is_post, path, form, api_key, idempotency_key, trace } = request;
        let url = reqwest::Url::parse(&format!("{}{path}", self.base_url));
        let mut url = url.map_err(|_| "its address is invalid".to_owned())?;
        let mut request = if is_post {
            self.client.post(url).form(&form)
        } else {
            url.query_pairs_mut().extend_pairs(form);
            self.client.get(url)
        };
        request = request.header("Stripe-Version", API_VERSION);
        request = api_key.into_iter().fold(request, reqwest::RequestBuilder::bearer_auth);
        request =
            idempotency_key.into_iter().fold(request, |request, key| request.header("Idempotency-Key", key));
        if let Some(trace) = &trace {
            request = request.header("traceparent", trace.parent());
            request =
                trace.state().into_iter().fold(request, |request, state| request.header("tracestate", state));
        }
        let response = request.send().await.map_err(cause)?;
        let status = response.status().as_u16();
        let body = response.bytes().await.map_err(cause)?;
        if body.len() > RESPONSE_BYTES_MAX {
            return Err("the response is too long".to_owned());
        }
        Ok((status, body.into()))
    }
}

impl Transport for Http {
    fn send(&self, request: BankRequest) -> BoxFuture<'_, BankResponse> {
        Box::pin(self.exchange(request))
    }
}

/// The root cause of an error. The URL is removed because it contains the bank's ids, which are not logged.
fn cause(error: reqwest::Error) -> String {
    let error = error.without_url();
    let causes = std::iter::successors(Some(&error as &dyn std::error::Error), |error| error.source());
    causes.last().map(ToString::to_string).unwrap_or_default()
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
