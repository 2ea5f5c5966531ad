//! The rooms on the page of a booking: their links, and the names of their guests.

use contracts::reservations::{Reservation, Status, UpdateReservation};
use contracts::users::NAME_CHARS_MAX;
use input::{Input, List, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::change;
use super::lookup::{self, Visitor};
use crate::kit::{Fields, Form, PageContext, PageError, text};
use crate::parts::rooms::{RoomLine, StayNumber};
use crate::parts::view::HotelView;

/// The most rooms in the form for the names.
const ROOMS_MAX: usize = 100;

/// The numbers of the rooms that can be changed or cancelled alone, and the rooms that were cancelled.
#[derive(Serialize)]
pub(super) struct BookedRooms {
    can_name: bool,
    to_change: Vec<u16>,
    to_cancel: Vec<u16>,
    cancelled: Vec<RoomLine>,
}

pub(super) fn view(
    context: &PageContext,
    booking: &Reservation,
    hotel: &HotelView,
    visitor: Visitor,
) -> BookedRooms {
    let stays = || booking.current_stays().filter(|stay| booking.rooms() > 1 && !stay.state.has_ended());
    let can_change = change::can_change(booking, visitor, context.hotel_now);
    let can_cancel = |number| {
        booking.guest_can_cancel_at(context.hotel_now)
            && stays().any(|other| other.number != number && other.adults > 0)
    };
    let can_name = matches!(booking.status(), Status::Held | Status::Confirmed | Status::CheckedIn);
    BookedRooms {
        can_name: can_name && booking.booker.erased_at.is_none(),
        to_change: stays().filter(|_| can_change).map(|stay| stay.number).collect(),
        to_cancel: stays().map(|stay| stay.number).filter(|number| can_cancel(*number)).collect(),
        cancelled: booking.cancelled_stays.iter().map(|stay| RoomLine::new(stay, hotel)).collect(),
    }
}

#[derive(Clone, Input)]
struct GuestNames {
    #[input(List<GuestName, 0, ROOMS_MAX>, default)]
    rooms: Vec<GuestName>,
}

#[derive(Clone, Input)]
struct GuestName {
    #[input(StayNumber)]
    number: u16,
    #[input(Option<Text<1, NAME_CHARS_MAX>>)]
    name: Option<String>,
    /// The name with which the form was opened.
    #[input(Option<Text<1, NAME_CHARS_MAX>>)]
    shown: Option<String>,
}

/// Sets the names that the form has changed, so that it undoes nothing that another tab has saved.
#[handler]
pub(super) async fn name_guests(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let names = Form::<GuestNames>::new(&context).submitted(&context, &fields)?;
    let opened = lookup::booking(&mut context, &fields).await?;
    let locale = context.locale;
    let Some(GuestNames { rooms }) = names else {
        context.flash("failed", text!(locale, "invalid-name-long", max = NAME_CHARS_MAX));
        return Ok(context.redirect(&opened.href()));
    };
    let changed =
        rooms.into_iter().filter(|room| room.name != room.shown).map(|room| (room.number, room.name));
    let update =
        UpdateReservation { guest_names: changed.collect(), ..UpdateReservation::new(opened.reservation.id) };
    match context.attempt(&opened.call, update).await? {
        Ok(_) => context.flash("", text!(locale, "room-guests-saved")),
        Err(refusal) => context.flash("failed", wording::for_guests(context.locale, &refusal)),
    }
    Ok(context.redirect(&opened.href()))
}
