//! Requests: what they consist of, and how often they are sent.

use std::fmt::Display;
use std::future::{Future, IntoFuture};
use std::pin::Pin;
use std::time::Duration;

use reqwest::header::{ACCEPT, CONTENT_TYPE, HeaderMap};
use reqwest::{Method, RequestBuilder, Url};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use uuid::Uuid;

use crate::client::{Credentials, Settings};
use crate::{Client, Error, Problem};

const FIRST_WAIT: Duration = Duration::from_millis(250);
/// A longer `Retry-After` is left to the caller, as [`Problem::retry_after`].
const LONGEST_WAIT: Duration = Duration::from_secs(60);

type Decode<T> = fn(Vec<u8>) -> Result<T, serde_json::Error>;

/// A request of the API. It is sent when it is awaited.
#[must_use = "requests are sent when they are awaited"]
pub struct Request<T> {
    client: Client,
    method: Method,
    url: Result<Url, Error>,
    headers: Vec<(String, String)>,
    body: Option<Vec<u8>>,
    /// Whether a second try can do no harm.
    repeatable: bool,
    decode: Decode<T>,
}

impl<T> Request<T> {
    /// `ids` replace the placeholders of the path.
    pub(crate) fn new(
        client: &Client,
        method: Method,
        path: &str,
        ids: &[&dyn Display],
        decode: Decode<T>,
    ) -> Self {
        Self {
            client: client.clone(),
            url: target(&client.0.url, path, ids),
            repeatable: matches!(method, Method::GET | Method::PUT | Method::DELETE),
            method,
            headers: Vec::new(),
            body: None,
            decode,
        }
    }

    /// Adds the members of a struct to the query.
    pub(crate) fn query(mut self, params: &impl Serialize) -> Self {
        let members = serde_json::to_value(params);
        if let (Ok(url), Ok(Value::Object(members))) = (&mut self.url, members) {
            for (name, value) in members {
                let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                url.query_pairs_mut().append_pair(&name, &value);
            }
        }
        self
    }

    /// The same request for the page at a cursor.
    pub(crate) fn page(&self, cursor: Option<&str>) -> Result<Self, Error> {
        let mut url = self.url.as_ref().map_err(|error| Error::other(error.to_string()))?.clone();
        if let Some(cursor) = cursor {
            let others: Vec<_> = url
                .query_pairs()
                .filter(|(name, _)| name != "cursor")
                .map(|(n, v)| (n.into_owned(), v.into_owned()))
                .collect();
            url.query_pairs_mut().clear().extend_pairs(others).append_pair("cursor", cursor);
        }
        Ok(Self {
            client: self.client.clone(),
            method: self.method.clone(),
            url: Ok(url),
            headers: self.headers.clone(),
            body: None,
            repeatable: true,
            decode: self.decode,
        })
    }

    /// Adds a random idempotency key.
    pub(crate) fn keyed(self) -> Self {
        self.idempotency_key(Uuid::new_v4().to_string())
    }

    pub(crate) fn body(mut self, body: impl Serialize) -> Self {
        match serde_json::to_vec(&body) {
            // An optional body that is absent.
            Ok(body) if body == b"null" => {}
            Ok(body) => self.body = Some(body),
            Err(error) => self.url = Err(Error::other(error)),
        }
        self
    }

    /// Replaces the random key that identifies a request. For 24 hours, a request with the same key and body returns the same
    /// result: store the key with your order, and you can repeat the request after a crash.
    pub fn idempotency_key(mut self, key: impl Into<String>) -> Self {
        self.repeatable = true;
        self.header("Idempotency-Key", key)
    }

    /// Makes a change only if the resource still has this `ETag`, which [`Request::with_headers`] returns; otherwise it is
    /// refused with the status 412.
    pub fn if_match(self, etag: impl Into<String>) -> Self {
        self.header("If-Match", etag)
    }

    /// Adds a header, such as `Accept-Language` for searches or `Prefer` for payments.
    pub fn header(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        let name = name.into();
        self.headers.retain(|(other, _)| !other.eq_ignore_ascii_case(&name));
        self.headers.push((name, value.into()));
        self
    }

    /// Sends the request, and also returns the headers of the response, such as `ETag` and `X-Request-Id`.
    ///
    /// # Errors
    /// The request was refused, or there was no response.
    pub async fn with_headers(self) -> Result<(T, HeaderMap), Error> {
        let settings = &*self.client.0;
        let url = self.url?;
        let mut request =
            settings.http.request(self.method, url).header(ACCEPT, "application/json, */*;q=0.1");
        for (name, value) in self.headers {
            request = request.header(name, value);
        }
        if let Some(body) = self.body {
            request = request.header(CONTENT_TYPE, "application/json").body(body);
        }
        let (body, headers) = settings.send_authorized(request, self.repeatable).await?;
        let id = headers.get("x-request-id").and_then(|id| id.to_str().ok()).unwrap_or_default();
        let value = (self.decode)(body).map_err(|error| {
            Error::other(format!("the response {id} does not match the API's schema: {error}"))
        })?;
        Ok((value, headers))
    }
}

