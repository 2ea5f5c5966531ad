//! Fast paths for the most frequent operations. A plain request for such an operation skips the usual steps:
//! routing, reading of bodies and cookies, validation against the document, and extraction of each parameter. The operation itself
//! stays as it is: it is documented, and answers every request that its fast path leaves to it. Request errors therefore come
//! from one place.

use std::borrow::Cow;
use std::sync::Arc;

use futures::future::BoxFuture;
use poem::http::{HeaderMap, HeaderValue, Method, header};
use poem::{Request, Response};

use super::inputs::Inputs;
use crate::caller::Caller;
use crate::error::ApiError;
use crate::etag::ETag;
use crate::metrics::RouteMetrics;
use crate::payload::JSON;

/// The response's body as JSON, or the error of the operation.
pub type FastAnswer<'a> = BoxFuture<'a, Result<Vec<u8>, ApiError>>;

/// Answers plain requests of an operation that reads a list.
pub trait FastPath: Send + Sync + 'static {
    /// Answers a request. `None` leaves the request to the operation, which it must
    /// do whenever a parameter is unknown, repeated or invalid.
    fn answer<'a>(&'a self, request: &PlainRequest<'_>, caller: Caller) -> Option<FastAnswer<'a>>;
}

/// A `GET` request without a body, whose head is valid.
#[derive(Debug)]
pub struct PlainRequest<'a> {
    query: &'a str,
    headers: &'a HeaderMap,
}

impl<'a> PlainRequest<'a> {
    /// The query's parameters in their order, decoded.
    pub fn parameters(&self) -> impl Iterator<Item = (Cow<'a, str>, Cow<'a, str>)> {
        form_urlencoded::parse(self.query.as_bytes())
    }

    /// The languages of the caller, as [`crate::accepted_languages`] returns them.
    pub fn languages(&self) -> Vec<String> {
        let header = self.headers.get(header::ACCEPT_LANGUAGE).and_then(|header| header.to_str().ok());
        header.map(crate::accepted_languages).unwrap_or_default()
    }
}

/// Sets a parameter in [`FastPath::answer`]. `None` if it has a value already, or `value` is none because it is invalid.
pub fn set_once<T>(parameter: &mut Option<T>, value: Option<T>) -> Option<()> {
    parameter.replace(value?).is_none().then_some(())
}

/// The fast path of a route.
pub(crate) struct FastRoute {
    path: String,
    pub route: Arc<RouteMetrics>,
    inputs: Inputs,
    operation: Box<dyn FastPath>,
}

impl FastRoute {
    pub fn new(path: &str, inputs: Inputs, operation: Box<dyn FastPath>) -> Self {
        Self { path: path.to_owned(), route: Arc::new(RouteMetrics::new(path)), inputs, operation }
    }

    /// Whether the route answers this request, by its method, path and headers.
    pub fn serves(&self, request: &Request) -> bool {
        let headers = request.headers();
        *request.method() == Method::GET
            && request.uri().path() == self.path
            && !headers.contains_key(header::CONTENT_LENGTH)
            && !headers.contains_key(header::TRANSFER_ENCODING)
            && is_readable_once(headers.get_all(header::ACCEPT_LANGUAGE).iter())
            && self.inputs.check_accept(request).is_ok()
    }

    /// The answer to a request that the route serves. `None` leaves it to the operation.
    pub fn answer(&self, request: &Request, caller: Caller) -> Option<FastAnswer<'_>> {
        let query = request.uri().query().unwrap_or_default();
        self.operation.answer(&PlainRequest { query, headers: request.headers() }, caller)
    }
}

fn is_readable_once<'a>(mut values: impl Iterator<Item = &'a HeaderValue>) -> bool {
    values.next().is_none_or(|value| value.to_str().is_ok()) && values.next().is_none()
}

/// The response with a list as JSON.
pub(crate) fn response(json: Vec<u8>) -> Response {
    let tag = HeaderValue::try_from(ETag::of_list(&json).as_str());
    let mut response = Response::from(json);
    let headers = response.headers_mut();
    headers.reserve(super::middleware::HEADERS);
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(JSON));
    headers.extend(tag.map(|tag| (header::ETAG, tag)));
    response
}
