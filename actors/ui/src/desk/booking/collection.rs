//! Money that is collected after the booking: payment terms, the saved card, payment links and unpaid fees.

use contracts::reservations::{
    Collection, PaymentRequest, RequestPayment, RequestReason, Reservation, RetryCharge, RoomGroup, WaiveFees,
};
use domain::PaymentDue;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use super::money::typed_amount;
use crate::context::{Fields, PageContext};
use crate::error::PageError;
use crate::format::{self, amount};

pub(super) fn view(context: &PageContext, reservation: &Reservation) -> Value {
    let now = context.hotel_now;
    let price = |minor| amount(context.locale, minor, reservation.currency);
    let time = |at| format::deadline(context.locale, at, &reservation.time_zone, now);
    let terms: std::collections::BTreeSet<_> = reservation.groups.iter().map(terms).collect();
    let request = |request: PaymentRequest| {
        let title = match request.reason {
            RequestReason::Staff => "Payment requested",
            RequestReason::NoCard => "A payment is due, and no card is saved",
            RequestReason::ChargeFailed => "The card could not be charged",
            RequestReason::AuthenticationRequired => "The guest’s bank requires 3-D Secure",
        };
        json!({ "title": title, "amount": price(request.amount), "at": time(request.at) })
    };
    let next = reservation.scheduled_charges(now).into_iter().next();
    let charging = match reservation.collection {
        Some(Collection::Charging { amount, .. }) => Some(price(amount)),
        Some(Collection::Requested(_)) | None => None,
    };
    let is_idle = reservation.was_confirmed() && reservation.erased_at.is_none() && charging.is_none();
    let (overdue, fees) = (reservation.overdue_at(now), reservation.unpaid_fees());
    let can_charge = is_idle && reservation.card.is_some() && reservation.payment_request().is_some();
    json!({
        "terms": terms, "card": reservation.card.as_ref().map(|card| &card.label), "charging": charging,
        "next": next.map(|charge| json!({ "amount": price(charge.amount), "at": time(charge.at) })),
        "request": reservation.payment_request().map(request),
        "can_link": is_idle && reservation.totals().due_for_stay > 0 && !reservation.guest.email.is_empty(),
        "overdue": (can_charge && overdue > 0).then(|| price(overdue)), "fees": (fees > 0).then(|| price(fees)),
    })
}

fn terms(group: &RoomGroup) -> String {
    match group.payment.due {
        PaymentDue::Now => "Payment when booking".to_owned(),
        PaymentDue::Deposit => format!("Deposit of {} %", group.payment.percent),
        PaymentDue::Guarantee => "Card guarantee".to_owned(),
        PaymentDue::AtHotel => "Payment at the hotel".to_owned(),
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
        context.flash("failed", "No link was sent. Please enter the amount as a number, for example 50.");
        return Ok(context.redirect(&opened.href()));
    }
    let request = RequestPayment { reservation: opened.reservation.id, amount };
    let sent = context.site.dependencies.client.call(&opened.desk.call, request).await;
    let text = |sent: Reservation| format!("The payment link is on its way to {}.", sent.guest.email);
    opened.show_result(context, sent.map(text), "")
}

#[handler]
pub(in crate::desk) async fn charge_again(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = RetryCharge { reservation: opened.reservation.id };
    let started = context.site.dependencies.client.call(&opened.desk.call, request).await;
    let text = "The card is being charged. Reload this page to see the result.";
    opened.show_result(context, started.map(|_| text.to_owned()), "")
}

#[handler]
pub(in crate::desk) async fn waive(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = WaiveFees { reservation: opened.reservation.id };
    let waived = context.site.dependencies.client.call(&opened.desk.call, request).await;
    opened.show_result(context, waived.map(|_| "The fee has been waived.".to_owned()), "")
}
