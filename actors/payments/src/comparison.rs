//! Queries for reconciliation and its findings.

use contracts::payments::{
    AreRecorded, CapturedPayment, FindIntentPayments, Finding, FindingDetails, FindingKind, GetFinding,
    IntentPayment, ListCaptured, ListFindings, ListHotelFindings, PAGE_MAX, Recorded, Refusal,
};
use contracts::scope;
use domain::PaymentId;
use group::View;
use protocol::{Principal, Timestamp};

use crate::state::{
    ALL, BY_INTENT, CHANGED, FINDINGS, FINDINGS_BY_TIME, LISTS, OPEN_FINDINGS, PAYMENTS, Record, intent_key,
};
use crate::{access, limits};

/// Whether this shard has a record of each of the objects.
#[group::handler]
fn are_recorded(view: &View<'_>, request: &AreRecorded) -> Vec<bool> {
    request.objects.iter().take(PAGE_MAX as usize).map(|object| is_recorded(view, object)).collect()
}

fn is_recorded(view: &View<'_>, object: &Recorded) -> bool {
    let payment = object.payment();
    let record = view.get(&PAYMENTS, &payment);
    match (object, record) {
        (Recorded::Intent { .. }, None) => false,
        (Recorded::Intent { intent, charged, .. }, Some(record)) => {
            let is_same = record.intent.as_ref() == Some(intent);
            // An open payment is compared again once it has ended.
            !charged
                || record.stage.is_open()
                || (is_same && record.captured > 0)
                || (!is_same && was_charged_twice(view, payment))
        }
        // The payment belongs to another store that shares the account, or was not restored.
        (Recorded::Refund { .. }, None) => true,
        (Recorded::Refund { refund, .. }, Some(record)) => {
            // If a new refund is in progress, its own effect will find this one.
            record.refunds.iter().any(|row| row.id == *refund || row.is_unconfirmed())
        }
        (Recorded::Dispute { dispute, .. }, record) => {
            record.is_none_or(|record| record.disputes.contains(dispute))
        }
        (Recorded::SavedCard { intent, .. }, record) => {
            record.is_some_and(|record| record.stage.is_open() || record.intent.as_ref() == Some(intent))
        }
        (Recorded::Payment(_), record) => record.is_some() || view.has(&FINDINGS, &payment),
    }
}

/// The payments in this shard that have one of the given intents.
#[group::handler]
fn intent_payments(view: &View<'_>, request: &FindIntentPayments) -> Vec<IntentPayment> {
    let mut payments = Vec::new();
    for intent in request.intents.iter().take(PAGE_MAX as usize) {
        let prefix = (intent_key(intent),);
        for ((_, payment), ()) in view.scan(&BY_INTENT, &prefix) {
            if view.get(&PAYMENTS, &payment).is_some_and(|record| record.intent.as_ref() == Some(intent)) {
                payments.push(IntentPayment { intent: intent.clone(), payment });
            }
        }
    }
    payments
}

fn was_charged_twice(view: &View<'_>, payment: PaymentId) -> bool {
    view.get(&FINDINGS, &payment).is_some_and(|finding| finding.kind == FindingKind::ChargedTwice)
}

/// One page of the captured payments that changed in a period.
#[group::handler]
fn list_captured(view: &View<'_>, request: &ListCaptured) -> Vec<CapturedPayment> {
    let after = request.after.map(|after| (after.created_at, after.payment));
    let after = after.unwrap_or((request.from, PaymentId(0)));
    let rows = view.scan_after(&LISTS, &(ALL, CHANGED), &(ALL, CHANGED, after.0, after.1), false);
    let rows = rows.through(&(ALL, CHANGED, request.until));
    let captured = rows.filter_map(|((.., payment), ())| view.get(&PAYMENTS, &payment)?.to_captured());
    captured.take(PAGE_MAX as usize).collect()
}

/// One page of the findings that the caller may see, newest first.
#[group::handler]
fn list_findings(
    view: &View<'_>,
    caller: &Principal,
    request: &ListFindings,
) -> Result<Vec<Finding>, Refusal> {
    if !access::reads_a_hotel(caller) {
        return Err(Refusal::NotYourHotel);
    }
    let index = if request.open { &OPEN_FINDINGS } else { &FINDINGS_BY_TIME };
    let after = request
        .after
        .map_or((Timestamp(i64::MAX), PaymentId(u128::MAX)), |after| (after.created_at, after.payment));
    let may = |finding: &Finding| access::may(caller, finding.hotel, scope::PAYMENTS_READ);
    let rows = view.scan_after(index, &(), &after, true);
    let findings = rows.filter_map(|((_, payment), ())| view.get(&FINDINGS, &payment)).filter(may);
    Ok(findings.take(request.limit.min(PAGE_MAX + 1) as usize).collect())
}

