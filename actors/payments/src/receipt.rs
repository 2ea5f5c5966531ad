//! The data of a receipt, for the PDF document and the mail. It states no tax: only invoices do.

use contracts::payments::{BankMode, Payable, Receipt, RefundReason, Refusal};
use contracts::reservations::BookingNumber;
use group::View;
use guest_texts::Locale;
use protocol::Timestamp;
use serde_json::{Value, json};

use crate::state::{Record, TEXTS, receipt_number};

/// The receipt of a successful payment. It never changes: refunds have their own receipts, and a void is a banner across it.
pub(crate) fn receipt(view: &View<'_>, record: &Record) -> Result<Receipt, Refusal> {
    let (Some(number), Some(payable), Some(mut data)) = (record.receipt, &record.payable, data(record))
    else {
        return Err(Refusal::NoReceipt);
    };
    if record.is_voided() {
        let locale = guest_texts::locale(&payable.guest_language);
        data["void_banner"] = guest_texts::text!(locale, "banner-void").into();
    }
    Ok(Receipt {
        number: receipt_number(number),
        data_json: data.to_string(),
        text: stored_text(view, record, 0),
        hotel: payable.hotel,
    })
}

/// The text of the `nth` document of a payment, unless it was erased.
pub(crate) fn stored_text(view: &View<'_>, record: &Record, nth: u32) -> Option<String> {
    view.get(&TEXTS, &(record.id, nth)).filter(|text| !text.is_empty())
}

/// A payment's data for documents and emails; `None` if nothing was captured. A mismatched capture has no
/// receipt number.
///
/// The link to the booking is omitted, because guests pass receipts on and the link allows cancellation.
pub(crate) fn data(record: &Record) -> Option<Value> {
    let payable = record.payable.as_ref().filter(|_| record.captured > 0)?;
    let paid_at = record.succeeded_at.unwrap_or(record.created_at);
    let paid_in = record.currency()?;
    let paid_in = paid_in.code();
    let currency = payable.amount.currency.code();
    let own = json!({
        "number": record.receipt.map(receipt_number),
        "remaining": (payable.remaining > 0).then(|| json!({"amount": payable.remaining, "currency": currency})),
        "paid": {
            "amount": record.captured,
            "currency": paid_in,
            "method": record.method_name().unwrap_or_else(|| "Card".to_owned()),
            "method_key": method_key(record),
            "at": instant(paid_at),
            "value_date": record.value_date.map(|date| date.to_string()),
        },
        "issued_at": instant(paid_at),
    });
    Some(with_booking(own, record, payable))
}

/// Adds the members that a receipt and a refund receipt share.
pub(crate) fn with_booking(mut data: Value, record: &Record, payable: &Payable) -> Value {
    data["language"] = guest_texts::locale(&payable.guest_language).tag().into();
    data["invoice"] = invoice_address(record, payable).into();
    data["hotel"] = hotel(payable);
    data["guest_name"] = payable.guest_name.as_str().into();
    data["of_other_guest"] = record.is_of_other_guest().into();
    data["booking"] = json!({
        "number": BookingNumber::from(record.reservation).to_string(),
        "room": format!("{}, {}", payable.rooms_text(), payable.plan_name),
        "check_in": payable.check_in.to_string(),
        "check_out": payable.check_out.to_string(),
    });
    data["test"] = record.mode.is_none_or(BankMode::is_test).into();
    data["time_zone"] = payable.time_zone.as_str().into();
    data
}

/// RFC 3339, in UTC.
pub(crate) fn instant(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.millis()).unwrap_or_default().to_string()
}

/// The translation key for the payment method; empty for a card label or a name of the hotel, which need no translation.
pub(crate) fn method_key(record: &Record) -> &'static str {
    match record.hotel_method {
        Some(method) => method.message().unwrap_or_default(),
        None if record.method.is_none() => "method-card",
        None => "",
    }
}

/// The translation key for a refund reason; empty if the hotel wrote its own text.
pub(crate) fn reason_key(reason: &RefundReason) -> &'static str {
    match reason {
        RefundReason::Cancelled => "reason-cancelled",
        RefundReason::TooLate => "reason-too-late",
        RefundReason::BankMismatch => "reason-bank-mismatch",
        RefundReason::BookingLost => "reason-booking-lost",
        RefundReason::Changed => "reason-changed",
        RefundReason::AtBank => "reason-by-hotel",
        RefundReason::Requested(text) if text.trim().is_empty() => "reason-by-hotel",
        RefundReason::Requested(_) => "",
    }
}

/// The reason in English, or in the hotel's own words.
pub(crate) fn reason_text(reason: &RefundReason) -> String {
    match reason {
        RefundReason::Requested(text) if !text.trim().is_empty() => text.clone(),
        known => guest_texts::text!(Locale::DEFAULT, reason_key(known)),
    }
}

/// The hotel's details for documents.
fn hotel(payable: &Payable) -> Value {
    json!({
        "vat_id": payable.hotel_vat_id.as_deref().unwrap_or_default(),
        "is_vat_id": payable.hotel_vat_id.as_deref().is_some_and(guest_texts::is_vat_id),
        "name": payable.hotel_name,
        "address": payable.hotel_address,
        "city": payable.hotel_city,
        "country": payable.hotel_country,
    })
}

/// The recipient of a receipt. The address is the booker's, so another guest's receipt has none.
fn invoice_address(record: &Record, payable: &Payable) -> Option<Value> {
    let invoice = payable.invoice_address.as_ref().filter(|_| !record.is_of_other_guest())?;
    let address = invoice.address.split('\n').map(str::trim).filter(|line| !line.is_empty());
    Some(json!({
        "name": invoice.name, "address": address.collect::<Vec<_>>().join(", "),
        "vat_id": invoice.vat_id.as_deref().unwrap_or_default(),
        "is_vat_id": invoice.vat_id.as_deref().is_some_and(guest_texts::is_vat_id),
    }))
}
