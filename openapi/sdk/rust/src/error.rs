//! Errors.

use std::fmt;
use std::time::{Duration, SystemTime};

use reqwest::StatusCode;
use reqwest::header::{HeaderMap, RETRY_AFTER};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use crate::models::{FieldProblem, ProblemCode};

/// The error of a request.
#[derive(Debug)]
#[non_exhaustive]
pub enum Error {
    /// The server refused the request.
    Refused(Box<Problem>),
    /// There was no response, or not a whole one.
    Connection(reqwest::Error),
    /// A page of a list lacks the items of these shards, which did not answer. List again later, or use
    /// [`Pages::allow_partial`](crate::Pages::allow_partial).
    Unreachable(Vec<String>),
    /// The request cannot be sent, or the response cannot be read.
    Other(Box<dyn std::error::Error + Send + Sync>),
}

impl Error {
    /// Wraps an error, or a text.
    pub fn other(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Self {
        Self::Other(error.into())
    }

    /// The problem, if the server refused the request.
    pub fn problem(&self) -> Option<&Problem> {
        match self {
            Self::Refused(problem) => Some(problem),
            _ => None,
        }
    }

    /// The code of the problem, if the server refused the request.
    pub fn code(&self) -> Option<&ProblemCode> {
        self.problem().map(|problem| &problem.code)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused(problem) => problem.fmt(f),
            Self::Connection(_) => f.write_str("no response from the server"),
            Self::Unreachable(shards) => {
                write!(f, "the list is incomplete: no answer from {}", shards.join(", "))
            }
            Self::Other(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::Refused(_) | Self::Unreachable(_) => None,
            Self::Connection(error) => Some(error),
            Self::Other(error) => error.source(),
        }
    }
}

/// Why the server refused a request (RFC 9457).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Problem {
    /// What went wrong. It is `Unknown("")` if the response does not come from the API, but from a proxy for example.
    pub code: ProblemCode,
    /// The HTTP status.
    pub status: u16,
    /// A short summary of the code.
    pub title: String,
    /// An explanation of this occurrence, or an empty text.
    pub detail: String,
    /// The invalid fields of the request.
    pub errors: Vec<FieldProblem>,
    /// The id of the request in the logs of the server.
    pub request_id: Option<String>,
    /// How long to wait before a retry.
    pub retry_after: Option<Duration>,
    members: Map<String, Value>,
}

impl Problem {
    pub(crate) fn new(status: StatusCode, headers: &HeaderMap, body: &[u8]) -> Self {
        let mut problem = Self {
            code: ProblemCode::default(),
            status: status.as_u16(),
            title: status.canonical_reason().unwrap_or("Refused").to_owned(),
            detail: String::new(),
            errors: Vec::new(),
            request_id: headers.get("x-request-id").and_then(|id| id.to_str().ok()).map(str::to_owned),
            retry_after: retry_after(headers, SystemTime::now()),
            members: serde_json::from_slice(body).unwrap_or_default(),
        };
        let text = |name| problem.member::<String>(name);
        // The errors of OAuth have a format of their own (RFC 6749, 5.2).
        let code = text("type").or_else(|| text("error")).unwrap_or_default();
        let detail = text("detail").or_else(|| text("error_description"));
        let title = text("title");
        problem.code = code.rsplit('/').next().unwrap_or_default().into();
        problem.detail = detail.unwrap_or_default();
        problem.title = title.unwrap_or(problem.title);
        problem.errors = problem.member("errors").unwrap_or_default();
        problem
    }

    /// An additional member, such as the `offer` of [`ProblemCode::OfferExpired`].
    pub fn member<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        serde_json::from_value(self.members.get(name)?.clone()).ok()
    }

    /// Whether a later try can succeed.
    pub(crate) fn is_temporary(&self) -> bool {
        matches!(self.status, 429 | 502 | 503 | 504)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({}", self.title, self.status)?;
        if !self.code.as_str().is_empty() {
            write!(f, " {}", self.code)?;
        }
        f.write_str(")")?;
        if !self.detail.is_empty() {
            write!(f, ": {}", self.detail)?;
        }
        for FieldProblem { pointer, detail, .. } in &self.errors {
            write!(f, "; {pointer}: {detail}")?;
        }
        match &self.request_id {
            Some(id) => write!(f, " [request {id}]"),
            None => Ok(()),
        }
    }
}

/// Reads a header with seconds or a date.
fn retry_after(headers: &HeaderMap, now: SystemTime) -> Option<Duration> {
    let value = headers.get(RETRY_AFTER)?.to_str().ok()?;
    match value.parse::<u32>() {
        Ok(seconds) => Some(Duration::from_secs(seconds.into())),
        Err(_) => httpdate::parse_http_date(value).ok()?.duration_since(now).ok(),
    }
}
