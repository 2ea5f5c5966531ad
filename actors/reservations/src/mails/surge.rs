//! The mail that tells a hotel of a [surge](crate::booking::sale::surge). It has no text of a visitor.

use domain::HotelId;
use group::EffectContext;
use guest_texts::text;
use mail::Message;
use protocol::Timestamp;

use super::{MailError, Mails, hotel_address};
use crate::records::HOTELS;

impl Mails {
    pub(crate) async fn send_surge(
        &self,
        context: &EffectContext,
        id: HotelId,
        since: Timestamp,
    ) -> Result<(), MailError> {
        let found = context.read(move |view| view.get(&HOTELS, &id).map(|row| row.hotel));
        let found = found.await.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
        let Some(hotel) = found else { return Ok(()) };
        // A hotel without an address has the task on Today.
        let Some(to) = hotel_address(&hotel) else { return Ok(()) };
        let locale = guest_texts::hotel_locale(&hotel);
        let subject = format!("{} · {}", text!(locale, "surge-title"), hotel.name);
        let is_test = self.links.sandbox || hotel.demo;
        let message = Message {
            to,
            cc: Vec::new(),
            from: self.from.clone(),
            reply_to: None,
            subject: if is_test { text!(locale, "test-subject", subject = subject) } else { subject },
            text: format!("{}\n\n{}/desk/{id}/surge\n", text!(locale, "surge-mail"), self.links.root()),
            html: String::new(),
            attachments: Vec::new(),
            message_id: format!("surge.{}.{id}@{}", since.millis(), self.links.host()),
        };
        self.deliver(&message).await
    }
}
