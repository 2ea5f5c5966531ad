//! Mails to guests and hotels, with the confirmation as PDF and a calendar file.

mod attachments;
mod emergency_list;
mod enquiries;
mod hotel_texts;
mod invoice;
mod occasions;
mod staff_message;
mod surge;
mod templates;

use std::time::Duration;

use contracts::reservations::Reservation;
use domain::{Hotel, ReservationId};
use group::EffectContext;
use guest_texts::{Locale, MailTemplates, text};
use mail::{Address, Mailer, Message, SendError};
use serde_json::json;

pub use self::hotel_texts::preview_mail;
pub(crate) use self::invoice::InvoiceMail;
use self::templates::TEMPLATES;
use crate::documents::booking_links::BookingLinks;
use crate::documents::rooms::Reader;
use crate::records::{HOTELS, RESERVATIONS};
use crate::{Occasion, Recipient, documents};

/// The deadline for rendering the confirmation.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Why a mail was not sent.
pub(crate) enum MailError {
    /// A later attempt can succeed.
    Transient(String),
    /// An operator has to resolve the cause.
    Permanent(String),
}

/// Sends the mails about reservations.
#[derive(Debug)]
pub struct Mails {
    links: BookingLinks,
    from: Address,
    mailer: Mailer,
    templates: MailTemplates,
    invites_to_review: bool,
}

impl Mails {
    /// `from` is the sender of the mails.
    ///
    /// # Panics
    /// If a built-in template does not compile, which the tests rule out.
    pub fn new(links: BookingLinks, from: Address, mailer: Mailer) -> Self {
        let templates = MailTemplates::new(TEMPLATES).expect("the built-in templates compile");
        Self { links, from, mailer, templates, invites_to_review: true }
    }

    /// Sets whether guests are invited to review their stays. Invitations that fall due while this is off are
    /// never sent.
    #[must_use]
    pub fn invite_to_review(mut self, invites: bool) -> Self {
        self.invites_to_review = invites;
        self
    }
}

impl Mails {
    pub(crate) async fn send(
        &self,
        context: &EffectContext,
        id: ReservationId,
        occasion: Occasion,
        to: Recipient,
    ) -> Result<(), MailError> {
        let Some(mut booking) = Booking::read(context, id).await? else { return Ok(()) };
        if to == Recipient::Guest && !booking.reservation.may_mail_typed_texts() {
            remove_typed_texts(&mut booking.reservation);
        }
        let Some(message) = self.message(context, &booking, occasion, to).await? else {
            return Ok(());
        };
        self.deliver(&message).await
    }

    async fn deliver(&self, message: &Message) -> Result<(), MailError> {
        self.mailer.send(message).await.map_err(|error| match error {
            SendError::Permanent(why) => MailError::Permanent(why),
            SendError::Transient(why) => MailError::Transient(why),
        })
    }

