//! A portal's booking that staff enters by hand.

use domain::{Money, ReservationId};
use input::{Input, Text};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{Reservation, Source};

/// The portal that has sold a stay. A later message or file with the same `channel` and `external_id` finds the reservation.
///
/// The amounts count as corrections by staff: they stand until the portal states its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "ReservationPortalCreate")]
pub struct PortalEntry {
    /// The name of the portal, which becomes the reservation's `source`. `Booking.com` and `booking` are the same.
    #[input(Text<1, { super::EXTERNAL_ID_CHARS_MAX }>)]
    pub channel: String,
    /// The booking's number at the portal. It is also the reservation's `reference`, unless that has its own.
    #[input(Text<1, { super::EXTERNAL_ID_CHARS_MAX }>, name = "external_id")]
    pub id: String,
    /// The portal's commission. By default it is unchanged, or 0. Another amount needs `refunds:write`.
    pub commission: Option<Money>,
    /// The part of the rooms' price that the guest pays to the portal. By default it is unchanged, or 0. Another amount needs
    /// `refunds:write`.
    pub collected: Option<Money>,
}

/// Gives a reservation its portal and number, or corrects them, while it [has no fixed source](Reservation::may_set_portal). Its rooms
/// and prices stay, and a deposit is no longer asked for. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE))]
pub struct SetPortal {
    pub reservation: ReservationId,
    /// `None` makes it a booking of the front desk again, if it was one.
    pub portal: Option<PortalEntry>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

impl Reservation {
    /// Whether staff has entered its portal and number, and no message has confirmed them.
    pub fn is_entered_by_hand(&self) -> bool {
        matches!(self.origin.source, Source::Channel { revision: 0, .. }) && !self.has_sender()
    }

    /// Whether staff can set its portal. Guests and partners have made their own bookings, and a message fixes the number.
    pub fn may_set_portal(&self) -> bool {
        !matches!(self.origin.source, Source::Website | Source::Partner)
            && !self.has_sender()
            && !self.terms.is_day_use
            && self.origin.block.is_none()
    }

    /// Whether it was a booking of the front desk before staff entered its portal.
    pub fn may_remove_portal(&self) -> bool {
        let has_other_id =
            self.origin.portal.as_ref().is_some_and(|record| !record.former_sources.is_empty());
        self.is_entered_by_hand() && !self.was_imported() && !has_other_id
    }

    /// Whether a portal's message has arrived for it.
    pub fn has_sender(&self) -> bool {
        self.origin.portal.as_ref().is_some_and(|record| record.owner.is_some())
    }
}
