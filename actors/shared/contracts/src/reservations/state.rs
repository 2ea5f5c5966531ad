//! The states of a reservation, from the hold to check-out.

use domain::Date;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::{AdmissionId, Folio};

/// The state of a reservation, with the data that only this state has. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum State {
    Held {
        expires_at: Timestamp,
        /// Whether a payment has already extended the hold, which happens once.
        extended: bool,
        /// Counts the hold against the limits of its owner. Holds of the hotel's staff have none.
        admission: Option<AdmissionId>,
    },
    Confirmed,
    CheckedIn,
    CheckedOut {
        /// The local date of check-out. The nights from this date on are released.
        departed_on: Date,
        /// Only after an early departure.
        settlement: Option<Settlement>,
    },
    Expired,
    Cancelled {
        /// `None` if reconciliation has restored a cancellation that was lost.
        by: Option<CancelledBy>,
        /// The refund that the cancellation has ordered, in minor units.
        refund: i64,
    },
    NoShow {
        /// The end of the business day on which it was recorded, as the hotel had set it then.
        final_at: Timestamp,
        settlement: Settlement,
    },
}

/// The effect of a no-show or an early departure on the folio. Both can be undone until the hotel's day ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settlement {
    /// The length of the folio before: undoing returns to these charges.
    pub lines_before: u32,
    /// When the refund is sent; `None` if there is none to send.
    pub refund_due_at: Option<Timestamp>,
}

impl Settlement {
    /// A settlement that is about to be posted to `folio`.
    pub const fn before(folio: &Folio) -> Self {
        Self { lines_before: folio.lines.len() as u32, refund_due_at: None }
    }
}

impl State {
    pub const fn status(self) -> Status {
        match self {
            Self::Held { .. } => Status::Held,
            Self::Confirmed => Status::Confirmed,
            Self::CheckedIn => Status::CheckedIn,
            Self::CheckedOut { .. } => Status::CheckedOut,
            Self::Expired => Status::Expired,
            Self::Cancelled { .. } => Status::Cancelled,
            Self::NoShow { .. } => Status::NoShow,
        }
    }

    /// The settlement of a no-show or an early departure.
    pub fn settlement(mut self) -> Option<Settlement> {
        self.settlement_mut().copied()
    }

    /// See [`Self::settlement`].
    pub const fn settlement_mut(&mut self) -> Option<&mut Settlement> {
        match self {
            Self::CheckedOut { settlement, .. } => settlement.as_mut(),
            Self::NoShow { settlement, .. } => Some(settlement),
            Self::Held { .. }
            | Self::Confirmed
            | Self::CheckedIn
            | Self::Expired
            | Self::Cancelled { .. } => None,
        }
    }
}

/// The name of a [`State`], for filters, events and responses. The first four take rooms, see [`Status::takes_rooms`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Status {
    /// Rooms are held for some minutes, unpaid.
    Held,
    /// Paid as far as its terms ask for it now.
    Confirmed,
    CheckedIn,
    CheckedOut,
    /// The hold ended without payment.
    Expired,
    Cancelled,
    /// Confirmed, but the guest did not arrive.
    NoShow,
}

impl Status {
    /// All statuses.
    pub const ALL: [Self; 7] = [
        Self::Held,
        Self::Confirmed,
        Self::CheckedIn,
        Self::CheckedOut,
        Self::Expired,
        Self::Cancelled,
        Self::NoShow,
    ];

    /// The name in REST responses and on pages.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Held => "held",
            Self::Confirmed => "confirmed",
            Self::CheckedIn => "checked_in",
            Self::CheckedOut => "checked_out",
            Self::Expired => "expired",
            Self::Cancelled => "cancelled",
            Self::NoShow => "no_show",
        }
    }

    /// Whether a reservation with this status takes rooms.
    pub const fn takes_rooms(self) -> bool {
        match self {
            Self::Held | Self::Confirmed | Self::CheckedIn | Self::CheckedOut => true,
            Self::Expired | Self::Cancelled | Self::NoShow => false,
        }
    }
}

/// Who cancelled a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CancelledBy {
    /// The guest, signed in or with the secret link.
    Guest,
    /// Staff of the hotel or an administrator.
    Hotel,
    /// The OAuth client that made the reservation.
    Partner,
}

impl CancelledBy {
    /// The name in REST responses and in the data of templates.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Guest => "guest",
            Self::Hotel => "hotel",
            Self::Partner => "partner",
        }
    }
}
