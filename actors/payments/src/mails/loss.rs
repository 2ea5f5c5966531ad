//! The mail to a guest whose booking or payment was lost in a recovery or restore.

use contracts::payments::{FindingKind, GetFinding, Refusal};
use contracts::reservations::{BookingNumber, GuestDetails};
use domain::{Money, PaymentId, RefundId};
use group::{EffectContext, Failure};
use guest_texts::text;
use serde_json::json;

use super::{Contact, Mails, TIMEOUT};
use crate::affected_booking;
use crate::attempt::EffectError;
use crate::bank::Bank;

impl Mails {
    /// Sends the notice of a loss. With `refund`, the email announces that refund.
    pub(crate) async fn loss(
        &self,
        context: &EffectContext,
        bank: &Bank,
        payment: PaymentId,
        refund: Option<(RefundId, Money)>,
    ) -> Result<(), EffectError> {
        let call = context.call(TIMEOUT).await?;
        let details = match context.client.call(&call, GetFinding { payment }).await {
            // The finding was closed long ago and has been deleted.
            Err(Failure::Refused(Refusal::NoSuchFinding)) => return Ok(()),
            details => details?,
        };
        let booking = affected_booking::booking(&context.client, &call, Some(bank), &details).await;
        let booking = booking.map_err(EffectError::Transient)?;
        let Some(booking) = booking else { return Ok(()) };
        let Some(email) = booking.guest_email else { return Ok(()) };
        let (refunded, message_id) = match refund {
            Some((id, amount)) => (Some(amount), format!("{id}.refund")),
            None => (
                details.captured.filter(|captured| captured.amount <= details.refunded),
                format!("{payment}.loss"),
            ),
        };
        let money = |money: Money| json!({"amount": money.amount, "currency": money.currency.code()});
        let data = json!({
            "hotel": {"name": booking.hotel_name},
            "booking": {
                "number": BookingNumber::from(details.finding.reservation).to_string(),
                "guest_name": booking.guest_name,
                "check_in": booking.check_in.to_string(),
                "check_out": booking.check_out.to_string(),
            },
            "booking_lost": details.finding.kind == FindingKind::BookingLost,
            "paid": details.captured.map(money),
            "refunded": refunded.map(money),
            "test": bank.mode().is_test(),
        });
        let details = GuestDetails { language: booking.guest_language, ..GuestDetails::default() };
        let contact = Contact { name: booking.guest_name, email, link: None, details };
        let subject = text!(contact.locale(), "loss-title", hotel = booking.hotel_name.as_str());
        Ok(self.mailer.send(&self.message(&contact, "loss", subject, &data, message_id)?).await?)
    }
}
