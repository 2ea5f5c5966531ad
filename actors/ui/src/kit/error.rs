//! Errors of page handlers, and their texts.

use domain::ReservationId;
use group::{Failure, Unavailable};
use visitor::attempts::AttemptRefused;

/// Why a page cannot be shown.
#[derive(Debug, thiserror::Error)]
pub(crate) enum PageError {
    /// There is nothing at this path, or nothing that this visitor may see.
    #[error("not found")]
    NotFound,
    /// This visitor may not see a booking with this number, or there is none.
    #[error("no such booking")]
    NoSuchBooking(ReservationId),
    /// The visitor's secret link was valid once, and was replaced or turned off.
    #[error("the link was replaced")]
    LinkReplaced,
    /// The form token does not belong to this session.
    #[error("the form token is not valid for this session")]
    InvalidForm,
    /// The visitor must sign in, and then returns to this path.
    #[error("sign-in required")]
    SignInRequired(String),
    /// The user's sign-in is too old for this, or was without the account's second factor.
    #[error("a new sign-in is required")]
    SignInAgain { with_factor: bool },
    /// The visitor's role at a hotel does not include the page. They continue at `path`.
    #[error("the role does not include this page")]
    OtherRole { path: String, explained: bool },
    #[error(transparent)]
    Unavailable(#[from] Unavailable),
    #[error("bad request")]
    BadRequest,
    #[error("the request is too large")]
    TooLarge,
    /// The number of seconds to wait.
    #[error("too many attempts")]
    TooManyRequests(u32),
    /// A bug. The text is logged.
    #[error("{0}")]
    Internal(String),
}

impl PageError {
    /// The HTTP status, and the title and the text of the error page as keys of messages.
    pub fn message(&self) -> (u16, &'static str, &'static str) {
        match self {
            Self::NotFound => (404, "error-not-found", "error-not-found-text"),
            Self::NoSuchBooking(_) => (404, "error-no-booking", "error-no-booking-text"),
            Self::LinkReplaced => (410, "error-link-replaced", "error-link-replaced-text"),
            Self::InvalidForm => (403, "error-form", "error-form-text"),
            Self::SignInRequired(_) | Self::SignInAgain { .. } => {
                (401, "error-sign-in", "error-sign-in-text")
            }
            // Never shown: the visitor is sent to another page.
            Self::OtherRole { .. } => (403, "error-not-found", "error-not-found-text"),
            Self::TooManyRequests(_)
            | Self::Unavailable(Unavailable { why: group::Why::TooMuchWork, .. }) => {
                (429, "error-attempts", "error-attempts-text")
            }
            Self::Unavailable(_) => (503, "error-unavailable", "error-unavailable-text"),
            Self::BadRequest => (400, "error-request", "error-request-text"),
            Self::TooLarge => (413, "error-too-large", "error-too-large-text"),
            Self::Internal(_) => (500, "error-internal", "error-internal-text"),
        }
    }
}

impl<R: std::fmt::Debug> From<Failure<R>> for PageError {
    fn from(failure: Failure<R>) -> Self {
        match failure {
            // Handlers match the refusals that can occur. Any other refusal is a bug.
            Failure::Refused(refusal) => Self::Internal(format!("unexpected refusal: {refusal:?}")),
            // The session was ended elsewhere, for example by a new password.
            Failure::Unauthenticated(_) => Self::SignInRequired(String::new()),
            Failure::Forbidden(_) => Self::NotFound,
            Failure::StaleSignIn => Self::SignInAgain { with_factor: false },
            Failure::KeyReused => Self::InvalidForm,
            Failure::TooLarge(_) => Self::BadRequest,
            Failure::Unavailable(unavailable) => Self::Unavailable(unavailable),
        }
    }
}

impl From<render::RenderError> for PageError {
    fn from(error: render::RenderError) -> Self {
        Self::Internal(error.to_string())
    }
}

impl From<PageError> for poem::Error {
    fn from(error: PageError) -> Self {
        let status = poem::http::StatusCode::from_u16(error.message().0).unwrap_or_default();
        poem::Error::new(error, status)
    }
}

impl From<AttemptRefused> for PageError {
    fn from(refused: AttemptRefused) -> Self {
        match refused {
            AttemptRefused::TooEarly(secs) => Self::TooManyRequests(secs),
            AttemptRefused::Unavailable(unavailable) => Self::Unavailable(unavailable),
        }
    }
}
