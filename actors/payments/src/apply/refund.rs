//! Refunds: requested by reservations or by staff.

use contracts::events::SecurityKind;
use contracts::payments::{
    CheckRefund, HotelMethod, InvalidField, RefundPayment, RefundReason, RefundStatus, RefundSums,
    Refundable, Refusal, RequestRefund, RetryRefund, SettleRefund, WithdrawRefunds,
};
use contracts::reservations::RefundChanged;
use contracts::scope;
use domain::text::is_blank;
use domain::{Money, PaymentId, RefundId};

use super::{at_hotel, bank_mode, records_of, refund_receipt, require_version, save};
use crate::state::{PAYMENTS, Record, RefundRow, Stage, TimelineEvent};
use crate::{Effect, Turn, access, limits};

/// Refunds enough for the guest to have received `amount` in total. Succeeded and pending refunds count
/// towards it, and the new refund replaces those that have failed.
///
/// For example, 200 was captured, 30 has been refunded, and a refund of 50 has failed. An `amount` of 150
/// creates a refund of 120. An `amount` of 60 creates one of 30: the guest has used up the other 20.
#[group::handler]
fn refund_payment(turn: &mut Turn<'_>, request: RefundPayment) -> Result<Option<RefundId>, Refusal> {
    let RefundPayment { payment, reservation, amount, reason } = request;
    // This group has lost the payment. Once reconciliation has restored it, `reservations` requests the
    // amount still due.
    if !turn.has(&PAYMENTS, &payment) {
        return Ok(None);
    }
    let record = turn.get(&PAYMENTS, &payment).filter(|record| record.reservation == reservation);
    let mut record = record.ok_or(Refusal::NoSuchPayment)?;
    // The amount stays credit on the folio until staff pays it out.
    if record.is_refunded_by_hotel() {
        return Ok(None);
    }
    let id = RefundId(turn.fresh_id(payment.slot()));
    // `reservations` repeats the request when the dispute is decided.
    if record.is_disputed() {
        turn.emit(reservation.0, changed(&record, id, Money::zero(amount.currency), RefundStatus::Pending));
        return Ok(None);
    }
    let made = record.captured - record.left();
    let minor = amount.amount.min(record.captured) - made;
    let captured = record.stage == Stage::Succeeded && record.currency() == Some(amount.currency);
    if !captured || minor <= 0 || record.refunds.len() >= limits::REFUNDS_MAX {
        let status = if captured && minor <= 0 { RefundStatus::Succeeded } else { RefundStatus::Failed };
        let failed = if status == RefundStatus::Failed { minor.max(0) } else { record.unresolved() };
        let changed = changed(&record, id, Money::zero(amount.currency), status);
        turn.emit(reservation.0, RefundChanged { sums: RefundSums { failed, ..changed.sums }, ..changed });
        return Ok(None);
    }
    for refund in record.refunds.iter_mut().filter(|refund| refund.is_unresolved()) {
        refund.retried_as = Some(id);
    }
    begin(turn, record, id, minor, reason);
    Ok(Some(id))
}

/// Takes the failed refunds of a payment off the list for staff.
#[group::handler]
fn withdraw_refunds(turn: &mut Turn<'_>, request: WithdrawRefunds) {
    let WithdrawRefunds { payment, reservation } = request;
    let stored = turn.get(&PAYMENTS, &payment).filter(|record| record.reservation == reservation);
    let Some(mut record) = stored else { return };
    let Some(currency) = record.currency() else { return };
    let mut last = None;
    for refund in record.refunds.iter_mut().filter(|refund| refund.is_unresolved()) {
        refund.is_withdrawn = true;
        last = Some(refund.id);
    }
    let Some(id) = last else { return };
    record.record(turn.now(), TimelineEvent::RefundsWithdrawn);
    save(turn, &record);
    turn.emit(reservation.0, changed(&record, id, Money::zero(currency), RefundStatus::Failed));
}

