//! Operations that will be removed.

use std::collections::BTreeMap;

use poem::http::{HeaderName, HeaderValue, header};
use protocol::Timestamp;

const DEPRECATION: HeaderName = HeaderName::from_static("deprecation");
const SUNSET: HeaderName = HeaderName::from_static("sunset");

/// An operation that will be removed. It is also marked with `#[oai(deprecated)]`, for the documents.
#[derive(Debug, Clone, Copy)]
pub struct Deprecation {
    pub operation_id: &'static str,
    /// Since when clients should use something else (RFC 9745).
    pub since: Timestamp,
    /// The earliest time at which the operation is removed, if that is decided (RFC 8594).
    pub sunset: Option<Timestamp>,
    /// The URL of a page that says what to use instead.
    pub link: &'static str,
}

/// The headers of each deprecated operation.
#[derive(Debug, Clone, Default)]
pub(crate) struct Deprecations(BTreeMap<&'static str, DeprecationHeaders>);

/// The headers of responses of a deprecated operation.
pub(crate) type DeprecationHeaders = Vec<(HeaderName, HeaderValue)>;

impl Deprecations {
    pub fn new(deprecations: &[Deprecation]) -> Self {
        Self(deprecations.iter().map(|one| (one.operation_id, headers_of(one))).collect())
    }

    /// Removes and returns the headers of an operation.
    ///
    /// # Panics
    /// When the operation's documentation disagrees.
    pub fn take(&mut self, operation_id: &str, is_deprecated: bool) -> DeprecationHeaders {
        let headers = self.0.remove(operation_id);
        assert_eq!(
            headers.is_some(),
            is_deprecated,
            "`{operation_id}` must be deprecated in both places or in none"
        );
        headers.unwrap_or_default()
    }

    /// The operations that are left.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().copied()
    }
}

fn headers_of(deprecation: &Deprecation) -> DeprecationHeaders {
    let value = |text: String| HeaderValue::try_from(text).expect("dates and URLs are ASCII");
    let date = |at: Timestamp| {
        let at = jiff::Timestamp::from_millisecond(at.millis()).expect("a date of the near future");
        jiff::fmt::rfc2822::DateTimePrinter::new()
            .timestamp_to_rfc9110_string(&at)
            .expect("a year of four digits")
    };
    let since = value(format!("@{}", deprecation.since.seconds()));
    let link = value(format!("<{}>; rel=\"deprecation\"; type=\"text/html\"", deprecation.link));
    let sunset = deprecation.sunset.map(|at| (SUNSET, value(date(at))));
    [(DEPRECATION, since), (header::LINK, link)].into_iter().chain(sunset).collect()
}
