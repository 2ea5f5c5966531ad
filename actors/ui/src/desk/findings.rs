//! The differences from the bank that wait for staff.

use contracts::payment_input::FindingResolve;
use contracts::payments::{
    BookedRooms, CheckRefund, Finding, FindingDetails, FindingKind, GetFinding, RequestRefund,
    ResolveFinding, rooms_text,
};
use contracts::reservations::BookingNumber;
use contracts::scope;
use domain::PaymentId;
use input::Input;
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
    /// The rooms that are held for a lost booking.
    held_rooms: Vec<String>,
    /// The form that books them again.
    book_href: Option<String>,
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
        held_rooms: held_rooms(context, desk, &details.held_rooms),
        book_href: (!details.held_rooms.is_empty())
            .then(|| desk.href(&format!("/new?replaces={}", finding.reservation))),
        payment: finding.payment.to_string(),
        subject: parts.into_iter().flatten().collect::<Vec<_>>().join(" · "),
        href: (!is_lost).then(|| desk.href(&format!("/bookings/{}", finding.reservation))),
        text: text!(locale, key),
        intent: details.intent.clone(),
        can_be_refunded: is_lost && details.captured.is_some_and(|sum| sum.amount > details.refunded),
    }
}

/// A sentence for each of the rooms that are held for a lost booking.
pub(super) fn held_rooms(context: &PageContext, desk: &Desk, held: &[BookedRooms]) -> Vec<String> {
    let locale = context.locale;
    let sentence = |one: &BookedRooms| {
        let room_type = desk.hotel.room_types.iter().find(|room_type| room_type.id == one.room_type)?;
        let rooms = rooms_text(one.rooms, &room_type.name);
        let from = format::day(locale, one.check_in);
        let to = format::day(locale, one.check_out);
        Some(text!(locale, "desk-finding-held", room = rooms, from = from, to = to))
    };
    held.iter().filter_map(sentence).collect()
}

/// Leads back to Today from a button or a link whose finding somebody has settled since.
pub(super) fn settled(context: &mut PageContext, desk: &Desk) -> Response {
    let why = text!(context.locale, "desk-finding-settled");
    context.redirect_with(&desk.href(""), "failed", why)
}

#[derive(Clone, Input)]
struct Resolution {
    payment: PaymentId,
    #[input(flatten)]
    action: FindingResolve,
}

#[handler]
pub(super) async fn resolve(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let Resolution { payment, action: FindingResolve { note } } = Form::of_button(&context, &fields)?;
    desk.act(&mut context, ResolveFinding { payment, note }, "desk-saved", &desk.href("")).await
}

/// Refunds all that is left, so that a form that is posted twice refunds once. This ends the finding.
///
/// A colleague may have booked it again since the page was shown. So the finding is read after the payment's version, and the refund
/// expects that version.
#[handler]
pub(super) async fn refund(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::REFUNDS_WRITE).await?;
    let payment = fields.of_button::<PaymentId, _>(&context, "payment")?;
    let check = CheckRefund { payment, amount: None, method: None, expect: None };
    let checked = context.client().call(&desk.call, check).await;
    let finding = context.attempt(&desk.call, GetFinding { payment }).await?;
    let is_open = |finding: Finding| finding.kind == FindingKind::BookingLost && finding.outcome.is_none();
    if !finding.is_ok_and(|details| is_open(details.finding)) {
        return Ok(settled(&mut context, &desk));
    }
    let result = match checked {
        Ok(checked) => {
            let reason = text!(context.locale, "desk-finding-refund-reason");
            let request =
                RequestRefund { payment, amount: None, reason, method: None, expect: Some(checked) };
            context.client().call(&desk.call, request).await
        }
        Err(failure) => Err(failure),
    };
    let done = result.map(|_| text!(context.locale, "desk-finding-refunded"));
    outcome::redirect(&mut context, done, &desk.href(""))
}
