//! Records refunds that exist only at the bank, so that nothing is refunded twice. They were either made in
//! the bank's dashboard or lost from this group's log.

use contracts::payments::{FoundRefund, RefundReason, RefundStatus};
use contracts::reservations::RefundChanged;
use domain::{Money, RefundId};

use super::{refund, refund_reported, save};
use crate::Turn;
use crate::state::{PAYMENTS, Record, RefundRow, TimelineEvent};

/// `instead_of` is a refund that was requested before these were known. The part of it that they cover is not
/// refunded again.
pub(super) fn refunds_found(
    turn: &mut Turn<'_>,
    mut record: Record,
    mut refunds: Vec<FoundRefund>,
    instead_of: Option<RefundId>,
) {
    let payment = record.id;
    let now = turn.now();
    // If the capture was lost as well, the next pass restores the intent first.
    let Some(Money { currency, .. }) = record.captured_amount() else { return };
    let is_new = |listed: &FoundRefund| !record.refunds.iter().any(|row| row.id == listed.refund);
    // No bank refunds more than it has captured, so larger amounts would only overflow the sums.
    refunds.retain(|listed| {
        is_new(listed) && !listed.is_void() && (1..=record.captured).contains(&listed.amount)
    });
    let mut total = record.refunds.iter().map(|row| row.amount).fold(0, i64::saturating_add);
    refunds.retain(|listed| total.checked_add(listed.amount).inspect(|sum| total = *sum).is_some());
    // A new refund is in progress, and its own effect will find these.
    if instead_of.is_none() && record.refunds.iter().any(RefundRow::is_unconfirmed) {
        return;
    }
    let rest = instead_of.and_then(|id| replace(turn, &mut record, id, &refunds));
    // These also overlap other new refunds. Each of those effects finds them again, and the last one records
    // them.
    if !fit(&record, &refunds) && record.refunds.iter().any(RefundRow::is_unconfirmed) {
        refunds.clear();
    }
    for listed in &refunds {
        if instead_of.is_none() && listed.reason == RefundReason::AtBank {
            make_good(&mut record, listed);
        }
        let has_failed = listed.status == RefundStatus::Failed;
        record.refunds.push(RefundRow {
            status: if has_failed { RefundStatus::Failed } else { RefundStatus::Pending },
            settled_at: has_failed.then_some(now),
            ..RefundRow::new(listed.refund, listed.amount, listed.reason.clone(), listed.created_at)
        });
        let amount = Money::new(listed.amount, currency);
        record.record(now, TimelineEvent::RefundStarted { amount });
        if has_failed {
            record.record(now, TimelineEvent::RefundFailed { amount });
        }
    }
    // Start the remainder first, so that the folio never shows less than the total refund.
    let changed = match rest {
        Some((amount, reason)) if amount.min(record.left()) > 0 => {
            let id = RefundId(turn.fresh_id(payment.slot()));
            let amount = Money::new(amount.min(record.left()), currency);
            refund::start(turn, record, id, amount, reason)
        }
        // The sums may have changed even though no refund has, so send them with an amount of zero.
        _ => {
            save(turn, &record);
            let id = instead_of.unwrap_or(RefundId(payment.0));
            refund::changed(&record, id, Money::zero(currency), RefundStatus::Pending)
        }
    };
    // The folio gets the refunds with this report, so it must show that staff has not prepared them.
    let is_at_bank = refunds.iter().any(|listed| listed.reason == RefundReason::AtBank);
    turn.emit(changed.reservation.0, RefundChanged { is_at_bank, ..changed });
    for listed in refunds {
        let Some(record) = turn.get(&PAYMENTS, &payment) else { return };
        refund_reported::refund_reported(turn, record, listed.refund, listed.status);
    }
}

fn made(refunds: &[FoundRefund]) -> impl Iterator<Item = &FoundRefund> {
    refunds.iter().filter(|listed| listed.status != RefundStatus::Failed)
}

/// Whether these refunds and the recorded ones together fit within the captured amount.
fn fit(record: &Record, refunds: &[FoundRefund]) -> bool {
    made(refunds).map(|listed| listed.amount).sum::<i64>() <= record.captured - record.refunds_total()
}

/// Withdraws the requested refund `id` if the found `refunds` cover some of it, and returns the remaining
/// amount with its reason. Otherwise sends it to the bank again.
///
/// For example, a cancellation asks for 150, and 100 was already refunded in the dashboard. The refund of 150
/// is withdrawn, and the remainder is 50.
fn replace(
    turn: &mut Turn<'_>,
    record: &mut Record,
    id: RefundId,
    refunds: &[FoundRefund],
) -> Option<(i64, RefundReason)> {
    let index = record.refunds.iter().position(|row| row.id == id && row.status == RefundStatus::Pending)?;
    let reason = record.refunds[index].reason.clone();
    // `reservations` asks for a total. Staff ask for a specific amount, in addition to any dashboard refunds.
    let is_by_staff = matches!(reason, RefundReason::Requested(_));
    let counted = made(refunds).filter(|listed| !is_by_staff || listed.reason != RefundReason::AtBank);
    let covered: i64 = counted.map(|listed| listed.amount).sum();
    let Some(first) = made(refunds).next().filter(|_| covered > 0 || !fit(record, refunds)) else {
        refund::request_at_bank(turn, record, id);
        return None;
    };
    let requested = &mut record.refunds[index];
    requested.status = RefundStatus::Failed;
    requested.settled_at = Some(turn.now());
    requested.retried_as = Some(first.refund);
    Some((requested.amount - covered, reason))
}

/// Treats a dashboard refund as the retry of failed refunds, as far as its amount covers them.
fn make_good(record: &mut Record, listed: &FoundRefund) {
    let mut left = listed.amount;
    for row in &mut record.refunds {
        if row.is_unresolved() && row.amount <= left {
            row.retried_as = Some(listed.refund);
            left -= row.amount;
        }
    }
}
