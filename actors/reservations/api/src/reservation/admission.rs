//! The response to a hold that is not admitted.

use edge::{ApiError, Problem, problem_types};

pub(crate) fn later(retry_after_secs: u32) -> ApiError {
    Problem::new(&problem_types::RATE_LIMITED)
        .detail(
            "Too many unpaid rooms are held from this network. Pay for them or cancel them, or wait as long as `Retry-After` \
             states.",
        )
        .retry_after(retry_after_secs)
        .into()
}
