//! The invariants: each check reads the whole store. Unit tests, the simulation and `auberge check` call them.

use std::collections::{BTreeMap, BTreeSet};

use contracts::payments::{RefundReason, RefundStatus};
use domain::{PaymentId, ReservationId};
use group::View;

use crate::state::{
    ALL, ATTENTION, BY_INTENT, CREDIT_NOTES, LAST_CREDIT_NOTE, LAST_RECEIPT, OPEN, PAYMENTS, RECEIPTS,
    Record, Stage, intent_key,
};
use crate::{comparison, numbers};

/// The violations of all invariants.
pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut found = Vec::new();
    let mut live: BTreeMap<ReservationId, PaymentId> = BTreeMap::new();
    let mut addresses = BTreeSet::new();
    for (id, record) in view.all(&PAYMENTS) {
        addresses.extend(record.address_rows());
        found.extend(refunds_never_exceed_what_was_captured(id, &record));
        found.extend(success_has_an_intent_and_a_receipt(id, &record));
        found.extend(each_refund_that_succeeded_has_a_credit_note(id, &record));
        found.extend(a_mismatch_is_refunded_in_full(id, &record));
        found.extend(failed_refunds_are_replaced_or_listed(view, id, &record));
        if !comparison::is_listed_by_change(view, &record) {
            found.push(format!("{id}: captured, and missing in the list of captured payments"));
        }
        if record.intent.as_ref().is_some_and(|intent| !view.has(&BY_INTENT, &(intent_key(intent), id))) {
            found.push(format!("{id}: missing in the index of intents"));
        }
        if record.stage.is_open()
            && let Some(other) = live.insert(record.reservation, id)
        {
            found.push(format!("{}: {other} and {id} are both open", record.reservation));
        }
    }
    found.extend(the_index_equals_the_open_payments(view, &live));
    if !view.all(&crate::state::BY_ADDRESS).map(|(key, ())| key).eq(addresses) {
        found.push("the index of addresses differs from the payments".to_owned());
    }
    found.extend(receipt_numbers_have_no_gap(view));
    found.extend(credit_note_numbers_have_no_gap(view));
    found.extend(comparison::waiting_for_staff(view));
    found.extend(crate::accounts::violations(view));
    found
}

fn refunds_never_exceed_what_was_captured(id: PaymentId, record: &Record) -> Option<String> {
    // The bank has no record of refunds that staff paid out by hand, so its dashboard can refund those
    // amounts again.
    let has_foreign =
        record.is_imported || record.refunds.iter().any(|refund| refund.reason == RefundReason::AtBank);
    let settled = if has_foreign { record.refund_sums().settled.total() } else { 0 };
    let total = record.refunds_total() - settled;
    (total > record.captured)
        .then(|| format!("{id}: refunds of {total} exceed the {} captured", record.captured))
}

fn success_has_an_intent_and_a_receipt(id: PaymentId, record: &Record) -> Option<String> {
    let paid = record.intent.is_some() || record.hotel_method().is_some();
    let proof = (record.is_imported || (paid && record.receipt.is_some())) && record.captured > 0;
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

/// Skips mismatched captures, which have no receipt to credit.
fn each_refund_that_succeeded_has_a_credit_note(id: PaymentId, record: &Record) -> Option<String> {
    record.receipt?;
    let credited: i64 = record
        .credit_notes
        .iter()
        .map(|note| if note.reverses.is_some() { -note.amount } else { note.amount })
        .sum();
    let wrong = record.refunds.iter().find(|refund| {
        let note = record.valid_credit_note(refund.id).map(|note| note.amount);
        note != (refund.status == RefundStatus::Succeeded).then_some(refund.amount)
    });
    match wrong {
        Some(refund) => {
            Some(format!("{id}: {} is {:?}, which its credit note contradicts", refund.id, refund.status))
        }
        None if credited != record.refunded() => {
            Some(format!("{id}: credit notes of {credited} for refunds of {}", record.refunded()))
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

/// A failed refund has a replacement, or its payment is listed for staff.
fn failed_refunds_are_replaced_or_listed(view: &View<'_>, id: PaymentId, record: &Record) -> Option<String> {
    let known = |replacement| record.refunds.iter().any(|refund| refund.id == replacement);
    // See `refunds_found`: the replacement may not be recorded until the pending refunds have finished.
    let is_settled = record.refunds.iter().all(|refund| refund.status != RefundStatus::Pending);
    let lost = is_settled
        && record.refunds.iter().any(|refund| refund.retried_as.is_some_and(|other| !known(other)));
    let listed = view.has(&ATTENTION, &(ALL, record.created_at, id));
    if lost {
        Some(format!("{id}: a refund was replaced by one that does not exist"))
    } else if listed == record.attention().is_empty() {
        Some(format!("{id}: the list for staff has it: {listed}, it needs attention: {}", !listed))
    } else {
        None
    }
}

fn the_index_equals_the_open_payments(
    view: &View<'_>,
    live: &BTreeMap<ReservationId, PaymentId>,
) -> Vec<String> {
    let index: BTreeMap<_, _> = view.all(&OPEN).collect();
    let differs = index != *live;
    differs.then(|| "the index of open payments differs from the payments".to_owned()).into_iter().collect()
}

fn receipt_numbers_have_no_gap(view: &View<'_>) -> Vec<String> {
    numbers::have_no_gap(view, (&RECEIPTS, &LAST_RECEIPT), "receipt", |payment, number| {
        view.get(&PAYMENTS, &payment).and_then(|record| record.receipt) == Some(number)
    })
}

fn credit_note_numbers_have_no_gap(view: &View<'_>) -> Vec<String> {
    numbers::have_no_gap(view, (&CREDIT_NOTES, &LAST_CREDIT_NOTE), "credit note", |payment, number| {
        let record = view.get(&PAYMENTS, &payment);
        record.is_some_and(|record| record.credit_notes.iter().any(|note| note.number == number))
    })
}
