//! The result of a button, as a notice on the next page.

use group::Failure;
use poem::Response;
use wording::Worded;

use crate::kit::{PageContext, PageError, or_refusal};

/// Redirects to `back`, which shows the text of a success or the words of a refusal.
pub(super) fn redirect<R: Worded + std::fmt::Debug>(
    context: &mut PageContext,
    result: Result<String, Failure<R>>,
    back: &str,
) -> Result<Response, PageError> {
    Ok(match or_refusal(result)? {
        Ok(done) => context.redirect_with(back, "", done),
        Err(refusal) => context.redirect_with(back, "failed", refusal.words(context.locale)),
    })
}
