//! The types of problems (RFC 9457) that refusals declare, and with which the edge answers.

/// A problem type.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ProblemType {
    /// The last segment of its `type` URI: `/problems/SLUG`.
    pub slug: &'static str,
    /// A short summary.
    pub title: &'static str,
    /// The HTTP status.
    pub status: u16,
}

/// Declares the problem types of a crate, and `ALL`, the list of them.
///
/// ```
/// protocol::problems! {
///     /// A room type is sold out on a night of the stay.
///     SOLD_OUT = "sold-out", "No rooms left", 409;
///     OFFER_EXPIRED = "offer-expired", "The offer has expired", 410;
/// }
/// assert_eq!(ALL[0].slug, SOLD_OUT.slug);
/// ```
#[macro_export]
macro_rules! problems {
    ($($(#[$doc:meta])* $name:ident = $slug:literal, $title:literal, $status:literal;)+) => {
        $($(#[$doc])* pub static $name: $crate::ProblemType =
            $crate::ProblemType { slug: $slug, title: $title, status: $status };)+
        /// All problem types of this module.
        pub static ALL: &[&$crate::ProblemType] = &[$(&$name),+];
    };
}

/// The problem types that any operation may return.
#[allow(missing_docs)]
pub mod problem_types {
    crate::problems! {
        BAD_REQUEST = "bad-request", "The request is malformed", 400;
        INVALID = "invalid-request", "Some fields of the request are invalid", 400;
        BAD_CURSOR = "bad-cursor", "The cursor is not valid for this list", 400;
        UNAUTHENTICATED = "unauthenticated", "A valid access token is required", 401;
        FORBIDDEN = "forbidden", "The operation is not allowed", 403;
        INSUFFICIENT_SCOPE = "insufficient-scope", "The access token lacks a scope", 403;
        STALE_SIGN_IN = "stale-sign-in", "The user has to sign in again", 403;
        NOT_FOUND = "not-found", "The resource does not exist", 404;
        METHOD_NOT_ALLOWED = "method-not-allowed", "The method is not allowed for this path", 405;
        NOT_ACCEPTABLE = "not-acceptable", "No acceptable representation exists", 406;
        TIMED_OUT = "request-timeout", "The request was not received in time", 408;
        CONFLICT = "conflict", "The request conflicts with the current state", 409;
        KEY_REUSED = "idempotency-key-reused", "The idempotency key was used for another request", 409;
        GONE = "gone", "The resource is no longer available", 410;
        PRECONDITION_FAILED = "precondition-failed", "The resource has changed", 412;
        TOO_LARGE = "too-large", "The request body is too large", 413;
        URI_TOO_LONG = "uri-too-long", "The request's URI is too long", 414;
        UNSUPPORTED_MEDIA_TYPE = "unsupported-media-type", "The media type is not supported", 415;
        EXPECTATION_FAILED = "expectation-failed", "The expectation is not supported", 417;
        UNPROCESSABLE = "unprocessable", "The request cannot be processed", 422;
        RATE_LIMITED = "rate-limited", "Too many requests", 429;
        HEADERS_TOO_LARGE = "headers-too-large", "The request's headers are too large", 431;
        INTERNAL = "internal", "Internal server error", 500;
        UNAVAILABLE = "unavailable", "The service is temporarily unavailable", 503;
        OTHER_CLIENT = "client-error", "The request was refused", 400;
    }
}