/// A shard has few open findings, so they have no index by hotel.
#[group::handler]
fn list_hotel_findings(
    view: &View<'_>,
    caller: &Principal,
    request: ListHotelFindings,
) -> Result<Vec<FindingDetails>, Refusal> {
    let hotel = Some(request.hotel);
    if !access::may(caller, hotel, scope::PAYMENTS_READ) {
        return Err(Refusal::NotYourHotel);
    }
    let own = open_findings(view).filter(|finding| finding.hotel == hotel && finding.kind.needs_staff());
    own.map(|finding| get_finding(view, caller, GetFinding { payment: finding.payment })).collect()
}

/// A finding that the caller may see, with its payment.
#[group::handler]
fn get_finding(view: &View<'_>, caller: &Principal, request: GetFinding) -> Result<FindingDetails, Refusal> {
    let may = |finding: &Finding| {
        caller.as_service() == Some("payments") || access::may(caller, finding.hotel, scope::PAYMENTS_READ)
    };
    let finding = view.get(&FINDINGS, &request.payment).filter(may).ok_or(Refusal::NoSuchFinding)?;
    let record = view.get(&PAYMENTS, &request.payment);
    let captured = record.as_ref().and_then(Record::captured_amount);
    let refunded = record.as_ref().map_or(0, Record::refunds_total);
    let is_erased = record.as_ref().is_some_and(|record| record.is_erased);
    let account = record.as_ref().and_then(|record| record.account.clone());
    let (payable, intent) = record.map(|record| (record.payable, record.intent)).unwrap_or_default();
    let held_rooms = crate::lost_bookings::held_rooms(view, &finding);
    Ok(FindingDetails { finding, captured, refunded, payable, intent, is_erased, account, held_rooms })
}

/// The open findings that violate invariants across services, which only staff can resolve. A lost booking,
/// cancellation or change is not a violation, because the money is accounted for.
pub(crate) fn waiting_for_staff(view: &View<'_>) -> Vec<String> {
    let violates =
        |finding: &Finding| matches!(finding.kind, FindingKind::PaymentMissing | FindingKind::ChargedTwice);
    open_findings(view).filter(violates).map(|finding| sentence(&finding)).collect()
}

/// One line for each open finding, oldest first.
pub(crate) fn attention(view: &View<'_>) -> Vec<String> {
    let mut rows = open_findings(view);
    let mut lines: Vec<_> =
        rows.by_ref().take(limits::FINDINGS_NAMED_MAX).map(|finding| sentence(&finding)).collect();
    if rows.next().is_some() {
        lines.push("more payments differ from the bank or from reservations: `GET /v1/findings`".to_owned());
    }
    lines
}

fn open_findings(view: &View<'_>) -> impl Iterator<Item = Finding> {
    view.all(&OPEN_FINDINGS).filter_map(|((_, payment), ())| view.get(&FINDINGS, &payment))
}

fn sentence(finding: &Finding) -> String {
    let Finding { payment, reservation, kind, .. } = finding;
    match kind {
        FindingKind::PaymentLost => {
            format!("{payment} of {reservation} was charged and is missing here: it is being entered again")
        }
        FindingKind::ReservationDiffers => {
            format!("{payment} succeeded and {reservation} does not agree: the difference is being resolved")
        }
        FindingKind::PaymentMissing => format!(
            "{reservation} is paid by {payment}, which neither payments nor the bank has: staff has to resolve it"
        ),
        FindingKind::BookingLost => format!(
            "{payment} of {reservation} has charged or saved a card for a booking that was lost: book it again at the desk, refund it or resolve the finding (`auberge findings list`)"
        ),
        FindingKind::CancellationLost => format!(
            "the cancellation of {reservation} was lost: settle its fee at the desk, and resolve the finding of {payment}"
        ),
        FindingKind::ChangeLost => format!(
            "a change, a discount or a payment at the hotel of {reservation} was lost, and its card is not charged: ask the desk and the guest, enter it again, and resolve the finding of {payment}"
        ),
        FindingKind::ChargedTwice => format!(
            "the bank has charged {payment} of {reservation} twice: refund the second charge at the bank, and resolve the finding"
        ),
    }
}
