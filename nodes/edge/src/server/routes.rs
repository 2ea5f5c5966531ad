//! Routes: the methods of a path, and the path template under which metrics record it.

use std::sync::Arc;

use poem::endpoint::BoxEndpoint;
use poem::error::NotFoundError;
use poem::http::{HeaderName, HeaderValue, Method, StatusCode, header};
use poem::{Endpoint, IntoResponse, Request, Response, Route};
use poem_openapi::__private::UrlQuery;
use poem_openapi::OpenApi;

use super::error_response;
use super::in_process::Operations;
use super::inputs::Inputs;
use super::write_back::WriteBack;
use crate::error::ApiError;
use crate::etag::ETag;
use crate::methods::other_method;
use crate::metrics::RouteMetrics;
use crate::payload::JSON;

const ACCEPT_PATCH: HeaderName = HeaderName::from_static("accept-patch");
/// The media types of changes (RFC 5789, 3.1).
const PATCH_TYPES: HeaderValue = HeaderValue::from_static("application/merge-patch+json, application/json");

/// The path template of an operation, as in the OpenAPI document: `/v1/notes/{note_id}`.
pub(crate) type PathTemplate = Arc<str>;

/// The route that answered, in the response's data, for logs and metrics.
#[derive(Clone)]
pub(crate) struct Answered(pub Arc<RouteMetrics>);

/// Maps the paths of Poem's routes (`/v1/notes/:param0`) to path templates.
pub(crate) fn path_templates<F: OpenApi>() -> impl Iterator<Item = (String, PathTemplate)> {
    F::meta().into_iter().flat_map(|api| api.paths).map(|path| {
        let mut count = 0;
        let segments = path.path.split('/').map(|segment| {
            if !segment.starts_with('{') {
                return segment.to_owned();
            }
            count += 1;
            format!(":param{}", count - 1)
        });
        (segments.collect::<Vec<_>>().join("/"), path.path.as_str().into())
    })
}

/// Whether a path is one of a template, in which a segment such as `:id` or `{id}` matches any segment.
pub(crate) fn matches_template(template: &str, path: &str) -> bool {
    let (mut template, mut path) = (template.split('/'), path.split('/'));
    loop {
        match (template.next(), path.next()) {
            (None, None) => return true,
            (Some(expected), Some(segment)) if expected == segment || expected.starts_with([':', '{']) => {}
            (None | Some(_), _) => return false,
        }
    }
}

/// An operation and its accepted inputs.
pub(crate) struct Operation {
    pub method: Method,
    pub endpoint: Arc<BoxEndpoint<'static>>,
    pub inputs: Inputs,
    pub write_back: Option<WriteBack>,
}

/// The operations of a path.
pub(crate) struct PathItem {
    route: Answered,
    operations: Vec<Operation>,
    /// The `GET` alone, if a write compares its body with the response. A route gives it the parameters of the path.
    get: Option<Route>,
}

impl PathItem {
    pub(crate) fn new(path: &str, template: Option<PathTemplate>, mut operations: Vec<Operation>) -> Self {
        operations.sort_by(|a, b| a.method.as_str().cmp(b.method.as_str()));
        let route = RouteMetrics::new(template.unwrap_or_else(|| path.into()));
        let is_compared = operations.iter().any(|operation| operation.write_back.is_some());
        let get = operations.iter().find(|operation| is_compared && operation.method == Method::GET);
        let get = get.map(|get| Route::new().at(path, Arc::clone(&get.endpoint)));
        Self { route: Answered(Arc::new(route)), operations, get }
    }

    /// The response to methods without an operation.
    fn other_method(&self, method: &Method) -> Response {
        let methods = || self.operations.iter().map(|operation| &operation.method);
        let mut response = other_method(method, methods());
        if method == Method::OPTIONS && methods().any(|method| method == Method::PATCH) {
            response.headers_mut().insert(ACCEPT_PATCH, PATCH_TYPES);
        }
        response
    }

