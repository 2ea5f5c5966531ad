//! The contract of `ui`: which bookings a guest session has opened with secret links.
//!
//! A guest without an account acts as `gst_…`, a name in the sealed cookie of one browser. Reservations made that way
//! belong to it and are found in `reservations`. This service adds the bookings that were opened in the browser with a
//! secret link from a mail.

use domain::ReservationId;
use protocol::{Access, Request, Route, Slot, codec};
use serde::{Deserialize, Serialize};

use crate::reservations::BookingLink;

/// The slot of a guest session.
pub fn slot_of(guest: &str) -> Slot {
    Slot::of(codec::hash128(&[b"guest", guest.as_bytes()]))
}

/// Remembers that a guest session has opened a booking with its secret link. A later link replaces an earlier one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(slot_of(&self.guest)), access = Access::services(&["ui"]))]
pub struct RememberBooking {
    /// The guest session, `gst_…`.
    pub guest: String,
    pub link: BookingLink,
}

/// Removes all opened bookings of a guest session.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(slot_of(&self.guest)), access = Access::services(&["ui"]))]
pub struct ForgetBookings {
    /// The guest session, `gst_…`.
    pub guest: String,
}

/// Lists the links with which a guest session has opened bookings, most recently opened first. A link may be invalid by now.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<BookingLink>,
    route = Route::Slot(slot_of(&self.guest)),
    access = Access::services(&["ui"]),
)]
pub struct ListOpenedBookings {
    /// The guest session, `gst_…`.
    pub guest: String,
}

/// Reads the link with which a guest session has opened a booking, if it has. The link may be invalid by now.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Option<BookingLink>,
    route = Route::Slot(slot_of(&self.guest)),
    access = Access::services(&["ui"]),
)]
pub struct GetOpenedBooking {
    /// The guest session, `gst_…`.
    pub guest: String,
    pub reservation: ReservationId,
}

/// A domain refusal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// The name is not a valid name of a guest session.
    #[error("not a guest session")]
    NoGuest,
}

protocol::contract! {
    /// The service `ui`.
    pub struct Ui = "ui";
    refusal Refusal;

    /// Commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command { RememberBooking, ForgetBookings }

    /// Replies to commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Reply { Done(()) }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Query { ListOpenedBookings, GetOpenedBooking }

    /// Replies to queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer { Bookings(Vec<BookingLink>), Opened(Option<BookingLink>) }
}
