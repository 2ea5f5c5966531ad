//! The terms of a booking made by staff. They are stored like those of any other booking.

use contracts::payments::BankMode;
use contracts::reservations::{
    DeskPayment, DeskTerms, InvalidField, PaymentSchedule, Quote, Refusal, Reservation, Status, TimelineEvent,
};
use domain::Date;
use protocol::Timestamp;

use super::{deposit, hold, option, unpaid};
use crate::booking::{confirm, confirm_without_mail, lost_booking, record};
use crate::frame::{clock, zone};
use crate::hotel::mail_limits::{self, Wording};
use crate::records::{BANK, HOTELS};
use crate::{Turn, frame};

/// The quote with the terms that staff have chosen.
pub(super) fn choose(
    turn: &Turn<'_>,
    mut quote: Quote,
    payment: DeskPayment,
    terms: &DeskTerms,
) -> Result<Quote, Refusal> {
    hold::check_quote(&quote, 0)?;
    let time_zone = zone::in_turn(turn, &quote.time_zone);
    let now = clock::now(turn, quote.hotel);
    let today = zone::today(&time_zone, now);
    check(payment, terms, today, quote.stay.check_in()).map_err(Refusal::Invalid)?;
    if terms.cancellation_policy.is_some() || terms.payment_terms.is_some() {
        let hotel = &frame::hotel(turn, quote.hotel)?;
        let has_bank = turn.get(&BANK, &0) != Some(BankMode::None);
        for part in quote.parts_mut() {
            let check_in = zone::CheckIn::new(&time_zone, part.stay.check_in(), hotel.times.check_in);
            if let Some(name) = &terms.cancellation_policy {
                let policy = hotel.cancellation_policies.iter().find(|known| known.name == *name);
                let policy = policy.ok_or(Refusal::Invalid(InvalidField::UnknownCancellationPolicy))?;
                part.policy = check_in.policy(&policy.cancellation);
            }
            if let Some(name) = &terms.payment_terms {
                let chosen = hotel.payment_terms.iter().find(|known| known.name == *name);
                let chosen = chosen.ok_or(Refusal::Invalid(InvalidField::UnknownPaymentTerms))?;
                let days_ahead = part.stay.check_in().0.saturating_sub(today.0);
                let booking =
                    deposit::Booking { hotel, has_bank, is_agreed: true, check_in, days_ahead, now };
                part.payment = booking.schedule(chosen.payment);
            }
        }
    }
    if is_at_hotel(payment) {
        quote.parts_mut().iter_mut().for_each(|part| part.payment = PaymentSchedule::AT_HOTEL);
    }
    quote.added_up().map_err(Refusal::Invalid)
}

fn check(payment: DeskPayment, terms: &DeskTerms, today: Date, check_in: Date) -> Result<(), InvalidField> {
    let is_wrong = |date: Option<Date>| date.is_some_and(|date| !option::is_deadline(date, today, check_in));
    if is_at_hotel(payment) && terms.payment_terms.is_some() {
        Err(InvalidField::PaymentTermsAtHotel)
    } else if matches!(payment, DeskPayment::Taken { .. }) && terms.option_until.is_some() {
        Err(InvalidField::OptionPaid)
    } else if is_wrong(terms.option_until) {
        Err(InvalidField::OptionDate)
    } else if is_wrong(terms.deposit_due_on) {
        Err(InvalidField::DepositDate)
    } else {
        Ok(())
    }
}

const fn is_at_hotel(payment: DeskPayment) -> bool {
    matches!(payment, DeskPayment::AtHotel | DeskPayment::Taken { .. })
}

/// Confirms the new hold or makes it an option, unless it awaits a card. The caller saves it.
pub(super) fn conclude(
    turn: &mut Turn<'_>,
    hold: &mut Reservation,
    payment: DeskPayment,
    terms: &DeskTerms,
    now: Timestamp,
) {
    hold.terms.has_own_policy = terms.cancellation_policy.is_some();
    // A stay with a total of 0 is confirmed already.
    if hold.status() != Status::Held {
        return;
    }
    let has_account = || turn.get(&HOTELS, &hold.hotel).is_some_and(|row| row.hotel.invoicing.iban.is_some());
    let is_deferred = match (payment, terms.option_until) {
        (DeskPayment::Deposit | DeskPayment::Link, None) => true,
        (DeskPayment::Deposit, Some(_)) => has_account(),
        _ => false,
    };
    if is_deferred {
        deposit::defer(turn, hold, now);
    }
    if let Some(until) = terms.option_until {
        option::offer(turn, hold, until, now);
    }
    if let Some((deposit, due_on)) = hold.terms.deposit.as_mut().zip(terms.deposit_due_on) {
        deposit.due_on = due_on;
    }
    if terms.option_until.is_none() && payment != DeskPayment::Card {
        let checked = unpaid::check(turn, hold, 0, now).expect("the hotel's own bookings have no limit");
        if is_at_hotel(payment) {
            record(hold, now, TimelineEvent::PayAtHotel);
        }
        if terms.replaces.is_some() {
            confirm_without_mail(turn, hold, checked, now);
            lost_booking::postpone_confirmation(turn, hold.id);
        } else if matches!(payment, DeskPayment::Taken { .. }) && admits_mail(turn, hold) {
            // The payment reaches the folio in a later turn. Until then, the mail would ask for the total.
            confirm_without_mail(turn, hold, checked, now);
            hold.correspondence.confirmation_waits = true;
        } else {
            confirm(turn, hold, checked, now);
        }
    }
}

/// Counts the confirmation towards the daily limit now, because the turn that mails it has no member of staff as its caller.
fn admits_mail(turn: &mut Turn<'_>, hold: &Reservation) -> bool {
    mail_limits::admits(turn, hold.hotel, Wording::of_booking(hold), hold.booker.guest.email.as_deref())
}
