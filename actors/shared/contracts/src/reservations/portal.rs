//! The requests with which `channels` applies portals' bookings, and the portal's version of a reservation.

use domain::{ChannelMessageId, HotelId, RatePlanId, RoomTypeId, StayDates};
use protocol::{Access, Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::channel_booking::{ChannelBooking, ChannelPayment, ChannelTouristTax, Decisions, Origin};
use super::{FeeKind, FolioItem, FolioLine, Reservation, Source, Status, Stay};

/// Creates or revises the reservations of a portal's booking. It is never refused: `channels` gets the outcome as an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct ApplyChannelBooking {
    pub hotel: HotelId,
    #[impersonal]
    pub message: ChannelMessageId,
    #[impersonal]
    pub origin: Origin,
    pub booking: ChannelBooking,
    #[impersonal]
    pub decisions: Decisions,
    /// The member of staff who has just resolved a problem.
    #[impersonal]
    pub resolved_by: Option<String>,
}

/// Closes the staff task for a message, and releases any rooms held for the portal's side of a clash.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct DismissChannelBooking {
    pub hotel: HotelId,
    pub channel: String,
    pub id: String,
}

/// The portal's latest version of a reservation. A revision applies only its differences from this, so
/// changes made at the front desk are kept.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct PortalRecord {
    /// `None` until the first message about an imported reservation.
    #[impersonal]
    pub owner: Option<Origin>,
    /// In the order of [`GuestField`](super::channel_booking::GuestField).
    pub texts: Vec<String>,
    /// Empty if it is cancelled.
    #[impersonal]
    pub stays: Vec<PortalStay>,
    /// The cancellation fee stated by the portal, in minor units.
    pub cancellation_fee: Option<i64>,
    /// The numbers of the folio's lines for the portal's cancellation.
    pub fee_lines: Vec<u32>,
    #[impersonal]
    pub payment: ChannelPayment,
    #[impersonal]
    pub tourist_tax: ChannelTouristTax,
    /// For an imported reservation, the number of folio lines before the portal's first message.
    pub imported_lines: Option<u32>,
    /// [`ExternalDetails::commission`](super::ExternalDetails::commission).
    pub imported_commission: i64,
    /// The part of [`Reservation::portal_fee`] that the portal owes if it collects the price.
    pub fee_collected: i64,
    /// The ids that the reservation had before the portal's: a provisional one, or that of an import. They still lead to it.
    #[impersonal]
    pub former_sources: Vec<super::Source>,
}

/// A room of a [`PortalRecord`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortalStay {
    /// The number of its [`Stay`](super::Stay), which the front desk may have cancelled.
    pub number: u16,
    /// [`ChannelStay::key`](super::channel_booking::ChannelStay::key).
    pub key: Option<String>,
    pub room_type: RoomTypeId,
    pub rate_plan: RatePlanId,
    pub dates: StayDates,
    pub adults: u32,
    pub children: Vec<u8>,
    /// The price of each night with its taxes, in minor units of the hotel's currency.
    pub gross: Vec<i64>,
    /// The [prices](super::Night::price) derived from `gross`. A night with a different price was repriced at
    /// the front desk.
    pub prices: Vec<i64>,
    /// A checksum of the name of its guest: long enough to notice a change, and too short to identify anybody.
    pub name_check: u16,
}

impl Reservation {
    /// The portal's rooms that were cancelled, by either side.
    pub fn cancelled_portal_stays(&self) -> impl Iterator<Item = &Stay> {
        let is_delivered = matches!(self.origin.source, Source::Channel { .. });
        let last = self.stays.iter().filter(|_| self.status() == Status::Cancelled);
        self.cancelled_stays.iter().chain(last).filter(move |stay| is_delivered && stay.is_external)
    }

    /// Whether a line is a cancellation fee or its waiver, other than for a room that the desk has added.
    pub fn is_portal_fee(&self, line: &FolioLine) -> bool {
        let mut stays = self.stays.iter().chain(&self.cancelled_stays);
        matches!(line.item, FolioItem::Fee { kind: FeeKind::Cancellation | FeeKind::RoomCancellation })
            && !stays.any(|stay| !stay.is_external && line.stay == Some(stay.number))
    }

    /// The sum of the lines that [are a portal's fee](Self::is_portal_fee), in minor units.
    pub fn portal_fee(&self) -> i64 {
        self.folio.lines.iter().filter(|line| self.is_portal_fee(line)).map(|line| line.amount).sum()
    }

    /// Whether it came from the hotel's former system, even if its portal has revised it since.
    pub fn was_imported(&self) -> bool {
        matches!(self.origin.source, Source::Import { .. })
            || self.origin.portal.as_ref().is_some_and(|portal| portal.imported_lines.is_some())
    }
}
