//! Reservations has returned the amount: an intent is created at the bank.

use contracts::payments::{NotPayable, Quoted};

use super::{T, fail, save, succeed};
use crate::Effect;
use crate::state::{BY_HOTEL, BY_OWNER, PAYMENTS, Stage, TimelineEvent};

pub(super) fn quoted(turn: &mut T<'_>, request: Quoted) {
    let Quoted { payment, answer } = request;
    // This group has lost the payment. Reconciliation enters it again if the bank has an intent of it.
    let Some(mut record) = turn.get(&PAYMENTS, &payment) else { return };
    // The payment has failed meanwhile, and reservations was notified.
    if record.stage != Stage::Quoting {
        return;
    }
    let payable = match answer {
        Ok(payable) => payable,
        Err(why) => {
            return fail::fail(turn, record, failure_code(&why));
        }
    };
    let amount = payable.amount;
    let differs = record.expected_amount.is_some_and(|expected| expected != amount);
    turn.put(&BY_HOTEL, &(payable.hotel, record.created_at, payment), &());
    turn.put(&BY_OWNER, &(payable.owner.clone(), record.created_at, payment), &());
    record.payable = Some(payable);
    record.record(turn.now(), TimelineEvent::Quoted);
    if differs || amount.amount < 0 || (amount.amount == 0 && !record.saves_card()) {
        return fail::fail(turn, record, "amount_changed");
    }
    if record.hotel_method().is_some() {
        // Staff takes money for the reservations of its own hotel only.
        if record.hotel().map(|hotel| hotel.to_string()).as_ref() != Some(&record.owner) {
            return fail::fail(turn, record, "reservation_not_found");
        }
        return succeed::succeed(turn, record, amount);
    }
    // A saved card is charged in the account that has saved it.
    if !record.is_off_session {
        record.account = record.hotel().and_then(|hotel| super::account::current(turn, hotel));
    }
    record.stage = Stage::Creating;
    save(turn, &record);
    let (reservation, payment_method) = (record.reservation, record.payment_method);
    turn.effect(payment.0, &Effect::CreateIntent { payment, reservation, amount, payment_method });
}

fn failure_code(why: &NotPayable) -> &'static str {
    match why {
        NotPayable::NoSuchReservation => "reservation_not_found",
        NotPayable::NotHeld => "reservation_not_held",
        NotPayable::PaymentOpen => "reservation_payment_open",
        NotPayable::NothingDue => "reservation_nothing_due",
        NotPayable::Paid => "reservation_paid",
        NotPayable::CashTurnedOff => "cash_turned_off",
        NotPayable::WrongAmount { .. } => "amount_changed",
        NotPayable::BeyondBankLimits { .. } => "amount_beyond_bank_limits",
    }
}
