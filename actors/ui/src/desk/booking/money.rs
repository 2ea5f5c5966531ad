//! The guest's payments and balance: payments at the hotel, refunds, and refunds that staff pays out.

use std::time::Duration;

use contracts::payments::{
    AwaitPayment, HotelMethod, Payment, PaymentStatus, RecordPayment, Refund, RefundStatus, RequestRefund,
    SettleRefund,
};
use contracts::reservations::{GetReservation, Reservation, Status};
use domain::{Money, PaymentId};
use group::{Call, Failure};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use crate::desk::frame::Desk;
use crate::kit::format::{self, money, parse_amount};
use crate::kit::{Fields, PageContext, PageError, text};

/// How long a page waits until a payment is recorded.
const WAIT: Duration = Duration::from_secs(5);
/// The pause before a reservation is read again.
const REPORT_PAUSE: Duration = Duration::from_millis(50);

pub(super) fn view(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
    payments: Option<&[Payment]>,
) -> Value {
    let price = |amount| money(context.locale, Money::new(amount, reservation.currency));
    let is_held = reservation.status() == Status::Held;
    let (due, from_guest) = (reservation.totals().due, reservation.due_from_guest());
    let open = reservation.open_invoices().into_iter().map(|(_, open)| open);
    let first_due = [from_guest].into_iter().chain(open).find(|amount| *amount > 0).unwrap_or(0);
    let methods = HotelMethod::ALL.map(
        |method| json!({ "name": method.as_str(), "label": text!(context.locale, method_label(method)) }),
    );
    let paid = payments.unwrap_or_default().iter().filter(|payment| is_money(payment));
    let refundable = payments.unwrap_or_default().iter().filter(|payment| left(payment) > 0);
    let invoices =
        reservation.open_invoices().into_iter().filter(|(one, open)| one.is_on_account && *open > 0);
    let invoices: Vec<_> = invoices.map(|(one, open)| json!({ "id": one.invoice.id.to_string(), "number": one.invoice.number, "open": price(open), "field": format::amount_field(context.locale, open, reservation.currency) })).collect();
    json!({
        "invoices": invoices, "is_guest_due": from_guest > 0,
        "missing": payments.is_none(), "due_field": format::amount_field(context.locale, first_due, reservation.currency),
        "due": (due > 0).then(|| price(due)), "methods": methods, "once": token::random_secret("once_"),
        "is_held": is_held, "takes_card": super::card::payable(reservation).is_some(),
        "payments": paid.map(|payment| payment_view(context, desk, payment)).collect::<Vec<_>>(),
        "refundable": refundable.map(|payment| json!({
            "once": token::random_secret("once_"), "payment": payment.id.to_string(), "left": price(left(payment)),
            "amount": format::amount_field(context.locale, left(payment), reservation.currency),
            "at_hotel": is_at_hotel(payment), "receipt": payment.receipt_number,
        })).collect::<Vec<_>>(),
    })
}

/// A payment of 0 only saves a card.
fn is_money(payment: &Payment) -> bool {
    payment.amount.is_some_and(|amount| amount.amount > 0)
}

fn method_label(method: HotelMethod) -> &'static str {
    match method {
        HotelMethod::Cash => "desk-paid-in-cash",
        HotelMethod::CardTerminal => "desk-paid-with-card-terminal",
        HotelMethod::BankTransfer => "desk-paid-by-bank-transfer",
    }
}

/// How a payment was made: `Cash`, `Visa ···· 4242`.
fn method_name(context: &PageContext, payment: &Payment) -> String {
    let Some(name) = &payment.method else { return text!(context.locale, "desk-card") };
    let at_hotel = HotelMethod::ALL.into_iter().find(|method| method.label() == name);
    at_hotel.map_or_else(
        || name.clone(),
        |method| text!(context.locale, &format!("desk-method-{}", method.as_str())),
    )
}

