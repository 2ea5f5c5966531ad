//! Finds a booking by its number and mail address. The link is mailed, and the page is the same if there is no such booking.

use contracts::reservations::TypedBookingNumber;
use domain::input::Email;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::find_booking::mail_link;

use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

/// How a booking number looks.
const EXAMPLE: &str = "K7QM-X3RN";

#[derive(Clone, Input)]
struct BookingQuery {
    #[input(TypedBookingNumber)]
    number: String,
    #[input(Email)]
    email: String,
}

#[derive(Serialize)]
struct FindBookingPage {
    form: FormView,
    example: &'static str,
}
template!(FindBookingPage, "site/find-booking.html");

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<BookingQuery>::new(&context);
    let locale = context.locale;
    match (form.submitted(&context, &fields)?, form.value.number.parse()) {
        (Some(BookingQuery { email, .. }), Ok(number)) => {
            context.site.dependencies.attempts.mail(context.address).await?;
            mail_link(context.client().clone(), context.as_ui().await?, number, email);
            return Ok(context.redirect("/check-email/booking"));
        }
        (_, Err(_)) if !form.typed("/number").is_empty() => {
            form.explain("/number", text!(locale, "find-number-wrong", example = EXAMPLE));
        }
        _ => {}
    }
    context.show_form(&text!(locale, "find-title"), &FindBookingPage { form: form.view(), example: EXAMPLE })
}
