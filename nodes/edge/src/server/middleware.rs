//! The middleware around all routes: request ids, limits, errors, headers, compression and access log.

use std::collections::BTreeMap;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;

use data_encoding::BASE32_NOPAD;
use futures::FutureExt;
use group::work::Lane;
use group::{Replayed, TraceContext};
use poem::http::{HeaderMap, HeaderName, HeaderValue, Method, Version, header};
use poem::{Endpoint, IntoResponse, PathPattern, Request, Response};
use tokio::time::Instant;
use tracing::{Instrument, Span};

use super::access_log::AccessLog;
use super::cors::Cors;
use super::handler_work::HandlerWork;
use super::head;
use super::headers;
use super::negotiation::{self, Coding, Negotiation};
use super::oauth_error;
use super::overload::{self, Overload};
use super::request_limits::RequestLimits;
use super::routes::{Answered, is_api, matches_template};
use super::{ErrorPage, Settings, ShutdownSignal, body, error_response};
use crate::caller::RequestContext;
use crate::client_address::ClientAddress;
use crate::error::ApiError;
use crate::metrics::{InFlight, RouteMetrics};
use crate::payload::HEADERS;
use crate::problem::{Problem, ProblemJson, problem_types};

const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");
const REPLAYED: HeaderName = HeaderName::from_static("idempotency-replayed");
/// The response header of the W3C's draft "Trace Context Level 2".
const TRACE_RESPONSE: HeaderName = HeaderName::from_static("traceresponse");
/// The maximum length of a client's request id. Longer ones are replaced.
const REQUEST_ID_CHARS_MAX: usize = 64;
/// The part of [`Settings::shutdown`] after which requests in progress get a 503. The rest is for sending it.
const SHUTDOWN_PART: f64 = 0.75;
/// The factor of the deadline for requests whose body may be larger.
const LARGE_BODY_DEADLINE_FACTOR: u32 = 10;

/// How some operations are treated in another way than all others.
pub(crate) struct Special {
    /// The longest body of operations with a limit of their own, by path.
    pub body_limits: BTreeMap<String, usize>,
    pub overload: Vec<Overload>,
    /// The path template and the method of each of [`Settings::guest_operations`].
    pub guest_operations: Vec<(String, Method)>,
}

pub(crate) struct Middleware<E> {
    inner: E,
    special: Special,
    settings: Settings,
    /// Whether clients use HTTPS.
    https: bool,
    cors: Cors,
    error_page: Option<ErrorPage>,
    requests: Arc<RequestLimits>,
    bodies: Arc<body::Budget>,
    work: HandlerWork,
    in_flight: InFlight,
    shutdown: ShutdownSignal,
}

impl<E: Endpoint<Output = Response>> Middleware<E> {
    pub(crate) fn new(
        inner: E,
        special: Special,
        settings: Settings,
        error_page: Option<ErrorPage>,
        requests: Arc<RequestLimits>,
        shutdown: ShutdownSignal,
    ) -> Self {
        Self {
            inner,
            cors: Cors::new(&settings, special.guest_operations.clone()),
            special,
            https: settings.tls.is_some() || settings.public_url.starts_with("https:"),
            bodies: body::Budget::new(settings.body_bytes_max),
            settings,
            error_page,
            requests,
            work: HandlerWork::default(),
            in_flight: InFlight::new(),
            shutdown,
        }
    }

    /// Waits for a response, until the server stops.
    async fn unless_stopped(&self, handling: impl Future<Output = Response>) -> Response {
        tokio::pin!(handling);
        // Most requests are complete at the first poll: then nothing waits for the shutdown.
        if let Poll::Ready(response) = futures::poll!(handling.as_mut()) {
            return response;
        }
        tokio::select! {
            biased;
            response = handling => response,
            () = self.shutdown.clone().wait_for(self.settings.shutdown.mul_f64(SHUTDOWN_PART)) => stopping(),
        }
    }

