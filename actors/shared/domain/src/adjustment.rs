//! Amounts on folios and receipts that are neither for a night nor a tax.

use serde::{Deserialize, Serialize};

/// A fee or a discount. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Adjustment {
    Fee(FeeKind),
    Discount(DiscountKind),
}

/// The reason for a fee. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FeeKind {
    Change,
    Cancellation,
    NoShow,
    EarlyDeparture,
}

/// The reason for a discount. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DiscountKind {
    /// Staff kept the old price for another stay. Fees are a share of the adjusted price.
    Price,
    /// Staff refunded money that was not owed. It lowers no fee.
    Goodwill,
}
