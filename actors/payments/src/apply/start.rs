//! Starts a payment of a reservation, and requests the amount from reservations.

use contracts::payments::{InvalidField, Refusal, StartPayment};
use contracts::reservations::OpenPayment;
use domain::{PaymentId, ReservationId};

use super::{T, save};
use crate::state::{ALL, BY_OWNER, BY_TIME, OF_RESERVATION, OPEN, PAYMENTS, Record, Stage, TimelineEvent};
use crate::{Timer, limits};

pub(super) fn start_payment(turn: &mut T<'_>, request: StartPayment) -> Result<PaymentId, Refusal> {
    let StartPayment { reservation, payment_method, return_url, amount: expected_amount, payer } = request;
    check_payment_method(&payment_method)?;
    check_return_url(&return_url)?;
    check_no_other(turn, reservation)?;
    let earlier = turn.scan(&OF_RESERVATION, &reservation, usize::MAX);
    let earlier = earlier.into_iter().rev().filter_map(|((_, id), ())| turn.get(&PAYMENTS, &id));
    let earlier = earlier.filter(|record| !record.is_off_session || record.stage == Stage::Succeeded);
    if earlier.take_while(|record| record.stage != Stage::Succeeded).count() >= limits::ATTEMPTS_MAX {
        return Err(Refusal::TooManyAttempts { limit: limits::ATTEMPTS_MAX as u32 });
    }
    // No writes above this line, no refusals below it.
    let (now, owner) = (turn.now(), turn.caller().effective_subject().to_owned());
    let id = PaymentId(turn.fresh_id(reservation.slot()));
    let record = Record {
        payment_method,
        return_url,
        expected_amount,
        payer,
        ..Record::new(id, reservation, owner, now)
    };
    start(turn, record);
    Ok(id)
}

/// Refuses a payment if another one of the reservation is open.
pub(super) fn check_no_other(turn: &T<'_>, reservation: ReservationId) -> Result<(), Refusal> {
    turn.get(&OPEN, &reservation).map_or(Ok(()), |open| Err(Refusal::PaymentOpen(open)))
}

/// Writes a new payment, and requests the amount from reservations.
pub(super) fn start(turn: &mut T<'_>, mut record: Record) {
    let (id, reservation, now) = (record.id, record.reservation, record.created_at);
    record.generation = turn.generation();
    record.record(now, TimelineEvent::Started);
    save(turn, &record);
    turn.put(&OPEN, &reservation, &id);
    turn.put(&OF_RESERVATION, &(reservation, id), &());
    turn.put(&BY_TIME, &(ALL, now, id), &());
    let (amount, at_hotel, payer) = (record.expected_amount, record.hotel_method().is_some(), record.payer);
    let is_cash = record.hotel_method() == Some(contracts::payments::HotelMethod::Cash);
    turn.put(&BY_OWNER, &(record.owner, now, id), &());
    turn.emit(reservation.0, OpenPayment { reservation, payment: id, amount, at_hotel, payer, is_cash });
    turn.schedule(now.plus_secs(limits::PAY_WITHIN_SECS), Timer::Expire(id));
}

/// A payment method is the bank's id of a card (`pm_…`), never a card number.
fn check_payment_method(name: &str) -> Result<(), Refusal> {
    let rest = name.strip_prefix("pm_").unwrap_or_default();
    let plain = rest.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if rest.is_empty() || !plain || name.len() > limits::PAYMENT_METHOD_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::PaymentMethod));
    }
    // Thirteen or more consecutive digits could be a card number behind a prefix.
    if rest.split(|letter: char| !letter.is_ascii_digit()).any(|digits| digits.len() >= 13) {
        return Err(Refusal::Invalid(InvalidField::CardNumber));
    }
    Ok(())
}

fn check_return_url(url: &str) -> Result<(), Refusal> {
    let web = url.starts_with("https://") || url.starts_with("http://");
    let plain = url.bytes().all(|byte| byte.is_ascii_graphic());
    if !web || !plain || url.len() > limits::RETURN_URL_BYTES_MAX {
        return Err(Refusal::Invalid(InvalidField::ReturnUrl));
    }
    Ok(())
}
