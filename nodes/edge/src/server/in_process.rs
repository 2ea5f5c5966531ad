//! In-process calls to API operations, for endpoints that offer them in another protocol.

use std::sync::Arc;

use poem::http::{HeaderMap, HeaderValue, Method, Uri, header};
use poem::{Endpoint, Request, Route};
use serde::de::DeserializeOwned;
use serde_json::Value;
use tracing::{Instrument, Span};

use super::ShutdownSignal;
use crate::caller::RequestContext;
use crate::client_address::ClientAddress;
use crate::error::ApiError;
use crate::payload::JSON;
use crate::problem::{Problem, problem_types};

/// Headers of the caller that operations get, too.
const FORWARDED: [header::HeaderName; 2] = [header::AUTHORIZATION, header::ACCEPT_LANGUAGE];

/// The operations of all APIs by path, in the data of requests to pages and to routes without a document.
#[derive(Clone)]
pub(crate) struct Operations(pub Arc<Route>);

/// Calls operations on behalf of a request: with its access token, address, languages, deadline and trace. The request itself was
/// counted by the rate limits; these calls are not.
#[derive(Clone, derive_more::Debug)]
#[debug("InProcess")]
pub struct InProcess {
    operations: Operations,
    headers: HeaderMap,
    address: ClientAddress,
    context: Option<RequestContext>,
    shutdown: Option<ShutdownSignal>,
    span: Span,
}

impl InProcess {
    /// For a request to an endpoint that was added with [`Server::route`](super::Server::route) or
    /// [`Server::pages`](super::Server::pages); `None` for others.
    pub fn of(request: &Request) -> Option<Self> {
        let operations = request.data::<Operations>()?.clone();
        let forwarded = FORWARDED.into_iter().filter_map(|name| {
            let value = request.headers().get(&name)?.clone();
            Some((name, value))
        });
        Some(Self {
            operations,
            headers: forwarded.collect(),
            address: ClientAddress::of(request),
            context: request
                .data::<RequestContext>()
                .map(|context| RequestContext { replayed: None, ..context.clone() }),
            shutdown: request.data().cloned(),
            span: Span::current(),
        })
    }

    /// Calls with this access token, for an endpoint whose callers have sessions of another kind.
    ///
    /// # Panics
    /// Never: access tokens are ASCII.
    #[must_use]
    pub fn with_token(mut self, token: &str) -> Self {
        let bearer = HeaderValue::from_str(&format!("Bearer {token}")).expect("access tokens are ASCII");
        self.headers.insert(header::AUTHORIZATION, bearer);
        self
    }

    /// `GET` of a path with query parameters. `path` are its segments, decoded.
    ///
    /// # Errors
    /// The operation's problem.
    pub async fn get<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, String)],
    ) -> Result<T, Problem> {
        let mut uri = encoded(path);
        if !query.is_empty() {
            let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(query).finish();
            uri = format!("{uri}?{query}");
        }
        self.send(Method::GET, &uri, Vec::new(), None).await
    }

    /// `POST` of a JSON body.
    ///
    /// # Errors
    /// The operation's problem.
    pub async fn post<T: DeserializeOwned>(&self, path: &[&str], body: &Value) -> Result<T, Problem> {
        self.send(Method::POST, &encoded(path), body.to_string().into_bytes(), None).await
    }

    /// [`Self::post`] with `dry_run=true`.
    ///
    /// # Errors
    /// The operation's problem.
    pub async fn dry_run<T: DeserializeOwned>(&self, path: &[&str], body: &Value) -> Result<T, Problem> {
        let uri = format!("{}?dry_run=true", encoded(path));
        self.send(Method::POST, &uri, body.to_string().into_bytes(), None).await
    }

    /// `PATCH` with JSON, if the resource has this version (`If-Match`).
    ///
    /// # Errors
    /// The operation's problem.
    pub async fn patch<T: DeserializeOwned>(
        &self,
        path: &[&str],
        body: &Value,
        version: u64,
    ) -> Result<T, Problem> {
        let body = body.to_string().into_bytes();
        self.send(Method::PATCH, &encoded(path), body, Some(version)).await
    }

    async fn send<T: DeserializeOwned>(
        &self,
        method: Method,
        uri: &str,
        body: Vec<u8>,
        version: Option<u64>,
    ) -> Result<T, Problem> {
        let uri: Uri = uri.parse().map_err(|_| Problem::new(&problem_types::URI_TOO_LONG))?;
        let mut request = Request::builder().method(method).uri(uri).body(body);
        let headers = request.headers_mut();
        headers.extend(self.headers.clone());
        headers.insert(header::ACCEPT, HeaderValue::from_static(JSON));
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(JSON));
        if let Some(version) = version {
            let etag = HeaderValue::from_str(&format!("\"{version}\"")).expect("digits are ASCII");
            headers.insert(header::IF_MATCH, etag);
        }
        request.set_data(self.address);
        self.context.clone().into_iter().for_each(|context| request.set_data(context));
        self.shutdown.clone().into_iter().for_each(|shutdown| request.set_data(shutdown));

        let answer = self.operations.0.call(request).instrument(self.span.clone()).await;
        let Ok(mut response) = answer else {
            return Err(ApiError::not_found("No resource has this path.").into());
        };
        if response.status().as_u16() >= 400 {
            let problem = response.data::<Problem>().cloned();
            return Err(problem.unwrap_or_else(|| Problem::of_status(response.status())));
        }
        let body = response.take_body().into_vec().await.ok();
        let value = body.and_then(|body| {
            let read = serde_json::from_slice(&body);
            read.inspect_err(|error| tracing::error!(%error, "the response of an operation cannot be read"))
                .ok()
        });
        value.ok_or_else(|| Problem::new(&problem_types::INTERNAL))
    }
}

/// A path of segments, each percent-encoded: none can lead to another operation.
fn encoded(segments: &[&str]) -> String {
    segments.iter().flat_map(|segment| ["/".to_owned(), path_segment(segment)]).collect()
}

/// A text as one segment of a path, percent-encoded.
pub fn path_segment(text: &str) -> String {
    let mut segment = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_~".contains(&byte) {
            segment.push(byte.into());
        } else {
            segment.push_str(&format!("%{byte:02X}"));
        }
    }
    segment
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_segment_stays_one_segment() {
        assert_eq!(encoded(&["v1", "notes", "7_a"]), "/v1/notes/7_a");
        assert_eq!(encoded(&["v1", "notes", "../walls?a=1#"]), "/v1/notes/%2E%2E%2Fwalls%3Fa%3D1%23");
    }
}