/// The amount that can still be refunded, in minor units.
fn left(payment: &Payment) -> i64 {
    let is_paid = matches!(payment.status, PaymentStatus::Succeeded | PaymentStatus::PartiallyRefunded);
    let refunds = payment.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
    let refunded: i64 = refunds.map(|refund| refund.amount.amount).sum();
    payment.amount.filter(|_| is_paid).map_or(0, |amount| amount.amount - refunded)
}

/// Whether the hotel took the payment itself, so that it pays refunds itself too.
fn is_at_hotel(payment: &Payment) -> bool {
    HotelMethod::ALL.iter().any(|method| payment.method.as_deref() == Some(method.label()))
}

fn payment_view(context: &PageContext, desk: &Desk, payment: &Payment) -> Value {
    let (word, pill) = match payment.status {
        PaymentStatus::Processing => ("desk-in-progress", "heed"),
        PaymentStatus::RequiresAction => ("desk-waiting-for-guest-bank", "heed"),
        PaymentStatus::Succeeded => ("desk-paid", "good"),
        PaymentStatus::Failed => ("desk-failed", ""),
        PaymentStatus::PartiallyRefunded => ("desk-partly-refunded", ""),
        PaymentStatus::Refunded => ("desk-refunded", ""),
    };
    let at = payment.succeeded_at.unwrap_or(payment.created_at);
    json!({
        "amount": payment.amount.map(|amount| money(context.locale, amount)), "word": text!(context.locale, word), "pill": pill,
        "method": method_name(context, payment), "receipt": payment.receipt_number,
        "at": format::deadline(context.locale, at, &desk.hotel.time_zone, context.hotel_now),
        "refunds": payment.refunds.iter().map(|refund| refund_view(context, payment, refund)).collect::<Vec<_>>(),
        "credit_notes": payment.credit_notes.iter().map(|note| note.number.clone()).collect::<Vec<_>>(),
    })
}

fn refund_view(context: &PageContext, payment: &Payment, refund: &Refund) -> Value {
    let is_open = refund.status == RefundStatus::Failed && refund.retried_as.is_none();
    let word = match refund.status {
        RefundStatus::Pending => "desk-refund-pending",
        RefundStatus::Succeeded => "desk-refund-done",
        RefundStatus::Failed if is_open => "desk-payout-due",
        RefundStatus::Failed => "desk-replaced-by-another-refund",
    };
    json!({
        "amount": money(context.locale, refund.amount), "word": text!(context.locale, word), "how": refund.settled_otherwise,
        "settle": is_open.then(|| json!({ "payment": payment.id.to_string(), "refund": refund.id.to_string() })),
    })
}

/// Records the guest's payment at the hotel.
#[handler]
pub(in crate::desk) async fn take_payment(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let method = HotelMethod::named(fields.get("method")).ok_or(PageError::BadRequest)?;
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let Some(paid) = typed_amount(&context, &fields, &opened.reservation) else {
        context.flash("failed", text!(context.locale, "desk-payment-amount-invalid"));
        return Ok(context.redirect(&opened.href()));
    };
    let step = Money::new(paid.currency.rounding_increment(), paid.currency);
    if paid.amount % step.amount != 0 && paid.amount != opened.reservation.totals().due {
        let step = money(context.locale, step);
        context.flash("failed", text!(context.locale, "desk-amount-step-invalid", step = &step));
        return Ok(context.redirect(&opened.href()));
    }
    match record(&context, &opened.desk.call, &opened.reservation, method, paid, &fields).await? {
        Ok(()) => {
            let paid = money(context.locale, paid);
            context.flash("", text!(context.locale, "desk-payment-recorded", amount = &paid));
        }
        Err(why) => context.flash("failed", why),
    }
    Ok(context.redirect(&opened.href()))
}

/// The positive amount in the field `amount`.
pub(super) fn typed_amount(
    context: &PageContext,
    fields: &Fields,
    reservation: &Reservation,
) -> Option<Money> {
    let currency = reservation.currency;
    let typed = parse_amount(context.locale, fields.get("amount"), format::minor_digits(currency))?;
    (typed.at_least == typed.at_most && typed.at_most > 0).then(|| Money::new(typed.at_most, currency))
}

