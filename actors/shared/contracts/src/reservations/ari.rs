//! ARI (availability, rates and inventory): a room type's offers night by night, in the form that channels
//! use.
//!
//! A guest without a code is offered a stay if and only if each night has a room and an amount, and
//! [`DayRestrictions::allow`] it. The price is the sum of the amounts, unless the rate plan lists an
//! [`InexpressibleRule`].

use domain::{Currency, Date, DayRestrictions, HotelId, RatePlanId, RoomTypeId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::Nights;

/// Reads the ARI of a room type, on sale or not.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Ari,
    route = Route::Slot(self.hotel.slot()),
    access = crate::any_of!(RATES_READ).or_services(&["channels"]), heavy)]
pub struct GetAri {
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    /// At most [`CALENDAR_NIGHTS_MAX`](super::CALENDAR_NIGHTS_MAX).
    pub nights: Nights,
}

/// Starts or stops the events that notify `channels` when a hotel's ARI may have changed. Every start,
/// including a repeated one, sends an event for all nights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct WatchAri {
    pub hotel: HotelId,
    pub is_on: bool,
}

/// The ARI of a room type. Each list of nights has one entry for each night that was asked for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ari {
    /// The calendar date at the hotel.
    pub today: Date,
    pub currency: Currency,
    /// The first night.
    pub from: Date,
    pub nights: Vec<AriNight>,
    /// The public rate plans that are on sale, in the hotel's order. All others are closed.
    pub plans: Vec<AriPlan>,
    /// Whether [sales are paused](super::Refusal::SalesPaused): lost bookings may still take some of the free rooms.
    pub is_paused: bool,
}

/// The part of a night that all rate plans share.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct AriNight {
    /// The rooms that can be sold; 0 while the night is closed.
    pub available: u32,
    /// A night is closed if it is in the past or beyond the booking horizon, or if the hotel or room type is
    /// off sale. `min_stay` is at least 1.
    pub restrictions: DayRestrictions,
}

/// The nights of a rate plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AriPlan {
    pub id: RatePlanId,
    pub nights: Vec<AriRate>,
    pub inexpressible: Vec<InexpressibleRule>,
}

/// A night of a rate plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AriRate {
    /// These include the [`AriNight`]'s restrictions. Days outside the advance-purchase window are closed to
    /// arrival, and nights before the window are closed altogether.
    pub restrictions: DayRestrictions,
    /// The room price in minor units for one adult, two, and so on up to the room type's `sleeps`. `None` if
    /// the room is not sold at that occupancy.
    pub amounts: Vec<Option<i64>>,
}

/// Discounts for the length of the stay, prices of children, taxes that are added in percent or for each person, or compulsory charges.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, input::Input)]
#[input(name = "InexpressibleRuleKind")]
pub enum InexpressibleRule {
    /// The amounts exclude length-of-stay discounts.
    StayDiscounts,
    /// Children have their own prices.
    ChildAmounts,
    /// Percentage taxes are added to the amounts.
    AddedTaxes,
    /// Per-person, per-night taxes are added, whether paid online or at the hotel.
    TouristTaxes,
    /// Charges such as final cleaning are added.
    CompulsoryCharges,
}
