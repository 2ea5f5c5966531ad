//! The effects: mails to guests and hotels, with the confirmation as PDF and a calendar file.

mod description;

use std::time::Duration;

use contracts::reservations::{Command, Reservation, Status};
use domain::Hotel;
use group::{EffectContext, EffectDescription, Effects, Failure, Outcome, View};
use guest_texts::{Locale, MailTemplates, text};
use mail::{Address, Attachment, Mailer, Message, SendError};
use serde_json::Value;

use crate::documents::booking_links::BookingLinks;
use crate::documents::ics;
use crate::state::{HOTELS, RESERVATIONS};
use crate::{Effect, Occasion, Recipient, Reservations, documents};

/// The deadline for rendering the confirmation.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Why a mail was not sent.
enum MailError {
    /// A later attempt can succeed.
    Transient(String),
    /// An operator has to resolve the cause.
    Permanent(String),
}

const TEMPLATES: &[(&str, &str)] = &[
    ("booking.html", include_str!("../../templates/booking.html")),
    ("booking.txt", include_str!("../../templates/booking.txt")),
    ("cancelled.html", include_str!("../../templates/cancelled.html")),
    ("cancelled.txt", include_str!("../../templates/cancelled.txt")),
    ("cancelled_by.txt", include_str!("../../templates/cancelled_by.txt")),
    ("cancelled_money.txt", include_str!("../../templates/cancelled_money.txt")),
    ("changed.html", include_str!("../../templates/changed.html")),
    ("changed.txt", include_str!("../../templates/changed.txt")),
    ("confirmed.html", include_str!("../../templates/confirmed.html")),
    ("confirmed.txt", include_str!("../../templates/confirmed.txt")),
    ("email.txt", include_str!("../../templates/email.txt")),
    ("found.html", include_str!("../../templates/found.html")),
    ("found.txt", include_str!("../../templates/found.txt")),
    ("hotel_booking.txt", include_str!("../../templates/hotel_booking.txt")),
    ("hotel_cancelled.txt", include_str!("../../templates/hotel_cancelled.txt")),
    ("hotel_changed.txt", include_str!("../../templates/hotel_changed.txt")),
    ("hotel_confirmed.txt", include_str!("../../templates/hotel_confirmed.txt")),
    ("hotel_guest.txt", include_str!("../../templates/hotel_guest.txt")),
    ("link.html", include_str!("../../templates/link.html")),
    ("link.txt", include_str!("../../templates/link.txt")),
    ("review.html", include_str!("../../templates/review.html")),
    ("review.txt", include_str!("../../templates/review.txt")),
];

/// Sends the mails about reservations.
#[derive(Debug)]
pub struct ReservationEffects {
    links: BookingLinks,
    from: Address,
    mailer: Mailer,
    templates: MailTemplates,
    invites_to_review: bool,
}

impl ReservationEffects {
    /// `from` is the sender of the mails.
    ///
    /// # Panics
    /// If a built-in template does not compile, which the tests rule out.
    pub fn new(links: BookingLinks, from: Address, mailer: Mailer) -> Self {
        let templates = MailTemplates::new(TEMPLATES).expect("the built-in templates compile");
        Self { links, from, mailer, templates, invites_to_review: true }
    }

    /// Whether guests are invited to review their stays. An invitation that is due while they are not is never sent.
    #[must_use]
    pub fn invite_to_review(mut self, invites: bool) -> Self {
        self.invites_to_review = invites;
        self
    }
}

impl Effects<Reservations> for ReservationEffects {
    async fn perform(&self, context: &EffectContext, effect: Effect) -> Outcome<Command> {
        match self.mail(context, effect).await {
            Ok(()) => Outcome::Done,
            Err(MailError::Transient(why)) => Outcome::Retry(why),
            Err(MailError::Permanent(why)) => Outcome::Poison(why),
        }
    }

