//! Issues credit notes for refunds.
//!
//! A successful refund gets a credit note in the same turn. If the refund later fails, a second credit note
//! reverses the first. A payment's credit notes therefore always add up to the refunded total, receipts never
//! change, and no number is withdrawn.

use contracts::payments::RefundStatus;
use domain::RefundId;

use super::{T, store_text};
use crate::numbers;
use crate::state::{CreditNoteRow, LAST_CREDIT_NOTE, Record};

/// Issues the credit note that the status of this refund requires, if it is missing. Called after each change of a status, before
/// the payment is saved.
pub(super) fn issue_if_due(turn: &mut T<'_>, record: &mut Record, id: RefundId) {
    // A mismatched capture has no receipt to credit.
    let (Some(hotel), Some(_)) = (record.hotel(), record.receipt) else { return };
    let Some(refund) = record.refunds.iter().find(|refund| refund.id == id) else { return };
    let valid = record.valid_credit_note(id).map(|note| (note.number, note.amount));
    let (amount, reverses) = match (refund.status, valid) {
        (RefundStatus::Succeeded, None) => (refund.amount, None),
        (RefundStatus::Pending | RefundStatus::Failed, Some((number, amount))) => (amount, Some(number)),
        (RefundStatus::Succeeded, Some(_)) | (RefundStatus::Pending | RefundStatus::Failed, None) => return,
    };
    let number = numbers::issue(turn, &LAST_CREDIT_NOTE, hotel);
    record.credit_notes.push(CreditNoteRow { number, refund: id, amount, issued_at: turn.now(), reverses });
    store_text(turn, record);
}
