//! Options: holds that staff keep until a date and offer to the guest by email. They are accepted, released
//! and expired like other holds.

use contracts::reservations::{
    Deadline, ExtendDeadline, InvalidField, Refusal, Reservation, State, Status, TimelineEvent,
};
use domain::{Date, TimeOfDay};
use protocol::Timestamp;

use super::deposit;
use crate::booking::{mail_guest, record, save};
use crate::frame::{clock, zone};
use crate::records::HOTELS;
use crate::records::timer::Timer;
use crate::{Occasion, Turn, frame};

#[group::handler]
fn extend(turn: &mut Turn<'_>, request: &ExtendDeadline) -> Result<Reservation, Refusal> {
    let ExtendDeadline { deadline, until, .. } = *request;
    let (mut reservation, now) = frame::open(turn, request)?;
    let (status, missing, wrong_date) = match deadline {
        Deadline::OfOption => (Status::Held, InvalidField::NotAnOption, InvalidField::OptionDate),
        Deadline::OfDeposit => (Status::Confirmed, InvalidField::NoUnpaidDeposit, InvalidField::DepositDate),
    };
    if reservation.status() != status {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    let old = reservation.deadline(deadline).ok_or(Refusal::Invalid(missing))?;
    let today = zone::date_at(turn, &reservation.time_zone, now);
    if !is_deadline(until, today, reservation.dates().check_in()) {
        return Err(Refusal::Invalid(wrong_date));
    }
    // No writes above this line, no refusals below it.
    match deadline {
        Deadline::OfOption => offer(turn, &mut reservation, until, now),
        Deadline::OfDeposit if until == old => return Ok(reservation),
        Deadline::OfDeposit => {
            reservation.terms.deposit.iter_mut().for_each(|deposit| deposit.due_on = until);
            record(&mut reservation, now, TimelineEvent::Changed);
        }
    }
    Ok(save(turn, reservation, now))
}

/// Whether `date` is a valid deadline for an option or a deposit.
pub(super) fn is_deadline(date: Date, today: Date, check_in: Date) -> bool {
    (today..=check_in.max(today)).contains(&date)
}

/// Keeps a hold until the end of the day `until`, and emails the offer. The caller saves it.
pub(super) fn offer(turn: &mut Turn<'_>, hold: &mut Reservation, until: Date, now: Timestamp) {
    // The guest has the usual time to pay after accepting on the last day.
    if hold.terms.deposit.is_some()
        && hold.terms.option_until != Some(until)
        && let Some(row) = turn.get(&HOTELS, &hold.hotel)
    {
        let due_on = deposit::due_after(&row.hotel, hold, until);
        hold.terms.deposit.iter_mut().for_each(|deposit| deposit.due_on = due_on);
    }
    let expires_at = TimeOfDay::MIDNIGHT.on(until.plus_days(1), &zone::in_turn(turn, &hold.time_zone));
    // Marked as extended, so that a slow payment cannot push the expiry into the next day.
    hold.state = State::Held { expires_at, extended: true };
    hold.terms.option_until = Some(until);
    clock::schedule(turn, hold, expires_at, Timer::ExpireOption);
    mail_offer(turn, hold, now);
}

/// Emails the offer for a new or changed option, if it is still open. The caller saves it.
pub(in crate::booking) fn mail_offer(turn: &mut Turn<'_>, hold: &mut Reservation, now: Timestamp) {
    if hold.open_option().is_some() {
        record(hold, now, TimelineEvent::Offered);
        mail_guest(turn, Occasion::Offered { version: hold.version }, hold);
    }
}
