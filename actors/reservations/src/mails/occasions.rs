//! For each occasion: whether its mail is still sent, and its templates, data, subject and message id.

use contracts::payments::DisputeStatus;
use contracts::reservations::{BookingNumber, Reservation, Status};
use domain::{Hotel, StayMail};
use guest_texts::{Locale, text};
use language::DateStyle;
use protocol::Timestamp;
use serde_json::{Value, json};

use super::hotel_texts;
use crate::documents::rooms::Reader;
use crate::documents::{change, money};
use crate::{Occasion, Recipient};

/// Whether the reservation has changed since the mail was queued, so that it would mislead.
pub(super) fn is_outdated(occasion: Occasion, reservation: &Reservation) -> bool {
    match occasion {
        Occasion::RegistrationInvited => reservation.status() != Status::Confirmed,
        Occasion::LinkReplaced { number } => number != reservation.correspondence.link,
        Occasion::EmailCode { number } => {
            let check = reservation.booker.email_check;
            check.code.is_none() || number != check.mails || reservation.status() != Status::Held
        }
        Occasion::PaymentRequested { at } => {
            reservation.payment_request().is_none_or(|request| request.at != at)
        }
        // The release was for the address that the booking had then.
        Occasion::Keys { at } => {
            reservation.correspondence.keys_sent_at != Some(at)
                || !matches!(reservation.status(), Status::Confirmed | Status::CheckedIn)
        }
        Occasion::Overbooked { .. } => !reservation.status().takes_rooms(),
        Occasion::Offered { .. } => reservation.open_option().is_none(),
        // The confirmation would show a day use as an overnight stay.
        Occasion::Confirmed => reservation.terms.is_day_use,
        Occasion::Reinstated { .. } => reservation.terms.is_day_use || !reservation.status().takes_rooms(),
        Occasion::Cancelled => reservation.status() != Status::Cancelled,
        Occasion::ReviewInvited
        | Occasion::StayChanged { .. }
        | Occasion::LinkRequested { .. }
        | Occasion::Dispute { .. }
        | Occasion::RefundAtBank { .. }
        | Occasion::RefundFailed { .. }
        | Occasion::EmailReplaced { .. } => false,
    }
}

/// Whether the mail goes to an unverified address or to another person. If so, it contains no text entered by
/// a user.
pub(super) const fn is_anonymous(occasion: Occasion) -> bool {
    matches!(
        occasion,
        Occasion::LinkReplaced { .. } | Occasion::EmailReplaced { .. } | Occasion::EmailCode { .. }
    )
}

/// A mail's kind and templates.
pub(super) struct Form {
    /// The start of the message id.
    pub kind: &'static str,
    pub text: &'static str,
    pub html: Option<&'static str>,
}

