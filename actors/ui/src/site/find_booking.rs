//! Finds a booking by its number and mail address. The link is mailed, and the page is the same if there is no such booking.

use contracts::reservations::BookingNumber;
use contracts::users;
use poem::{Response, handler};
use serde_json::json;

use super::sign_in::{field, hinted};
use crate::kit::text::invalid;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

/// How a booking number looks.
const EXAMPLE: &str = "K7QM-X3RA";
const FIELDS: [&str; 2] = ["number", "email"];

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    page(&mut context, &Form::of(&FIELDS))
}

#[handler]
pub(super) async fn find(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let locale = context.locale;
    let mut form = Form::typed(&FIELDS, &fields);
    let number = fields.get("number").parse::<BookingNumber>();
    if number.is_err() {
        form.field_error("number", text!(locale, "find-number-wrong", example = EXAMPLE));
    }
    let email = fields.get("email");
    if let Err(why) = users::check_email(email) {
        form.field_error("email", invalid(locale, why));
    }
    let (Ok(number), true) = (number, form.is_valid()) else { return page(&mut context, &form) };
    context.site.dependencies.attempts.mail(context.address).await?;
    let client = context.client().clone();
    api_types::find_booking::mail_link(client, context.as_ui().await?, number, email.to_owned());
    Ok(context.redirect("/check-email/booking"))
}

fn page(context: &mut PageContext, form: &Form) -> Result<Response, PageError> {
    let locale = context.locale;
    let number = field("number", &text!(locale, "booking-number"), "text", "off", 20);
    let view = json!({
        "action": "/find-booking", "button": text!(locale, "reset-button"), "form": form, "hidden": [],
        "intro": text!(locale, "find-intro"),
        "fields": [
            hinted(number, &text!(locale, "find-number-hint", example = EXAMPLE)),
            field("email", &text!(locale, "email"), "email", "email", 254),
        ],
        "links": [{ "before": text!(locale, "find-account"), "href": "/sign-in", "label": text!(locale, "sign-in") }],
    });
    context.form_page("site/form.html", &text!(locale, "find-title"), view)
}
