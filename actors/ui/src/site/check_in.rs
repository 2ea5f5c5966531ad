//! Online check-in: the guest fills in the registration form before arrival.

use contracts::reservations::{Reservation, Status};
use poem::{Response, handler};
use serde::Serialize;

use super::{details, lookup};
use crate::kit::{Fields, PageContext, PageError, template, text};
use crate::parts::registration::{self, RegistrationView};

#[derive(Serialize)]
struct CheckInPage<'a> {
    href: String,
    hotel: &'a str,
    registration: RegistrationView,
}
template!(CheckInPage<'_>, "site/check-in.html");

pub(super) fn is_open(reservation: &Reservation) -> bool {
    reservation.status() == Status::Confirmed && reservation.erased_at.is_none()
}

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    // The key is that of the link in the invitation.
    let opened = lookup::of_route(&mut context, fields.get("key")).await?;
    let (booking, href, locale) = (&opened.reservation, opened.href(), context.locale);
    let mut form = registration::form(&context, booking);
    if registration::save(&context, &opened.call, booking, &mut form, &fields).await? {
        return Ok(context.redirect_with(&href, "", text!(locale, "register-done")));
    }
    if !is_open(booking) {
        return Ok(context.redirect(&href));
    }
    let hotel = lookup::hotel(&mut context, booking.hotel).await?.profile;
    form.offer("/arrival", details::arrival_choices(locale, hotel.times.check_in));
    let registration = registration::view(locale, booking, form);
    context.show_form(
        &text!(locale, "register-heading"),
        &CheckInPage { href, hotel: &hotel.name, registration },
    )
}
