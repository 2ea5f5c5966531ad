//! The daily mail with the emergency list. The list is read when the mail is sent, so the outbox has no guest's data.

use domain::HotelId;
use group::{EffectContext, Failure};
use guest_texts::text;
use mail::{Attachment, Message};
use protocol::Timestamp;

use super::{MailError, Mails, TIMEOUT, hotel_address};
use crate::records::HOTELS;
use crate::reports::emergency_list;

/// A mail that has waited so long is dropped, because the next one is due. Effects that were held for a week send one list.
const WAIT_SECS_MAX: i64 = 24 * 3600;

impl Mails {
    pub(crate) async fn send_emergency_list(
        &self,
        context: &EffectContext,
        id: HotelId,
        ordered_at: Timestamp,
    ) -> Result<(), MailError> {
        let found = context.read(move |view| {
            let hotel = view.get(&HOTELS, &id)?.hotel;
            if hotel.emergency_list_time.is_none() || view.now() >= ordered_at.plus_secs(WAIT_SECS_MAX) {
                return None;
            }
            let list = emergency_list::read(view, &hotel, guest_texts::hotel_locale(&hotel));
            Some((hotel, list, crate::frame::clock::now_in(view, id)))
        });
        let found = found.await.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
        let Some((hotel, list, now)) = found else { return Ok(()) };
        let to = hotel_address(&hotel)
            .ok_or_else(|| MailError::Permanent("the hotel has no valid mail address".to_owned()))?;
        let call = context.call(TIMEOUT).await;
        let call = call.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
        let bytes = context.client.call(&call, list.document()).await.map_err(|failure| match failure {
            Failure::Refused(refusal) => {
                MailError::Permanent(format!("the template of the emergency list: {refusal}"))
            }
            failure => MailError::Transient(failure.to_string()),
        })?;
        let locale = guest_texts::hotel_locale(&hotel);
        let at = guest_texts::instant(locale, now.millis(), &hotel.time_zone);
        let subject = format!("{} · {} · {at}", text!(locale, "emergency-title"), hotel.name);
        let is_test = self.links.sandbox || hotel.demo;
        let message = Message {
            to,
            cc: Vec::new(),
            from: self.from.clone(),
            reply_to: None,
            subject: if is_test { text!(locale, "test-subject", subject = subject) } else { subject },
            text: format!("{}\n\n{}\n", text!(locale, "emergency-mail"), text!(locale, "emergency-privacy")),
            html: String::new(),
            attachments: vec![Attachment {
                name: list.file_name,
                content_type: "application/pdf".into(),
                bytes,
            }],
            message_id: format!("emergency-list.{}.{id}@{}", ordered_at.millis(), self.links.host()),
        };
        self.deliver(&message).await
    }
}