/// Records a payment, and waits until it has a receipt. The error says why there is none. A form that is sent twice
/// records one payment.
async fn record(
    context: &PageContext,
    call: &Call,
    reservation: &Reservation,
    method: HotelMethod,
    amount: Money,
    fields: &Fields,
) -> Result<Result<(), String>, PageError> {
    let mode = context.site.dependencies.bank.mode;
    let client = &context.site.dependencies.client;
    let request = RecordPayment {
        hotel: reservation.hotel,
        reservation: reservation.id,
        method,
        amount: Some(amount),
        mode,
        invoice: fields.get("invoice").parse().ok(),
    };
    let keyed = call.with_key("desk payment", &reservation.id.to_string(), fields.get("once"));
    let payment = match client.call(&keyed, request).await {
        Ok(payment) => payment,
        Err(Failure::Refused(refusal)) => return Ok(Err(wording::for_staff(context.locale, &refusal))),
        Err(Failure::KeyReused) => {
            return Ok(Err(text!(context.locale, "desk-payment-repeated")));
        }
        Err(failure) => return Err(failure.into()),
    };
    let deadline = call.deadline.min(tokio::time::Instant::now() + WAIT);
    let call = Call { deadline, ..call.clone() };
    let recorded = client.call(&call, AwaitPayment { payment, refund: None }).await?;
    Ok(match recorded.status {
        PaymentStatus::Failed => Err(text!(context.locale, "desk-amount-not-due")),
        PaymentStatus::Processing => Err(text!(context.locale, "desk-slow-answer")),
        _ => {
            await_report(context, &call, reservation, payment).await?;
            Ok(())
        }
    })
}

/// Waits until reservations has the payment, which payments reports a moment later. Otherwise the next page would still show it as due.
pub(super) async fn await_report(
    context: &PageContext,
    call: &Call,
    reservation: &Reservation,
    payment: PaymentId,
) -> Result<(), PageError> {
    let request = GetReservation { reservation: reservation.id };
    while tokio::time::Instant::now() + REPORT_PAUSE < call.deadline {
        let now = context.client().call(call, request.clone()).await?;
        if now.payments.iter().any(|received| received.id == payment) {
            break;
        }
        tokio::time::sleep(REPORT_PAUSE).await;
    }
    Ok(())
}

/// Refunds a part or all of a payment.
#[handler]
pub(in crate::desk) async fn give_refund(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let Some(amount) = typed_amount(&context, &fields, &opened.reservation) else {
        context.flash("failed", text!(context.locale, "desk-refund-amount-invalid"));
        return Ok(context.redirect(&opened.href()));
    };
    let call = opened.desk.call.with_key("desk refund", fields.get("payment"), fields.get("once"));
    let payment = fields.get("payment").parse().map_err(|_| PageError::BadRequest)?;
    let (reason, is_correction) = (fields.get("reason").to_owned(), !fields.get("correction").is_empty());
    let request = RequestRefund { payment, amount: Some(amount.amount), reason, is_correction, expect: None };
    let refunded = context.client().call(&call, request).await;
    if let Err(Failure::KeyReused) = refunded {
        context.flash("failed", text!(context.locale, "desk-refund-repeated"));
        return Ok(context.redirect(&opened.href()));
    }
    let text = text!(context.locale, "desk-amount-refunded", amount = money(context.locale, amount));
    opened.show_result(context, refunded.map(|_| text), "")
}

/// Staff has paid out a refund that the bank could not make, or that was never the bank's.
#[handler]
pub(in crate::desk) async fn settle(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = SettleRefund {
        payment: fields.get("payment").parse().map_err(|_| PageError::BadRequest)?,
        refund: fields.get("refund").parse().map_err(|_| PageError::BadRequest)?,
        note: fields.get("note").to_owned(),
        expect: None,
    };
    let settled = context.client().call(&opened.desk.call, request).await;
    let result = settled.map(|()| text!(context.locale, "desk-payout-recorded"));
    opened.show_result(context, result, "")
}
