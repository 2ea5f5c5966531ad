//! The secret link to a booking: sending a new one, and turning off the old ones.

use contracts::reservations::{Refusal, RevokeLinks, SendLink};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};

use super::lookup::{self, Visitor};
use crate::kit::{Fields, PageContext, PageError, text};

/// Sends a new link, or turns off the old ones, by the name of the button.
#[handler]
pub(super) async fn change(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let (reservation, email) = (opened.reservation.id, opened.reservation.guest.email);
    let (client, locale) = (context.client().clone(), context.locale);
    let (result, text) = match fields.get("do") {
        "send" => (
            client.call(&opened.call, SendLink { reservation, expect: None }).await,
            text!(locale, "link-sent", email = &email),
        ),
        "revoke" => (
            client.call(&opened.call, RevokeLinks { reservation, expect: None }).await,
            text!(locale, "link-revoked"),
        ),
        _ => return Err(PageError::BadRequest),
    };
    let (tone, text) = match result {
        // The link with which the visitor came has stopped working too.
        Ok(_) if opened.visitor == Visitor::Bearer => return Ok(context.redirect("/check-email/link")),
        Ok(_) => ("", text),
        Err(Failure::Refused(Refusal::LinkJustSent { .. })) => {
            ("heed", text!(locale, "link-just-sent", email = &email))
        }
        Err(Failure::Refused(Refusal::WrongStatus { .. })) => ("heed", text!(locale, "link-unpaid")),
        Err(Failure::Refused(_)) => return Err(PageError::NoSuchBooking(reservation)),
        Err(failure) => return Err(failure.into()),
    };
    context.flash(tone, text);
    Ok(context.redirect(&format!("/bookings/{reservation}")))
}
