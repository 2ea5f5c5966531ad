//! Refunds: requested by reservations or by staff.

use contracts::events::SecurityKind;
use contracts::payments::{
    HotelMethod, InvalidField, RefundPayment, RefundReason, RefundStatus, RefundSums, Refusal, RequestRefund,
    RetryRefund, SettleRefund,
};
use contracts::reservations::{NAMED_LINES_MAX, RefundChanged};
use contracts::scope;
use domain::text::is_blank;
use domain::{Money, PaymentId, RefundId};

use super::{T, at_hotel, bank_mode, credit_note, refund_key, require_version, save, within_bounds};
use crate::state::{PAYMENTS, Record, RefundRow, Stage, TimelineEvent};
use crate::{Effect, access, limits};

/// Refunds enough for the guest to have received `amount` in total. Succeeded and pending refunds count
/// towards it. Failed refunds are replaced by the new one, so the guest never loses them.
///
/// For example, 200 was captured, 30 has been refunded, and a refund of 50 has failed. An `amount` of 150
/// creates a refund of 120. An `amount` of 60 still creates one of 50.
pub(super) fn refund_payment(turn: &mut T<'_>, request: RefundPayment) -> Result<Option<RefundId>, Refusal> {
    let RefundPayment { payment, reservation, amount, reason } = request;
    // This group has lost the payment. Once reconciliation has restored it, `reservations` requests the
    // amount still due.
    if !turn.has(&PAYMENTS, &payment) {
        return Ok(None);
    }
    let record = turn.get(&PAYMENTS, &payment).filter(|record| record.reservation == reservation);
    let mut record = record.ok_or(Refusal::NoSuchPayment)?;
    let id = RefundId(turn.fresh_id(payment.slot()));
    // `reservations` repeats the request when the dispute is decided.
    if record.is_disputed() {
        turn.emit(reservation.0, changed(&record, id, Money::zero(amount.currency), RefundStatus::Pending));
        return Ok(None);
    }
    let made = record.captured - record.left();
    let due = amount.amount.min(record.captured).max(made + record.unresolved());
    let minor = due - made;
    let captured = record.stage == Stage::Succeeded && record.currency() == Some(amount.currency);
    if !captured || minor <= 0 || record.refunds.len() >= limits::REFUNDS_MAX {
        let status = if captured && minor <= 0 { RefundStatus::Succeeded } else { RefundStatus::Failed };
        let failed = if status == RefundStatus::Failed { minor.max(0) } else { 0 };
        let changed = changed(&record, id, Money::zero(amount.currency), status);
        turn.emit(reservation.0, RefundChanged { sums: RefundSums { failed, ..changed.sums }, ..changed });
        return Ok(None);
    }
    for refund in record.refunds.iter_mut().filter(|refund| refund.status == RefundStatus::Failed) {
        refund.retried_as.get_or_insert(id);
    }
    begin(turn, record, id, minor, reason);
    Ok(Some(id))
}

/// From staff of the hotel or an administrator.
pub(super) fn request_refund(turn: &mut T<'_>, request: RequestRefund) -> Result<RefundId, Refusal> {
    let RequestRefund { payment, amount, reason, is_correction, mut lines, expect } = request;
    let mut record = find_for_staff(turn, payment, expect)?;
    check_undisputed(&record)?;
    let reason = if is_correction { RefundReason::Correction } else { RefundReason::Requested(reason) };
    if !within_bounds(&reason) {
        return Err(Refusal::Invalid(InvalidField::Reason { chars_max: limits::REASON_CHARS_MAX as u32 }));
    }
    if record.stage != Stage::Succeeded && !record.unmatched {
        return Err(Refusal::NotRefundable);
    }
    // A payment taken at the hotel keeps the requested reason, so that it is paid out immediately.
    let is_of_lost_booking = record.unmatched && record.hotel_method().is_none();
    let reason = if is_of_lost_booking { RefundReason::BookingLost } else { reason };
    let left = record.left();
    let minor = amount.unwrap_or(left);
    if amount.is_some_and(|amount| amount <= 0) {
        return Err(Refusal::Invalid(InvalidField::NoAmount));
    }
    if minor > left || left == 0 {
        return Err(Refusal::MoreThanLeft { left });
    }
    if let Some(paid) = record.captured_amount()
        && minor % paid.currency.rounding_increment() != 0
    {
        let increment = paid.currency.rounding_increment();
        let currency = paid.currency;
        return Err(Refusal::Invalid(InvalidField::AmountIncrement { currency, increment }));
    }
    check_count(&record)?;
    // No writes above this line, no refusals below it.
    let id = RefundId(turn.fresh_id(payment.slot()));
    if !lines.is_empty() {
        lines.truncate(NAMED_LINES_MAX);
        record.refunded_lines.push((id, lines));
    }
    begin(turn, record, id, minor, reason);
    Ok(id)
}

