//! The table of a booking's rooms, and the name of the guest in each.

use contracts::reservations::{State, Stay, StayStatus, UpdateReservation};
use contracts::users::NAME_CHARS_MAX;
use domain::Date;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::next::Actions;
use super::{Link, Opened, departure, moves, price};
use crate::desk::actions::Button;
use crate::desk::words;
use crate::kit::{Form, FormView, PageError, template, text};
use crate::parts::party;

#[derive(Serialize)]
pub(super) struct RoomRow<'a> {
    stay: u16,
    name: String,
    has_door: bool,
    /// A night that is not over has no door.
    lacks_door: bool,
    room_type: &'a str,
    rate: String,
    /// The type of its room, if that is not the booked one.
    other_type: Option<&'a str>,
    is_upgrade: bool,
    too_small: Option<String>,
    free_nights: Option<String>,
    guest: String,
    party: String,
    arrival: Date,
    departure: Date,
    /// The booked departure, if it has left earlier.
    left_before: Option<Date>,
    nights: usize,
    status: (String, &'static str),
    /// The text of the link to its registration form.
    register: Option<String>,
    can_move: bool,
    can_name: bool,
    can_change: bool,
    can_change_price: bool,
    can_cancel: bool,
    can_leave_early: bool,
    buttons: Vec<Button>,
}

pub(super) fn rows<'a>(actions: &Actions<'a>) -> Vec<RoomRow<'a>> {
    actions.opened.reservation.all_stays().map(|(stay, status)| row(actions, stay, status)).collect()
}

fn row<'a>(actions: &Actions<'a>, stay: &'a Stay, status: StayStatus) -> RoomRow<'a> {
    let Actions { opened, doors } = *actions;
    let Opened { context, desk, reservation, .. } = opened;
    let locale = context.locale;
    let is_open = opened.can_change() && matches!(status, StayStatus::Expected | StayStatus::InHouse);
    let is_confirmed = reservation.state == State::Confirmed;
    let can_move =
        is_open && is_confirmed && !doors.numbered_types.is_empty() && stay.check_out() > desk.today;
    // The only room of a booking has these actions in the header.
    let has_others = reservation.stays.len() > 1;
    let departure = if status == StayStatus::Departed { stay.departure() } else { stay.check_out() };
    let meals = stay.meal_plan.map(|meals| format!(" · {}", guest_texts::meals(locale, meals)));
    let upgrade = stay.nights.iter().find_map(|night| night.upgrade);
    let has_price = is_open && !reservation.terms.is_day_use && stay.check_out() > desk.today;
    let open_nights = || stay.nights.iter().filter(|night| has_price && night.date >= desk.today);
    RoomRow {
        stay: stay.number,
        name: words::room_name(locale, reservation, stay, &doors.rooms),
        has_door: !words::room_numbers(reservation.stay(stay.number), &doors.rooms).is_empty(),
        lacks_door: can_move
            && stay.nights.iter().any(|night| night.date >= desk.today && night.room.is_none()),
        room_type: &stay.room_name,
        rate: format!("{}{}", stay.plan_name, meals.unwrap_or_default()),
        other_type: upgrade.map(|room_type| desk.room_type_name(room_type)),
        is_upgrade: upgrade.is_some_and(|room_type| moves::is_upgrade(&desk.hotel, stay, room_type)),
        too_small: open_nights()
            .find_map(|night| moves::too_small(locale, &desk.hotel, stay, night.upgrade?)),
        free_nights: price::free_nights(locale, open_nights()),
        guest: guest_texts::guest_name(locale, words::guest(reservation, stay)),
        party: party::of_room(locale, &stay.party()),
        arrival: stay.check_in(),
        departure,
        left_before: Some(stay.check_out()).filter(|booked| departure < *booked),
        nights: stay.nights.len(),
        status: if is_confirmed || reservation.stay(stay.number).is_none() {
            words::stay_status(locale, status)
        } else {
            words::status_of(locale, reservation)
        },
        register: (is_confirmed && !matches!(status, StayStatus::Cancelled | StayStatus::NoShow)).then(
            || match stay.registered_people {
                0 => text!(locale, "desk-register-missing"),
                people => text!(locale, "desk-register-count", people = people, guests = stay.guests()),
            },
        ),
        can_move,
        can_name: opened.can_change() && status != StayStatus::Cancelled,
        can_change: is_open && has_others && !reservation.terms.is_day_use,
        can_change_price: has_price && has_others,
        can_cancel: is_open && has_others && status == StayStatus::Expected,
        can_leave_early: has_others && departure::is_early(opened, Some(stay.number)),
        buttons: if has_others { actions.of_room(stay) } else { Vec::new() },
    }
}

#[derive(Clone, Input)]
struct RoomGuest {
    #[input(Option<Text<0, NAME_CHARS_MAX>>)]
    guest_name: Option<String>,
}

#[derive(Serialize)]
struct RoomGuestPage<'a> {
    link: Link,
    form: FormView,
    booker: &'a str,
}

template!(RoomGuestPage<'_>, "desk/booking/name.html");

#[handler]
pub(super) async fn name_guest(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, reservation, .. } = &opened;
    let link = opened.link()?;
    let stay = opened.stay(&link)?.ok_or(PageError::NotFound)?;
    let mut form = Form::showing(context, RoomGuest { guest_name: stay.guest_name.clone() });
    if let Some(RoomGuest { guest_name }) = opened.submitted(&mut form)? {
        let command = UpdateReservation {
            guest_names: vec![(stay.number, guest_name)],
            ..UpdateReservation::new(reservation.id)
        };
        if opened.send(&mut form, command).await?.is_some() {
            return Ok(opened.back("", text!(context.locale, "desk-guest-name-saved")));
        }
    }
    let title = opened.title("desk-guest", link.stay).await?;
    let page = RoomGuestPage { link, form: form.view(), booker: &reservation.booker.guest.name };
    opened.show(&title, &page)
}
