//! The words for a connection's failures and differences, and for the notes of its preview.

use contracts::channels::{ConnectionFailure, DifferenceKind, FailureKind, MissCause, RemoteRoom};
use contracts::reservations::InexpressibleRule;
use domain::{Currency, Money};
use use_cases::channel_rates::Note;

use crate::kit::{Locale, format, text};

/// Whether only a new invite code ends the failure.
pub(super) fn needs_code(kind: FailureKind) -> bool {
    matches!(kind, FailureKind::CodeRefused | FailureKind::Unauthorized | FailureKind::MissingScopes)
}

/// Its cause and its remedy.
pub(super) fn failure(locale: Locale, failure: &ConnectionFailure) -> String {
    match failure.kind {
        FailureKind::CodeRefused => text!(locale, "desk-connection-code-refused"),
        FailureKind::Unauthorized => text!(locale, "desk-connection-unauthorized"),
        FailureKind::MissingScopes => {
            text!(locale, "desk-connection-missing-scopes", scopes = failure.detail.as_str())
        }
        FailureKind::Unreachable => text!(locale, "desk-connection-unreachable"),
        FailureKind::OutOfCredits => text!(locale, "desk-connection-out-of-credits"),
        FailureKind::Rejected => text!(locale, "desk-connection-rejected"),
        FailureKind::MappingOutdated => text!(locale, "desk-connection-mapping-outdated"),
        FailureKind::Internal => text!(locale, "desk-connection-internal"),
    }
}

/// The name of a room's price at the channel manager, with its occupancy.
pub(super) fn price(locale: Locale, room: Option<&RemoteRoom>, id: &str) -> String {
    let price = room.and_then(|room| room.prices.iter().find(|price| price.id == id));
    let name = price.map(|price| price.name.clone()).filter(|name| !name.is_empty());
    let name = name.unwrap_or_else(|| text!(locale, "desk-mapping-price", id = id));
    match price.map(|price| (price.is_per_guest, price.guests)) {
        Some((true, _)) => text!(locale, "desk-mapping-per-guest", name = name),
        Some((false, Some(guests))) => text!(locale, "desk-mapping-for-guests", name = name, guests = guests),
        Some((false, None)) | None => name,
    }
}

pub(super) fn difference(
    locale: Locale,
    currency: Currency,
    room: Option<&RemoteRoom>,
    kind: &DifferenceKind,
) -> String {
    let values = |what: String, ours: String, theirs: String| {
        text!(locale, "desk-difference-values", what = what, ours = ours, theirs = theirs)
    };
    let money = |amount: Option<i64>| match amount {
        Some(amount) => format::money(locale, Money::new(amount, currency)),
        None => text!(locale, "desk-sent-closed"),
    };
    let booking = |key, channel: &str, id: &str| text!(locale, key, channel = channel, id = id);
    match kind {
        DifferenceKind::Availability { ours, theirs } => {
            values(text!(locale, "desk-sent-available"), ours.to_string(), theirs.to_string())
        }
        DifferenceKind::Price { price: id, ours, theirs } => {
            values(price(locale, room, id), money(*ours), money(*theirs))
        }
        DifferenceKind::Refused(MissCause::FewerRooms) => text!(locale, "desk-difference-fewer-rooms"),
        DifferenceKind::Refused(MissCause::MoreRooms) => text!(locale, "desk-difference-more-rooms"),
        DifferenceKind::Refused(MissCause::Restrictions) => text!(locale, "desk-difference-own-restrictions"),
        DifferenceKind::Refused(MissCause::OtherPrice) => text!(locale, "desk-difference-other-price"),
        DifferenceKind::Refused(MissCause::PriceKept) => text!(locale, "desk-difference-price-kept"),
        DifferenceKind::Restrictions => text!(locale, "desk-difference-restrictions"),
        DifferenceKind::BookingMissed { channel, id } => booking("desk-difference-missed", channel, id),
        DifferenceKind::BookingGone { channel, id } => booking("desk-difference-gone", channel, id),
        DifferenceKind::BookingUnreadable { channel, id } => {
            booking("desk-difference-unreadable", channel, id)
        }
    }
}

pub(super) fn note(locale: Locale, room: &RemoteRoom, note: &Note) -> String {
    let name = |id: &str| price(locale, Some(room), id);
    match note {
        Note::OtherCurrency => text!(locale, "desk-sent-other-currency"),
        Note::FewerUnits { units } => text!(locale, "desk-sent-fewer-units", units = *units),
        Note::Shared { rooms } => text!(locale, "desk-sent-shared", rooms = *rooms),
        Note::StayLimits => text!(locale, "desk-sent-stay-limits"),
        Note::SleepsMore { sleeps } => text!(locale, "desk-sent-sleeps-more", sleeps = *sleeps),
        Note::StayThrough => text!(locale, "desk-sent-stay-through"),
        Note::NotOnSale { price } => text!(locale, "desk-sent-not-on-sale", price = name(price)),
        Note::Restricted { price, nights } => {
            text!(locale, "desk-sent-restricted", price = name(price), nights = *nights)
        }
        Note::HighestOccupancy { price } => text!(locale, "desk-sent-highest-occupancy", price = name(price)),
        Note::Linked { price } => text!(locale, "desk-sent-linked", price = name(price)),
        Note::Rule(InexpressibleRule::StayDiscounts) => text!(locale, "desk-sent-stay-discounts"),
        Note::Rule(InexpressibleRule::ChildAmounts) => text!(locale, "desk-sent-child-amounts"),
        Note::Rule(InexpressibleRule::AddedTaxes) => text!(locale, "desk-sent-added-taxes"),
        Note::Rule(InexpressibleRule::TouristTaxes) => text!(locale, "desk-sent-tourist-taxes"),
        Note::Rule(InexpressibleRule::CompulsoryCharges) => text!(locale, "desk-sent-compulsory-charges"),
    }
}