    /// Calls the route, unless the server is overloaded or cannot encode a response. `context` gets the deadline, which begins
    /// once the body has arrived.
    async fn handle(
        &self,
        mut request: Request,
        coding: Coding,
        context: impl FnOnce(Instant) -> RequestContext,
    ) -> Response {
        if self.special.overload.iter().any(|rule| rule.refuses(&request)) {
            return overload::busy().await.into_response();
        }
        if !coding.is_possible() {
            let detail = "Some of these content codings must be acceptable: zstd, gzip, identity.";
            return ApiError::from(Problem::new(&problem_types::NOT_ACCEPTABLE).detail(detail))
                .into_response();
        }
        let closable = request.version() < Version::HTTP_2;
        if let Err(problem) = head::check(&mut request, self.settings.head_limits()) {
            let mut response = ApiError::from(problem).into_response();
            if closable {
                // Whoever sends such a head may disagree about where the request ends.
                response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
            }
            return response;
        }
        let own_limit = body_limit(&self.special.body_limits, request.uri().path());
        let bytes_max = own_limit.unwrap_or(self.settings.body_bytes_max);
        let deadline = if own_limit.is_some() {
            self.settings.deadline * LARGE_BODY_DEADLINE_FACTOR
        } else {
            self.settings.deadline
        };
        let timeout = deadline + Settings::GRACE;
        let share = match body::limit(&mut request, bytes_max, &self.bodies) {
            Ok(share) => share,
            Err(refused) => return refused.into_response(),
        };
        // A body with a limit of its own is left to the operation, which authorises the sender first.
        if let Some(share) = share.as_ref().filter(|_| own_limit.is_none()) {
            match tokio::time::timeout(timeout, body::read(&mut request, share)).await {
                Ok(Ok(())) => {}
                Ok(Err(refused)) => return refused.into_response(),
                Err(_) => return ApiError::new(&problem_types::TIMED_OUT).into_response(),
            }
        }
        if own_limit.is_some() {
            request.set_data(crate::idempotency::BodyUnread);
        }
        request.set_data(context(Instant::now() + deadline));
        request.set_data(self.shutdown.clone());
        let sent = request.uri().clone();
        let answer =
            AssertUnwindSafe(tokio::time::timeout(timeout, self.inner.call(request))).catch_unwind().await;
        if let Some(refused) = share.and_then(|share| share.refusal()) {
            return refused.into_response();
        }
        match answer {
            Ok(Ok(Ok(response))) => response,
            Ok(Ok(Err(error))) => error_response::from_error(error, &sent, ""),
            Ok(Err(_)) => ApiError::unavailable(1).into_response(),
            Err(_) => ApiError::new(&problem_types::INTERNAL).into_response(),
        }
    }

    /// Replaces the body of an error response, unless it has the right format.
    fn error_body(&self, mut response: Response, request_id: &str, format: &ErrorFormat) -> Response {
        if response.status().as_u16() < 400 || response.data::<error_response::OwnErrorFormat>().is_some() {
            return response;
        }
        let media_type = response.content_type().unwrap_or_default();
        let complete = match format {
            ErrorFormat::Page(_) | ErrorFormat::OAuthPage => media_type.starts_with("text/html"),
            ErrorFormat::OAuth => media_type.starts_with("application/json"),
            ErrorFormat::Problem => false,
        };
        if complete {
            return response;
        }
        let problem =
            response.data::<Problem>().cloned().unwrap_or_else(|| Problem::of_status(response.status()));
        let problem = problem.instance(request_id);
        let mut replaced = match (format, &self.error_page) {
            (ErrorFormat::Page(headers), Some(page)) => {
                let html =
                    Response::builder().status(response.status()).content_type("text/html; charset=utf-8");
                html.header(header::CACHE_CONTROL, "no-store").body(page(&problem, request_id, headers))
            }
            (ErrorFormat::OAuth, _) => oauth_error::of(&problem),
            _ => ProblemJson(problem).into_response(),
        };
        replaced.set_status(response.status());
        // Other headers are kept (`Allow`, `WWW-Authenticate`, cookies), except those that describe the old body.
        let mut kept = std::mem::take(response.headers_mut());
        for name in
            [header::CONTENT_TYPE, header::CONTENT_LENGTH, header::CONTENT_ENCODING, header::CACHE_CONTROL]
        {
            kept.remove(name);
        }
        let repeated: Vec<HeaderName> =
            kept.keys().filter(|name| replaced.headers().contains_key(*name)).cloned().collect();
        for name in repeated {
            replaced.headers_mut().remove(name);
        }
        replaced.headers_mut().extend(kept);
        replaced
    }
}

