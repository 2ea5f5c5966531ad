//! The transitions, one per file.

mod account;
mod at_hotel;
mod bank_event;
mod bank_mode;
mod begin;
mod cancel;
mod check;
mod disputes_found;
mod enter_intent;
mod erase;
mod events;
mod expire;
mod fail;
mod finding;
mod import;
mod intent_reported;
mod lost_booking;
mod mismatch;
mod moved_credit;
pub(crate) mod numbering;
mod pass;
mod recovery_record;
mod refund;
mod refund_receipt;
mod refund_reported;
mod refunds_found;
mod saved_card;
mod succeed;
mod unmatched;
mod void;

use contracts::payments::{BankReport, BankReported, Refusal};
use domain::{PaymentId, ReservationId};
use protocol::{Urgency, codec};

use crate::state::{OF_RESERVATION, PAYMENTS, Record};
use crate::{Timer, Turn};

#[group::handler]
fn bank_reported(turn: &mut Turn<'_>, request: BankReported) -> Result<(), Refusal> {
    let record = turn.get(&PAYMENTS, &request.payment).ok_or(Refusal::NoSuchPayment)?;
    match request.report {
        BankReport::IntentCreated { intent, mode } => {
            intent_reported::intent_created(turn, record, intent, mode);
        }
        BankReport::Intent(intent) => intent_reported::intent_retrieved(turn, record, intent),
        BankReport::ChargedBefore { payment, intent } => {
            intent_reported::charged_before(turn, record, payment, intent);
        }
        BankReport::Disputes(disputes) => disputes_found::disputes_found(turn, record, disputes),
        BankReport::NoIntent { code } => intent_reported::no_intent(turn, record, &code),
        BankReport::Refund { refund, status } => {
            refund_reported::refund_reported(turn, record, refund, status);
        }
        BankReport::RefundsFound { refunds, instead_of } => {
            refunds_found::refunds_found(turn, record, refunds, instead_of);
        }
    }
    Ok(())
}

pub(crate) fn fire(turn: &mut Turn<'_>, timer: Timer) {
    numbering::notice_gap(turn);
    match timer {
        Timer::IssueReceipts(hotel) => numbering::issue_waiting(turn, hotel),
        Timer::Expire(payment) => expire::expire(turn, payment),
        Timer::Recheck(payment) => check::recheck(turn, payment),
        Timer::RecheckRefund(payment, refund) => refund_reported::recheck(turn, payment, refund),
        Timer::Reconcile => pass::reconcile(turn),
        Timer::ReconcileAccount(id, run) => account::proceed(turn, id, run, 0),
        Timer::CheckOpen(check) => begin::check_open(turn, check),
        Timer::StillMissing(missing) => finding::still_missing(turn, missing),
        Timer::RetryFinding(payment) => finding::retry(turn, payment),
        Timer::ForgetFinding(payment) => finding::forget(turn, payment),
    }
}

/// Writes a payment and publishes its changes.
fn save(turn: &mut Turn<'_>, record: &Record) {
    events::publish(turn, record);
    unmatched::end_if_refunded(turn, record);
    let mut stored = record.clone();
    if stored.is_erased {
        // Staff may have added text about a refund since the erasure, and no later erasure would find it.
        erase::anonymise(&mut stored, false);
        if stored != *record {
            turn.request_vacuum(Urgency::Request);
        }
    }
    stored.changed_at = turn.now();
    turn.put(&PAYMENTS, &record.id, &stored);
}

/// The payments of a reservation, in the order of their creation.
fn records_of(turn: &Turn<'_>, reservation: ReservationId) -> impl Iterator<Item = Record> {
    let ids = turn.scan(&OF_RESERVATION, &reservation, usize::MAX);
    ids.into_iter().filter_map(move |((_, id), ())| turn.get(&PAYMENTS, &id))
}

/// Stores the text of the document that was just issued: the payment's last refund receipt, or else its receipt.
fn store_text(turn: &mut Turn<'_>, record: &Record) {
    let nth = record.refund_receipts.len() as u32;
    // No later erasure would find the text of an erased payment.
    if let Some(text) = crate::issued::compose(record, nth).filter(|_| !record.is_erased) {
        turn.put(&crate::state::TEXTS, &(record.id, nth), &text);
    }
}

/// The ordering key of mails. It differs from that of bank effects, so that an unavailable mail server does not delay them.
fn mail_key(payment: PaymentId) -> u128 {
    codec::hash128(&[b"mail", &payment.0.to_be_bytes()])
}

/// Refuses a request that is based on another version of the payment.
fn require_version(record: &Record, expect: Option<u64>) -> Result<(), Refusal> {
    if expect.is_none_or(|version| version == record.version) { Ok(()) } else { Err(Refusal::Changed) }
}
