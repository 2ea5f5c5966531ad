//! Check-out. In an early departure, the remaining nights are released and replaced by a fee on the folio.
//! Any overpayment is refunded at the end of the business day, because until then the check-out can be
//! undone. After an overstay, staff must first extend the stay or waive the extra nights.

use contracts::reservations::{
    CheckOut, FeeKind, InvalidField, Refusal, Reservation, Settlement, Status, StayState, TimelineEvent,
};

use super::arrival::{schedule_refund_and_review, settle};
use super::choice::{Hours, choose, each, open_with_hours, record_each};
use crate::Turn;
use crate::booking::cancel::fee_within;
use crate::booking::dues::credit::within_rights;
use crate::booking::save;
use crate::folio::{Posting, split};
use crate::frame::zone;
use crate::inventory::room_nights;

pub(crate) fn check_out(turn: &mut Turn<'_>, request: &CheckOut) -> Result<Reservation, Refusal> {
    let (stored, hours) = open_with_hours(turn, request)?;
    let before = room_nights::booked(&stored);
    let departure = stored.departure();
    let reservation = checked_out(stored, request, &hours)?;
    // No writes above this line, no refusals below it.
    room_nights::exchange(turn, &reservation, &before, &room_nights::booked(&reservation), hours.now);
    schedule_refund_and_review(turn, &reservation, departure);
    Ok(save(turn, reservation, hours.now))
}

/// Applies the check-out. A stay without a recorded check-in can also be checked out once it is over. If
/// other rooms did check in, it is more likely a no-show, so the request must name it.
fn checked_out(
    mut reservation: Reservation,
    request: &CheckOut,
    hours: &Hours,
) -> Result<Reservation, Refusal> {
    let Hours { now, ref zone, times, vat_on_fees } = *hours;
    let (today, date) = (times.business_date(zone, now), zone::today(zone, now));
    let takes_expected = request.stay.is_some() || reservation.status() == Status::Confirmed;
    let stays = choose(&reservation, request.stay, |stay| {
        let is_over = takes_expected && now >= times.check_out.on(stay.check_out(), zone);
        (stay.state == StayState::InHouse || (stay.state == StayState::Expected && is_over)).then_some(Ok(()))
    })?;
    let mut chosen = reservation.stays.iter().filter(|stay| stays.contains(&stay.number));
    if let Some(late) =
        chosen.find(|stay| reservation.nights_overstayed_by(stay, today) > 0 && !request.keep_price)
    {
        return Err(Refusal::Overstayed { departure: reservation.last_day_of(late), today });
    }
    split::before_ending(&mut reservation, &stays);
    let difference = reservation.folio.discounted_nights_of(&stays).nights_from(date);
    let fee = match (request.penalty, request.keep_price) {
        (None, false) => reservation.early_departure_fees(&stays, date, now).1,
        (None, true) => difference,
        (Some(_), false) => fee_within(&reservation, request.penalty, difference)?,
        (Some(_), true) => return Err(Refusal::Invalid(InvalidField::KeepPrice)),
    };
    let mut early = Vec::new();
    for stay in each(&mut reservation, &stays) {
        // The time zone of the hotel may have been corrected since check-in.
        let on = if stay.state == StayState::InHouse { date.max(stay.check_in()) } else { stay.check_out() };
        stay.state =
            StayState::Departed { on, settlement: (on < stay.check_out()).then(Settlement::default) };
        early.extend(stay.is_shortened().then_some(stay.number));
    }
    record_each(&mut reservation, &stays, now, TimelineEvent::CheckedOut);
    if !early.is_empty() {
        let lines_before = reservation.folio.lines.len();
        let posting = Posting { now, today, vat_on_fees };
        posting.shorten(&mut reservation, FeeKind::EarlyDeparture, fee);
        settle(&mut reservation, &early, lines_before, times.end_of_day(zone, now));
        if !reservation.terms.is_day_use {
            record_each(&mut reservation, &early, now, TimelineEvent::DepartedEarly);
        }
    }
    Ok(reservation)
}

#[group::handler]
fn check_out_within_rights(turn: &mut Turn<'_>, request: &CheckOut) -> Result<Reservation, Refusal> {
    within_rights(turn, request.reservation, |turn| check_out(turn, request))
}
