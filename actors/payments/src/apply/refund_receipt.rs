//! Issues refund receipts for refunds.
//!
//! A successful refund gets a refund receipt in the same turn. If the refund later fails, a second refund receipt
//! reverses the first. A payment's refund receipts therefore always add up to the refunded total, receipts never
//! change, and no number is withdrawn.

use contracts::payments::RefundStatus;
use domain::RefundId;

use super::{numbering, store_text};
use crate::Turn;
use crate::state::{LAST_REFUND_RECEIPT, Record, RefundReceiptRow};

/// Issues the refund receipt that the status of this refund requires, if it is missing. Called after each change of a status, before
/// the payment is saved.
pub(super) fn issue_if_due(turn: &mut Turn<'_>, record: &mut Record, id: RefundId) {
    // A mismatched capture has no receipt to credit.
    if record.receipt.is_none() {
        return;
    }
    let Some(refund) = record.refunds.iter().find(|refund| refund.id == id) else { return };
    let valid = record.valid_refund_receipt(id).map(|note| (note.number, note.amount));
    let (amount, reverses) = match (refund.status, valid) {
        (RefundStatus::Succeeded, None) => (refund.amount, None),
        (RefundStatus::Pending | RefundStatus::Failed, Some((number, amount))) => (amount, Some(number)),
        (RefundStatus::Succeeded, Some(_)) | (RefundStatus::Pending | RefundStatus::Failed, None) => return,
    };
    let Some(number) = numbering::next(turn, &LAST_REFUND_RECEIPT, record) else { return };
    record.refund_receipts.push(RefundReceiptRow {
        number,
        refund: id,
        amount,
        issued_at: turn.now(),
        reverses,
    });
    store_text(turn, record);
}
