//! The texts of receipts and refund receipts, as the issuing turn stores them.

use guest_texts::issued::{RECEIPT, REFUND_RECEIPT, text};

use crate::state::Record;
use crate::{receipt, refund_receipt};

/// The text of the `nth` document of a payment, as in [`TEXTS`](crate::state::TEXTS); `None` if there is no such document.
pub(crate) fn compose(record: &Record, nth: u32) -> Option<String> {
    Some(match nth.checked_sub(1) {
        None => text(RECEIPT, &receipt::data(record)?),
        Some(index) => {
            text(REFUND_RECEIPT, &refund_receipt::data(record, record.refund_receipts.get(index as usize)?)?)
        }
    })
}
