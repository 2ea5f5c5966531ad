//! Online check-in: the guest fills in the registration form of each room before arrival.

use contracts::reservations::{GetRegistrationForms, REGISTERED_MAX, Reservation, State, Stay, StayState};
use poem::{Response, handler};
use serde::Serialize;

use super::{details, lookup};
use crate::kit::{Fields, Locale, PageContext, PageError, template, text};
use crate::parts::registration::{RegistrationView, RoomForm};
use crate::parts::rooms::StayNumber;

#[derive(Serialize)]
struct CheckInPage<'a> {
    href: String,
    hotel: &'a str,
    /// Empty for a booking of one room.
    rooms: Vec<RoomLink>,
    registration: RegistrationView,
}
template!(CheckInPage<'_>, "site/check-in.html");

#[derive(Serialize)]
struct RoomLink {
    stay: u16,
    name: String,
    is_shown: bool,
    is_registered: bool,
}

fn expected(reservation: &Reservation) -> Vec<&Stay> {
    let is_open = reservation.state == State::Confirmed && reservation.booker.erased_at.is_none();
    reservation.stays.iter().filter(|stay| is_open && stay.state == StayState::Expected).collect()
}

pub(super) fn is_open(reservation: &Reservation) -> bool {
    !expected(reservation).is_empty()
}

fn people_to_register(stay: &Stay) -> u32 {
    stay.guests().min(REGISTERED_MAX as u32)
}

/// How far the guests of the expected rooms are registered. `None` while nobody is.
pub(super) fn progress(locale: Locale, reservation: &Reservation) -> Option<String> {
    let stays = expected(reservation);
    let all: u32 = stays.iter().map(|stay| people_to_register(stay)).sum();
    match stays.iter().map(|stay| stay.registered_people.min(people_to_register(stay))).sum::<u32>() {
        0 => None,
        done if done == all => Some(text!(locale, "register-done")),
        done => Some(text!(locale, "register-partly", done = done, all = all)),
    }
}

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    // The key is that of the link in the invitation.
    let opened = lookup::booking(&mut context, &fields).await?;
    let booking = &opened.reservation;
    let href = opened.href();
    let locale = context.locale;
    let stays = expected(booking);
    let number = fields.one::<StayNumber, u16>("stay").or(booking.unregistered_stay());
    let Some(stay) =
        stays.iter().copied().find(|stay| number.is_none_or(|number: u16| number == stay.number))
    else {
        if context.is_posted() {
            return Ok(context.redirect_failed(&href, "register-closed"));
        }
        return Ok(context.redirect(&href));
    };
    let hotel = lookup::hotel(&mut context, booking.hotel).await?;
    let entries = context.find(&opened.call, GetRegistrationForms { reservation: booking.id }).await?.entries;
    let mut room = RoomForm::new(&context, (booking, stay), &entries, hotel.profile.guest_register);
    if let Some(saved) = room.save(&context, &opened.call, &fields).await? {
        return Ok(match saved.unregistered_stay() {
            Some(next) => {
                let done = text!(locale, "register-next-room");
                context.redirect_with(&format!("{href}/check-in?stay={next}"), "", done)
            }
            None => context.redirect_with(&href, "", progress(locale, &saved).unwrap_or_default()),
        });
    }
    room.form.offer("/arrival", details::arrival_choices(locale, hotel.profile.times.check_in));
    let link = |one: &&Stay| RoomLink {
        stay: one.number,
        name: locale.language.join([hotel.text(&one.room_name)].into_iter().chain(one.guest_name.as_deref())),
        is_shown: one.number == stay.number,
        is_registered: one.registered_people >= people_to_register(one),
    };
    let rooms = stays.iter().filter(|_| booking.stays.len() > 1).map(link).collect();
    let view = CheckInPage { href, hotel: &hotel.profile.name, rooms, registration: room.view(locale) };
    context.show_form(&text!(locale, "register-heading"), &view)
}