    fn is_background(&self, effect: &Effect) -> bool {
        let Effect::Mail { occasion, .. } = effect;
        // Guests wait for a link that they asked for.
        !matches!(occasion, Occasion::LinkRequested { .. } | Occasion::LinkReplaced { .. })
    }

    fn describe(&self, view: &View<'_>, effect: &Effect) -> EffectDescription {
        description::describe(view, effect)
    }
}

impl ReservationEffects {
    async fn mail(&self, context: &EffectContext, effect: Effect) -> Result<(), MailError> {
        let Effect::Mail { reservation: id, occasion, to } = effect;
        if occasion == Occasion::ReviewInvited && !self.invites_to_review {
            return Ok(());
        }
        let found = context.read(|view| {
            let reservation = view.get(&RESERVATIONS, &id)?;
            let hotel = view.get(&HOTELS, &reservation.hotel)?.hotel;
            Some(Booking { reservation, hotel })
        });
        let found = found.await.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
        let booking =
            found.ok_or_else(|| MailError::Permanent(format!("{id} or its hotel does not exist")))?;
        let Some(message) = self.message(context, &booking, occasion, to).await? else {
            return Ok(());
        };
        self.mailer.send(&message).await.map_err(|error| match error {
            SendError::Permanent(why) => MailError::Permanent(why),
            SendError::Transient(why) => MailError::Transient(why),
        })
    }

