//! The form of a page that shows amounts. It acts only if they still apply, since another tab may have changed the booking.

use input::{Input, Text};
use poem::Response;

use crate::kit::form::retry_at;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, text};

#[derive(Clone, Input)]
pub(super) struct Acceptance {
    /// The amounts that the page has shown.
    #[input(Text<0, 200>, default)]
    pub expected: String,
    /// The token of a card, if the page asks for one.
    #[input(Text<0, 200>, default)]
    pub payment_method: String,
    /// The idempotency key.
    #[input(Text<0, 200>, default)]
    pub once: String,
}

/// The form, if it was posted.
pub(super) fn posted(context: &PageContext, fields: &Fields) -> Result<Option<Acceptance>, PageError> {
    Form::new(context).submitted(context, fields)
}

/// The form to show, with the error that [`retry`] has put into the address, or else with the bank's error code.
pub(super) fn view(context: &PageContext, fields: &Fields, card_error: Option<&str>) -> FormView {
    let mut form = Form::<Acceptance>::new(context);
    if !form.restore(context, fields)
        && let Some((title, text)) = card_error.map(super::card::failure_text)
    {
        form.fail(text!(context.locale, title), text!(context.locale, text));
    }
    form.view()
}

/// Redirects to the page of the form, which then shows these messages.
pub(super) fn retry(context: &mut PageContext, title: &str, text: &str) -> Response {
    let address = context.path().to_owned();
    retry_at(context, &address, title, text)
}
