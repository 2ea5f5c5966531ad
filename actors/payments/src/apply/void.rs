//! Voids a payment that staff has entered by mistake. Its receipt keeps its number, so the series has no gap.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::payments::{BankMode, HotelMethod, InvalidField, Refusal, RestoreVoid, VoidPayment};
use contracts::reservations::{PaymentVoided, RecordPayment, ReplacingPayment};
use domain::text::is_blank;

use super::{moved_credit, refund, save};
use crate::state::{OF_RESERVATION, PAYMENTS, Record, TimelineEvent};
use crate::{Turn, limits};

#[group::handler]
fn void_payment(turn: &mut Turn<'_>, request: VoidPayment) -> Result<(), Refusal> {
    let VoidPayment { payment, reason, replace_with, expect } = request;
    let record = refund::find_for_staff(turn, payment, expect)?;
    if is_blank(&reason) || reason.chars().count() > limits::REASON_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::VoidReason {
            chars_max: limits::REASON_CHARS_MAX as u32,
        }));
    }
    if record.is_voided() {
        let is_done = replace_with.is_none() || replace_with == record.replaced_with;
        return if is_done { Ok(()) } else { Err(Refusal::AlreadyVoided) };
    }
    let has_moved_on = record
        .refunds
        .iter()
        .any(|row| row.settled_with == Some(HotelMethod::MovedCredit) && !row.is_withdrawn);
    if has_moved_on && record.hotel_method.is_some() {
        return Err(Refusal::CreditMovedOn);
    }
    if !is_voidable(&record) || (replace_with.is_some() && record.moved_from.is_some()) {
        return Err(Refusal::NotVoidable);
    }
    if replace_with == record.hotel_method {
        return Err(Refusal::Invalid(InvalidField::SameMethod));
    }
    let max = RecordPayment::PAYMENTS_MAX;
    if replace_with.is_some()
        && turn.scan(&OF_RESERVATION, &record.reservation, max as usize).len() >= max as usize
    {
        return Err(Refusal::Invalid(InvalidField::TooManyPayments { max }));
    }
    // No writes above this line, no refusals below it.
    let reservation = record.reservation;
    let reason = reason.trim_ascii().to_owned();
    let by = refund::cashier(turn);
    let replacement = replace_with.map(|method| ReplacingPayment {
        method,
        mode: record.mode.unwrap_or(BankMode::None),
        by: record.recorded_by.clone().or_else(|| by.clone()).unwrap_or_default(),
        payer: record.payer,
    });
    let entry = RecordSecurityEntry::new(SecurityKind::PaymentVoided, turn.caller(), turn.now());
    let credit = record.captured_amount().map(|amount| (reservation, amount));
    turn.audit(payment.0, RecordSecurityEntry { hotel: record.hotel(), credit, ..entry });
    if record.receipt.is_some() && !record.is_erased {
        turn.effect(super::mail_key(payment), &crate::Effect::MailVoid { payment });
    }
    mark(turn, Record { replaced_with: replace_with, ..record }, reason.clone());
    turn.emit(reservation.0, PaymentVoided { reservation, payment, by, reason, replacement });
    Ok(())
}

/// The folio still has the reason and the author.
#[group::handler]
fn restore_void(turn: &mut Turn<'_>, request: RestoreVoid) {
    if let Some(record) = turn.get(&PAYMENTS, &request.payment).filter(is_voidable) {
        mark(turn, record, String::new());
    }
}

fn is_voidable(record: &Record) -> bool {
    // An import does not link the two halves of a move, and voiding one would leave the other.
    let is_half = record.hotel_method == Some(HotelMethod::MovedCredit) && record.moved_from.is_none();
    let is_untouched = record.refunds_total() == 0 && record.unresolved() == 0 && !record.is_voided();
    record.hotel_method.is_some() && record.is_booked() && is_untouched && !is_half
}

fn mark(turn: &mut Turn<'_>, mut record: Record, reason: String) {
    record.void_reason = Some(reason);
    record.record(turn.now(), TimelineEvent::Voided);
    save(turn, &record);
    if let Some((source, payout)) = record.moved_from {
        moved_credit::take_back(turn, source, payout);
    }
}
