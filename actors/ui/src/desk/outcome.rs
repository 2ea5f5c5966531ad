//! The result of a button, as a notice on the next page.

use group::Failure;
use poem::Response;
use wording::Worded;

use crate::kit::{PageContext, PageError};

/// Redirects to `back`, which shows the text of a success or the words of a refusal.
pub(super) fn redirect<R: Worded + std::fmt::Debug>(
    context: &mut PageContext,
    result: Result<String, Failure<R>>,
    back: &str,
) -> Result<Response, PageError> {
    match result {
        Ok(done) => context.flash("", done),
        Err(Failure::Refused(refusal)) => context.flash("failed", refusal.words(context.locale)),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(back))
}
