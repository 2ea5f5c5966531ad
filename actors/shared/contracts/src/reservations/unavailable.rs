//! Why a stay has no offer, and the other dates that have one.

use domain::{Date, ReservationId, StayDates};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::{GetOffers, Restriction};
use crate::Explain;

/// Why a stay has no offer. Room types and rate plans can have different reasons: that of the one [nearest](Self::nearness) to a sale
/// stands for the hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Unavailable {
    /// The party does not fit into so few rooms. The largest one `sleeps` so many.
    #[refusal("unavailable-guests", sleeps)]
    TooManyGuests { sleeps: u8 },
    /// No rate plan is on sale to the caller, or a night has no price.
    #[refusal("unavailable-no-price")]
    NoPrice,
    /// `night` is the first night that is closed for sale.
    #[refusal("refused-stop-sell", date = night)]
    Closed { night: Date },
    #[refusal("unavailable-sold-out")]
    SoldOut,
    /// Some rooms are free, but fewer than were requested, or not the chosen ones.
    #[refusal("unavailable-few-rooms")]
    TooFewRooms,
    #[refusal(value)]
    Restricted(Restriction),
    /// The caller is a visitor, and holds the rooms that are missing.
    #[refusal("unavailable-own-hold")]
    OwnHold { reservation: ReservationId },
    /// The advance-purchase window begins with an arrival on `first`.
    #[refusal("unavailable-min-advance", date = first)]
    MinAdvance { first: Date },
    /// The advance-purchase window ends with an arrival on `last`.
    #[refusal("unavailable-max-advance", date = last)]
    MaxAdvance { last: Date },
    /// See [`Refusal::TermsAreFixed`](super::Refusal::TermsAreFixed).
    #[refusal("refused-fixed-terms")]
    TermsAreFixed,
    /// A chosen room is too small for its guests.
    #[refusal("unavailable-room-too-small", sleeps)]
    RoomTooSmall { sleeps: u8 },
    #[refusal("refused-needs-saved-card")]
    NeedsSavedCard,
}

impl Unavailable {
    /// Orders reasons by how little the guest has to change. If the suite is sold out and the doubles need a third night, the minimum
    /// stay is the more useful one. Of minimum stays of 3 and 7 nights, it is the shorter.
    pub const fn nearness(self) -> (u8, i32) {
        match self {
            Self::TooManyGuests { sleeps } | Self::RoomTooSmall { sleeps } => (0, sleeps as i32),
            Self::NoPrice => (1, 0),
            Self::Closed { night } => (2, night.0),
            Self::SoldOut => (3, 0),
            Self::TooFewRooms => (4, 0),
            Self::TermsAreFixed | Self::NeedsSavedCard => (5, 0),
            Self::MaxAdvance { last } => (6, last.0),
            Self::MinAdvance { first } => (7, -first.0),
            Self::Restricted(Restriction::ClosedToArrival { .. }) => (8, 0),
            Self::Restricted(Restriction::ClosedToDeparture { .. }) => (9, 0),
            Self::Restricted(Restriction::MaxStay { nights, .. }) => (10, nights as i32),
            Self::Restricted(Restriction::MinStay { nights, .. }) => (11, -(nights as i32)),
            Self::OwnHold { .. } => (12, 0),
        }
    }

    /// The name in REST responses.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Restricted(restriction) => restriction.as_str(),
            reason => reason.into(),
        }
    }
}

/// Tries other dates for a new booking, or the nearest ones for a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<TriedStay>, route = Route::Slot(self.search.hotel.slot()), access = Access::ANYONE, heavy)]
pub struct TryOtherDates {
    pub search: GetOffers,
    pub dates: OtherDates,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum OtherDates {
    /// The nearest stays that have an offer: at most one that begins earlier, one on the same day, and one later. Their length differs
    /// only where a restriction needs that.
    Nearest,
    /// Each check-out date for identical rooms, from one night on, until no longer stay can have an offer.
    Departures,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TriedStay {
    pub stay: StayDates,
    pub unavailable: Option<Unavailable>,
}
