//! The hotel's custom texts in mails about a stay, and their preview.

use std::sync::LazyLock;

use contracts::reservations::{BookingNumber, Reservation, Status};
use domain::{Date, Hotel, ReservationId, StayMail};
use guest_texts::{Locale, MailTemplates, text};
use serde_json::json;

use super::templates::TEMPLATES;
use crate::booking::register::misses_invitation;
use crate::{BookingLinks, Occasion};

/// Splits texts into lines for a template, with an empty line between texts. Passed as a single value, a text
/// would lose its line breaks.
pub(super) fn lines<'a>(texts: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    texts.into_iter().flat_map(|text| std::iter::once("").chain(text.trim().lines())).skip(1).collect()
}

/// The hotel's custom text for a mail to the guest, as [`lines`].
pub(super) fn own_text<'a>(occasion: Occasion, reservation: &Reservation, hotel: &'a Hotel) -> Vec<&'a str> {
    let is_expected = reservation.status() == Status::Confirmed;
    let (mail, adds_arrival) = match occasion {
        Occasion::Confirmed | Occasion::Reinstated { .. } => {
            (Some(StayMail::Confirmation), misses_invitation(reservation))
        }
        // This mail replaces earlier ones that were lost or went to a wrong address.
        Occasion::LinkReplaced { .. } if is_expected => (
            Some(StayMail::Confirmation),
            reservation.correspondence.invited_to_register || misses_invitation(reservation),
        ),
        Occasion::StayChanged { .. } => (None, misses_invitation(reservation)),
        Occasion::RegistrationInvited => (None, true),
        Occasion::Keys { .. } => (Some(StayMail::Keys), false),
        Occasion::ReviewInvited => (Some(StayMail::AfterDeparture), false),
        _ => (None, false),
    };
    let mails = mail.into_iter().chain(adds_arrival.then_some(StayMail::BeforeArrival));
    lines(mails.filter_map(|mail| hotel.mail_text(mail, &reservation.booker.details.language)))
}

/// The subject of a mail about a stay. `invites` is set if the mail asks the guest to check in online or to
/// write a review.
pub(super) fn subject(locale: Locale, hotel: &Hotel, mail: StayMail, invites: bool) -> String {
    let name = &hotel.name;
    let has_text = hotel.mail_text(mail, locale.tag()).is_some();
    match mail {
        StayMail::Confirmation => text!(locale, "confirmed-title", hotel = name),
        StayMail::BeforeArrival if invites && !has_text => text!(locale, "register-title", hotel = name),
        StayMail::BeforeArrival => text!(locale, "welcome-title", hotel = name),
        StayMail::Keys => text!(locale, "keys-title", hotel = name),
        StayMail::AfterDeparture if invites => text!(locale, "review-title", hotel = name),
        StayMail::AfterDeparture => text!(locale, "thanks-title", hotel = name),
    }
}

/// The subject and plain text of a mail for a sample one-night booking. `None` if the mail would not be sent.
pub fn preview_mail(
    links: &BookingLinks,
    invites_to_review: bool,
    hotel: &Hotel,
    mail: StayMail,
    language: &str,
    check_in: Date,
) -> Option<(String, String)> {
    static COMPILED: LazyLock<MailTemplates> =
        LazyLock::new(|| MailTemplates::new(TEMPLATES).expect("the built-in templates compile"));
    let (template, invites) = match mail {
        StayMail::Confirmation => ("confirmed.txt", true),
        StayMail::BeforeArrival => ("register.txt", true),
        StayMail::Keys => ("register.txt", false),
        StayMail::AfterDeparture => ("review.txt", invites_to_review),
    };
    let locale = guest_texts::locale(language);
    let own_text = lines(hotel.mail_text(mail, language));
    if !invites && own_text.is_empty() {
        return None;
    }
    let room = hotel.room_types.iter().find(|room| room.active);
    let plan = room.and_then(|room| room.rate_plans.iter().find(|plan| plan.active));
    let data = json!({
        "hotel": {
            "name": hotel.name, "address": hotel.address, "city": hotel.city, "country": hotel.country,
            "check_in": hotel.times.check_in.to_string(), "check_out": hotel.times.check_out.to_string(),
        },
        "booking": {
            "number": BookingNumber::from(ReservationId(0)).to_string(), "url": format!("{}/…", links.root()), "guest_name": "…",
            "check_in": check_in.to_string(), "check_out": check_in.plus_days(1).to_string(), "nights": 1, "rooms": 1, "guests": 2,
            "room_type": room.map_or("…", |room| hotel.translate(language, &room.name)),
            "rate_plan": plan.map_or("…", |plan| hotel.translate(language, &plan.name)), "meals": "", "arrival_time": "",
        },
        "total": {"amount": plan.map_or(0, |plan| plan.amount), "currency": hotel.currency.code()},
        "rooms": [], "payments": [], "cancellation": {"text": "…"}, "time_zone": hotel.time_zone, "test": false,
        "own_text": own_text, "invites": invites,
    });
    let body = COMPILED.of_mail(locale, &data).render(template).ok()?;
    Some((subject(locale, hotel, mail, invites), body))
}
