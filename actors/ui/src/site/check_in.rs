//! Online check-in: the guest fills in the registration form before arrival.

use contracts::reservations::{Reservation, Status};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::{details, lookup};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::registration;
use crate::parts::view::Form;

/// Its section on the booking's page.
pub(super) fn card(reservation: &Reservation) -> Option<Value> {
    let href = format!("/bookings/{}/check-in", reservation.id);
    is_open(reservation).then(|| json!({ "href": href, "is_done": reservation.registration.is_some() }))
}

fn is_open(reservation: &Reservation) -> bool {
    reservation.status() == Status::Confirmed && reservation.erased_at.is_none()
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    // The key is that of the link in the invitation.
    let reservation = lookup::booking(&mut context, &id, fields.get("key")).await?.reservation;
    let stored = registration::stored(&reservation);
    page(&mut context, &reservation, &stored, registration::form(&stored)).await
}

#[handler]
pub(super) async fn send(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    match registration::save(&context, &opened.call, &opened.reservation, &fields).await? {
        Ok(()) => {
            context.flash("", text!(context.locale, "register-done"));
            Ok(context.redirect(&format!("/bookings/{}", opened.reservation.id)))
        }
        Err(form) => page(&mut context, &opened.reservation, &fields, form).await,
    }
}

async fn page(
    context: &mut PageContext,
    reservation: &Reservation,
    fields: &Fields,
    form: Form,
) -> Result<Response, PageError> {
    let (booking, locale) = (format!("/bookings/{}", reservation.id), context.locale);
    if !is_open(reservation) {
        return Ok(context.redirect(&booking));
    }
    let hotel = lookup::hotel(context, reservation.hotel).await?;
    let view = json!({
        "registration": registration::view(locale, reservation, fields, &form), "hotel": hotel.profile.name, "back_href": booking,
        "times": details::arrival_times(locale, hotel.profile.times.check_in, fields.get("arrival")),
    });
    context.form_page("site/check-in.html", &text!(locale, "register-heading"), view)
}