#[group::handler]
fn check_refund(turn: &Turn<'_>, request: CheckRefund) -> Result<Refundable, Refusal> {
    let (record, _) = refundable(turn, request)?;
    Ok(Refundable {
        reservation: record.reservation,
        is_booked: record.is_booked(),
        left: record.left(),
        version: record.version,
        others: others_left(turn, &record),
    })
}

/// See [`Refundable::others`].
fn others_left(turn: &Turn<'_>, record: &Record) -> Vec<(PaymentId, i64)> {
    let others =
        records_of(turn, record.reservation).filter(|other| other.id != record.id && other.is_booked());
    others.map(|other| (other.id, other.left())).collect()
}

/// Refuses a refund if another one may have used up the credit that it was `checked` against.
fn check_unchanged(turn: &Turn<'_>, record: &Record, checked: Option<&Refundable>) -> Result<(), Refusal> {
    let has_changed =
        |seen: &Refundable| seen.left != record.left() || seen.others != others_left(turn, record);
    if checked.is_some_and(has_changed) { Err(Refusal::Changed) } else { Ok(()) }
}

/// From staff of the hotel or an administrator.
#[group::handler]
fn request_refund(turn: &mut Turn<'_>, request: RequestRefund) -> Result<RefundId, Refusal> {
    let RequestRefund { payment, amount, reason, method, expect } = request;
    let version = expect.as_ref().map(|seen| seen.version);
    let (record, amount) = refundable(turn, CheckRefund { payment, amount, method, expect: version })?;
    check_unchanged(turn, &record, expect.as_ref())?;
    if reason.chars().count() > limits::REASON_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::Reason { chars_max: limits::REASON_CHARS_MAX as u32 }));
    }
    // No writes above this line, no refusals below it.
    let reason = RefundReason::Requested(reason);
    let id = RefundId(turn.fresh_id(payment.slot()));
    let changed = if record.is_refunded_by_hotel() {
        // Moved credit only leaves by its own method if it moves again.
        let is_moved = record.hotel_method == Some(HotelMethod::MovedCredit);
        let method = method.or(is_moved.then_some(HotelMethod::BankTransfer));
        let row = RefundRow { settled_with: method, ..RefundRow::new(id, amount.amount, reason, turn.now()) };
        at_hotel::pay_out(turn, record, row, amount)
    } else {
        let reason = if record.unmatched { RefundReason::BookingLost } else { reason };
        start(turn, record, id, amount, reason)
    };
    turn.emit(changed.reservation.0, changed);
    Ok(id)
}

/// The payment and the amount of a refund that staff may make.
fn refundable(turn: &Turn<'_>, request: CheckRefund) -> Result<(Record, Money), Refusal> {
    let CheckRefund { payment, amount, method, expect } = request;
    let record = find_for_staff(turn, payment, expect)?;
    check_undisputed(&record)?;
    let has_money = (record.stage == Stage::Succeeded || record.unmatched) && !record.is_voided();
    let currency = record.currency().filter(|_| has_money).ok_or(Refusal::NotRefundable)?;
    if method.is_some() && !record.is_refunded_by_hotel() {
        return Err(Refusal::Invalid(InvalidField::PayoutMethod));
    }
    if amount.is_some_and(|amount| amount <= 0) {
        return Err(Refusal::Invalid(InvalidField::NoAmount));
    }
    let left = record.left();
    let minor = amount.unwrap_or(left);
    if minor > left || left == 0 {
        return Err(Refusal::MoreThanLeft { left });
    }
    let increment = currency.rounding_increment();
    if minor % increment != 0 {
        return Err(Refusal::Invalid(InvalidField::AmountIncrement { currency, increment }));
    }
    check_count(&record)?;
    Ok((record, Money::new(minor, currency)))
}

