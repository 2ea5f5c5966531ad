//! The operations by which staff writes to a guest.

use api_types::{id_in_path, scope};
use contracts::reservations::{self as contract, GuestMessage, SendKeys, SendMessage};
use edge::{ApiError, CreatedUnversioned, IfMatch, Json, NoContent, SignedIn};
use poem_openapi::param::{Header, Path};
use poem_openapi::{Enum, Object, OpenApi};

use crate::reservation::operations::{line, prose};
use crate::{Shared, Tag, expected_version};

pub(crate) struct Api(pub Shared);

/// An email with a text, an invoice or both.
#[derive(Object)]
struct ReservationMessageCreate {
    /// The recipient. By default the payer of the invoice, or without an invoice the guest.
    #[oai(validator(min_length = 3, max_length = 254))]
    email: Option<String>,
    /// By default it names the booking or the invoice.
    #[oai(validator(min_length = 1, max_length = 150))]
    subject: Option<String>,
    /// Plain text, with its own greeting. It can be empty if an invoice is attached.
    #[oai(validator(max_length = 3000))]
    text: String,
    /// An invoice or a credit note of the reservation, which is attached as PDF.
    #[oai(validator(max_length = 64))]
    invoice_id: Option<String>,
}

/// Whether the mail server has accepted an email. One that has `failed` is not tried again.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum ReservationMessageStatus {
    Queued,
    Sent,
    Failed,
}

/// An email that staff has written.
#[derive(Debug, Clone, Object)]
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
    pub(super) fn of(index: usize, message: GuestMessage) -> Self {
        Self {
            id: (index + 1).to_string(),
            email: message.to,
            subject: Some(message.subject).filter(|subject| !subject.is_empty()),
            text: message.text,
            invoice_number: message.invoice,
            status: match message.status {
                contract::MessageStatus::Queued => ReservationMessageStatus::Queued,
                contract::MessageStatus::Sent => ReservationMessageStatus::Sent,
                contract::MessageStatus::Failed => ReservationMessageStatus::Failed,
            },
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
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<ReservationMessageCreate>,
    ) -> Result<CreatedUnversioned<ReservationMessage>, ApiError> {
        let ReservationMessageCreate { email, subject, text, invoice_id } = new.0;
        let request = SendMessage {
            expect: expected_version(if_match.0.as_ref())?,
            reservation: id_in_path(&reservation_id)?,
            to: email.map(address).transpose()?,
            subject: line(subject, "/subject")?.unwrap_or_default(),
            text: prose(Some(text), "/text")?.unwrap_or_default(),
            invoice: invoice_id.map(|id| api_types::id_in_body(&id, "/invoice_id")).transpose()?,
        };
        let mut found = self.0.call(&caller.call(), request).await?;
        // The reply to a repeated request has no messages after an erasure.
        let message = found
            .correspondence
            .messages
            .pop()
            .ok_or_else(|| crate::problem(contract::Refusal::GuestErased))?;
        let value = ReservationMessage::of(found.correspondence.messages.len(), message);
        let location = format!("/v1/reservations/{}/messages/{}", found.id, value.id);
        Ok(CreatedUnversioned { location, value })
    }

    /// Send a guest the keys
    ///
    /// Mails the hotel's text on keys and door codes (`mail_texts`) now, or once more. Otherwise it is mailed from two days before
    /// arrival, once the stay is paid or guaranteed. Until then the night audit has the task `keys_withheld` on the day of arrival. 422 if
    /// the hotel has no such text, or the guest has no address.
    #[oai(path = "/reservations/:reservation_id/send-keys", method = "post", operation_id = "sendKeys")]
    async fn send_keys(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        self.0.call(&caller.call(), SendKeys { reservation: id_in_path(&reservation_id)?, expect }).await?;
        Ok(NoContent)
    }
}

/// Checks it like the address of a guest.
fn address(email: String) -> Result<String, ApiError> {
    Ok(api_types::Guest { name: "Guest".to_owned(), email, phone: None, language: None }.checked("")?.email)
}
