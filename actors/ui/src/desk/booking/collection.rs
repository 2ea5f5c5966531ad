//! Money that is collected after the booking: payment terms, the saved card, payment links and unpaid fees.

use contracts::reservations::{
    BookedPart, Collection, PaymentRequest, RequestPayment, RequestReason, Reservation, RetryCharge, Status,
    WaiveFees,
};
use domain::{Hotel, PaymentDue};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use super::money::typed_amount;
use crate::kit::format::{self, amount};
use crate::kit::{Fields, Locale, PageContext, PageError, text};

pub(super) fn view(context: &PageContext, hotel: &Hotel, reservation: &Reservation) -> Value {
    let now = context.hotel_now;
    let price = |minor| amount(context.locale, minor, reservation.currency);
    let time = |at| format::deadline(context.locale, at, &reservation.time_zone, now);
    let terms: std::collections::BTreeSet<_> =
        reservation.parts.iter().map(|part| terms(context.locale, part)).collect();
    let request = |request: PaymentRequest| {
        let title = match request.reason {
            RequestReason::Staff => "desk-payment-requested",
            RequestReason::NoCard => "desk-due-without-card",
            RequestReason::ChargeFailed => "desk-charge-failed",
            RequestReason::AuthenticationRequired => "desk-authentication-required",
            RequestReason::NotAgreed => "desk-due-beyond-mandate",
        };
        json!({ "title": text!(context.locale, title), "amount": price(request.amount), "at": time(request.at) })
    };
    let next = reservation.scheduled_charges(now).into_iter().next();
    let charging = match reservation.collection {
        Some(Collection::Charging { amount, .. }) => Some(price(amount)),
        Some(Collection::Requested(_)) | None => None,
    };
    let is_idle = reservation.was_confirmed() && reservation.erased_at.is_none() && charging.is_none();
    let chargeable = reservation.chargeable(hotel);
    let (overdue, fees) = (reservation.overdue_at(now).min(chargeable), reservation.unpaid_fees());
    let is_limited = is_idle && reservation.card.is_some() && chargeable < reservation.totals().due;
    let can_charge = is_idle && reservation.card.is_some() && reservation.payment_request().is_some();
    let has_arrived = matches!(reservation.status(), Status::CheckedIn | Status::CheckedOut);
    let is_owed = reservation.totals().due_for_stay > 0 || (has_arrived && reservation.due_from_guest() > 0);
    json!({
        "terms": terms, "card": reservation.card.as_ref().map(|card| &card.label), "charging": charging,
        "next": next.map(|charge| json!({ "amount": price(charge.amount), "at": time(charge.at) })),
        "can_charge": is_idle && chargeable > 0, "chargeable": is_limited.then(|| price(chargeable)), "request": reservation.payment_request().map(request),
        "can_link": is_idle && is_owed && !reservation.guest.email.is_empty(),
        "overdue": (can_charge && overdue > 0).then(|| price(overdue)), "fees": (fees > 0).then(|| price(fees)),
    })
}

fn terms(locale: Locale, part: &BookedPart) -> String {
    match part.payment.due {
        PaymentDue::Now => text!(locale, "desk-payment-when-booking"),
        PaymentDue::Deposit => text!(locale, "desk-deposit-percent", percent = part.payment.percent),
        PaymentDue::Guarantee => text!(locale, "desk-card-guarantee"),
        PaymentDue::AtHotel => text!(locale, "desk-payment-at-hotel"),
    }
}

#[handler]
pub(in crate::desk) async fn send_link(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let amount = typed_amount(&context, &fields, &opened.reservation);
    if amount.is_none() && !fields.get("amount").is_empty() {
        context.flash("failed", text!(context.locale, "desk-link-amount-invalid"));
        return Ok(context.redirect(&opened.href()));
    }
    let request = RequestPayment { reservation: opened.reservation.id, amount, expect: None };
    let sent = context.client().call(&opened.desk.call, request).await;
    let text =
        |sent: Reservation| text!(context.locale, "desk-payment-link-sent-to", email = &sent.guest.email);
    let result = sent.map(text);
    opened.show_result(context, result, "")
}

#[handler]
pub(in crate::desk) async fn charge_again(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let amount = typed_amount(&context, &fields, &opened.reservation);
    if amount.is_none() && !fields.get("amount").is_empty() {
        context.flash("failed", text!(context.locale, "desk-charge-amount-invalid"));
        return Ok(context.redirect(&opened.href()));
    }
    let request = RetryCharge { reservation: opened.reservation.id, amount, expect: None };
    let call = match fields.get("once") {
        "" => opened.desk.call.clone(),
        once => opened.desk.call.with_key("desk charge", &opened.href(), once),
    };
    let started = context.client().call(&call, request).await;
    let text = text!(context.locale, "desk-charge-pending");
    opened.show_result(context, started.map(|_| text), "")
}

#[handler]
pub(in crate::desk) async fn waive(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = WaiveFees { reservation: opened.reservation.id, expect: None };
    let waived = context.client().call(&opened.desk.call, request).await;
    let result = waived.map(|_| text!(context.locale, "desk-fee-waived"));
    opened.show_result(context, result, "")
}
