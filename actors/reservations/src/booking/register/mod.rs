//! Online check-in: the guest or the front desk enters a room's occupants in the guest register. The guest is
//! invited by email before arrival.

pub(crate) mod entries;
pub(crate) mod invariants;
pub(crate) mod queries;
pub(crate) mod search;

use contracts::reservations::{
    GuestDetail, InvalidField, REGISTERED_MAX, Refusal, Register, Registration, Reservation, State, Status,
    StayState, TextField, TimelineEvent,
};
use domain::{Date, ReservationId, StayMail, TimeOfDay};
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::booking::trees::REGISTER;
use crate::booking::{
    find, has_mail_text, keys, mail_guest, record_for, require_guest, require_status, save,
};
use crate::frame::clock::HotelClock;
use crate::frame::{access, clock, zone};
use crate::records::RESERVATIONS;
use crate::records::timer::Timer;
use crate::{Occasion, Turn, frame};

/// How long before arrival the invitation is sent. Guests who book later find the form on their booking's page.
const INVITATION_DAYS: i32 = 2;

#[group::handler]
fn register(turn: &mut Turn<'_>, request: Register) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    let Register { stay: number, mut registration, arrival, .. } = request;
    require_guest(&reservation)?;
    require_status(&reservation, |reservation| reservation.state == State::Confirmed)?;
    let stay = reservation.stay(number).ok_or(Refusal::NoSuchStay)?;
    // After check-in only the front desk can make corrections, because it has seen the guests' documents.
    let is_open = stay.state == StayState::Expected
        || (entries::takes_place(&reservation, stay) && access::is_desk(turn.caller(), reservation.hotel));
    if !is_open {
        return Err(Refusal::WrongStayStatus { status: stay.state.status() });
    }
    let settings = frame::hotel(turn, reservation.hotel)?.guest_register;
    let stored = turn.get(&REGISTER, &entries::key(&reservation, stay)).map(|row| row.registration);
    registration.unmask(stored.as_ref().map_or(&[], |stored| stored.people.as_slice()));
    registration.limit_to(settings);
    let today = zone::date_at(turn, &reservation.time_zone, now);
    check(&registration, stay.guests(), today).map_err(Refusal::Invalid)?;
    if let Some((index, detail)) = registration.missing(settings, stay.check_in()).into_iter().next() {
        return Err(Refusal::Invalid(InvalidField::RegisterLacks { person: index as u32 + 1, detail }));
    }
    let arrival = arrival.or(reservation.booker.details.arrival);
    if arrival == reservation.booker.details.arrival && stored.as_ref() == Some(&registration) {
        return Ok(reservation);
    }
    // No writes above this line, no refusals below it.
    let speaks_for_booking =
        reservation.booker.details.country.is_none() || reservation.stays[0].number == number;
    if let Some(home) = registration.home_of(0).filter(|_| speaks_for_booking) {
        reservation.booker.details.country = Some(home.country.clone());
    }
    reservation.booker.details.arrival = arrival;
    entries::put(turn, &mut reservation, number, registration);
    super::partner::note(turn.caller(), &mut reservation, GuestDetail::Registration(number));
    let own = (reservation.stays.len() > 1).then_some(number);
    record_for(&mut reservation, own, now, TimelineEvent::Registered);
    Ok(save(turn, reservation, now))
}

/// Validates a registration for a room with `booked` guests.
pub(in crate::booking) fn check(
    registration: &Registration,
    booked: u32,
    today: Date,
) -> Result<(), InvalidField> {
    let field = TextField::Guests;
    let max = booked.min(REGISTERED_MAX as u32);
    if !(1..=max as usize).contains(&registration.people.len()) {
        return Err(InvalidField::RegisteredGuests { max });
    }
    for person in &registration.people {
        if !person.given_name.is_empty() {
            field.check(&person.given_name, 120)?;
        }
        field.check(&person.family_name, 120)?;
        if !person.can_be_born_by(today) {
            return Err(InvalidField::BirthDate);
        }
        person.home.as_ref().map_or(Ok(()), |home| home.check([field; 4]))?;
        let document = person.identity_document.as_ref();
        document.map_or(Ok(()), |document| field.check(&document.number, 40))?;
        document.iter().flat_map(|own| &own.support_number).try_for_each(|number| field.check(number, 40))?;
        let places = person.birth_place.iter().chain(document.and_then(|own| own.issue_place.as_ref()));
        places.chain(&person.second_family_name).try_for_each(|text| field.check(text, 120))?;
        let mut countries = person.nationality.iter().chain(document.and_then(|own| own.country.as_ref()));
        countries.try_for_each(|code| field.check_country(code))?;
    }
    Ok(())
}

/// Schedules the invitation and the mail on [`keys`], unless their time has passed.
pub(crate) fn schedule(turn: &mut Turn<'_>, reservation: &Reservation) {
    let clock = HotelClock::new(turn, reservation.hotel);
    let at = due_at(turn, reservation);
    if at > clock.now && (is_invited(reservation) || keys::is_pending(turn, reservation)) {
        clock.schedule(turn, at, reservation.id, Timer::InviteToRegister(reservation.id));
    }
}

pub(crate) fn invite(turn: &mut Turn<'_>, id: ReservationId) {
    keys::wake(turn, id);
    let Some(mut reservation) = find(turn, id).filter(is_invited) else { return };
    let now = clock::now(turn, reservation.hotel);
    let at = due_at(turn, &reservation);
    // A stay that was moved has a new timer. After an outage, the stay may already have begun.
    if now < at || now > at.plus_secs(i64::from(INVITATION_DAYS) * 86_400) {
        return;
    }
    if reservation.unregistered_stay().is_none()
        && !has_mail_text(turn, &reservation, StayMail::BeforeArrival)
    {
        return;
    }
    // Not a new version: the flag appears in no response.
    reservation.correspondence.invited_to_register = true;
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    mail_guest(turn, Occasion::RegistrationInvited, &mut reservation);
}

/// Guests of other systems get no mail.
pub(super) fn is_invited(reservation: &Reservation) -> bool {
    reservation.status() == Status::Confirmed
        && reservation.origin.source.external_id().is_none()
        && !reservation.correspondence.invited_to_register
}

/// Whether the reservation was made or moved too late for the pre-arrival mail.
pub(crate) fn misses_invitation(reservation: &Reservation) -> bool {
    is_invited(reservation)
        && reservation.updated_at >= due_in(&zone::named(&reservation.time_zone), reservation)
}

pub(super) fn due_at(turn: &Turn<'_>, reservation: &Reservation) -> Timestamp {
    due_in(&zone::in_turn(turn, &reservation.time_zone), reservation)
}

/// The invitation is sent at 09:00:01. The extra second separates it from the reservation's other timers,
/// which fall on whole minutes.
fn due_in(time_zone: &TimeZone, reservation: &Reservation) -> Timestamp {
    let day = reservation.dates().check_in().plus_days(-INVITATION_DAYS);
    TimeOfDay::hour(9).on(day, time_zone).plus_secs(1)
}