    /// The mail about an occasion; `None` if the recipient has no mail address, or if the mail is outdated.
    async fn message(
        &self,
        context: &EffectContext,
        booking: &Booking,
        occasion: Occasion,
        to: Recipient,
    ) -> Result<Option<Message>, MailError> {
        let Booking { reservation, hotel } = booking;
        let Some(form) =
            occasions::form(occasion, to).filter(|_| !occasions::is_outdated(occasion, reservation))
        else {
            return Ok(None);
        };
        let own_text = hotel_texts::of(occasion, reservation, hotel);
        let invites = match occasion {
            Occasion::ReviewInvited => self.invites_to_review && reservation.correspondence.review.is_none(),
            Occasion::RegistrationInvited => reservation.unregistered_stay().is_some(),
            Occasion::Keys { .. } => false,
            _ => true,
        };
        if !invites && own_text.is_empty() {
            return Ok(None);
        }
        let guest_name = if occasions::is_anonymous(occasion) { "" } else { &reservation.booker.guest.name };
        let (name, email) = match to {
            Recipient::Guest => (guest_name, occasion.guest_email(reservation)),
            Recipient::Hotel => (hotel.name.as_str(), hotel.email.as_deref()),
        };
        // Staff can book for guests who have no mail address.
        let Some(email) = email else { return Ok(None) };
        let address = Address::new(name.to_owned(), email.to_owned())
            .map_err(|_| MailError::Permanent("the recipient's mail address is invalid".to_owned()))?;
        let link = match to {
            Recipient::Guest if occasion == Occasion::ReviewInvited => {
                self.links.review_link(reservation.link())
            }
            Recipient::Guest if occasion == Occasion::RegistrationInvited => {
                self.links.registration_link(reservation.link())
            }
            // The address is not verified yet, so it gets no link.
            Recipient::Guest if matches!(occasion, Occasion::EmailCode { .. }) => String::new(),
            Recipient::Guest => self.links.secret_link(reservation.link()),
            Recipient::Hotel => self.links.staff_link(hotel.id, reservation.id),
        };
        let reader = match to {
            Recipient::Guest => Reader {
                locale: guest_texts::locale(&reservation.booker.details.language),
                translations: Some(hotel),
            },
            Recipient::Hotel => Reader { locale: guest_texts::hotel_locale(hotel), translations: None },
        };
        let locale = reader.locale;
        let mut data =
            documents::data_for(reader, &self.links, reservation, hotel, &link, reservation.updated_at);
        let is_unproven = to == Recipient::Guest && !reservation.may_mail_typed_texts();
        data["is_anonymous"] = (is_unproven || occasions::is_anonymous(occasion)).into();
        if to == Recipient::Guest {
            let call = context.call(TIMEOUT).await;
            let call = call.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
            data["brand"] = guest_texts::brand(&context.client, &call, hotel.id).await;
        }
        if let (Occasion::StayChanged { .. }, Some(change)) = (occasion, &reservation.changes.latest) {
            data["change"] = documents::change::data(reader, reservation, change);
        }
        if let (Occasion::EmailCode { .. }, Some(until)) = (occasion, reservation.hold_expires_at()) {
            let until = guest_texts::instant(locale, until.millis(), &hotel.time_zone);
            data["code"] = json!({"digits": occasions::code(reservation), "until": until});
        }
        if let (Occasion::PaymentRequested { .. }, Some(request)) = (occasion, reservation.payment_request())
        {
            data["request"] = json!({
                "amount": request.amount, "currency": reservation.currency.code(), "reason": request.reason.as_str(),
                "card": reservation.dues.card.as_ref().map_or("", |card| card.label.as_str()),
                "transfer": guest_texts::transfer_rows(locale, reservation),
            });
        }
        if let Occasion::Dispute { state, .. } = occasion {
            data["dispute"] = dispute_data(locale, state, &hotel.time_zone);
        }
        if let Occasion::RefundAtBank { amount, .. } = occasion {
            data["bank_refund"] = json!({"amount": amount.amount, "currency": amount.currency.code()});
        }
        let subject = occasions::subject(locale, reservation, hotel, occasion, to, invites);
        data["title"] = subject.as_str().into();
        data["own_text"] = own_text.into();
        data["invites"] = invites.into();
        let parts = self.templates.of_mail(locale, &data);
        let render = |name: &str| parts.render(name).map_err(|error| MailError::Permanent(error.to_string()));
        let text = render(form.text)?;
        let html = form.html.map(render).transpose()?.unwrap_or_default();
        let (attachments, reply_to) = match to {
            Recipient::Guest => {
                (self.attachments(context, reservation, hotel, occasion, &data).await?, hotel_address(hotel))
            }
            // Replies go to the guest.
            Recipient::Hotel => (Vec::new(), guest_address(reservation)),
        };
        Ok(Some(Message {
            to: address,
            cc: Vec::new(),
            from: self.from.clone(),
            reply_to,
            subject: if self.links.is_test(hotel, reservation) {
                text!(locale, "test-subject", subject = subject)
            } else {
                subject
            },
            text,
            html,
            attachments,
            message_id: format!(
                "{}.{}@{}",
                occasions::message_name(form.kind, occasion, reservation),
                reservation.id,
                self.links.host()
            ),
        }))
    }
}

/// The booking data that mails show.
struct Booking {
    reservation: Reservation,
    hotel: Hotel,
}

impl Booking {
    /// `None` for a hold that retention has deleted.
    async fn read(context: &EffectContext, id: ReservationId) -> Result<Option<Self>, MailError> {
        let found = context.read(move |view| {
            let reservation = view.get(&RESERVATIONS, &id)?;
            let hotel = view.get(&HOTELS, &reservation.hotel)?.hotel;
            Some(Self { reservation, hotel })
        });
        found.await.map_err(|unavailable| MailError::Transient(unavailable.to_string()))
    }
}

fn dispute_data(locale: Locale, state: contracts::payments::DisputeState, zone: &str) -> serde_json::Value {
    let respond_by = state.respond_by.map(|at| guest_texts::instant(locale, at.millis(), zone));
    json!({
        "amount": state.amount.amount, "currency": state.amount.currency.code(), "status": state.status.into_str(),
        "is_inquiry": state.is_inquiry, "respond_by": respond_by.unwrap_or_default(),
    })
}

/// Removes the text that the guest entered. This happens before rendering, so that no template, header or
/// attachment can show it.
fn remove_typed_texts(reservation: &mut Reservation) {
    reservation.booker.guest.name.clear();
    (reservation.booker.guest.phone, reservation.booker.requests, reservation.booker.reference) =
        (None, None, None);
    reservation.booker.details.invoice = None;
    reservation.stays.iter_mut().for_each(|stay| stay.guest_name = None);
}

/// The guest's address, if the mail library accepts it.
fn guest_address(reservation: &Reservation) -> Option<Address> {
    Address::new(reservation.booker.guest.name.clone(), reservation.booker.guest.email.clone()?).ok()
}

/// The hotel's address, for the replies of guests.
fn hotel_address(hotel: &Hotel) -> Option<Address> {
    Address::new(hotel.name.clone(), hotel.email.clone()?).ok()
}