impl<T: Send + 'static> IntoFuture for Request<T> {
    type Output = Result<T, Error>;
    type IntoFuture = Pin<Box<dyn Future<Output = Self::Output> + Send>>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(async { Ok(self.with_headers().await?.0) })
    }
}

impl Settings {
    /// Sends a request with an access token. If the token is refused, it is renewed once.
    async fn send_authorized(
        &self,
        request: RequestBuilder,
        repeatable: bool,
    ) -> Result<(Vec<u8>, HeaderMap), Error> {
        let tokens = match &self.credentials {
            Credentials::None => return self.send(request, repeatable).await,
            Credentials::Source(source) => {
                return self.send(request.bearer_auth(source().await?), repeatable).await;
            }
            Credentials::Client(tokens) => tokens,
        };
        let token = tokens.get(self, None).await?;
        match self.send(copy(&request)?.bearer_auth(&token), repeatable).await {
            Err(Error::Refused(problem)) if problem.status == 401 => {
                let renewed = tokens.get(self, Some(&token)).await?;
                self.send(request.bearer_auth(renewed), repeatable).await
            }
            result => result,
        }
    }

    /// Sends a request until it succeeds, is refused for good, or has been tried often enough.
    pub(crate) async fn send(
        &self,
        request: RequestBuilder,
        repeatable: bool,
    ) -> Result<(Vec<u8>, HeaderMap), Error> {
        let mut wait = FIRST_WAIT;
        for sent in 1.. {
            let error = match self.send_once(copy(&request)?).await {
                Ok(response) => return Ok(response),
                Err(error) => error,
            };
            let asked = match &error {
                Error::Refused(problem) if problem.is_temporary() => problem.retry_after,
                Error::Connection(error) if !error.is_builder() => None,
                _ => return Err(error),
            };
            if !repeatable || sent >= self.tries || asked > Some(LONGEST_WAIT) {
                return Err(error);
            }
            tokio::time::sleep(asked.unwrap_or_else(|| with_jitter(wait))).await;
            wait *= 2;
        }
        unreachable!("the loop ends with its last try")
    }

    async fn send_once(&self, request: RequestBuilder) -> Result<(Vec<u8>, HeaderMap), Error> {
        let response = request.timeout(self.timeout).send().await.map_err(Error::Connection)?;
        let (status, headers) = (response.status(), response.headers().clone());
        let body = response.bytes().await.map_err(Error::Connection)?;
        if status.is_success() {
            Ok((body.to_vec(), headers))
        } else {
            Err(Error::Refused(Box::new(Problem::new(status, &headers, &body))))
        }
    }
}

fn copy(request: &RequestBuilder) -> Result<RequestBuilder, Error> {
    request.try_clone().ok_or_else(|| Error::other("the body cannot be sent twice"))
}

/// A random half keeps clients that failed together from returning together.
fn with_jitter(wait: Duration) -> Duration {
    let random = Uuid::new_v4().as_fields().0;
    wait / 2 + (wait / 2).mul_f64(f64::from(random) / f64::from(u32::MAX))
}

fn target(base: &Url, path: &str, ids: &[&dyn Display]) -> Result<Url, Error> {
    let mut url = base.clone();
    let mut ids = ids.iter().map(ToString::to_string);
    {
        let mut segments =
            url.path_segments_mut().map_err(|()| Error::other("the URL of the server has no path"))?;
        segments.pop_if_empty();
        for segment in path.split('/').skip(1) {
            let id =
                if segment.starts_with('{') { ids.next().unwrap_or_default() } else { segment.to_owned() };
            // Servers and proxies would resolve the dots, and an empty id is another resource.
            if matches!(id.as_str(), "" | "." | "..") {
                return Err(Error::other(format!("{id:?} cannot be an id or name in {path}")));
            }
            segments.push(&id);
        }
    }
    Ok(url)
}

pub(crate) fn json<T: DeserializeOwned>(body: Vec<u8>) -> Result<T, serde_json::Error> {
    serde_json::from_slice(&body)
}

pub(crate) fn bytes(body: Vec<u8>) -> Result<Vec<u8>, serde_json::Error> {
    Ok(body)
}

pub(crate) fn nothing(_: Vec<u8>) -> Result<(), serde_json::Error> {
    Ok(())
}
