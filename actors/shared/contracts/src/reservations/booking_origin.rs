//! Where a reservation comes from.

use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::Source;

/// The channel of a reservation, and whether it is a test.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub struct BookingOrigin {
    #[impersonal]
    pub source: Source,
    /// Set only for a booking from a portal.
    pub portal: Option<Box<super::PortalRecord>>,
    /// The block that it was picked up from. It never changes.
    pub block: Option<domain::BlockId>,
    /// The test bank in use when it was booked. `None` for real bookings, and for bookings from imports and
    /// portals.
    pub test_bank: Option<crate::payments::BankMode>,
    /// Whether it was made at a demo hotel.
    pub is_demo: bool,
    /// Whether it is a test booking whose bank has been replaced. It then has no guest records, no register
    /// entries, and no task in the night audit.
    pub is_discarded: bool,
    /// If it is a later part of a stay that is too long for one reservation, the nights before it.
    pub nights_before: u16,
}

impl BookingOrigin {
    /// Whether the reservation is a test.
    pub const fn is_test(&self) -> bool {
        self.test_bank.is_some() || self.is_demo
    }
}