impl<E: Endpoint<Output = Response>> Endpoint for Middleware<E> {
    type Output = Response;

    async fn call(&self, mut request: Request) -> poem::Result<Response> {
        let in_flight = self.in_flight.begin();
        let request_id = request_id(&request);
        let address = ClientAddress::find(&request, self.settings.behind_proxy);
        let conditions = Negotiation::of(request.method().clone(), request.headers());
        let origin = self.cors.origin(&mut request);
        let path = request.uri().path();
        let api = is_api(path);
        let error_format = ErrorFormat::of(&request, api);
        let trace = trace_of(request.headers());
        let mut log = AccessLog::begin(&conditions.method, &request_id, &trace);
        let replayed = request.headers().contains_key(crate::idempotency::HEADER).then(Replayed::default);

        let key = Lane::key((request.method(), path));
        let mut meter = None;
        let mut quota = None;
        let response = 'response: {
            if let Some(response) = self.cors.preflight(&request, origin.as_ref()) {
                break 'response response;
            }
            let (admitted, left) = self.requests.admit(&request, address);
            quota = Some(left);
            meter = match admitted {
                Ok(meter) => meter,
                Err(limited) => break 'response limited.into_response(),
            };
            let context = |deadline| RequestContext {
                request_id: Arc::clone(&request_id),
                deadline,
                trace: trace.clone(),
                trail: Arc::clone(&log.trail),
                replayed: replayed.clone(),
                meter: meter.clone(),
            };
            let span = span_of(&conditions.method, &request_id, &trace);
            request.set_data(address);
            // Boxed: it contains the request several times, and the future of every request would be copied with it.
            let mut handling = Box::pin(self.handle(request, conditions.coding, context));
            self.unless_stopped(self.work.run(key, meter.as_ref(), handling.as_mut()).instrument(span)).await
        };
        let route = route_of(&response);
        let mut response = self.error_body(response, &request_id, &error_format);

        // Most responses get about this many headers here: the table grows once.
        let headers = response.headers_mut();
        headers.reserve(HEADERS.saturating_sub(headers.len()));
        negotiation::apply_if_none_match(&mut response, &conditions);
        if api {
            headers::default_to_private(&mut response);
            quota.into_iter().for_each(|quota| quota.add_to(&mut response));
        }
        if replayed.is_some_and(|replayed| replayed.get()) {
            response.headers_mut().insert(REPLAYED, HeaderValue::from_static("true"));
        }
        headers::add_security_headers(&mut response, self.https);
        self.cors.allow_origin(&mut response, origin, api);
        if let Ok(value) = HeaderValue::from_str(&request_id) {
            response.headers_mut().insert(REQUEST_ID, value);
        }
        if let Ok(value) = HeaderValue::try_from(trace.parent()) {
            response.headers_mut().insert(TRACE_RESPONSE, value);
        }
        let encoding = pin!(negotiation::encode(response, &conditions));
        // Compression has an average of its own, under the complement of the key.
        let response = self.work.run(!key, meter.as_ref(), encoding).await;
        drop(in_flight);
        log.end(route, response.status());
        Ok(response)
    }
}

/// The format of errors that a client reads.
enum ErrorFormat {
    Problem,
    /// Browsers get a page, in the language that these headers of their request choose.
    Page(HeaderMap),
    /// Pages of OAuth show their own errors.
    OAuthPage,
    /// RFC 6749, 5.2.
    OAuth,
}

impl ErrorFormat {
    fn of(request: &Request, api: bool) -> Self {
        let path = request.uri().path();
        if oauth_error::ENDPOINTS.contains(&path) {
            Self::OAuth
        } else if path.starts_with("/oauth/") {
            Self::OAuthPage
        } else if !api && prefers_html(request) {
            Self::Page(request.headers().clone())
        } else {
            Self::Problem
        }
    }
}