    /// The mail about an occasion; `None` if the recipient has no mail address, or if the link was replaced again or the stay was
    /// reviewed meanwhile.
    async fn message(
        &self,
        context: &EffectContext,
        booking: &Booking,
        occasion: Occasion,
        to: Recipient,
    ) -> Result<Option<Message>, MailError> {
        let Booking { reservation, hotel } = booking;
        if occasion == Occasion::ReviewInvited && reservation.review.is_some() {
            return Ok(None);
        }
        if let Occasion::LinkReplaced { number } = occasion
            && number != reservation.link
        {
            return Ok(None);
        }
        // These go to an address that nobody has verified, or to another person, so they contain nothing that a user has typed.
        let is_anonymous = matches!(occasion, Occasion::LinkReplaced { .. } | Occasion::EmailReplaced { .. });
        let guest =
            (if is_anonymous { "" } else { &reservation.guest.name }, occasion.guest_email(reservation));
        let (name, email) = match (to, &hotel.email) {
            // Staff can book for guests who have no mail address.
            (Recipient::Guest, _) if guest.1.is_empty() => return Ok(None),
            (Recipient::Guest, _) => guest,
            (Recipient::Hotel, Some(email)) => (hotel.name.as_str(), email.as_str()),
            (Recipient::Hotel, None) => return Ok(None),
        };
        let address = Address::new(name.to_owned(), email.to_owned())
            .map_err(|_| MailError::Permanent("the recipient's mail address is invalid".to_owned()))?;
        let link = match to {
            Recipient::Guest if occasion == Occasion::ReviewInvited => {
                self.links.review_link(reservation.link())
            }
            Recipient::Guest => self.links.secret_link(reservation.link()),
            Recipient::Hotel => self.links.staff_link(reservation.id),
        };
        // Hotels get their mails in English.
        let locale = match to {
            Recipient::Guest => guest_texts::locale(&reservation.details.language),
            Recipient::Hotel => Locale::DEFAULT,
        };
        let mut data = documents::data(&self.links, reservation, hotel, &link, reservation.updated_at);
        data["booking"]["meals"] = documents::meals(locale, &reservation.as_quote()).into();
        match to {
            Recipient::Guest => {
                let call = context.call(TIMEOUT).await;
                let call = call.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
                data["brand"] = guest_texts::brand(&context.client, &call, hotel.id).await;
            }
            Recipient::Hotel => {
                let stay = reservation.lead_stay();
                data["booking"]["room_type"] = stay.room_name.as_str().into();
                data["booking"]["rate_plan"] = stay.plan_name.as_str().into();
            }
        }
        if let (Occasion::StayChanged { .. }, Some(change)) = (occasion, &reservation.changes.latest) {
            data["change"] = documents::change_data(locale, reservation, change);
        }
        let parts = self.templates.of_mail(locale, &data);
        let render = |name: &str| parts.render(name).map_err(|error| MailError::Permanent(error.to_string()));
        let (kind, html, text) = match (occasion, to) {
            (Occasion::LinkReplaced { .. }, Recipient::Guest) => {
                ("link", render("link.html")?, render("link.txt")?)
            }
            (Occasion::EmailReplaced { .. }, _) => ("email", String::new(), render("email.txt")?),
            (Occasion::LinkRequested { .. }, Recipient::Guest) => {
                ("found", render("found.html")?, render("found.txt")?)
            }
            // The hotel's link contains no secret, so it is never replaced.
            (
                Occasion::LinkReplaced { .. } | Occasion::LinkRequested { .. } | Occasion::ReviewInvited,
                Recipient::Hotel,
            ) => return Ok(None),
            (Occasion::ReviewInvited, Recipient::Guest) => {
                ("review", render("review.html")?, render("review.txt")?)
            }
            (Occasion::Confirmed, Recipient::Guest) => {
                ("confirmed", render("confirmed.html")?, render("confirmed.txt")?)
            }
            (Occasion::StayChanged { .. }, Recipient::Guest) => {
                ("changed", render("changed.html")?, render("changed.txt")?)
            }
            (Occasion::StayChanged { .. }, Recipient::Hotel) => {
                ("changed-booking", String::new(), render("hotel_changed.txt")?)
            }
            (Occasion::Cancelled, Recipient::Guest) => {
                ("cancelled", render("cancelled.html")?, render("cancelled.txt")?)
            }
            (Occasion::Confirmed, Recipient::Hotel) => {
                ("new-booking", String::new(), render("hotel_confirmed.txt")?)
            }
            (Occasion::Cancelled, Recipient::Hotel) => {
                ("cancellation", String::new(), render("hotel_cancelled.txt")?)
            }
        };
        let (attachments, reply_to) = match to {
            Recipient::Guest => (
                self.attachments(context, reservation, hotel, occasion, &data).await?,
                hotel.email.as_ref().and_then(|email| Address::new(hotel.name.clone(), email.clone()).ok()),
            ),
            // An answer to the mail reaches the guest.
            Recipient::Hotel => (Vec::new(), guest_address(reservation)),
        };
        Ok(Some(Message {
            to: address,
            cc: Vec::new(),
            from: self.from.clone(),
            reply_to,
            subject: self.subject(locale, reservation, hotel, occasion, to),
            text,
            html,
            attachments,
            message_id: match occasion {
                // There is one such mail for each link.
                Occasion::LinkReplaced { number } => {
                    format!("{kind}-{number}.{}@{}", reservation.id, self.links.host())
                }
                Occasion::LinkRequested { at } => {
                    format!("{kind}-{}.{}@{}", at.seconds(), reservation.id, self.links.host())
                }
                Occasion::StayChanged { number } | Occasion::EmailReplaced { index: number } => {
                    format!("{kind}-{number}.{}@{}", reservation.id, self.links.host())
                }
                Occasion::Confirmed | Occasion::Cancelled | Occasion::ReviewInvited => {
                    format!("{kind}.{}@{}", reservation.id, self.links.host())
                }
            },
        }))
    }

