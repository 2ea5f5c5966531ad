//! The kinds of fees on folios.

use serde::{Deserialize, Serialize};

/// The reason for a fee. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FeeKind {
    Change,
    Cancellation,
    NoShow,
    EarlyDeparture,
    /// Of one room of a booking that goes on.
    RoomCancellation,
}
