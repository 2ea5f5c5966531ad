//! The secret link to a reservation. It is a credential in itself: its bearer has the guest's rights to this
//! one reservation, but none of the owner's other rights.
//!
//! A reservation has one valid link at a time. Links are numbered, and sending a new link or revoking links
//! increments the number, so earlier links stop working. The tag in the URL is derived from the reservation
//! and the number when an email is sent, so no secret is stored or logged.

use domain::ReservationId;
use protocol::{Access, Principal, Request, Route};
use serde::{Deserialize, Serialize};

use super::Reservation;
use crate::scope;

/// The prefix of [`BookingLink::subject`].
const SUBJECT_PREFIX: &str = "lnk_";

/// One link to a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct BookingLink {
    pub reservation: ReservationId,
    /// [`Correspondence::link`](super::Correspondence::link) while the link is valid.
    pub number: u32,
}

impl BookingLink {
    /// The data that the tag in the URL authenticates: `MacKey("booking-link").tag(…)` of these parts.
    pub fn parts(self) -> [String; 2] {
        [self.reservation.to_string(), self.number.to_string()]
    }

    /// The path of the page that the link opens.
    pub fn path(self, tag: &str) -> String {
        format!("/bookings/{}?key={tag}", self.reservation)
    }

    /// The path of the page where the guest reviews the stay.
    pub fn review_path(self, tag: &str) -> String {
        format!("/bookings/{}/review?key={tag}", self.reservation)
    }

    /// The subject on whose behalf the pages call services for the bearer of this link: `lnk_…`.
    pub fn subject(self) -> String {
        let id = self.reservation.to_string();
        let digits = id.strip_prefix(ReservationId::PREFIX).unwrap_or_default();
        format!("{SUBJECT_PREFIX}{digits}_{}", self.number)
    }

    /// The link that has this [`BookingLink::subject`].
    pub fn of_subject(subject: &str) -> Option<Self> {
        let (digits, number) = subject.strip_prefix(SUBJECT_PREFIX)?.split_once('_')?;
        let reservation = format!("{}{digits}", ReservationId::PREFIX).parse().ok()?;
        let link = Self { reservation, number: number.parse().ok()? };
        // Accept only the canonical form: `012` and `+12` also parse as 12.
        (link.subject() == subject).then_some(link)
    }

    /// The link that the caller presented, if any. Only `ui` acts for bearers of links, after verifying the
    /// tag.
    pub fn of_caller(caller: &Principal) -> Option<Self> {
        let subject = caller.on_behalf_of.as_deref().filter(|_| caller.as_service() == Some("ui"))?;
        Self::of_subject(subject)
    }
}

/// The path of a reservation's page for signed-in users. It contains no secret.
pub fn booking_path(reservation: ReservationId) -> String {
    format!("/bookings/{reservation}")
}

/// Makes the current link invalid, and mails the guest a new one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = super::hold::OWNER_OR_STAFF)]
pub struct SendLink {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// Makes the current link invalid. The next mail to the guest contains the next one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = super::hold::OWNER_OR_STAFF)]
pub struct RevokeLinks {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// Reads the guest's contact details and secret link. It is for callers who may act as the guest (the owner
/// and the bearer of the link), and for `payments` and `reservations`, which email the guest. Staff, partners and
/// read-only clients are refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = GuestContact,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_WRITE]).or_services(&["ui", "payments", "reservations"]),
)]
pub struct GetGuestContact {
    pub reservation: ReservationId,
}

/// How to reach the guest.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// Personal data is never logged.
#[debug("GuestContact")]
pub struct GuestContact {
    pub name: String,
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: Option<String>,
    /// The valid link.
    pub link: BookingLink,
    /// Includes the language for emails.
    pub details: super::GuestDetails,
}
