//! A guest or staff starts a payment. A hold is not extended before the bank has accepted the card.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::payments::{self, CheckOpenPayment, InvalidField, NotPayable, Tender};
use contracts::reservations::{
    self, MoveCredit, Payer, PaymentOpening, RecordPayment, Refusal, Reservation, StartPayment, Status,
    UnpaidLimit,
};
use contracts::{scope, staff_may};
use domain::{Date, Money};

use crate::booking::dues::{collect, mandate, open};
use crate::booking::sale::{hold_limits, unpaid};
use crate::booking::{find, save};
use crate::frame::{access, clock, zone};
use crate::hotel::limits::{AMOUNT_MAX, VALUE_DATE_YEARS_MAX, is_value_date};
use crate::{Turn, frame};

#[group::handler]
fn by_card(turn: &mut Turn<'_>, request: StartPayment) -> Result<PaymentOpening, Refusal> {
    let may_pay =
        |reservation: &Reservation| access::may_reach(turn.caller(), reservation, scope::RESERVATIONS_READ);
    let reservation = find(turn, request.reservation).filter(may_pay).ok_or(Refusal::NoSuchReservation)?;
    if let Err(field) = request.check() {
        return Ok(PaymentOpening::Refused(payments::Refusal::Invalid(field)));
    }
    let StartPayment { payment_method, return_url, amount, payer, is_moto, .. } = request;
    let by = turn.caller().effective_subject().to_owned();
    if payment_method != StartPayment::SAVED_CARD {
        let tender = Tender::Card { payment_method, return_url, by, is_moto };
        return Ok(start(turn, reservation, amount, payer, tender));
    }
    // Only the booker's payment is for the change, and so is limited to its amount.
    let is_allowed = payer.unwrap_or_default() == Payer::Booker && !collect::is_set_back(turn);
    let Some(card) = mandate::card_for_change(turn, &reservation).filter(|_| is_allowed) else {
        return Ok(PaymentOpening::Refused(payments::Refusal::Invalid(InvalidField::PaymentMethod)));
    };
    Ok(start(turn, reservation, amount, payer, Tender::ChosenCard { card, return_url, by }))
}

#[group::handler]
pub(crate) fn at_hotel(turn: &mut Turn<'_>, request: &RecordPayment) -> Result<PaymentOpening, Refusal> {
    let RecordPayment { reservation, method, amount, value_date, mode, invoice, payer } = *request;
    let may_bill =
        |reservation: &Reservation| staff_may(turn.caller(), reservation.hotel, scope::BILLING_WRITE);
    let reservation = find(turn, reservation).filter(may_bill).ok_or(Refusal::NoSuchReservation)?;
    if let Err(field) = check_entry(turn, &reservation, amount, value_date) {
        return Ok(PaymentOpening::Refused(payments::Refusal::Invalid(field)));
    }
    let by = turn.caller().effective_subject().to_owned();
    let is_erased = reservation.booker.erased_at.is_some();
    let tender = Tender::AtHotel { method, mode, invoice, by, value_date, is_erased };
    Ok(start(turn, reservation, amount, payer, tender))
}

/// Opens the payment of the other booking. The credit leaves its own booking when `payments` reports the payout.
#[group::handler]
fn with_credit(turn: &mut Turn<'_>, request: &MoveCredit) -> Result<PaymentOpening, Refusal> {
    let (from, _) = frame::open(turn, request)?;
    let source =
        from.accepted_payments().find(|one| one.id == request.payment).ok_or(Refusal::NoSuchPayment)?;
    let fits = |to: &Reservation| {
        to.id != from.id
            && to.was_confirmed()
            && !to.origin.is_discarded
            && (to.hotel, to.currency) == (from.hotel, from.currency)
            && to.origin.test_bank.is_some() == from.origin.test_bank.is_some()
    };
    let Some(to) = find(turn, request.to).filter(fits) else {
        return Ok(PaymentOpening::NotPayable(NotPayable::NotForCredit));
    };
    if source.refunds.disputes.blocks_refunds {
        return Ok(PaymentOpening::Refused(payments::Refusal::Disputed));
    }
    let left = source.left();
    let max = from.totals_of(source.payer).credit.min(left);
    let amount = Money::new(request.amount.unwrap_or(max), from.currency);
    if !(1..=max).contains(&amount.amount) {
        let increment = from.currency.rounding_increment();
        return Err(Refusal::Invalid(reservations::InvalidField::Amount { min: increment, max, increment }));
    }
    if let Err(field) = check_entry(turn, &to, Some(amount), None) {
        return Ok(PaymentOpening::Refused(payments::Refusal::Invalid(field)));
    }
    let by = turn.caller().effective_subject().to_owned();
    let others = from.accepted_payments().filter(|one| one.payer == source.payer && one.id != source.id);
    let others = others.map(|one| (one.id, one.left())).collect();
    let is_erased = to.booker.erased_at.is_some();
    let tender = Tender::Credit { source: source.id, left, others, by, is_erased };
    let opening = start(turn, to, Some(amount), None, tender);
    if matches!(opening, PaymentOpening::Opened(_)) {
        let entry = RecordSecurityEntry {
            hotel: Some(from.hotel),
            credit: Some((from.id, amount)),
            ..RecordSecurityEntry::new(SecurityKind::CreditMoved, turn.caller(), turn.now())
        };
        turn.audit(entry.key(), entry);
    }
    Ok(opening)
}

