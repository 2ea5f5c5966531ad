//! The differences from the bank that wait for staff.

use contracts::payments::{FindingDetails, FindingKind, RequestRefund, ResolveFinding};
use contracts::reservations::BookingNumber;
use contracts::scope;
use domain::PaymentId;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::Desk;
use super::outcome;
use crate::kit::{Fields, Form, PageContext, PageError, format, text};

#[derive(Serialize)]
pub(super) struct ShownFinding {
    payment: String,
    /// The guest, the number of the booking and the amount, as far as they are known.
    subject: String,
    /// `None` if the booking may not exist.
    href: Option<String>,
    text: String,
    /// The bank's id of the payment.
    intent: Option<String>,
    can_be_refunded: bool,
}

pub(super) fn view(context: &PageContext, desk: &Desk, details: &FindingDetails) -> ShownFinding {
    let locale = context.locale;
    let finding = &details.finding;
    let is_lost = finding.kind == FindingKind::BookingLost;
    let key = match finding.kind {
        FindingKind::PaymentMissing | FindingKind::PaymentLost | FindingKind::ReservationDiffers => {
            "desk-finding-payment-missing"
        }
        FindingKind::ChargedTwice => "desk-finding-charged-twice",
        FindingKind::BookingLost => "desk-finding-booking-lost",
        FindingKind::CancellationLost => "desk-finding-cancellation-lost",
        FindingKind::ChangeLost => "desk-finding-change-lost",
    };
    let parts = [
        details.payable.as_ref().map(|payable| payable.guest_name.clone()),
        Some(BookingNumber::from(finding.reservation).to_string()),
        details.captured.map(|sum| format::money(locale, sum)),
    ];
    ShownFinding {
        payment: finding.payment.to_string(),
        subject: parts.into_iter().flatten().collect::<Vec<_>>().join(" · "),
        href: (!is_lost).then(|| desk.href(&format!("/bookings/{}", finding.reservation))),
        text: text!(locale, key),
        intent: details.intent.clone(),
        can_be_refunded: is_lost && details.captured.is_some_and(|sum| sum.amount > details.refunded),
    }
}

#[derive(Clone, Input)]
struct Resolution {
    payment: PaymentId,
    #[input(Text<1, 200>)]
    note: String,
}

#[derive(Clone, Input)]
struct LostPayment {
    payment: PaymentId,
}

#[handler]
pub(super) async fn resolve(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let Resolution { payment, note } = Form::of_button(&context, &fields)?;
    let result = context.client().call(&desk.call, ResolveFinding { payment, note }).await;
    let done = result.map(|_| text!(context.locale, "desk-saved"));
    outcome::redirect(&mut context, done, &desk.href(""))
}

/// Refunds all that is left, so that a form that is posted twice refunds once. This ends the finding.
#[handler]
pub(super) async fn refund(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::REFUNDS_WRITE).await?;
    let LostPayment { payment } = Form::of_button(&context, &fields)?;
    let reason = text!(context.locale, "desk-finding-refund-reason");
    let request = RequestRefund { payment, amount: None, reason, method: None, expect: None };
    let result = context.client().call(&desk.call, request).await;
    let done = result.map(|_| text!(context.locale, "desk-finding-refunded"));
    outcome::redirect(&mut context, done, &desk.href(""))
}
