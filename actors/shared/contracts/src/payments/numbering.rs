//! After a [gap](crate::gap), receipts wait for their numbers until it is known whether later ones have been issued.

use domain::HotelId;
use protocol::{Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::{FROM_RESERVATIONS, OWN};

/// The server is running.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = OWN)]
pub struct Pulse {
    /// Any slot of the shard.
    pub slot: Slot,
    /// Whether the off-site backups have shown that no later data exists.
    pub is_latest: bool,
}

/// A hotel's receipts can get numbers again. Safe to repeat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = FROM_RESERVATIONS)]
pub struct ResumeReceipts {
    pub hotel: HotelId,
    /// It applies to the gaps that have ended by this time.
    pub until: Timestamp,
    /// How often a gap has begun a series of numbers at this hotel.
    pub series: u32,
}

/// The number of a hotel's last receipt, for its staff.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<String>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(RESERVATIONS_READ))]
pub struct GetLastReceipt {
    pub hotel: HotelId,
}