    /// The attachments of a guest's mail: a calendar file and, once confirmed, the confirmation.
    async fn attachments(
        &self,
        context: &EffectContext,
        reservation: &Reservation,
        hotel: &Hotel,
        occasion: Occasion,
        data: &Value,
    ) -> Result<Vec<Attachment>, MailError> {
        let mut attachments = Vec::new();
        if matches!(occasion, Occasion::ReviewInvited | Occasion::EmailReplaced { .. }) {
            return Ok(attachments);
        }
        // The PDF of an earlier mail contains the earlier link. A new address does not get the guest's texts.
        let renews = matches!(occasion, Occasion::LinkReplaced { .. })
            && reservation.former_emails.is_empty()
            && matches!(reservation.status(), Status::Confirmed | Status::CheckedIn);
        if matches!(occasion, Occasion::Confirmed | Occasion::StayChanged { .. }) || renews {
            let call = context.call(TIMEOUT).await;
            let call = call.map_err(|unavailable| MailError::Transient(unavailable.to_string()))?;
            let rendered = documents::render_confirmation(&context.client, &call, data).await;
            let bytes = rendered.map_err(|failure| match failure {
                // A stored template does not fit the data. An operator has to correct it.
                Failure::Refused(refusal) => {
                    MailError::Permanent(format!("the template of the confirmation: {refusal}"))
                }
                failure => MailError::Transient(failure.to_string()),
            })?;
            let name = format!("{}.pdf", reservation.id);
            attachments.push(Attachment { name, content_type: "application/pdf".into(), bytes });
        }
        let bytes = ics::calendar_file(&self.links, reservation, hotel).into_bytes();
        let content_type = "text/calendar; charset=utf-8; method=PUBLISH".into();
        attachments.push(Attachment { name: format!("{}.ics", reservation.id), content_type, bytes });
        Ok(attachments)
    }

    fn subject(
        &self,
        locale: Locale,
        reservation: &Reservation,
        hotel: &Hotel,
        occasion: Occasion,
        to: Recipient,
    ) -> String {
        let (stay, name) = (reservation.dates(), &hotel.name);
        let days = format!("{} to {}", stay.check_in(), stay.check_out());
        let subject = match (occasion, to) {
            (Occasion::LinkReplaced { .. }, _) => text!(locale, "link-title", hotel = name),
            (Occasion::LinkRequested { .. }, _) => text!(locale, "found-title", hotel = name),
            (Occasion::EmailReplaced { .. }, _) => text!(locale, "email-replaced-title", hotel = name),
            (Occasion::ReviewInvited, _) => text!(locale, "review-title", hotel = name),
            (Occasion::Confirmed, Recipient::Guest) => text!(locale, "confirmed-title", hotel = name),
            (Occasion::StayChanged { .. }, Recipient::Guest) => text!(locale, "changed-title", hotel = name),
            (Occasion::Cancelled, Recipient::Guest) => text!(locale, "cancelled-title", hotel = name),
            (Occasion::Confirmed, Recipient::Hotel) => format!("New booking: {days}"),
            (Occasion::StayChanged { .. }, Recipient::Hotel) => format!("Changed booking: {days}"),
            (Occasion::Cancelled, Recipient::Hotel) => format!("Cancelled: {days}"),
        };
        if self.links.is_test(hotel) { text!(locale, "test-subject", subject = subject) } else { subject }
    }
}

/// The booking data that mails show.
struct Booking {
    reservation: Reservation,
    hotel: Hotel,
}

