//! The mail to a guest whose booking or payment was lost in a recovery or restore.

use contracts::payments::{Command, FindingKind, GetFinding, Refusal};
use contracts::reservations::{BookingNumber, GuestDetails};
use domain::{Money, PaymentId, RefundId};
use group::{EffectContext, Failure, Outcome};
use guest_texts::text;
use mail::Message;
use serde_json::json;

use super::{Contact, MailError, Mails, TIMEOUT, failed, marked, not_rendered, not_sent, outcome};
use crate::affected_booking;
use crate::bank::Bank;

impl Mails {
    /// Sends the notice of a loss. With `refund`, the email announces that refund.
    pub(crate) async fn loss(
        &self,
        context: &EffectContext,
        bank: &Bank,
        payment: PaymentId,
        refund: Option<(RefundId, Money)>,
    ) -> Outcome<Command> {
        outcome(self.send_loss(context, bank, payment, refund).await)
    }

    async fn send_loss(
        &self,
        context: &EffectContext,
        bank: &Bank,
        payment: PaymentId,
        refund: Option<(RefundId, Money)>,
    ) -> Result<(), MailError> {
        let call = context.call(TIMEOUT).await.map_err(|why| MailError::Transient(why.to_string()))?;
        let details = match context.client.call(&call, GetFinding { payment }).await {
            // The finding was closed long ago and has been deleted.
            Err(Failure::Refused(Refusal::NoSuchFinding)) => return Ok(()),
            details => details.map_err(failed)?,
        };
        let booking = affected_booking::booking(&context.client, &call, Some(bank), &details).await;
        let booking = booking.map_err(MailError::Transient)?;
        let Some(booking) = booking else { return Ok(()) };
        let Some(email) = booking.guest_email else { return Ok(()) };
        let (refunded, message_id) = match refund {
            Some((id, amount)) => (Some(amount), format!("{id}.refund@{}", self.domain)),
            None => (
                details.captured.filter(|captured| captured.amount <= details.refunded),
                format!("{payment}.loss@{}", self.domain),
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
        let locale = contact.locale();
        let hotel = booking.hotel_name.as_str();
        let parts = self.templates.of_mail(locale, &data);
        let message = Message {
            subject: marked(locale, text!(locale, "loss-title", hotel = hotel), &data),
            text: parts.render("loss.txt").map_err(not_rendered)?,
            html: parts.render("loss.html").map_err(not_rendered)?,
            ..self.message(&contact, message_id)?
        };
        self.mailer.send(&message).await.map_err(not_sent)
    }
}
