//! The secret link to a booking: sending a new one, and turning off the old ones.

use contracts::reservations::{Refusal, RevokeLinks, SendLink};
use input::Input;
use poem::{Response, handler};

use super::lookup::{self, Visitor};
use crate::kit::{Fields, PageContext, PageError, text};

#[derive(Clone, Copy, Input)]
enum Button {
    Send,
    Revoke,
}

/// Sends a new link, or turns off the old ones, by the name of the button.
#[handler]
pub(super) async fn change(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &fields).await?;
    let reservation = opened.reservation.id;
    let email = opened.reservation.booker.guest.email.unwrap_or_default();
    let call = &opened.call;
    let locale = context.locale;
    let (result, text) = match fields.one::<Button, Button>("do").ok_or(PageError::BadRequest)? {
        Button::Send => (
            context.attempt(call, SendLink { reservation, expect: None }).await?,
            text!(locale, "link-sent", email = &email),
        ),
        Button::Revoke => (
            context.attempt(call, RevokeLinks { reservation, expect: None }).await?,
            text!(locale, "link-revoked"),
        ),
    };
    let (tone, text) = match result {
        // The link with which the visitor came has stopped working too.
        Ok(_) if opened.visitor == Visitor::Bearer => return Ok(context.redirect("/check-email/link")),
        Ok(_) => ("", text),
        Err(Refusal::LinkJustSent { .. }) => ("heed", text!(locale, "link-just-sent", email = &email)),
        Err(Refusal::WrongStatus { .. }) => ("heed", text!(locale, "link-unpaid")),
        Err(_) => return Err(PageError::NoSuchBooking(reservation)),
    };
    Ok(context.redirect_with(&format!("/bookings/{reservation}"), tone, text))
}
