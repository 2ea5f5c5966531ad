//! The invariants: each check reads the whole store. Unit tests, the simulation and `auberge check` call them.

use std::collections::BTreeMap;

use contracts::payments::{RefundReason, RefundStatus};
use domain::{PaymentId, ReservationId};
use group::View;

use crate::state::{
    LAST_RECEIPT, LAST_REFUND_RECEIPT, PAYMENTS, RECEIPTS, REFUND_RECEIPTS, Record, Stage, TEXTS,
};
use crate::{comparison, numbers};

/// The violations of all invariants.
pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    let mut live: BTreeMap<ReservationId, PaymentId> = BTreeMap::new();
    for (id, record) in view.all(&PAYMENTS) {
        violations.extend(refunds_never_exceed_what_was_captured(id, &record));
        violations.extend(success_has_an_intent_and_a_receipt(id, &record));
        violations.extend(each_refund_that_succeeded_has_a_refund_receipt(id, &record));
        violations.extend(a_mismatch_is_refunded_in_full(id, &record));
        violations.extend(replacements_of_refunds_exist(id, &record));
        violations.extend(a_void_moves_no_money(id, &record));
        violations.extend(documents_have_their_texts_until_an_erasure(view, &record));
        if record.stage.is_open()
            && let Some(other) = live.insert(record.reservation, id)
        {
            violations.push(format!("{}: {other} and {id} are both open", record.reservation));
        }
    }
    violations.extend(numbers::have_no_gap(view, &RECEIPTS, &LAST_RECEIPT, "receipt"));
    violations.extend(numbers::have_no_gap(view, &REFUND_RECEIPTS, &LAST_REFUND_RECEIPT, "refund receipt"));
    violations.extend(comparison::waiting_for_staff(view));
    violations.extend(crate::accounts::violations(view));
    violations
}

fn refunds_never_exceed_what_was_captured(id: PaymentId, record: &Record) -> Option<String> {
    // The bank has no record of refunds that staff paid out by hand, so its dashboard can refund those
    // amounts again.
    let has_foreign =
        record.is_imported || record.refunds.iter().any(|refund| refund.reason == RefundReason::AtBank);
    let settled = if has_foreign { contracts::payments::PaidOut::total(&record.paid_out()) } else { 0 };
    let total = record.refunds_total() - settled;
    (total > record.captured)
        .then(|| format!("{id}: refunds of {total} exceed the {} captured", record.captured))
}

fn a_void_moves_no_money(id: PaymentId, record: &Record) -> Option<String> {
    let is_wrong = record.is_voided() && (record.hotel_method.is_none() || record.refunds_total() > 0);
    is_wrong.then(|| format!("{id}: voided, although it is at the bank or has a refund"))
}

fn success_has_an_intent_and_a_receipt(id: PaymentId, record: &Record) -> Option<String> {
    let paid = record.intent.is_some() || record.hotel_method.is_some();
    let proof = (record.is_imported || (paid && record.has_receipt())) && record.captured > 0;
    // A mismatched capture has no receipt.
    if record.stage == Stage::Mismatched {
        let wrong = record.intent.is_none() || record.receipt.is_some() || record.captured <= 0;
        return wrong.then(|| format!("{id}: a mismatch without an intent or money, or with a receipt"));
    }
    let succeeded = record.stage == Stage::Succeeded;
    let none = record.receipt.is_none() && record.captured == 0;
    match (succeeded, proof, none) {
        (true, false, _) => Some(format!("{id}: succeeded without an intent, a receipt or money")),
        (false, _, false) => Some(format!("{id}: a receipt or money without success")),
        (true, true, _) | (false, _, true) => None,
    }
}

fn documents_have_their_texts_until_an_erasure(view: &View<'_>, record: &Record) -> Option<String> {
    let texts: Vec<_> = view.scan(&TEXTS, &(record.id,)).collect();
    let has_documents = record.receipt.is_some() && record.payable.is_some() && !record.is_erased;
    let count = if has_documents { 1 + record.refund_receipts.len() } else { 0 };
    let is_right = texts.len() == count && texts.iter().all(|(_, text)| !text.is_empty());
    (!is_right)
        .then(|| format!("{}: the text of a receipt is missing, or has outlasted an erasure", record.id))
}

/// Skips mismatched captures, which have no receipt to credit.
fn each_refund_that_succeeded_has_a_refund_receipt(id: PaymentId, record: &Record) -> Option<String> {
    record.receipt.filter(|_| !record.documents_wait)?;
    let credited: i64 = record
        .refund_receipts
        .iter()
        .map(|note| if note.reverses.is_some() { -note.amount } else { note.amount })
        .sum();
    let wrong = record.refunds.iter().find(|refund| {
        let note = record.valid_refund_receipt(refund.id).map(|note| note.amount);
        note != (refund.status == RefundStatus::Succeeded).then_some(refund.amount)
    });
    match wrong {
        Some(refund) => {
            Some(format!("{id}: {} is {:?}, which its refund receipt contradicts", refund.id, refund.status))
        }
        None if credited != record.refunded() => {
            Some(format!("{id}: refund receipts of {credited} for refunds of {}", record.refunded()))
        }
        None => None,
    }
}

/// The whole of a mismatched capture is refunded, being refunded, or waiting for staff.
fn a_mismatch_is_refunded_in_full(id: PaymentId, record: &Record) -> Option<String> {
    let promised = record.captured - record.left() + record.unresolved();
    let short = record.stage == Stage::Mismatched && !record.unmatched && promised != record.captured;
    short.then(|| format!("{id}: {promised} of {} captured by mistake are refunded", record.captured))
}

/// A failed refund without a replacement needs no check: [`Record::attention`] lists its payment for staff.
fn replacements_of_refunds_exist(id: PaymentId, record: &Record) -> Option<String> {
    let known = |replacement| record.refunds.iter().any(|refund| refund.id == replacement);
    // See `refunds_found`: the replacement may not be recorded until the pending refunds have finished.
    let is_settled = record.refunds.iter().all(|refund| refund.status != RefundStatus::Pending);
    let lost = is_settled
        && record.refunds.iter().any(|refund| refund.retried_as.is_some_and(|other| !known(other)));
    lost.then(|| format!("{id}: a refund was replaced by one that does not exist"))
}
