//! Sends a message written by staff.

use contracts::reservations::{BookingNumber, GuestMessage};
use domain::{InvoiceId, ReservationId};
use group::EffectContext;
use guest_texts::text;
use mail::Message;
use serde_json::json;

use super::{Booking, MailError, Mails, TIMEOUT, hotel_address, hotel_texts, marked, recipient_address};

impl Mails {
    pub(crate) async fn send_message(
        &self,
        context: &EffectContext,
        id: ReservationId,
        index: u16,
        invoice: Option<InvoiceId>,
    ) -> Result<(), MailError> {
        let erased = || MailError::Permanent("the message was erased".to_owned());
        let booking = Booking::read(context, id).await?.ok_or_else(erased)?;
        let written =
            booking.reservation.correspondence.messages.get(usize::from(index)).ok_or_else(erased)?;
        let to = written.to.as_deref().ok_or_else(erased)?;
        let message = match invoice {
            Some(invoice) => {
                self.invoice_message(context, invoice, Some(written)).await?.ok_or_else(erased)?
            }
            None => self.letter(context, &booking, written, to).await?,
        };
        // After a restore, another message can have the same index.
        let message_id = format!("message-{index}-{}.{id}@{}", written.at.seconds(), self.links.host());
        self.deliver(&Message { message_id, ..message }).await
    }

    /// A message without an invoice. The caller gives it its id.
    async fn letter(
        &self,
        context: &EffectContext,
        Booking { reservation, hotel }: &Booking,
        written: &GuestMessage,
        to: &str,
    ) -> Result<Message, MailError> {
        let to = recipient_address("", to)?;
        let call = context.call(TIMEOUT).await?;
        let brand = guest_texts::brand(&context.client, &call, hotel.id).await;
        let locale = guest_texts::locale(&reservation.booker.details.language);
        let subject = match written.subject.as_str() {
            "" => text!(locale, "found-title", hotel = &hotel.name),
            own => own.to_owned(),
        };
        let is_test = self.links.is_test(hotel, reservation);
        let data = json!({
            "title": subject, "test": is_test, "public_url": self.links.root(), "time_zone": hotel.time_zone, "brand": brand,
            "hotel": {"name": hotel.name, "address": hotel.address, "city": hotel.city, "country": hotel.country},
            "booking": {"number": BookingNumber::from(reservation.id).to_string()},
            "own_text": hotel_texts::lines([written.text.as_str()]),
        });
        let (text, html) = self.render(locale, &data, "message.txt", Some("message.html"))?;
        let plain = self.plain(to, marked(locale, subject, is_test), text, "");
        Ok(Message { reply_to: hotel_address(hotel), html, ..plain })
    }
}
