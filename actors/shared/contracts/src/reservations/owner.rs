//! The owner of a reservation.

use std::borrow::Cow;

use domain::HotelId;
use serde::{Deserialize, Serialize};

use super::BookingLink;

/// Who made a reservation, and has the guest's rights to it. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Owner {
    /// A guest with an account, by the subject of its tokens.
    Account(String),
    /// A guest without an account, by the id of the browser's session.
    Session(String),
    /// Staff booked for the guest.
    Hotel(HotelId),
    /// A partner, by the id of its OAuth client.
    Client(String),
}

impl Owner {
    /// The owner of reservations made by a token's subject. `None` for callers that cannot own one: anonymous
    /// callers, services, and bearers of a booking's link.
    pub fn of_subject(subject: &str) -> Option<Self> {
        if subject.is_empty() || subject.starts_with("svc:") || BookingLink::of_subject(subject).is_some() {
            return None;
        }
        Some(match subject.split_once('_') {
            Some(("usr", _)) => Self::Account(subject.to_owned()),
            Some(("gst", _)) => Self::Session(subject.to_owned()),
            Some(_) | None => Self::Client(subject.to_owned()),
        })
    }

    /// Its name in tokens, indices and events.
    pub fn subject(&self) -> Cow<'_, str> {
        match self {
            Self::Account(subject) | Self::Session(subject) | Self::Client(subject) => subject.into(),
            Self::Hotel(hotel) => hotel.to_string().into(),
        }
    }

    /// Whether `subject` identifies this owner.
    pub fn is(&self, subject: &str) -> bool {
        self.subject() == subject
    }

    /// Whether the guest made the booking, rather than staff or a partner.
    pub const fn is_guest(&self) -> bool {
        matches!(self, Self::Account(_) | Self::Session(_))
    }
}