/// The money has already arrived, so only impossible entries are refused.
fn check_entry(
    turn: &Turn<'_>,
    reservation: &Reservation,
    amount: Option<Money>,
    value_date: Option<Date>,
) -> Result<(), InvalidField> {
    let currency = reservation.currency;
    let increment = currency.rounding_increment();
    if let Some(amount) = amount {
        if amount.currency != currency {
            return Err(InvalidField::OtherCurrency { currency });
        }
        if !(1..=AMOUNT_MAX).contains(&amount.amount) {
            return Err(InvalidField::AmountRange { max: Money::new(AMOUNT_MAX, currency) });
        }
        if amount.amount % increment != 0 {
            return Err(InvalidField::AmountIncrement { currency, increment });
        }
    }
    if let Some(date) = value_date {
        let hotel = frame::booked_hotel(turn, reservation);
        // The calendar's date, which is ahead of the business date until the night audit.
        let today = zone::date_at(turn, &hotel.time_zone, clock::now(turn, hotel.id));
        if !is_value_date(date, today) {
            return Err(InvalidField::ValueDate { years_max: VALUE_DATE_YEARS_MAX.into() });
        }
    }
    let max = RecordPayment::PAYMENTS_MAX;
    if reservation.billing.payments.len() >= max as usize {
        return Err(InvalidField::TooManyPayments { max });
    }
    Ok(())
}

fn start(
    turn: &mut Turn<'_>,
    mut reservation: Reservation,
    amount: Option<Money>,
    payer: Option<Payer>,
    tender: Tender,
) -> PaymentOpening {
    let payable = match open::payable(turn, &reservation, amount, payer, &tender) {
        Ok(payable) => payable,
        Err(why) => return PaymentOpening::NotPayable(why),
    };
    if let Some(payment) = reservation.dues.open_payment {
        turn.emit(reservation.id.0, CheckOpenPayment { payment, reservation: reservation.id });
        return PaymentOpening::Refused(payments::Refusal::PaymentOpen(payment));
    }
    let is_saved_card = matches!(tender, Tender::ChosenCard { .. });
    let is_card = is_saved_card || matches!(tender, Tender::Card { .. });
    let limit = StartPayment::ATTEMPTS_MAX;
    if is_card && reservation.dues.card_attempts >= limit {
        return PaymentOpening::Refused(payments::Refusal::TooManyAttempts { limit: limit.into() });
    }
    if is_card && let Some(retry_after_secs) = hold_limits::card_wait_secs(turn, &reservation) {
        return PaymentOpening::Refused(payments::Refusal::TooManyCards { retry_after_secs });
    }
    let now = clock::now(turn, reservation.hotel);
    // Other bookings may have been confirmed since the hold was made, so the limits are checked again before
    // the guest is charged.
    if is_card
        && reservation.status() == Status::Held
        && payable.amount.amount > 0
        && let Err(limit) = unpaid::check(turn, &reservation, payable.amount.amount, now)
        && (limit == UnpaidLimit::OfGuest || !payable.saves_card)
    {
        reservation.terms.unpaid_limit = Some(limit);
        let due = Money::new(reservation.due_now(), reservation.currency);
        save(turn, reservation, now);
        return PaymentOpening::NotPayable(NotPayable::WrongAmount { due, in_full: true });
    }
    reservation.dues.card_attempts += u8::from(is_card);
    let charged = payable.amount.amount;
    let payment = open::open(turn, &mut reservation, payable, payer, tender, now);
    if is_saved_card {
        mandate::log_charge(turn, &reservation, payment, charged);
    }
    save(turn, reservation, now);
    PaymentOpening::Opened(payment)
}
