//! Handles the status of a refund reported by the bank. Pending refunds are polled, and so are successful
//! ones: a refund can fail days later if the guest's bank returns the money.

use contracts::payments::{RefundReason, RefundStatus};
use domain::{Money, PaymentId, RefundId};

use super::{check, mail_key, refund, refund_receipt, save};
use crate::state::{PAYMENTS, Record, TimelineEvent};
use crate::{Effect, Timer};
use crate::{Turn, limits};

const DAY_SECS: i64 = 24 * 3600;

pub(super) fn refund_reported(turn: &mut Turn<'_>, mut record: Record, id: RefundId, status: RefundStatus) {
    let payment = record.id;
    let now = turn.now();
    let Some(currency) = record.currency() else { return };
    let Some(refund) = record.refunds.iter_mut().find(|refund| refund.id == id) else { return };
    let amount = Money::new(refund.amount, currency);
    if refund.status == status || refund.status == RefundStatus::Failed || refund.settled_otherwise.is_some()
    {
        if status == RefundStatus::Pending && refund.status == RefundStatus::Pending {
            turn.schedule(check::next_at(turn, &mut refund.rechecks), Timer::RecheckRefund(payment, id));
            save(turn, &record);
        }
        return;
    }
    match status {
        // An old report: the refund has succeeded since.
        RefundStatus::Pending => return,
        RefundStatus::Succeeded => {
            refund.status = status;
            refund.settled_at = Some(now);
            let mail = if refund.reason == RefundReason::BookingLost && record.payable.is_none() {
                Effect::MailLoss { payment, refund: Some((id, amount)) }
            } else {
                Effect::MailRefund { payment, refund: id }
            };
            record.record(now, TimelineEvent::RefundSucceeded { amount });
            turn.effect(mail_key(payment), &mail);
            for days in limits::REFUND_RECHECK_DAYS {
                turn.schedule(now.plus_secs(days * DAY_SECS), Timer::RecheckRefund(payment, id));
            }
        }
        // This includes a refund that had succeeded. The hotel has the money back, and staff have to resolve
        // it.
        RefundStatus::Failed => {
            refund.status = status;
            refund.settled_at = Some(now);
            record.record(now, TimelineEvent::RefundFailed { amount });
        }
    }
    refund_receipt::issue_if_due(turn, &mut record, id);
    save(turn, &record);
    turn.emit(record.reservation.0, refund::changed(&record, id, amount, status));
}

/// Timer: polls a refund that is pending, or that succeeded a few days ago.
pub(super) fn recheck(turn: &mut Turn<'_>, payment: PaymentId, id: RefundId) {
    let Some(record) = turn.get(&PAYMENTS, &payment) else { return };
    let wanted = |status| matches!(status, RefundStatus::Pending | RefundStatus::Succeeded);
    if record.refunds.iter().any(|row| row.id == id && wanted(row.status) && row.settled_otherwise.is_none())
    {
        refund::request_at_bank(turn, &record, id);
    }
}
