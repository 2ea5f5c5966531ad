//! Errors of the OAuth endpoints that programs call (RFC 6749, 5.2), for failures outside an operation: their clients read
//! `error`, not problems.

use poem::Response;
use poem::http::{StatusCode, header};

use crate::problem::Problem;

/// The endpoints, except for pages that people open in a browser.
pub(super) const ENDPOINTS: [&str; 5] =
    ["/oauth/token", "/oauth/revoke", "/oauth/introspect", "/oauth/register", "/oauth/device_authorization"];

/// The OAuth error for a problem, without its status.
pub(super) fn of(problem: &Problem) -> Response {
    let error = match problem.status() {
        StatusCode::UNAUTHORIZED => "invalid_client",
        StatusCode::TOO_MANY_REQUESTS => "slow_down",
        StatusCode::SERVICE_UNAVAILABLE => "temporarily_unavailable",
        status if status.is_server_error() => "server_error",
        _ => "invalid_request",
    };
    let description = problem.detail_text().unwrap_or(problem.kind().title);
    let body = serde_json::json!({ "error": error, "error_description": description });
    let response = Response::builder().content_type("application/json");
    response.header(header::CACHE_CONTROL, "no-store").body(body.to_string())
}
