//! Front desk wording: statuses, and explanations of refusals.

use contracts::payments::NotPayable;
use contracts::reservations::{LocalTime, Refusal, Reservation, Status};

use crate::context::PageContext;
use crate::format::{self, amount};

/// Formats a number with a noun: `1 night`, `2 nights`.
pub(super) fn count(number: impl Into<i64>, one: &str) -> String {
    render::plural(number.into(), one, None)
}

/// The label of a status, and the CSS class of its pill.
pub(super) fn status(status: Status) -> (&'static str, &'static str) {
    match status {
        Status::Held => ("Held", "heed"),
        Status::Confirmed => ("Expected", ""),
        Status::CheckedIn => ("In house", "good"),
        Status::CheckedOut => ("Departed", ""),
        Status::Expired => ("Expired", ""),
        Status::Cancelled => ("Cancelled", "bad"),
        Status::NoShow => ("No-show", "bad"),
    }
}

/// The rooms of a reservation: `Double room`, `Double room, 2 × Twin room`.
pub(super) fn rooms(reservation: &Reservation) -> String {
    reservation.as_quote().rooms_text()
}

/// The guest's outstanding balance, if any.
pub(super) fn due(context: &PageContext, reservation: &Reservation) -> Option<String> {
    let owed = reservation.totals().due;
    (owed > 0).then(|| amount(context.locale, owed, reservation.currency))
}

/// Why a service refuses a request from staff, and what to do.
pub(super) fn refusal(context: &PageContext, refusal: &Refusal) -> String {
    let day = |date| format::day(context.locale, date);
    let time = |at: LocalTime| format!("{} on {}", at.time, day(at.date));
    match refusal {
        Refusal::Changed => {
            "Someone else has changed this in the meantime. Please check it and try again.".to_owned()
        }
        Refusal::WrongStatus { status: Status::Held } => "The booking is not paid yet.".to_owned(),
        Refusal::WrongStatus { status: found } => {
            format!("The booking has the status “{}”, which does not allow this.", status(*found).0)
        }
        Refusal::WrongDay { .. } => "This can only be undone on the same business day.".to_owned(),
        Refusal::OutsideHours { from, until: Some(until) } => {
            format!("This is possible from {} until {}.", time(*from), time(*until))
        }
        Refusal::OutsideHours { from, until: None } => format!("This is possible from {}.", time(*from)),
        Refusal::SoldOut { night } => {
            format!("The rooms have been sold to others: none are left for the night of {}.", day(*night))
        }
        Refusal::StopSell { night } => {
            format!("The night of {} is closed for sale. You can open it under Rates.", day(*night))
        }
        Refusal::InventoryBelowTaken { night, taken, rooms, .. } => format!(
            "{} are booked for the night of {}, so there cannot be only {rooms}.",
            count(*taken, "room"),
            day(*night)
        ),
        Refusal::OfferExpired => {
            "The price was more than half an hour old. Here is the current one.".to_owned()
        }
        Refusal::TooLateToCancel { .. } => {
            "The stay is over, so the booking can no longer be cancelled. You can still refund the payment."
                .to_owned()
        }
        Refusal::NotPayable(NotPayable::PaymentOpen) => {
            "Another payment is in progress. Please wait a moment and try again.".to_owned()
        }
        Refusal::NotPayable(NotPayable::BeyondBankLimits { amount }) => format!(
            "A card cannot be charged {}. Please take this amount at the desk.",
            format::money(context.locale, *amount)
        ),
        Refusal::NoSuchStay => "This room is no longer part of the booking.".to_owned(),
        Refusal::NoSavedCard => "No card is saved for this booking. Please send a payment link.".to_owned(),
        Refusal::TooManyUnpaidRooms => "No more unpaid rooms can be booked for these nights.".to_owned(),
        Refusal::NotPayable(NotPayable::WrongAmount { due, .. }) => {
            format!("This amount is not possible: {} is due.", format::money(context.locale, *due))
        }
        Refusal::NotPayable(_) => "There is nothing to pay for this booking.".to_owned(),
        Refusal::ChangedLater { .. } => {
            "A later change concerns the same nights. Please undo that one first.".to_owned()
        }
        Refusal::LinkJustSent { wait_secs } => {
            format!(
                "An email was sent less than a minute ago. You can send another one in {}.",
                count(*wait_secs, "second")
            )
        }
        Refusal::NoSuchReservation
        | Refusal::NoSuchHotel
        | Refusal::NoSuchRoomType
        | Refusal::NoSuchRatePlan
        | Refusal::Inactive
        | Refusal::InThePast { .. }
        | Refusal::BeyondHorizon { .. }
        | Refusal::TooManyHolds { .. }
        | Refusal::TooManyRooms { .. }
        | Refusal::Invalid(_)
        | Refusal::NotYourHotel
        | Refusal::ReferenceTaken
        | Refusal::Restricted { .. }
        | Refusal::NotAdmitted
        | Refusal::CurrencyInUse { .. }
        | Refusal::LinkReplaced
        | Refusal::NotTheGuest
        | Refusal::NoSuchTestClock
        | Refusal::TestClockExists
        | Refusal::TestClockIsLater { .. }
        | Refusal::TooLateToChange { .. }
        | Refusal::DatesAreFixed
        | Refusal::UnpaidGrowsTooMuch
        | Refusal::InHouse { .. }
        | Refusal::NothingChanges
        | Refusal::TooManyChanges { .. }
        | Refusal::StayNotOver { .. }
        | Refusal::AlreadyReviewed
        | Refusal::GuestErased
        | Refusal::InvalidReview(_)
        | Refusal::NoSuchChange => sentence(&refusal.to_string()),
    }
}

/// The text with a capital letter and a full stop.
pub(super) fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(std::iter::once('.')).collect()
}
