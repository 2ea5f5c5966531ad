//! A guest or staff starts a payment. A hold is not extended before the bank has accepted the card.

use contracts::payments::{self, CheckOpenPayment, NotPayable, Tender};
use contracts::reservations::{
    Payer, PaymentOpening, RecordPayment, Refusal, Reservation, StartPayment, Status, UnpaidLimit,
};
use contracts::{scope, staff_may};
use domain::Money;
use group::Turn;

use crate::booking::dues::open;
use crate::booking::sale::unpaid;
use crate::booking::{find, save};
use crate::{Reservations, access, clock};

pub(crate) fn by_card(
    turn: &mut Turn<'_, Reservations>,
    request: StartPayment,
) -> Result<PaymentOpening, Refusal> {
    let found = find(turn, request.reservation)
        .filter(|found| access::may_reach(turn.caller(), found, scope::RESERVATIONS_READ));
    let reservation = found.ok_or(Refusal::NoSuchReservation)?;
    if let Err(field) = request.check() {
        return Ok(PaymentOpening::Refused(payments::Refusal::Invalid(field)));
    }
    let StartPayment { payment_method, return_url, amount, payer, .. } = request;
    let by = turn.caller().effective_subject().to_owned();
    Ok(start(turn, reservation, amount, payer, Tender::Card { payment_method, return_url, by }))
}

pub(crate) fn at_hotel(
    turn: &mut Turn<'_, Reservations>,
    request: &RecordPayment,
) -> Result<PaymentOpening, Refusal> {
    let RecordPayment { reservation, method, amount, mode, invoice, payer } = *request;
    let found =
        find(turn, reservation).filter(|found| staff_may(turn.caller(), found.hotel, scope::BILLING_WRITE));
    let reservation = found.ok_or(Refusal::NoSuchReservation)?;
    let by = turn.caller().effective_subject().to_owned();
    Ok(start(turn, reservation, amount, payer, Tender::AtHotel { method, mode, invoice, by }))
}

fn start(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    amount: Option<Money>,
    payer: Option<Payer>,
    tender: Tender,
) -> PaymentOpening {
    let payable = match open::payable(turn, &reservation, amount, payer, &tender) {
        Ok(payable) => payable,
        Err(why) => return PaymentOpening::NotPayable(why),
    };
    if let Some(payment) = reservation.open_payment {
        turn.emit(reservation.id.0, CheckOpenPayment { payment, reservation: reservation.id });
        return PaymentOpening::Refused(payments::Refusal::PaymentOpen(payment));
    }
    let is_card = matches!(tender, Tender::Card { .. });
    let limit = StartPayment::ATTEMPTS_MAX;
    if is_card && reservation.card_attempts >= limit {
        return PaymentOpening::Refused(payments::Refusal::TooManyAttempts { limit: limit.into() });
    }
    let now = clock::now(turn, reservation.hotel);
    // Other bookings may have been confirmed since the hold was made, so the limits are checked again before
    // the guest is charged.
    if reservation.status() == Status::Held
        && payable.amount.amount > 0
        && let Err(limit) = unpaid::check(turn, &reservation, payable.amount.amount, now)
        && (limit == UnpaidLimit::OfGuest || !payable.saves_card)
    {
        reservation.unpaid_limit = Some(limit);
        let due = Money::new(reservation.due_now(), reservation.currency);
        save(turn, reservation, now);
        return PaymentOpening::NotPayable(NotPayable::WrongAmount { due, in_full: true });
    }
    reservation.card_attempts += u8::from(is_card);
    let payment = open::open(turn, &mut reservation, payable, payer, tender, now);
    save(turn, reservation, now);
    PaymentOpening::Opened(payment)
}