    async fn dispatch(&self, mut request: Request) -> Response {
        if request.method() == Method::HEAD {
            // The middleware removes the body.
            request.set_method(Method::GET);
        }
        let operation = self.operations.iter().find(|operation| operation.method == *request.method());
        let Some(operation) = operation else { return self.other_method(request.method()) };
        let query = form_urlencoded::parse(request.uri().query().unwrap_or_default().as_bytes());
        let query: Vec<(String, String)> = query.into_owned().collect();
        if let Err(problem) = operation.inputs.check(&request, &query) {
            return ApiError::from(problem).into_response();
        }
        // 401 has precedence, and a body is not read for an anonymous caller that will get it.
        if !operation.inputs.lacks_token(&request)
            && let Err(error) =
                operation.inputs.idempotency.read(&mut request, !operation.inputs.needs_token).await
        {
            return error.into_response();
        }
        if let Some((write_back, get)) = operation.write_back.as_ref().zip(self.get.as_ref())
            && !operation.inputs.lacks_token(&request)
        {
            // Boxed, so that the futures of all other requests stay small.
            match Box::pin(write_back.prepare(&mut request, get)).await {
                Ok(None) => {}
                Ok(Some(response)) => return response,
                Err(error) => return error.into_response(),
            }
        }
        request.extensions_mut().insert(UrlQuery(query));
        let sent = request.uri().clone();
        let mut response = match operation.endpoint.call(request).await {
            Ok(response) if operation.method == Method::GET => with_entity_tag(response).await,
            Ok(response) => response,
            Err(error) => error_response::from_error(error, &sent, &self.route.0.template),
        };
        if operation.inputs.takes_language() {
            response.headers_mut().append(header::VARY, HeaderValue::from_static("Accept-Language"));
        }
        if operation.method == Method::PATCH && response.status() == StatusCode::UNSUPPORTED_MEDIA_TYPE {
            response.headers_mut().insert(ACCEPT_PATCH, PATCH_TYPES);
        }
        response
    }
}

/// Adds a weak entity tag, the hash of the body, to JSON without a version: lists.
async fn with_entity_tag(mut response: Response) -> Response {
    let headers = response.headers();
    let tagged = headers.contains_key(header::ETAG);
    let not_stored = headers.get(header::CACHE_CONTROL).is_some_and(|policy| policy == "no-store");
    if response.status() != StatusCode::OK || response.content_type() != Some(JSON) || tagged || not_stored {
        return response;
    }
    let Ok(bytes) = response.take_body().into_bytes().await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let tag = HeaderValue::try_from(ETag::of_list(&bytes).as_str());
    response.headers_mut().extend(tag.map(|tag| (header::ETAG, tag)));
    response.set_body(bytes);
    response
}

impl Endpoint for PathItem {
    type Output = Response;

    async fn call(&self, request: Request) -> poem::Result<Response> {
        let mut response = self.dispatch(request).await;
        response.set_data(self.route.clone());
        Ok(response)
    }
}

/// A route that is in no OpenAPI document.
pub(crate) struct UndocumentedRoute {
    route: Answered,
    inner: BoxEndpoint<'static>,
    operations: Operations,
}

impl UndocumentedRoute {
    pub(crate) fn new(path: &str, inner: BoxEndpoint<'static>, operations: Operations) -> Self {
        Self { route: Answered(Arc::new(RouteMetrics::new(path))), inner, operations }
    }
}

impl Endpoint for UndocumentedRoute {
    type Output = Response;

    async fn call(&self, mut request: Request) -> poem::Result<Response> {
        let sent = request.uri().clone();
        request.set_data(self.operations.clone());
        let answer = self.inner.call(request).await;
        let mut response =
            answer.unwrap_or_else(|error| error_response::from_error(error, &sent, &self.route.0.template));
        response.set_data(self.route.clone());
        Ok(response)
    }
}

/// The endpoint for all other paths: pages, or 404.
pub(crate) struct Fallback(pub Option<BoxEndpoint<'static>>);

/// Whether a path belongs to an API, whose errors are never pages.
pub(crate) fn is_api(path: &str) -> bool {
    ["/v1", "/oauth", "/.well-known", "/openapi", "/mcp"].iter().any(|prefix| {
        path.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '.']))
    })
}

impl Endpoint for Fallback {
    type Output = Response;

    async fn call(&self, request: Request) -> poem::Result<Response> {
        let sent = request.uri().clone();
        // Unknown paths of APIs are answered with problems and not with pages.
        let answer = match &self.0 {
            Some(pages) if !is_api(sent.path()) => pages.call(request).await,
            _ => Err(NotFoundError.into()),
        };
        Ok(answer.unwrap_or_else(|error| error_response::from_error(error, &sent, "")))
    }
}
