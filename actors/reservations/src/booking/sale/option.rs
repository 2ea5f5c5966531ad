//! Options: holds that staff keeps until a date, and offers by mail. They are accepted, released and expire like other holds.

use contracts::reservations::{
    BookingNumber, ExtendOption, InvalidField, Refusal, Reservation, State, Status, TimelineEvent,
};
use contracts::scope;
use domain::{Date, TimeOfDay};
use group::Turn;
use protocol::Timestamp;

use super::deposit;
use crate::access::require_version;
use crate::booking::{find_with_scope, mail_guest, record, save};
use crate::clock::{self, HotelClock};
use crate::state::{BY_NUMBER, HOTELS, Timer};
use crate::{Occasion, Reservations, zone};

pub(crate) fn extend(
    turn: &mut Turn<'_, Reservations>,
    request: &ExtendOption,
) -> Result<Reservation, Refusal> {
    let mut option = find_with_scope(turn, request.reservation, scope::DESK_WRITE)?;
    require_version(option.version, request.expect)?;
    if option.status() != Status::Held {
        return Err(Refusal::WrongStatus { status: option.status() });
    }
    if option.option_until.is_none() {
        return Err(Refusal::Invalid(InvalidField::NotAnOption));
    }
    let now = clock::now(turn, option.hotel);
    let today = zone::today(&zone::in_turn(turn, &option.time_zone), now);
    if !is_deadline(request.until, today, option.dates().check_in()) {
        return Err(Refusal::Invalid(InvalidField::OptionDate));
    }
    // No writes above this line, no refusals below it.
    offer(turn, &mut option, request.until, now);
    Ok(save(turn, option, now))
}

/// Whether an option or a deposit can have this last day.
pub(super) fn is_deadline(date: Date, today: Date, check_in: Date) -> bool {
    (today..=check_in.max(today)).contains(&date)
}

/// Keeps a hold of the hotel until the end of a day, and mails its offer. The caller saves it.
pub(super) fn offer(turn: &mut Turn<'_, Reservations>, hold: &mut Reservation, until: Date, now: Timestamp) {
    // The guest has the usual time to pay after accepting on the last day.
    if hold.deposit.is_some()
        && hold.option_until != Some(until)
        && let Some(row) = turn.get(&HOTELS, &hold.hotel)
    {
        let due_on = deposit::due_after(&row.hotel, hold, until);
        hold.deposit.iter_mut().for_each(|deposit| deposit.due_on = due_on);
    }
    let expires_at = TimeOfDay::MIDNIGHT.on(until.plus_days(1), &zone::in_turn(turn, &hold.time_zone));
    // A slow payment must not move its end into the next day.
    hold.state = State::Held { expires_at, extended: true, admission: None };
    hold.option_until = Some(until);
    HotelClock::of(turn, hold.hotel).schedule(turn, expires_at, hold.id, Timer::ExpireOption(hold.id));
    turn.put(&BY_NUMBER, &(BookingNumber::from(hold.id).0, hold.id), &());
    mail_offer(turn, hold, now);
}

/// Mails the offer of an open option, which is new or has changed. The caller saves it.
pub(in crate::booking) fn mail_offer(
    turn: &mut Turn<'_, Reservations>,
    hold: &mut Reservation,
    now: Timestamp,
) {
    if hold.open_option().is_some() {
        record(hold, now, TimelineEvent::Offered);
        mail_guest(turn, hold.id, Occasion::Offered { version: hold.version });
    }
}
