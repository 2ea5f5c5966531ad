//! Confirms a hold with nothing due now, which may require a saved card. A visitor must verify their email
//! address with a code, and stay within the [limits of unpaid bookings](super::unpaid).

use contracts::reservations::{
    Awaited, CardSaved, Confirm, EmailCheck, EmailCode, InvalidField, Refusal, Reservation, Status,
    TimelineEvent,
};
use protocol::Timestamp;

use super::{deposit, unpaid};
use crate::booking::{amend, cancel_open_payment, confirm, extend_hold, mail_guest, record, save};
use crate::frame::access;
use crate::{Occasion, Turn, frame};

/// The minimum time between two mails with the same code, in seconds.
const MAIL_INTERVAL_SECS: i64 = 60;

#[group::handler]
fn confirm_hold(turn: &mut Turn<'_>, request: &Confirm) -> Result<Reservation, Refusal> {
    let (before, now) = frame::open(turn, request)?;
    match before.status() {
        Status::Held => {}
        // A retry, because the first reply was lost.
        Status::Confirmed => return Ok(before),
        status => return Err(Refusal::WrongStatus { status }),
    }
    let mut reservation = before.clone();
    let check = &mut reservation.booker.email_check;
    let is_right = request.code.is_some() && request.code == check.code && !check.is_used_up();
    // The caller compared the account's address before this turn. If the link is still the first one, the
    // address has not changed since.
    if is_right || (request.has_verified_account && before.correspondence.link == 1) {
        (check.is_confirmed, check.code) = (true, None);
    }
    defer_deposit(turn, &mut reservation, request.by_transfer, now)?;
    if reservation.booker.email_check.is_confirmed {
        unpaid::require_possible(turn, &reservation, now)?;
    }
    // No writes above this line, no refusals below it.
    let check = &mut reservation.booker.email_check;
    if request.code.is_some() && check.code.is_some() {
        check.failures = (check.failures + 1).min(EmailCheck::FAILURES_MAX);
    } else {
        advance(turn, &mut reservation, now);
    }
    Ok(if reservation == before { before } else { save(turn, reservation, now) })
}

/// Defers the deposit of a hold that awaits a card, if the guest chooses a bank transfer or staff confirm an
/// option.
fn defer_deposit(
    turn: &Turn<'_>,
    hold: &mut Reservation,
    by_transfer: bool,
    now: Timestamp,
) -> Result<(), Refusal> {
    let is_staff = access::is_desk(turn.caller(), hold.hotel);
    if !(by_transfer || (is_staff && hold.terms.option_until.is_some())) || !hold.awaits_card() {
        return Ok(());
    }
    deposit::defer(turn, hold, now);
    let is_allowed = is_staff || (hold.transfer_terms().is_some() && hold.transfer_account().is_some());
    if is_allowed && unpaid::check(turn, hold, 0, now).is_ok() {
        Ok(())
    } else {
        Err(Refusal::Invalid(InvalidField::NoTransfer))
    }
}

#[group::handler]
fn card_saved(turn: &mut Turn<'_>, request: CardSaved) {
    let CardSaved { reservation: id, card, ends_payment } = request;
    amend(turn, id, |turn, reservation, now| {
        reservation.dues.open_payment.take_if(|open| ends_payment && *open == card.payment);
        // An expired hold accepts the card if a deposit follows, because that payment may take its rooms again.
        let is_wanted = reservation.status() == Status::Held
            || (reservation.status() == Status::Expired && !ends_payment);
        if is_wanted
            && reservation.booker.erased_at.is_none()
            && reservation.dues.card.as_ref() != Some(&card)
        {
            reservation.dues.card = Some(card);
            crate::booking::dues::mandate::agree(reservation);
            record(reservation, now, TimelineEvent::CardSaved);
            if ends_payment {
                advance(turn, reservation, now);
            }
        }
    });
}

/// Confirms a new or changed hold with a total of 0, unless a visitor must first verify their email address.
/// The caller saves it.
pub(in crate::booking) fn confirm_if_free(turn: &mut Turn<'_>, hold: &mut Reservation, now: Timestamp) {
    if hold.booked_total() == 0 && !needs_code(turn, hold) {
        advance(turn, hold, now);
    }
}

fn needs_code(turn: &Turn<'_>, hold: &Reservation) -> bool {
    hold.booker.owner.is_guest()
        && !hold.booker.email_check.is_confirmed
        && !access::is_desk(turn.caller(), hold.hotel)
}

/// Sends the email code or confirms the hold, if it awaits neither a payment nor a card.
fn advance(turn: &mut Turn<'_>, reservation: &mut Reservation, now: Timestamp) {
    if !matches!(reservation.awaited(), Some(Awaited::EmailCode | Awaited::Confirmation)) {
        return;
    }
    if needs_code(turn, reservation) {
        return mail_code(turn, reservation, now);
    }
    // Checked only after verification, because hitting a limit reveals that the address has other bookings.
    match unpaid::check(turn, reservation, 0, now) {
        Ok(checked) => {
            cancel_open_payment(turn, reservation);
            confirm(turn, reservation, checked, now);
        }
        Err(_) if reservation.terms.deposit.is_some() => deposit::withdraw_transfer(reservation),
        Err(limit) => reservation.terms.unpaid_limit = Some(limit),
    }
}

fn mail_code(turn: &mut Turn<'_>, reservation: &mut Reservation, now: Timestamp) {
    let check = &mut reservation.booker.email_check;
    let is_recent =
        check.code.is_some() && check.mailed_at.is_some_and(|at| now < at.plus_secs(MAIL_INTERVAL_SECS));
    if is_recent || check.is_used_up() || check.mails >= EmailCheck::MAILS_MAX {
        return;
    }
    check.code = check.code.or_else(|| Some(EmailCode((turn.fresh_random() % 1_000_000) as u32)));
    (check.mails, check.mailed_at) = (check.mails + 1, Some(now));
    mail_guest(turn, Occasion::EmailCode { number: reservation.booker.email_check.mails }, reservation);
    extend_hold(turn, reservation, false);
}
