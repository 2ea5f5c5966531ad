//! Imports a payment from another server, with any refund still owed and its disputes. Staff enter the
//! outcomes of those disputes by hand.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::payments::{
    BankMode, DecideDispute, Dispute, DisputeState, DisputeStatus, DisputeSums, ImportPayment, PaidOut,
    RefundStatus, Refusal,
};
use domain::{Money, RefundId};
use protocol::Timestamp;

use super::{disputes_found, refund, save};
use crate::Turn;
use crate::state::{PAYMENTS, Record, RefundRow, Stage};

/// The largest amount, in minor units. It is small enough that sums of refunds cannot overflow.
const CAPTURED_MAX: i64 = 1_000_000_000_000_000;

#[group::handler]
fn import_payment(turn: &mut Turn<'_>, request: ImportPayment) {
    let ImportPayment { payment, reservation, paid_at, refunded, refunded_at, owed, .. } = request;
    let paid_out = PaidOut::total(&request.paid_out);
    let captured = request.payable.amount.amount;
    let now = turn.now();
    let is_valid = (1..=CAPTURED_MAX).contains(&captured)
        && PaidOut::are_within(&request.paid_out, refunded.min(captured))
        && refunded - paid_out <= captured
        && (0..=(captured - refunded).max(0)).contains(&owed)
        && (request.void_reason.is_none() || (request.method.is_some() && refunded == 0 && owed == 0));
    if !is_valid || turn.has(&PAYMENTS, &payment) {
        return;
    }
    let owner = request.payable.hotel.to_string();
    let paid_at = paid_at.min(now);
    let (disputes, imported_disputes) = disputes_of(request.disputes, request.payable.amount, now);
    let mut record = Record {
        hotel_method: request.method,
        payable: Some(request.payable),
        stage: Stage::Succeeded,
        // Independent of this store's mode: a real payment must stay real when the sandbox is replaced.
        mode: Some(if request.is_test { BankMode::Sandbox } else { BankMode::None }),
        captured,
        succeeded_at: Some(paid_at),
        version: 1,
        invoice: request.invoice,
        payer: request.payer,
        is_imported: true,
        value_date: request.value_date,
        void_reason: request.void_reason,
        disputes,
        imported_disputes,
        ..Record::new(payment, reservation, owner, paid_at)
    };
    let made = |amount: i64, method| (amount, RefundStatus::Succeeded, refunded_at.min(now), method);
    let mut refunds = vec![made(refunded - paid_out, None)];
    refunds.extend(request.paid_out.iter().map(|one| made(one.amount, Some(one.method))));
    refunds.push((owed, RefundStatus::Failed, now, None));
    for (amount, status, at, settled_with) in refunds.into_iter().filter(|(amount, ..)| *amount > 0) {
        let row = RefundRow::new(RefundId(turn.fresh_id(payment.slot())), amount, request.reason.clone(), at);
        record.refunds.push(RefundRow { status, settled_at: Some(at), settled_with, ..row });
    }
    save(turn, &record);
}

/// Rebuilds a payment's disputes from an export, which has only the sums and the current dispute.
///
/// Returns up to two disputes, one that stands for all other open chargebacks and then the current one, and
/// the part of the sums that they do not cover. For example, with 100 withheld, 20 lost and a current
/// chargeback of 60, the disputes are 40 and 60, and the 20 lost remains in the sums.
fn disputes_of(sums: DisputeSums, paid: Money, now: Timestamp) -> (Vec<Dispute>, DisputeSums) {
    let DisputeSums { mut withheld, mut lost, blocks_refunds, current } = sums.bounded(paid.amount);
    let current = current.filter(|state| state.amount.currency == paid.currency && state.amount.amount > 0);
    let mut states = Vec::new();
    if let Some(state) = current {
        let amount = state.amount.amount.min(paid.amount);
        let is_lost = state.status == DisputeStatus::Lost;
        let is_withheld = state.blocks_refunds() && withheld >= amount;
        withheld -= if is_withheld { amount } else { 0 };
        lost -= if is_lost { amount.min(lost) } else { 0 };
        states.push((state, is_lost || is_withheld));
    }
    let other = withheld.min(paid.amount);
    if other > 0 || (blocks_refunds && !current.is_some_and(DisputeState::blocks_refunds)) {
        let amount = if other > 0 { Money::new(other, paid.currency) } else { paid };
        let state =
            DisputeState { amount, status: DisputeStatus::UnderReview, is_inquiry: false, respond_by: None };
        states.insert(0, (state, other > 0));
    }
    let disputes = states.into_iter().enumerate().map(|(index, (state, is_withdrawn))| Dispute {
        reference: format!("imported_{}", index + 1),
        reason: "general".to_owned(),
        state,
        is_withdrawn,
        created_at: now,
    });
    (disputes.collect(), DisputeSums { withheld: withheld - other, lost, ..DisputeSums::default() })
}

/// Applies an outcome entered by staff as if the bank had reported it.
#[group::handler]
fn decide_dispute(turn: &mut Turn<'_>, request: &DecideDispute) -> Result<(), Refusal> {
    let DecideDispute { payment, is_won, expect } = *request;
    let record = refund::find_for_staff(turn, payment, expect)?;
    let current = record.disputes.iter().rev().min_by_key(|dispute| dispute.state.urgency());
    let mut dispute = current.filter(|_| record.is_imported).cloned().ok_or(Refusal::NoDisputeToDecide)?;
    let status = match (dispute.state.status, is_won) {
        // A retry, because the first reply was lost.
        (DisputeStatus::Won | DisputeStatus::Closed, true) | (DisputeStatus::Lost, false) => return Ok(()),
        (DisputeStatus::Won | DisputeStatus::Closed, false) => return Err(Refusal::NoDisputeToDecide),
        (_, true) if dispute.state.is_inquiry => DisputeStatus::Closed,
        (_, true) => DisputeStatus::Won,
        (_, false) => DisputeStatus::Lost,
    };
    // No writes above this line, no refusals below it.
    let is_inquiry = status == DisputeStatus::Closed;
    dispute.state = DisputeState { status, is_inquiry, respond_by: None, ..dispute.state };
    dispute.is_withdrawn = !is_won;
    let entry = RecordSecurityEntry::new(SecurityKind::DisputeDecided, turn.caller(), turn.now());
    turn.audit(payment.0, RecordSecurityEntry { hotel: record.hotel(), ..entry });
    disputes_found::disputes_found(turn, record, vec![dispute]);
    Ok(())
}
