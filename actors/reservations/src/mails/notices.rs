//! The mails that tell a hotel of new enquiries, and of a [surge](crate::booking::sale::surge). They have nothing that a visitor has
//! typed, so nobody can send words or links through them.

use domain::{Hotel, HotelId};
use group::EffectContext;
use guest_texts::text;
use mail::{Address, Message};
use protocol::Timestamp;

use super::{MailError, Mails, hotel_address, marked};
use crate::records::HOTELS;

impl Mails {
    pub(crate) async fn send_enquiries(
        &self,
        context: &EffectContext,
        id: HotelId,
        ordered_at: Timestamp,
    ) -> Result<(), MailError> {
        let Some((hotel, to)) = read_recipient(context, id).await? else { return Ok(()) };
        let locale = guest_texts::hotel_locale(&hotel);
        let subject = format!("{} · {}", text!(locale, "hotel-enquiries-title"), hotel.name);
        let text =
            format!("{}\n{}/desk/{id}/enquiries\n", text!(locale, "hotel-enquiries"), self.links.root());
        let name = format!("enquiries.{}.{id}", ordered_at.millis());
        self.deliver(&self.notice(&hotel, to, subject, text, &name)).await
    }

    pub(crate) async fn send_surge(
        &self,
        context: &EffectContext,
        id: HotelId,
        since: Timestamp,
    ) -> Result<(), MailError> {
        let Some((hotel, to)) = read_recipient(context, id).await? else { return Ok(()) };
        let locale = guest_texts::hotel_locale(&hotel);
        let subject = format!("{} · {}", text!(locale, "surge-title"), hotel.name);
        let text = format!("{}\n\n{}/desk/{id}/surge\n", text!(locale, "surge-mail"), self.links.root());
        let name = format!("surge.{}.{id}", since.millis());
        self.deliver(&self.notice(&hotel, to, subject, text, &name)).await
    }

    /// A [plain](Self::plain) mail to a hotel that is not about one reservation.
    pub(super) fn notice(
        &self,
        hotel: &Hotel,
        to: Address,
        subject: String,
        text: String,
        name: &str,
    ) -> Message {
        let is_test = self.links.sandbox || hotel.demo;
        self.plain(to, marked(guest_texts::hotel_locale(hotel), subject, is_test), text, name)
    }
}

/// `None` for a hotel without an address, which has the task on Today.
async fn read_recipient(context: &EffectContext, id: HotelId) -> Result<Option<(Hotel, Address)>, MailError> {
    let row = context.read(move |view| view.get(&HOTELS, &id)).await?;
    Ok(row.and_then(|row| hotel_address(&row.hotel).map(|to| (row.hotel, to))))
}
