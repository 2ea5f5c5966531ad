//! The guest of a booking: the profile with other stays and notes, and the registration form.

use contracts::reservations::{
    AddNote, BookingNumber, GetGuestProfile, GuestProfile, Note, RegisteredGuest, RemoveNote, Reservation,
    Status,
};
use domain::ReservationId;
use poem::web::Path;
use poem::{Response, handler};
use protocol::Timestamp;
use serde_json::{Value, json};

use super::Opened;
use crate::desk::frame::{Desk, Section};
use crate::desk::words;
use crate::kit::format::{self, amount};
use crate::kit::{Fields, Form, PageContext, PageError};
use crate::parts::registration::RegistrationInput;

async fn read(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
) -> Result<GuestProfile, PageError> {
    Ok(context.client().call(&desk.call, GetGuestProfile { reservation: reservation.id }).await?)
}

/// The part of the profile on the booking's page.
pub(super) async fn summary(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
) -> Result<Value, PageError> {
    let found = read(context, desk, reservation).await?;
    let earlier = found
        .reservations
        .iter()
        .filter(|other| other.id != reservation.id && other.status() == Status::CheckedOut);
    Ok(json!({
        "earlier": earlier.count(), "notes": found.notes().iter().map(|(_, note)| &note.text).collect::<Vec<_>>(),
        "is_registered": reservation.registration.is_some(),
    }))
}

#[handler]
pub(in crate::desk) async fn profile(
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &id).await?;
    let (desk, guest, locale) = (&opened.desk, &opened.reservation.guest, context.locale);
    let found = read(&context, desk, &opened.reservation).await?;
    let stay = |one: &Reservation| {
        let (word, pill) = words::status(context.locale, one.status());
        json!({
            "href": desk.href(&format!("/bookings/{}", one.id)), "arrival": format::day(locale, one.dates().check_in()),
            "nights": one.last_day().0 - one.dates().check_in().0, "room": words::rooms(one), "name": one.guest.name,
            "total": amount(locale, one.totals().charges, one.currency), "word": word, "pill": pill,
        })
    };
    let note = |(reservation, note): (ReservationId, &Note)| json!({ "id": format!("{reservation} {}", note.at.millis()), "text": note.text, "at": format::instant(locale, note.at, &desk.hotel.time_zone) });
    let view = json!({
        "href": opened.href(), "email": guest.email, "phone": guest.phone, "is_erased": opened.reservation.erased_at.is_some(),
        "has_more": found.has_more,
        "stays": found.reservations.iter().map(stay).collect::<Vec<_>>(), "notes": found.notes().into_iter().map(note).collect::<Vec<_>>(),
    });
    desk.titled_page(&mut context, "desk/profile.html", Section::Other, &guest.name, view)
}

/// Adds a note about the guest, or removes the one that `action` names.
#[handler]
pub(in crate::desk) async fn change_notes(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let (client, call) = (&context.site.dependencies.client, &opened.desk.call);
    let result = match fields.get("action").split_once(' ') {
        Some((reservation, at)) => {
            let (reservation, at) =
                reservation.parse().ok().zip(at.parse().ok()).ok_or(PageError::BadRequest)?;
            client.call(call, RemoveNote { reservation, at: Timestamp(at), expect: None }).await
        }
        None => {
            client
                .call(
                    call,
                    AddNote {
                        reservation: opened.reservation.id,
                        text: fields.get("note").to_owned(),
                        is_about_guest: true,
                        expect: None,
                    },
                )
                .await
        }
    };
    opened.show_result(context, result.map(|()| String::new()), "/profile")
}

#[handler]
pub(in crate::desk) async fn registration(
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &id).await?;
    let form = crate::parts::registration::form(&context, &opened.reservation);
    form_page(&mut context, &opened, form).await
}

#[handler]
pub(in crate::desk) async fn register(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let mut form = crate::parts::registration::form(&context, &opened.reservation);
    if crate::parts::registration::save(&context, &opened.desk.call, &opened.reservation, &mut form, &fields)
        .await?
    {
        return Ok(context.redirect(&format!("{}/registration", opened.href())));
    }
    form_page(&mut context, &opened, form).await
}

/// The form to print, with empty lines for the guests who are not entered, and the fields to enter them.
async fn form_page(
    context: &mut PageContext,
    opened: &Opened,
    form: Form<RegistrationInput>,
) -> Result<Response, PageError> {
    let (desk, reservation, locale) = (&opened.desk, &opened.reservation, context.locale);
    let country = |code: &str| language::country(locale, code).unwrap_or(code).to_owned();
    let booker = [RegisteredGuest { name: reservation.guest.name.clone(), born_on: None, nationality: None }];
    let guests = reservation.registration.as_ref().map_or(&booker[..], |form| &form.guests);
    let row = |index: usize| {
        let guest = guests.get(index);
        let born = guest
            .and_then(|guest| guest.born_on)
            .map(|date| language::date(locale, date.civil(), language::DateStyle::Short));
        [
            guest.map(|guest| guest.name.clone()),
            born,
            guest.and_then(|guest| guest.nationality.as_deref()).map(country),
        ]
        .map(Option::unwrap_or_default)
    };
    let home = reservation.registration.as_ref().map(|form| {
        [form.address.street.clone(), form.address.town(), country(&form.address.country)].join(", ")
    });
    let view = json!({
        "href": opened.href(), "guest": reservation.guest.name, "registration": crate::parts::registration::view(locale, reservation, form),
        "hotel_address": [desk.hotel.address.clone(), desk.hotel.with_postcode(&desk.hotel.city)], "home": home,
        "number": BookingNumber::from(reservation.id).to_string(), "rooms": words::room_numbers(&reservation.stays, &desk.rooms(context).await?),
        "arrival": format::day(locale, reservation.dates().check_in()), "departure": format::day(locale, reservation.last_day()),
        "rows": (0..guests.len().max(reservation.guests() as usize)).map(row).collect::<Vec<_>>(),
        "can_edit": reservation.erased_at.is_none() && matches!(reservation.status(), Status::Confirmed | Status::CheckedIn),
    });
    desk.page(context, "desk/registration.html", Section::Other, "desk-registration-form", view)
}
