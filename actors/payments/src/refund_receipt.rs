//! The data of a refund receipt, for the PDF document. It states no tax.

use contracts::payments::{Receipt, Refusal};
use group::View;
use serde_json::{Value, json};

use crate::receipt::{instant, method_key, reason_key, reason_text, stored_text, with_booking};
use crate::state::{Record, RefundReceiptRow, receipt_number, refund_receipt_number};

/// The refund receipt with this number.
pub(crate) fn refund_receipt(view: &View<'_>, record: &Record, number: &str) -> Result<Receipt, Refusal> {
    let numbered =
        (1..).zip(&record.refund_receipts).find(|(_, note)| refund_receipt_number(note.number) == number);
    let (nth, note) = numbered.ok_or(Refusal::NoSuchRefundReceipt)?;
    let (Some(data), Some(payable)) = (data(record, note), &record.payable) else {
        return Err(Refusal::NoReceipt);
    };
    Ok(Receipt {
        number: number.to_owned(),
        data_json: data.to_string(),
        text: stored_text(view, record, nth),
        hotel: payable.hotel,
    })
}

/// `None` if the payment has no receipt.
pub(crate) fn data(record: &Record, note: &RefundReceiptRow) -> Option<Value> {
    let (receipt, paid_at, payable) = (record.receipt?, record.succeeded_at?, record.payable.as_ref()?);
    let refund = record.refunds.iter().find(|refund| refund.id == note.refund);
    let paid_out = refund.and_then(|refund| refund.settled_with);
    let method = paid_out.map(|method| method.label().to_owned()).or_else(|| record.method_name());
    let currency = payable.amount.currency.code();
    let own = json!({
        "number": refund_receipt_number(note.number),
        "receipt": {"number": receipt_number(receipt), "issued_at": instant(paid_at)},
        "reverses": note.reverses.map(refund_receipt_number).unwrap_or_default(),
        "reason": refund.map(|refund| reason_text(&refund.reason)).unwrap_or_default(),
        "reason_key": refund.map(|refund| reason_key(&refund.reason)).unwrap_or_default(),
        "credit": {"amount": note.amount, "currency": currency},
        "method": method.unwrap_or_else(|| "Card".to_owned()),
        "method_key": paid_out.map_or_else(|| method_key(record), |method| method.message().unwrap_or_default()),
        "issued_at": instant(note.issued_at),
    });
    Some(with_booking(own, record, payable))
}