/// Retries a failed refund for staff.
#[group::handler]
fn retry_refund(turn: &mut Turn<'_>, request: &RetryRefund) -> Result<RefundId, Refusal> {
    let RetryRefund { payment, refund, expect, ref checked } = *request;
    let mut record = find_for_staff(turn, payment, expect)?;
    let left = record.left();
    let failed = find_refund(&record, refund)?;
    // A retry, because the first reply was lost, or a cancellation has replaced the refund.
    if let Some(replacement) = failed.retried_as {
        return Ok(replacement);
    }
    if !failed.is_unresolved() {
        return Err(Refusal::RefundNotFailed);
    }
    check_unchanged(turn, &record, checked.as_ref())?;
    check_undisputed(&record)?;
    if left <= 0 {
        return Err(Refusal::MoreThanLeft { left });
    }
    check_count(&record)?;
    // No writes above this line, no refusals below it.
    let reason = match &failed.reason {
        // The retry is made from here, not in the dashboard.
        RefundReason::AtBank => RefundReason::Requested(String::new()),
        reason => reason.clone(),
    };
    let minor = failed.amount.min(left);
    let id = RefundId(turn.fresh_id(payment.slot()));
    if let Some(failed) = record.refunds.iter_mut().find(|row| row.id == refund) {
        failed.retried_as = Some(id);
    }
    begin(turn, record, id, minor, reason);
    Ok(id)
}

/// Refuses notes of staff that are empty or too long.
pub(super) fn check_note(note: &str) -> Result<(), Refusal> {
    if is_blank(note) || note.chars().count() > limits::REASON_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::Note { chars_max: limits::REASON_CHARS_MAX as u32 }));
    }
    Ok(())
}

/// Records that staff paid the guest in another way.
#[group::handler]
fn settle_refund(turn: &mut Turn<'_>, request: SettleRefund) -> Result<(), Refusal> {
    let SettleRefund { payment, refund, note, method, expect, checked } = request;
    let mut record = find_for_staff(turn, payment, expect)?;
    let left = record.left();
    let failed = find_refund(&record, refund)?;
    check_note(&note)?;
    // A retry, because the first reply was lost.
    if failed.settled_otherwise.as_ref() == Some(&note) {
        return Ok(());
    }
    if !failed.is_unresolved() {
        return Err(Refusal::RefundNotFailed);
    }
    check_unchanged(turn, &record, checked.as_ref())?;
    check_undisputed(&record)?;
    // A lost dispute may already have returned part of the amount.
    let minor = if record.charged_back() > 0 { failed.amount.min(left) } else { failed.amount };
    if minor > left || left == 0 {
        return Err(Refusal::MoreThanLeft { left });
    }
    let Some(currency) = record.currency() else { return Err(Refusal::NotRefundable) };
    // No writes above this line, no refusals below it.
    let now = turn.now();
    let amount = Money::new(minor, currency);
    let method = method.or(record.hotel_method).unwrap_or(HotelMethod::BankTransfer);
    if let Some(row) = record.refunds.iter_mut().find(|row| row.id == refund) {
        row.status = RefundStatus::Succeeded;
        row.settled_at = Some(now);
        row.settled_otherwise = Some(note);
        (row.amount, row.settled_with) = (minor, Some(method));
    }
    record.record(now, TimelineEvent::RefundSettledOtherwise { amount });
    super::events::audit(turn, SecurityKind::RefundSettled, &record, refund);
    refund_receipt::issue_if_due(turn, &mut record, refund);
    save(turn, &record);
    let event =
        RefundChanged { by: cashier(turn), ..changed(&record, refund, amount, RefundStatus::Succeeded) };
    turn.emit(record.reservation.0, event);
    Ok(())
}

/// [`start`]s a refund of `minor` units, and reports it.
pub(super) fn begin(turn: &mut Turn<'_>, record: Record, id: RefundId, minor: i64, reason: RefundReason) {
    let Some(currency) = record.currency() else { return };
    let changed = start(turn, record, id, Money::new(minor, currency), reason);
    turn.emit(changed.reservation.0, changed);
}

