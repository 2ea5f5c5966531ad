//! The methods of a path that is in no OpenAPI document. Like Poem's `get` and `post`, but every path also answers OPTIONS, lists
//! its methods in `Allow`, and answers HEAD if it answers GET.

use std::sync::Arc;

use poem::endpoint::BoxEndpoint;
use poem::http::{HeaderValue, Method, StatusCode, header};
use poem::{Endpoint, EndpointExt, IntoEndpoint, IntoResponse, Request, Response};

use crate::error::ApiError;
use crate::problem::problem_types;

/// The endpoints of a path.
#[derive(Default)]
pub struct Methods {
    endpoints: Vec<(Method, BoxEndpoint<'static, Response>)>,
}

impl std::fmt::Debug for Methods {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_list().entries(self.endpoints.iter().map(|(method, _)| method)).finish()
    }
}

/// A path that answers GET and HEAD.
pub fn get<E>(endpoint: E) -> Methods
where
    E: IntoEndpoint,
    E::Endpoint: 'static,
{
    Methods::default().with(Method::GET, endpoint)
}

/// A path that answers POST.
pub fn post<E>(endpoint: E) -> Methods
where
    E: IntoEndpoint,
    E::Endpoint: 'static,
{
    Methods::default().with(Method::POST, endpoint)
}

/// A path that shows a form and takes it, with one endpoint.
pub fn get_and_post(endpoint: impl Endpoint + 'static) -> Methods {
    let shared = Arc::new(endpoint.map_to_response().boxed());
    get(Arc::clone(&shared)).post(shared)
}

impl Methods {
    /// Answers POST as well.
    #[must_use]
    pub fn post<E>(self, endpoint: E) -> Self
    where
        E: IntoEndpoint,
        E::Endpoint: 'static,
    {
        self.with(Method::POST, endpoint)
    }

    fn with<E>(mut self, method: Method, endpoint: E) -> Self
    where
        E: IntoEndpoint,
        E::Endpoint: 'static,
    {
        self.endpoints.push((method, endpoint.map_to_response().boxed()));
        self
    }
}

impl Endpoint for Methods {
    type Output = Response;

    async fn call(&self, mut request: Request) -> poem::Result<Response> {
        if request.method() == Method::HEAD {
            // The server removes the body.
            request.set_method(Method::GET);
        }
        match self.endpoints.iter().find(|(method, _)| method == request.method()) {
            Some((_, endpoint)) => endpoint.call(request).await,
            None => Ok(other_method(request.method(), self.endpoints.iter().map(|(method, _)| method))),
        }
    }
}

/// The value of `Allow` for a path that has endpoints for `methods`.
pub(crate) fn allow<'a>(methods: impl Iterator<Item = &'a Method>) -> HeaderValue {
    let mut allowed: Vec<&str> = methods.map(Method::as_str).collect();
    if allowed.contains(&"GET") {
        allowed.push("HEAD");
    }
    allowed.push("OPTIONS");
    HeaderValue::from_str(&allowed.join(", ")).expect("methods are tokens")
}

/// The response to OPTIONS, and to methods that a path does not have.
pub(crate) fn other_method<'a>(method: &Method, methods: impl Iterator<Item = &'a Method>) -> Response {
    let mut response = match *method {
        Method::OPTIONS => StatusCode::NO_CONTENT.into_response(),
        _ => ApiError::new(&problem_types::METHOD_NOT_ALLOWED).into_response(),
    };
    response.headers_mut().insert(header::ALLOW, allow(methods));
    response
}
