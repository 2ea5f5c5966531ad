//! The connection to a channel manager's API. Seeded tests replace it.

use std::time::Duration;

use futures::future::BoxFuture;

/// The longest time for a request and its response.
const TIMEOUT: Duration = Duration::from_secs(20);
/// The largest response, in bytes.
const RESPONSE_BYTES_MAX: usize = 16 << 20;

/// Without `Debug`, because its headers contain tokens.
#[derive(Clone)]
pub struct HttpRequest {
    /// Such as `GET`.
    pub method: &'static str,
    /// Below the API's address, with a leading slash.
    pub path: &'static str,
    pub query: Vec<(&'static str, String)>,
    pub headers: Vec<(&'static str, String)>,
    /// JSON, or empty.
    pub body: Vec<u8>,
}

#[derive(Clone)]
pub struct HttpResponse {
    pub status: u16,
    /// The names are in lower case.
    pub headers: Vec<(String, String)>,
    pub body: Vec<u8>,
}

/// Carries requests to one API.
pub trait Transport: Send + Sync {
    /// After an error, the request may or may not have been performed.
    fn send(&self, request: HttpRequest) -> BoxFuture<'_, Result<HttpResponse, String>>;
}

/// The real [`Transport`].
#[derive(Debug)]
pub struct Http {
    client: reqwest::Client,
    base_url: String,
}

impl Http {
    /// The operator chooses `base_url`, so it may be a private address.
    ///
    /// # Errors
    /// When TLS is not available.
    pub fn new(base_url: &str) -> Result<Self, String> {
        let client = outbound::client(outbound::AddressRule::Any, "Auberge", TIMEOUT, 0)
            .map_err(|error| format!("the client of channel managers: {error}"))?;
        Ok(Self { client, base_url: base_url.trim_end_matches('/').to_owned() })
    }

    async fn exchange(&self, request: HttpRequest) -> Result<HttpResponse, String> {
        let HttpRequest { method, path, query, headers, body } = request;
        let url = reqwest::Url::parse_with_params(&format!("{}{path}", self.base_url), query);
        let url = url.map_err(|_| "its address is invalid")?;
        let mut request = self.client.request(method.parse().map_err(|_| "the method is invalid")?, url);
        for (name, value) in headers {
            request = request.header(name, value);
        }
        if !body.is_empty() {
            request = request.header("content-type", "application/json").body(body);
        }
        let failed = |error: reqwest::Error| error.without_url().to_string();
        let mut response = request.send().await.map_err(failed)?;
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(failed)? {
            if body.len() + chunk.len() > RESPONSE_BYTES_MAX {
                return Err("its response is too large".to_owned());
            }
            body.extend_from_slice(&chunk);
        }
        let headers = response.headers().iter();
        let headers =
            headers.filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
        Ok(HttpResponse { status: response.status().as_u16(), headers: headers.collect(), body })
    }
}

impl Transport for Http {
    fn send(&self, request: HttpRequest) -> BoxFuture<'_, Result<HttpResponse, String>> {
        Box::pin(self.exchange(request))
    }
}
