//! The mail that tells a hotel of new enquiries. It has nothing that a visitor has typed, so nobody can send words or links through it.

use domain::HotelId;
use group::EffectContext;
use guest_texts::text;
use mail::Message;
use protocol::Timestamp;

use super::{MailError, Mails, hotel_address};
use crate::records::HOTELS;

impl Mails {
    pub(crate) async fn send_enquiries(
        &self,
        context: &EffectContext,
        id: HotelId,
        ordered_at: Timestamp,
    ) -> Result<(), MailError> {
        let found = context.read(move |view| view.get(&HOTELS, &id)).await;
        let found = found.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
        let Some(hotel) = found.map(|row| row.hotel) else { return Ok(()) };
        // A hotel without an address has the task on Today.
        let Some(to) = hotel_address(&hotel) else { return Ok(()) };
        let locale = guest_texts::hotel_locale(&hotel);
        let subject = format!("{} · {}", text!(locale, "hotel-enquiries-title"), hotel.name);
        let is_test = self.links.sandbox || hotel.demo;
        let message = Message {
            to,
            cc: Vec::new(),
            from: self.from.clone(),
            reply_to: None,
            subject: if is_test { text!(locale, "test-subject", subject = subject) } else { subject },
            text: format!(
                "{}\n{}/desk/{id}/enquiries\n",
                text!(locale, "hotel-enquiries"),
                self.links.root()
            ),
            html: String::new(),
            attachments: Vec::new(),
            message_id: format!("enquiries.{}.{id}@{}", ordered_at.millis(), self.links.host()),
        };
        self.deliver(&message).await
    }
}
