//! Amounts on folios and receipts that are neither for a night nor a tax.

use serde::{Deserialize, Serialize};

/// A fee or a discount. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Adjustment {
    Fee(FeeKind),
    Discount,
}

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
