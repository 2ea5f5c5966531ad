//! The rooms on the page of a booking: their links, and the names of their guests.

use contracts::reservations::{Modify, Reservation, Status};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::lookup::{self, Visitor};
use super::refusals::refusal_text;
use super::{change, guest_form};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::rooms::RoomLine;
use crate::parts::view::HotelView;

/// The numbers of the rooms that can be changed or cancelled alone, and the rooms that were cancelled.
pub(super) fn view(
    context: &PageContext,
    booking: &Reservation,
    hotel: &HotelView,
    visitor: Visitor,
) -> Value {
    let stays = || booking.current_stays().filter(|_| booking.rooms() > 1);
    let can_change = change::can_change(booking, visitor, context.hotel_now);
    let can_cancel = |number| {
        booking.guest_can_cancel_at(context.hotel_now)
            && stays().any(|other| other.number != number && other.adults > 0)
    };
    let can_name = matches!(booking.status(), Status::Held | Status::Confirmed | Status::CheckedIn);
    json!({
        "href": format!("/bookings/{}", booking.id), "can_name": can_name && booking.erased_at.is_none(),
        "to_change": stays().filter(|_| can_change).map(|stay| stay.number).collect::<Vec<_>>(),
        "to_cancel": stays().map(|stay| stay.number).filter(|number| can_cancel(*number)).collect::<Vec<_>>(),
        "cancelled": booking.cancelled_stays.iter().map(|stay| RoomLine::of(stay, hotel, context.locale)).collect::<Vec<_>>(),
    })
}

/// Sets the names that the form has changed, so that it undoes nothing that another tab has saved.
#[handler]
pub(super) async fn name_guests(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let (booking, locale) = (&opened.reservation, context.locale);
    let names = booking.stays.iter().filter_map(|stay| {
        let [name, shown] = ["guest", "shown"].map(|field| fields.get(&format!("{field}{}", stay.number)));
        (name != shown).then(|| Ok((stay.number, guest_form::room_guest(locale, name)?)))
    });
    let (tone, text) = match names.collect::<Result<_, String>>() {
        Ok(guest_names) => {
            let modify = Modify { guest_names, ..Modify::new(booking.id) };
            match context.client().call(&opened.call, modify).await {
                Ok(_) => ("", text!(locale, "room-guests-saved")),
                Err(Failure::Refused(refusal)) => ("failed", refusal_text(&context, &refusal)),
                Err(failure) => return Err(failure.into()),
            }
        }
        Err(why) => ("failed", why),
    };
    context.flash(tone, text);
    Ok(context.redirect(&format!("/bookings/{}", booking.id)))
}
