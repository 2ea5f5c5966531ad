//! Online check-in: the guest or the desk fills in the registration form. A mail invites the guest to, before arrival.

use contracts::reservations::{
    InvalidField, PostalAddress, Refusal, Register, RegisteredGuest, Registration, Reservation, Status,
    TextField, TimelineEvent,
};
use domain::{Date, ReservationId, TimeOfDay};
use group::Turn;
use protocol::Timestamp;

use super::erase::require_guest;
use crate::access::require_version;
use crate::booking::{find, find_visible, mail_guest, record, save};
use crate::clock::HotelClock;
use crate::state::{RESERVATIONS, Timer};
use crate::{Occasion, Reservations, clock, zone};

/// How long before arrival the invitation is sent. Guests who book later find the form on their booking's page.
const INVITATION_DAYS: i32 = 2;

pub(crate) fn register(turn: &mut Turn<'_, Reservations>, request: Register) -> Result<Reservation, Refusal> {
    let mut reservation = find_visible(turn, request.reservation)?;
    require_version(reservation.version, request.expect)?;
    require_guest(&reservation)?;
    if !matches!(reservation.status(), Status::Confirmed | Status::CheckedIn) {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    let now = clock::now(turn, reservation.hotel);
    let today = zone::today(&zone::in_turn(turn, &reservation.time_zone), now);
    check(&request.guests, &request.address, reservation.guests(), today).map_err(Refusal::Invalid)?;
    let is_as_stored =
        |stored: &Registration| stored.guests == request.guests && stored.address == request.address;
    if request.arrival.is_none() && reservation.registration.as_ref().is_some_and(is_as_stored) {
        return Ok(reservation);
    }
    // No writes above this line, no refusals below it.
    let Register { guests, address, arrival, .. } = request;
    reservation.details.country = Some(address.country.clone());
    reservation.details.arrival = arrival.or(reservation.details.arrival);
    reservation.registration = Some(Registration { guests, address, submitted_at: now });
    record(&mut reservation, now, TimelineEvent::Registered);
    Ok(save(turn, reservation, now))
}

pub(in crate::booking) fn check(
    guests: &[RegisteredGuest],
    address: &PostalAddress,
    booked: u32,
    today: Date,
) -> Result<(), InvalidField> {
    if !(1..=booked as usize).contains(&guests.len()) {
        return Err(InvalidField::RegisteredGuests { max: booked });
    }
    for guest in guests {
        TextField::Guests.check(&guest.name, 120)?;
        guest.nationality.as_ref().map_or(Ok(()), |code| TextField::Guests.check_country(code))?;
        if guest.born_on.is_some_and(|date| date > today || date < today.plus_days(-130 * 365)) {
            return Err(InvalidField::BirthDate);
        }
    }
    address.check([TextField::Street, TextField::Postcode, TextField::City, TextField::Country])
}

/// Sets the timer of the invitation, if its time is still to come.
pub(crate) fn schedule(turn: &mut Turn<'_, Reservations>, reservation: &Reservation) {
    let (clock, at) = (HotelClock::of(turn, reservation.hotel), due_at(turn, reservation));
    if at > clock.now && is_invited(reservation) {
        clock.schedule(turn, at, reservation.id, Timer::InviteToRegister(reservation.id));
    }
}

pub(crate) fn invite(turn: &mut Turn<'_, Reservations>, id: ReservationId) {
    let Some(mut reservation) = find(turn, id).filter(is_invited) else { return };
    let (now, at) = (clock::now(turn, reservation.hotel), due_at(turn, &reservation));
    // A stay that was moved has another timer. After an outage, the stay may have begun.
    if now < at || now > at.plus_secs(i64::from(INVITATION_DAYS) * 86_400) {
        return;
    }
    // Not a new version: no response shows it.
    reservation.invited_to_register = true;
    turn.put(&RESERVATIONS, &id, &reservation);
    mail_guest(turn, id, Occasion::RegistrationInvited);
}

/// Guests of other systems get no mail.
fn is_invited(reservation: &Reservation) -> bool {
    reservation.status() == Status::Confirmed
        && reservation.source.external_id().is_none()
        && reservation.registration.is_none()
        && !reservation.invited_to_register
}

/// In the morning. The second keeps it apart from the reservation's other timers, which are at whole minutes.
fn due_at(turn: &Turn<'_, Reservations>, reservation: &Reservation) -> Timestamp {
    let day = reservation.dates().check_in().plus_days(-INVITATION_DAYS);
    TimeOfDay::hour(9).on(day, &zone::in_turn(turn, &reservation.time_zone)).plus_secs(1)
}
