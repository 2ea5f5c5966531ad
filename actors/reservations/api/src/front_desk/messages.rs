//! The operations by which staff writes to a guest.

use api_types::{Body, Scoped, id};
use contracts::reservations::{
    self as contract, GetReservation, GuestMessage, ListNotes, MessageSubject, MessageText, SendKeys,
    SendMessage,
};
use domain::input::Email;
use domain::{InvoiceId, ReservationId};
use edge::{ApiError, CreatedUnversioned, Expected, Json, NoContent, SignedIn};
use input::Input;
use poem_openapi::param::Path;
use poem_openapi::{Enum, Object, OpenApi};

use super::notes::numbered;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// An email with a text, an invoice or both.
#[derive(Input)]
struct ReservationMessageCreate {
    /// The recipient. By default the payer of the invoice, or without an invoice the guest.
    #[input(Option<Email>)]
    email: Option<String>,
    /// By default it names the booking or the invoice.
    #[input(Option<MessageSubject>)]
    subject: Option<String>,
    /// Plain text, with its own greeting. It can be empty if an invoice is attached.
    #[input(MessageText)]
    text: String,
    /// An invoice or a credit note of the reservation, which is attached as PDF.
    invoice_id: Option<InvoiceId>,
}

/// Whether the mail server has accepted an email. One that has `failed` is not tried again.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "contract::MessageStatus")]
enum ReservationMessageStatus {
    Queued,
    Sent,
    Failed,
}

/// An email that staff has written.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct ReservationMessage {
    /// Identifies it within the reservation.
    id: String,
    /// The recipient, unless their data was erased.
    email: Option<String>,
    /// The subject, if staff has written one.
    subject: Option<String>,
    /// Plain text.
    text: String,
    /// The number of the attached invoice or credit note.
    invoice_number: Option<String>,
    /// Whether it has been sent.
    status: ReservationMessageStatus,
}

impl ReservationMessage {
    pub(super) fn new(index: usize, message: GuestMessage) -> Self {
        Self {
            id: (index + 1).to_string(),
            email: message.to,
            subject: Some(message.subject).filter(|subject| !subject.is_empty()),
            text: message.text,
            invoice_number: message.invoice,
            status: message.status.into(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Write to a guest
    ///
    /// Sends an email with a text, an invoice or both. Replies go to the hotel's address. The history of the reservation lists it
    /// with its status. A reservation has at most 40 messages. Within 24 hours, a person can write to 20 addresses, and to 100 after a
    /// recent sign-in. All callers of a hotel together can write to 100, plus two for each room. Beyond that the answer is 429.
    #[oai(
        path = "/reservations/:reservation_id/messages",
        method = "post",
        operation_id = "createReservationMessage"
    )]
    async fn send(
        &self,
        #[oai(scope = "SendMessage::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<ReservationMessageCreate>,
    ) -> Result<CreatedUnversioned<ReservationMessage>, ApiError> {
        let ReservationMessageCreate { email, subject, text, invoice_id } = new.0;
        let subject = subject.unwrap_or_default();
        let request = SendMessage { expect, reservation, to: email, subject, text, invoice: invoice_id };
        let mut messages = self.0.call(&caller.call(), request).await?.correspondence.messages;
        // The reply to a repeated request has no messages after an erasure.
        let message = messages.pop().ok_or_else(|| crate::problem(contract::Refusal::GuestErased))?;
        let value = ReservationMessage::new(messages.len(), message);
        let location = format!("/v1/reservations/{reservation}/messages/{}", value.id);
        Ok(CreatedUnversioned { location, value })
    }

    /// Get a message to a guest
    ///
    /// For staff. Its `status` says whether the mail server has accepted it.
    #[oai(
        path = "/reservations/:reservation_id/messages/:message_id",
        method = "get",
        operation_id = "getReservationMessage"
    )]
    async fn get(
        &self,
        #[oai(scope = "ListNotes::SCOPE")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The message
        message_id: Path<String>,
    ) -> Result<Json<ReservationMessage>, ApiError> {
        let call = caller.call();
        // Only staff passes this query, while the owner can read the reservation too.
        self.0.call(&call, ListNotes { reservation }).await?;
        let messages = self.0.call(&call, GetReservation { reservation }).await?.correspondence.messages;
        let (index, message) = numbered(messages, &message_id)?;
        Ok(Json(ReservationMessage::new(index, message)))
    }

    /// Send a guest the keys
    ///
    /// Mails the hotel's text on keys and door codes (`mail_texts`) now, or once more. Otherwise it is mailed from two days before
    /// arrival, once the stay is paid or guaranteed. Until then the night audit has the task `keys_withheld` on the day of arrival. 422 if
    /// the hotel has no such text, or the guest has no address.
    #[oai(path = "/reservations/:reservation_id/send-keys", method = "post", operation_id = "sendKeys")]
    async fn send_keys(
        &self,
        #[oai(scope = "SendKeys::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), SendKeys { reservation, expect }).await?;
        Ok(NoContent)
    }
}