/// Retries a failed refund for staff.
pub(super) fn retry_refund(turn: &mut T<'_>, request: &RetryRefund) -> Result<RefundId, Refusal> {
    let RetryRefund { payment, refund, expect } = *request;
    let mut record = find_for_staff(turn, payment, expect)?;
    let left = record.left();
    let failed = find_refund(&record, refund)?;
    // A retry, because the first reply was lost, or a cancellation has replaced the refund.
    if let Some(replacement) = failed.retried_as {
        return Ok(replacement);
    }
    if failed.status != RefundStatus::Failed {
        return Err(Refusal::RefundNotFailed);
    }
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
pub(super) fn settle_refund(turn: &mut T<'_>, request: SettleRefund) -> Result<(), Refusal> {
    let SettleRefund { payment, refund, note, method, expect } = request;
    let mut record = find_for_staff(turn, payment, expect)?;
    let left = record.left();
    let failed = find_refund(&record, refund)?;
    check_note(&note)?;
    // A retry, because the first reply was lost.
    if failed.settled_otherwise.as_ref() == Some(&note) {
        return Ok(());
    }
    if failed.status != RefundStatus::Failed || failed.retried_as.is_some() {
        return Err(Refusal::RefundNotFailed);
    }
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
    let method = method.or(record.hotel_method()).unwrap_or(HotelMethod::BankTransfer);
    if let Some(row) = record.refunds.iter_mut().find(|row| row.id == refund) {
        row.status = RefundStatus::Succeeded;
        row.settled_at = Some(now);
        row.settled_otherwise = Some(note);
        (row.amount, row.settled_with) = (minor, Some(method));
    }
    record.record(now, TimelineEvent::RefundSettledOtherwise { amount });
    super::events::audit(turn, SecurityKind::RefundSettled, &record, refund);
    credit_note::issue_if_due(turn, &mut record, refund);
    save(turn, &record);
    let event =
        RefundChanged { by: cashier(turn), ..changed(&record, refund, amount, RefundStatus::Succeeded) };
    turn.emit(record.reservation.0, event);
    Ok(())
}

/// Records a refund and creates it at the bank. `minor` does not exceed the refundable amount.
pub(super) fn begin(turn: &mut T<'_>, mut record: Record, id: RefundId, minor: i64, reason: RefundReason) {
    let now = turn.now();
    let Some(currency) = record.currency() else { return };
    if record.is_refunded_by_hotel() || bank_mode::is_of_earlier_test(turn, &record) {
        return at_hotel::begin_refund(turn, record, id, Money::new(minor, currency), reason);
    }
    record.refunds.push(RefundRow {
        id,
        amount: minor,
        reason,
        status: RefundStatus::Pending,
        created_at: now,
        settled_at: None,
        rechecks: 0,
        retried_as: None,
        settled_with: None,
        settled_otherwise: None,
    });
    let amount = Money::new(minor, currency);
    record.record(now, TimelineEvent::RefundStarted { amount });
    save(turn, &record);
    request_at_bank(turn, &record, id);
    turn.emit(record.reservation.0, changed(&record, id, amount, RefundStatus::Pending));
}

/// Queues an effect that creates the refund at the bank, unless it exists, and reports its status.
pub(super) fn request_at_bank(turn: &mut T<'_>, record: &Record, id: RefundId) {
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
    turn.effect(refund_key(id), &effect);
}

/// The caller, for [`RefundChanged::by`]. Services and timers pay nothing out.
pub(super) fn cashier(turn: &T<'_>) -> Option<String> {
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
        lines: record.lines_of(refund),
        by: None,
    }
}

pub(super) fn find_for_staff(
    turn: &T<'_>,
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
    if record.refunds.len() < limits::STAFF_REFUNDS_MAX {
        return Ok(());
    }
    Err(Refusal::Invalid(InvalidField::TooManyRefunds { max: limits::STAFF_REFUNDS_MAX as u32 }))
}
