//! Managers answer a guest's request for a copy of their data, or for its erasure.

use contracts::HotelTask;
use contracts::reservations::{BookingNumber, GuestReservation};
use contracts::users::Refusal;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use crate::kit::download::export_file;
use crate::kit::{Fields, Locale, PageContext, PageError, format, text};
use crate::parts::view::Form;

const FIELDS: [&str; 1] = ["email"];

#[handler]
pub(super) async fn show(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    page(&mut context, &desk, json!({ "form": Form::of(&FIELDS) }))
}

/// Looks an address up, and exports or erases its data. Always a POST, so that the address is in no URL.
#[handler]
pub(super) async fn act(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let (data, email, mut form) =
        (context.personal_data(), fields.get("email"), Form::typed(&FIELDS, &fields));
    let records = match data.find(&desk.call, Some(email.to_owned())).await {
        Err(Failure::Refused(Refusal::Invalid(why))) => {
            form.field_error("email", crate::kit::text::invalid(context.locale, why));
            return page(&mut context, &desk, json!({ "form": form }));
        }
        found => found?,
    };
    if fields.get("action") == "export" {
        return Ok(export_file(&data.export(&desk.call, records).await?));
    }
    let erases = fields.get("action") == "erase";
    if erases
        && fields.get("confirmed") == "on"
        && let Ok(erased) = data.erase(&desk.call, &records).await?
    {
        let kept = erased.kept.iter().map(
            |kept| json!({ "text": kept.description, "until": kept.until.map(|date| date.to_string()) }),
        );
        return page(
            &mut context,
            &desk,
            json!({ "form": Form::of(&FIELDS), "erased": { "kept": kept.collect::<Vec<_>>() } }),
        );
    }
    let found = json!({
        "email": email, "empty": records.is_empty(), "account": records.has_account(), "unconfirmed": erases,
        "bookings": records.reservations().map(|one| booking(context.locale, one)).collect::<Vec<_>>(),
        "obstacles": records.obstacles().iter().map(ToString::to_string).collect::<Vec<_>>(),
    });
    page(&mut context, &desk, json!({ "form": form, "found": found }))
}

fn booking(locale: Locale, GuestReservation { reservation, hotel_name, .. }: &GuestReservation) -> Value {
    json!({
        "href": format!("/desk/{}/bookings/{}", reservation.hotel, reservation.id), "hotel": hotel_name,
        "number": BookingNumber::from(reservation.id).to_string(), "name": reservation.guest.name,
        "dates": text!(locale, "desk-from-to-to", from = format::day(locale, reservation.dates().check_in()), to = format::day(locale, reservation.departure())), "invoice": reservation.has_invoice(),
    })
}

fn page(context: &mut PageContext, desk: &Desk, view: Value) -> Result<Response, PageError> {
    desk.page(context, "desk/privacy.html", Section::Privacy, "desk-privacy-requests", view)
}