/// The response to a request that this server cannot complete before it stops.
fn stopping() -> Response {
    let problem = Problem::new(&problem_types::UNAVAILABLE).retry_after(1);
    let detail = "This server is stopping. The request may still be processed: retry it with the same Idempotency-Key.";
    ApiError::from(problem.detail(detail)).into_response()
}

/// The trace that the request belongs to, or a new one.
fn trace_of(headers: &HeaderMap) -> TraceContext {
    let Some(parent) = headers.get("traceparent").and_then(|parent| parent.to_str().ok()) else {
        return TraceContext::start();
    };
    let states: Vec<&str> =
        headers.get_all("tracestate").iter().filter_map(|state| state.to_str().ok()).collect();
    let named = TraceContext::parse(parent, Some(&states.join(",")));
    named.map_or_else(TraceContext::start, |parent| parent.child())
}

/// Adds the ids of the request to the log lines of its processing. Reads are frequent and log little: they have a span only if
/// their access is logged, too.
fn span_of(method: &Method, request_id: &str, trace: &TraceContext) -> Span {
    if method.is_safe() {
        tracing::info_span!("request", request_id, trace_id = trace.trace_id())
    } else {
        tracing::error_span!("request", request_id, trace_id = trace.trace_id())
    }
}

/// The route that answered. Requests without a route share one path template, so that the number of series is bounded.
fn route_of(response: &Response) -> Arc<RouteMetrics> {
    if let Some(Answered(route)) = response.data() {
        return Arc::clone(route);
    }
    // Pages are nested below a catch-all route, whose pattern precedes theirs.
    let pattern = response.data::<PathPattern>().map(|pattern| pattern.0.replace("/*--poem-rest", ""));
    let template = pattern.filter(|template| !template.is_empty()).unwrap_or_else(|| "(none)".to_owned());
    Arc::new(RouteMetrics::new(template))
}

/// The client's request id if it is valid, else a new one.
fn request_id(request: &Request) -> Arc<str> {
    let valid = |id: &&str| {
        (1..=REQUEST_ID_CHARS_MAX).contains(&id.len())
            && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
    };
    let sent = request.headers().get(REQUEST_ID).and_then(|id| id.to_str().ok()).filter(valid);
    sent.map_or_else(|| new_request_id().into(), Arc::from)
}

pub(crate) fn new_request_id() -> String {
    let mut id = BASE32_NOPAD.encode(&rand::random::<[u8; 15]>());
    id.make_ascii_lowercase();
    id
}

/// Whether the client prefers HTML to JSON, as browsers do.
fn prefers_html(request: &Request) -> bool {
    let accept =
        request.headers().get(header::ACCEPT).and_then(|accept| accept.to_str().ok()).unwrap_or_default();
    let position = |media_type: &str| accept.split(',').position(|item| item.trim().starts_with(media_type));
    match (position("text/html"), position("application/json").or(position("application/problem+json"))) {
        (Some(html), Some(json)) => html < json,
        (html, None) => html.is_some(),
        (None, Some(_)) => false,
    }
}

/// The limit of the first template that a path matches.
fn body_limit(limits: &BTreeMap<String, usize>, path: &str) -> Option<usize> {
    limits.iter().find(|(template, _)| matches_template(template, path)).map(|(_, limit)| *limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_body_limit_is_for_one_path_or_for_all_of_a_template() {
        let limits = BTreeMap::from([("/init".to_owned(), 1), ("/hotels/:id/photos".to_owned(), 2)]);
        let table = [
            ("/init", Some(1)),
            ("/init/", None),
            ("/hotels/htl_1/photos", Some(2)),
            ("/hotels/htl_1", None),
            ("/hotels/htl_1/photos/pho_1", None),
            ("/", None),
        ];
        for (path, expected) in table {
            assert_eq!(body_limit(&limits, path), expected, "{path}");
        }
    }
}