/// The guest's address, if the mail library accepts it.
fn guest_address(reservation: &Reservation) -> Option<Address> {
    Address::new(reservation.guest.name.clone(), reservation.guest.email.clone()).ok()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const GOLDEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/mails.txt");

    /// The text of all mails about a booking whose guest and hotel inject markup and headers. `REWRITE_GOLDENS=1` renews the
    /// golden file.
    #[test]
    fn mails_equal_the_golden_text() {
        let templates = MailTemplates::new(TEMPLATES).unwrap();
        let family = |mut data: Value| {
            data["booking"]["children"] = json!("4, 9");
            data["taxes_at_hotel"] = json!([{"name": "Kurtaxe <b>", "amount": 1_240}]);
            data
        };
        let data = |test: bool, penalty: i64, refund: Option<i64>, requests: Option<&str>, by: &str| {
            json!({
                "hotel": {"name": "Hotel <b>Sonne</b>", "address": "Lindenallee 12", "city": "Lübeck", "country": "DE",
                    "phone": "", "email": null, "check_in": "15:00", "check_out": "11:00"},
                "booking": {"number": "rsv_1", "url": "https://inn.example/bookings/rsv_1?key=abc", "status": "confirmed",
                    "guest_name": "Łukasz\nBcc: <script>", "guest_phone": null, "guest_email": "g@example.org",
                    "room_type": "Double", "rate_plan": "Flexible", "rooms": 1, "guests": 2, "check_in": "2026-12-24",
                    "check_out": "2026-12-26", "nights": 2, "requests": requests, "reference": null,
                    "arrival_time": "", "language": "German", "meals": "Breakfast included"},
                "times": {"check_in": "15:00", "check_out": "11:00"},
                "lines": [], "taxes": [], "total": {"amount": 21000, "currency": "EUR"},
                "penalty": {"amount": penalty, "currency": "EUR"},
                "refund": refund.map(|amount| json!({"amount": amount, "currency": "EUR", "status": "pending"})),
                "cancellation": {"text": "You can cancel free of charge until then.", "open": by.is_empty(), "by": by},
                "change": {
                    "paid": {"amount": 0, "currency": "EUR"}, "refund": {"amount": refund.unwrap_or(0), "currency": "EUR"},
                    "penalty": {"amount": penalty, "currency": "EUR"}, "due_at_hotel": {"amount": 0, "currency": "EUR"},
                    "text": "We will refund the difference.",
                },
                "time_zone": "Europe/Berlin", "test": test, "issued_at": "2026-11-23T12:00:00Z",
            })
        };
        let mut text = String::new();
        for (name, data) in [
            ("confirmed.txt", data(false, 0, None, None, "")),
            ("confirmed.html", data(true, 0, None, None, "")),
            ("confirmed.txt", family(data(false, 0, None, None, ""))),
            ("confirmed.html", family(data(false, 0, None, None, ""))),
            ("hotel_confirmed.txt", family(data(false, 0, None, None, ""))),
            ("changed.txt", data(false, 0, Some(4_200), None, "")),
            ("changed.html", data(true, 8_400, Some(2_100), None, "")),
            ("hotel_changed.txt", data(false, 0, Some(4_200), Some("Quiet, please."), "")),
            ("found.txt", data(false, 0, None, None, "")),
            ("review.txt", data(false, 0, None, None, "")),
            ("review.html", data(true, 0, None, None, "")),
            ("link.txt", data(false, 0, None, None, "")),
            ("link.html", data(true, 0, None, None, "")),
            ("cancelled.txt", data(false, 16_800, Some(4_200), None, "guest")),
            ("cancelled.txt", data(true, 21_000, None, None, "partner")),
            ("cancelled.html", data(false, 0, Some(21_000), None, "hotel")),
            ("cancelled.txt", data(false, 0, Some(21_000), None, "hotel")),
            ("hotel_confirmed.txt", data(false, 0, None, Some("Quiet, please."), "")),
            ("hotel_confirmed.txt", data(true, 0, None, None, "")),
            ("hotel_cancelled.txt", data(false, 16_800, Some(4_200), None, "guest")),
            ("hotel_cancelled.txt", data(false, 0, None, None, "hotel")),
        ] {
            let mail = templates.of_mail(Locale::DEFAULT, &data).render(name).unwrap();
            // Markup is escaped in HTML, and line breaks are removed in text.
            assert!(!mail.contains(if name.ends_with(".txt") { "\nBcc:" } else { "<script>" }), "{name}");
            text.push_str(&format!("======== {name}\n{mail}\n"));
        }
        if std::env::var_os("REWRITE_GOLDENS").is_some() {
            std::fs::write(GOLDEN, &text).unwrap();
        }
        assert_eq!(text, std::fs::read_to_string(GOLDEN).unwrap());
    }
}
