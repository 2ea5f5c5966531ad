//! Refuses requests for new work while the server is overloaded. Refusals are frequent and must be cheap, so they happen before
//! the body is read.

use std::sync::Arc;
use std::time::Duration;

use poem::Request;
use poem::http::Method;

use crate::error::ApiError;
use crate::problem::{Problem, problem_types};

/// When clients may try again, in seconds.
const RETRY_AFTER_SECS: u32 = 1;
/// A refusal is sent after this time. Proxies and connection pools send their next request as soon as they have a response, whatever
/// `Retry-After` states, and refusing these took most of the processor time. Now an HTTP/1 connection costs two refusals a second.
const DELAY: Duration = Duration::from_millis(500);

/// Which requests are refused, and when.
#[derive(Clone)]
pub(crate) struct Overload {
    is_overloaded: Arc<dyn Fn() -> bool + Send + Sync>,
    paths: &'static [&'static str],
}

impl Overload {
    pub fn new(
        is_overloaded: impl Fn() -> bool + Send + Sync + 'static,
        paths: &'static [&'static str],
    ) -> Self {
        Self { is_overloaded: Arc::new(is_overloaded), paths }
    }

    pub fn refuses(&self, request: &Request) -> bool {
        *request.method() == Method::POST
            && self.paths.contains(&request.uri().path())
            && (self.is_overloaded)()
    }
}

/// The response to a refused request.
pub(crate) async fn busy() -> ApiError {
    tokio::time::sleep(DELAY).await;
    let detail = "The server has too many requests. This one was not processed. Retry it later.";
    Problem::new(&problem_types::UNAVAILABLE).detail(detail).retry_after(RETRY_AFTER_SECS).into()
}