/// Records a refund and creates it at the bank, if that has the payment. `amount` does not exceed the refundable amount. The caller emits
/// the report.
pub(super) fn start(
    turn: &mut Turn<'_>,
    mut record: Record,
    id: RefundId,
    amount: Money,
    reason: RefundReason,
) -> RefundChanged {
    let now = turn.now();
    let row = RefundRow::new(id, amount.amount, reason, now);
    if record.is_refunded_by_hotel() || bank_mode::is_of_earlier_test(turn, &record) {
        return at_hotel::pay_out(turn, record, row, amount);
    }
    record.refunds.push(row);
    record.record(now, TimelineEvent::RefundStarted { amount });
    save(turn, &record);
    request_at_bank(turn, &record, id);
    changed(&record, id, amount, RefundStatus::Pending)
}

/// Queues an effect that creates the refund at the bank, unless it exists, and reports its status.
pub(super) fn request_at_bank(turn: &mut Turn<'_>, record: &Record, id: RefundId) {
    let refund = record.refunds.iter().find(|refund| refund.id == id);
    let (Some(refund), Some(intent), Some(currency)) = (refund, record.intent.clone(), record.currency())
    else {
        return;
    };
    let payment = record.id;
    let effect = if record.mismatch.is_some() && !record.unmatched {
        Effect::RefundAll { payment, refund: id, intent }
    } else {
        Effect::Refund { payment, refund: id, intent, amount: Money::new(refund.amount, currency) }
    };
    // Each refund has an ordering key of its own, so that refunds do not wait for each other.
    turn.effect(id.0, &effect);
}

/// The caller, for [`RefundChanged::by`]. Services and timers pay nothing out.
pub(super) fn cashier(turn: &Turn<'_>) -> Option<String> {
    let subject = turn.caller().effective_subject();
    (!subject.is_empty() && !subject.starts_with("svc:")).then(|| subject.to_owned())
}

/// The event that reports a refund's new `status` to `reservations`.
pub(super) fn changed(
    record: &Record,
    refund: RefundId,
    amount: Money,
    status: RefundStatus,
) -> RefundChanged {
    let is_at_bank = |row: &RefundRow| row.reason == RefundReason::AtBank && row.settled_with.is_none();
    RefundChanged {
        is_at_bank: find_refund(record, refund).is_ok_and(is_at_bank),
        reservation: record.reservation,
        payment: record.id,
        refund,
        amount,
        status,
        sums: record.refund_sums(),
        paid_out: record.paid_out(),
        by: None,
    }
}

pub(super) fn find_for_staff(
    turn: &Turn<'_>,
    payment: PaymentId,
    expect: Option<u64>,
) -> Result<Record, Refusal> {
    let record = turn.get(&PAYMENTS, &payment).ok_or(Refusal::NoSuchPayment)?;
    if !access::may(turn.caller(), record.hotel(), scope::REFUNDS_WRITE) {
        return Err(Refusal::NoSuchPayment);
    }
    require_version(&record, expect).map(|()| record)
}

fn find_refund(record: &Record, id: RefundId) -> Result<&RefundRow, Refusal> {
    record.refunds.iter().find(|refund| refund.id == id).ok_or(Refusal::NoSuchRefund)
}

/// Refuses to refund during a chargeback, because the guest could get the disputed amount twice.
fn check_undisputed(record: &Record) -> Result<(), Refusal> {
    if record.is_disputed() { Err(Refusal::Disputed) } else { Ok(()) }
}

fn check_count(record: &Record) -> Result<(), Refusal> {
    let too_many = InvalidField::TooManyRefunds { max: limits::STAFF_REFUNDS_MAX as u32 };
    (record.refunds.len() < limits::STAFF_REFUNDS_MAX).ok_or(Refusal::Invalid(too_many))
}