/// `None` if this recipient gets no mail on this occasion.
pub(super) const fn form(occasion: Occasion, to: Recipient) -> Option<Form> {
    let (kind, text, html) = match (occasion, to) {
        (Occasion::LinkReplaced { .. }, Recipient::Guest) => ("link", "link.txt", Some("link.html")),
        (Occasion::EmailReplaced { .. }, _) => ("email", "email.txt", None),
        (Occasion::LinkRequested { .. }, Recipient::Guest) => ("found", "found.txt", Some("found.html")),
        (Occasion::ReviewInvited, Recipient::Guest) => ("review", "review.txt", Some("review.html")),
        (Occasion::RegistrationInvited, Recipient::Guest) => {
            ("register", "register.txt", Some("register.html"))
        }
        (Occasion::Keys { .. }, Recipient::Guest) => ("keys", "register.txt", Some("register.html")),
        (Occasion::EmailCode { .. }, Recipient::Guest) => ("code", "code.txt", Some("code.html")),
        (Occasion::PaymentRequested { .. }, Recipient::Guest) => ("pay", "pay.txt", Some("pay.html")),
        (Occasion::Offered { .. }, Recipient::Guest) => ("offer", "offer.txt", Some("offer.html")),
        (Occasion::Confirmed, Recipient::Guest) => ("confirmed", "confirmed.txt", Some("confirmed.html")),
        (Occasion::Reinstated { .. }, Recipient::Guest) => {
            ("reinstated", "confirmed.txt", Some("confirmed.html"))
        }
        (Occasion::StayChanged { .. }, Recipient::Guest) => ("changed", "changed.txt", Some("changed.html")),
        (Occasion::Cancelled, Recipient::Guest) => ("cancelled", "cancelled.txt", Some("cancelled.html")),
        (Occasion::RefundFailed { .. }, Recipient::Guest) => {
            ("refund-failed", "refund_failed.txt", Some("refund_failed.html"))
        }
        (Occasion::RefundFailed { .. }, Recipient::Hotel) => {
            ("failed-refund", "hotel_refund_failed.txt", None)
        }
        (Occasion::PaymentRequested { .. }, Recipient::Hotel) => ("unpaid", "hotel_pay.txt", None),
        (Occasion::Confirmed, Recipient::Hotel) => ("new-booking", "hotel_confirmed.txt", None),
        (Occasion::StayChanged { .. }, Recipient::Hotel) => ("changed-booking", "hotel_changed.txt", None),
        (Occasion::Cancelled, Recipient::Hotel) => ("cancellation", "hotel_cancelled.txt", None),
        (Occasion::Overbooked { .. }, Recipient::Hotel) => ("overbooked", "hotel_overbooked.txt", None),
        (Occasion::Dispute { .. }, Recipient::Hotel) => ("dispute", "hotel_dispute.txt", None),
        (Occasion::RefundAtBank { .. }, Recipient::Hotel) => ("bank-refund", "hotel_refund.txt", None),
        (
            Occasion::Overbooked { .. } | Occasion::Dispute { .. } | Occasion::RefundAtBank { .. },
            Recipient::Guest,
        ) => return None,
        // The hotel's link contains no secret, so it is never replaced.
        (
            Occasion::LinkReplaced { .. }
            | Occasion::LinkRequested { .. }
            | Occasion::ReviewInvited
            | Occasion::RegistrationInvited
            | Occasion::Offered { .. }
            | Occasion::Reinstated { .. }
            | Occasion::Keys { .. }
            | Occasion::EmailCode { .. },
            Recipient::Hotel,
        ) => return None,
    };
    Some(Form { kind, text, html })
}

/// An object with the member that only the templates of this occasion use, if they have one.
pub(super) fn data(
    occasion: Occasion,
    reader: Reader<'_>,
    reservation: &Reservation,
    hotel: &Hotel,
) -> Option<Value> {
    let instant = |at: Timestamp| guest_texts::instant(reader.locale, at.millis(), &hotel.time_zone);
    Some(match occasion {
        Occasion::StayChanged { .. } => {
            json!({"change": change::data(reader, reservation, reservation.changes.latest.as_ref()?)})
        }
        Occasion::EmailCode { .. } => {
            json!({"code": {"digits": code(reservation), "until": instant(reservation.hold_expires_at()?)}})
        }
        Occasion::PaymentRequested { .. } => {
            let request = reservation.payment_request()?;
            json!({"request": {
                "amount": request.amount, "currency": reservation.currency.code(), "reason": request.reason.as_str(),
                "card": reservation.dues.card.as_ref().map_or("", |card| card.label.as_str()),
                "transfer": guest_texts::transfer_rows(reader.locale, reservation),
            }})
        }
        Occasion::Dispute { state, .. } => json!({"dispute": {
            "amount": state.amount.amount, "currency": state.amount.currency.code(), "status": state.status.into_str(),
            "is_inquiry": state.is_inquiry, "respond_by": state.respond_by.map(instant).unwrap_or_default(),
        }}),
        Occasion::RefundAtBank { amount, .. } | Occasion::RefundFailed { amount, .. } => {
            json!({"bank_refund": money(amount.amount, amount.currency)})
        }
        _ => return None,
    })
}

/// The part of the message id before the reservation's id. It is the same for each attempt to send one mail.
pub(super) fn message_name(kind: &str, occasion: Occasion, reservation: &Reservation) -> String {
    match occasion {
        Occasion::Cancelled if reservation.reinstatements() > 0 => {
            format!("{kind}-{}", reservation.reinstatements())
        }
        Occasion::LinkReplaced { number }
        | Occasion::Reinstated { number }
        | Occasion::Overbooked { version: number }
        | Occasion::Dispute { version: number, .. }
        | Occasion::Offered { version: number } => {
            format!("{kind}-{number}")
        }
        Occasion::Keys { at } => format!("{kind}-{}", at.millis()),
        Occasion::RefundAtBank { refund, .. } | Occasion::RefundFailed { refund, .. } => {
            format!("{kind}-{refund}")
        }
        Occasion::LinkRequested { at } | Occasion::PaymentRequested { at } => {
            format!("{kind}-{}", at.seconds())
        }
        Occasion::StayChanged { number }
        | Occasion::EmailReplaced { index: number }
        | Occasion::EmailCode { number } => {
            format!("{kind}-{number}")
        }
        Occasion::Confirmed
        | Occasion::Cancelled
        | Occasion::ReviewInvited
        | Occasion::RegistrationInvited => kind.to_owned(),
    }
}

