//! The data of a credit note, for the PDF document.

use contracts::payments::{BankMode, Receipt, RefundReason, Refusal};
use contracts::reservations::BookingNumber;
use domain::TaxAmount;
use serde_json::{Value, json};

use crate::receipt::{hotel, instant, method_key, reason_key, reason_text};
use crate::state::{CreditNoteRow, Record, credit_note_number, receipt_number};

/// The credit note with this number.
pub(crate) fn credit_note(record: &Record, number: &str) -> Result<Receipt, Refusal> {
    let note = record.credit_notes.iter().find(|note| credit_note_number(note.number) == number);
    let note = note.ok_or(Refusal::NoSuchCreditNote)?;
    let (Some(receipt), Some(paid_at), Some(payable)) =
        (record.receipt, record.succeeded_at, &record.payable)
    else {
        return Err(Refusal::NoReceipt);
    };
    let refund = record.refunds.iter().find(|refund| refund.id == note.refund);
    let currency = payable.amount.currency.code();
    let data = json!({
        "number": number,
        "receipt": {"number": receipt_number(receipt), "issued_at": instant(paid_at)},
        "reverses": note.reverses.map(credit_note_number).unwrap_or_default(),
        "hotel": hotel(payable),
        "guest_name": payable.guest_name,
        "of_other_guest": record.is_of_other_guest(),
        "booking": {
            "number": BookingNumber::from(record.reservation).to_string(),
            "room": format!("{}, {}", payable.rooms_text(), payable.plan_name),
            "check_in": payable.check_in.to_string(),
            "check_out": payable.check_out.to_string(),
        },
        "reason": refund.map(|refund| reason_text(&refund.reason)).unwrap_or_default(),
        "reason_key": refund.map(|refund| reason_key(&refund.reason)).unwrap_or_default(),
        "credit": {"amount": note.amount, "currency": currency},
        "taxes": taxes(record, note, &payable.taxes),
        "method": record.method_name().unwrap_or_else(|| "Card".to_owned()),
        "method_key": method_key(record),
        "test": record.mode.is_none_or(BankMode::is_test),
        "issued_at": instant(note.issued_at),
        "time_zone": payable.time_zone,
    });
    Ok(Receipt {
        number: number.to_owned(),
        data_json: data.to_string(),
        guest_name: payable.guest_name.clone(),
        guest_email: payable.guest_email.clone(),
        hotel: payable.hotel,
    })
}

/// The taxes in the credited amount. A change names those of the nights that it gave up. Otherwise they are a share of what earlier
/// credit notes have left of the receipt, so that the shares of a payment that is refunded in parts add up to the taxes of the
/// receipt. A cancellation returns tourist taxes first, because they are not part of its fee. So does a correction,
/// because they are paid last.
fn taxes(record: &Record, note: &CreditNoteRow, taxes: &[TaxAmount]) -> Vec<Value> {
    let original = note.reverses.unwrap_or(note.number);
    let notes = || record.credit_notes.iter().filter(|earlier| earlier.number <= original);
    let stands = |one: &&CreditNoteRow| {
        one.reverses.is_none() && notes().all(|other| other.reverses != Some(one.number))
    };
    let (mut left, mut left_total, mut credited) = (taxes.to_vec(), record.captured, Vec::new());
    for note in notes().filter(stands) {
        let refund = record.refunds.iter().find(|refund| refund.id == note.refund);
        if let Some(named) = refund.and_then(|refund| refund.taxes.as_ref()) {
            named.iter().for_each(|tax| tax.clone().add_to(&mut left, -1));
            credited.clone_from(named);
            left_total -= note.amount;
            continue;
        }
        let reason = refund.map(|refund| &refund.reason);
        let has_order = matches!(reason, Some(RefundReason::Cancelled | RefundReason::Correction));
        let goes_first = |tax: &TaxAmount| has_order && tax.is_tourist_tax;
        let first_left: i64 =
            left.iter().filter(|tax| goes_first(tax)).map(|tax| tax.amount).sum::<i64>().max(0);
        let first = note.amount.min(first_left);
        credited.clear();
        for tax in &mut left {
            let (part, whole) = if goes_first(tax) {
                (first, first_left)
            } else {
                (note.amount - first, left_total - first_left)
            };
            let share = tax.share(part, whole);
            (tax.amount, tax.base) = (tax.amount - share.amount, tax.base - share.base);
            credited.push(share);
        }
        left_total -= note.amount;
    }
    credited.iter().filter(|tax| (tax.amount, tax.base) != (0, 0)).map(guest_texts::tax_data).collect()
}
