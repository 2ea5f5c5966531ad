//! The daily mail with the emergency list. The list is read when the mail is sent, so the outbox has no guest's data.

use domain::HotelId;
use group::EffectContext;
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
        let due = context.read(move |view| {
            let hotel = view.get(&HOTELS, &id)?.hotel;
            if hotel.emergency_list_time.is_none() || view.now() >= ordered_at.plus_secs(WAIT_SECS_MAX) {
                return None;
            }
            let list = emergency_list::read(view, &hotel, guest_texts::hotel_locale(&hotel));
            Some((hotel, list, crate::frame::clock::now_in(view, id)))
        });
        let Some((hotel, list, now)) = due.await? else { return Ok(()) };
        let to = hotel_address(&hotel)
            .ok_or_else(|| MailError::Permanent("the hotel has no valid mail address".to_owned()))?;
        let call = context.call(TIMEOUT).await?;
        let rendered = context.client.call(&call, list.document()).await;
        let bytes = rendered.map_err(|failure| MailError::from_pdf("emergency list", failure))?;
        let locale = guest_texts::hotel_locale(&hotel);
        let at = guest_texts::instant(locale, now.millis(), &hotel.time_zone);
        let subject = format!("{} · {} · {at}", text!(locale, "emergency-title"), hotel.name);
        let text = format!("{}\n\n{}\n", text!(locale, "emergency-mail"), text!(locale, "emergency-privacy"));
        let name = format!("emergency-list.{}.{id}", ordered_at.millis());
        let attachments =
            vec![Attachment { name: list.file_name, content_type: "application/pdf".into(), bytes }];
        self.deliver(&Message { attachments, ..self.notice(&hotel, to, subject, text, &name) }).await
    }
}
