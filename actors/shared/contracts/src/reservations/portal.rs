//! The requests with which `channels` applies portals' bookings, and the portal's version of a reservation.

use domain::{ChannelMessageId, Date, HotelId, RatePlanId, ReservationId, RoomTypeId, StayDates};
use protocol::{Access, Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::channel_booking::{
    ChannelBooking, ChannelPayment, ChannelTouristTax, Decisions, IncludedCharge, Origin,
};
use super::{PortalMoney, Reservation, Source};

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

/// Finds out which of a channel manager's bookings the hotel has already. It changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = BookingPreview, route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]), heavy)]
pub struct PreviewChannelBookings {
    pub hotel: HotelId,
    /// One page of them.
    pub bookings: Vec<ChannelBooking>,
}

/// The expected outcome of reading a channel manager's current and future bookings.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingPreview {
    pub new: u32,
    pub known: u32,
    /// They would wait for staff with [`Problem::Resembles`](super::channel_booking::Problem::Resembles).
    pub doubtful: u32,
    pub pairs: Vec<DoubtfulPair>,
    /// Whether the channel manager has further bookings, which were not read.
    pub is_partial: bool,
}

/// The progress of a hotel's portals after `reservations` or `channels` has lost turns. It follows the messages and closures that it counts
/// as delivered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct ReportPortals {
    pub hotel: HotelId,
    /// That of the last [`CatchUpPortals`](crate::channels::CatchUpPortals), unless only `channels` has lost turns.
    pub request: Option<u128>,
    pub progress: PortalProgress,
}

/// How far a hotel has caught up with its portals.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortalProgress {
    /// Whether all messages were delivered again, and all portals were read.
    pub is_done: bool,
    /// Whether online sales, ARI and outgoing feeds wait. The pause also ends if a portal does not answer.
    pub is_paused: bool,
    /// The names of the portals and channel managers that have not been read yet.
    pub unread: Vec<String>,
}

/// A portal's booking, and an import that may be the same.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DoubtfulPair {
    pub channel: String,
    pub id: String,
    pub reservation: ReservationId,
    pub check_in: Date,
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
    #[impersonal]
    pub money: PortalMoney,
    #[impersonal]
    pub payment: ChannelPayment,
    #[impersonal]
    pub tourist_tax: ChannelTouristTax,
    /// The charges other than tourist taxes that are within the nightly prices, as the portal has stated them.
    #[impersonal]
    pub included: Vec<IncludedCharge>,
    /// Whether the portal's latest message was a no-show.
    pub is_no_show: bool,
    /// Whether the reservation came from a former system before the portal's first message.
    pub was_imported: bool,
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
    /// The part of `gross` that the portal has stated as tourist tax. If it is 0, the hotel's own taxes apply.
    pub tourist_tax: i64,
    /// The [prices](super::Night::price) derived from `gross`. A night with a different price was repriced at
    /// the front desk.
    pub prices: Vec<i64>,
    /// A checksum of the name of its guest: long enough to notice a change, and too short to identify anybody.
    pub name_check: u16,
}

impl Reservation {
    /// Whether it came from the hotel's former system, even if its portal has revised it since.
    pub fn was_imported(&self) -> bool {
        matches!(self.origin.source, Source::Import { .. })
            || self.origin.portal.as_ref().is_some_and(|portal| portal.was_imported)
    }
}
