//! The states of a reservation and of its stays.

use domain::Date;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// The state of a reservation, with the data that only this state has. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum State {
    Held {
        expires_at: Timestamp,
        /// Whether a payment has already extended the hold, which happens once.
        extended: bool,
    },
    /// From here on each stay has a [state of its own](StayState).
    Confirmed,
    Expired,
    Cancelled {
        /// `None` if reconciliation has restored a cancellation that was lost.
        by: Option<CancelledBy>,
        /// The refund requested by the cancellation, in minor units.
        refund: i64,
        /// `None` for a hold, and if a portal or a former system has cancelled it. It cannot be reinstated here then.
        charges: Option<CancelledCharges>,
    },
}

/// The effect of a cancellation on the folio, which [`Reinstate`](super::Reinstate) takes back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelledCharges {
    pub settlement: Settlement,
    /// The amount that was still to be collected automatically, in minor units. No more is collected after a reinstatement.
    pub collectable: i64,
}

/// The state of a stay, as the desk has recorded it. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum StayState {
    #[default]
    Expected,
    InHouse,
    Departed {
        /// The local date of check-out. The nights from this date on are released.
        on: Date,
        /// Only after an early departure.
        settlement: Option<Settlement>,
    },
    NoShow {
        /// The end of the business day on which it was recorded, according to the hotel's setting at the
        /// time.
        final_at: Timestamp,
        settlement: Settlement,
    },
}

/// The effect of a cancellation, a no-show or an early departure on the folio. The last two can be undone until the hotel's day ends.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settlement {
    /// The number of folio lines beforehand. Undoing restores the charges as of that point.
    pub lines_before: u32,
    /// The number of folio lines afterwards.
    pub lines_after: u32,
    /// When the refund is sent; `None` if there is none to send.
    pub refund_due_at: Option<Timestamp>,
}

impl StayState {
    pub const fn status(self) -> StayStatus {
        match self {
            Self::Expected => StayStatus::Expected,
            Self::InHouse => StayStatus::InHouse,
            Self::Departed { .. } => StayStatus::Departed,
            Self::NoShow { .. } => StayStatus::NoShow,
        }
    }

    /// Whether the guests have departed or were a no-show.
    pub const fn has_ended(self) -> bool {
        matches!(self, Self::Departed { .. } | Self::NoShow { .. })
    }

    /// The settlement of a no-show or an early departure.
    pub fn settlement(mut self) -> Option<Settlement> {
        self.settlement_mut().copied()
    }

    /// See [`Self::settlement`].
    pub const fn settlement_mut(&mut self) -> Option<&mut Settlement> {
        match self {
            Self::Departed { settlement, .. } => settlement.as_mut(),
            Self::NoShow { settlement, .. } => Some(settlement),
            Self::Expected | Self::InHouse => None,
        }
    }
}

/// The status of a stay, for filters, events and responses: see [`Reservation::all_stays`](super::Reservation::all_stays).
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum StayStatus {
    Expected,
    InHouse,
    Departed,
    /// Cancelled individually or with its reservation, or its hold expired.
    Cancelled,
    NoShow,
}

/// The status of a reservation, which follows from its [`State`] and those of its stays. The first four take rooms, see [`Status::takes_rooms`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, input::Input)]
pub enum Status {
    /// Rooms are held unpaid: for some minutes, or as an option until a date.
    Held,
    /// Paid as far as its terms ask for it now.
    Confirmed,
    /// The guests of a room have arrived, and not all stays have ended.
    CheckedIn,
    /// All stays have ended, and not all as no-shows.
    CheckedOut,
    /// The hold ended without payment.
    Expired,
    Cancelled,
    /// Confirmed, but nobody arrived.
    NoShow,
}

impl Status {
    /// Whether a reservation with this status takes rooms.
    pub const fn takes_rooms(self) -> bool {
        match self {
            Self::Held | Self::Confirmed | Self::CheckedIn | Self::CheckedOut => true,
            Self::Expired | Self::Cancelled | Self::NoShow => false,
        }
    }
}

/// Who cancelled a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum CancelledBy {
    /// The guest, signed in or with the secret link.
    Guest,
    /// Staff of the hotel or an administrator.
    Hotel,
    /// The OAuth client that made the reservation.
    Partner,
}
