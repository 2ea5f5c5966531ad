//! How clients learn where to get a token: the metadata of the resource (RFC 9728), and the challenge of a response (RFC 6750).

use std::sync::Arc;

use contracts::scope;
use edge::{ApiError, Problem, problem_types};
use poem::http::{HeaderValue, header};
use poem::{IntoResponse, Response};
use serde_json::{Value, json};

use crate::Settings;

/// The path of the metadata of the server as a whole. That of `/mcp` is below it (RFC 9728 §3.1).
pub(crate) const METADATA: &str = "/.well-known/oauth-protected-resource";

/// All scopes that the tools need, for one consent: clients that have to ask again for each tool confuse people, and many cannot.
const SCOPES: [&str; 3] = [scope::PAYMENTS_WRITE, scope::RESERVATIONS_READ, scope::RESERVATIONS_WRITE];

/// The scopes that a client asks for. Where guests pay on a page, nothing is paid here.
fn scopes(settings: &Settings) -> &'static [&'static str] {
    if settings.is_sandbox { &SCOPES } else { &SCOPES[1..] }
}

/// The metadata of the resource at a path of the server.
pub(crate) fn metadata(settings: &Settings, path: &str) -> Value {
    json!({
        "resource": format!("{}{path}", settings.public_url),
        "resource_name": settings.brand_name,
        "authorization_servers": [settings.public_url],
        "scopes_supported": scopes(settings),
        "bearer_methods_supported": ["header"],
        "resource_documentation": format!("{}/docs", settings.public_url),
    })
}

/// Whether another token could help: there is none, it is invalid, or it lacks a scope.
pub(crate) fn needs_token(problem: &Problem) -> bool {
    let slug = problem.kind().slug;
    slug == problem_types::UNAUTHENTICATED.slug || slug == problem_types::INSUFFICIENT_SCOPE.slug
}

/// The response to a request without a sufficient token: 401 or 403, with where to get one.
pub(crate) fn response(settings: &Arc<Settings>, problem: Problem, has_token: bool) -> Response {
    let error = match (problem.kind().status, has_token) {
        (403, _) => "error=\"insufficient_scope\", ",
        (_, true) => "error=\"invalid_token\", ",
        (_, false) => "",
    };
    let challenge = format!(
        "Bearer {error}resource_metadata=\"{}{METADATA}/mcp\", scope=\"{}\"",
        settings.public_url,
        scopes(settings).join(" ")
    );
    let mut response = ApiError::from(problem).into_response();
    if let Ok(value) = HeaderValue::try_from(challenge) {
        response.headers_mut().insert(header::WWW_AUTHENTICATE, value);
    }
    response
}