pub(super) fn subject(
    locale: Locale,
    reservation: &Reservation,
    hotel: &Hotel,
    occasion: Occasion,
    to: Recipient,
    invites: bool,
) -> String {
    let stay = reservation.dates();
    let name = &hotel.name;
    let for_hotel = |key: &str| {
        let [from, until] = [stay.check_in(), stay.check_out()]
            .map(|day| language::date(locale, day.civil(), DateStyle::Short));
        let days = text!(locale, "hotel-days", from = from, to = until);
        text!(locale, key, days = days, booking = BookingNumber::from(reservation.id).to_string())
    };
    let of_stay = |mail| hotel_texts::subject(locale, hotel, mail, invites);
    let is_room_cancelled =
        reservation.changes.latest.as_ref().is_some_and(|change| change.cancelled_room.is_some());
    match (occasion, to) {
        (Occasion::LinkReplaced { .. }, _) => text!(locale, "link-title", hotel = name),
        (Occasion::LinkRequested { .. }, _) => text!(locale, "found-title", hotel = name),
        (Occasion::EmailReplaced { .. }, _) => text!(locale, "email-replaced-title", hotel = name),
        (Occasion::ReviewInvited, _) => of_stay(StayMail::AfterDeparture),
        (Occasion::RegistrationInvited, _) => of_stay(StayMail::BeforeArrival),
        (Occasion::Keys { .. }, _) => of_stay(StayMail::Keys),
        (Occasion::Offered { .. }, _) => text!(locale, "offer-title", hotel = name),
        (Occasion::EmailCode { .. }, _) => {
            text!(locale, "code-subject", code = code(reservation), hotel = name)
        }
        (Occasion::PaymentRequested { .. }, Recipient::Guest) => text!(locale, "pay-title", hotel = name),
        (Occasion::Confirmed, Recipient::Guest) => of_stay(StayMail::Confirmation),
        (Occasion::Reinstated { .. }, _) => text!(locale, "reinstated-title", hotel = name),
        (Occasion::StayChanged { .. }, Recipient::Guest) if is_room_cancelled => {
            text!(locale, "room-cancelled-title", hotel = name)
        }
        (Occasion::StayChanged { .. }, Recipient::Guest) => text!(locale, "changed-title", hotel = name),
        (Occasion::Cancelled, Recipient::Guest) => text!(locale, "cancelled-title", hotel = name),
        (Occasion::PaymentRequested { .. }, Recipient::Hotel) => for_hotel("hotel-unpaid-title"),
        (Occasion::Overbooked { .. }, _) => for_hotel("hotel-overbooked-title"),
        (Occasion::Dispute { state, .. }, _) => for_hotel(match state.status {
            DisputeStatus::NeedsResponse | DisputeStatus::UnderReview => "hotel-dispute-opened-title",
            DisputeStatus::Won => "hotel-dispute-won-title",
            DisputeStatus::Lost => "hotel-dispute-lost-title",
            DisputeStatus::Closed => "hotel-dispute-closed-title",
        }),
        (Occasion::RefundFailed { .. }, Recipient::Guest) => {
            text!(locale, "refund-failed-title", hotel = name)
        }
        (Occasion::RefundFailed { .. }, Recipient::Hotel) => for_hotel("hotel-refund-failed-title"),
        (Occasion::RefundAtBank { .. }, _) => for_hotel("hotel-refund-title"),
        (Occasion::Confirmed, Recipient::Hotel) => for_hotel("hotel-new-title"),
        (Occasion::StayChanged { .. }, Recipient::Hotel) if is_room_cancelled => {
            for_hotel("hotel-room-cancelled-title")
        }
        (Occasion::StayChanged { .. }, Recipient::Hotel) => for_hotel("hotel-changed-title"),
        (Occasion::Cancelled, Recipient::Hotel) if !reservation.was_confirmed() => {
            for_hotel("hotel-declined-title")
        }
        (Occasion::Cancelled, Recipient::Hotel) => for_hotel("hotel-cancelled-title"),
    }
}

/// The six digits that confirm a hold; empty if there are none.
fn code(reservation: &Reservation) -> String {
    reservation.booker.email_check.code.map(|code| code.to_string()).unwrap_or_default()
}
